"""Kafka's tools in `play` against their recordings, and the clusters of Compose files."""

import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = os.environ["HIGHWATER_PROGRAM"]
RECORDINGS = Path(__file__).resolve().parents[1] / "data/recorded-tools"

# Clocks, checksums, ids and measured speed differ from run to run.
VARYING = re.compile(
    r"^\[[\d :,-]+\]|\d{13}|(?<=crc: )\d+|(?<=producerId: )\d+|(?<=correlation id )\d+|(?<=[Ss]ize: )8\d|(?<=TopicId: )\S+"
    r"|[\d.]+(?= (records/sec|MB/sec|ms ))|(?<=ClusterId: ).*|(?<=HighWatermark: ).*"
    r'|(?<="directoryId": ")[^"]+|\t[\w-]{22}\t\d+ *'
)
# docs/tutorials.md lists these differences.
OMITTED = re.compile(
    r"The consumer rebalance protocol|Clearing \w+-level|joptsimple|This cluster simulates"
    r"|These figures are simulated|The consumer is blocked|$"
)
OMITTED_PARTS = re.compile(r'^(Error occurred|org\.apache\.kafka\.common\.config\.ConfigException): |, "endpoints": \[.*?\]')
OTHER_FORMS = {
    "4.4.0": ("print.epoch", "--list --state"),
    "2.8.2": (
        "--list --state",
        "kafka-get-offsets $B",
        "perf-test $B",
        "metadata-quorum",
        "--topic t --describe --all",
    ),
}


def run(*arguments):
    return subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, text=True, check=False)


def comparable(output):
    lines = [VARYING.sub("*", OMITTED_PARTS.sub("", line)) for line in output.splitlines() if not OMITTED.match(line)]
    # The quorum's leader lists its observers in hash order.
    return sorted(re.split(r"\n|[\[\]]|, (?={)", "\n".join(lines))) if "Observer" in output else lines


