"""Questions of answers.py about share groups (KIP-932), as Apache Kafka 4.4.0 answers them. `do` is its Asker."""

import uuid

from ask_every import APIS, odd_values
from ask_groups import group_setting, other
from wire import batch

MEMBER, SECOND = "AAAAAAAAAAAAAAAAAAAAAA", "BBBBBBBBBBBBBBBBBBBBBB"
ABSENT = str(uuid.UUID(int=7))
ACCEPT, RELEASE, REJECT, RENEW = 1, 2, 3, 4


def beat(do, node, group, member, epoch, topics=None, quietly=True):
    return (do.quietly if quietly else do)(node, "ShareGroupHeartbeat", 1, GroupId=group, MemberId=member, MemberEpoch=epoch, SubscribedTopicNames=topics)


def produce(do, node, topic, count, first=0):
    do.quietly(node, "Produce", 12, Acks=-1, TimeoutMs=10000,
               TopicData=[{"Name": topic, "PartitionData": [{"Index": 0, "Records": batch([(None, b"%d" % (first + i)) for i in range(count)], 0)}]}])


def join(do, node, group, member, topics, partitions):
    """Joins, and beats until it has so many partitions. Returns its epoch."""
    state = {"epoch": 0, "count": 0}

    def there():
        answer = beat(do, node, group, member, state["epoch"], None if state["epoch"] else topics)
        state["epoch"] = answer["MemberEpoch"] or state["epoch"]
        if answer["Assignment"] is not None:
            state["count"] = sum(len(part["Partitions"]) for part in answer["Assignment"]["TopicPartitions"])
        return state["count"] >= partitions

    do.until(f"{member} has its partitions", there)
    return state["epoch"]


def fetch(do, node, group, member, epoch, topic, answers=(), quietly=False, version=2, **more):
    """One partition, 0; answers are (first, last, types)."""
    values = {"GroupId": group, "MemberId": member, "ShareSessionEpoch": epoch, "MaxWaitMs": 500, "MinBytes": 1, "MaxRecords": 500, "BatchSize": 500,
              "Topics": [{"TopicId": topic, "Partitions": [{"PartitionIndex": 0, "AcknowledgementBatches": [
                  {"FirstOffset": first, "LastOffset": last, "AcknowledgeTypes": types} for first, last, types in answers]}]}] if topic else [], **more}
    return (do.quietly if quietly else do)(node, "ShareFetch", version, **values)


def acknowledge(do, node, group, member, epoch, topic, *answers, version=2, **more):
    do(node, "ShareAcknowledge", version, GroupId=group, MemberId=member, ShareSessionEpoch=epoch, **more,
       Topics=[{"TopicId": topic, "Partitions": [{"PartitionIndex": 0, "AcknowledgementBatches": [
           {"FirstOffset": first, "LastOffset": last, "AcknowledgeTypes": types} for first, last, types in answers]}]}])


