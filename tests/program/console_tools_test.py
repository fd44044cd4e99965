"""Kafka's group, offset and console tools in `play`: against the recordings of four versions, and in failures."""

import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = os.environ["HIGHWATER_PROGRAM"]
RECORDINGS = Path(__file__).resolve().parents[1] / "data/recorded-rules/console-tools"
CLUSTER = ["cluster ids=1,2,3 offsets.topic.num.partitions=1", "topic create t assignment=1:2:3", "advance 1s"]
WRITE = "kafka-console-producer --topic t"
READ = "kafka-console-consumer --topic t"
RESET = "kafka-consumer-groups --reset-offsets --group g"

# Highwater prints no stack traces, and adds advice. docs/tutorials.md lists these differences.
OMITTED = re.compile(
    r"\[status|The consumer rebalance protocol|Use `|Leave the option|WARNING: kafka\.tools|Caused by: |$"
    r"|\[.*\] ERROR (org|java)\.| \((org|kafka)\."
    r"|(org\.apache\.kafka\.common\.errors\.UnknownTopic|java\.(text|time|lang\.Runtime))"
    r"|java\.util\.concurrent\.ExecutionException: .*(GroupId|UnknownTopic)"
)
VARYING = re.compile(r"^\[[\d :,-]+\]|(?<=TopicId: )\S+|(?<=Configs: ).*|(?<=following scenarios: ).*|(?<=these options: ).*")
# The simulation refuses these lines in its own words, or the recording also shows the topics and groups of other versions.
OTHER_WORDS = re.compile(r"IntegerDeserializer|cluster-id|\$B$|T00:00:00 |--list( --state)?$")
# Older tools word these errors differently, and 3.9.1 prints the new offsets without line breaks.
OTHER_FORMS = {
    "4.4.0": r":x |--formatter kafka",
    "4.1.2": r":x |--formatter kafka",
    "3.9.1": r"zz\.|--reset-offsets|nobody --members|topic absent|--group busy --group",
    "2.8.2": r":[x7] |absent --to",
}


def comparable(output):
    """The tools print partitions in hash order."""
    return sorted(VARYING.sub("*", line).rstrip() for line in output.splitlines() if not OMITTED.match(line))


class InPlay(unittest.TestCase):
    maxDiff = None

    def run_play(self, lines, *options):
        with tempfile.TemporaryDirectory() as folder:
            scenario = Path(folder) / "lab.hw"
            scenario.write_text("\n".join(lines) + "\n")
            return subprocess.run([PROGRAM, "play", *options, scenario], capture_output=True, text=True, check=False)

    def answers(self, *lines):
        done = self.run_play(lines, "--json")
        answers = [json.loads(line) for line in done.stdout.splitlines()]
        self.assertEqual(len(answers), len(lines), done.stderr)
        return answers

    def last(self, *lines):
        answer = self.answers(*lines)[-1]
        return answer["output"] if answer["ok"] else "refused: " + answer["output"]


class Recordings(InPlay):
    def compare_version(self, version):
        text = (RECORDINGS / f"{version}.txt").read_text()
        steps = [part.split("\n", 1) for part in re.split(r"(?m)^\$ ", text.split("$ kill controller\n")[0])[1:]]
        setup = [
            f"cluster ids=1 preset={version[:3]} offsets.topic.num.partitions=1 offsets.topic.replication.factor=1",
            "B='--bootstrap-server localhost:9092'",
            "topic create busy",
            "consumer start b group=busy topic=busy",
            "advance 5s",
        ]
        # Kafka ignores a client setting after --property, and the simulation refuses it.
        lines = [line.replace("--property acks=0", "--property parse.key=false") for line, _ in steps]
        answers = self.answers(*setup, *lines)
        for (line, recorded), answer in zip(steps, answers[len(setup) :], strict=True):
            if OTHER_WORDS.search(line) or re.search(OTHER_FORMS[version], line):
                continue
            output = re.sub(r"(?m)^Processed.*", "", answer["output"]) if version == "2.8.2" else answer["output"]
            with self.subTest(line=line):
                self.assertEqual(comparable(recorded), comparable(output))

    def test_4_4(self):
        self.compare_version("4.4.0")

    def test_4_1(self):
        self.compare_version("4.1.2")

    def test_3_9(self):
        self.compare_version("3.9.1")

    def test_2_8(self):
        self.compare_version("2.8.2")

    def test_the_same_tools_fail_without_a_quorum(self):
        for version in "3.9.1", "4.1.2", "4.4.0":
            text = (RECORDINGS / f"{version}.txt").read_text().split("$ kill controller\n")[1]
            steps = [part.split("\n", 1) for part in re.split(r"(?m)^\$ ", text)[1:]]
            setup = [f"cluster ids=1,2,3 combined=3 preset={version[:3]}", "topic create t44 assignment=1", "advance 1s"]
            setup += ["kill broker 2", "kill broker 3"]
            answers = self.answers(*setup, *(line.replace("$B", "") for line, _ in steps))
            for (line, recorded), answer in zip(steps, answers[len(setup) :], strict=True):
                with self.subTest(version=version, line=line):
                    self.assertEqual(recorded.endswith("[status 0]\n"), answer["ok"])
                    self.assertEqual("listPartitionReassignments" in recorded, "listPartitionReassignments" in answer["output"])


