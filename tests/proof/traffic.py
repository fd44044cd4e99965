"""Real clients at work through the relay, and their own account of it."""

import contextlib
import dataclasses
import random
import re

from confluent_kafka import Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewPartitions, NewTopic

import capture
from rdkafka import PATIENCE, Diary, until
from serve import Serve

CODECS = ("none", "gzip", "snappy", "lz4", "zstd")  # in the order of their numbers; each has a topic of its name


@dataclasses.dataclass
class Seen:
    """Sets of tuples; tshark.py makes the same ones of the dissector's fields."""
    answers: set = dataclasses.field(default_factory=set)    # client, API, version, bytes, correlation id
    errors: set = dataclasses.field(default_factory=set)     # API, topic, code
    produced: set = dataclasses.field(default_factory=set)   # topic, partition, offset, timestamp, key, value, header
    fetched: set = dataclasses.field(default_factory=set)    # the same
    codecs: set = dataclasses.field(default_factory=set)     # topic, number
    leaders: set = dataclasses.field(default_factory=set)    # client, topic, partition, leader, replicas, ISR
    ends: set = dataclasses.field(default_factory=set)       # topic, partition, offset
    committed: set = dataclasses.field(default_factory=set)  # the same


class Work:
    def __init__(self, server):
        self.server = server
        self.seen = Seen(codecs={(name, CODECS.index(name)) for name in CODECS})
        self.diary = Diary()

    def client(self, kind, name, more=()):
        return kind({"bootstrap.servers": f"{capture.ADDRESS}:{self.server.ports[1]}", "client.id": name, "debug": "protocol", "logger": self.diary, **dict(more)})

    def send(self, producer, topic, number, value):
        key, timestamp, header = b"key %d" % number, 4_000_000_000 + number, b"header %d" % number

        def answered(error, message):
            if error:
                self.seen.errors.add(("Produce", topic, error.code()))
            else:
                self.seen.produced.add((topic, message.partition(), message.offset(), timestamp, key, value, header))

        producer.produce(topic, value, key, number % 2, on_delivery=answered, timestamp=timestamp, headers={"h": header})

    @staticmethod
    def flush(producer):
        until(lambda: not producer.flush(0.02), "each record is answered")

    def produce(self):
        chance = random.Random(1)
        for topic in CODECS:
            producer = self.client(Producer, f"to-{topic}", {"compression.type": topic})
            producer.list_topics(topic, PATIENCE)
            for number in range(20):
                # Repeated, since librdkafka sends plain what packing does not shorten. One is longer than a segment.
                self.send(producer, topic, number, chance.randbytes(2000 if number == 7 else 30) * 10)
                if number % 10 == 9:
                    self.flush(producer)

    def consume(self):
        with contextlib.closing(self.client(Consumer, "reader", {"group.id": "g", "auto.offset.reset": "earliest", "enable.auto.commit": False,
                                                                 "heartbeat.interval.ms": 100})) as consumer:
            def all_read():
                for m in consumer.consume(1000, 0.02):
                    assert not m.error(), m.error()
                    self.seen.fetched.add((m.topic(), m.partition(), m.offset(), m.timestamp()[1], m.key(), m.value(), m.headers()[0][1]))
                return len(self.seen.fetched) >= len(self.seen.produced) and self.diary.count("Received HeartbeatResponse")

            consumer.subscribe(list(CODECS))
            until(all_read, "all is read")
            consumer.commit(asynchronous=False)
        with contextlib.closing(self.client(Consumer, "asker", {"group.id": "g"})) as consumer:
            for place in consumer.committed([TopicPartition(name, partition) for name in CODECS for partition in (0, 1)], PATIENCE):
                self.seen.committed.add((place.topic, place.partition, place.offset))
                self.seen.ends |= {(place.topic, place.partition, offset) for offset in consumer.get_watermark_offsets(place, PATIENCE)}
            consumer.poll(0)

    def transact(self):
        producer = self.client(Producer, "transactor", {"transactional.id": "x"})
        producer.init_transactions(PATIENCE)
        producer.begin_transaction()
        self.send(producer, "none", 20, b"in a transaction")
        with contextlib.closing(self.client(Consumer, "member", {"group.id": "other"})) as consumer:
            producer.send_offsets_to_transaction([TopicPartition("none", 0, 3)], consumer.consumer_group_metadata(), PATIENCE)
        producer.commit_transaction(PATIENCE)
        self.flush(producer)

    def administer(self):
        admin = self.client(AdminClient, "admin")
        for api, call, what in (("CreateTopics", admin.create_topics, [NewTopic("new", 1, 3), NewTopic("none", 1, 3), NewTopic("wide", 1, 4)]),
                                ("CreatePartitions", admin.create_partitions, [NewPartitions("new", 2), NewPartitions("gzip", 1)]),
                                ("AlterConfigs", admin.alter_configs, [ConfigResource("topic", "new", {"retention.ms": "5000"})]),
                                ("DescribeConfigs", admin.describe_configs, [ConfigResource("topic", "none")]),
                                ("DeleteTopics", admin.delete_topics, ["new"])):
            for name, future in call(what).items():
                if error := future.exception(PATIENCE):
                    self.seen.errors.add((api, name, error.args[0].code()))
        admin.list_groups(timeout=PATIENCE)
        admin.poll(0)

    def look(self, name):
        admin = self.client(AdminClient, name)
        for topic in admin.list_topics(timeout=PATIENCE).topics.values():
            self.seen.leaders |= {(name, topic.topic, p.id, p.leader, tuple(p.replicas), tuple(p.isrs)) for p in topic.partitions.values() if topic.topic in CODECS}
        admin.poll(0)

    def be_refused(self):
        producer = self.client(Producer, "refused", {"retries": 0})
        for topic in ("small", "strict"):
            self.send(producer, topic, 0, b"x" * 500)
        self.flush(producer)


def record():
    """The brokers' ports, the relay's chunks, and what the clients saw."""
    topics = [*(f"{codec}:2:3" for codec in CODECS), "small:1:3:max.message.bytes=200", "strict:1:3:min.insync.replicas=3"]
    # The records' timestamps are old. Sessions keep their usual length: no broker is to be fenced by a busy machine.
    with Serve(topics, ("broker.heartbeat.interval.ms=500", "group.initial.rebalance.delay.ms=0", "log.retention.ms=-1"),
               more=("--advertise", capture.ADDRESS), preset="4.4") as server, \
            contextlib.closing(capture.Relay(server.ports.values())) as relay:
        work = Work(server)
        work.look("look-before")
        work.produce()
        work.transact()
        work.consume()
        work.administer()
        server.stop(3)
        work.look("look-after")
        work.be_refused()
    seen = work.seen
    for line in work.diary.lines:
        if found := re.search(r"\[([\w.-]+)#.*?Received (\w+)Response \(v(\d+), (\d+) bytes, CorrId (\d+)", line):
            seen.answers.add((found[1], found[2], int(found[3]), int(found[4]), int(found[5])))
    assert seen.fetched == seen.produced, "the consumer did not read what was produced"
    assert {code for _, _, code in seen.errors} == {
        KafkaError.MSG_SIZE_TOO_LARGE, KafkaError.NOT_ENOUGH_REPLICAS, KafkaError.TOPIC_ALREADY_EXISTS, KafkaError.INVALID_REPLICATION_FACTOR,
        KafkaError.INVALID_PARTITIONS}, f"other refusals than were meant: {seen.errors}"
    return list(server.ports.values()), relay.chunks, seen
