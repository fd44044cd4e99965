"""`highwater replay` on incidents that were recorded on Apache Kafka, whole and damaged."""

import datetime
import gzip
import hashlib
import json
import os
import pathlib
import re
import shutil
import struct
import subprocess
import sys
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(TESTS / "replay"))
from compare_incident import compare  # noqa: E402

PROGRAM = str(pathlib.Path(os.environ["HIGHWATER_PROGRAM"]).resolve())
INCIDENTS = TESTS / "data" / "incidents"
SEGMENT = INCIDENTS / "lab-4.1.2" / "00000000000000000000.log"
DUMP = INCIDENTS / "lab-4.1.2" / "metadata-dump.txt"
KRAFT = INCIDENTS / "kraft-4.1.2" / "logs"
ZOOKEEPER = INCIDENTS / "zookeeper-2.8.2" / "logs"
METADATA = KRAFT / "node-100" / "__cluster_metadata-0"
SECRET = "hunter2-marker"
LINE_TIME = re.compile(r"^\[(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3})\]", re.MULTILINE)


def run(*words, stdin=b""):
    result = subprocess.run([PROGRAM, *map(str, words)], input=stdin, capture_output=True, timeout=100, check=False)
    return result.returncode, result.stdout.decode(), result.stderr.decode()


def batches(data):
    at = 0
    while at < len(data):
        size = 12 + struct.unpack_from(">i", data, at + 8)[0]
        yield at, data[at : at + size]
        at += size


def batch_at(data, offset):
    return next((at, batch) for at, batch in reversed(list(batches(data))) if struct.unpack_from(">q", batch)[0] <= offset)


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = (crc >> 1) ^ (0x82F63B78 * (crc & 1))
    return crc ^ 0xFFFFFFFF


def new_batch(offset, value, epoch=1, ms=1798237480000):
    """One record without a key. It is shorter than 64 bytes, so each varint is one byte."""
    record = bytes([0, 0, 0, 1, 2 * len(value)]) + value + b"\0"
    checked = struct.pack(">hiqqqhii", 0, 0, ms, ms, -1, -1, -1, 1) + bytes([2 * len(record)]) + record
    return struct.pack(">qiibI", offset, len(checked) + 9, epoch, 2, crc32c(checked)) + checked


def next_offset(data):
    last = list(batches(data))[-1][1]
    return struct.unpack_from(">q", last)[0] + struct.unpack_from(">i", last, 23)[0] + 1


def dump_lines(first_offset, payloads, ms=1798237480000):
    lines = []
    for offset, (kind, data) in enumerate(payloads, first_offset):
        lines.append(
            f"baseOffset: {offset} lastOffset: {offset} count: 1 partitionLeaderEpoch: 1 "
            f"CreateTime: {ms + offset} size: 99 isvalid: true"
        )
        lines.append(
            f"| offset: {offset} CreateTime: {ms + offset} payload: "
            + json.dumps({"type": kind, "version": 0, "data": data}, separators=(",", ":"))
        )
    return "\n".join(lines) + "\n"


def logs_of(folder):
    return {
        path.relative_to(folder).with_suffix(""): gzip.decompress(path.read_bytes()).decode()
        for path in sorted(folder.glob("*/*.log.gz"))
    }


def history(replay):
    return [
        (s["partition"], s["leader"], s["leader_epoch"], s["isr"], s["unclean"])
        for s in sorted(replay["states"], key=lambda s: s["partition"])
    ]


def texts(replay, section):
    return [statement["text"] for statement in replay["summary"] if statement["section"] == section]


def events(replay):
    return sorted(event["text"] for event in replay["events"])


class ReplayCase(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name, content):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return path

    def write_logs(self, logs):
        return [self.write(name, text) for name, text in logs.items()]

    def replay(self, *paths, status=0):
        code, out, errors = run("replay", "--json", *paths)
        self.assertEqual(code, status, errors)
        return json.loads(out)


