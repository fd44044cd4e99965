"""`highwater replay` claims nothing that its input cannot show, contradicts no line of it, and quotes the causes of failures."""

import json
import re
import unittest

from replay_coverage_test import LogCase, cluster, created, dump, fencing, follows, leads, line, periods, said, start, stop
from replay_known_lines import FAILURE, FULL, LOCKED_OUT, LOG_LINES, OFFLINE, RECORDS, TRUNCATION, UNCLEAN, UNDER_MIN_ISR
from replay_test import TESTS, dump_lines, run, texts

READERS = TESTS.parent / "core" / "replay"
# How a summary denies each finding, how it calls it unknown, and how it reports it.
WORDS = {
    FAILURE: ("No broker failed", "Whether a broker failed", None),
    OFFLINE: ("No partition was offline", "Whether a partition was offline", r"\d was offline"),
    UNDER_MIN_ISR: ("No partition was under min ISR", "Whether a partition was under min ISR", r"\d was under min ISR"),
    UNCLEAN: ("No election was unclean", "Whether an election was unclean", "in an unclean election"),
    TRUNCATION: ("No replica truncated", "Truncations are unknown", "truncated offset"),
}
# The whole life of a healthy broker until 09:00:10.
HEALTHY = (
    line(0, "Registered kafka:type=kafka.Log4jController MBean")
    + line(1, "KafkaConfig values: \n\tbroker.id = 1\n\tmin.insync.replicas = 1\n")
    + line(2, "[KafkaServer id=1] started")
    + "".join(line(10, f"Created log for partition orders-{number} in /d with properties {{}}") for number in range(8))
    + "".join(leads(10, broker=1, partition=f"orders-{number}") for number in range(8))
)
DISK_ERROR = line(100, "Error while writing to checkpoint file /d/x", "ERROR", "kafka.server.LogDirFailureChannel") + f"{FULL}\n"
DIR_STOPPED = line(100.1, "[ReplicaManager broker=1] Stopping serving replicas in dir /d", "WARN")
HALT = line(100.2, "Shutdown broker because all log dirs in /d have failed", "ERROR")


def all_said(replay):
    return "\n".join(each["text"] for each in replay["summary"])


class SingleLines(LogCase):
    def check_alone(self, content, shows, told="", cause=""):
        _, out, _ = run("replay", "--json", self.write("a.log", content))
        replay = json.loads(out)
        summary = all_said(replay)
        self.assertNotRegex(summary, "layout is not read|has an invalid value|is not a metadata log")
        # One line says nothing about the other brokers and partitions, so it rules nothing out.
        self.assertNotRegex(summary, r"(?m)^No (?!log mentions)|^All |had not been committed")
        self.assertIn(told, summary + "".join(event["text"] for event in replay["events"]))
        self.assertEqual(set(re.findall(r'Cause: "(.*)"', summary)), {cause} - {""})
        for finding, (_, unknown, reported) in WORDS.items():
            if finding in shows:
                self.assertNotIn(unknown, summary)
            if reported:
                self.assertEqual(bool(re.search(reported, summary)), finding in shows, finding)
        if UNCLEAN not in shows:
            elected = [state for state in replay["states"] if state["leader"] != -1 and state["leader_epoch"] != 0]
            self.assertEqual([state for state in elected if state["unclean"] is not None], [])

    def test_every_known_line_as_the_whole_input(self):
        for sample in LOG_LINES:
            with self.subTest(sample.text):
                self.check_alone(sample.at("09:05:00"), sample.shows, sample.told, sample.cause)
        for kind, fields, shows in RECORDS:
            with self.subTest(kind, fields=fields):
                self.check_alone(dump_lines(500, [(kind, fields)]), shows)
        for leader, shows in (("1", ()), ("none", (OFFLINE,))):
            with self.subTest("kafka-topics --describe", leader=leader):
                self.check_alone(f"\tTopic: orders\tPartition: 0\tLeader: {leader}\tReplicas: 1,2\tIsr: 1\n", shows)

    def test_every_phrase_of_the_readers_is_in_a_sample(self):
        samples = "".join(sample.at("09:05:00") for sample in LOG_LINES)
        for name in ("node_lines.cpp", "partition_lines.cpp", "read_broker_log.cpp"):
            source = re.sub(r"(?m)^\s*(//|#include).*", "", (READERS / name).read_text())
            literals = re.findall(r'"((?:[^"\\\n]|\\.)*)"(_msg)?', source)
            # A literal with an escape is a set of characters.
            phrases = {text for text, is_message in literals if not is_message and "\\" not in text}
            self.assertGreater(len(phrases), 30)
            self.assertEqual({phrase for phrase in phrases if phrase not in samples}, set(), name)
        types = set(re.findall(r'"(\w+_RECORD)"', (READERS / "metadata_sink.h").read_text()))
        self.assertEqual(types, {kind for kind, _, _ in RECORDS})

    def test_a_healthy_log_does_not_overrule_a_line(self):
        healthy = all_said(self.of(HEALTHY))
        self.assertEqual([denial for denial, _, _ in WORDS.values() if denial not in healthy], [])
        for sample in (each for each in LOG_LINES if each.shows and each != LOCKED_OUT):
            with self.subTest(sample.text):
                summary = all_said(self.of(HEALTHY + sample.at("09:20:00")))
                self.assertEqual([finding for finding in sample.shows if WORDS[finding][0] in summary], [])
                self.assertIn(sample.cause, summary)

    def test_an_error_of_the_jvm_is_reported_and_not_denied(self):
        error = "java.lang.OutOfMemoryError: Java heap space"
        for lines in (
            line(100, "[KafkaApi-1] Unexpected error handling request", "ERROR") + f"{error}\n",
            line(100, f"Uncaught exception in thread 'a': {error}", "ERROR"),
            line(100, "Rolled a segment") + f"Terminating due to {error}\n",
        ):
            for before in ("", HEALTHY):
                summary = all_said(self.of(before + lines))
                self.assertRegex(summary, r"logged java.lang.OutOfMemoryError in 1 line, first at .*:\d+")
                self.assertNotRegex(summary, "No broker failed|Nothing about brokers")


