"""Records an outage of three combined KRaft nodes while producers write, and what those producers saw.

    record_outage.py LIBS NAME OUT

LIBS is the folder with the jar files of a release, and NAME is one of OUTAGES. It needs a JDK and confluent-kafka.
"""

import base64
import gzip
import json
import re
import signal
import sys
import tempfile
import threading
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

from confluent_kafka import Producer
from kafka_cluster import BROKERS, KafkaCluster, wait_until
from record_incident import Recording, copy_logs

WRITE_INTERVAL_S = 0.1
# Producers take about this long to find a new leader.
SHORTEST_STALL_MS = 1500


def now_ms() -> int:
    return int(time.time() * 1000)


class Outage(Recording):
    """Writes to each partition of `orders` with acks=all and with acks=1."""

    def __init__(self, cluster: KafkaCluster) -> None:
        super().__init__(cluster, 0)
        self.ack_times: dict[tuple[str, str], list[int]] = {}
        self.is_done = threading.Event()
        self.writer = threading.Thread(target=self.write)

    def delivered(self, acks: str, error: object, message: Any) -> None:
        if error is None:
            partition = f"orders-{message.partition()}"
            self.ack_times.setdefault((partition, acks), []).append(now_ms())
            self.acknowledged.setdefault(f"{partition} {acks}", []).append((message.offset(), message.value().decode()))

    def write(self) -> None:
        settings = self.client_settings() | {"message.timeout.ms": 3000, "request.timeout.ms": 1000, "socket.timeout.ms": 1000}
        settings |= {"topic.metadata.refresh.interval.ms": 500, "reconnect.backoff.max.ms": 500, "retries": 0}
        # One blocked partition would hold up the others on its connection.
        producers = {(acks, number): Producer(settings | {"acks": acks}) for acks in ("all", "1") for number in range(3)}
        while not self.is_done.wait(WRITE_INTERVAL_S):
            for (acks, number), producer in producers.items():
                self.sent += 1
                producer.produce("orders", str(self.sent).encode(), partition=number, on_delivery=partial(self.delivered, acks))
                producer.poll(0)
        for producer in producers.values():
            producer.flush(5)

    def stalls(self) -> list[dict[str, object]]:
        return [
            {"partition": partition, "acks": acks, "from_ms": before, "to_ms": after}
            for (partition, acks), times in sorted(self.ack_times.items())
            for before, after in zip(times, times[1:], strict=False)
            if after - before >= SHORTEST_STALL_MS
        ]

    def controller(self) -> int:
        lines = [
            (line[:25], node)
            for node in BROKERS
            for line in (self.cluster.folder / f"node-{node}" / "logs" / "controller.log").read_text().splitlines()
            if re.search("Becoming the active controller", line)
        ]
        return max(lines)[1]

    def others(self) -> list[int]:
        return [node for node in BROKERS if node != self.controller()]

    def signal(self, how: str, node: int) -> None:
        self.note(f"{how} broker {node}")
        numbers = {"stop": signal.SIGTERM, "kill": signal.SIGKILL, "pause": signal.SIGSTOP, "resume": signal.SIGCONT}
        self.cluster.send(node, numbers[how])

    def start(self, node: int) -> None:
        self.note(f"start broker {node}")
        self.cluster.start(node)
        wait_until(f"broker {node} is in sync", lambda: node in self.poller.current["orders-0"].isr and self.is_unfenced(node))

    def is_unfenced(self, node: int) -> bool:
        log = (self.cluster.folder / f"node-{node}" / "logs" / "server.log").read_text()
        return (
            log.rfind("Kafka Server started") > log.rfind("Log4jController")
            and log.count("Log4jController` MBean") == sum(step["action"] == f"start broker {node}" for step in self.actions) + 1
        )

    def crash_during_restart(self, crashes_controller: bool) -> None:
        stopped, other = self.others()
        crashed = self.controller() if crashes_controller else other
        self.signal("stop", stopped)
        time.sleep(5)
        self.signal("kill", crashed)
        time.sleep(20)
        self.start(stopped)
        time.sleep(6)
        self.start(crashed)

    def leader_writes_alone(self) -> None:
        followers = [self.controller(), self.others()[0]]
        leader = self.others()[1]
        for node in followers:
            self.signal("pause", node)
        time.sleep(1.5)
        self.signal("kill", leader)
        for node in followers:
            self.signal("resume", node)
        time.sleep(10)
        self.start(leader)

    def second_stop_without_leaders(self) -> None:
        node = self.others()[0]
        for _ in range(2):
            self.signal("stop", node)
            time.sleep(3)
            self.start(node)
            self.settle()


OUTAGES: dict[str, Callable[[Outage], None]] = {
    "crash-during-restart": partial(Outage.crash_during_restart, crashes_controller=False),
    "controller-crash-during-restart": partial(Outage.crash_during_restart, crashes_controller=True),
    "leader-writes-alone": Outage.leader_writes_alone,
    "second-stop-without-leaders": Outage.second_stop_without_leaders,
}


def main() -> None:
    libs, name, out = Path(sys.argv[1]).resolve(), sys.argv[2], Path(sys.argv[3])
    with tempfile.TemporaryDirectory() as folder:
        cluster = KafkaCluster(
            libs, Path(folder), base64.urlsafe_b64encode(name.encode().ljust(16)[:16]).decode().rstrip("="), True
        )
        try:
            cluster.create()
            outage = Outage(cluster)
            outage.create_topics()
            outage.writer.start()
            try:
                wait_until("all producers write", lambda: len(outage.ack_times) == 6)
                time.sleep(5)
                OUTAGES[name](outage)
                outage.settle()
                time.sleep(2)
            finally:
                outage.is_done.set()
                outage.writer.join()
            copy_logs(cluster, out / "logs")
            lost = outage.lost_offsets()
        finally:
            cluster.close()
    for log in out.glob("logs/*/*.log"):
        log.with_suffix(".log.gz").write_bytes(gzip.compress(log.read_bytes(), mtime=0))
        log.unlink()
    expected = {"kafka": cluster.version, "actions": outage.actions, "stalls": outage.stalls(), "lost": lost}
    (out / "expected.json").write_text(json.dumps(expected).replace("}, {", "},\n{") + "\n")


if __name__ == "__main__":
    main()
