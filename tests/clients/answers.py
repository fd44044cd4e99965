"""Whole answers, field by field: the same requests to Apache Kafka and to Highwater. A suite of run.py; by itself:

answers.py [4.1] [NAME ...]          the named scenarios (all), with all differences
answers.py [4.1] record [NAME ...]   asks Apache Kafka again, of that version in KAFKA_LIBS

Without a version it is the newest, 4.4. What Kafka 4.1.2 and 4.4.0 answered is kept in ../data/recorded-rules/answers and answers-4.4, so a
comparison needs no Java. Free are ids, times, addresses and the order of lists that Kafka keeps in hash maps; differences that are known
stand in KNOWN, each with its reason.
"""

import difflib
import os
import pathlib
import re
import sys
import time

import ask_admin
import ask_assignments
import ask_compaction
import ask_data
import ask_dead_letters
import ask_every
import ask_groups
import ask_newest
import ask_odd
import ask_settings
import ask_share_states
import ask_shares
import ask_streams
import ask_transactions
from serve import Serve, ServeError
from wire import APIS, NO_ID, Closed, Connection, batches

HERE = pathlib.Path(__file__).resolve().parent
RULES = HERE.parent / "data" / "recorded-rules"
RECORDED = {"4.1": RULES / "answers", "4.4": RULES / "answers-4.4"}
NEWEST = "4.4"
SETTINGS = ("broker.session.timeout.ms=3000", "broker.heartbeat.interval.ms=500", "group.initial.rebalance.delay.ms=0",
            "offsets.topic.num.partitions=3", "transaction.state.log.num.partitions=3", "auto.create.topics.enable=false")
PARTS = (ask_data, ask_groups, ask_transactions, ask_admin, ask_compaction, ask_newest, ask_odd, ask_every, ask_streams, ask_shares, ask_assignments,
         ask_dead_letters, ask_share_states, ask_settings)
# The defaults are asked for before any other scenario changes one.
SCENARIOS = [ask_settings.broker_settings] + [scenario for part in PARTS for scenario in part.SCENARIOS]
UUID = re.compile(r"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}")
SHORT_ID = re.compile(r"(?<![\w-])(?=[\w-]*\d)(?=[\w-]*[A-Z])[\w-]{22}(?![\w-])")
NOW = re.compile(r"\b1[78]\d{11}\b|-92\d{17}\b")
# Answers with records are in the order asked for; other lists come out of hash maps.
ORDERED = ("Produce", "Fetch")
NAMELESS = "Kafka's clients refuse the empty name themselves, with the words that are used here"
NOT_SERVED = re.findall(r"^\| \w+ \| (\d+) \|", (HERE.parents[1] / "core/protocol/SKIPPED.md").read_text(), re.MULTILINE)
# scenario, or one of an age: (pattern of the lines that are left out on both sides, why)
KNOWN = {
    "topics_made": [(r"ErrorMessage=(Topic name is invalid: the empty|The given topic name '')", NAMELESS)],
    "settings_described": [(r"ErrorMessage=(Topic name is invalid: the empty|The given topic name '')", NAMELESS)],
    "consumer_groups": [(r"is not a valid regular expression", "another library of regular expressions words it")],
    "4.4 groups_upgraded": [(r"TargetAssignment.TopicPartitions\[|MemberAssignment=00", "which of three members gets the fourth partition goes by a hash map of random ids")],
    "reversed_share_batch": [(r"ErrorCode=-1 ErrorMessage=Unable to write share group state", "Kafka's message is that of a NullPointerException")],
    "streams_joined": [(r"Internal topics are missing", "in the order of a hash map")],
    "broker_settings": [
        (r"Name=(sasl|ssl|security|delegation|authorizer|principal|listener\.security|connection\.failed|connections\.max\.reauth)\.",
         "logins and TLS are options of `serve`, and there are no ACLs"),
        (r"Name=(\S*quota\.|max\.connection)", "no quotas: core/protocol/SKIPPED.md"),
        (r"Name=(remote\.|follower\.fetch\.last\.tiered)", "no tiered storage"),
        (r"Name=(\S+\.(policy\.class\.name|plugin\.class) |config\.providers|(kafka\.)?metrics?\.|telemetry)", "no plugins and no JMX"),
        (r"Name=(process\.roles|controller\.listener\.names|controller\.quorum\.(voters|bootstrap\.servers)) ", "controllers have no listeners"),
        (r"Name=(highwater\.|(offsets\.topic|transaction\.state\.log|share\.coordinator\.state\.topic)\.(replication\.factor|min\.isr))",
         "only one of the two servers is started with them")],
    "strangers": [(rf"ApiKey=({'|'.join(NOT_SERVED)}) M", "APIs that are not served: core/protocol/SKIPPED.md")],
}
# Only whether there is one is told, not which.
FREE = {"Documentation", "SessionId", "ClusterId", "LogDir", "TotalBytes", "UsableBytes", "FinalizedFeaturesEpoch", "ControllerId"}


