"""Questions of answers.py about all settings of a broker and of a group, and about what those of Kafka 4.3 and 4.4 do. `do` is its Asker."""

from ask_admin import BROKER, GROUP
from wire import GZIP, batch


def change(do, node, kind, name, key, value, **more):
    """Sets it; None deletes it."""
    configs = [{"Name": key, "ConfigOperation": 1 if value is None else 0, "Value": value}]
    return do(node, "IncrementalAlterConfigs", 1, only="Responses", Resources=[{"ResourceType": kind, "ResourceName": name, "Configs": configs}], **more)


def described(do, node, kind, name):
    resources = [{"ResourceType": kind, "ResourceName": name, "ConfigurationKeys": None}]
    return do.quietly(node, "DescribeConfigs", 4, Resources=resources)["Results"][0]["Configs"]


def broker_settings(do):
    """Name, type and default of each, and whether it may be changed. Of those that the server was started with, only that they are there."""
    for row in sorted(described(do, 1, BROKER, "1"), key=lambda row: row["Name"]):
        value = repr(row["Value"]) if row["ConfigSource"] == 5 else "<given>"
        do.lines.append(f"  Name={row['Name']} Value={value} ConfigType={row['ConfigType']} ReadOnly={row['ReadOnly']}")


def group_bounds(do):
    """Each setting of a group with values below, within and above what it takes."""
    for key in sorted(row["Name"] for row in described(do, 1, GROUP, "bounded")):
        for value in ("-1", "0", "3", "20000", "2000000", "__x"):
            change(do, 1, GROUP, "bounded", key, value, ValidateOnly=True)


def unpacked_too_large(do):
    """max.decompressed.message.bytes"""
    do.topic("unpacked", (1, 2, 3), max_decompressed_message_bytes=100)
    for sizes, attributes in (((93,), GZIP), ((94,), GZIP), ((95,), GZIP), ((1, 500, 600), GZIP), ((500,), 0)):
        records = batch([(None, b"x" * size) for size in sizes], attributes=attributes)
        do.note(f"values of {sizes} bytes, attributes {attributes}")
        answer = do.quietly(1, "Produce", 12, Acks=-1, TimeoutMs=5000, TopicData=[{"Name": "unpacked", "PartitionData": [{"Index": 0, "Records": records}]}])
        do.lines += do.render("", answer["Responses"][0]["PartitionResponses"][0], list)


def cordoned(do):
    """A broker whose log directories are cordoned gets no new replicas (KIP-1066)."""
    do.topic("cordon-1", (1, 2), (3, 1))
    own = do.know(do.quietly(3, "DescribeLogDirs", 5, Topics=[])["Results"][0]["LogDir"], "directory of 3")
    key = "cordoned.log.dirs"

    def create(replicas=-1, *ids, ask=do):
        topic = {"Name": "cordon-2", "NumPartitions": -1 if ids else 6, "ReplicationFactor": replicas,
                 "Assignments": [{"PartitionIndex": 0, "BrokerIds": list(ids)}] if ids else []}
        row = do.quietly(1, "CreateTopics", 7, Topics=[topic], validateOnly=True)["Topics"][0]
        if ask:
            do.note(f"a topic on {list(ids) or replicas}: {row['ErrorCode']} {row['ErrorMessage']}")
        return row["ErrorCode"]

    def cordon(node, value, replicas):
        """Until topics can have so many replicas, and no more."""
        change(do, node, BROKER, str(node), key, value)
        do.until(f"{replicas} brokers take replicas", lambda: create(replicas + 1, ask=None) != 0 and (replicas == 0 or create(replicas, ask=None) == 0))

    for value in ("/nowhere", f"*,{own}", "/twice,/twice"):
        change(do, 3, BROKER, "3", key, value, ValidateOnly=True)
    change(do, 3, BROKER, "", key, "*", ValidateOnly=True)
    cordon(3, own, 2)
    for node in (2, 3):
        do(node, "DescribeLogDirs", 5, Topics=[])
    create(3)
    create(-1, 1, 3)
    do.quietly(1, "CreateTopics", 7, Topics=[{"Name": "cordon-3", "NumPartitions": 6, "ReplicationFactor": 2}])
    do.until("it is led", lambda: do.is_led(1, "cordon-3", 6))
    parts = do.quietly(1, "Metadata", 9, Topics=[{"Name": "cordon-3"}])["Topics"][0]["Partitions"]
    do.note(f"a new topic is on {sorted({node for part in parts for node in part['ReplicaNodes']})}")
    do(1, "CreatePartitions", 3, Topics=[{"Name": "cordon-1", "Count": 3, "Assignments": [{"BrokerIds": [3, 2]}]}], TimeoutMs=5000)
    for partition, replicas in ((0, [1, 3]), (1, [1, 3]), (1, [2, 1])):
        do(1, "AlterPartitionReassignments", 0, TimeoutMs=5000, Topics=[{"Name": "cordon-1", "Partitions": [{"PartitionIndex": partition, "Replicas": replicas}]}])
    cordon(2, "*", 1)
    cordon(1, "*", 0)
    create(1)
    for node, value in ((1, None), (2, ""), (3, None)):
        cordon(node, value, node)
    change(do, 2, BROKER, "2", key, None)


SCENARIOS = [group_bounds, unpacked_too_large, cordoned]
