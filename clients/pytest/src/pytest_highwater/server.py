"""The process of `highwater serve`: a line goes in, a line of JSON comes out."""

import concurrent.futures
import contextlib
import json
import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import threading

BUNDLED = pathlib.Path(__file__).parent / "bin" / "highwater-cli"
SECONDS_TO_END = 5
# 2 says that a line was refused, which its caller has heard already.
GOOD_ENDS = (0, 2)


class HighwaterError(Exception):
    """The program is missing, did not start, has ended or hangs."""


class Refused(HighwaterError):
    """The cluster did not carry out a line. It runs on."""


def find_program():
    """HIGHWATER_BIN, else the program in the wheel, else highwater-cli or highwater on PATH."""
    if named := os.environ.get("HIGHWATER_BIN"):
        if found := shutil.which(named):
            return found
        raise HighwaterError(f"HIGHWATER_BIN is {named}, which is not a program")
    for name in (str(BUNDLED), "highwater-cli", "highwater"):
        if found := shutil.which(name):
            return found
    raise HighwaterError("neither highwater-cli nor highwater is on PATH: put one there, or set HIGHWATER_BIN")


class Server:
    def __init__(self, args, timeout):
        words = [find_program(), "serve", "--port", "0", "--json", "--end-with-stdin", *args]
        self._gone = None  # why no more can be asked
        self._timeout = timeout
        self._turn = threading.Lock()
        self._ending = threading.RLock()
        # One thread does all the talking, so that answers stay in step even if a caller is interrupted.
        self._talker = concurrent.futures.ThreadPoolExecutor(1, "highwater")
        # A file, because a pipe that nobody reads would fill up and block the program.
        self._stderr = tempfile.TemporaryFile()
        try:
            self._process = subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=self._stderr,
                                             start_new_session=True)
        except OSError as error:
            self._stderr.close()
            raise HighwaterError(f"{words[0]} cannot be started: {error}") from None
        try:
            self.ready = self._exchange("", "bootstrap_servers", "at its start")
        except BaseException:
            self._end("was interrupted", signal.SIGKILL)
            raise

    def ask(self, line):
        return self.request(line)["output"]

    def request(self, line):
        # Anything else gets no answer, or several.
        if line.strip()[:1] in ("", "#") or "\n" in line or "\r" in line:
            raise ValueError(f"{line!r} is not one command on one line")
        with self._turn:
            answer = self._exchange(line + "\n", "ok", f"at '{line}'")
        if not answer["ok"]:
            raise Refused(f"highwater refused '{line}': {answer['error']}")
        return answer

    def close(self):
        with self._ending:
            if self._gone:
                return
            # A signal, because a forked child of the test may hold standard input open.
            error = self._end("has ended", signal.SIGTERM)
            self._gone = "the cluster is closed"
            if self._process.returncode not in GOOD_ENDS:
                raise error

    def _exchange(self, text, key, when):
        with self._ending:
            if self._gone:
                raise HighwaterError(self._gone)
            coming = self._talker.submit(self._talk, text.encode())
        try:
            said = coming.result(self._timeout)
        except concurrent.futures.TimeoutError:
            raise self._end(f"did not answer within {self._timeout} s {when}", signal.SIGKILL) from None
        if not said:
            raise self._end(f"has ended {when}")
        with contextlib.suppress(ValueError):
            answer = json.loads(said)
            if isinstance(answer, dict) and key in answer:
                return answer
        raise self._end(f"said {said.strip()!r} {when}, which is not the JSON expected", signal.SIGKILL)

    def _talk(self, data):
        try:
            self._process.stdin.write(data)
            self._process.stdin.flush()
        except BrokenPipeError:
            return ""
        return self._process.stdout.readline().decode(errors="replace")

    def _end(self, why, by=None):
        """Sees to it that the process is gone; returns the error that tells of it. The first reason stays."""
        with self._ending:
            if not self._gone:
                code = self._wait(by)
                self._talker.shutdown()
                self._stderr.seek(0)
                last_words = self._stderr.read().decode(errors="replace")
                how = f"exit code {code}" if code >= 0 else f"signal {-code}"
                self._gone = f"highwater {why} ({how})\n{last_words}".rstrip()
                for file in (self._process.stdin, self._process.stdout, self._stderr):
                    with contextlib.suppress(BrokenPipeError):
                        file.close()
            return HighwaterError(self._gone)

    def _wait(self, by):
        if by:
            self._signal(by)
        try:
            return self._process.wait(min(self._timeout, SECONDS_TO_END))
        except subprocess.TimeoutExpired:
            self._signal(signal.SIGKILL)
            return self._process.wait()

    def _signal(self, number):
        # The whole group, since HIGHWATER_BIN may be a script around the program.
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self._process.pid, number)
