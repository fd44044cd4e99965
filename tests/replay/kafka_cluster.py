"""Starts and signals real Apache Kafka nodes on loopback, with the log files and levels of a release's default configuration."""

import os
import signal
import socket
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

BROKERS = (1, 2, 3)
CONTROLLER = 100
SESSION_TIMEOUT_MS = 4000
PATTERN = "[%d] %p %m (%c)%n"
# Each row is a logger, its level and its file.
LOGGERS = (
    ("kafka.controller", "TRACE", "controller"),
    ("org.apache.kafka.controller", "INFO", "controller"),
    ("state.change.logger", "INFO", "state-change"),
)
FILES = ("server", "controller", "state-change")


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


def wait_until(what: str, condition: Callable[[], object], seconds: float = 180) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            raise TimeoutError(what)
        time.sleep(0.1)


def log4j1(folder: Path) -> str:
    lines = ["log4j.rootLogger=INFO, server"]
    for name in FILES:
        lines += [
            f"log4j.appender.{name}=org.apache.log4j.FileAppender",
            f"log4j.appender.{name}.File={folder}/{name}.log",
            f"log4j.appender.{name}.layout=org.apache.log4j.PatternLayout",
            f"log4j.appender.{name}.layout.ConversionPattern={PATTERN}",
        ]
    for logger, level, name in LOGGERS:
        lines += [f"log4j.logger.{logger}={level}, {name}", f"log4j.additivity.{logger}=false"]
    return "\n".join(lines)


def log4j2(folder: Path) -> str:
    lines = ["rootLogger.level=INFO", "rootLogger.appenderRef.file.ref=server"]
    for i, name in enumerate(FILES):
        settings = (
            "type=File",
            f"name={name}",
            f"fileName={folder}/{name}.log",
            "layout.type=PatternLayout",
            f"layout.pattern={PATTERN}",
        )
        lines += [f"appender.a{i}.{setting}" for setting in settings]
    for i, (logger, level, name) in enumerate(LOGGERS):
        lines += [
            f"logger.l{i}.{setting}"
            for setting in (f"name={logger}", f"level={level}", "additivity=false", f"appenderRef.file.ref={name}")
        ]
    return "\n".join(lines)


class KafkaCluster:
    """Three brokers with ZooKeeper (Kafka 2.x), with one dedicated controller, or as combined nodes."""

    def __init__(self, libs: Path, folder: Path, cluster_id: str, combined: bool) -> None:
        self.libs, self.folder, self.cluster_id, self.combined = libs, folder, cluster_id, combined
        self.version = next(libs.glob("kafka_2.1?-*.jar")).stem.split("-")[1]
        self.zookeeper = self.version.startswith("2.")
        self.ports = {broker: free_port() for broker in BROKERS}
        self.quorum_ports = {node: free_port() for node in (BROKERS if combined else (CONTROLLER,))}
        self.processes: dict[int, subprocess.Popen[bytes]] = {}

    def java(self, node: int, *arguments: str) -> list[str]:
        home = self.folder / f"node-{node}"
        tuning = ["-Xmx400m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Duser.timezone=UTC"]
        logging = (
            f"-Dlog4j2.configurationFile={home}/log4j2.properties"
            if self.version >= "4"
            else f"-Dlog4j.configuration=file:{home}/log4j.properties"
        )
        return ["java", *tuning, logging, "-cp", f"{self.libs}/*", *arguments]

    def properties(self, node: int) -> dict[str, object]:
        listeners = [f"PLAINTEXT://127.0.0.1:{self.ports[node]}"] if node in BROKERS else []
        settings: dict[str, object] = {
            "log.dirs": self.folder / f"node-{node}" / "data",
            "replica.lag.time.max.ms": 3000,
            "auto.create.topics.enable": "false",
            "log.cleaner.enable": "false",
        }
        if self.zookeeper:
            settings |= {"broker.id": node, "zookeeper.connect": f"127.0.0.1:{self.quorum_ports[CONTROLLER]}"}
            settings |= {"zookeeper.session.timeout.ms": SESSION_TIMEOUT_MS, "zookeeper.connection.timeout.ms": 60000}
        else:
            if node in self.quorum_ports:
                listeners.append(f"CONTROLLER://127.0.0.1:{self.quorum_ports[node]}")
            settings |= {
                "node.id": node,
                "process.roles": "broker,controller" if self.combined else "broker" if node in BROKERS else "controller",
                "controller.quorum.voters": ",".join(f"{voter}@127.0.0.1:{port}" for voter, port in self.quorum_ports.items()),
                "controller.listener.names": "CONTROLLER",
                "broker.session.timeout.ms": SESSION_TIMEOUT_MS,
                "broker.heartbeat.interval.ms": 500,
                # A snapshot falls inside the recording.
                "metadata.log.max.record.bytes.between.snapshots": 5000,
            }
        return settings | {"listeners": ",".join(listeners)}

    def create(self) -> None:
        nodes = BROKERS if self.combined else (CONTROLLER, *BROKERS)
        for node in nodes:
            home = self.folder / f"node-{node}"
            home.mkdir(parents=True)
            (home / "log4j.properties").write_text(log4j1(home / "logs"))
            (home / "log4j2.properties").write_text(log4j2(home / "logs"))
            if self.zookeeper and node == CONTROLLER:
                (home / "server.properties").write_text(
                    f"dataDir={home}/data\nclientPortAddress=127.0.0.1\nclientPort={self.quorum_ports[node]}\ntickTime=500\nadmin.enableServer=false\n"
                )
                continue
            (home / "server.properties").write_text("".join(f"{key}={value}\n" for key, value in self.properties(node).items()))
            if not self.zookeeper:
                tool = self.java(
                    node, "kafka.tools.StorageTool", "format", f"--cluster-id={self.cluster_id}", "-c", f"{home}/server.properties"
                )
                subprocess.run(tool, check=True, stdout=subprocess.DEVNULL)
                for log in (home / "logs").glob("*.log"):
                    log.unlink()
        for node in nodes:
            self.start(node)

    def start(self, node: int) -> None:
        main = "org.apache.zookeeper.server.ZooKeeperServerMain" if self.zookeeper and node == CONTROLLER else "kafka.Kafka"
        command = self.java(node, main, f"{self.folder}/node-{node}/server.properties")
        self.processes[node] = subprocess.Popen(
            command, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
        )

    def send(self, node: int, number: signal.Signals) -> None:
        os.kill(self.processes[node].pid, number)
        if number in (signal.SIGKILL, signal.SIGTERM):
            self.processes[node].wait(120)

    def close(self) -> None:
        for process in self.processes.values():
            process.kill()
            process.wait()
