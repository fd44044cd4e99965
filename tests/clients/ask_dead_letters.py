"""Questions of answers.py about the dead letters of share groups (KIP-1191), as Apache Kafka 4.4.0 writes them. `do` is its Asker."""

import time

from ask_groups import group_setting
from ask_shares import ACCEPT, MEMBER, REJECT, RELEASE, join
from wire import GZIP, batch, records_of

GAP = 0
ENABLED = {"errors_deadletterqueue_group_enable": "true"}


class Worker:
    """The one member of a share group, at one partition of a topic of its own that broker 1 leads."""

    def __init__(self, do, name, queue, partition=0, **settings):
        self.do, self.name, self.partition = do, name, partition
        self.topic = do.topic(name, *[(1, 2, 3)] * (partition + 1))
        self.set(share_auto_offset_reset="earliest", share_delivery_count_limit=2, **settings, errors_deadletterqueue_topic_name=queue)
        self.node = do.coordinator(name)
        join(do, self.node, name, MEMBER, [name], partition + 1)
        self.epoch = self.end = 0

    def set(self, **settings):
        """Until the leader has the last of them."""
        group_setting(self.do, self.name, **settings)
        key, value = list(settings.items())[-1]
        asked = [{"ResourceType": 32, "ResourceName": self.name, "ConfigurationKeys": [key.replace("_", ".")]}]
        self.do.until(key, lambda: self.do.quietly(1, "DescribeConfigs", 4, Resources=asked)["Results"][0]["Configs"][0]["Value"] == str(value))
        time.sleep(0.3)  # Kafka may tell it a moment before it acts on it, and nothing shows when

    def ask(self, api, answers=(), **more):
        batches = [{"FirstOffset": first, "LastOffset": last, "AcknowledgeTypes": [kind]} for first, last, kind in answers]
        answer = self.do.quietly(1, api, 2, GroupId=self.name, MemberId=MEMBER, ShareSessionEpoch=self.epoch, **more,
                                 Topics=[{"TopicId": self.topic, "Partitions": [{"PartitionIndex": self.partition, "AcknowledgementBatches": batches}]}])
        self.epoch += 1
        return [part for topic in answer["Responses"] for part in topic["Partitions"]]

    def take(self, *records, **how):
        """Writes these records, and takes all that there are."""
        if records:
            self.do.quietly(1, "Produce", 12, Acks=-1, TimeoutMs=10000,
                            TopicData=[{"Name": self.name, "PartitionData": [{"Index": self.partition, "Records": batch(records, **how)}]}])
            self.end += len(records)
        taken = []

        def there():
            if not taken:
                taken.extend(run for part in self.ask("ShareFetch", MaxWaitMs=500, MinBytes=1, MaxRecords=500, BatchSize=500) for run in part["AcquiredRecords"])
            return taken

        self.do.until("it has records", there)
        self.do.note("takes " + ", ".join(f"{run['FirstOffset']}-{run['LastOffset']} (delivery {run['DeliveryCount']})" for run in taken))

    def answer(self, *answers):
        self.do.note(f"answers {list(answers)}: {[part['ErrorCode'] for part in self.ask('ShareAcknowledge', answers)]}")

    def leave(self):
        self.epoch = -1
        self.ask("ShareAcknowledge")
        self.do.note("ends its session")

    def lag(self):
        groups = [{"GroupId": self.name, "Topics": [{"TopicName": self.name, "Partitions": [self.partition]}]}]
        return self.do.quietly(self.node, "DescribeShareGroupOffsets", 1, Groups=groups)["Groups"][0]["Topics"][0]["Partitions"][0]["Lag"]

    def done(self):
        self.do.until("nothing is left to do", lambda: self.lag() == 0)


