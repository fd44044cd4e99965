"""`highwater replay` on small logs with the faults of other people's: gaps, restarts, pasted lines, exports and clock changes."""

import csv
import datetime
import gzip
import io
import json
import re
import tarfile
import unittest
import zipfile

from replay_test import DUMP, KRAFT, ReplayCase, dump_lines, history, logs_of, run, texts

MONDAY = datetime.datetime(2024, 3, 4, 9, tzinfo=datetime.UTC)
MONDAY_MS = int(MONDAY.timestamp() * 1000)
TOPIC_ID = "b7Hq2LmXRkC0d9WfUe4ZtA"


def line(second, message, level="INFO", logger="kafka.server.KafkaServer", day=MONDAY):
    return f"[{(day + datetime.timedelta(seconds=second)):%Y-%m-%d %H:%M:%S,%f}"[:-3] + f"] {level} {message} ({logger})\n"


def start(second, clean=True, min_isr=1, version="3.2.0", cluster="q8Zr0mTkQ1uW5cHdLx3aBg"):
    """A broker with ZooKeeper."""
    recovery = (
        "Skipping recovery for all logs in /d since clean" if clean else "Attempting recovery for all logs in /d since no clean"
    )
    return (
        line(second, "Registered kafka:type=kafka.Log4jController MBean")
        + line(second + 1, f"Cluster ID = {cluster}")
        + line(second + 1, f"KafkaConfig values: \n\tbroker.id = 0\n\tmin.insync.replicas = {min_isr}\n")
        + line(second + 1, f"{recovery} shutdown file was found")
        + line(second + 2, f"Kafka version: {version}")
        + line(second + 2, "[KafkaServer id=0] started")
    )


def stop(second):
    return line(second, "[KafkaServer id=0] shutting down") + line(second + 1, "[KafkaServer id=0] shut down completed")


def leads(second, epoch=0, broker=0, isr=None, partition="parcels-0", offset=0, version=None):
    return line(
        second,
        f"[Broker id={broker}] Leader {partition} starts at leader epoch {epoch} from offset {offset} with partition epoch "
        f"{epoch if version is None else version}, high watermark {offset}, ISR [{isr or broker}]. Previous leader epoch was -1.",
    )


def follows(second, epoch, broker, leader, offset=0, version=None):
    return line(
        second,
        f"[Broker id={broker}] Follower parcels-0 starts at leader epoch {epoch} from offset {offset} with partition epoch "
        f"{epoch if version is None else version} and high watermark 0. Current leader is {leader}. Previous leader epoch was -1.",
    )


def created(second, settings="", partition="parcels-0"):
    return (
        line(second, f"[Controller id=0 epoch=1] Changed partition {partition} state from A to B with assigned replicas 0")
        + line(second, f"Created log for partition {partition} in /d/{partition} with properties {{{settings}}}")
        + leads(second, partition=partition)
    )


def controller(second, message):
    return line(second, f"[QuorumController id=9] {message}")


def registered(second, replicas):
    return controller(
        second,
        f"Replayed PartitionRecord for new partition parcels-0 with topic ID {TOPIC_ID} and PartitionRegistration("
        f"replicas={replicas}, isr={replicas}, leader={replicas[0]}, leaderEpoch=0, partitionEpoch=0).",
    )


def fenced(second, broker):
    return controller(second, f"Fencing broker {broker} because its session has timed out.")


def dump(*records):
    """Each record is a second, a type and its fields."""
    text = ""
    for offset, (second, kind, data) in enumerate(records):
        text += dump_lines(offset, [(f"{kind}_RECORD", data)], ms=MONDAY_MS + int(second * 1000) - offset)
    return text


def change(second, **fields):
    return second, "PARTITION_CHANGE", {"partitionId": 0, "topicId": TOPIC_ID, **fields}


def fencing(second, broker, value=1):
    return second, "BROKER_REGISTRATION_CHANGE", {"brokerId": broker, "brokerEpoch": 1, "fenced": value}


def registration(second, broker, epoch=1):
    return second, "REGISTER_BROKER", {"brokerId": broker, "brokerEpoch": epoch, "rack": None, "fenced": True}