class Excerpts(LogCase):
    SHRINK = line(1, "[Partition orders-7 broker=1] Shrinking ISR from 1,2,3 to 1. Leader: (highWatermark: 5)") + line(
        1.03, "[Partition orders-7 broker=1] ISR updated to 1 (under-min-isr) and version updated to 9"
    )

    def test_a_shrink_below_min_isr(self):
        replay = self.of(self.SHRINK)
        self.assertIn("Brokers 2,3 fell behind and left the ISR of orders-7.", texts(replay, "story"))
        self.assertIn("orders-7 was under min ISR for an unknown time.", texts(replay, "availability"))
        self.assertEqual(
            [event["text"] for event in replay["events"] if event["kind"] == "isr_shrunk"], ["orders-7: ISR 1,2,3 → 1"]
        )
        self.assertNotRegex(all_said(replay), r"(?m)^No ")

    def test_an_expansion_ends_the_time_under_min_isr(self):
        back = line(41, "[Partition orders-7 broker=1] ISR updated to 1,2  and version updated to 10")
        self.assertEqual(periods(self.of(self.SHRINK + back), "under_min_isr"), [(1, 41)])

    def test_without_a_start_other_partitions_may_exist(self):
        replay = self.of(HEALTHY[HEALTHY.index("[2024-03-04 09:00:02") :])
        self.assertNotRegex(all_said(replay), r"(?m)^No ")
        self.assertIn("there may be partitions that no line mentions", all_said(replay))

    def test_a_topic_that_is_created_again_was_not_offline_meanwhile(self):
        removal = "[Controller id=0 epoch=1] Partition parcels-0 state changed to (Leader:-1,ISR:0,LeaderEpoch:1,ZkVersion:1)"
        again = "[Controller id=0 epoch=1] Changed partition parcels-0 state from NonExistentPartition with assigned replicas 0"
        replay = self.of(created(0) + line(100, removal) + line(500, again) + leads(500.1))
        self.assertEqual((periods(replay, "offline"), periods(replay, "unknown")[-1][1]), ([], 500))

    def test_a_halt_counts_although_the_metadata_log_ends_before_its_fencing(self):
        idle = [(2 + tick / 2, "NO_OP", {}) for tick in range(200)]
        replay = self.of(dump(*cluster([1]), *idle), line(90, "[GroupCoordinator 1]: Stabilized") + HALT)
        self.assertEqual(texts(replay, "first_failure")[0], "Broker 1 halted (a log directory failed).")


