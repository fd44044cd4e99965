"""Questions of answers.py about groups and their offsets. `do` is its Asker."""

import struct
import time


def text(value):
    return struct.pack(">h", len(value)) + value.encode()


def subscription(*topics):
    """ConsumerProtocolSubscription, version 0."""
    return struct.pack(">hi", 0, len(topics)) + b"".join(text(topic) for topic in topics) + struct.pack(">i", -1)


def subscription_with(topics, owned, generation=-1):
    """Version 2: with what the member has, and of which generation."""
    return struct.pack(">hi", 2, len(topics)) + b"".join(text(topic) for topic in topics) + struct.pack(">i", -1) + \
        struct.pack(">i", len(owned)) + b"".join(text(topic) + struct.pack(f">i{len(parts)}i", len(parts), *parts)
                                                 for topic, parts in owned.items()) + struct.pack(">i", generation)


def assignment(topic, *partitions):
    """ConsumerProtocolAssignment, version 0."""
    return struct.pack(">hi", 0, 1) + text(topic) + \
                       struct.pack(f">i{len(partitions)}i", len(partitions), *partitions) + struct.pack(">i", -1)


def other(do, node):
    """A broker that does not keep the group."""
    return next(number for number in do.server.ports if number != node)


def joining(group, member="", topics=("g-1",), **more):
    return {"GroupId": group, "SessionTimeoutMs": 30000, "RebalanceTimeoutMs": 30000, "MemberId": member, "ProtocolType": "consumer",
            "Protocols": [{"Name": "range", "Metadata": subscription(*topics)}], **more}


def join_alone(do, node, group, topics=("g-1",), share=b""):
    """A group of one member, stable."""
    member = do.quietly(node, "JoinGroup", 5, **joining(group, topics=topics))["MemberId"]
    joined = do.quietly(node, "JoinGroup", 5, **joining(group, member, topics))
    do.quietly(node, "SyncGroup", 3, GroupId=group, GenerationId=joined["GenerationId"], MemberId=member,
               Assignments=[{"MemberId": member, "Assignment": share or assignment(topics[0], 0)}])
    return member, joined["GenerationId"]


def coordinators(do):
    do.coordinator("anything")
    do.coordinator("anything", 1)
    for node, port in do.server.ports.items():  # which broker it is depends on where the partitions were placed
        do.numbers["NodeId", node] = "<a broker>"
        do.numbers["Port", port] = "<a port>"
    for version in range(7):
        if version < 4:
            do(1, "FindCoordinator", version, only="ErrorCode", Key="anything")
        else:
            answer = do.quietly(1, "FindCoordinator", version, CoordinatorKeys=["anything", "", "anything"])
            do.note(
    f"version {version}: " +
    ", ".join(
        f"{row['Key']!r} {row['ErrorCode']} {row['ErrorMessage']!r}" for row in answer["Coordinators"]))
    for version in (1, 2):
        do(1, "FindCoordinator", version, only="ErrorMessage", Key="anything")
    for kind in (0, 1, 2, 3):
        for key in ("", "a:b:c"):
            do(1, "FindCoordinator", 2, Key=key, KeyType=kind)
            do(1, "FindCoordinator", 5, CoordinatorKeys=[key], KeyType=kind)
            do(1, "FindCoordinator", 6, CoordinatorKeys=[key], KeyType=kind)


