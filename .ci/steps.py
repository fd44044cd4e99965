"""Runs the steps of a CI plan in order and reports the result of each one.

The plan comes on standard input, one step per line: KIND COMMAND.

    required    must pass
    background  like required, but starts at once at the lowest priority, so it uses the time in which other steps wait
    check       must pass, but is skipped if it exits with status 77, which means that its tools could not be fetched
    external    like check, but runs a second time if it fails: its tests are third-party code

The output of a background step appears at its place in the plan, and its time is how long the run waited for it there.

A step that is stopped at the deadline, or that cannot start before it, fails.
"""

import argparse
import contextlib
import enum
import math
import os
import queue
import re
import signal
import subprocess
import sys
import threading
import time
from collections import deque
from dataclasses import dataclass, field
from pathlib import Path

NOT_FETCHED = 77
KINDS = ("required", "background", "check", "external")
# Linux shares the CPU among sessions before it looks at a process's priority, and each step is a session.
LOWEST_PRIORITY = "{ echo 19 >/proc/self/autogroup; renice -n 19 $$; } >/dev/null 2>&1; "
COUNTS = re.compile(r"(\d+) passed, (\d+) failed(?:, (\d+) skipped)?")


class Verdict(enum.Enum):
    PASSED = "passed"
    FAILED = "FAILED"
    SKIPPED = "skipped"


@dataclass(frozen=True)
class Step:
    kind: str
    command: str


@dataclass(frozen=True)
class Counts:
    passed: int = 0
    failed: int = 0
    skipped: int = 0

    def __add__(self, other: Counts) -> Counts:
        return Counts(self.passed + other.passed, self.failed + other.failed, self.skipped + other.skipped)

    def __str__(self) -> str:
        return f"{self.passed} passed, {self.failed} failed, {self.skipped} skipped"


@dataclass(frozen=True)
class Started:
    process: subprocess.Popen[str]
    # The lines that the command has printed. An empty string marks their end.
    output: queue.SimpleQueue[str] = field(default_factory=queue.SimpleQueue)


@dataclass
class Execution:
    """What one run of a command printed, and how it ended."""

    # The exit status. None means that the command was stopped at the deadline.
    status: int | None = None
    # The last line of counts. None means that the command printed none.
    counts: Counts | None = None
    last_lines: deque[str] = field(default_factory=lambda: deque(maxlen=30))


@dataclass(frozen=True)
class Result:
    verdict: Verdict
    counts: Counts
    remark: str = ""
    last_lines: str = ""


def read_plan(text: str) -> list[Step]:
    steps = []
    for number, line in enumerate(text.splitlines(), 1):
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        match = re.fullmatch(rf"\s*({'|'.join(KINDS)})\s+(.+)", line)
        if not match:
            sys.exit(f"Line {number} of the plan is not KIND COMMAND, with KIND one of {', '.join(KINDS)}: {line}")
        steps.append(Step(match[1], match[2]))
    if not steps:
        sys.exit("The plan has no steps.")
    return steps


def collect_output(started: Started) -> None:
    assert started.process.stdout is not None
    for line in started.process.stdout:
        started.output.put(line)
    started.output.put("")


def relay_output(started: Started, execution: Execution) -> None:
    for line in iter(started.output.get, ""):
        print(line, end="", flush=True)
        execution.last_lines.append(line)
        if match := COUNTS.fullmatch(line.strip()):
            execution.counts = Counts(*(int(number) for number in match.groups("0")))


def end_process_group(process: subprocess.Popen[str]) -> None:
    """Ends the command and whatever it left running, which would otherwise slow down the next step."""
    for how in (signal.SIGTERM, signal.SIGKILL):
        with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(process.pid, how)
            process.wait(10)


def start(step: Step) -> Started:
    process = subprocess.Popen(
        LOWEST_PRIORITY + step.command if step.kind == "background" else step.command,
        shell=True,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        errors="replace",
        start_new_session=True,
    )
    started = Started(process)
    # A full pipe would stop a background step, perhaps while it holds the lock of apt that an earlier step needs.
    threading.Thread(target=collect_output, args=(started,), daemon=True).start()
    return started


