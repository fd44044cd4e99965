"""Records a random incident on real Apache Kafka: its log files, what polling saw, and a delivery report.

    record_incident.py LIBS SEED OUT [--combined]

LIBS is the folder with the jar files of a release. It needs a JDK and confluent-kafka.
"""

import base64
import json
import random
import re
import shutil
import signal
import socket
import sys
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from confluent_kafka import OFFSET_BEGINNING, Consumer, ElectionType, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic
from kafka_cluster import BROKERS, SESSION_TIMEOUT_MS, KafkaCluster, wait_until
from metadata_poller import MetadataPoller

ASSIGNMENTS = {"orders": [[1, 2, 3], [2, 3, 1], [3, 1, 2]], "clicks": [[1, 2], [2, 3], [3, 1]]}


class Recording:
    def __init__(self, cluster: KafkaCluster, seed: int) -> None:
        self.cluster, self.random = cluster, random.Random(seed)
        self.poller = MetadataPoller(cluster.ports)
        self.unclean_enabled = self.random.random() < 0.5
        self.down: dict[int, str] = {}
        self.actions: list[dict[str, object]] = []
        self.acknowledged: dict[str, list[tuple[int, str]]] = {}
        self.sent = 0

    def client_settings(self) -> dict[str, Any]:
        running = [f"127.0.0.1:{port}" for broker, port in self.cluster.ports.items() if broker not in self.down]
        return {"bootstrap.servers": ",".join(running), "log_level": 0}

    def note(self, action: str) -> None:
        self.actions.append({"ms": int(time.time() * 1000), "action": action})

    def create_topics(self) -> None:
        wait_until("the brokers start", lambda: len(self.poller.brokers) == len(BROKERS))
        configs = {
            "orders": {"min.insync.replicas": "2"},
            "clicks": {"unclean.leader.election.enable": str(self.unclean_enabled).lower()},
        }
        admin = AdminClient(self.client_settings())
        topics = [NewTopic(name, 3, replica_assignment=replicas, config=configs[name]) for name, replicas in ASSIGNMENTS.items()]
        for future in admin.create_topics(topics).values():
            future.result()
        wait_until("the topics exist", lambda: len(self.poller.current) == 6)

    def produce(self) -> None:
        def delivered(error: object, message: Any) -> None:
            if error is None:
                self.acknowledged.setdefault(f"{message.topic()}-{message.partition()}", []).append(
                    (message.offset(), message.value().decode())
                )

        producer = Producer(self.client_settings() | {"acks": "all", "retries": 0, "message.timeout.ms": 4000})
        for name, state in list(self.poller.current.items()):
            topic, number = name.rsplit("-", 1)
            for _ in range(self.random.randint(2, 9) if state.leader >= 0 and state.leader not in self.down else 0):
                self.sent += 1
                producer.produce(topic, str(self.sent).encode(), partition=int(number), on_delivery=delivered)
        producer.flush(10)

    def fail(self, broker: int, how: str) -> None:
        self.note(f"{how} broker {broker}")
        self.down[broker] = how
        self.cluster.send(broker, {"stop": signal.SIGTERM, "kill": signal.SIGKILL, "pause": signal.SIGSTOP}[how])
        wait_until(f"broker {broker} is fenced", lambda: broker not in self.poller.brokers)
        time.sleep(self.random.uniform(0.5, 2))
        self.produce()

    def bring_back(self, broker: int) -> None:
        self.note(f"start broker {broker}")
        if self.down[broker] == "pause":
            self.cluster.send(broker, signal.SIGCONT)
        else:
            self.cluster.start(broker)
        time.sleep(1)
        wait_until(f"broker {broker} is back", lambda: broker in self.poller.brokers)
        del self.down[broker]
        time.sleep(self.random.uniform(1.5, 3))
        self.produce()

    def elect(self, kind: ElectionType) -> None:
        self.note(f"elect {kind.name.lower()}")
        admin = AdminClient(self.client_settings())
        # The request fails if no partition needs an election.
        with suppress(KafkaException):
            admin.elect_leaders(kind, [TopicPartition("clicks", number) for number in range(3)]).result()
        time.sleep(1)
        self.produce()

    def run(self) -> None:
        self.create_topics()
        self.produce()
        first, second = self.random.sample(BROKERS, 2)
        self.fail(first, self.random.choice(["stop", "kill", "pause"]))
        # Combined nodes lose their quorum if two are down.
        if self.cluster.combined:
            self.bring_back(first)
        self.fail(second, self.random.choice(["stop", "kill", "kill", "pause"]))
        if not self.cluster.combined:
            self.bring_back(first)
            if self.random.random() < 0.8:
                self.elect(ElectionType.UNCLEAN)
        self.bring_back(second)
        self.settle()
        if self.random.random() < 0.5:
            self.elect(ElectionType.PREFERRED)
            self.settle()

    def settle(self) -> None:
        wait_until("all replicas are in sync", lambda: all(len(s.isr) == len(s.replicas) for s in self.poller.current.values()))
        time.sleep(SESSION_TIMEOUT_MS / 4000)

    def lost_offsets(self) -> dict[str, list[int]]:
        """Reads every partition back, and returns the offsets of acknowledged records that are no longer there."""
        consumer = Consumer(
            self.client_settings() | {"group.id": "unused", "enable.auto.commit": False, "enable.partition.eof": True}
        )
        consumer.assign([TopicPartition(topic, number, OFFSET_BEGINNING) for topic in ASSIGNMENTS for number in range(3)])
        present, ends = set(), set()
        while len(ends) < 6:
            message: Any = consumer.poll(60)
            if message.error():
                ends.add((message.topic(), message.partition()))
            else:
                present.add(message.value().decode())
        lost = {
            name: sorted(offset for offset, value in records if value not in present) for name, records in self.acknowledged.items()
        }
        return {name: offsets for name, offsets in lost.items() if offsets}


