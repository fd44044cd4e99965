"""Times features through the command line, the window, the control port and the Kafka protocol, sorted by the gap to their goals.

Each input has one size and ten times that size. A ratio near 10 is linear, and a ratio near 100 is quadratic. Compare only figures
from one run, because machines differ.
"""

import argparse
import json
import os
import random
import statistics
import subprocess
import sys
import tempfile
import timeit
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path

from inputs import RANDOM, backlog, describe, failures, in_a_loop, large_cluster, log, scenario, three_new_brokers, traffic
from rows import Row, growth_rows
from served import control_port, kafka_protocol, the_mock

RUNS_OF_EACH = 5

# The size at 10x, the input for a scale of 1 or 10, and the command, in which FILE is that input.
CASES: list[tuple[str, Callable[[int], str], str]] = [
    ("1,000 brokers, 200,000 partitions", lambda n: scenario(100 * n, 20000 * n, "advance 5s"), "play FILE"),
    ("1,000 brokers, always 20,000 partitions", lambda n: scenario(100 * n, 20000, "advance 5s"), "play FILE"),
    ("200,000 partitions, always 1,000 brokers", lambda n: scenario(1000, 20000 * n, "advance 5s"), "play FILE"),
    ("200 brokers, 20,000 partitions, one killed", lambda n: large_cluster(20 * n, 2000 * n), "play FILE"),
    ("300 s of traffic", lambda n: traffic(30 * n), "play FILE"),
    ("20,000 records per second", lambda n: traffic(20, 2000 * n), "play FILE"),
    ("200 producers", lambda n: traffic(30, 20, 20 * n), "play FILE"),
    ("400 failures", lambda n: failures(40 * n), "play FILE"),
    ("300 s of a backlog", lambda n: backlog(30 * n), "play FILE"),
    ("1,000 records per second", lambda n: traffic(5, 100 * n), "compare FILE --grid"),
    ("100 s of traffic", lambda n: traffic(10 * n), "compare FILE --vary acks=1,all --seeds 2"),
    ("1,000 console producers", lambda n: in_a_loop(100 * n, "echo m$i | kafka-console-producer --topic t"), "play FILE"),
    (
        "1,000 console consumers",
        lambda n: in_a_loop(100 * n, "kafka-console-consumer --topic t --from-beginning --max-messages 1"),
        "play FILE",
    ),
    ("200 brokers, 50,000 partitions", lambda n: describe(20 * n, 5000 * n), "import FILE"),
    ("200 brokers, 50,000 partitions", lambda n: describe(20 * n, 5000 * n), "import FILE --lose broker=1"),
    ("200 brokers, 50,000 partitions", lambda n: describe(20 * n, 5000 * n), "import FILE --goal drain=1 --as reassignment"),
    ("one topic of 60,000 partitions", lambda n: three_new_brokers(6000 * n, 6000 * n), "import FILE --goal balance"),
    ("6,000 topics of 10 partitions", lambda n: three_new_brokers(6000 * n, 10), "import FILE --goal balance"),
    ("a log of 3,000,000 lines", lambda n: log(300000 * n), "import FILE"),
]


# The inputs of `shot`, `report` and `why`.
RUNS: list[tuple[str, Callable[[int], str]]] = [
    ("ten failures", lambda _: failures(10)),
    ("a backlog of 100,000 records", lambda _: backlog(20)),
    ("10,000 partitions", lambda _: large_cluster(100, 10000)),
]

MATRIX_CLICKS = ["Kill broker 1", "Start broker 1", "Stop broker 2"]
# The input of the window, and the controls that are clicked in it.
CLICKS: list[tuple[str, Callable[[], str], list[str]]] = [
    ("a backlog of 10,000 records", lambda: backlog(2), MATRIX_CLICKS),
    ("a backlog of 100,000 records", lambda: backlog(20), MATRIX_CLICKS),
    ("1,000 partitions", lambda: large_cluster(100, 1000), ["Bring back broker", "Undo"]),
    ("10,000 partitions", lambda: large_cluster(100, 10000), ["Bring back broker", "Undo"]),
]

BEYOND_LIMITS: list[tuple[str, Callable[[int], str]]] = [
    ("too many partitions", lambda _: scenario(3, 10**7)),
    ("a line of 20 MB", lambda _: scenario(3, 1, "describe " + "x" * 20_000_000)),
    (
        "too much shell text",
        lambda _: (
            scenario(3, 1, "a=xxxxxxxxxxxxxxxx; for i in {1..15}; do a=$a$a; done")
            + "for i in {1..520}; do echo $a | wc -l >/dev/null; done\n"
        ),
    ),
]