def finish(started: Started, deadline: float) -> Execution:
    process = started.process
    execution = Execution()
    relay = threading.Thread(target=relay_output, args=(started, execution), daemon=True)
    relay.start()
    try:
        with contextlib.suppress(subprocess.TimeoutExpired):
            execution.status = process.wait(None if math.isinf(deadline) else deadline - time.monotonic())
    finally:
        end_process_group(process)
    relay.join(10)
    return execution


def judge(execution: Execution) -> Result:
    counts = execution.counts
    if execution.status is None:
        return Result(Verdict.FAILED, Counts(failed=1), "stopped at the deadline")
    if counts and counts.failed:
        return Result(Verdict.FAILED, counts, last_lines="".join(execution.last_lines))
    if execution.status == NOT_FETCHED:
        return Result(Verdict.SKIPPED, Counts(skipped=1), "its tools could not be fetched")
    if execution.status != 0:
        return Result(Verdict.FAILED, (counts or Counts()) + Counts(failed=1), f"exit status {execution.status}")
    if counts and not counts.passed:
        return Result(Verdict.FAILED, counts + Counts(failed=1), "no test ran")
    return Result(Verdict.PASSED, counts or Counts(passed=1))


def run_step(step: Step, started: Started | None, deadline: float) -> Result:
    if started is None and time.monotonic() >= deadline:
        return Result(Verdict.FAILED, Counts(failed=1), "not started before the deadline")
    first = judge(finish(started or start(step), deadline))
    if step.kind in ("required", "background") and first.verdict is Verdict.SKIPPED:
        return Result(Verdict.FAILED, Counts(failed=1), first.remark)
    if step.kind != "external" or first.verdict is not Verdict.FAILED:
        return first
    print(f"\n=== Second and last attempt: {step.command}", flush=True)
    second = judge(finish(start(step), deadline))
    # An attempt that was skipped does not clear the failure of the first.
    return first if second.verdict is Verdict.SKIPPED else Result(second.verdict, second.counts, "second attempt")


def cpu_seconds() -> float:
    """The CPU time of all steps so far. It omits processes that a step did not wait for."""
    times = os.times()
    return times.children_user + times.children_system


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--minutes", type=float, default=math.inf, help="the deadline, counted from now")
    parser.add_argument("--summary", type=Path, default=Path(os.devnull), help="the file for the result and time of each step")
    parser.add_argument("words", nargs="*", metavar="WORD", help="run only the steps whose command contains one of these words")
    options = parser.parse_args()
    deadline = time.monotonic() + 60 * options.minutes
    steps = read_plan(sys.stdin.read())
    if unknown := [word for word in options.words if not any(word in step.command.split() for step in steps)]:
        sys.exit(f"No step has the word {', '.join(unknown)}. The steps are:\n" + "\n".join(f"  {step.command}" for step in steps))
    if options.words:
        steps = [step for step in steps if set(options.words) & set(step.command.split())]
    # The steps have process groups of their own, so a signal to this process has to unwind it to reach them.
    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    options.summary.parent.mkdir(parents=True, exist_ok=True)
    summary = []
    failures = ""
    total = Counts()
    # Each line is written at once, so that a run that is killed leaves the results that it had.
    with options.summary.open("w", encoding="utf-8", buffering=1) as kept, contextlib.ExitStack() as unfinished:
        started = {step: start(step) for step in steps if step.kind == "background"}
        for background in started.values():
            unfinished.callback(end_process_group, background.process)
        for step in steps:
            print(f"\n=== {step.command}", flush=True)
            began, cpu_before = time.monotonic(), cpu_seconds()
            result = run_step(step, started.get(step), deadline)
            total += result.counts
            if result.last_lines:
                failures += f"\n=== The end of the failed step {step.command}\n{result.last_lines}"
            remark = f"; {result.remark}" if result.remark else ""
            times = f"{time.monotonic() - began:5.0f} s {cpu_seconds() - cpu_before:5.0f} CPU s"
            summary.append(f"{result.verdict.value:8}{times}  {step.command} ({result.counts}{remark})")
            print(summary[-1], flush=True)
            print(summary[-1], file=kept)
        print(total, file=kept)
    # A CI service may keep only the end of the log.
    print(failures + "\n=== Summary", *summary, total, sep="\n")
    return 1 if total.failed or not total.passed else 0


if __name__ == "__main__":
    sys.exit(main())