class HighWatermarks(LogCase):
    SHRINK = line(1, "[Partition parcels-0 broker=1] Shrinking ISR from 1,2,3 to 1. Leader: (highWatermark: 500, endOffset: 520).")
    SHRUNK = line(1.1, "[Partition parcels-0 broker=1] ISR updated to 1  and version updated to 5")

    @staticmethod
    def truncation(second, offset, broker=1):
        fetcher = f"[ReplicaFetcher replicaId={broker}, leaderId=3, fetcherId=0]"
        return line(
            second, f"{fetcher} Truncating partition parcels-0 with TruncationState(offset={offset}, completed=true)"
        ) + line(second, f"[UnifiedLog partition=parcels-0, dir=/d] Truncating to offset {offset}")

    def lost(self, log):
        return [(each["first_offset"], each["committed_end_offset"]) for each in self.of(log)["truncations"]]

    def test_a_logged_high_watermark_judges_a_later_truncation(self):
        for name, log in {
            "a proposal": self.SHRINK + self.truncation(180, 480),
            "a shrink": self.SHRINK + self.SHRUNK + self.truncation(180, 480),
            "an older checkpoint": self.SHRINK + follows(179, 4, 1, 3, offset=520) + self.truncation(180, 480),
            "another member of the ISR": leads(0, 0, 1, "1,2,3")
            + follows(0, 0, 2, 1)
            + self.SHRINK
            + self.truncation(180, 480, broker=2),
            "the start of a leader": leads(1, 2, 1, "1,2", offset=500) + self.truncation(180, 480),
        }.items():
            with self.subTest(name):
                self.assertEqual(self.lost(log), [(480, 500)])
                self.assertIn("Committed records were lost in parcels-0", said(self.of(log), "story"))

    def test_it_says_nothing_about_other_records(self):
        self.assertEqual(self.lost(self.SHRINK + self.truncation(180, 500)), [(500, 500)])
        # No shared event shows that the clock of broker 2 agrees, so it may have truncated earlier.
        self.assertEqual(self.lost(self.SHRINK + self.truncation(180, 480, broker=2)), [(480, 480)])
        self.assertEqual(self.lost(self.SHRINK + self.truncation(180, 480) + self.truncation(300, 490)), [(480, 500), (490, 490)])
        self.assertEqual(self.lost(self.SHRINK + follows(179, 4, 1, 3, offset=490) + self.truncation(180, 480)), [(480, 480)])


class Leaders(LogCase):
    def kinds(self, log):
        return [event["kind"] for event in self.of(log)["events"] if ": leader " in event["text"]]

    def test_a_leader_that_only_becomes_known_is_no_new_leader(self):
        first = leads(0, 4, 1, "1,2", offset=9)
        self.assertEqual(self.kinds(first), ["topic_changed"])
        self.assertEqual(self.kinds(first + leads(500, 9, 1, "1,2", offset=9)), ["topic_changed", "topic_changed"])
        self.assertEqual(self.kinds(first + leads(500, 9, 2, "1,2", offset=9)), ["topic_changed", "leader_changed"])


class MissingLines(LogCase):
    def test_a_filtered_log_gives_no_all_clear(self):
        kept = "".join(each for each in HEALTHY.splitlines(keepends=True) if re.search("Registered|started|orders", each))
        summary = all_said(self.of(kept))
        self.assertNotRegex(summary, r"(?m)^No ")
        self.assertIn("the server.log of broker 1 may be filtered", summary)

    def rotated(self, earlier, later):
        return self.replay(self.write("logs/server.log.2024-03-04-09", earlier), self.write("logs/server.log", later))

    def test_hours_between_rotated_files_are_unknown(self):
        def later(second):
            return line(second, "[GroupCoordinator 1]: Stabilized")

        self.assertIn("No partition was offline", all_said(self.rotated(HEALTHY, later(3600))))
        self.assertIn("No partition was offline", all_said(self.of(HEALTHY + later(9000))))
        self.assertNotRegex(all_said(self.rotated(HEALTHY, later(9000))), r"(?m)^No ")

    def test_a_broker_that_is_down_for_hours_leaves_no_gap(self):
        earlier, later = start(0) + created(10) + stop(100), start(9000) + leads(9003, 1)
        self.assertEqual(periods(self.rotated(earlier, later), "offline"), periods(self.of(earlier + later), "offline"))
        self.assertEqual(len(periods(self.rotated(earlier, later), "offline")), 1)

    def test_a_fencing_without_a_logged_cause_is_not_called_a_crash(self):
        summary = all_said(self.of(dump(*cluster([1, 2]), fencing(5, 2))))
        self.assertIn("Broker 2 was fenced.", summary)
        self.assertNotIn("crash", summary)

    def test_a_partition_whose_log_is_deleted_is_unknown(self):
        deleted = line(100, "Log for partition parcels-0 is renamed to /d/x-delete and is scheduled for deletion")
        replay = self.of(start(0) + created(10) + deleted + line(200, "[GroupCoordinator 0]: Stabilized"))
        self.assertIsNone(replay["states"][-1]["leader"])