def classic_joined(do):
    """A classic group from its first member to its last: every answer on the way."""
    do.topic("g-1", (1, 2), (2, 1))
    do.topic("g-2", (1, 2))
    node = do.coordinator("classic")
    do(other(do, node), "JoinGroup", 9, **joining("classic"))
    do(node, "JoinGroup", 9, **joining(""))
    do(node, "JoinGroup", 9, **joining("classic", "nobody"))
    do(node, "JoinGroup", 9, **{**joining("classic"), "SessionTimeoutMs": 1})
    do(node, "JoinGroup", 9, **{**joining("classic"), "Protocols": []})
    do(node, "JoinGroup", 9, **{**joining("classic"), "ProtocolType": ""})
    for version in (0, 2, 3):
        more = joining(f"old-{version}")
        if version == 0:
            del more["RebalanceTimeoutMs"]
        at = do.coordinator(f"old-{version}")
        do(at, "JoinGroup", version, **more)
    for version in (4, 5, 7):
        do(do.coordinator(f"old-{version}"), "JoinGroup", version, **joining(f"old-{version}"))
    member = do.know(do(node, "JoinGroup", 9, **joining("classic"))["MemberId"], "member 1")
    do(node, "DescribeGroups", 5, Groups=["classic"])
    joined = do(node, "JoinGroup", 9, **joining("classic", member), Reason="because")
    generation = joined["GenerationId"]
    for state in ("joined", "stable"):
        do.note(state)
        for version in range(7):
            do(node, "DescribeGroups", version, Groups=["classic"], **
               ({"IncludeAuthorizedOperations": version != 4} if version >= 3 else {}))
        do(node, "Heartbeat", 4, GroupId="classic", GenerationId=generation, MemberId=member)
        if state == "stable":
            break
        do(node, "SyncGroup", 5, GroupId="classic", GenerationId=generation, MemberId=member, ProtocolType="other", ProtocolName="range")
        do(node, "SyncGroup", 5, GroupId="classic", GenerationId=generation, MemberId=member, ProtocolType="consumer", ProtocolName="other")
        do(node, "SyncGroup", 5, GroupId="classic", GenerationId=generation + \
           1, MemberId=member, ProtocolType="consumer", ProtocolName="range")
        do(node, "SyncGroup", 5, GroupId="classic", GenerationId=generation, MemberId=member, ProtocolType="consumer", ProtocolName="range",
           Assignments=[{"MemberId": member, "Assignment": assignment("g-1", 0, 1)}])
    do(node, "SyncGroup", 3, GroupId="classic", GenerationId=generation, MemberId=member)
    do(node, "SyncGroup", 5, GroupId="classic", GenerationId=generation, MemberId="nobody", ProtocolType="consumer", ProtocolName="range")
    do(node, "SyncGroup", 5, GroupId="nothing", GenerationId=generation, MemberId=member, ProtocolType="consumer", ProtocolName="range")
    do(other(do, node), "SyncGroup", 5, GroupId="classic", GenerationId=generation,
       MemberId=member, ProtocolType="consumer", ProtocolName="range")
    for version, who, number, group, at in ((0, member, generation, "classic", node), (4, "nobody", generation, "classic", node),
                                            (4, member, 9, "classic", node),
                                            (4, member, generation, "nothing", node), (4, member, generation, "classic", other(do, node)),
                                            (4, member, generation, "", node)):
        do(at, "Heartbeat", version, GroupId=group, GenerationId=number, MemberId=who)
    do(node, "JoinGroup", 9, **{**joining("classic"), "ProtocolType": "connect"})
    do(node, "JoinGroup", 9, **{**joining("classic"), "Protocols": [{"Name": "other", "Metadata": b""}]})
    for version in range(6):
        do(node, "ListGroups", version, only="ErrorCode")
    do(node, "ListGroups", 5, StatesFilter=["Stable"], TypesFilter=["classic"])
    do(node, "ListGroups", 5, StatesFilter=["nonsense"])
    do(node, "ListGroups", 5, TypesFilter=["nonsense"])
    for group in ("classic", "nothing", ""):
        do(node, "DeleteGroups", 2, GroupsNames=[group])
    do(other(do, node), "DeleteGroups", 2, GroupsNames=["classic"])
    do(other(do, node), "DescribeGroups", 6, Groups=["classic"])
    for version in (5, 6):
        do(node, "DescribeGroups", version, Groups=["nothing", ""], IncludeAuthorizedOperations=True)
    do(node, "LeaveGroup", 2, GroupId="classic", MemberId="nobody")
    do(node, "LeaveGroup", 5, GroupId="classic", Members=[{"MemberId": "nobody"}, {"MemberId": "", "GroupInstanceId": "nobody"}])
    do(other(do, node), "LeaveGroup", 5, GroupId="classic", Members=[{"MemberId": member}])
    do(node, "LeaveGroup", 5, GroupId="", Members=[{"MemberId": member}])
    do(node, "LeaveGroup", 5, GroupId="classic", Members=[{"MemberId": member, "Reason": "enough"}])
    do(node, "DescribeGroups", 5, Groups=["classic"], IncludeAuthorizedOperations=True)
    do(node, "DeleteGroups", 2, GroupsNames=["classic", "classic"])


