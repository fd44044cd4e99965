"""Questions of answers.py about streams groups (KIP-1071). `do` is its Asker."""

ME, OTHER = "AAAAAAAAAAAAAAAAAAAAAA", "BBBBBBBBBBBBBBBBBBBBBB"


def topic(name, partitions=0, replicas=1, **settings):
    return {"Name": name, "Partitions": partitions, "ReplicationFactor": replicas,
            "TopicConfigs": [{"Key": key.replace("_", "."), "Value": value} for key, value in settings.items()]}


def part(number, sources=(), changelogs=(), sinks=(), repartitioned=(), together=()):
    """A subtopology; together: groups of (sources, repartition sources) that must have the same number of partitions."""
    return {"SubtopologyId": str(number), "SourceTopics": list(sources), "SourceTopicRegex": [], "StateChangelogTopics": list(changelogs),
            "RepartitionSinkTopics": list(sinks), "RepartitionSourceTopics": list(repartitioned),
            "CopartitionGroups": [{"SourceTopics": list(a), "SourceTopicRegex": [], "RepartitionSourceTopics": list(b)} for a, b in together]}


def counting(name, source):
    """What counts words: a source, a repartition topic, a changelog."""
    again = f"{name}-again-repartition"
    return {"Epoch": 0, "Subtopologies": [part(0, [source], sinks=[again]),
                                          part(1, changelogs=[topic(f"{name}-counted-changelog", cleanup_policy="compact")], repartitioned=[topic(again)])]}


class Group:
    def __init__(self, do, name, **settings):
        self.do, self.name, self.node = do, name, do.coordinator(name)
        if settings:
            rows = [{"Name": key.replace("_", "."), "ConfigOperation": 0, "Value": str(value)} for key, value in settings.items()]
            do.quietly(1, "IncrementalAlterConfigs", 1, Resources=[{"ResourceType": 32, "ResourceName": name, "Configs": rows}])
        do.until(f"{name} is read", lambda: do.quietly(self.node, "Heartbeat", 4, GroupId=name, GenerationId=0, MemberId="nobody")["ErrorCode"] == 25)

    def beat(self, member, epoch, version=1, quietly=False, **more):
        values = {"GroupId": self.name, "MemberId": member, "MemberEpoch": epoch, **more}
        return (self.do.quietly if quietly else self.do)(self.node, "StreamsGroupHeartbeat", version, **values)

    def enter(self, member, topology, **more):
        return self.beat(member, 0, **{"RebalanceTimeoutMs": 30000, "Topology": topology, "ActiveTasks": [], "StandbyTasks": [], "WarmupTasks": [],
                                       "ProcessId": f"process-of-{member[:1]}", "ClientTags": [], "EndpointInformationEpoch": -1, **more})

    def owning(self, member, epoch, active=(), standby=(), **more):
        rows = [[{"SubtopologyId": str(sub), "Partitions": list(parts)} for sub, parts in tasks] for tasks in (active, standby)]
        return self.beat(member, epoch, ActiveTasks=rows[0], StandbyTasks=rows[1], WarmupTasks=[], EndpointInformationEpoch=-1, **more)

    def describe(self, version=1, **more):
        return self.do(self.node, "StreamsGroupDescribe", version, GroupIds=[self.name], IncludeAuthorizedOperations=True, **more)