class RecordedIncidents(ReplayCase):
    def test_the_metadata_log_gives_what_attach_observed(self):
        kinds = ("leader_", "isr_")
        observed = [line.split(maxsplit=2)[1:] for line in (SEGMENT.parent / "observed.txt").read_text().splitlines()]
        expected = sorted([kind, text.replace("by an unclean", "unclean")] for kind, text in observed if kind.startswith(kinds))
        self.assertEqual(len(expected), 20)
        for path in (SEGMENT, DUMP):
            code, out, _ = run("replay", "--text", path)
            lines = [
                re.sub(r" \(.*\)$", "", line).split(maxsplit=2)[1:] for line in out.split("Events, in seconds")[1].splitlines()[1:]
            ]
            self.assertEqual((code, sorted(line for line in lines if line[0].startswith(kinds))), (0, expected))

    def test_states_and_losses_are_those_that_clients_saw(self):
        folders = sorted(path.parent for path in INCIDENTS.glob("*/expected.json"))
        self.assertEqual(len(folders), 4)
        for folder in folders:
            for inputs, result in compare(PROGRAM, folder).items():
                with self.subTest(folder=folder.name, inputs=inputs):
                    self.assertEqual(result.differences, [])
                    self.assertGreater(result.matched, 20)
                    self.assertLessEqual(result.unknown, 1 if inputs == "broker logs" else 0)

    def test_the_summary_answers_and_each_source_is_that_line(self):
        replay = self.replay(KRAFT)
        self.assertEqual(texts(replay, "first_failure"), ["Broker 1 fenced (its session timed out)."])
        self.assertEqual(
            texts(replay, "unclean_elections"),
            ["clicks-0: broker 1 became the leader in an unclean election, with log end offset 9."],
        )
        self.assertRegex(
            texts(replay, "truncations")[0], "^clicks-0: broker 2 truncated offsets 9 to 15. Committed records were lost"
        )
        self.assertRegex(texts(replay, "availability")[0], r"^clicks-0 was offline for \d")
        for statement in replay["summary"]:
            self.assertEqual(bool(statement["sources"]), statement["ms"] is not None, statement)
            for source in (source for source in statement["sources"] if ".gz:" in source["place"]):
                name, number = source["place"].split(":")
                self.assertIn(source["quote"], gzip.decompress((KRAFT / name).read_bytes()).decode().splitlines()[int(number) - 1])

    def test_the_example_is_its_recording(self):
        self.assertEqual(self.replay("--example"), self.replay(INCIDENTS / "kraft-4.4.0" / "logs"))

    def test_the_recordings_have_neutral_paths(self):
        packed = b"".join(gzip.decompress(path.read_bytes()) for path in INCIDENTS.rglob("*.gz")).decode()
        self.assertEqual(
            set(re.findall(r"(?<![\w/>-])/[a-z]+/[a-z-]+", packed))
            - {"/var/lib", "/tmp/kafka-logs", "/usr/bin", "/brokers/ids", "/config/changes-event-process-thread"},
            set(),
        )

    def test_inputs_are_never_changed(self):
        shutil.copytree(KRAFT, self.folder / "logs")
        files = sorted(path for path in (self.folder / "logs").rglob("*") if path.is_file())
        before = [hashlib.sha256(path.read_bytes()).digest() for path in files]
        for option in ("--save", "--report", "--simulate"):
            self.assertEqual(run("replay", self.folder / "logs", option, self.folder / "logs" / "node-1" / "server.log.gz")[0], 2)
        self.assertEqual([hashlib.sha256(path.read_bytes()).digest() for path in files], before)


