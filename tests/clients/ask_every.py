"""Questions of answers.py to every API in every version, made from the schema: nothing filled in, null wherever it may be, odd values.
`do` is its Asker."""

import uuid

from wire import APIS, batch, default, within

ABSENT = str(uuid.UUID(int=7))
# Field by field what must not be odd: a request that waits says nothing but that it waited.
FIXED = {"Acks": -1, "TimeoutMs": 5000, "timeoutMs": 5000, "MaxWaitMs": 0, "AllowAutoTopicCreation": False, "TransactionTimeoutMs": 60000}
# The answer speaks of all that there is, or of a number that nobody else gets: only whether it is an error is compared.
ONLY_ERRORS = {"ListGroups", "ListTransactions", "InitProducerId", "ApiVersions", "ListConfigResources"}
TRANSACTIONS = {"AddPartitionsToTxn", "AddOffsetsToTxn", "EndTxn", "InitProducerId", "DescribeTransactions"}
ODD = {"bool": True, "string": "odd", "uuid": ABSENT, "bytes": b"\1"}


def named(fields, message, version, value_of):
    """The values of those fields that the version has; value_of says what one holds, and None that it is left as it is."""
    out = {}
    for field in fields:
        if not within(field.versions, version):
            continue
        if field.name in FIXED:
            out[field.name] = FIXED[field.name]
            continue
        found = value_of(field, lambda f=field: named(f.fields if f.fields is not None else message.structs[f.type], message, version, value_of))
        if found is not Ellipsis:
            out[field.name] = found
    return out


def nulls(version):
    def value_of(field, below):
        if within(field.null, version):
            return None
        return below() if field.is_struct and not field.array else default(field) if not field.is_struct else ...
    return value_of


def odd(number):
    """Everything has a value: each list one element, each number that one."""
    def value_of(field, below):
        if field.type == "uint16" and number < 0:
            return 65535
        value = below() if field.is_struct else batch([(b"k", b"v")], time_ms=1_700_000_000_000) if field.type == "records" else ODD.get(
            field.type, number)
        return [value] if field.array else value
    return value_of


def says_nothing(name, version, values):
    """Questions about all that there is, which depends on what was asked before; and one that Kafka never answers."""
    if name in ("Metadata", "DescribeLogDirs", "DescribeTopicPartitions"):
        return not values.get("Topics")
    if name == "OffsetFetch":
        return values.get("Topics", ()) is None
    if name == "AddPartitionsToTxn":
        return version >= 4 and not values.get("Transactions")
    return name == "ElectLeaders" and values.get("TopicPartitions") is None


def ask_every(do, value_of_version, group, apis=None):
    do.producer(1)
    nodes = {kind: do.coordinator(group, kind) for kind in (0, 1)} if group else dict.fromkeys((0, 1), leader_of_first(do))
    do.until("the groups are read", lambda: do.quietly(nodes[0], "OffsetFetch", 5, GroupId=group, Topics=[])["ErrorCode"] == 0)
    if group:
        do.producer(nodes[1], group)
    for name, api in sorted((apis or APIS).items(), key=lambda item: item[1].key):
        for version in do.versions(name):
            values = named(api.request.fields, api.request, version, value_of_version(version))
            if says_nothing(name, version, values):
                continue
            node = nodes[name in TRANSACTIONS]
            if name == "FindCoordinator" and version < 4 and (version == 0 or not values.get("KeyType")):
                continue  # which broker it is depends on where the partitions were placed
            if name in ONLY_ERRORS:
                answer = do.quietly(node, name, version, **values)
                if name == "InitProducerId":
                    do.numbers["ProducerId", answer["ProducerId"]] = "<a producer>"
                do.note(f"{name} v{version}: " + (f"error {answer['ErrorCode']}" if answer else "the connection was closed"))
            else:
                do(node, name, version, **values)


def leader_of_first(do):
    """The broker that keeps the group without a name."""
    do.coordinator("anything")
    topics = do.quietly(1, "Metadata", 9, Topics=[{"Name": "__consumer_offsets"}], AllowAutoTopicCreation=False)["Topics"]
    return next(part["LeaderId"] for part in topics[0]["Partitions"] if part["PartitionIndex"] == 0)


def nothing_filled_in(do):
    ask_every(do, lambda _: lambda field, below: ..., "")


def null_wherever_it_may_be(do):
    ask_every(do, nulls, "")


def odd_values(do, apis=None):
    for number in (7, -1):
        do.note(f"every number is {number}")
        ask_every(do, lambda _, n=number: odd(n), "odd", apis)


SCENARIOS = [nothing_filled_in, null_wherever_it_may_be, odd_values]
