"""Questions of answers.py that administrators' tools ask. `do` is its Asker."""

import uuid

from wire import NO_ID

ABSENT = str(uuid.UUID(int=7))
TOPIC, BROKER, LOGGER, CLIENT_METRICS, GROUP = 2, 4, 8, 16, 32


def topics_made(do):
    """CreateTopics, CreatePartitions, DeleteTopics: results and refusals."""
    do.topic("c-1", (1, 2))

    def create(version=7, partitions=1, replicas=1, name="c-2", assigned=(), configs=(), **more):
        topic = {"Name": name, "NumPartitions": partitions, "ReplicationFactor": replicas,
                 "Assignments": [{"PartitionIndex": i, "BrokerIds": list(ids)} for i, ids in assigned],
                 "Configs": [{"Name": key, "Value": value} for key, value in configs]}
        answer = do(1, "CreateTopics", version, Topics=[topic], **more)
        if answer and version >= 7:
            do.know(answer["Topics"][0]["TopicId"], f"id of {name}")

    for version in range(2, 8):
        create(version, name=f"c-{version}x", configs=[("retention.ms", "60000")])
    for version in (4, 5, 7):
        create(version, validateOnly=True)
    create(7, name="c-1")
    create(4, name="c-1")
    for name in ("a b", "", ".", "..", "a" * 250, "c-1", "__consumer_offsets"):
        create(name=name, validateOnly=True)
    create(name="c.1x")
    create(name="c_1x")
    for partitions, replicas in ((0, 1), (-2, 1), (1, 0), (1, 4), (-1, -1), (1, -2), (20_000, 1)):
        create(partitions=partitions, replicas=replicas, validateOnly=True)
    for assigned in ([(0, (1, 1))], [(0, (1, 2)), (1, (1,))], [(0, (9,))], [(1, (1,))], [(0, ())], [(0, (1,)), (0, (2,))], [(0, (1, 2))]):
        create(partitions=-1, replicas=-1, assigned=assigned, validateOnly=True)
    create(partitions=2, replicas=1, assigned=[(0, (1,))], validateOnly=True)
    for key, value in (("no.such", "1"), ("retention.ms", "abc"), ("min.insync.replicas", "0"), ("cleanup.policy", "nonsense"),
                       ("retention.ms", None), ("compression.type", "gzip"), ("cleanup.policy", "compact"), ("segment.bytes", "1")):
        create(configs=[(key, value)], validateOnly=True)
    do(1, "CreateTopics", 7, Topics=[{"Name": "twice", "NumPartitions": 1, "ReplicationFactor": 1},
       {"Name": "twice", "NumPartitions": 2, "ReplicationFactor": 1}])
    do(1, "CreateTopics", 7, Topics=[])

    def grow(name, count, assignments=None, version=3, only_check=False):
        do(1, "CreatePartitions", version, Topics=[{"Name": name, "Count": count,
           "Assignments": assignments}], TimeoutMs=5000, ValidateOnly=only_check)

    for version in range(4):
        grow("c-1", 2, version=version, only_check=True)
    for count in (0, -1, 1):
        grow("c-1", count)
    grow("absent", 2)
    for assigned in ([[1]], [[1, 2], [2, 1]], [[1, 1]], [[1, 9]], [[]], [[2, 1]]):
        grow("c-1", 2, [{"BrokerIds": ids} for ids in assigned])
    do(1, "CreatePartitions", 3, Topics=[{"Name": "c-1", "Count": 3, "Assignments": None}] * 2, TimeoutMs=5000)
    for version in (1, 3, 5):
        do(1, "DeleteTopics", version, TopicNames=["absent", f"c-{version + 1}x"], TimeoutMs=5000)
    do(1, "DeleteTopics", 5, TopicNames=["", "a b"], TimeoutMs=5000)
    do(1, "DeleteTopics", 6, Topics=[{"Name": "c-7x"}, {"Name": "absent"}, {"Name": None, "TopicId": ABSENT}], TimeoutMs=5000)
    do(1, "DeleteTopics", 6, Topics=[{"Name": "c-1", "TopicId": ABSENT}, {"Name": None}], TimeoutMs=5000)
    do(1, "DeleteTopics", 6, Topics=[{"Name": "c-1"}, {"Name": "c-1"}], TimeoutMs=5000)