def streams_refused(do):
    """What no coordinator takes."""
    do.topic("st-1", [1], [1])
    group = Group(do, "streams-refused")
    good = counting("refused", "st-1")
    group.enter("", good)
    group.enter(ME, good, GroupId="")
    group.enter(ME, good, InstanceId="")
    group.enter(ME, good, RackId="")
    group.enter(ME, good, RebalanceTimeoutMs=-1)
    group.enter(ME, good, ActiveTasks=[{"SubtopologyId": "0", "Partitions": [0]}])
    group.enter(ME, None)
    group.enter(ME, good, StandbyTasks=None)
    group.beat(ME, 5)
    group.beat(ME, 5, Topology=good)
    group.beat(ME, -1)
    group.beat(ME, -2)
    group.beat(ME, -3)
    group.enter(ME, {"Epoch": 0, "Subtopologies": [part(0, ["__consumer_offsets"])]})
    group.enter(ME, {"Epoch": 0, "Subtopologies": [part(0, ["a b"])]})
    group.enter(ME, {"Epoch": 0, "Subtopologies": [part(0, ["st-1"], changelogs=[topic("c", 3)])]})
    group.enter(ME, {"Epoch": 0, "Subtopologies": [{**part(0), "SourceTopicRegex": ["s.*"]}]})
    group.enter(ME, {"Epoch": 0, "Subtopologies": [part(0, repartitioned=[topic("nobody-writes")])]})
    group.enter(ME, {"Epoch": 0, "Subtopologies": [part(0, changelogs=[topic("c")])]})
    group.describe()
    do(group.node, "StreamsGroupDescribe", 1, GroupIds=[""])
    do(group.node, "StreamsGroupTopologyDescriptionUpdate", 0, GroupId="streams-refused", MemberId=ME, TopologyEpoch=0,
       TopologyDescription={"Subtopologies": [], "GlobalStores": []})


def streams_topics(do):
    """Topics that are missing or do not fit."""
    do.topic("st-2", [1], [1])
    do.topic("st-3", [1], [1], [1])
    at_once = {"streams_initial_rebalance_delay_ms": 0, "streams_assignment_interval_ms": 0}
    group = Group(do, "streams-missing", **at_once)
    group.enter(ME, counting("missing", "s-later"))
    group.describe()
    group = Group(do, "streams-uneven", **at_once)
    group.enter(ME, {"Epoch": 0, "Subtopologies": [part(0, ["st-2", "st-3"], together=[((0, 1), ())])]})
    group = Group(do, "streams-fixed", **at_once)
    group.enter(ME, {"Epoch": 0, "Subtopologies": [part(0, ["st-2"], sinks=["f"]), part(1, ["st-3"], repartitioned=[topic("f", 5)], together=[((0,), (0,))])]})
    do.topic("fits-not-counted-changelog", [1])
    group = Group(do, "streams-fits-not", **at_once)
    group.enter(ME, counting("fits-not", "st-2"))


def streams_joined(do):
    """A member comes, its topics are made, another comes, and gets its part when the first has given it back."""
    do.topic("st-4", [1], [1])
    group = Group(do, "streams", streams_initial_rebalance_delay_ms=0, streams_assignment_interval_ms=0, streams_num_standby_replicas=1)
    topology = counting("app", "st-4")
    group.enter(ME, topology, UserEndpoint={"Host": "here", "Port": 1234})
    do.until("its topics are made", lambda: do.is_led(1, "app-counted-changelog", 2) and do.is_led(1, "app-again-repartition", 2))
    epoch = group.owning(ME, 2)["MemberEpoch"]
    mine = [("0", (0, 1)), ("1", (0, 1))]
    group.owning(ME, epoch, mine)
    group.describe()
    group.describe(0)
    group.describe(IncludeTopologyDescription=True)
    do(group.node, "ListGroups", 5, StatesFilter=["Stable"], TypesFilter=["streams"])
    do(group.node, "DescribeGroups", 6, Groups=["streams"])
    do(group.node, "ConsumerGroupDescribe", 1, GroupIds=["streams"])
    do(group.node, "ConsumerGroupHeartbeat", 1, GroupId="streams", MemberId=OTHER, MemberEpoch=0, RebalanceTimeoutMs=1000, SubscribedTopicNames=["st-4"],
       TopicPartitions=[])
    do(group.node, "LeaveGroup", 5, GroupId="streams", Members=[{"MemberId": ME}])
    do(group.node, "DeleteGroups", 2, GroupsNames=["streams"])
    for claimed, version in ((epoch, 9), (epoch, 8), (epoch - 1, 9), (epoch + 1, 9), (0, 9)):
        do(group.node, "OffsetCommit", version, GroupId="streams", GenerationIdOrMemberEpoch=claimed, MemberId=ME,
           Topics=[{"Name": "st-4", "Partitions": [{"PartitionIndex": 0, "CommittedOffset": 1, "CommittedMetadata": ""}]}])
    do(group.node, "OffsetDelete", 0, GroupId="streams", Topics=[{"Name": "st-4", "Partitions": [{"PartitionIndex": 0}]}])
    group.owning(ME, epoch, [("0", (7,))])
    group.owning(ME, epoch, [("9", (0,))])
    group.owning(ME, epoch + 5, mine)
    group.enter(OTHER, {**topology, "Subtopologies": topology["Subtopologies"][:1]})
    group.enter(OTHER, topology)
    group.owning(ME, epoch, mine)
    group.describe()
    less = group.owning(ME, epoch, [("0", (0,)), ("1", (0,))])
    group.owning(OTHER, less["MemberEpoch"])
    group.describe()
    group.owning(ME, less["MemberEpoch"], [("0", (0,)), ("1", (0,))], ShutdownApplication=True)
    group.beat(OTHER, less["MemberEpoch"])
    group.beat(OTHER, -1)
    group.beat(ME, -1)
    group.describe()
    do(group.node, "DeleteGroups", 2, GroupsNames=["streams"])
    group.describe()


