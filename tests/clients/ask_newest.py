"""Questions of answers.py in versions that came after Kafka 4.1. `do` is its Asker."""

import uuid

from ask_groups import join_alone, other
from wire import NO_ID, batch

ABSENT = str(uuid.UUID(int=7))


def asked_for_another(do):
    """A client says which cluster and which broker it means (KIP-1242)."""
    names = {"ClientSoftwareName": "probe", "ClientSoftwareVersion": "1.0"}
    cluster = do.know(do.quietly(1, "Metadata", 9, Topics=[])["ClusterId"], "this cluster")
    for meant in ({}, {"ClusterId": cluster}, {"NodeId": 1}, {"ClusterId": cluster, "NodeId": 1}, {"ClusterId": cluster, "NodeId": 2},
                  {"ClusterId": "another", "NodeId": 1}, {"ClusterId": "another"}, {"NodeId": 2}, {"ClusterId": ""}, {"NodeId": -7}):
        do(1, "ApiVersions", 5, only="ErrorCode", **names, **meant)
    do(1, "ApiVersions", 5, **names, ClusterId="another", NodeId=7)


def offsets_by_id(do):
    """OffsetCommit and OffsetFetch 10 (KIP-848), TxnOffsetCommit 6 (KIP-1319)."""
    topic = do.topic("newest-1", (1, 2, 3), (2, 3, 1))
    node = do.coordinator("by-id")
    do.until("the groups are read", lambda: do.quietly(node, "OffsetFetch", 5, GroupId="by-id", Topics=[])["ErrorCode"] == 0)

    def parts(*rows):
        return [{"PartitionIndex": index, "CommittedOffset": offset, "CommittedMetadata": "m"} for index, offset in rows]

    def commit(*topics, group="by-id", at=node, member="", epoch=-1):
        return do(at, "OffsetCommit", 10, GroupId=group, GenerationIdOrMemberEpoch=epoch, MemberId=member,
                  Topics=[{"TopicId": which, "Partitions": parts(*rows)} for which, *rows in topics])

    commit((topic, (0, 5), (1, 6)))
    commit((topic, (0, 7), (9, 6)), (ABSENT, (0, 1)))
    commit((ABSENT, (0, 1)))
    commit((NO_ID, (0, 1)))
    commit((topic, (0, 1)), group="")
    commit((topic, (0, 1)), at=other(do, node))
    commit((topic, (0, 1)), member="nobody", epoch=3)
    commit((topic, (0, 1)), epoch=3)
    member, generation = join_alone(do, node, "by-id-members", ("newest-1",))
    commit((topic, (0, 3)), group="by-id-members", member=member, epoch=generation)
    commit((topic, (0, 3)), group="by-id-members", member=member, epoch=generation + 1)
    asked = [{"TopicId": topic, "PartitionIndexes": [0, 1, 9]}, {"TopicId": ABSENT, "PartitionIndexes": [0, 1]}]
    for group in ("by-id", "nothing", ""):
        do(node, "OffsetFetch", 10, Groups=[{"GroupId": group, "Topics": asked}])
    do(node, "OffsetFetch", 10, Groups=[{"GroupId": "by-id", "Topics": None}])
    do(node, "OffsetFetch", 10, Groups=[{"GroupId": "by-id", "Topics": [{"TopicId": NO_ID, "PartitionIndexes": [0]}]}])
    do(other(do, node), "OffsetFetch", 10, Groups=[{"GroupId": "by-id", "Topics": asked}])
    at = do.coordinator("by-id-tx", 1)
    me = do.producer(at, "by-id-tx")

    def together(*topics, group="by-id", **more):
        return do(node, "TxnOffsetCommit", 6, TransactionalId="by-id-tx", GroupId=group, **{**me, **more},
                  Topics=[{"TopicId": which, "Partitions": parts(*rows)} for which, *rows in topics])

    together((topic, (0, 9), (9, 1)), (ABSENT, (0, 1)))
    together((ABSENT, (0, 1)))
    together((topic, (0, 9)), ProducerEpoch=99)
    together((topic, (0, 9)), MemberId="nobody", GenerationId=1)
    together((topic, (0, 9)), group="")
    together((topic, (0, 9)), group="nothing", MemberId="nobody", GenerationId=1)
    do(at, "EndTxn", 5, TransactionalId="by-id-tx", Committed=True, **me)
    do.until("the offset is there", lambda: do.quietly(node, "OffsetFetch", 10, Groups=[{"GroupId": "by-id", "Topics": asked[:1]}])[
        "Groups"][0]["Topics"][0]["Partitions"][0]["CommittedOffset"] == 9)


def groups_deleted_with_words(do):
    """DeleteGroups 3 says why not."""
    node = do.coordinator("kept")
    do.topic("newest-2", (1, 2, 3))
    join_alone(do, node, "kept", ("newest-2",))
    for group in ("kept", "nothing", ""):
        do(node, "DeleteGroups", 3, GroupsNames=[group])
    do(other(do, node), "DeleteGroups", 3, GroupsNames=["kept"])


def markers_written(do):
    """WriteTxnMarkers 2 names the version of transactions (KIP-1228)."""
    do.topic("newest-3", (1, 2, 3))
    at = do.coordinator("marked", 1)
    me = do.producer(at, "marked")
    for version, epoch, kind in ((1, 0, None), (2, 0, 0), (2, 0, 1), (2, 0, 2), (2, 1, 2), (2, 1, 2), (2, 1, 1), (2, 0, 2), (2, 5, 2), (2, 5, 3)):
        marker = {"ProducerId": me["ProducerId"], "ProducerEpoch": epoch, "TransactionResult": False, "CoordinatorEpoch": 0,
                  "Topics": [{"Name": "newest-3", "PartitionIndexes": [0]}]}
        do(1, "WriteTxnMarkers", version, Markers=[{**marker, **({} if kind is None else {"TransactionVersion": kind})}])
    records = batch([(b"k", b"v")], producer=(me["ProducerId"], 5, 0))
    do(1, "Produce", 9, Acks=-1, TimeoutMs=5000, TopicData=[{"Name": "newest-3", "PartitionData": [{"Index": 0, "Records": records}]}])


def logs_described_lately(do):
    """DescribeLogDirs 5, ListOffsets 11."""
    do.topic("newest-4", (1, 2, 3))
    do(1, "DescribeLogDirs", 5, Topics=[{"Topic": "newest-4", "Partitions": [0, 9]}])
    do(1, "DescribeLogDirs", 5, Topics=[{"Topic": "absent", "Partitions": [0]}])
    for at in (-1, -2, -3, -4, -5, -6, -7, 0):
        do(1, "ListOffsets", 11, ReplicaId=-1, Topics=[{"Name": "newest-4", "Partitions": [{"PartitionIndex": 0, "Timestamp": at}]}])
    do(1, "ListOffsets", 10, ReplicaId=-1, Topics=[{"Name": "newest-4", "Partitions": [{"PartitionIndex": 0, "Timestamp": -6}]}])


SCENARIOS = [asked_for_another, offsets_by_id, groups_deleted_with_words, markers_written, logs_described_lately]
