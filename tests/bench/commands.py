"""Runs commands as users do, at one size and at ten times that size, and prints how their CPU time and memory grow.

A ratio near 10 is linear, and a ratio near 100 is quadratic. Compare only figures from one run, because machines differ.
"""

import argparse
import os
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path


def scenario(brokers: int, partitions: int, *commands: str) -> str:
    return "\n".join([f"cluster brokers={brokers}", f"topic create t partitions={partitions} replication=3", *commands, ""])


def describe(brokers: int, partitions: int) -> str:
    lines = [f"Topic: t\tPartitionCount: {partitions}\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"]
    for partition in range(partitions):
        ids = [str((partition + i) % brokers + 1) for i in range(3)]
        lines.append(f"\tTopic: t\tPartition: {partition}\tLeader: {ids[0]}\tReplicas: {','.join(ids)}\tIsr: {','.join(ids)}\n")
    return "".join(lines)


def three_new_brokers(partitions: int, per_topic: int) -> str:
    """Six of nine brokers hold all replicas."""
    lines = ["Topic: __new\tPartitionCount: 1\tConfigs: \n", "Topic: __new\tPartition: 0\tLeader: 7\tReplicas: 7,8,9\tIsr: 7,8,9\n"]
    for partition in range(partitions):
        ids = ",".join(str((partition + i) % 6 + 1) for i in range(3))
        topic, number = divmod(partition, per_topic)
        if number == 0:
            lines.append(f"Topic: t{topic}\tPartitionCount: {per_topic}\tConfigs: \n")
        lines.append(f"Topic: t{topic}\tPartition: {number}\tLeader: {ids[0]}\tReplicas: {ids}\tIsr: {ids}\n")
    return "".join(lines)


def log(lines: int) -> str:
    line = "[2026-01-01 10:00:00,000] INFO [ReplicaFetcher replicaId=1, leaderId=2] Truncating partition t-0 (kafka.server)\n"
    return line * lines + describe(3, 3)


def traffic(seconds: int) -> str:
    return scenario(3, 6, "producer start p topic=t rate=1000/s", "consumer start c group=g topic=t", f"advance {seconds}s")


def in_a_loop(count: int, line: str) -> str:
    return scenario(3, 1, "produce t count=1", f"for i in {{1..{count}}}; do {line}; done")


# The size at 10x, the input for a scale of 1 or 10, and the command, in which FILE is that input.
CASES: list[tuple[str, Callable[[int], str], str]] = [
    ("1,000 brokers, 200,000 partitions", lambda n: scenario(100 * n, 20000 * n, "advance 5s"), "play FILE"),
    (
        "200 brokers, 20,000 partitions, one killed",
        lambda n: scenario(20 * n, 2000 * n, "advance 1s", "kill broker 1", "advance 15s"),
        "play FILE",
    ),
    ("300 s of traffic", lambda n: traffic(30 * n), "play FILE"),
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


def measure(command: list[str]) -> tuple[float, float]:
    """Returns the user CPU time in seconds and the peak memory in MiB."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        raise subprocess.CalledProcessError(process.returncode, command)
    return usage.ru_utime, usage.ru_maxrss / 1024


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


def print_outage_cost(program: str, file: Path) -> None:
    """A producer's backlog must not make the simulation much slower."""
    load = ("set topic t min.insync.replicas=2", "producer start p topic=t rate=1000/s key=sequence", "advance 3s")
    times = []
    for fault in ("", "kill broker 1"):
        file.write_text(scenario(100, 10000, *load, fault, "advance 12s"), encoding="utf-8")
        times.append(min(measure([program, "play", str(file)])[0] for _ in range(3)))
    print(f"A failover under load costs {times[1] / times[0]:.2f} times as much as the same run without it ({times[0]:.2f} s).")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    program = parser.parse_args().program
    print("   1x s   10x s  CPU ratio  memory ratio  command (size at 10x)")
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "input.hw")
        for size, make_input, command in CASES:
            results = []
            for scale in (1, 10):
                write_input(file, make_input, scale)
                results.append(measure([program, *(str(file) if word == "FILE" else word for word in command.split())]))
            (small, small_memory), (large, large_memory) = results
            ratios = f"{large / max(small, 0.001):10.1f} {large_memory / small_memory:13.1f}"
            print(f"{small:7.2f} {large:7.2f} {ratios}  {command} ({size})", flush=True)
        print_outage_cost(program, file)
    return 0


if __name__ == "__main__":
    sys.exit(main())