class MetadataLog(ReplayCase):
    def extended_dump(self, *payloads):
        return self.write("dump.txt", DUMP.read_text() + dump_lines(next_offset(SEGMENT.read_bytes()), payloads))

    def test_a_transaction_counts_only_if_it_ends(self):
        begin, topic = ("BEGIN_TRANSACTION_RECORD", {}), ("TOPIC_RECORD", {"name": "late", "topicId": "AAAAAAAAAAAAAAAAAAAAAg"})
        for end, created in (("END_TRANSACTION_RECORD", True), ("ABORT_TRANSACTION_RECORD", False), ("NO_OP_RECORD", False)):
            replay = self.replay(self.extended_dump(begin, topic, (end, {})))
            self.assertEqual("Topic late created" in events(replay), created, end)
        self.assertIn("A metadata transaction with 1 record has no end, so it was not applied.", texts(replay, "inputs"))

    def test_unknown_record_types_are_counted(self):
        data = SEGMENT.read_bytes()
        data += new_batch(next_offset(data), bytes([1, 99, 0, 7])) + new_batch(next_offset(data) + 1, bytes([1, 99, 0, 7]))
        replay = self.replay(self.write("a.log", data))
        self.assertIn("Skipped 2 records of the unknown type 99.", texts(replay, "inputs"))
        self.assertEqual(history(replay), history(self.replay(SEGMENT)))
        self.assertIn(
            "Skipped 1 record of the unknown type NEW_RECORD.", texts(self.replay(self.extended_dump(("NEW_RECORD", {}))), "inputs")
        )

    def test_a_tail_that_a_later_controller_replaced_is_ignored(self):
        data = SEGMENT.read_bytes()
        fence = bytes([1, 7, 0]) + struct.pack(">iq", 3, 12) + b"\0"
        old = self.write("a/0.log", data + new_batch(next_offset(data), fence))
        new = self.write("b/0.log", data + new_batch(next_offset(data), bytes([1, 20, 0, 0]), epoch=2))
        self.assertIn("Broker 3 fenced", events(self.replay(old)))
        self.assertNotIn("Broker 3 fenced", events(self.replay(old, new)))

    def test_a_snapshot_stands_for_the_records_before_it(self):
        snapshot = sorted(METADATA.glob("*.checkpoint"))[0]
        data = (METADATA / SEGMENT.name).read_bytes()
        rest = self.write("rest.log", data[batch_at(data, int(snapshot.name[:20]))[0] :])
        whole, resumed = history(self.replay(METADATA)), history(self.replay(snapshot, rest))
        self.assertLess(len(resumed), len(whole))
        # A snapshot does not say how its leaders were elected.
        self.assertEqual([state for state in resumed if state not in whole and (*state[:4], False) not in whole], [])
        self.assertIn(None, [state[4] for state in resumed])
        self.assertEqual(resumed[-1], whole[-1])
        without = self.replay(rest)
        self.assertRegex(" ".join(texts(without, "inputs")), "starts at offset .* shown by id")
        self.assertIn(None, [state["leader_epoch"] for state in without["states"]])

    def test_a_torn_last_batch_is_reported_with_its_position(self):
        data = SEGMENT.read_bytes()
        at, _ = batch_at(data, 111)
        replay = self.replay(self.write("torn.log", data[: at + 70]), status=2)
        self.assertEqual(
            texts(replay, "damage"), [f"torn.log, byte {at}: the last batch is incomplete. Everything before it was read."]
        )
        self.assertRegex(texts(replay, "availability")[0], "^clicks-0 was offline for at least")
        self.assertRegex(texts(replay, "unclean_elections")[0], "^Whether an election was unclean is unknown")

    def test_states_are_unknown_after_a_bad_checksum(self):
        data = bytearray(SEGMENT.read_bytes())
        at, _ = batch_at(data, 64)
        data[at + 80] ^= 1
        replay = self.replay(self.write("bad.log", bytes(data)), status=2)
        self.assertEqual(
            texts(replay, "damage")[0], f"bad.log, byte {at}: the batch at offset 64 has a bad checksum and was skipped."
        )
        self.assertRegex(texts(replay, "damage")[1], "^Offsets 64 to 68 of the metadata log are missing")
        self.assertIn(("orders-0", None, None, [3, 2, 1], None), history(replay))
        self.assertIn(("clicks-0", 2, None, [2], True), history(replay))

    def test_a_dump_without_its_no_op_lines_is_whole(self):
        filtered = "".join(line for line in DUMP.read_text().splitlines(keepends=True) if "NO_OP" not in line)
        self.assertEqual(history(self.replay(self.write("dump.txt", filtered))), history(self.replay(SEGMENT)))
        without_change = re.sub(r"\| offset: 65 .*\n", "", filtered)
        self.assertIn(
            "records of this batch are missing", texts(self.replay(self.write("a.txt", without_change), status=2), "damage")[0]
        )