def static_members(do):
    node = do.coordinator("static")
    first = do.know(do(node, "JoinGroup", 9, **joining("static", GroupInstanceId="i"))["MemberId"], "member 1")
    do(node, "SyncGroup", 5, GroupId="static", GenerationId=1, MemberId=first, GroupInstanceId="i",
       ProtocolType="consumer", ProtocolName="range", Assignments=[{"MemberId": first, "Assignment": assignment("g-1", 0)}])
    second = do.know(do(node, "JoinGroup", 9, **joining("static", GroupInstanceId="i"))["MemberId"], "member 2")
    do(node, "Heartbeat", 4, GroupId="static", GenerationId=1, MemberId=first, GroupInstanceId="i")
    do(node, "Heartbeat", 4, GroupId="static", GenerationId=1, MemberId=second, GroupInstanceId="j")
    do(node, "Heartbeat", 4, GroupId="static", GenerationId=1, MemberId=second, GroupInstanceId="i")
    do(node, "JoinGroup", 9, **joining("static", first, GroupInstanceId="i"))
    do(node, "DescribeGroups", 5, Groups=["static"])
    do(node, "LeaveGroup", 5, GroupId="static", Members=[{"MemberId": first, "GroupInstanceId": "i"}])
    do(node, "LeaveGroup", 5, GroupId="static", Members=[{"MemberId": "", "GroupInstanceId": "i"}])


def commit(do, node, group, *parts, version=9, topic="g-1", member="", generation=-1, quiet=False):
    """parts: (partition, offset, metadata)."""
    rows = [{"PartitionIndex": p, "CommittedOffset": offset, "CommittedMetadata": metadata} for p, offset, metadata in parts]
    ask = do.quietly if quiet else do
    return ask(node, "OffsetCommit", version, GroupId=group, GenerationIdOrMemberEpoch=generation,
               MemberId=member, Topics=[{"Name": topic, "Partitions": rows}])


def offsets_committed(do):
    """OffsetCommit, OffsetFetch and OffsetDelete; the limit of what may be said beside an offset."""
    node = do.coordinator("offsets")
    for version in range(2, 10):
        commit(do, node, "offsets", (0, version, "m"), (1, 5, None), version=version)
    for what in ("a" * 4096, "a" * 4097, "é" * 4096, "é" * 4097, "€" * 4096, "😀" * 2048, "😀" * 2049):
        commit(do, node, "offsets", (0, 7, what))
    commit(do, node, "offsets", (9, 1, ""), (0, 8, "last"))
    commit(do, node, "offsets", (0, -1, ""))
    commit(do, node, "offsets", (0, -5, ""))
    commit(do, node, "offsets", (0, 8, "last"))
    commit(do, node, "offsets", (0, 1, ""), topic="absent")
    commit(do, node, "", (0, 1, ""))
    commit(do, other(do, node), "offsets", (0, 1, ""))
    commit(do, node, "offsets", (0, 1, ""), member="nobody", generation=1)
    commit(do, node, "offsets", (0, 1, ""), generation=1)
    commit(do, node, "nothing", (0, 1, ""), member="nobody", generation=1)
    do(node, "OffsetCommit", 9, GroupId="offsets", Topics=[])
    for version in range(1, 10):
        asked = [{"Name": "g-1", "PartitionIndexes": [0, 1, 9]}, {"Name": "absent", "PartitionIndexes": [0]}]
        if version >= 8:
            do(node, "OffsetFetch", version, Groups=[{"GroupId": "offsets", "Topics": asked}, {"GroupId": "nothing", "Topics": asked}])
            do(node, "OffsetFetch", version, Groups=[{"GroupId": "offsets", "Topics": None}])
            do(other(do, node), "OffsetFetch", version, Groups=[{"GroupId": "offsets", "Topics": asked}])
            do(node, "OffsetFetch", version, Groups=[{"GroupId": "", "Topics": asked}])
        else:
            do(node, "OffsetFetch", version, GroupId="offsets", Topics=asked)
            do(other(do, node), "OffsetFetch", version, GroupId="offsets", Topics=asked)
            if version >= 2:
                do(node, "OffsetFetch", version, GroupId="offsets", Topics=None)
    do(node, "OffsetFetch", 9, Groups=[{"GroupId": "offsets", "MemberId": "nobody", "MemberEpoch": 3, "Topics": None}])


