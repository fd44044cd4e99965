"""Uses the zip for Windows under Wine, from a folder with blanks and Chinese characters: windows_test.py ZIP

windows.sh gives it a fresh prefix and a display.
"""

import os
import re
import socket
import struct
import subprocess
import sys
import tempfile
import time
import unittest
import zipfile
from pathlib import Path

ZIP = Path(sys.argv.pop(1))
LAB = "cluster brokers=3\ntopic create t replication=3\necho 你好 | kafka-console-producer --topic t\n"
LAB += "kafka-console-consumer --topic t --from-beginning --max-messages 1\n"


def wait_for(what, find, seconds=60):
    deadline = time.monotonic() + seconds
    while not (found := find()):
        if time.monotonic() > deadline:
            raise AssertionError(f"{what} did not come")
        time.sleep(0.2)
    return found


def output_of(*words, given=""):
    return subprocess.run(words, input=given, capture_output=True, text=True, timeout=60, check=False).stdout


class Zip(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = tempfile.TemporaryDirectory()
        cls.addClassCleanup(folder.cleanup)
        cls.folder = Path(folder.name, "我的 課程")
        with zipfile.ZipFile(ZIP) as archive:
            archive.extractall(cls.folder)
        cls.programs = cls.folder / ZIP.stem
        (cls.folder / "實驗 一.hw").write_text(LAB, encoding="utf-8")

    def run_program(self, *words, program="highwater-cli.exe"):
        line = ["wine", self.programs / program, *words]
        # Wine's own processes may inherit the streams, and would keep a pipe open.
        with tempfile.TemporaryFile() as out, tempfile.TemporaryFile() as errors:
            done = subprocess.run(
                line, cwd=self.folder, stdin=subprocess.DEVNULL, stdout=out, stderr=errors, timeout=180, check=False
            )
            out.seek(0)
            errors.seek(0)
            return done.returncode, out.read().decode(), errors.read().decode()

    def test_only_the_command_line_opens_a_console(self):
        for program, subsystem in (("highwater.exe", 2), ("highwater-cli.exe", 3)):
            image = (self.programs / program).read_bytes()
            self.assertEqual(struct.unpack_from("<H", image, struct.unpack_from("<I", image, 0x3C)[0] + 92)[0], subsystem)

    def test_arguments_and_output_are_utf8(self):
        for program in ("highwater-cli.exe", "highwater.exe"):
            status, output, _ = self.run_program("play", "實驗 一.hw", program=program)
            self.assertEqual((status, output), (0, "Created topic t.\n你好\nProcessed a total of 1 messages\n"))

    def test_a_wildcard_is_expanded(self):
        status, output, _ = self.run_program("play", "實*.hw")
        self.assertEqual((status, "你好" in output), (0, True))

    def test_a_quoted_wildcard_is_kept(self):
        (self.programs / "quoted.bat").write_text('@highwater-cli play "*.bat" 2>errors.txt\r\n')
        subprocess.run(["wine", "cmd", "/c", "quoted.bat"], cwd=self.programs, stdin=subprocess.DEVNULL, timeout=180, check=False)
        self.assertIn("*.bat", (self.programs / "errors.txt").read_text(encoding="utf-8"))

    def test_verify_finds_a_batch_file_as_cmd_does(self):
        (self.folder / "gradlew").write_text("#!/bin/sh\n")
        (self.folder / "gradlew.bat").write_text("@exit 5\r\n")
        _, output, errors = self.run_program("verify", "--", ".\\gradlew")
        self.assertIn("exited with status 5", output + errors)

    def test_exit_statuses(self):
        status, _, errors = self.run_program("play", "沒有.hw")
        self.assertEqual(status, 2)
        self.assertIn("沒有.hw", errors)
        (self.folder / "wrong.hw").write_text("cluster brokers=1\ntopics\n----\nother\n")
        self.assertEqual(self.run_program("play", "wrong.hw")[0], 1)

    def test_a_program_that_is_started_without_output_has_the_right_status(self):
        (self.programs / "lab.hw").write_text("cluster brokers=1\n")
        for name, expected in (("lab.hw", 0), ("missing.hw", 2)):
            line = ["wine", "cmd", "/c", f"start /wait highwater report {name} --out lab.html"]
            done = subprocess.run(line, cwd=self.programs, stdin=subprocess.DEVNULL, timeout=180, check=False)
            self.assertEqual(done.returncode, expected)
        self.assertIn("</html>", (self.programs / "lab.html").read_text(encoding="utf-8"))

    def test_a_file_is_written_and_replaced(self):
        for _ in range(2):
            self.assertEqual(self.run_program("shot", "實驗 一.hw", "--out", "畫面 一.png", program="highwater.exe")[0], 0)
            self.assertTrue((self.folder / "畫面 一.png").read_bytes().startswith(b"\x89PNG"))

    def test_serve_runs_a_command_and_passes_its_status_on(self):
        status, output, _ = self.run_program("serve", "--port", "0", "--exec", 'echo "at %KAFKA_BROKERS%" & exit 7')
        self.assertEqual(status, 7)
        self.assertRegex(output, r'"at 127\.0\.0\.1:\d+,')

    def test_a_second_cluster_does_not_take_the_ports_of_the_first(self):
        inner = r"highwater-cli.exe serve --brokers 1 --port 19492 --exec inner.bat"
        (self.programs / "inner.bat").write_text("@echo inner=%KAFKA_BROKERS%")
        outer = f"cd {self.programs.name} & echo outer=%KAFKA_BROKERS%& {inner}"
        _, output, errors = self.run_program("serve", "--brokers", "1", "--port", "19492", "--exec", outer)
        self.assertEqual(len(set(re.findall(r"(?:inner|outer)=\S+:(\d+)", output))), 2, output + errors)

    def test_verify_says_what_it_lacks_and_runs_the_command(self):
        status, output, errors = self.run_program("verify", "--", "cmd", "/c", "echo gave up 1>&2 & exit 3")
        self.assertEqual(status, 2)
        self.assertIn("Windows has no SIGTERM", errors)
        self.assertIn("exited with status 3 (gave up", output + errors)

    def test_the_window_serves_kcat_takes_keys_and_saves_its_run(self):
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            address = f"127.0.0.1:{probe.getsockname()[1]}"
        manager = subprocess.Popen(["openbox"], stderr=subprocess.DEVNULL)
        self.addCleanup(manager.wait)
        self.addCleanup(manager.terminate)
        wait_for("the window manager", lambda: output_of("xdotool", "get_num_desktops"))
        window = subprocess.Popen(["wine", self.programs / "highwater.exe", "--port", address.split(":")[1]], cwd=self.folder)
        self.addCleanup(window.wait)
        self.addCleanup(window.kill)
        kcat = ("kcat", "-b", address, "-m", "2")
        wait_for("the cluster", lambda: "3 brokers" in output_of(*kcat, "-L"))
        output_of(*kcat, "-P", "-t", "notes", given="你好\n")
        self.assertEqual(output_of(*kcat, "-C", "-t", "notes", "-e", "-q"), "你好\n")

        shown = wait_for("the window", lambda: output_of("xdotool", "search", "--onlyvisible", "--name", "Highwater").split())[0]
        output_of("xdotool", "windowactivate", "--sync", shown, "key", "ctrl+k", "sleep", "1", "type", "topic create typed")
        output_of("xdotool", "key", "Return")
        wait_for("the typed topic", lambda: re.search('topic "typed"', output_of(*kcat, "-L")))
        users = Path(os.environ["WINEPREFIX"], "drive_c/users")
        wait_for("the autosave", lambda: list(users.glob("*/AppData/Roaming/Highwater/Highwater/autosave/*.hwsession")), 120)


if __name__ == "__main__":
    unittest.main()