class FailuresWithoutId(LogCase):
    @staticmethod
    def disk_error(second, cause):
        return line(second, "Error while appending records", "ERROR", "kafka.server.LogDirFailureChannel") + f"{cause}\n"

    def test_a_failure_alone_is_reported_in_every_output(self):
        log, report, saved = self.write("a.log", DISK_ERROR), self.folder / "a.html", self.folder / "a.hwreplay"
        code, text, errors = run("replay", "--text", log, "--report", report, "--save", saved)
        self.assertEqual((code, errors), (0, ""))
        for output in (text, report.read_text(), all_said(self.replay(saved))):
            self.assertIn(FULL, output)
            self.assertIn("Everything else is unknown", output)
            self.assertNotIn("1970", output)
        self.assertIsNone(self.replay(log)["begin_ms"])
        self.assertEqual(run("replay", log, "--simulate", self.folder / "a.hw")[0], 2)

    def test_each_cause_is_reported_and_repeats_are_counted(self):
        broken = "java.io.IOException: Input/output error"

        def exit_error(second, cause):
            return line(second, "Exiting Kafka due to fatal exception", "ERROR") + f"{cause}\n"

        for error in (self.disk_error, exit_error):
            with self.subTest(error.__name__):
                log = error(0, FULL) + error(0.1, FULL) + error(600, broken) + error(1200, FULL)
                first, second = texts(self.of(log), "first_failure")
                self.assertIn(f'It recurred 1 time, last at 2024-03-04 09:20:00.000. Cause: "{FULL}"', first)
                self.assertRegex(second, f'09:10:00.000 .* Cause: "{broken}"')

    def test_many_causes_do_not_flood_the_summary(self):
        log = "".join(self.disk_error(10 * number, f"java.io.IOException: file {number}") for number in range(100))
        failures = texts(self.of(log), "first_failure")
        self.assertEqual(len(failures), 21)
        self.assertIn("It recurred 79 times", failures[-1])


class Causes(LogCase):
    def outputs(self, content):
        """The text, the JSON, the report, the saved replay, and the JSON of that."""
        log, report, saved = self.write("a.log", content), self.folder / "a.html", self.folder / "a.hwreplay"
        text = run("replay", "--text", log, "--report", report, "--save", saved)[1]
        return text, run("replay", "--json", log)[1], report.read_text(), saved.read_text(), run("replay", "--json", saved)[1]

    def test_a_full_disk_is_quoted_in_every_output(self):
        outputs = self.outputs(HEALTHY + DISK_ERROR)
        self.assertEqual([FULL in output for output in outputs], [True] * 5)
        self.assertEqual(outputs[1], outputs[4])
        self.assertIn("Whether a partition was offline is unknown", outputs[0])

    def test_a_halt_has_the_cause_of_its_log_directory_in_any_layout(self):
        lines = (HEALTHY + DISK_ERROR + DIR_STOPPED + HALT).splitlines(keepends=True)
        layouts = {
            "plain": lines,
            "compose": [f"kafka-1  | {each}" for each in lines],
            "newest first": lines[::-1],
            "shared": [line(0, "[KafkaServer id=2] started"), *lines],
        }
        for name, layout in layouts.items():
            with self.subTest(name):
                story = texts(self.of("".join(layout)), "story")
                self.assertIn(f'Broker 1 halted because of a failed log directory. Cause: "{FULL}"', story)

    def test_the_exception_of_another_line_is_no_cause(self):
        other = line(99, "Connection to node 2 was lost", "WARN") + "java.io.EOFException: by the peer\n"
        self.assertNotIn("by the peer", json.dumps(self.of(HEALTHY + other + HALT)))

    def test_a_fetcher_has_the_error_of_its_partition(self):
        tag = "[ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0]"
        error = (
            line(0, f"{tag} Unexpected error occurred while processing data for partition a-1 at offset 5", "ERROR") + f"{FULL}\n"
        )
        for partition, is_cause in (("a-1", True), ("a-10", False)):
            replay = self.of(error + line(0.01, f"{tag} Partition {partition} marked as failed", "WARN"))
            self.assertEqual(FULL in said(replay, "story"), is_cause)

    def test_a_cause_has_no_secret(self):
        error = line(0, "[KafkaServer id=0] Fatal error during KafkaServer startup. Prepare to shutdown", "ERROR")
        for message, kept in (
            ("Invalid value open sesame for configuration log.dirs: sesame is no path", "for configuration log.dirs"),
            ("Invalid value sesame", "Invalid value [hidden]"),
            ("Value not specified for key 'it's sesame' in JAAS config", "key [hidden] in JAAS config"),
            ('For input string: "sesame', "For input string: [hidden]"),
            ("Line 3: expected [option key], found [sesame]", "Line 3"),
            ("Bad line ssl.key.password=sesame", "ssl.key.password=[hidden]"),
            ("Cannot reach https://svc:sesame@idp.invalid/", "idp.invalid"),
        ):
            with self.subTest(message):
                outputs = self.outputs(f"{error}java.lang.IllegalArgumentException: {message}\n")
                self.assertIn(kept, outputs[0])
                self.assertNotIn("sesame", "".join(outputs))


if __name__ == "__main__":
    unittest.main()