def offsets_deleted(do):
    """What may be deleted while the group is at work depends on what its members subscribe to."""
    def delete(group, *topics, at=None):
        rows = [{"Name": topic, "Partitions": [{"PartitionIndex": p} for p in partitions]} for topic, partitions in topics]
        do(at or node, "OffsetDelete", 0, GroupId=group, Topics=rows)

    for group, topics in (("busy", ("g-1",)), ("idle", None)):
        node = do.coordinator(group)
        for topic in ("g-1", "g-2"):
            commit(do, node, group, (0, 1, ""), topic=topic, quiet=True)
        if topics:
            member, generation = join_alone(do, node, group, topics)
            commit(do, node, group, (0, 2, ""), topic="g-2", member=member, generation=generation)
        delete(group, ("g-1", (0, 1)), ("g-2", (0,)), ("absent", (0,)), ("g-1", (9,)))
        do(node, "OffsetFetch", 7, GroupId=group, Topics=None)
        if topics:
            do(node, "DescribeGroups", 5, only="ThrottleTimeMs", Groups=[group])
            do.quietly(node, "LeaveGroup", 2, GroupId=group, MemberId=member)
    delete("nothing", ("g-1", (0,)))
    delete("", ("g-1", (0,)))
    delete("idle", ("g-1", (0,)), at=other(do, node))
    node = do.coordinator("plain")
    more = {"ProtocolType": "connect", "Protocols": [{"Name": "p", "Metadata": b"x"}]}
    member = do.quietly(node, "JoinGroup", 5, **{**joining("plain"), **more})["MemberId"]
    do.quietly(node, "JoinGroup", 5, **{**joining("plain", member), **more})
    do.quietly(node, "SyncGroup", 3, GroupId="plain", GenerationId=1, MemberId=member,
               Assignments=[{"MemberId": member, "Assignment": b"y"}])
    do(node, "DescribeGroups", 5, Groups=["plain"])
    delete("plain", ("g-1", (0,)))
    do.quietly(node, "LeaveGroup", 2, GroupId="plain", MemberId=member)