class Versions(InPlay):
    def test_describe_works_while_a_controller_is_elected(self):
        lines = ["cluster ids=1,2,3 controllers=3", "topic create t", "kill controller"]
        self.assertIn("Leader", self.last(*lines, "kafka-topics --describe"))

    def test_with_zookeeper_describe_needs_a_controller_or_zookeeper(self):
        lines = ["cluster ids=1,2,3 preset=2.8", "topic create t", "advance 1s", "stop zookeeper"]
        self.assertIn("Leader", self.last(*lines, "kafka-topics --describe"))
        self.assertRegex(self.last(*lines, "kafka-topics --zookeeper z --list"), "^refused: .*ZooKeeper is stopped")
        self.assertRegex(self.last(*lines, "kill broker 1", "kafka-topics --describe"), "^refused: .*would time out")

    def test_a_tool_with_zookeeper_needs_no_broker(self):
        lines = ["cluster ids=1 preset=2.8", "topic create t", "advance 1s", "kill broker 1"]
        self.assertEqual(self.last(*lines, "kafka-topics --zookeeper z --list"), "t")
        self.assertIn("Leader", self.last(*lines, "kafka-topics --zookeeper z --describe"))

    def test_no_tool_answers_while_no_broker_runs(self):
        lines = ["cluster ids=1,2,3 controllers=3", "topic create t", "consumer start c group=g topic=t", "advance 9s"]
        lines += ["consumer stop c", "advance 1s"]
        for tool in (
            "kafka-topics --list",
            "kafka-topics --describe",
            "kafka-get-offsets --topic t",
            "kafka-configs --describe --topic t",
            "kafka-configs --describe --topic t --all",
            "kafka-consumer-groups --list",
            "kafka-consumer-groups --reset-offsets --group g --topic t --to-earliest --dry-run",
            "kafka-reassign-partitions --list",
        ):
            for line in (tool, "sudo " + tool):
                self.assertNotIn("refused", self.last(*lines, line), line)
                stopped = ["kill broker 1", "kill broker 2", "kill broker 3"]
                self.assertRegex(self.last(*lines, *stopped, line), "^refused: .*no broker is running", line)

    def test_own_commands_keep_their_output(self):
        lines = ["cluster ids=1,2,3 preset=2.8", "topic create a_b", "consumer start c group=g topic=a_b", "advance 9s"]
        outputs = [each["output"] for each in self.answers(*lines, "describe a_b", "groups", "groups nobody")]
        self.assertEqual(outputs[1], "Created topic a_b.")
        self.assertRegex(outputs[4], "^Topic:a_b\tPartitionCount:1")
        self.assertRegex(outputs[5], "^GROUP +STATE +#MEMBERS")
        self.assertIn("GroupIdNotFoundException", outputs[6])
        self.assertIn("Leader", self.last("cluster ids=1,2,3 combined=3", "topic create t", "kill all", "describe"))

    def test_the_list_has_one_consumer_group_on_each_line(self):
        lines = [*CLUSTER, *(f"consumer start {name} group={name} topic=t" for name in "ab")]
        lines += ["consumer start s group=s topic=t share=true", "advance 9s"]
        self.assertEqual(self.last(*lines, "kafka-consumer-groups --list"), "a\nb")
        self.assertRegex(
            self.last(*lines, "kafka-consumer-groups --list --state"), r"^GROUP {21}STATE +\na +Stable +\nb +Stable +$"
        )