def share_members(do):
    """Heartbeats of a share group from its first member to its last, and how it is described on the way."""
    do.topic("sg-1", (1, 2, 3))
    node = do.coordinator("sharing")
    do.until("it has read its log", lambda: beat(do, node, "sharing", MEMBER, 1)["ErrorCode"] not in (14, 16))
    beat(do, other(do, node), "sharing", MEMBER, 0, ["sg-1"], False)
    beat(do, node, "", MEMBER, 0, ["sg-1"], False)
    beat(do, node, "sharing", "", 0, ["sg-1"], False)
    beat(do, node, "sharing", MEMBER, 0, None, False)
    beat(do, node, "sharing", MEMBER, 0, [], False)
    beat(do, node, "sharing", MEMBER, -2, ["sg-1"], False)
    beat(do, node, "sharing", MEMBER, 1, None, False)
    beat(do, node, "sharing", MEMBER, -1, None, False)
    do(node, "ShareGroupDescribe", 1, GroupIds=["sharing", "", "nothing"], IncludeAuthorizedOperations=True)
    beat(do, node, "sharing", MEMBER, 0, ["sg-1"], False)
    first = join(do, node, "sharing", MEMBER, ["sg-1"], 1)
    do(node, "ShareGroupDescribe", 1, GroupIds=["sharing"], IncludeAuthorizedOperations=True)
    epoch = join(do, node, "sharing", SECOND, ["sg-1"], 1)
    do.until("both have the same epoch", lambda: beat(do, node, "sharing", MEMBER, first)["MemberEpoch"] == epoch)
    do(node, "ShareGroupDescribe", 1, GroupIds=["sharing"])
    beat(do, node, "sharing", "nobody", 3, None, False)
    beat(do, node, "sharing", SECOND, 99, None, False)
    beat(do, node, "sharing", MEMBER, 1, None, False)
    do(node, "ListGroups", 5, TypesFilter=["share"])
    do(node, "DescribeGroups", 6, Groups=["sharing"])
    do(node, "ConsumerGroupDescribe", 1, GroupIds=["sharing"])
    do(node, "ConsumerGroupHeartbeat", 1, GroupId="sharing", MemberId=MEMBER, MemberEpoch=0, RebalanceTimeoutMs=1000, SubscribedTopicNames=["sg-1"],
       TopicPartitions=[])
    do(node, "DeleteGroups", 2, GroupsNames=["sharing"])
    beat(do, node, "sharing", SECOND, -1, None, False)
    beat(do, node, "sharing", MEMBER, -1, None, False)
    do(node, "ShareGroupDescribe", 1, GroupIds=["sharing"])
    do(node, "DeleteGroups", 2, GroupsNames=["sharing"])
    do(node, "ShareGroupDescribe", 1, GroupIds=["sharing"])


def shared_records(do):
    """Records from the first member that takes them to the last that answers, on one partition."""
    topic = do.topic("sr-1", (1, 2, 3))
    group_setting(do, "taking", share_auto_offset_reset="earliest")
    node = do.coordinator("taking")
    join(do, node, "taking", MEMBER, ["sr-1"], 1)
    produce(do, 1, "sr-1", 4)
    produce(do, 1, "sr-1", 3, 4)
    fetch(do, 1, "taking", MEMBER, 3, topic)
    fetch(do, 1, "taking", MEMBER, 0, topic, [(0, 0, [ACCEPT])])
    do.until("the partition is there", lambda: fetch(do, 1, "taking", MEMBER, 0, topic, quietly=True)["Responses"])
    do.note("the session is made anew")
    fetch(do, 1, "taking", MEMBER, 0, topic, version=1)
    fetch(do, 1, "taking", MEMBER, 1, topic, [(0, 0, [ACCEPT]), (1, 1, [RELEASE]), (2, 2, [REJECT])])
    fetch(do, 1, "taking", MEMBER, 2, None)
    fetch(do, 1, "taking", MEMBER, 2, None)
    acknowledge(do, 1, "taking", MEMBER, 3, topic, (3, 3, [ACCEPT]))
    acknowledge(do, 1, "taking", MEMBER, 4, topic, (3, 3, [ACCEPT]))
    acknowledge(do, 1, "taking", MEMBER, 5, topic, (1, 1, [RENEW]), IsRenewAck=True)
    acknowledge(do, 1, "taking", MEMBER, 6, topic, (1, 1, [9]))
    acknowledge(do, 1, "taking", MEMBER, 7, topic, (1, 1, []))
    acknowledge(do, 1, "taking", MEMBER, 8, topic, (50, 51, [ACCEPT]))
    acknowledge(do, 1, "taking", MEMBER, 9, topic, (5, 50, [ACCEPT]))
    acknowledge(do, 1, "taking", MEMBER, 10, topic, (4, 6, [ACCEPT, RELEASE, ACCEPT]))
    fetch(do, 1, "taking", SECOND, 0, topic)
    acknowledge(do, 1, "taking", SECOND, 1, topic, (1, 1, [ACCEPT]))
    acknowledge(do, 2, "taking", MEMBER, 11, topic, (1, 1, [ACCEPT]))
    acknowledge(do, 1, "taking", MEMBER, 11, topic, (1, 1, [ACCEPT]))
    fetch(do, 1, "taking", SECOND, 2, None)
    fetch(do, 1, "taking", SECOND, 3, ABSENT)
    fetch(do, 2, "taking", SECOND, 0, topic)
    do(node, "DescribeShareGroupOffsets", 1, Groups=[{"GroupId": "taking", "Topics": None}])
    fetch(do, 1, "taking", SECOND, -1, topic, [(5, 5, [ACCEPT])], MaxWaitMs=0, MaxRecords=0, MaxBytes=0, MinBytes=0)
    do(node, "DescribeShareGroupOffsets", 1, Groups=[{"GroupId": "taking", "Topics": [{"TopicName": "sr-1", "Partitions": [0]}]}])