def consumer_groups(do):
    """Groups whose assignment the coordinator makes (KIP-848)."""
    node = do.coordinator("modern")

    def beat(member, epoch, version=1, group="modern", at=None, **more):
        return do(at or node, "ConsumerGroupHeartbeat", version, GroupId=group, MemberId=member, MemberEpoch=epoch, **more)

    first = {"RebalanceTimeoutMs": 30000, "SubscribedTopicNames": ["g-1"], "TopicPartitions": []}
    me = "AAAAAAAAAAAAAAAAAAAAAA"
    beat("", 0, **first)
    beat(me, 0, group="", **first)
    beat(me, 0, **{**first, "RebalanceTimeoutMs": -1})
    beat(me, 0, **{**first, "SubscribedTopicNames": None})
    beat(me, 0, **{**first, "TopicPartitions": None})
    beat(me, 0, **{**first, "ServerAssignor": "nonsense"})
    beat(me, 0, **{**first, "InstanceId": ""})
    beat(me, 0, **{**first, "SubscribedTopicNames": None, "SubscribedTopicRegex": "("})
    beat(me, 0, at=other(do, node), **first)
    beat(me, 5)
    beat(me, -1)
    do(node, "ConsumerGroupDescribe", 1, GroupIds=["modern", ""], IncludeAuthorizedOperations=True)
    beat(me, 0, **first)
    beat(me, 1)
    beat(me, 9)
    beat("BBBBBBBBBBBBBBBBBBBBBB", 1)
    for version in (0, 1):
        do(node, "ConsumerGroupDescribe", version, GroupIds=["modern"], IncludeAuthorizedOperations=True)
    do(other(do, node), "ConsumerGroupDescribe", 1, GroupIds=["modern"])
    do(node, "DescribeGroups", 5, Groups=["modern"], IncludeAuthorizedOperations=True)
    do(node, "DescribeGroups", 6, Groups=["modern"], IncludeAuthorizedOperations=True)
    do(node, "ListGroups", 5, TypesFilter=["consumer"])
    commit(do, node, "modern", (0, 3, ""), member=me, generation=1)
    commit(do, node, "modern", (0, 3, ""), member=me, generation=0)
    commit(do, node, "modern", (0, 3, ""), member=me, generation=1, version=8)
    commit(do, node, "modern", (0, 3, ""), member=me, generation=5)
    do(node, "OffsetFetch", 9, Groups=[{"GroupId": "modern", "MemberId": me, "MemberEpoch": 1, "Topics": None}])
    do(node, "OffsetFetch", 9, Groups=[{"GroupId": "modern", "MemberId": me, "MemberEpoch": 7, "Topics": None}])
    do(node, "OffsetFetch", 9, Groups=[{"GroupId": "modern", "MemberId": "nobody", "MemberEpoch": 1, "Topics": None}])
    do(node, "OffsetDelete", 0, GroupId="modern", Topics=[
       {"Name": "g-1", "Partitions": [{"PartitionIndex": 0}]}, {"Name": "g-2", "Partitions": [{"PartitionIndex": 0}]}])
    do(node, "JoinGroup", 9, **joining("modern"))
    do(node, "Heartbeat", 4, GroupId="modern", GenerationId=1, MemberId=me)
    do(node, "DeleteGroups", 2, GroupsNames=["modern"])
    beat(me, -1)
    do(node, "ConsumerGroupDescribe", 1, GroupIds=["modern"])
    do(node, "DeleteGroups", 2, GroupsNames=["modern"])


def group_setting(do, group, **settings):
    configs = [{"Name": name.replace("_", "."), "ConfigOperation": 0, "Value": str(value)} for name, value in settings.items()]
    do.quietly(1, "IncrementalAlterConfigs", 1, Resources=[{"ResourceType": 32, "ResourceName": group, "Configs": configs}])


def set_interval(do, node, group, kind, ms):
    """The least time between two assignments, once the group's coordinator has it. Kafka 4.1 knows none."""
    if do.age == "4.1":
        return
    key = f"{kind}.assignment.interval.ms"
    group_setting(do, group, **{key: ms})
    asked = [{"ResourceType": 32, "ResourceName": group, "ConfigurationKeys": [key]}]
    do.until(f"{key} is {ms}", lambda: do.quietly(node, "DescribeConfigs", 4, Resources=asked)["Results"][0]["Configs"][0]["Value"] == str(ms))
    time.sleep(0.5)  # Kafka may tell it a moment before it acts on it, and nothing shows when
    do.note(f"{key}={ms}")