class Resets(InPlay):
    READ_ALL = (*CLUSTER, f"seq 3 | {WRITE}", f"{READ} --group g --from-beginning")

    def test_a_group_reads_again_only_after_execute(self):
        for mode, records in ("", ""), ("--dry-run", ""), ("--execute", "2\n3"):
            lines = [*self.READ_ALL, f"{RESET} --topic t --shift-by -2 {mode}", f"{READ} --group g 2>/dev/null"]
            self.assertEqual(self.last(*lines), records)

    def test_times_follow_the_virtual_clock(self):
        lines = [*CLUSTER, f"echo a | {WRITE}", "sleep 600", f"echo b | {WRITE}", "sleep 60"]
        for target in "--by-duration PT5M", "--to-datetime 2026-01-01T00:05:00.000":
            self.assertEqual(self.last(*lines, f"{RESET} --topic t {target} --dry-run --export"), "t,0,1")
        self.assertEqual(self.last(*lines, "kafka-get-offsets --time 1767225900000"), "t:0:1")

    def test_the_first_reset_creates_the_offsets_topic(self):
        lines = [*CLUSTER, f"seq 3 | {WRITE}", f"{RESET} --topic t --to-offset 2 --execute"]
        self.assertEqual(self.last(*lines, f"{READ} --group g 2>/dev/null"), "3")

    def test_a_reset_outlasts_a_failover_and_a_restart(self):
        for broker in 1, 2, 3:
            lines = [*self.READ_ALL, f"kill broker {broker}", f"{RESET} --all-topics --to-earliest --execute"]
            lines += [f"start broker {broker}", "sleep 20", "kill all", "start all", "sleep 30", f"{READ} --group g 2>/dev/null"]
            self.assertEqual(self.last(*lines), "1\n2\n3")

    def test_a_reset_that_cannot_be_written_fails(self):
        lines = [*self.READ_ALL, "set topic __consumer_offsets min.insync.replicas=3", "docker stop kafka-3"]
        for line in f"{RESET} --topic t --to-earliest --execute", "kafka-consumer-groups --delete --group g":
            self.assertRegex(self.last(*lines, line), "^refused: The tool timed out.*Cause: .*__consumer_offsets-0")

    def test_an_active_group_is_refused_and_the_others_are_reset(self):
        lines = [*self.READ_ALL, "consumer start c group=busy topic=t", "advance 9s"]
        reset = "kafka-consumer-groups --reset-offsets --all-groups --topic t --to-earliest --execute"
        self.assertRegex(self.last(*lines, reset), r"(?s)^refused: .*'busy' is inactive.*\ng +t +0 +0$")

    def test_a_deleted_group_starts_again(self):
        lines = [*self.READ_ALL, "kafka-consumer-groups --delete --group g"]
        self.assertEqual(self.last(*lines, "kafka-consumer-groups --list"), "")
        self.assertEqual(self.last(*lines, f"{READ} --group g --from-beginning 2>/dev/null"), "1\n2\n3")

    def test_the_stored_forms_keep_their_meaning(self):
        lines = [*CLUSTER, "tool find-coordinator g", "advance 1s", "tool commit g offsets=t:0:7", "advance 1s"]
        self.assertRegex(self.last(*lines, "groups g"), r"g +t +0 +7 ")
        self.assertIn("not found", self.last(*lines, "tool delete-group g", "groups g"))
        for offsets in "t:1:0", "u:0:0", "t:0:-1", "t:0", "t:0:x":
            self.assertRegex(self.last(*lines, f"tool commit g offsets={offsets}"), "^refused: .*TOPIC:N:OFFSET")