def streams_waiting(do):
    """The first assignment waits for more members; a static member keeps what it has while it is away."""
    do.topic("st-5", [1], [1])
    group = Group(do, "streams-late", streams_initial_rebalance_delay_ms=2000, streams_assignment_interval_ms=0)
    topology = {"Epoch": 3, "Subtopologies": [part(0, ["st-5"])]}
    group.enter(ME, topology, InstanceId="i")
    group.enter(OTHER, {**topology, "Epoch": 1}, InstanceId="j")
    group.describe()
    do.until("tasks are shared out", lambda: group.beat(ME, 1, quietly=True, InstanceId="i", ActiveTasks=[], StandbyTasks=[], WarmupTasks=[])["MemberEpoch"] != 1)
    group.describe()
    epoch = group.beat(OTHER, 1, InstanceId="j", ActiveTasks=[], StandbyTasks=[], WarmupTasks=[])["MemberEpoch"]
    group.enter("CCCCCCCCCCCCCCCCCCCCCC", topology, InstanceId="i")
    group.beat(ME, -2, InstanceId="i")
    group.beat(OTHER, epoch, InstanceId="i")
    group.describe()
    group.enter("CCCCCCCCCCCCCCCCCCCCCC", topology, InstanceId="i", ProcessId="process-of-A")
    group.beat(ME, epoch, InstanceId="i")
    group.describe()


def streams_commits_late(do):
    """A transaction commits offsets under another epoch than its member has, in the versions before and after KIP-1319."""
    mine, foreign = do.topic("st-6", [1]), do.topic("st-7", [1])
    group = Group(do, "streams-commits", streams_initial_rebalance_delay_ms=0, streams_assignment_interval_ms=0)
    epoch = group.enter(ME, {"Epoch": 0, "Subtopologies": [part(0, ["st-6"])]}, quietly=True)["MemberEpoch"]
    home = do.coordinator("tx-streams", 1)
    who = {"TransactionalId": "tx-streams", **do.producer(home, "tx-streams")}
    for version, names in ((5, ({"Name": "st-6"}, {"Name": "st-7"})), (6, ({"TopicId": mine}, {"TopicId": foreign}))):
        for name, claimed in ((names[0], epoch), (names[0], epoch - 1), (names[0], epoch + 1), (names[1], epoch - 1)):
            do(group.node, "TxnOffsetCommit", version, GroupId=group.name, MemberId=ME, GenerationId=claimed, **who,
               Topics=[{**name, "Partitions": [{"PartitionIndex": 0, "CommittedOffset": 3}]}])
    do.quietly(home, "EndTxn", 5, Committed=False, **who)
    group.beat(ME, -1, quietly=True)


SCENARIOS = [streams_refused, streams_topics, streams_joined, streams_waiting, streams_commits_late]