def share_offsets(do):
    """Where share groups stand, as administrators see and change it."""
    topic = do.topic("so-1", (1, 2, 3), (2, 3, 1))
    group_setting(do, "placed", share_auto_offset_reset="earliest")
    node = do.coordinator("placed")
    epoch = join(do, node, "placed", MEMBER, ["so-1"], 2)
    produce(do, 1, "so-1", 5)
    do(node, "DescribeShareGroupOffsets", 0, Groups=[{"GroupId": "placed", "Topics": None}])
    unknown = do.coordinator("nothing")
    do.until("it has read its log", lambda: beat(do, unknown, "nothing", MEMBER, 1)["ErrorCode"] not in (14, 16))
    do(unknown, "DescribeShareGroupOffsets", 1, Groups=[{"GroupId": "nothing", "Topics": None}])
    do.until("the partition is there", lambda: fetch(do, 1, "placed", MEMBER, 0, topic, quietly=True)["Responses"])
    fetch(do, 1, "placed", MEMBER, 1, topic, [(0, 4, [ACCEPT])], quietly=True)
    do(node, "DescribeShareGroupOffsets", 1, Groups=[{"GroupId": "placed", "Topics": None}])
    do(other(do, node), "DescribeShareGroupOffsets", 1, Groups=[{"GroupId": "placed", "Topics": None}])
    wanted = [{"TopicName": "so-1", "Partitions": [{"PartitionIndex": 0, "StartOffset": 2}]}]
    do(node, "AlterShareGroupOffsets", 0, GroupId="placed", Topics=wanted)
    do(node, "DeleteShareGroupOffsets", 0, GroupId="placed", Topics=[{"TopicName": "so-1"}])
    beat(do, node, "placed", MEMBER, -1)
    do(node, "AlterShareGroupOffsets", 0, GroupId="placed", Topics=wanted + [{"TopicName": "absent", "Partitions": [{"PartitionIndex": 0, "StartOffset": 2}]}])
    do(unknown, "AlterShareGroupOffsets", 0, GroupId="nothing", Topics=wanted)
    do(other(do, node), "AlterShareGroupOffsets", 0, GroupId="placed", Topics=wanted)
    do(node, "DescribeShareGroupOffsets", 1, Groups=[{"GroupId": "placed", "Topics": None}])
    do(node, "DeleteShareGroupOffsets", 0, GroupId="placed", Topics=[{"TopicName": "so-1"}, {"TopicName": "absent"}])
    do(node, "DescribeShareGroupOffsets", 1, Groups=[{"GroupId": "placed", "Topics": None}])
    do(unknown, "DeleteShareGroupOffsets", 0, GroupId="nothing", Topics=[{"TopicName": "so-1"}])
    do(node, "DeleteGroups", 2, GroupsNames=["placed"])
    return epoch


def odd_shares(do):
    odd_values(do, {name: api for name, api in APIS.items() if "Share" in name})


SCENARIOS = [share_members, shared_records, share_offsets, odd_shares]