class Clients(InPlay):
    KEYED = f"{WRITE} --property parse.key=true --property key.separator=:"

    def test_sync_ends_at_the_first_failure(self):
        lines = [*CLUSTER, "set topic t max.message.bytes=100", "advance 1s", f"printf 'a\\n{'x' * 200}\\nb\\n' | {WRITE} --sync"]
        self.assertEqual(self.last(*lines, "offsets t"), "t:0:1")

    def test_the_next_tool_sees_what_the_leader_alone_acknowledged(self):
        lines = ["cluster ids=1,2,3 preset=2.8", "topic create t assignment=1:2:3", "advance 1s"]
        tools = ["seq 3 | kafka-console-producer --topic t", "kafka-get-offsets --topic t"]
        self.assertEqual(self.last(*lines, *tools), "t:0:3")
        self.assertEqual(self.last(*lines, "pause broker 2", *tools), "t:0:0")

    def test_sync_without_acks_sends_every_record_at_once(self):
        answers = self.answers(*CLUSTER, f"seq 50 | {WRITE} --sync --request-required-acks 0", "sleep 1", "offsets t")
        self.assertEqual(answers[-1]["output"], "t:0:50")
        self.assertLess(answers[-1]["time_us"], 5_000_000)

    def test_an_empty_value_is_not_a_tombstone(self):
        lines = [*CLUSTER, f"printf 'k1\\t\\n' | {WRITE} --property parse.key=true"]
        self.assertEqual(self.last(*lines, f"{READ} --from-beginning --property print.key=true 2>/dev/null"), "k1\t")

    def test_compaction_removes_a_key_after_its_null_marker(self):
        settings = "cleanup.policy=compact segment.ms=1000 delete.retention.ms=1000 min.cleanable.dirty.ratio=0.01"
        lines = [CLUSTER[0], f"topic create t assignment=1:2:3 {settings}"]
        for text in "k:1", "k:NULL", "a:1", "b:1", "c:1":
            lines += [f"echo {text} | {self.KEYED} --property null.marker=NULL", "sleep 60"]
        read = f"{READ} --from-beginning --property print.key=true --property print.value=false 2>/dev/null"
        self.assertEqual(self.last(*lines, read), "a\nb\nc")
        self.assertIn("InvalidRecordException", self.last(*lines, f"echo x | {self.KEYED} --property ignore.error=true"))

    def test_a_performance_test_beyond_an_hour_fails_with_its_counts(self):
        test = "kafka-producer-perf-test --topic t --num-records 5000 --record-size 1 --throughput 1"
        self.assertRegex(self.last(*CLUSTER, test), r"^refused: .* 36\d\d of 5000 records were acknowledged, and 0 failed")
        self.assertRegex(self.last(*CLUSTER, f"timeout 10 {test}"), r"^The producer .* 1\d of 5000 records")

    def test_a_consumer_is_told_why_it_cannot_start(self):
        lines = ["cluster ids=1,2,3 preset=2.8", "topic create t", "docker stop kafka-2", READ]
        self.assertIn("needs 3 replicas (offsets.topic.replication.factor)", self.last(*lines))

    def test_a_refusal_says_what_does_the_job(self):
        for line, advice in [
            (f"echo a | {WRITE} --property acks=1", "belongs after --producer-property"),
            (f"echo a | {WRITE} --producer-property partitioner.class=my.Own", "`produce TOPIC-N`"),
            (f"{READ} --property print.keys=true", "Its properties are print.key, "),
            (f"{READ} --value-deserializer my.Avro", "`record TOPIC-N OFFSET`"),
            (f"{READ} --formatter my.OffsetsMessageFormatter", "--describe --all-groups"),
            (f"echo a | {WRITE} --property 'headers.separator=|'", "Use a plain character"),
            (f"sudo {RESET} --from-file f", "--topic TOPIC:N --to-offset"),
            (f"{RESET} --topic t --to-datetime 2026-01-01T00:00:00", "2026-01-01T00:00:00.000"),
            ("reset-offsets g topic=t", "kafka-consumer-groups --reset-offsets"),
        ]:
            self.assertRegex(self.last(*CLUSTER, line), "(?s)^refused: .*" + re.escape(advice))


if __name__ == "__main__":
    unittest.main()
