"""What clients saw, and what is wrong with it. Nothing here knows of brokers or of faults."""

import collections
import dataclasses

# What Kafka's rules leave possible for each kind of producer, with min ISR 2 and clean elections. A reader is allowed nothing.
ALLOWED = {
    "idempotent": set(),
    "acks=all": {"duplicated", "reordered"},  # by a retry
    "acks=1": {"duplicated", "reordered", "lost", "moved", "overtaken"},
}

Finding = collections.namedtuple("Finding", "kind client what")


@dataclasses.dataclass
class Write:
    """`sent` and `acked` count the clients' own acts, not time. Without `acked` the record may be in the log or not."""
    producer: str
    partition: int
    value: str
    sent: int
    acked: int | None = None
    offset: int | None = None


@dataclasses.dataclass
class History:
    """`live` was read during the faults and `final` after them, both from offset 0: (partition, offset, value) as they came."""
    writes: list = dataclasses.field(default_factory=list)
    live: list = dataclasses.field(default_factory=list)
    final: list = dataclasses.field(default_factory=list)


def of_readers(history):
    sent = {(write.partition, write.value) for write in history.writes}
    final = set(history.final)
    for reader, reads in (("live", history.live), ("final", history.final)):
        due = collections.Counter()
        for read in reads:
            partition, offset, value = read
            if offset != due[partition]:
                yield Finding("jumped", reader, read)
            due[partition] = offset + 1
            if (partition, value) not in sent:
                yield Finding("invented", reader, read)
            if read not in final:
                yield Finding("withdrawn", reader, read)


def of_places(history, places):
    for write in history.writes:
        offsets = places.get((write.partition, write.value), [])
        if len(offsets) > 1:
            yield Finding("duplicated", write.producer, write.value)
        if write.acked is not None and not offsets:
            yield Finding("lost", write.producer, write.value)
        elif write.offset is not None and write.offset not in offsets:
            yield Finding("moved", write.producer, write.value)


def of_order(history, places):
    """Reordered: behind one that its producer sent later. Overtaken: behind one that anybody sent after it was acknowledged."""
    there = [write for write in history.writes if (write.partition, write.value) in places]
    own, anybody = collections.Counter(), collections.Counter()
    for write in sorted(there, key=lambda write: places[write.partition, write.value][0]):
        stream = write.producer, write.partition
        if write.acked is not None and own[stream] > write.sent:
            yield Finding("reordered", write.producer, write.value)
        if write.acked is not None and anybody[write.partition] > write.acked:
            yield Finding("overtaken", write.producer, write.value)
        own[stream] = max(own[stream], write.sent)
        anybody[write.partition] = max(anybody[write.partition], write.sent)


def findings(history):
    places = {}
    for partition, offset, value in history.final:
        places.setdefault((partition, value), []).append(offset)
    return [*of_readers(history), *of_places(history, places), *of_order(history, places)]


def violations(history):
    return [found for found in findings(history) if found.kind not in ALLOWED.get(found.client, ())]
