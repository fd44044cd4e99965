"""What a test can do to its cluster."""

import time

from .delivery import problem_in
from .server import HighwaterError, Refused, Server

QUICK = {"broker.session.timeout.ms": 2000, "broker.heartbeat.interval.ms": 500, "group.initial.rebalance.delay.ms": 0}


def _pairs(settings):
    return [f"{key}={str(value).lower() if isinstance(value, bool) else value}" for key, value in settings.items()]


def _quoted(text):
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


class Cluster:
    """A running cluster with the brokers 1, 2, ...; `with` ends it. Several threads may use it.

    topics    NAME:PARTITIONS:REPLICAS[:key=value,...] each
    settings  of every broker, by Kafka's names
    quick     a dead broker is noticed after 2 s instead of 9, and groups form at once
    args      more options of `highwater serve`
    timeout   seconds that the start or an answer may take; then the program is killed
    """

    def __init__(self, *topics, brokers=3, settings=None, quick=False, args=(), timeout=90):
        words = ["--brokers", str(brokers)]
        for topic in topics:
            words += ["--topic", topic]
        for pair in _pairs({**(QUICK if quick else {}), **(settings or {})}):
            words += ["--set", pair]
        self._server = Server([*words, *map(str, args)], timeout)
        self._timeout = timeout
        self.bootstrap_servers = self._server.ready["bootstrap_servers"]
        self.control = self._server.ready["control"]
        self.pid = self._server.ready["pid"]

    def run(self, line):
        """Carries out one line of the scenario language and returns its output, or raises Refused."""
        return self._server.ask(line)

    def create_topic(self, name, partitions, replication, settings=None):
        self.run(" ".join([f"topic create {name} partitions={partitions} replication={replication}", *_pairs(settings or {})]))

    def kill_leader(self, topic, partition=0):
        """Returns at once: clients meet a dead leader until the cluster notices."""
        self.run(f"kill leader {topic}-{partition}")

    def stop_broker(self, broker):
        """Begins a controlled shutdown."""
        self.run(f"stop broker {broker}")

    def start_broker(self, broker):
        """Starts a stopped or killed broker, on its old port."""
        self.run(f"start broker {broker}")

    def drop_below_min_isr(self, topic, partition=0):
        """Stops followers and waits for it: from then on the partition refuses writes with acks=all."""
        self.run(f"drop-below-min-isr {topic}-{partition}")
        self._wait_while("brokers", "shutting down")

    def bring_back(self):
        """Starts, resumes and heals everything, and waits until the cluster is healthy."""
        self.run("bring-back")
        self._wait_while("health", "unhealthy:")

    def settle(self):
        """Waits until the cluster is at rest: deaths noticed, leaders elected, followers caught up."""
        self.run("settle")

    def inject(self, rule: str) -> int:
        """Adds a rule, such as "Produce error=NOT_LEADER_OR_FOLLOWER count=3", and returns its number."""
        return int(self.run(f"inject {rule}").split()[2].rstrip("."))

    def hits(self, rule: int) -> int:
        """Returns how many requests the rule has affected."""
        return int(self.run(f"wait injection {rule} hits=0").split()[3])

    def uninject(self, rule: int) -> None:
        self.run(f"uninject {rule}")

    def wait(self, state: str) -> None:
        """Blocks until a state such as "injection 1", "group g" or "leader orders-0" is reached. A timeout raises Refused."""
        self.run(f"wait {state}")

    def find_committed(self, text: str) -> list[str]:
        """Returns the values of the records that `find` lists, without those of aborted and open transactions."""
        records = self._server.request(f"find {_quoted(text)}").get("records", [])
        return [record["value"] for record in records if record["transaction"] in (None, "committed")]

    def assert_no_loss(self, producer: str) -> None:
        """Fails if a record of this client.id was acknowledged, or sent with acks=0, and is not in the log."""
        __tracebackhide__ = True
        self._assert_none(producer, "lost")

    def assert_no_duplicates(self, producer: str) -> None:
        """Fails if a retry of this client.id stored a record again."""
        __tracebackhide__ = True
        self._assert_none(producer, "duplicated")

    def close(self):
        """Ends the program. Raises if it has died and nobody was told yet."""
        self._server.close()

    def _assert_none(self, producer, what):
        __tracebackhide__ = True
        try:
            report = self.run(f"ledger {_quoted(producer)}")
        except Refused:
            raise AssertionError(f"'{producer}' is not a producer. Use the client.id of one of these:\n{self.run('ledger')}") from None
        if problem := problem_in(report, what):
            raise AssertionError(f"'{producer}' {problem}:\n{report}")

    def _wait_while(self, line, says):
        """Not by `settle`, which would hold up the lines of other threads."""
        until = time.monotonic() + self._timeout
        while True:
            try:
                answer = self.run(line)
            except Refused as refusal:
                answer = str(refusal)
            if says not in answer:
                return
            if time.monotonic() > until:
                raise HighwaterError(f"still so after {self._timeout} s: {answer}")
            time.sleep(0.02)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.close()