class Mixed:
    """A group with members of both protocols: what each says, and what it is answered."""

    def __init__(self, do, group, topic="g-m"):
        self.do, self.group, self.topic, self.node = do, group, topic, do.coordinator(group)
        unknown_member = 25  # what is said of nobody where the groups have been read
        do.until(f"{group} is read", lambda: do.quietly(self.node, "Heartbeat", 4, GroupId=group, GenerationId=0, MemberId="nobody")
                 ["ErrorCode"] == unknown_member)

    def beat(self, member, epoch, **more):
        return self.do(self.node, "ConsumerGroupHeartbeat", 1, GroupId=self.group, MemberId=member, MemberEpoch=epoch, **more)

    def enter(self, member, **more):
        return self.beat(member, 0, **{"RebalanceTimeoutMs": 30000, "SubscribedTopicNames": [self.topic], "TopicPartitions": [], **more})

    def join(self, member, owned=(), generation=-1, **more):
        protocols = [{"Name": "range", "Metadata": subscription_with([self.topic], {self.topic: owned} if owned else {}, generation)}]
        return self.do(self.node, "JoinGroup", 9, **{**joining(self.group, member), "Protocols": protocols, **more})

    def enter_classic(self, name):
        """A member of the classic protocol, from its first request on."""
        member = self.do.know(self.join("")["MemberId"], name)
        return member, self.join(member)["GenerationId"]

    def sync(self, member, generation, **more):
        return self.do(self.node, "SyncGroup", 5, **{"GroupId": self.group, "GenerationId": generation, "MemberId": member,
                                                     "ProtocolType": "consumer", "ProtocolName": "range", **more})

    def pulse(self, member, generation):
        return self.do(self.node, "Heartbeat", 4, GroupId=self.group, GenerationId=generation, MemberId=member)

    def leave(self, *members):
        return self.do(self.node, "LeaveGroup", 5, GroupId=self.group, Members=[{"MemberId": member} for member in members])

    def describe(self):
        self.do(self.node, "ConsumerGroupDescribe", 1, GroupIds=[self.group])
        self.do(self.node, "DescribeGroups", 6, Groups=[self.group])
        # The others on that broker are left out: which they are depends on the scenarios before.
        listed = [row for row in self.do.quietly(self.node, "ListGroups", 5)["Groups"] if row["GroupId"] == self.group]
        self.do.note("listed: " + ", ".join(f"{row['GroupType']} {row['GroupState']} {row['ProtocolType']}" for row in listed))


def groups_upgraded(do):
    """Members of KIP-848 come to a classic group that is at work, and the last of them leaves again."""
    topic_id = do.topic("g-m", (1, 2), (2, 1), (1, 2), (2, 1))
    mixed = Mixed(do, "mixed")
    set_interval(do, mixed.node, "mixed", "consumer", 0)
    old, generation = mixed.enter_classic("old member")
    mixed.sync(old, generation, Assignments=[{"MemberId": old, "Assignment": assignment("g-m", 0, 1, 2, 3)}])
    commit(do, mixed.node, "mixed", (0, 5, ""), topic="g-m", member=old, generation=generation)
    new = "CCCCCCCCCCCCCCCCCCCCCC"
    mixed.enter(new)
    mixed.describe()
    do.note("the classic member hears of it, and gives back what it must")
    mixed.pulse(old, generation)
    mixed.pulse(old, generation + 1)
    mixed.sync(old, generation)
    commit(do, mixed.node, "mixed", (0, 6, ""), topic="g-m", member=old, generation=generation)
    generation = mixed.join(old, (0, 1, 2, 3), generation)["GenerationId"]
    mixed.sync(old, generation, ProtocolName="other")
    mixed.sync(old, generation)
    mixed.pulse(old, generation)
    mixed.beat(new, 2)
    generation = mixed.join(old, (0, 1), generation)["GenerationId"]
    mixed.sync(old, generation)
    mixed.pulse(old, generation)
    mixed.beat(new, 2)
    mixed.beat(new, 2, TopicPartitions=[{"TopicId": topic_id, "Partitions": [2, 3]}])
    mixed.describe()
    commit(do, mixed.node, "mixed", (0, 7, ""), topic="g-m", member=old, generation=generation)
    commit(do, mixed.node, "mixed", (0, 7, ""), topic="g-m", member=old, generation=generation, version=8)
    commit(do, mixed.node, "mixed", (2, 7, ""), topic="g-m", member=new, generation=2)
    do.note("what is refused")
    mixed.pulse(new, 2)
    mixed.pulse("nobody", 2)
    mixed.sync(new, 2)
    mixed.join(old, ProtocolType="connect")
    mixed.join(old, Protocols=[])
    do(mixed.node, "JoinGroup", 9, **{**joining("mixed"), "Protocols": [{"Name": "other", "Metadata": subscription("g-m")}]})
    do.note("a second classic member comes")
    second, number = mixed.enter_classic("second old member")
    mixed.sync(second, number)
    mixed.pulse(second, number)
    mixed.pulse(old, generation)
    mixed.describe()
    do.note("the only member of the newer protocol leaves")
    mixed.beat(new, -1)
    mixed.describe()
    mixed.pulse(old, generation)
    mixed.pulse(second, number)
    mixed.leave(second)
    generation = mixed.join(old, (0, 1), generation)["GenerationId"]
    mixed.sync(old, generation, Assignments=[{"MemberId": old, "Assignment": assignment("g-m", 0, 1, 2, 3)}])
    mixed.describe()
    do(mixed.node, "OffsetFetch", 9, Groups=[{"GroupId": "mixed", "Topics": None}])
    mixed.leave(old)
    forget = [{"Name": "consumer.assignment.interval.ms", "ConfigOperation": 1, "Value": None}]  # a later scenario lists groups with settings
    do.quietly(1, "IncrementalAlterConfigs", 1, Resources=[{"ResourceType": 32, "ResourceName": "mixed", "Configs": forget}])