class BrokerLogs(ReplayCase):
    def test_layouts_of_containers_give_the_same_history(self):
        layouts = {
            "compose": lambda node, line: f"\x1b[36m{node}  |\x1b[0m {line}",
            "kubectl": lambda node, line: f"[pod/{node}/kafka] 2026-12-26T19:20:00.123456789Z {line}",
            "copied from a web page": lambda node, line: f"{node} | " + line.replace(" at ", "\u00a0at\u00a0"),
            "strimzi": lambda node, line: f"{node} | " + LINE_TIME.sub(r"\1", line) + " [main]",
            "strimzi for Kafka 4": lambda node, line: (
                f"{node} | " + re.sub(r"^\[(.{23})\] (\w+) ", r"\1 \2  [main] Partition:66 - ", line)
            ),
        }
        for folder in (KRAFT, ZOOKEEPER):
            logs = logs_of(folder)
            plain = self.replay(*sorted(folder.glob("*/*.log.gz")))
            entries = [
                (entry[:25], name.parent.name, entry)
                for name, text in logs.items()
                for entry in re.split(r"\n(?=\[20)", text.strip())
            ]
            for name, layout in layouts.items():
                with self.subTest(folder=folder.parent.name, layout=name):
                    lines = [
                        layout(node, line) for _, node, entry in sorted(entries, key=lambda e: e[0]) for line in entry.splitlines()
                    ]
                    replay = self.replay(self.write("all.txt", "\r\n".join(lines) + "\r\n"))
                    self.assertEqual((history(replay), events(replay)), (history(plain), events(plain)))
                    self.assertEqual(texts(replay, "availability"), texts(plain, "availability"))

    def test_rotated_files_in_any_order_and_standard_input(self):
        whole = self.replay(ZOOKEEPER)
        for name, text in logs_of(ZOOKEEPER).items():
            lines = text.splitlines(keepends=True)
            self.write(f"{name}.2026-12-26-19.gz", gzip.compress("".join(lines[: len(lines) // 2]).encode()))
            self.write(name, "".join(lines[len(lines) // 2 :]))
        self.assertEqual(history(self.replay(self.folder)), history(whole))
        piped = json.loads(run("replay", "--json", "-", stdin="".join(logs_of(ZOOKEEPER).values()).encode("utf-16"))[1])
        self.assertEqual((history(piped), texts(piped, "truncations")), (history(whole), texts(whole, "truncations")))

    def test_a_log_with_invalid_bytes_is_read_and_utf16_needs_its_mark(self):
        text = "".join(logs_of(ZOOKEEPER).values())
        stray = "[2026-12-26 19:00:00,000] INFO 北京 (kafka.Other)\n".encode("gbk")
        status, out, _ = run("replay", "--json", "-", stdin=text.encode() + stray)
        self.assertEqual((status, history(json.loads(out))), (0, history(self.replay(ZOOKEEPER))))
        status, out, err = run("replay", "--text", "-", stdin=text.encode("utf-16-le"))
        self.assertEqual(status, 2)
        self.assertIn("save it as UTF-8", out + err)

    def test_a_skewed_clock_is_reported_and_changes_no_order(self):
        def shifted(text, seconds):
            move = datetime.timedelta(seconds=seconds)
            layout = "%Y-%m-%d %H:%M:%S,%f"
            return LINE_TIME.sub(lambda m: f"[{(datetime.datetime.strptime(m[1], layout) + move).strftime(layout)[:-3]}]", text)

        for folder, more in ((ZOOKEEPER, []), (KRAFT, []), (KRAFT, [METADATA])):
            whole = self.replay(*self.write_logs(logs_of(folder)), *more)
            self.assertNotIn("log times", " ".join(texts(whole, "inputs")))
            for seconds, words in ((-40, r"(39|40)\.\d s behind"), (8 * 3600, r"8\.0 h ahead")):
                with self.subTest(folder=folder.parent.name, seconds=seconds, metadata=bool(more)):
                    logs = {
                        name: shifted(text, seconds if name.parent.name == "node-2" else 0)
                        for name, text in logs_of(folder).items()
                    }
                    replay = self.replay(*self.write_logs(logs), *more)
                    self.assertRegex(" ".join(texts(replay, "inputs")), f"The log times of node 2 are {words}")
                    self.assertEqual((history(replay), texts(replay, "truncations")), (history(whole), texts(whole, "truncations")))

    def test_what_one_log_lacks_is_unknown(self):
        replay = self.replay(ZOOKEEPER / "node-2" / "state-change.log.gz")
        self.assertIn(("orders-0", None, 0, None, False), history(replay))
        self.assertEqual(
            [
                text
                for text in texts(replay, "availability") + texts(replay, "unclean_elections")
                if re.match(r"No .*(offline|unclean) from", text)
            ],
            [],
        )
        self.assertRegex(" ".join(texts(replay, "availability")), "min.insync.replicas is not known")

    def test_describe_adds_only_partitions_that_no_log_mentions(self):
        described = self.write(
            "describe.txt",
            "".join(
                f"Topic: {name}\tTopicId: x\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: min.insync.replicas=2\n"
                f"\tTopic: {name}\tPartition: 0\tLeader: 2\tReplicas: 2,1\tIsr: 2\n"
                for name in ("quiet", "clicks")
            ),
        )
        logged = history(self.replay(ZOOKEEPER))
        added = [state for state in history(self.replay(ZOOKEEPER, described)) if state not in logged]
        self.assertEqual(added, [("quiet-0", 2, None, [2], None)])

    def test_a_truncation_after_clean_elections_was_not_committed(self):
        lines = [
            "[Broker id=1] Leader t-0 starts at leader epoch 4 from offset 0 with partition epoch 7, "
            "high watermark 0, ISR [1,2]. Previous leader epoch was 3.",
            "[Broker id=2] Leader t-0 starts at leader epoch 5 from offset 90 with partition epoch 8, "
            "high watermark 90, ISR [2]. Previous leader epoch was 4.",
            "[Broker id=1] Follower t-0 starts at leader epoch 5 from offset 95 with partition epoch 8 "
            "and high watermark 90. Current leader is 2. Previous leader epoch was 4.",
            "[UnifiedLog partition=t-0, dir=/data] Truncating to offset 90",
            "[Partition t-0 broker=2] ISR updated to 2,1  and version updated to 9",
            "[Partition t-0 broker=2] Shrinking ISR from 2,1 to 2. Leader: (highWatermark: 90, endOffset: 99).",
            "[Partition t-0 broker=2] ISR updated to 2  and version updated to 10",
        ]
        log = "".join(f"[2026-12-26 10:00:{i:02},000] INFO {line} (logger)\n" for i, line in enumerate(lines))
        replay = self.replay(self.write("a.log", log))
        self.assertRegex(
            texts(replay, "truncations")[0], "^t-0: broker 1 truncated offsets 90 to 94. The records had not been committed"
        )
        self.assertIn("replica.lag.time.max.ms", replay["events"][-1]["because"])
        with_gap = self.replay(self.write("a.log", log.replace("partition epoch 7", "partition epoch 5")))
        self.assertRegex(texts(with_gap, "truncations")[0], "The logs do not say whether")

    def test_a_failed_zookeeper_controller_shows_in_the_list_of_its_successor(self):
        lines = [
            "[Controller id=1] Currently active brokers in the cluster: HashSet(1, 2, 3)",
            "[Controller id=3] Currently active brokers in the cluster: HashSet(2, 3)",
        ]
        log = "".join(f"[2026-12-26 10:00:{i}0,000] INFO {line} (logger)\n" for i, line in enumerate(lines))
        self.assertEqual(texts(self.replay(self.write("a.log", log)), "first_failure")[0], "Broker 1 fenced.")

    def test_a_cut_line_and_a_cut_archive_are_reported(self):
        text = logs_of(ZOOKEEPER)[pathlib.Path("node-1/state-change.log")]
        cut = text[: text.rindex("zkVersion=") + 5]
        self.assertRegex(
            texts(self.replay(self.write("cut.log", cut), status=2), "damage")[0],
            f"^cut.log:{cut.count(chr(10)) + 1}: the line is incomplete",
        )
        packed = gzip.compress(text.encode())
        replay = self.replay(self.write("cut.log.gz", packed[: len(packed) // 2]), status=2)
        self.assertRegex(" ".join(texts(replay, "damage")), r"cut.log.gz is unreadable after byte \d+: unexpected end of file")
        self.assertIn(("orders-0", 1, 0, [1, 2, 3], False), history(replay))

    def test_a_log_that_ends_within_any_line_is_reported(self):
        text = logs_of(KRAFT)[pathlib.Path("node-1/server.log")]
        self.replay(self.write("whole.log", text.rstrip()))
        replay = self.replay(self.write("cut.log", text[:-30]), status=2)
        self.assertEqual(len(texts(replay, "damage")), 1)
        self.assertRegex(texts(replay, "damage")[0], f"^cut.log:{text.count(chr(10))}: the line is incomplete")

    def test_partial_input_says_what_may_be_missing(self):
        self.assertIn("An earlier failure is possible", texts(self.replay(ZOOKEEPER / "node-2"), "first_failure")[-1])
        self.assertIn("Records may have been lost", texts(self.replay(DUMP), "truncations")[-1])

    def test_a_zookeeper_election_cites_the_controller(self):
        election = next(s for s in self.replay(ZOOKEEPER)["summary"] if s["section"] == "unclean_elections")
        self.assertIn("from OfflinePartition to OnlinePartition", election["sources"][0]["quote"])

    def test_an_offset_that_no_time_zone_explains_is_a_problem(self):
        late = {name: text.replace("[2026-12-26 ", "[2026-12-28 ") for name, text in logs_of(KRAFT).items()}
        replay = self.replay(METADATA, *self.write_logs(late), status=2)
        self.assertRegex(texts(replay, "damage")[0], "No time zone explains .* so those logs were left out")
        self.assertEqual(replay["truncations"], [])


class BadInput(ReplayCase):
    def test_two_metadata_logs_with_one_cluster_id_can_be_from_two_clusters(self):
        paths = []
        for name in ("kraft-4.1.2", "kraft-4.4.0"):
            segment = next((KRAFT.parent.parent / name).glob("logs/node-100/__cluster_metadata-0/*.log"))
            self.write(f"{name}/meta.properties", "cluster.id=q8Zr0mTkQ1uW5cHdLx3aBg\n")
            paths.append(self.write(f"{name}/__cluster_metadata-0/{segment.name}", segment.read_bytes()))
        self.assertIn("it has a different batch", texts(self.replay(*paths, status=2), "damage")[0])

    def test_files_of_another_cluster_are_left_out(self):
        other = INCIDENTS / "kraft-4.4.0" / "logs"
        for ours, theirs in (
            (METADATA, SEGMENT),
            (KRAFT, other),
            (DUMP, ZOOKEEPER),
            (KRAFT / "node-1", other / "node-2"),
            (ZOOKEEPER, other / "node-100" / "controller.log.gz"),
        ):
            with self.subTest(theirs=theirs.name):
                replay = self.replay(ours, theirs, status=2)
                self.assertRegex(texts(replay, "damage")[0], "is from another cluster and was left out")
                self.assertEqual(events(replay), events(self.replay(ours)))

    def test_a_file_with_nothing_relevant(self):
        for content, words in (
            (b"hello\n", "is not a metadata log"),
            (b"\0" * 600, "is not a metadata log"),
            (b"", "Nothing about brokers"),
            (b"[2026-12-26 10:00:00,000] INFO Rolled a segment (x)\n", "Nothing about brokers"),
            (new_batch(0, SECRET.encode()), "not a metadata record"),
        ):
            code, out, errors = run("replay", "--text", self.write("some.log", content))
            self.assertEqual((code, out), (2, ""))
            self.assertRegex(errors, f"(?s)(?=.*some.log)(?=.*{words})(?=.*nothing to replay)")
            self.assertNotIn(SECRET, errors)
        self.assertEqual(run("replay", "--text", self.folder / "absent")[0], 2)

    def test_the_message_of_an_exception_on_a_quoted_line_is_left_out(self):
        lines = (
            "[2026-12-26 14:03:06,000] INFO [BrokerServer id=1] Starting broker (kafka.server.BrokerServer)\n"
            "[2026-12-26 14:03:07,000] ERROR [BrokerServer id=1] Fatal error during broker startup. Prepare to shutdown "
            f"org.apache.kafka.common.config.ConfigException: Invalid value {SECRET} (kafka.server.BrokerServer)\n"
        )
        saved = self.folder / "a.hwreplay"
        _, out, errors = run("replay", "--json", "-", "--save", saved, stdin=lines.encode())
        self.assertIn("ConfigException", out)
        self.assertNotIn(SECRET, out + errors + saved.read_text())

    def test_secrets_reach_no_output(self):
        config = bytes([1, 4, 0, 4, 1, 17]) + b"ssl.key.password" + bytes([len(SECRET) + 1]) + SECRET.encode() + b"\0"
        data = (METADATA / SEGMENT.name).read_bytes()
        self.write("in/0.log", data + new_batch(next_offset(data), config, ms=1798313000000))
        for name, text in logs_of(KRAFT).items():
            self.write(
                f"in/{name}",
                text.replace("with properties {", f"with properties {{x={SECRET}, ").replace(" (", f" ssl.key.password={SECRET} ("),
            )
        self.write(
            "dump/a.txt",
            DUMP.read_text().replace('"value":"2"', f'"value":"{SECRET}"').replace('"value":"1"}}', f'"value":"{SECRET}'),
        )
        for inputs in ("in", "dump"):
            files = [self.folder / name for name in ("a.html", "a.hwreplay", "a.hw")]
            _, out, errors = run(
                "replay", "--json", self.folder / inputs, "--report", files[0], "--save", files[1], "--simulate", files[2]
            )
            self.assertIn("unclean", out)
            self.assertNotIn(SECRET, out + errors + "".join(path.read_text() for path in files))


class Outputs(ReplayCase):
    def test_a_saved_replay_opens_whole(self):
        for inputs in (KRAFT, ZOOKEEPER / "node-2"):
            self.assertEqual(run("replay", inputs, "--save", self.folder / "a.hwreplay")[0], 0)
            self.assertEqual(self.replay(self.folder / "a.hwreplay"), self.replay(inputs))

    def test_the_frozen_file_of_version_1_opens(self):
        frozen = TESTS / "released" / "0.2.0" / "data" / "incident.hwreplay"
        self.assertEqual(history(self.replay(frozen)), history(self.replay(ZOOKEEPER)))
        self.assertEqual(texts(self.replay(frozen), "truncations"), texts(self.replay(ZOOKEEPER), "truncations"))
        lines = frozen.read_text().splitlines(keepends=True)
        self.assertRegex(
            texts(self.replay(self.write("cut.hwreplay", "".join(lines[:-1])), status=2), "damage")[0], "incomplete after line"
        )
        newer = self.write("new.hwreplay", "".join(lines).replace('"version":1', '"version":5'))
        self.assertRegex(texts(self.replay(newer, status=2), "damage")[0], "has format version 5")

    def test_the_frozen_files_of_later_versions_open(self):
        for version in (2, 3, 4):
            frozen = TESTS / "data" / "replays" / f"version-{version}.hwreplay"
            replay, expected = self.replay(frozen), json.loads(frozen.with_suffix(".json").read_text())
            for name, entries in expected.items():
                self.assertEqual([{key: entry[key] for key in entries[0]} for entry in replay[name]], entries, name)

    def test_the_frozen_file_of_version_4_keeps_its_causes_and_limits(self):
        frozen = TESTS / "data" / "replays" / "version-4.hwreplay"
        replay = self.replay(frozen)
        self.assertRegex(" ".join(texts(replay, "story")), "Broker 1 halted .* No space left on device")
        self.assertRegex(texts(replay, "first_failure")[-1], "^Node 9, .* No space left on device")
        self.assertEqual(run("replay", frozen, "--save", self.folder / "a.hwreplay")[0], 0)
        self.assertIn('"lacks_snapshot":true', (self.folder / "a.hwreplay").read_text())

    def test_the_example_tells_its_story(self):
        self.assertRegex(
            " ".join(texts(self.replay("--example"), "story")),
            r"^Committed records were lost in clicks-1, at offsets 9 to 11\. .* clicks-1 was offline for 7\.0 s\. .* "
            r"Broker 3 was shut down\. Broker 2 crashed while broker 3 was down, .* is false, so an admin client requested it",
        )

    def test_the_report_of_an_incident_warns_of_options_that_it_ignores(self):
        if "shot" not in run("--help")[1]:
            self.skipTest("built without the window")
        dump = self.write("a.log", DUMP.read_text())
        self.assertNotIn("do not apply", run("report", dump)[2])
        for option in (["--at", "5s"], ["--language", "zh_TW"], ["--rerun"], ["--every-event"]):
            status, _, errors = run("report", dump, *option)
            self.assertEqual(status, 0)
            self.assertIn("do not apply to an incident", errors)

    def test_the_report_is_self_contained_and_escapes_names(self):
        if "shot" not in run("--help")[1]:
            self.skipTest("built without the window")
        dump = self.write("a.log", DUMP.read_text().replace('"clicks"', '"<script>"'))
        self.assertEqual(run("report", dump)[0], 0)
        page = (self.folder / "a.html").read_text()
        self.assertIn("&#60;script&#62;-0 was offline for 18.3 s.", page)
        self.assertNotRegex(page, "<script|src=|href=|url\\(")

    def test_compare_answers_what_would_have_prevented_the_loss(self):
        for inputs in (SEGMENT, KRAFT, ZOOKEEPER, "--example"):
            with self.subTest(inputs=inputs):
                scenario = self.folder / "a.hw"
                self.assertEqual(run("replay", inputs, "--simulate", scenario)[0], 0)
                self.assertTrue(scenario.read_text().startswith("# Simulated, not observed."))
                self.assertEqual(run("play", scenario)[0], 0)
                table = run(
                    "compare",
                    scenario,
                    "--json",
                    "--vary",
                    "min.insync.replicas=1,2",
                    "--vary",
                    "unclean.leader.election.enable=true,false",
                )[1]
                self.assertEqual(
                    [row["mean"]["acknowledged_lost"] > 0 for row in json.loads(table)["rows"]], [True, False, False, False]
                )

    def test_a_simulation_begins_in_the_state_of_its_moment(self):
        scenario = self.folder / "a.hw"
        for moment in ("20s", "22:24:04", "2026-12-25 22:24:04"):
            self.assertEqual(run("replay", SEGMENT, "--simulate", scenario, "--at", moment)[0], 0)
            self.assertRegex(scenario.read_text(), r"(?s)down=1,2.*start broker 2.*start broker 1")
            self.assertEqual(run("play", scenario)[0], 0)
        self.assertRegex(run("replay", SEGMENT, "--simulate", scenario, "--at", "09:00:00")[2], "expected a time from")


if __name__ == "__main__":
    unittest.main()