class Tools(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.scenario = Path(folder.name) / "lab.hw"

    def play(self, lines):
        self.scenario.write_text("\n".join(lines))
        return [json.loads(line)["output"] for line in run("play", "--json", self.scenario).stdout.splitlines()]

    def test_the_tools_print_what_kafkas_do(self):
        for version, other_forms in OTHER_FORMS.items():
            steps = [part.split("\n", 1) for part in re.split(r"(?m)^\$ ", (RECORDINGS / f"{version}.txt").read_text())[1:]]
            setup = [
                f"cluster ids=1,2,3 preset={version[:3]} offsets.topic.num.partitions=1",
                "B='--bootstrap-server localhost:9092'",
            ]
            for (line, recorded), output in zip(steps, self.play(setup + [line for line, _ in steps])[2:], strict=True):
                if not any(part in line for part in other_forms):
                    with self.subTest(version=version, line=line):
                        self.assertEqual(comparable(recorded), comparable(output))

    def test_compare_varies_the_settings_of_a_lab(self):
        self.play(
            [
                "cluster ids=1,2,3",
                "topic create t replication=3 min.insync.replicas=3",
                "docker stop kafka3",
                "seq 7 | kafka-console-producer --topic t",
            ]
        )
        table = run("compare", self.scenario, "--vary", "acks=1,all").stdout
        heading, *rows = (re.split(" {2,}", line) for line in table.splitlines())
        columns = [heading.index(name) for name in ("acks", "sent", "acknowledged", "acknowledged, lost", "refused")]
        self.assertEqual([" ".join(row[at] for at in columns) for row in rows], ["1 7 7 0 0", "all 7 0 0 7"])

    def imported(self, image, environments):
        compose = self.scenario.with_name("compose.yml")
        text = "services:\n"
        for node, (name, variables) in enumerate(environments.items(), 1):
            text += f"  {name}:\n    image: {image}\n    environment: {json.dumps({'KAFKA_BROKER_ID': node, **variables})}\n"
        compose.write_text(text)
        done = run("import", compose, "--out", self.scenario)
        return done.stdout + done.stderr, self.scenario.read_text().strip()

    def test_the_image_and_zookeeper_decide_the_preset(self):
        zookeeper = {"KAFKA_ZOOKEEPER_CONNECT": "zk:2181"}
        for image, variables, preset in [
            ("apache/kafka:latest", {}, "4.4"),
            ("apache/kafka:4.0.0", {}, "4.1"),
            ("apache/kafka:3.7.0", {}, "3.9"),
            ("confluentinc/cp-kafka:7.3.3", {}, "3.9"),
            ("confluentinc/cp-kafka:8.1.0", {}, "4.1"),
            ("confluentinc/cp-kafka:7.5.0", zookeeper, "2.8"),
            ("wurstmeister/kafka:2.11-0.11.0.3", zookeeper, "0.11"),
            ("wurstmeister/kafka", zookeeper, "2.8"),
            ("registry:5000/kafka:1.0", {}, "4.4"),
        ]:
            self.assertIn(f"preset={preset}", self.imported(image, {"kafka": variables})[1], image)

    def test_two_nodes_behave_as_their_warnings_say(self):
        node = {"KAFKA_PROCESS_ROLES": "broker,controller", "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@east:9093,2@west:9093"}
        report, cluster = self.imported("apache/kafka", {"east": node, "west": node})
        self.assertIn("2 voters", report)
        self.assertIn("__consumer_offsets cannot be created", report)
        outputs = self.play(
            [cluster, "kafka-console-consumer --topic t", "docker kill west", "sleep 9; kafka-metadata-quorum describe --status"]
        )
        self.assertIn("blocked: __consumer_offsets", outputs[1])
        self.assertIn("kill broker 2 (west)", outputs[2])
        self.assertIn("no leader", outputs[3])

    def test_the_quorum_tool_has_the_format_of_the_image(self):
        lines = [f"kafka-metadata-quorum describe --{option}" for option in ("status", "replication")]
        node = {"KAFKA_PROCESS_ROLES": "broker,controller", "KAFKA_CONTROLLER_QUORUM_VOTERS": "1@a:9093,2@b:9093"}
        old, new = (
            self.play([self.imported(f"apache/kafka:{tag}", {"a": node, "b": node})[1], *lines]) for tag in ("3.8.1", "3.9.1")
        )
        self.assertRegex(old[1], r"CurrentVoters: +\[\d,\d\]")
        self.assertRegex(old[2], r"NodeId\s+LogEndOffset")
        self.assertRegex(new[1], r'CurrentVoters: +\[{"id": \d')
        self.assertRegex(new[2], r"NodeId\s+DirectoryId\s+LogEndOffset")

    def test_play_says_how_to_use_a_compose_file(self):
        self.imported("apache/kafka", {"a": {}})
        self.assertRegex(run("play", self.scenario.with_name("compose.yml")).stderr, r"^[^\n]*import .* --out lab.hw[^\n]*\n$")

    def why_without_quorum(self, options):
        lines = [
            "cluster ids=1,2,3 voters=1,2,3",
            "topic create t assignment=2:3 min.insync.replicas=2",
            "advance 2s",
            "stop broker 3",
        ]
        lines += ["advance 5s", "stop broker 1", "advance 5s", f"echo a | kafka-console-producer --topic t {options}"]
        return self.play([*lines, "why error console-producer"])[-1]

    def test_one_start_restores_both_the_quorum_and_min_isr(self):
        self.assertRegex(self.why_without_quorum("--producer-property enable.idempotence=false"), "Run: start broker 3")

    def test_an_idempotent_producer_needs_a_controller_for_its_id(self):
        self.assertRegex(self.why_without_quorum(""), "(?s)a producer id.*Run: start broker 3")

    def test_one_replica_for_offsets_is_a_warning_only_with_several_brokers(self):
        node = {"KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR": 1}
        self.assertIn("factor is 1", self.imported("apache/kafka", {"a": node, "b": node})[0])
        self.assertNotIn("warning", self.imported("apache/kafka", {"a": node})[0])

    def test_the_scenario_has_the_min_isr_of_the_controller(self):
        nodes = {"c": {"KAFKA_PROCESS_ROLES": "controller"}, "b": {"KAFKA_PROCESS_ROLES": "broker", "KAFKA_MIN_INSYNC_REPLICAS": 2}}
        for tag, is_overridden in ("4.1.0", True), ("3.9.0", False):
            report, cluster = self.imported(f"apache/kafka:{tag}", nodes)
            self.assertEqual("Kafka takes it from controller" in report, is_overridden)
            self.assertEqual("min.insync.replicas=2" not in cluster, is_overridden)


if __name__ == "__main__":
    unittest.main()