def groups_not_upgraded(do):
    """Classic groups that cannot take a member of KIP-848; and members that change from one protocol to the other."""
    me = "DDDDDDDDDDDDDDDDDDDDDD"
    other_type = Mixed(do, "connectors")
    more = {"ProtocolType": "connect", "Protocols": [{"Name": "p", "Metadata": b"x"}]}
    member = do.quietly(other_type.node, "JoinGroup", 5, **{**joining("connectors"), **more})["MemberId"]
    do.know(member, "a connector")
    do.quietly(other_type.node, "JoinGroup", 5, **{**joining("connectors", member), **more})
    other_type.enter(me)
    do.quietly(other_type.node, "LeaveGroup", 2, GroupId="connectors", MemberId=member)
    for group, metadata, share in (("torn", b"x", b""), ("torn-share", subscription("g-m"), b"y"),
                                   ("own-assignor", subscription("g-m"), assignment("g-m", 0)[:-4] + struct.pack(">i", 1) + b"z")):
        mixed = Mixed(do, group)
        more = {"Protocols": [{"Name": "range", "Metadata": metadata}]}
        member = do.know(do.quietly(mixed.node, "JoinGroup", 5, **{**joining(group), **more})["MemberId"], f"member of {group}")
        joined = do.quietly(mixed.node, "JoinGroup", 5, **{**joining(group, member), **more})
        do.quietly(mixed.node, "SyncGroup", 3, GroupId=group, GenerationId=joined["GenerationId"], MemberId=member,
                   Assignments=[{"MemberId": member, "Assignment": share}])
        do.note(group)
        mixed.enter(me)
        do.quietly(mixed.node, "LeaveGroup", 2, GroupId=group, MemberId=member)
    do.note("a static member comes back with the other protocol, and then with its own again")
    mixed = Mixed(do, "static-mixed")
    first = do.know(mixed.join("", GroupInstanceId="i")["MemberId"], "static 1")
    do.quietly(mixed.node, "SyncGroup", 5, GroupId="static-mixed", GenerationId=1, MemberId=first, GroupInstanceId="i",
               ProtocolType="consumer", ProtocolName="range", Assignments=[{"MemberId": first, "Assignment": assignment("g-m", 0, 1, 2, 3)}])
    mixed.enter(me, InstanceId="i")
    mixed.describe()
    third = do.know(mixed.join("", GroupInstanceId="i")["MemberId"], "static 3")
    mixed.describe()
    do(mixed.node, "LeaveGroup", 5, GroupId="static-mixed", Members=[{"MemberId": third, "GroupInstanceId": "i"}])


SCENARIOS = [coordinators, classic_joined, static_members, offsets_committed, offsets_deleted, consumer_groups, groups_upgraded,
             groups_not_upgraded]
