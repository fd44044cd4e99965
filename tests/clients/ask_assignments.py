"""Questions of answers.py about members between one assignment and the next, where Kafka 4.3 changed much. `do` is its Asker."""

from ask_groups import Mixed, commit, set_interval
from ask_shares import MEMBER, SECOND, beat, join


def revoking_described(do):
    """Whether a partition that a member is to give back, and still has, counts as its assignment."""
    topic, member = do.topic("g-r", (1, 2)), "CCCCCCCCCCCCCCCCCCCCCC"
    group = Mixed(do, "revoking", "g-r")
    epoch = group.enter(member)["MemberEpoch"]
    group.beat(member, epoch, SubscribedTopicNames=["absent"], TopicPartitions=[{"TopicId": topic, "Partitions": [0]}])
    found = do.quietly(group.node, "ConsumerGroupDescribe", 1, GroupIds=["revoking"])["Groups"][0]["Members"][0]
    do.note(f"assignment: {[part['Partitions'] for part in found['Assignment']['TopicPartitions']]}")
    group.beat(member, -1)
    do(group.node, "DeleteGroups", 2, GroupsNames=["revoking"])


def commits_late(do):
    """A commit crosses the heartbeat that gave its member another epoch (KIP-1251)."""
    topics, member = [do.topic(f"g-l{n}", (1, 2)) for n in range(3)], "CCCCCCCCCCCCCCCCCCCCCC"
    group = Mixed(do, "late", "g-l0")
    set_interval(do, group.node, "late", "consumer", 0)
    first = group.enter(member)["MemberEpoch"]
    second = group.beat(member, first, SubscribedTopicNames=["g-l0", "g-l1"])["MemberEpoch"]

    def late(topic, epoch):
        commit(do, group.node, "late", (0, 1, ""), topic=topic, member=member, generation=epoch)

    for topic, epoch in (("g-l0", first), ("g-l0", first - 1), ("g-l0", second + 1), ("g-l1", first), ("g-l2", first), ("g-l2", second)):
        late(topic, epoch)
    do(group.node, "OffsetCommit", 9, GroupId="late", GenerationIdOrMemberEpoch=first, MemberId=member,
       Topics=[{"Name": name, "Partitions": [{"PartitionIndex": 0, "CommittedOffset": 2}]} for name in ("g-l0", "g-l1")])
    do(group.node, "OffsetFetch", 9, Groups=[{"GroupId": "late", "MemberId": member, "MemberEpoch": first, "Topics": None}])
    home = do.coordinator("tx-late", 1)
    who = {"TransactionalId": "tx-late", **do.producer(home, "tx-late")}
    do.quietly(home, "AddOffsetsToTxn", 3, GroupId="late", **who)
    for topic, name, epoch in (("g-l0", member, first), ("g-l1", member, first), ("g-l1", "", -1)):
        do(group.node, "TxnOffsetCommit", 3, GroupId="late", MemberId=name, GenerationId=epoch, **who,
           Topics=[{"Name": topic, "Partitions": [{"PartitionIndex": 0, "CommittedOffset": 3}]}])
    do.quietly(home, "EndTxn", 3, Committed=False, **who)
    do.note("while it is to give the partition back, and after")
    group.beat(member, second, SubscribedTopicNames=["g-l1"], TopicPartitions=[{"TopicId": topic, "Partitions": [0]} for topic in topics[:2]])
    late("g-l0", first)
    group.beat(member, second, TopicPartitions=[{"TopicId": topics[1], "Partitions": [0]}])
    late("g-l0", second)
    late("g-l1", second)
    group.beat(member, -1)
    do(group.node, "DeleteGroups", 2, GroupsNames=["late"])


def assignments_wait(do):
    """Who comes, goes or wants other topics soon after an assignment waits for the next (KIP-1263)."""
    topic = do.topic("wait-1", (1, 2, 3))
    do.topic("wait-2", (1, 2, 3))
    group = Mixed(do, "waiting", "wait-1")
    set_interval(do, group.node, "waiting", "consumer", 15000)
    first = group.enter(MEMBER)["MemberEpoch"]
    second = group.enter(SECOND)["MemberEpoch"]
    group.describe()
    do.note("what it does not want any more")
    first = group.beat(MEMBER, first, SubscribedTopicNames=["wait-2"], TopicPartitions=[{"TopicId": topic, "Partitions": [0]}])["MemberEpoch"]
    group.describe()
    first = group.beat(MEMBER, first, TopicPartitions=[])["MemberEpoch"]
    second = group.beat(SECOND, second)["MemberEpoch"]
    group.describe()
    set_interval(do, group.node, "waiting", "consumer", 0)
    group.beat(SECOND, second)
    group.beat(MEMBER, first)
    set_interval(do, group.node, "waiting", "consumer", 15000)
    do.note("the first of a group that was empty")
    for member in (MEMBER, SECOND):
        group.beat(member, -1)
    group.enter(MEMBER)
    do.note("a member of the classic protocol")
    old, generation = group.enter_classic("old member")
    group.sync(old, generation)
    group.pulse(old, generation)
    group.describe()
    set_interval(do, group.node, "waiting", "consumer", 0)
    group.pulse(old, generation)
    group.leave(old)
    group.beat(MEMBER, -1)
    do(group.node, "DeleteGroups", 2, GroupsNames=["waiting"])


def shares_wait(do):
    """The same of a share group."""
    do.topic("wait-3", (1, 2, 3))
    node = Mixed(do, "waiters").node
    set_interval(do, node, "waiters", "share", 0)
    first = join(do, node, "waiters", MEMBER, ["wait-3"], 1)
    set_interval(do, node, "waiters", "share", 15000)
    second = beat(do, node, "waiters", SECOND, 0, ["wait-3"], quietly=False)["MemberEpoch"]
    beat(do, node, "waiters", MEMBER, first, ["absent"], quietly=False)
    do(node, "ShareGroupDescribe", 1, GroupIds=["waiters"])
    do.note("nobody has the partition")
    beat(do, node, "waiters", MEMBER, -1, quietly=False)
    for _ in range(2):
        second = beat(do, node, "waiters", SECOND, second, quietly=False)["MemberEpoch"]
    do(node, "ShareGroupDescribe", 1, GroupIds=["waiters"])
    set_interval(do, node, "waiters", "share", 0)
    beat(do, node, "waiters", SECOND, second, quietly=False)
    set_interval(do, node, "waiters", "share", 15000)
    do.note("the first of a group that was empty")
    beat(do, node, "waiters", SECOND, -1, quietly=False)
    beat(do, node, "waiters", MEMBER, 0, ["wait-3"], quietly=False)
    beat(do, node, "waiters", MEMBER, -1, quietly=False)
    do(node, "DeleteGroups", 2, GroupsNames=["waiters"])


SCENARIOS = [revoking_described, commits_late, assignments_wait, shares_wait]