def cluster(replicas):
    brokers = [record for broker in replicas for record in (registration(0, broker), fencing(0, broker, -1))]
    state = {"partitionId": 0, "topicId": TOPIC_ID, "replicas": replicas, "isr": replicas, "leader": replicas[0]}
    state |= {"removingReplicas": [], "addingReplicas": [], "leaderEpoch": 0, "partitionEpoch": 0}
    return [*brokers, (1, "TOPIC", {"name": "parcels", "topicId": TOPIC_ID}), (1, "PARTITION", state)]


def periods(replay, condition):
    """In seconds since Monday 09:00."""
    return [
        (round((each["from_ms"] - MONDAY_MS) / 1000), round((each["to_ms"] - MONDAY_MS) / 1000))
        for each in replay["episodes"]
        if each["condition"] == condition
    ]


def said(replay, section):
    return " ".join(texts(replay, section))


def course(replay):
    """The part of the story that follows its impact."""
    timed = [each["text"] for each in replay["summary"] if each["section"] == "story" and each["ms"] is not None]
    return [text for text in timed if " offline for " not in text and " under min ISR for " not in text]


class LogCase(ReplayCase):
    def of(self, *contents, status=0):
        return self.replay(*[self.write(f"node-{number}/a.log", text) for number, text in enumerate(contents)], status=status)


class AllClears(LogCase):
    def test_a_crash_of_the_only_broker_is_unknown_and_then_offline(self):
        replay = self.of(
            start(0) + created(10) + line(60, "[GroupCoordinator 0]: Stabilized") + start(600, clean=False) + leads(603)
        )
        self.assertEqual((periods(replay, "unknown"), periods(replay, "offline")), ([(60, 600)], [(600, 603)]))
        self.assertIn("It crashed at some time before its next start at 09:10:00.000", said(replay, "story"))
        self.assertIn("offline for at least 3.0 s", said(replay, "availability"))

    def test_a_halt_takes_the_partitions_of_the_only_broker_offline(self):
        halt = line(100, "Shutdown broker because all log dirs in /d have failed", "ERROR")
        replay = self.of(start(0) + created(10) + halt + start(1900, clean=False) + leads(1903))
        self.assertEqual(periods(replay, "offline"), [(100, 1903)])
        self.assertEqual(texts(replay, "first_failure"), ["Broker 0 halted (a log directory failed)."])

    def test_a_silent_metadata_log_is_not_healthy(self):
        def idle(first):
            return [(first + tick / 2, "NO_OP", {}) for tick in range(40)]

        replay = self.of(dump(*cluster([1]), *idle(2), *idle(600)))
        self.assertEqual(periods(replay, "unknown"), [(24, 600)])
        self.assertEqual(texts(replay, "availability")[0], "Whether a partition was offline is unknown.")
        self.assertRegex(
            texts(self.of(dump(*cluster([1]), *idle(2), *idle(22))), "availability")[0], "^No partition was offline from"
        )

    def test_a_short_silence_before_a_new_controller_is_not_healthy(self):
        records = dump(*cluster([1]), (2, "NO_OP", {}), (12, "NO_OP", {}), (13, "NO_OP", {})).splitlines(keepends=True)
        elected = [each.replace("partitionLeaderEpoch: 1", "partitionLeaderEpoch: 2") for each in records[-4:]]
        self.assertEqual(periods(self.of("".join(records[:-4] + elected)), "unknown"), [(4, 12)])

    def test_an_outage_noticed_just_after_a_silence_may_have_begun_in_it(self):
        def idle(first, last):
            return [(tick / 2, "NO_OP", {}) for tick in range(first * 2, last * 2)]

        def outage_at(second):
            down = [registration(second, 1, epoch=2), change(second, leader=-1)]
            up = [fencing(second + 4, 1, -1), change(second + 4, leader=1)]
            return self.of(dump(*cluster([1]), *idle(2, 22), *idle(600, second), *down, *idle(second + 1, second + 4), *up))

        self.assertIn("offline for at least 4", said(outage_at(609), "availability"))
        self.assertIn("offline for 4", said(outage_at(660), "availability"))
        self.assertIn("without a controlled shutdown", said(outage_at(660), "first_failure"))

    def test_warnings_alone_show_no_truncation(self):
        warnings = ["".join(re.findall(r"^.{26}WARN .*\n", text, re.MULTILINE)) for name, text in logs_of(KRAFT).items()]
        replay = self.replay(
            KRAFT / "node-100" / "__cluster_metadata-0", *[self.write(f"{i}.log", text) for i, text in enumerate(warnings)]
        )
        self.assertIn("have no lines at level INFO", said(replay, "truncations"))

    def test_a_log_that_ends_before_the_restart_does_not_rule_out_loss(self):
        replay = self.of(dump(*cluster([1, 2]), change(5, leader=2, isr=[2]), fencing(5, 1)))
        self.assertIn("the logs end before the restart of broker 1", said(replay, "inputs"))
        self.assertIn("Whether records were lost is unknown", said(replay, "story"))

    def test_an_all_clear_names_its_period(self):
        self.assertEqual(
            texts(self.of(start(0) + created(10)), "availability")[0], "No partition was offline from 09:00:00.000 to 09:00:10.000."
        )


