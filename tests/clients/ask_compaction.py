"""Questions of answers.py about what compaction leaves of a log. `do` is its Asker.

A topic waits for compaction as long as its min.cleanable.dirty.ratio is 1, so nothing is cleaned before all of it is written."""

import struct
import time

from wire import batch

TOMBSTONE = None


def varint(data, at):
    value = shift = 0
    while True:
        byte = data[at]
        value |= (byte & 127) << shift
        at, shift = at + 1, shift + 7
        if byte < 128:
            return value >> 1 ^ -(value & 1), at


def text(data, at):
    size, at = varint(data, at)
    return ("-", at) if size < 0 else (data[at:at + size].decode(), at + size)


def stays(data):
    """Of each batch its offsets, attributes, producer's epoch and sequence, and its records with offset, key and value."""
    out, at = [], 0
    while at + 61 <= len(data):
        base, length, *_, attributes, last, _, _, _, epoch, sequence, count = struct.unpack(">qiibIhiqqqhii", data[at:at + 61])
        place, records = at + 61, []
        for _ in range(count):
            size, place = varint(data, place)
            _, inside = varint(data, place + 1)
            delta, inside = varint(data, inside)
            key, inside = ("marker", inside) if attributes & 32 else text(data, inside)
            value = "" if attributes & 32 else "=" + text(data, inside)[0]
            records.append(f" {base + delta}:{key}{value}")
            place += size
        out.append(f"{base}-{base + last} attributes {attributes} epoch {epoch} sequence {sequence}:{''.join(records)}")
        at += 12 + length
    return out


class Log:
    """A topic with one partition on each broker, whose records are as old as they are told to be."""

    def __init__(self, do, name, **settings):
        self.do, self.name, self.start = do, name, int(time.time() * 1000) - 3_600_000
        do.topic(name, (1, 2, 3), cleanup_policy="compact", min_cleanable_dirty_ratio="1", segment_ms=1000, **settings)

    def set(self, **settings):
        configs = [{"Name": key.replace("_", "."), "ConfigOperation": 0, "Value": str(value)} for key, value in settings.items()]
        answer = self.do.quietly(1, "IncrementalAlterConfigs", 1, Resources=[{"ResourceType": 2, "ResourceName": self.name, "Configs": configs}])
        assert answer["Responses"][0]["ErrorCode"] == 0, answer

    def write(self, second, *records, attributes=0, name=None, **more):
        records = [(key.encode(), None if value is None else value.encode()) for key, value in records]
        data = batch(records, time_ms=self.start + second * 1000, attributes=attributes, **more)
        parts = [{"Index": 0, "Records": data}]
        answer = self.do.quietly(1, "Produce", 9, TransactionalId=name, Acks=-1, TimeoutMs=5000,
                                 TopicData=[{"Name": self.name, "PartitionData": parts}])
        code = answer["Responses"][0]["PartitionResponses"][0]["ErrorCode"]
        if code:
            self.do.note(f"refused with {code}")

    def read(self, node=1, offset=0, committed=0):
        parts = [{"Partition": 0, "FetchOffset": offset, "PartitionMaxBytes": 1 << 20}]
        return self.do.quietly(node, "Fetch", 11, ReplicaId=-1, MaxWaitMs=0, MinBytes=0, MaxBytes=1 << 20, IsolationLevel=committed,
                               Topics=[{"Topic": self.name, "Partitions": parts}])["Responses"][0]["Partitions"][0]

    def all(self, node=1):
        """A fetch ends where a segment does."""
        out, found = [], self.read(node)
        while found["Records"]:
            out += stays(found["Records"])
            found = self.read(node, int(out[-1].split()[0].split("-")[1]) + 1)
        return out

    def tell(self, what, node=1):
        self.do.note(what)
        self.do.lines += [f"  {line}" for line in self.all(node)]

    def clean(self, what):
        """Lets the cleaner at it, and notes what it leaves."""
        before = self.all()
        self.set(min_cleanable_dirty_ratio="0.01")
        self.do.until(f"{what}: cleaned", lambda: self.all() != before, 30)
        self.set(min_cleanable_dirty_ratio="1")
        self.tell(what)

    def list(self, *times):
        for at in times:
            parts = [{"PartitionIndex": 0, "Timestamp": at if at < 0 else self.start + at * 1000}]
            found = self.do.quietly(1, "ListOffsets", 7, ReplicaId=-1, Topics=[{"Name": self.name, "Partitions": parts}])
            self.do.note(f"offset of {at}: {found['Topics'][0]['Partitions'][0]['Offset']}")