def letters(do, node, topic, partition=0, start=0):
    """Notes the records from that offset on. How they are batched is by chance."""
    answer = do.quietly(node, "Fetch", 11, ReplicaId=-1, MaxBytes=1 << 20, SessionEpoch=-1,
                        Topics=[{"Topic": topic, "Partitions": [{"Partition": partition, "FetchOffset": 0, "PartitionMaxBytes": 1 << 20}]}])
    found = records_of(answer["Responses"][0]["Partitions"][0]["Records"] or b"")
    do.note(f"{topic}-{partition} has {len(found)}")
    for key, value, headers in found[start:]:
        do.lines.append(f"  Key={key} Value={value if value is None or len(value) < 20 else len(value)} Headers={[(k.decode(), v.decode()) for k, v in headers]}")
    return len(found)


def dead_letters(do):
    """Which records get a letter, and what it says."""
    do.topic("dlq.all", (2, 3, 1), (1, 2, 3), **ENABLED)
    worker = Worker(do, "dl-1", "dlq.all", partition=2)
    worker.take((b"a", b"0"), (None, b"1"), (b"c", None), (b"d", b"3"), (b"e", b"4"))
    worker.answer((0, 0, ACCEPT), (1, 2, REJECT), (3, 3, GAP), (4, 4, RELEASE))
    worker.take()
    worker.answer((4, 4, RELEASE))
    worker.done()
    count = letters(do, 2, "dlq.all")
    letters(do, 1, "dlq.all", 1)
    do.note("with copies, of a packed batch")
    worker.set(errors_deadletterqueue_copy_record_enable="true")
    worker.take((b"f", b"5"), (None, b"6"), (b"h", None), attributes=GZIP)
    worker.answer((5, 7, REJECT))
    worker.done()
    count = letters(do, 2, "dlq.all", start=count)
    do.note("rejected at the last delivery; held at the last delivery by a member that goes")
    worker.take((b"i", b"8"), (b"j", b"9"))
    worker.answer((8, 9, RELEASE))
    worker.take()
    worker.answer((8, 8, REJECT))
    worker.leave()
    worker.done()
    letters(do, 2, "dlq.all", start=count)


def dead_letters_lost(do):
    """A letter that cannot be written holds nothing up, and the member hears nothing of it."""
    do.topic("dlq.not-enabled", (1, 2, 3))
    do.topic("without-prefix", (1, 2, 3), **ENABLED)
    do.topic("dlq.compacted", (1, 2, 3), cleanup_policy="compact", **ENABLED)
    do.topic("dlq.small", (1, 2, 3), max_message_bytes=500, **ENABLED)
    worker = Worker(do, "dl-2", "dlq.absent", errors_deadletterqueue_copy_record_enable="true")

    def reject(queue, *records):
        worker.set(errors_deadletterqueue_topic_name=queue)
        worker.take(*records)
        worker.answer((worker.end - len(records), worker.end - 1, REJECT))
        worker.done()
        if queue != "dlq.absent":
            letters(do, 1, queue)

    reject("dlq.absent", (b"k", b"v"))
    do(1, "Metadata", 9, only="Topics", Topics=[{"Name": "dlq.absent"}], AllowAutoTopicCreation=False)
    reject("dlq.not-enabled", (b"k", b"v"))
    reject("without-prefix", (b"k", b"v"))
    reject("dlq.compacted", (None, b"v"))
    reject("dlq.compacted", (b"k", b"v"))
    do.note("too large to be copied; too many for one batch; one that fits alone but not with its headers, and those after it")
    reject("dlq.small", (b"large", b"x" * 600))
    reject("dlq.small", *[(b"%d" % i, b"x" * 50) for i in range(4)])
    reject("dlq.small", (b"before", b"v"), (b"tight", b"x" * 400), (b"after", b"v"))
    do.note("the same where they are only a part of what was taken together")
    worker.take((b"accepted", b"v"), (b"tight", b"x" * 400), (b"after", b"v"))
    worker.answer((worker.end - 3, worker.end - 3, ACCEPT), (worker.end - 2, worker.end - 1, REJECT))
    worker.done()
    letters(do, 1, "dlq.small", start=6)


SCENARIOS = [dead_letters, dead_letters_lost]