class Outages(LogCase):
    def test_a_leader_line_at_the_same_epoch_ends_an_outage(self):
        replay = self.of(start(0) + created(10) + stop(100) + start(160) + leads(163) + stop(9000))
        self.assertEqual(periods(replay, "offline"), [(101, 163), (9001, 9001)])
        self.assertEqual(
            texts(replay, "availability")[:2], ["parcels-0 was offline for 62.0 s.", "parcels-0 was offline for an unknown time."]
        )

    def test_a_missing_start_does_not_prolong_an_outage(self):
        replay = self.of(start(0) + created(10) + stop(100) + line(90000, "[GroupCoordinator 0]: Stabilized") + stop(90100))
        self.assertLess(max(end - begin for begin, end in periods(replay, "offline")), 2)

    def test_a_first_start_beside_zookeeper_is_no_crash(self):
        zookeeper = line(-60, "binding to port 2181", logger="org.apache.zookeeper.server.NIOServerCnxnFactory")
        self.assertRegex(said(self.of(zookeeper + start(0, clean=False) + created(10)), "first_failure"), "^No broker failed")

    def test_a_failed_start_is_no_controlled_shutdown(self):
        failure = line(0, "Registered kafka:type=kafka.Log4jController MBean") + line(
            1, "[KafkaServer id=0] Fatal error during startup", "ERROR"
        )
        self.assertEqual(texts(self.of(failure + stop(1)), "first_failure")[0], "Broker 0 failed to start.")

    def test_a_shutdown_that_hangs_is_not_told_as_done(self):
        hung = self.of(start(0) + created(10) + line(100, "[KafkaServer id=0] shutting down") + start(200))
        self.assertEqual(course(hung)[0], "Broker 0 began a controlled shutdown.")

    def test_a_deleted_topic_is_not_offline(self):
        deletion = controller(100, f"Replayed RemoveTopicRecord for topic parcels with ID {TOPIC_ID}.")
        replay = self.of(registered(0, [2]) + leads(0, broker=2) + deletion + fenced(9000, 2))
        self.assertEqual(periods(replay, "offline"), [])
        self.assertIn("Topic parcels deleted", [event["text"] for event in replay["events"]])

    def test_zookeeper_takes_a_topic_offline_to_delete_it(self):
        removal = line(
            100.1, "[Controller id=0 epoch=1] Partition parcels-0 state changed to (Leader:-1,ISR:0,LeaderEpoch:1,ZkVersion:1)"
        )
        renamed = line(100.2, "Log for partition parcels-0 is renamed to /d/x-delete and is scheduled for deletion")
        for announced in (line(100, "[Controller id=0] Starting topic deletion for topics parcels"), ""):
            replay = self.of(start(0) + created(10) + announced + removal + renamed + created(9000, partition="other-0"))
            self.assertEqual(periods(replay, "offline"), [])

    def test_skipped_epochs_are_unknown(self):
        replay = self.of(leads(0, 82, 3) + follows(100, 83, 3, -1) + follows(90000, 87, 3, -1) + leads(90030, 88, 3))
        self.assertEqual(periods(replay, "offline"), [(100, 100), (90000, 90030)])
        self.assertIn((100, 90000), periods(replay, "unknown"))

    def test_the_end_of_a_reassignment_is_no_unclean_election(self):
        text = f"UNCLEAN partition change for parcels-0 with topic ID {TOPIC_ID}: replicas: [4, 2, 1] -> [4, 2], "
        text += "isr: [1, 2] -> [2, 4], "
        replay = self.of(
            registered(0, [1, 2]) + controller(9, text + "leader: 1 -> 4, leaderEpoch: 0 -> 1, partitionEpoch: 1 -> 2")
        )
        self.assertEqual(
            [state["leader"] for state in replay["states"] if state["leader_epoch"] == 1 and not state["unclean"]], [4]
        )

    def test_a_lower_replication_factor_is_no_failure(self):
        replay = self.of(dump(*cluster([1, 2, 3]), change(5, leader=1, isr=[1, 2], replicas=[1, 2])))
        self.assertRegex(said(replay, "first_failure"), "^No broker failed")

    def test_a_deleted_replica_shows_a_lower_replication_factor(self):
        deletion = follows(0, 0, 2, 1) + line(
            9, "Log for partition parcels-0 is renamed to /d/x-delete and is scheduled for deletion"
        )
        replay = self.of(leads(0, 0, 1, "1,2") + leads(9, 1, 1), deletion)
        self.assertEqual(replay["incidents"], [])
        self.assertRegex(said(replay, "first_failure"), "^Whether a broker failed or an ISR shrank is unknown")

    def test_without_the_controller_an_outage_is_a_lower_bound(self):
        replay = self.replay(*sorted(KRAFT.glob("node-[123]")))
        self.assertRegex(
            said(replay, "availability"), "clicks-0 was offline for (at least|an unknown time).* Add the controller's log"
        )


