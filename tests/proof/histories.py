"""librdkafka writes and reads while brokers fail. The server is asked only to pace the faults; history.py judges what the clients saw."""

import collections
import contextlib
import dataclasses
import itertools
import json
import random
import re

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

import history_planted
from history import History, Write, findings, violations
from rdkafka import Diary, until
from serve import QUICK, Serve
from spin import WORK

BROKERS = (1, 2, 3)
PRODUCERS = {
    "idempotent": {"enable.idempotence": True, "debug": "eos"},
    "acks=all": {"enable.idempotence": False, "acks": "all"},
    "acks=1": {"enable.idempotence": False, "acks": 1},
}
EAGER = {"reconnect.backoff.ms": 20, "reconnect.backoff.max.ms": 200, "topic.metadata.refresh.interval.ms": 500, "socket.timeout.ms": 2000,
         "socket.nagle.disable": True}
SETTINGS = (*QUICK, "replica.fetch.backoff.ms=100", "highwater.startup.ms=100")
FAULTS = ("kill", "stop", "pause", "isolate", "cut from brokers", "kill two")


class Clients:
    """Producers of the given kinds, and a consumer that reads along."""

    def __init__(self, server, kinds, partitions, **more):
        self.history = History()
        self.diary = Diary()
        self.replaced = collections.Counter()
        self.partitions = range(partitions)
        self._common = {"bootstrap.servers": server.bootstrap, "logger": self.diary, **EAGER}
        self._clock = itertools.count(1)
        self._producer = lambda kind: Producer({**self._common, **PRODUCERS[kind], "request.timeout.ms": 500, **more})
        self._producers = {kind: self._producer(kind) for kind in kinds}
        self._live = self._consumer()

    def _consumer(self):
        consumer = Consumer({**self._common, "group.id": "unused", "enable.auto.commit": False, "auto.offset.reset": "earliest", "fetch.wait.max.ms": 50,
                             "fetch.error.backoff.ms": 50, "check.crcs": True})
        consumer.assign([TopicPartition("t", partition, 0) for partition in self.partitions])
        return consumer

    @staticmethod
    def _read(consumer, reads):
        reads += [(m.partition(), m.offset(), m.value().decode()) for m in consumer.consume(10000, 0) if not m.error()]

    @contextlib.contextmanager
    def _replacing(self, kind):
        """Before its pull request 4438, librdkafka gives up if a retried batch is rejected and the next one is therefore out of order."""
        try:
            yield self._producers[kind]
        except KafkaException as error:
            for _ in range(2):  # A fatal error interrupts one poll.
                with contextlib.suppress(KafkaException):
                    self._producers[kind].poll(0.1)
            fatal = [line for line in self.diary.lines if line.startswith("FATAL")]
            assert fatal and re.search(r"(rewound sequence number|sequence desynchronization).*,MsgNotPersisted,", fatal[-1]), f"{error} {fatal}"
            print(f"    the {kind} producer gave up after a rejected retry, and was replaced")
            self._producers[kind] = self._producer(kind)
            self.replaced[kind] += 1

    def send(self, kind, partition):
        now = next(self._clock)
        write = Write(kind, partition, f"{kind} {now}", now)

        def answered(error, message):
            if not error:
                write.acked = next(self._clock)
                # librdkafka has no offset for a batch that it knows to be written only by the answer to a later one.
                write.offset = message.offset() if message.offset() is not None and message.offset() >= 0 else None

        self.history.writes.append(write)
        with self._replacing(kind) as producer:
            producer.produce("t", write.value, partition=partition, on_delivery=answered)
        return write

    def wait(self, condition, what, sending=False):
        def turn():
            for kind in self._producers:
                for partition in self.partitions if sending else ():
                    self.send(kind, partition)
                with self._replacing(kind) as producer:
                    producer.poll(0)
            self._read(self._live, self.history.live)
            return condition()

        until(turn, what)

    def flush(self):
        self.wait(lambda: not any(len(producer) for producer in self._producers.values()), "each record is answered")

    def finish(self, name):
        """A last record in each partition tells the readers where the end is, without a word of the server."""
        self.flush()
        last = {self.send(next(iter(self._producers)), partition).value for partition in self.partitions}
        self.flush()
        self.wait(lambda: last <= {read[2] for read in self.history.live}, "the live reader is at the end")
        # A last record may itself be there twice, so the final reader goes by offsets.
        places = {read[:2] for read in self.history.live if read[2] in last}
        with contextlib.closing(self._consumer()) as final:
            def all_read():
                self._read(final, self.history.final)
                return places <= {read[:2] for read in self.history.final}

            until(all_read, "the final reader is at the end")
        (WORK / f"history-{name}.json").write_text(json.dumps(dataclasses.asdict(self.history)))
        return self.history

    def close(self):
        self._live.close()
        self._producers.clear()


def do(server, *commands):
    for command in commands:
        answer = server.ask(command)
        assert not answer, f"{command}: {answer}"


def partitions_of(server):
    """Leader (0: none) and ISR of each."""
    rows = re.findall(r"Leader: (\S+).*?Isr: ([\d,]*)", server.ask("describe t"))
    assert rows, "describe names no partition"
    return [(int(leader) if leader.isdigit() else 0, {int(b) for b in re.findall(r"\d", isr)}) for leader, isr in rows]