def settings_described(do):
    do.topic("d-1", (1, 2), retention_ms=60000)

    def ask(kind, name, *keys, version=4, **more):
        do(1, "DescribeConfigs", version, Resources=[{"ResourceType": kind,
           "ResourceName": name, "ConfigurationKeys": list(keys) if keys else None}], **more)

    for version in range(1, 5):
        ask(TOPIC, "d-1", "retention.ms", "cleanup.policy", "min.insync.replicas", version=version, IncludeSynonyms=True)
    ask(TOPIC, "d-1", IncludeSynonyms=True)
    ask(TOPIC, "d-1", "retention.ms", "no.such", IncludeDocumentation=True)
    ask(TOPIC, "absent")
    ask(TOPIC, "a b")
    ask(TOPIC, "")
    ask(BROKER, "1", "log.retention.ms", "num.partitions", "message.max.bytes", "log.cleanup.policy", IncludeSynonyms=True)
    ask(BROKER, "", IncludeSynonyms=True)
    ask(BROKER, "2", "message.max.bytes")
    ask(BROKER, "9")
    ask(BROKER, "x")
    ask(LOGGER, "2", "kafka")
    ask(CLIENT_METRICS, "nothing")
    ask(CLIENT_METRICS, "")
    ask(GROUP, "nothing")
    ask(GROUP, "")
    ask(0, "x")
    ask(99, "x")
    do(1, "DescribeConfigs", 4, Resources=[])


def settings_changed(do):
    do.topic("d-2", (1, 2))

    def change(kind, name, *settings, version=1, **more):
        """settings: (name, operation, value); 0 sets, 1 deletes, 2 appends, 3 subtracts."""
        configs = [{"Name": key, "ConfigOperation": operation, "Value": value} for key, operation, value in settings]
        do(1, "IncrementalAlterConfigs", version, Resources=[{"ResourceType": kind, "ResourceName": name, "Configs": configs}], **more)

    change(TOPIC, "d-2", ("retention.ms", 0, "1000"), version=0)
    change(TOPIC, "d-2", ("retention.ms", 0, "1000"), ValidateOnly=True)
    for setting in (("retention.ms", 0, "abc"), ("retention.ms", 0, None), ("retention.ms", 0, ""), ("no.such", 0, "1"),
                    ("retention.ms", 2, "1"), ("retention.ms", 9, "1"), ("cleanup.policy", 2, "compact"), ("cleanup.policy", 3, "delete"),
                    ("cleanup.policy", 0, "nonsense"), ("segment.ms", 1, None), ("min.insync.replicas", 0, "0"), ("retention.ms", 1, "5"),
                    ("segment.bytes", 0, "1")):
        change(TOPIC, "d-2", setting)
    change(TOPIC, "d-2", ("retention.ms", 0, "1"), ("retention.ms", 0, "2"))
    change(TOPIC, "absent", ("retention.ms", 0, "1"))
    change(TOPIC, "", ("retention.ms", 0, "1"))
    change(BROKER, "1", ("message.max.bytes", 0, "-5"))
    change(BROKER, "1", ("num.partitions", 0, "3"))
    change(BROKER, "1", ("no.such", 0, "3"))
    change(BROKER, "", ("message.max.bytes", 0, "3000000"), ValidateOnly=True)
    change(BROKER, "9", ("message.max.bytes", 0, "3000000"))
    change(BROKER, "x", ("message.max.bytes", 0, "3000000"))
    change(99, "x", ("a", 0, "b"))
    change(0, "x", ("a", 0, "b"))
    change(GROUP, "g", ("consumer.session.timeout.ms", 0, "1"))
    change(GROUP, "g", ("no.such", 0, "1"))
    change(CLIENT_METRICS, "m", ("interval.ms", 0, "abc"))
    do(1, "IncrementalAlterConfigs", 1, Resources=[{"ResourceType": TOPIC, "ResourceName": "d-2", "Configs": []}] * 2)

    def replace(kind, name, *settings, version=2, **more):
        do(1, "AlterConfigs", version, Resources=[{"ResourceType": kind, "ResourceName": name,
           "Configs": [{"Name": key, "Value": value} for key, value in settings]}], **more)

    for version in range(3):
        replace(TOPIC, "d-2", ("retention.ms", "5000"), version=version)
    replace(TOPIC, "d-2", ("retention.ms", "abc"))
    replace(TOPIC, "d-2", ("retention.ms", None))
    replace(TOPIC, "absent", ("retention.ms", "1"))
    replace(TOPIC, "d-2", ValidateOnly=True)
    replace(BROKER, "1", ("num.partitions", "3"))
    do(1, "ListConfigResources", 0)
    for kinds in ([TOPIC], [BROKER], [GROUP], [CLIENT_METRICS], [LOGGER], [99], []):
        do(1, "ListConfigResources", 1, only="ErrorCode" if kinds in ([], [TOPIC]) else None, ResourceTypes=kinds)