class Commitment(LogCase):
    def test_the_last_member_of_the_isr_can_lose_its_tail(self):
        crash = [change(10, leader=2, isr=[2]), fencing(10, 1), change(11, leader=-1), fencing(11, 2)]
        records = dump(
            *cluster([1, 2]), *crash, registration(20, 2, 2), fencing(21, 2, -1), change(21, leader=2), registration(30, 1, 2)
        )
        truncation = follows(31, 3, 1, 2, offset=100) + line(31, "[UnifiedLog partition=parcels-0, dir=/d] Truncating to offset 90")
        restart = line(20.5, "Recovering 1 logs from /d since no clean shutdown file was found") + leads(21, 3, 2, offset=90)
        replay = self.of(records, truncation, restart)
        self.assertIn("Broker 2 led parcels-0 again as the last member of its ISR", said(replay, "story"))
        self.assertEqual(replay["truncations"][0]["evidence"], "leader_restarted")
        self.assertIn("offsets 90 to 99. The records may have been committed", said(replay, "truncations"))

    def test_a_second_unclean_election_has_no_flag(self):
        first = [change(5, isr=[1]), change(6, leader=-1), change(7, leader=2, isr=[2], leaderRecoveryState=1)]
        replay = self.of(dump(*cluster([1, 2, 3]), *first, change(8, leader=-1), change(9, leader=3, isr=[3])))
        self.assertEqual([state["leader"] for state in replay["states"] if state["unclean"]], [2, 3])


class Settings(LogCase):
    def test_min_isr_has_a_time(self):
        replay = self.of(start(0, min_isr=2) + created(10) + stop(600) + start(660) + leads(663) + stop(900))
        self.assertEqual(periods(replay, "under_min_isr"), [(10, 601)])

    def test_min_isr_is_capped_from_3_7_on(self):
        for version, expected in (("3.6.2", [(10, 601)]), ("3.7.0", []), ("7.6.1-ccs", [(10, 601)]), ("7.7.0-ccs", [])):
            replay = self.of(start(0, version=version) + created(10, "min.insync.replicas=2") + stop(600))
            self.assertEqual(periods(replay, "under_min_isr"), expected, version)