def measure(command: list[str], status: int = 0) -> tuple[float, float]:
    """Returns the CPU time in seconds and the peak memory in MiB."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL if status else None) as process:
        _, ended, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(ended)
    if process.returncode != status:
        raise subprocess.CalledProcessError(process.returncode, command)
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def medians(*commands: list[str]) -> list[tuple[float, float]]:
    """Measures the commands in turn, several times, because a shared machine changes its speed within seconds."""
    rounds = [[measure(command) for command in commands] for _ in range(RUNS_OF_EACH)]
    return [
        (statistics.median(cpu for cpu, _ in runs), statistics.median(memory for _, memory in runs))
        for runs in zip(*rounds, strict=True)
    ]


def write_input(file: Path, make_input: Callable[[int], str], scale: int) -> None:
    """Writes from a child process, because a command's peak memory starts at that of the process that starts it."""
    if child := os.fork():
        if os.waitpid(child, 0)[1] != 0:
            raise OSError(f"cannot write {file}")
        return
    status = 1
    try:
        file.write_text(make_input(scale), encoding="utf-8")
        status = 0
    finally:
        os._exit(status)


def growth(program: str, file: Path) -> Iterator[Row]:
    for size, make_input, command in CASES:
        commands = []
        for scale in (1, 10):
            scaled = file.with_stem(f"input{scale}")
            write_input(scaled, make_input, scale)
            commands.append([program, *(str(scaled) if word == "FILE" else word for word in command.split())])
        yield from growth_rows(f"{command} ({size})", *medians(*commands))


def beyond_the_run(program: str, file: Path) -> Iterator[Row]:
    for name, make_input in RUNS:
        text = make_input(1) + "kill broker 0\nadvance 3s\n"
        file.write_text(text, encoding="utf-8")
        with_why = file.with_stem("why")
        with_why.write_text(text + "why error p0\n", encoding="utf-8")
        commands = {
            "shot": [program, "shot", str(file), "--out", str(file.with_suffix(".png"))],
            "report": [program, "report", str(file), "--out", str(file.with_suffix(".html"))],
            "why": [program, "play", str(with_why)],
        }
        (run, _), *others = medians([program, "play", str(file)], *commands.values())
        for command, (spent, _) in zip(commands, others, strict=True):
            yield Row(f"{command} beyond the run ({name})", spent - run, 1, "s")


def export(program: str, file: Path) -> Iterator[Row]:
    write_input(file, lambda _: failures(10), 1)
    for suffix in (".html", ".gif"):
        command = [program, "export", str(file), "--out", str(file.with_name("film" + suffix))]
        times = timeit.repeat(partial(measure, command), number=1, repeat=RUNS_OF_EACH)
        yield Row(f"export of five minutes with ten failures ({suffix})", statistics.median(times), 2, "s")


def refusals(program: str, file: Path) -> Iterator[Row]:
    for name, make_input in BEYOND_LIMITS:
        write_input(file, make_input, 1)
        yield Row(f"Refusal of {name}", measure([program, "play", str(file)], status=2)[0], 1, "s")


def outage_cost(program: str, file: Path) -> Iterator[Row]:
    load = ("set topic t min.insync.replicas=2", "producer start p topic=t rate=1000/s key=sequence", "advance 3s")
    times = []
    for fault in ("", "kill broker 1"):
        file.write_text(scenario(100, 10000, *load, fault, "advance 12s"), encoding="utf-8")
        times.append(min(measure([program, "play", str(file)])[0] for _ in range(3)))
    yield Row("A failover under load against the same run without it", times[1] / times[0], 2, "x")


def clicks(program: str, file: Path) -> Iterator[Row]:
    """AT-SPI needs a bus of its own, and the system's Python."""
    desktop = ["xvfb-run", "--auto-servernum", "--server-args=-noreset -screen 0 1440x900x24", "dbus-run-session", "--"]
    for name, text, controls in CLICKS:
        file.write_text(text(), encoding="utf-8")
        line = [*desktop, "/usr/bin/python3", "-B", str(Path(__file__).with_name("clicks.py")), program, str(file), *controls]
        done = subprocess.run(line, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise RuntimeError(done.stderr)
        for control, milliseconds in json.loads(done.stdout.splitlines()[-1]):
            yield Row(f"A click on {control} ({name})", milliseconds, 100, "ms")


def main() -> int:
    every_part = (growth, beyond_the_run, export, refusals, outage_cost, clicks, control_port, kafka_protocol, the_mock)
    parts = {part.__name__: part for part in every_part}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--only", choices=parts, action="append")
    parser.add_argument("--seed", type=int, default=random.randrange(10**6))
    arguments = parser.parse_args()
    RANDOM.seed(arguments.seed)
    with tempfile.TemporaryDirectory() as folder:
        rows = [row for name in arguments.only or parts for row in parts[name](arguments.program, Path(folder, "input.hw"))]
    print(f"Seed {arguments.seed}\n  gap     result    goal  work")
    for row in sorted(rows, key=lambda each: -each.gap):
        print(f"{row.gap:5.2f} {row.value:7.2f} {row.unit:2} {row.goal:4.0f} {row.unit:2}  {row.work}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