def leaders_and_replicas(do):
    """Elections, reassignments, quorum and disks."""
    do.topic("r-1", (1, 2), (2, 1))

    def elect(kind, topics, version=2):
        more = {"ElectionType": kind} if version >= 1 else {}
        do(1, "ElectLeaders", version, TopicPartitions=topics, TimeoutMs=5000, **more)

    for version in range(3):
        elect(0, [{"Topic": "r-1", "Partitions": [0]}], version)
    elect(0, [{"Topic": "r-1", "Partitions": [9]}, {"Topic": "absent", "Partitions": [0]}, {"Topic": "", "Partitions": [0]}])
    elect(1, [{"Topic": "r-1", "Partitions": [0, 1]}])
    elect(7, [{"Topic": "r-1", "Partitions": [0]}])
    elect(0, [])

    def move(topic, partition, replicas, version=1, **more):
        do(1, "AlterPartitionReassignments", version, TimeoutMs=5000, Topics=[
           {"Name": topic, "Partitions": [{"PartitionIndex": partition, "Replicas": replicas}]}], **more)

    for replicas in ([], [1, 1], [-1], [9], [1, 2], None):
        move("r-1", 0, replicas)
    move("r-1", 9, [1])
    move("absent", 0, [1])
    move("absent", 0, None)
    move("r-1", 0, [1], AllowReplicationFactorChange=False)
    move("r-1", 0, [1], version=0)
    do(1, "ListPartitionReassignments", 0, Topics=None)
    do(1, "ListPartitionReassignments", 0, Topics=[
       {"Name": "r-1", "PartitionIndexes": [0, 9]}, {"Name": "absent", "PartitionIndexes": [0]}])
    quorum = [{"TopicName": "__cluster_metadata", "Partitions": [{"PartitionIndex": 0}]}]
    for version in range(3):
        answer = do.quietly(1, "DescribeQuorum", version, Topics=quorum)
        part = answer["Topics"][0]["Partitions"][0]
        do.note(f"DescribeQuorum v{version}: " + ", ".join(f"{key}={part[key]}" for key in ("ErrorCode", "PartitionIndex") if key in part)
                + f", voters {len(part['CurrentVoters'])}, observers {len(part['Observers'])}, fields {sorted(part['Observers'][0])}")
    do(1, "DescribeQuorum", 2, Topics=[{"TopicName": "r-1", "Partitions": [{"PartitionIndex": 0}]}])
    do(1, "DescribeQuorum", 2, Topics=[{"TopicName": "__cluster_metadata", "Partitions": [{"PartitionIndex": 3}]}])
    do(1, "DescribeQuorum", 2, Topics=[])
    for version in range(1, 5):
        do(1, "DescribeLogDirs", version, Topics=[{"Topic": "r-1", "Partitions": [1]}])
    do(3, "DescribeLogDirs", 4, Topics=[{"Topic": "r-1", "Partitions": [0]}, {"Topic": "absent", "Partitions": [0]}])
    do(1, "DescribeLogDirs", 4, Topics=[])


def access(do):
    """Access rights where there is no authorizer."""
    whom = {"Operation": 3, "PermissionType": 3}
    for version in (1, 2, 3):
        do(1, "DescribeAcls", version, ResourceTypeFilter=1, ResourceNameFilter=None,
           PrincipalFilter=None, HostFilter=None, Operation=1, PermissionType=1)
        do(1, "CreateAcls", version, Creations=[{"ResourceType": 2, "ResourceName": name,
           "Principal": "User:a", "Host": "*", **whom} for name in "ab"])
        do(1, "DeleteAcls", version, Filters=[{"ResourceTypeFilter": 2,
           "ResourceNameFilter": "a", "PrincipalFilter": None, "HostFilter": None, **whom}])


def voters(do):
    """AddRaftVoter, RemoveRaftVoter: the only controller votes alone."""
    cluster = do.quietly(1, "DescribeCluster", 0)["ClusterId"]
    quorum = do.quietly(1, "DescribeQuorum", 2, Topics=[{"TopicName": "__cluster_metadata", "Partitions": [{"PartitionIndex": 0}]}])
    alone = quorum["Topics"][0]["Partitions"][0]["CurrentVoters"][0]
    directory = do.know(alone["ReplicaDirectoryId"], "its directory")
    place = [{"Name": "CONTROLLER", "Host": "127.0.0.1", "Port": 9}]

    def add(voter, its_directory, listeners=(), cluster_id=cluster):
        do(1, "AddRaftVoter", 0, ClusterId=cluster_id, TimeoutMs=5000, VoterId=voter, VoterDirectoryId=its_directory, Listeners=list(listeners))

    def remove(voter, its_directory, cluster_id=cluster):
        do(1, "RemoveRaftVoter", 0, ClusterId=cluster_id, VoterId=voter, VoterDirectoryId=its_directory)

    for cluster_id in (cluster, None, "other"):
        add(alone["ReplicaId"], directory, place, cluster_id)
        remove(999, directory, cluster_id)
    add(104, NO_ID, place)
    add(-1, ABSENT, place)
    add(104, ABSENT)
    add(104, ABSENT, [{"Name": "OTHER", "Host": "127.0.0.1", "Port": 9}])
    add(104, ABSENT, place)
    remove(104, NO_ID)
    remove(-1, ABSENT)
    remove(alone["ReplicaId"], ABSENT)
    remove(alone["ReplicaId"], directory)


SCENARIOS = [access, topics_made, settings_described, settings_changed, leaders_and_replicas, voters]