class Pastes(LogCase):
    def test_all_log_directories_failed(self):
        text = line(
            0,
            "[ReplicaManager broker=4] Broker 4 stopped fetcher for partitions a-0,a-1 and stopped moving logs for partitions  "
            "because they are in the failed log directory /d.",
            "WARN",
        ) + line(0.1, "Shutdown broker because all log dirs in /d have failed", "ERROR")
        for prefix in ("", "Mar  4 09:00:00 host kafka[42]: "):
            story = said(self.of("".join(prefix + each for each in text.splitlines(keepends=True))), "story")
            self.assertRegex(story, "Broker 4 stopped serving a-0 and a-1.* Broker 4 halted because of a failed log directory")

    def test_not_enough_replicas(self):
        error = "[ReplicaManager broker=3] Error processing append operation on partition a-1"
        tail = "is insufficient to satisfy the min.isr requirement of 2 for partition a-1"
        for cause in (f"Set(3) {tail}", f": 1 {tail}, live replica(s) broker.id are : Set(3)"):
            exception = f"org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR {cause}\n"
            replay = self.of("".join(line(second, error, "ERROR") + exception for second in range(8)))
            self.assertEqual(periods(replay, "under_min_isr"), [(0, 7)])
            self.assertIn("Broker 3 rejected writes with acks=all to a-1, because fewer than 2", said(replay, "story"))

    def test_an_exception_needs_the_line_before_it(self):
        replay = self.of("NotEnoughReplicasException: The size of the current ISR Set(3) is insufficient\n", status=2)
        self.assertIn("the exception has no time", said(replay, "damage"))

    def test_a_high_watermark_that_goes_back(self):
        back = line(
            0, "[Log partition=a-0, dir=/d] Non-monotonic update of high watermark from (offset=14 x) to (offset=6 x)", "WARN"
        )
        replay = self.of(back)
        self.assertIn("moved the high watermark of a-0 back from 14 to 6", said(replay, "story"))
        self.assertEqual(replay["truncations"], [])
        below = line(
            0, "[ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Truncating a-0 to offset 6 below high watermark 14", "WARN"
        )
        self.assertIn(
            "broker 2 truncated offset 6 and later. Committed records were lost at offsets 6 to 13",
            said(self.of(below + back), "truncations"),
        )

    def test_a_replica_that_is_no_longer_served(self):
        storage = line(0, "[Broker id=2] Skipped the become-leader state change for a-0 due to a storage error Can not create log")
        self.assertIn("Broker 2 stopped serving a-0", said(self.of(storage), "story"))
        failed = line(0, "[ReplicaFetcher replicaId=2, leaderId=1, fetcherId=0] Partition a-0 marked as failed", "WARN")
        self.assertIn("Broker 2 stopped replicating a-0", said(self.of(failed), "story"))


def recorded_events():
    """The node, time, level, message and logger of each entry of a recording, in order of time."""
    pattern = re.compile(r"^\[(.{23})\] (\w+) (.*?) \(([\w.$]+)\)$(.*?)(?=^\[20|\Z)", re.MULTILINE | re.DOTALL)
    found = [(name.parent.name, *match) for name, text in logs_of(KRAFT).items() for match in pattern.findall(text)]
    return sorted(found, key=lambda event: event[1])


