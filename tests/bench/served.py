"""The rows of `serve`: its control port, and the Kafka protocol with kcat as the client."""

import contextlib
import json
import os
import re
import socket
import statistics
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path

from inputs import RANDOM
from rows import Row, growth_rows


class Server:
    """`highwater serve` with the topic t."""

    def __init__(self, program: str, partitions: int) -> None:
        line = [program, "serve", "--port", "0", "--control", "0", "--json", "--seed", str(RANDOM.randrange(1, 10**6))]
        self.process = subprocess.Popen([*line, "--topic", f"t:{partitions}:3"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
        ready = json.loads(self.process.stdout.readline())
        self.bootstrap, self.control = ready["bootstrap_servers"], ready["control"]

    def close(self) -> tuple[float, float]:
        """Returns the CPU time in seconds and the peak memory in MiB."""
        status = Path(f"/proc/{self.process.pid}/status").read_text(encoding="utf-8")
        self.process.terminate()
        _, ended, usage = os.wait4(self.process.pid, 0)
        self.process.returncode = os.waitstatus_to_exitcode(ended)
        return usage.ru_utime + usage.ru_stime, int(re.search(r"VmHWM:\s*(\d+)", status)[1]) / 1024

    def ask(self, commands: list[str]) -> None:
        host, port = self.control.rsplit(":", 1)
        with socket.create_connection((host, int(port))) as connection, connection.makefile("rw") as stream:
            for command in commands:
                print(command, file=stream, flush=True)
                if not (response := json.loads(stream.readline()))["ok"]:
                    raise RuntimeError(f"{command}: {response['error']}")


def cost(program: str, partitions: int, work: Callable[[Server], object]) -> tuple[float, float]:
    server = Server(program, partitions)
    try:
        work(server)
    finally:
        spent = server.close()
    return spent


def control_port(program: str, _: Path) -> Iterator[Row]:
    cases = [
        ("2,000 times produce", lambda n: (6, ["produce t count=10"] * 200 * n)),
        ("2,000 times health", lambda n: (6, ["health"] * 200 * n)),
        ("2,000 lags", lambda n: (6, [f"lag broker 1 {RANDOM.randrange(1, 50)}ms" for _ in range(200 * n)])),
        ("10,000 partitions, described", lambda n: (1000 * n, ["describe", "health"] * 10)),
        ("10,000 partitions, restarts", lambda n: (1000 * n, ["stop broker 1", "settle", "start broker 1", "settle"])),
    ]
    for name, make in cases:
        costs = [cost(program, count, lambda server, lines=lines: server.ask(lines)) for count, lines in (make(1), make(10))]
        yield from growth_rows(f"the control port ({name})", *costs)


def write_records(file: Path, count: int) -> None:
    with file.open("w", encoding="utf-8") as records:
        records.writelines(f"{RANDOM.getrandbits(32)}:{'x' * 90}\n" for _ in range(count))


def produce(bootstrap: str, topic: str, file: Path) -> list[str]:
    return ["kcat", "-b", bootstrap, "-P", "-t", topic, "-K:", "-X", "acks=all", "-l", str(file)]


def consume(bootstrap: str, topic: str, count: int) -> list[str]:
    # A consumer's full queue would otherwise pause it for a second.
    return ["kcat", "-b", bootstrap, "-C", "-t", topic, "-q", "-c", str(count), "-X", "queued.min.messages=10000000"]


def seconds_of(line: list[str], clients: int = 1) -> float:
    start = time.monotonic()
    with contextlib.ExitStack() as stack:
        processes = [stack.enter_context(subprocess.Popen(line, stdout=subprocess.DEVNULL)) for _ in range(clients)]
    if any(process.returncode for process in processes):
        raise RuntimeError(f"{line} failed")
    return time.monotonic() - start


def kafka_protocol(program: str, file: Path) -> Iterator[Row]:
    # The partitions, the clients, and the records of each client.
    cases = [
        ("2,000,000 records", lambda n: (6, 1, 200000 * n)),
        ("2,000 partitions", lambda n: (200 * n, 1, 50000)),
        ("50 clients", lambda n: (6, 5 * n, 5000)),
    ]
    for name, make in cases:
        costs = []
        for partitions, clients, records in (make(1), make(10)):
            write_records(file, records)

            def work(server: Server, clients: int = clients, records: int = records) -> None:
                seconds_of(produce(server.bootstrap, "t", file), clients)
                seconds_of(consume(server.bootstrap, "t", records), clients)

            costs.append(cost(program, partitions, work))
        yield from growth_rows(f"Produce and Fetch ({name})", *costs)


def the_mock(program: str, file: Path) -> Iterator[Row]:
    """Both clusters keep running. Each round has a new topic, because the mock keeps only 5 MB of each of its four partitions."""
    records, rounds = 150000, 15
    warm_up = file.with_name("warm-up")
    write_records(warm_up, 100)
    write_records(file, records)
    line = ["kcat", "-b", "127.0.0.1:1", "-P", "-t", "t", "-X", "test.mock.num.brokers=3"]
    times: dict[str, list[float]] = {"Produce with acks=all": [], "Fetch": []}
    with subprocess.Popen(line, stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as mock:
        addresses = next(found[1] for text in mock.stderr if (found := re.search(r"replaced with (\S+)", text)))

        def work(server: Server) -> None:
            for topic in (f"round{i}" for i in range(rounds)):
                server.ask([f"topic create {topic} partitions=4 replication=3"])
                # A follower begins to fetch a new partition only after its waiting Fetch has ended, as in Kafka.
                for bootstrap in (server.bootstrap, addresses):
                    seconds_of(produce(bootstrap, topic, warm_up))
                for ratios, (command, what) in zip(times.values(), ((produce, file), (consume, records)), strict=True):
                    ratios.append(seconds_of(command(server.bootstrap, topic, what)) / seconds_of(command(addresses, topic, what)))

        cost(program, 1, work)
    for name, ratios in times.items():
        yield Row(f"Time of {name} against librdkafka's mock (median of {rounds} pairs)", statistics.median(ratios), 1, "x")