def commands_for(fault, victim, others):
    cuts = [f"cut {victim}<->{other}" for other in others]
    return {"isolate": [*cuts, f"cut {victim}<->controller"], "cut from brokers": cuts,
            "kill two": [f"kill broker {victim},{others[0]}"]}.get(fault, [f"{fault} broker {victim}"])


def suffer(server, clients, fault, chance):
    """One fault of a leader, until the cluster has noticed it; then until all is well, and each producer is served again."""
    partition = chance.choice(clients.partitions)
    victim = partitions_of(server)[partition][0]
    others = chance.sample([b for b in BROKERS if b != victim], 2)
    # Followers that are behind give the fault something to lose.
    do(server, *(f"lag broker {other} {chance.randrange(20, 120)}ms" for other in others))
    enough = len(clients.history.writes) + chance.randrange(100, 300)
    clients.wait(lambda: len(clients.history.writes) >= enough, "more is sent", sending=True)
    do(server, *commands_for(fault, victim, others))
    clients.wait(lambda: len(partitions_of(server)[partition][1]) < 3, f"the cluster notices: {fault}", sending=True)
    if fault == "stop":
        clients.wait(lambda: "stopped" in server.ask("brokers"), "it has stopped", sending=True)
    do(server, *(f"lag broker {other} 0ms" for other in others))
    server.ask("bring-back")
    probes = {}

    def is_served():
        # A producer that gave up takes its probe with it, so its successor sends another.
        for kind in PRODUCERS:
            if (key := (kind, clients.replaced[kind])) not in probes:
                probes[key] = clients.send(kind, partition)
        return all((probe := probes.get((kind, clients.replaced[kind]))) and probe.acked for kind in PRODUCERS)

    clients.wait(lambda: is_served() and all(len(isr) == 3 for _, isr in partitions_of(server)), f"all is well after: {fault}",
                 sending=True)


def under_faults(seed):
    chance = random.Random(seed)
    with Serve(["t:3:3:min.insync.replicas=2"], (*SETTINGS, "replica.lag.time.max.ms=1500"), preset="4.4") as server, \
            contextlib.closing(Clients(server, PRODUCERS, 3)) as clients:
        clients.wait(lambda: clients.history.live, "records flow", sending=True)
        for fault in chance.sample(FAULTS, len(FAULTS)):
            suffer(server, clients, fault, chance)
        history = clients.finish(f"seed-{seed}")
    counts = collections.Counter(f"{found.client} {found.kind}" for found in findings(history))
    print(f"    {len(history.writes)} sent, {sum(bool(write.acked) for write in history.writes)} acknowledged; {dict(sorted(counts.items()))}")
    # A producer that bumps its epoch loses the protection against duplicates.
    bumps = [line for line in clients.diary.lines if line.startswith(("ERRSEQ", "UNKPID", "DRAIN")) and re.search("bump|sequence", line)]
    assert not violations(history), f"{len(violations(history))} violations, first {violations(history)[:5]}; the producer logged {bumps[:5]}"


def leader_dies_ahead(server, clients, kind, leader):
    write = clients.send(kind, 0)
    clients.wait(lambda: write.acked if kind == "acks=1" else re.search(r"leo (?![01] )", server.ask("log t-0")), "the leader alone has the record")
    server.kill(leader)
    clients.wait(lambda: partitions_of(server)[0][0] not in (0, leader), "another leads")


def answer_times_out(_server, clients, kind, _leader):
    before = clients.diary.count("Received ProduceResponse")
    clients.send(kind, 0)
    clients.wait(lambda: clients.diary.count("Received ProduceResponse") >= before + 2, "the record has been sent twice")


def control(accident, kind):
    """The kinds of findings after an accident that happens while both followers stand still."""
    with Serve(["t:1:3:min.insync.replicas=2"], SETTINGS, preset="4.4") as server, contextlib.closing(Clients(server, [kind], 1, debug="protocol")) as clients:
        clients.send(kind, 0)
        clients.flush()
        clients.wait(lambda: clients.history.live, "the first record is committed")
        leader = partitions_of(server)[0][0]
        do(server, *(f"freeze replica t-0 {b}" for b in BROKERS if b != leader))
        accident(server, clients, kind, leader)
        server.ask("bring-back")
        history = clients.finish(f"{accident.__name__}-{kind}")
    assert not violations(history), violations(history)
    return {found.kind for found in findings(history)}


def run(suite, deep):
    history_planted.run(suite)
    for accident, harm, exposed, safe in ((leader_dies_ahead, "lost", "acks=1", "acks=all"), (answer_times_out, "duplicated", "acks=all", "idempotent")):
        with suite.case(f"control: a record is {harm} ({exposed})"):
            assert harm in control(accident, exposed), f"nothing was {harm}"
        with suite.case(f"control: in the same accident none is {harm} ({safe})"):
            assert harm not in control(accident, safe)
    for seed in range(1, 7 if deep else 3):
        with suite.case(f"three producers and two readers under faults, seed {seed}"):
            under_faults(seed)