class Layouts(LogCase):
    def assert_like_recording(self, path):
        plain, replay = self.replay(*sorted(KRAFT.glob("*/*.log.gz"))), self.replay(path)
        self.assertEqual((history(replay), texts(replay, "story")), (history(plain), texts(plain, "story")))

    def test_patterns_and_json_layouts(self):
        def iso(time):
            return time.replace(" ", "T").replace(",", ".") + "Z"

        layouts = {
            "logger first": lambda node, time, level, text, logger: f"{time} {level} {logger}: {text}",
            "thread first": lambda node, time, level, text, logger: f"{time} [main] {level:5} {logger} - {text}",
            "level first": lambda node, time, level, text, logger: f"[{level}] {time.replace('-', '/')} [main] {logger} {text}",
            "logstash": lambda node, time, level, text, logger: json.dumps(
                {"@timestamp": iso(time), "source_host": node, "level": level, "logger_name": logger, "message": text}
            ),
            "ecs": lambda node, time, level, text, logger: json.dumps(
                {"@timestamp": iso(time), "log": {"level": level, "logger": logger}, "message": text}
            ),
            "docker": lambda node, time, level, text, logger: "\n".join(
                json.dumps({"log": each + "\n", "time": iso(time)}).replace(">", "\\u003e")
                for each in f"[{time}] {level} {text} ({logger})".splitlines()
            ),
        }
        for name, layout in layouts.items():
            with self.subTest(name):
                files = {}
                for node, time, level, text, logger, rest in recorded_events():
                    files.setdefault(node, []).append(layout(node, time, level, text + rest.rstrip("\n"), logger) + "\n")
                for node, lines in files.items():
                    self.write(f"{name}/{node}/out", "".join(lines))
                self.assert_like_recording(self.folder / name)

    def test_cloudwatch_exports(self):
        events = [
            (node, f"[{time}] {level} {text} ({logger}){rest}".rstrip())
            for node, time, level, text, logger, rest in recorded_events()
        ]
        table = io.StringIO()
        csv.writer(table).writerows([("@logStream", "@message"), *reversed(events)])
        self.assert_like_recording(self.write("insights.csv", table.getvalue()))
        listed = {"events": [{"logStreamName": node, "message": message} for node, message in events]}
        self.assert_like_recording(self.write("events.json", json.dumps(listed, indent=4)))

    def test_zero_bytes_after_a_rotation(self):
        self.assertEqual(history(self.of("\0" * 100000 + start(0) + created(10))), history(self.of(start(0) + created(10))))

    def test_a_year_of_the_buddhist_era(self):
        self.assertEqual(self.of((start(0) + created(10)).replace("[2024-", "[2567-"))["begin_ms"], MONDAY_MS)

    def test_a_layout_that_is_not_read_is_named(self):
        code, _, errors = run("replay", "--text", self.write("a.log", (start(0) + created(10)).replace("2024-03-04", "04 Mar")))
        self.assertEqual(code, 2)
        self.assertRegex(errors, r"a\.log:\d+: the line is from Kafka, but its layout is not read")

    def test_bundles(self):
        whole = self.replay(KRAFT)
        with zipfile.ZipFile(self.folder / "a.zip", "w", zipfile.ZIP_DEFLATED) as bundle:
            for path in sorted(KRAFT.rglob("*")):
                bundle.write(path, path.relative_to(KRAFT))
        for ending in ("", "gz", "xz", "bz2"):
            with tarfile.open(self.folder / f"a.tar{ending}", f"w:{ending}") as bundle:
                bundle.add(KRAFT, "logs")
        for path in sorted(self.folder.iterdir()):
            with self.subTest(path.name):
                replay = self.replay(path)
                self.assertEqual((history(replay), texts(replay, "story")), (history(whole), texts(whole, "story")))
                self.assertEqual(replay["cluster_id"], whole["cluster_id"])
                cut = self.replay(self.write("cut/bundle", path.read_bytes()[: path.stat().st_size // 3 + 1]), status=2)
                self.assertIn("is unreadable after byte", said(cut, "damage"))

    def test_a_compressed_dump_in_a_bundle(self):
        with zipfile.ZipFile(self.folder / "a.zip", "w") as bundle:
            bundle.writestr("../dump.txt.gz", gzip.compress(DUMP.read_bytes()))
        self.assertEqual(history(self.replay(self.folder / "a.zip")), history(self.replay(DUMP)))


class Writers(LogCase):
    TRUNCATION = line(31, "[UnifiedLog partition=parcels-0, dir=/d] Truncating to offset 90")

    def test_a_line_does_not_go_to_its_neighbours_broker(self):
        text = leads(0, 4, 1, "1,2") + leads(29, 5, 2, offset=90) + leads(30, 0, 3, partition="other-0")
        self.assertEqual([each["broker"] for each in self.of(text + self.TRUNCATION)["truncations"]], [None])
        fetcher = (
            "[ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Truncating partition parcels-0 with TruncationState(offset=90)"
        )
        self.assertEqual([each["broker"] for each in self.of(line(30, fetcher) + text + self.TRUNCATION)["truncations"]], [1])

    def test_a_copy_of_a_log_adds_nothing(self):
        text = follows(30, 5, 1, 2, offset=100) + self.TRUNCATION
        self.assertEqual([each["end_offset"] for each in self.of(text, text)["truncations"]], [100])

    def test_of_successive_clusters_the_larger_is_shown(self):
        old = start(0, cluster="AAAAAAAAAAAAAAAAAAAAAA") + created(10, partition="old-0") + stop(20)
        replay = self.of(old + start(100) + created(110) + stop(200) + start(300) + leads(303), status=2)
        self.assertEqual(
            ({state["partition"] for state in replay["states"]}, replay["cluster_id"]), ({"parcels-0"}, "q8Zr0mTkQ1uW5cHdLx3aBg")
        )
        self.assertIn("to 2024-03-04 09:00:21.000 are from another cluster, AAAAAAAAAAAAAAAAAAAAAA", said(replay, "damage"))


class Clocks(LogCase):
    def outage_with_times(self, before, after):
        """The broker stops at 09:01:40, and leads again 62 s later."""
        first, second = start(0) + created(10) + stop(100), start(160) + leads(163)
        moved = [text.replace("2024-03-04 09:0", day) for text, day in ((first, before), (second, after))]
        return self.of("".join(moved).replace("02:51:4", "02:59:4").replace("01:51:4", "01:59:4"))

    def test_daylight_saving_time_ends(self):
        replay = self.outage_with_times("2024-10-27 02:5", "2024-10-27 02:0")
        self.assertIn("offline for 3.0 min", said(replay, "availability"))
        self.assertIn("The log times go back by an hour", said(replay, "inputs"))

    def test_daylight_saving_time_begins(self):
        replay = self.outage_with_times("2024-03-31 01:5", "2024-03-31 03:0")
        self.assertRegex(said(replay, "availability"), "offline for 3.0 min.* These durations may be wrong")
        self.assertIn("offline for 63 min", said(self.outage_with_times("2024-03-30 01:5", "2024-03-30 03:0"), "availability"))


class Incidents(LogCase):
    def setUp(self):
        super().setUp()
        offsets = "".join(created(10, partition=f"__consumer_offsets-{number}") for number in range(5))
        again = "".join(leads(3, partition=f"__consumer_offsets-{number}") for number in range(5)) + leads(3)
        crash = line(200000, "[GroupCoordinator 0]: Stabilized") + start(200100, clean=False)
        restarts = [again.replace("2024-03-04 09:00:03", time) for time in ("2024-03-04 09:02:43", "2024-03-06 16:35:03")]
        self.log = self.write(
            "a.log", start(0) + offsets + created(10) + stop(100) + start(160) + restarts[0] + crash + restarts[1]
        )

    def test_days_of_logs_are_split_and_have_dates(self):
        out = run("replay", "--text", self.log)[1]
        self.assertIn("This is incident 1, the most serious one.", out)
        self.assertIn(
            "2024-03-04 09:01:40.000  Incident 1, until 2024-03-04 09:02:43.000: Broker 0 began a controlled shutdown.", out
        )

    def test_one_incident_can_be_chosen(self):
        replay = self.replay(self.log, "--incident", 1)
        self.assertEqual(
            texts(replay, "availability")[0],
            "parcels-0 and __consumer_offsets (5 partitions) were offline for 62.0 s (broker 0 shut down).",
        )
        self.assertNotIn("crash", said(replay, "story"))
        self.assertEqual(
            run("replay", "--text", self.log, "--incident", 3)[::2],
            (2, "highwater: --incident 3: the logs have 2 incidents. Leave out the option to list them\n"),
        )


if __name__ == "__main__":
    unittest.main()