def newest_served():
    """age: {API: its newest version; -1: not served}"""
    lines = [line.split() for line in (RULES / "api-versions.txt").read_text().splitlines() if not line.startswith("#")]
    return {age: {row[1]: int(row[lines[0].index(age)].split("-")[-1].replace("none", "-1")) for row in lines[1:]} for age in RECORDED}


SERVED = newest_served()


class Asker:
    """Sends requests to the brokers of one server and keeps what they answered as comparable lines."""

    def __init__(self, server, age=NEWEST):
        self.server, self.lines, self.connections = server, [], {}
        self.age = age
        self.names, self.numbers = {}, {}  # what differs from run to run, and what it is called instead
        self.numbers.update({("Port", port): f"<port of {node}>" for node, port in server.ports.items()})

    def connection(self, node):
        if node not in self.connections:
            self.connections[node] = Connection(self.server.ports[node])
        return self.connections[node]

    def quietly(self, node, api, version, **values):
        """The answer without a note of it; None if the broker closed the connection instead."""
        connection = self.connection(node)
        try:
            return connection.ask(api, version, values)
        except Closed:
            connection.close()
            del self.connections[node]
            return None

    def __call__(self, node, api, version, only=None, **values):
        """Asks and notes the question and the whole answer. only: the versions' answers are the same but for that field."""
        self.lines.append(f"> {api} v{version} {self.normal(self.short(values))}".rstrip())
        answer = self.quietly(node, api, version, **values)
        if answer is None:
            self.lines.append("  the connection was closed")
        else:
            self.lines += self.render("", answer if only is None else {only: answer[only]}, list if api in ORDERED else sorted)
        return answer

    def versions(self, api):
        """Those that Kafka of that age serves, as far as they are described here. The table has only those that changed."""
        first, last = APIS[api].versions
        return range(first, min(last, SERVED[self.age].get(api, last)) + 1)

    def note(self, text):
        self.lines.append(f"# {text}")

    def until(self, what, condition, seconds=20):
        end = time.monotonic() + seconds
        while not condition() and time.monotonic() < end:
            time.sleep(0.05)
        if not condition():
            self.note(f"never came true: {what}")

    def know(self, value, name):
        """An id that differs from run to run is called by that name from now on."""
        if value and value != NO_ID:
            self.names[str(value)] = f"<{name}>"
        return value

    def producer(self, node, name=None):
        """A producer's id and epoch, once there is one; the id is called <producer NAME> from now on."""
        found = {}

        def there():
            found.update(self.quietly(node, "InitProducerId", 4, TransactionalId=name, TransactionTimeoutMs=60000))
            return found["ErrorCode"] == 0

        self.until(f"there is a producer {name}", there)
        self.numbers["ProducerId", found["ProducerId"]] = f"<producer {name}>"
        return {"ProducerId": found["ProducerId"], "ProducerEpoch": found["ProducerEpoch"]}

    def topic(self, name, *assignment, **settings):
        """Creates a topic (one list of brokers for each partition), waits until every broker leads its own, and returns its id."""
        parts = [{"PartitionIndex": i, "BrokerIds": list(ids)} for i, ids in enumerate(assignment)]
        configs = [{"Name": key.replace("_", "."), "Value": str(value)} for key, value in settings.items()]
        wanted = {"Name": name, "NumPartitions": -1, "ReplicationFactor": -1, "Assignments": parts, "Configs": configs}
        answer = self.quietly(1, "CreateTopics", 7, Topics=[wanted])["Topics"][0]
        assert answer["ErrorCode"] == 0, answer
        self.until(f"{name} is led", lambda: all(self.is_led(node, name, len(parts)) for node in self.server.ports))
        return self.know(answer["TopicId"], f"id of {name}")

    def is_led(self, node, name, partitions):
        found = self.quietly(node, "Metadata", 9, Topics=[{"Name": name}], AllowAutoTopicCreation=False)["Topics"][0]["Partitions"]
        if len(found) != partitions or any(p["ErrorCode"] != 0 for p in found):
            return False
        mine = [{"PartitionIndex": p["PartitionIndex"], "Timestamp": -1} for p in found if p["LeaderId"] == node]
        if not mine:
            return True
        said = self.quietly(node, "ListOffsets", 5, ReplicaId=-1, Topics=[{"Name": name, "Partitions": mine}])
        return all(p["ErrorCode"] == 0 for p in said["Topics"][0]["Partitions"])

    def coordinator(self, key, key_type=0):
        """The broker that keeps the group or the transactional id, once it does."""
        found = []

        def there():
            found[:] = self.quietly(1, "FindCoordinator", 4, KeyType=key_type, CoordinatorKeys=[key])["Coordinators"]
            return found[0]["ErrorCode"] == 0

        self.until(f"{key} has a coordinator", there)
        return found[0]["NodeId"]

    def normal(self, text):
        for value, name in sorted(self.names.items(), key=lambda item: -len(item[0])):
            text = text.replace(value, name)
        return NOW.sub("<time>", SHORT_ID.sub("<id>", UUID.sub("<uuid>", text)))

    def short(self, values, field=""):
        """A request as a person would write it."""
        if isinstance(values, dict):
            return "{" + ", ".join(f"{name}: {self.short(value, name)}" for name, value in values.items()) + "}"
        if isinstance(values, list):
            return "[" + ", ".join(self.short(value) for value in values) + "]"
        if isinstance(values, bytes):
            return f"<{len(values)} bytes>"
        text = self.numbers.get((field.removeprefix("V3AndBelow"), values)) or str(values)
        return text if len(text) < 60 else f"{text[:10]}...({len(text)} characters)"

    def scalar(self, name, value):
        if not isinstance(value, list) and (name, value) in self.numbers:
            return f"{name}={self.numbers[name, value]}"
        if name == "Records" and value:
            value = batches(value)
        if isinstance(value, bytes):
            value = value.hex() if len(value) < 200 else f"{len(value)} bytes"
        if name in FREE and value not in (0, -1, "", None):
            return f"{name}=<some>"
        if isinstance(value, str) and len(value) > 2000:
            value = f"{value[:40]}...({len(value)} characters)...{value[-40:]}"
        return f"{name}={self.normal(str(value)) if value != '' else repr('')}"

    def render(self, path, values, order):
        """One line with the plain fields of a struct, then its structs."""
        plain, below = [], []
        for name, value in values.items():
            if isinstance(value, dict):
                below += self.render(f"{path}{name}.", value, order)
            elif isinstance(value, list) and value and isinstance(value[0], dict):
                below += [line for part in order(self.render(f"{path}{name}[]. ", item, order) for item in value) for line in part]
            else:
                plain.append(self.scalar(name, value))
        return [f"  {path}{' '.join(plain)}".rstrip()] + below


