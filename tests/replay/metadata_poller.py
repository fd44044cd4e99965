"""Polls Kafka brokers with Metadata requests (version 7), and keeps when each partition state was first seen."""

import socket
import struct
import threading
import time
from typing import Any, NamedTuple


class State(NamedTuple):
    leader: int
    epoch: int
    isr: tuple[int, ...]
    replicas: tuple[int, ...]


class Response:
    def __init__(self, data: bytes) -> None:
        self.data, self.at = data, 0

    def take(self, layout: str) -> tuple[Any, ...]:
        values = struct.unpack_from(">" + layout, self.data, self.at)
        self.at += struct.calcsize(">" + layout)
        return values

    def number(self) -> int:
        return int(self.take("i")[0])

    def string(self) -> str:
        return str(self.take(f"{max(0, self.take('h')[0])}s")[0].decode())

    def numbers(self) -> tuple[int, ...]:
        return self.take(f"{self.number()}i")


def read_metadata(data: bytes) -> tuple[set[int], dict[str, State]]:
    response = Response(data)
    response.take("ii")
    brokers = set()
    for _ in range(response.number()):
        brokers.add(response.number())
        response.string(), response.number(), response.string()
    response.string(), response.number()
    partitions = {}
    for _ in range(response.number()):
        _, topic, _ = response.take("h"), response.string(), response.take("b")
        for _ in range(response.number()):
            _, number, leader, epoch = response.take("hiii")
            replicas, isr, _ = response.numbers(), response.numbers(), response.numbers()
            partitions[f"{topic}-{number}"] = State(leader, epoch, isr, replicas)
    return brokers, partitions


class MetadataPoller:
    def __init__(self, ports: dict[int, int]) -> None:
        self.brokers: set[int] = set()
        self.current: dict[str, State] = {}
        self.observed: list[dict[str, object]] = []
        self.last_seen: dict[int, dict[str, State]] = {broker: {} for broker in ports}
        self.lock = threading.Lock()
        for broker, port in ports.items():
            threading.Thread(target=self.poll, args=(broker, port), daemon=True).start()

    def poll(self, broker: int, port: int) -> None:
        request = struct.pack(">ihhihib", 15, 3, 7, 1, -1, -1, 0)
        while True:
            try:
                with socket.create_connection(("127.0.0.1", port), 2) as connection, connection.makefile("rb") as stream:
                    while True:
                        connection.sendall(request)
                        self.take(broker, *read_metadata(stream.read(struct.unpack(">i", stream.read(4))[0])))
                        time.sleep(0.2)
            except (OSError, struct.error):
                time.sleep(0.3)

    def take(self, broker: int, brokers: set[int], partitions: dict[str, State]) -> None:
        """A broker that has just returned has old metadata, so only what it newly reports in the newest epoch counts."""
        with self.lock:
            self.brokers = brokers
            for name, state in partitions.items():
                known = self.current.get(name)
                is_new = self.last_seen[broker].get(name) != state and known != state
                if is_new and (known is None or state.epoch >= known.epoch):
                    self.current[name] = state
                    self.observed.append({"ms": int(time.time() * 1000), "partition": name, **state._asdict()})
            self.last_seen[broker] = partitions