def copy_logs(cluster: KafkaCluster, out: Path) -> None:
    """Paths of this machine become the usual ones of an installation."""
    for home in cluster.folder.glob("node-*"):
        if cluster.zookeeper and int(home.name.split("-")[1]) not in BROKERS:
            continue
        (out / home.name).mkdir(parents=True)
        for log in (home / "logs").glob("*.log"):
            text = log.read_text().replace(str(home), "/var/lib/kafka").replace(str(cluster.libs), "/opt/kafka/libs")
            text = re.sub(r".*Client environment:.*\n", "", text)
            if text:
                (out / home.name / log.name).write_text(re.sub(rf"\b{re.escape(socket.gethostname())}\b", "kafka-host", text))
        if not cluster.zookeeper and int(home.name.split("-")[1]) in cluster.quorum_ports:
            shutil.copytree(
                home / "data" / "__cluster_metadata-0",
                out / home.name / "__cluster_metadata-0",
                ignore=shutil.ignore_patterns("*.snapshot", "*index"),
            )
            shutil.copy(home / "data" / "meta.properties", out / home.name)


def main() -> None:
    libs, seed, out = Path(sys.argv[1]).resolve(), int(sys.argv[2]), Path(sys.argv[3])
    cluster_id = base64.urlsafe_b64encode(b"A" + random.Random(seed).randbytes(15)).decode().rstrip("=")
    with tempfile.TemporaryDirectory() as folder:
        cluster = KafkaCluster(libs, Path(folder), cluster_id, "--combined" in sys.argv)
        try:
            cluster.create()
            recording = Recording(cluster, seed)
            recording.run()
            copy_logs(cluster, out / "logs")
            lost = recording.lost_offsets()
        finally:
            cluster.close()
    expected = {
        "kafka": cluster.version,
        "seed": seed,
        "actions": recording.actions,
        "lost": lost,
        "polled": recording.poller.observed,
    }
    (out / "expected.json").write_text(json.dumps(expected).replace("}, {", "},\n{") + "\n")


if __name__ == "__main__":
    main()