def ask_all(scenarios, command, age=NEWEST):
    """What each scenario's lines are on that server."""
    out = {}
    with Serve(settings=SETTINGS, command=command, preset=age) as server:
        for scenario in scenarios:
            do = Asker(server, age)
            try:
                scenario(do)
            except (AssertionError, ServeError, KeyError, IndexError, TypeError, OSError) as error:
                do.note(f"ended by {type(error).__name__}: {error}")
            for connection in do.connections.values():
                connection.close()
            out[scenario.__name__] = do.lines
    return out


def differences(name, found, age=NEWEST):
    """Where the lines are not those of Kafka, as a unified diff."""
    wanted = (RECORDED[age] / f"{name}.txt").read_text(encoding="utf-8").splitlines()
    known = [re.compile(pattern) for pattern, _ in KNOWN.get(name, []) + KNOWN.get(f"{age} {name}", [])]
    wanted, found = ([line for line in lines if not any(pattern.search(line) for pattern in known)] for lines in (wanted, found))
    return list(difflib.unified_diff(wanted, found, "Apache Kafka", "Highwater", lineterm="", n=3))


def recorded(age):
    """The scenarios that Kafka of that age was asked."""
    return [scenario for scenario in SCENARIOS if (RECORDED[age] / f"{scenario.__name__}.txt").exists()]


def run(suite):
    """As a suite of run.py: a case for each scenario."""
    for age in RECORDED:
        for name, lines in ask_all(recorded(age), None, age).items():
            with suite.case(f"{age}: {name.replace('_', ' ')}"):
                difference = differences(name, lines, age)
                assert not difference, "\n".join(difference)


def main(words):
    age = words[0] if words and words[0] in RECORDED else NEWEST
    words = words[1:] if words[:1] == [age] else words
    recording = words[:1] == ["record"]
    words = words[1:] if recording else words
    scenarios = [scenario for scenario in (SCENARIOS if recording else recorded(age))
                 if not words or any(word in scenario.__name__ for word in words)]
    if not scenarios:
        print("There is no such scenario; there are", ", ".join(scenario.__name__ for scenario in SCENARIOS), file=sys.stderr)
        return 2
    if recording:
        RECORDED[age].mkdir(parents=True, exist_ok=True)
        for name, lines in ask_all(scenarios, str(HERE / "kafka_serve.py"), age).items():
            (RECORDED[age] / f"{name}.txt").write_text("\n".join(lines) + "\n")
            print(f"recorded {name}: {len(lines)} lines")
        return 0
    found = ask_all(scenarios, os.environ.get("HIGHWATER_SERVE"), age)
    failed = 0
    for name, lines in found.items():
        difference = differences(name, lines, age)
        failed += bool(difference)
        print(f"{'DIFFERENT' if difference else 'equal    '} {name.replace('_', ' ')}: {len(lines)} lines", flush=True)
        print("".join(f"  {line}\n" for line in difference), end="", flush=True)
    lines = [line for some in found.values() for line in some]
    asked = [tuple(line.split()[1:3]) for line in lines if line.startswith("> ")]
    fields = sum(len(re.findall(r"\b[A-Z]\w*=", line)) for line in lines if line.startswith("  "))
    print(f"{len(asked)} requests of {len({api for api, _ in asked})} APIs in {len(set(asked))} versions, {fields} fields of answers")
    print(f"{len(found) - failed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