def often(do, backoff):
    """How often brokers look for what to clean."""
    configs = [{"Name": "log.cleaner.backoff.ms", "ConfigOperation": 0, "Value": str(backoff)}]
    answer = do.quietly(1, "IncrementalAlterConfigs", 1, Resources=[{"ResourceType": 4, "ResourceName": "", "Configs": configs}])
    assert answer["Responses"][0]["ErrorCode"] == 0, answer


def compacted(do):
    """The newest of each key stays, and offsets with it."""
    often(do, 200)
    log = Log(do, "keys")
    log.write(0, ("a", "1"), ("b", "1"), ("a", "2"))
    log.write(0, ("c", "1"))
    log.write(0, ("b", "2"))
    log.write(2, ("d", "1"), ("d", TOMBSTONE), ("c", "2"))
    log.write(2, ("e", "1"))
    log.write(4, ("e", "2"))
    log.write(4, ("a", "3"))
    log.clean("the active segment stays, and counts for nothing")
    log.list(-2, -1, -3, 0, 1, 2, 3, 9)
    do.note(f"from within a gap: {stays(log.read(offset=3)['Records'])[:1]}")
    log.write(6, ("f", "1"))
    log.write(8, ("f", "2"))
    log.clean("the tombstone is younger than delete.retention.ms")
    log.set(delete_retention_ms=0)
    log.write(10, ("g", "1"))
    log.clean("its time was set when it was first seen")


def tombstones(do):
    """delete.retention.ms=0: the first cleaning marks it, the second takes it."""
    often(do, 200)
    log = Log(do, "deleted", delete_retention_ms=0)
    log.write(0, ("a", "1"), ("b", "1"))
    log.write(0, ("a", TOMBSTONE))
    log.write(2, ("b", "2"))
    log.write(4, ("c", "1"))
    log.clean("a value goes, its deletion stays")
    log.write(6, ("c", "2"))
    log.clean("the deletion goes")
    log.write(8, ("c", "3"))
    log.clean("once more")


def producers_compacted(do):
    """The last batch of a producer stays for its sequence; of transactions the aborted records go, and later their markers."""
    often(do, 200)
    log = Log(do, "written", delete_retention_ms=0)
    me = do.producer(1)
    who = (me["ProducerId"], me["ProducerEpoch"])
    log.write(0, ("a", "1"), producer=(*who, 0))
    log.write(0, ("b", "1"), ("c", "1"), producer=(*who, 1))
    log.write(2, ("a", "2"), ("b", "2"), ("c", "2"))
    node = do.coordinator("cleaned", 1)
    me = do.producer(node, "cleaned")
    who = (me["ProducerId"], me["ProducerEpoch"])
    for sequence, (committed, value) in enumerate(((False, "aborted"), (True, "committed"))):
        do.until("a transaction may begin", lambda: do.quietly(
            node, "AddPartitionsToTxn", 3, V3AndBelowTransactionalId="cleaned", V3AndBelowProducerId=who[0], V3AndBelowProducerEpoch=who[1],
            V3AndBelowTopics=[{"Name": "written", "Partitions": [0]}])["ResultsByTopicV3AndBelow"][0]["ResultsByPartition"][0]["PartitionErrorCode"] == 0)
        log.write(4 + 2 * sequence, ("d", value), attributes=0x10, name="cleaned", producer=(*who, sequence))
        ended = do.quietly(node, "EndTxn", 3, TransactionalId="cleaned", Committed=committed, **me)
        do.note(f"ended: {ended['ErrorCode']}")
        do.until("the marker is there", lambda n=sequence: log.read()["LastStableOffset"] == log.read()["HighWatermark"] == 8 + 2 * n)
    log.write(3608, ("e", "1"))
    log.write(3610, ("e", "2"))
    log.clean("aborted records go")
    log.write(3612, ("e", "3"))
    log.clean("then their marker")
    log.write(3614, ("d", "newer"))
    log.write(3616, ("e", "4"))
    log.clean("what was committed is as any other")
    log.write(3618, ("e", "5"))
    log.clean("and once more")


def compaction_waits(do):
    """What keeps it from cleaning: min.compaction.lag.ms; and what makes it: max.compaction.lag.ms."""
    often(do, 200)
    log = Log(do, "waits", min_compaction_lag_ms=3_597_000 + 60_000)
    log.write(0, ("a", "1"))
    log.write(2, ("a", "2"))
    log.write(4, ("a", "3"))
    log.set(min_cleanable_dirty_ratio="0")
    time.sleep(1.5)
    log.tell("all of it is too young")
    log.set(min_compaction_lag_ms=0, min_cleanable_dirty_ratio="1")
    time.sleep(1)
    log.tell("not dirty enough")
    log.set(max_compaction_lag_ms=60_000)
    do.until("cleaned", lambda: len(log.all()) < 3, 30)
    log.tell("too old to wait longer")


SCENARIOS = [compacted, tombstones, producers_compacted, compaction_waits]
