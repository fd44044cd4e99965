"""Names with control characters, invalid UTF-8 or markup stay text in every output of the built program."""

import json
import os
import pathlib
import re
import socket
import struct
import subprocess
import tempfile
import time
import unittest
import urllib.request
from xml.etree import ElementTree

PROGRAM = str(pathlib.Path(os.environ["HIGHWATER_PROGRAM"]).resolve())
INPUTS = pathlib.Path(__file__).resolve().parents[1] / "data" / "inputs"

ODD = b"id\x1b[31m\xff\nFAKE"
SHOWN = r"id\x1b[31m\xff\x0aFAKE"
# A lossy escape would give two of these the same label.
LOOKALIKES = [b"g\xff", b"g\xfe", rb"g\xff", "g\ufffd".encode()]
PRODUCE, METADATA, OFFSET_COMMIT, FIND_COORDINATOR, JOIN_GROUP, LIST_GROUPS, INIT_PRODUCER_ID = 0, 3, 8, 10, 11, 16, 22


def string(value):
    return struct.pack(">h", len(value)) + value


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = (crc >> 1) ^ (0x82F63B78 * (crc & 1))
    return crc ^ 0xFFFFFFFF


def batch(key, value):
    """One record. Every length is below 64, so each varint is one byte."""
    record = bytes([0, 0, 0, 2 * len(key)]) + key + bytes([2 * len(value)]) + value + b"\0"
    now = int(time.time() * 1000)
    checked = struct.pack(">hiqqqhii", 0, 0, now, now, -1, -1, -1, 1) + bytes([2 * len(record)]) + record
    return struct.pack(">qiibI", 0, len(checked) + 9, -1, 2, crc32c(checked)) + checked


def run(*words):
    return subprocess.run([PROGRAM, *words], stdin=subprocess.DEVNULL, capture_output=True, timeout=100, check=False)


def wait_for(condition):
    deadline = time.monotonic() + 60
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError
        time.sleep(0.05)
    return result


class Printable(unittest.TestCase):
    def printable(self, output):
        """Decodes output that must be valid UTF-8 without control characters or a forged line."""
        text = output.decode()
        self.assertNotRegex(text, r"[\x00-\x08\x0b-\x1f\x7f-\x9f]")
        self.assertNotRegex(text, r"(?m)^FAKE")
        return text


class OddIds(Printable):
    """A client uses ODD as its client id, group id, transactional id and record key."""

    @classmethod
    def setUpClass(cls):
        options = "--port 0 --control 0 --metrics 0 --json --brokers 1 --topic t:1:1 --set group.initial.rebalance.delay.ms=0"
        server = subprocess.Popen([PROGRAM, "serve", *options.split()], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
        for end in (server.stdout.close, server.wait, server.kill):
            cls.addClassCleanup(end)
        cls.ready = json.loads(server.stdout.readline())
        broker = cls.ready["brokers"][0]
        cls.connection = socket.create_connection((broker["host"], broker["port"]), timeout=60)
        cls.addClassCleanup(cls.connection.close)
        cls.responses = cls.connection.makefile("rb")
        cls.addClassCleanup(cls.responses.close)

        partition = struct.pack(">i", 1) + string(b"t") + struct.pack(">ii", 1, 0)
        records = batch(ODD, b'["\xc2\x9b\x7f"]')
        cls.succeed(PRODUCE, 3, struct.pack(">hhi", -1, 1, 30000) + partition + struct.pack(">i", len(records)) + records, 15)
        for kind in (0, 1):
            cls.succeed(FIND_COORDINATOR, 1, string(ODD) + bytes([kind]), 4)
        cls.succeed(INIT_PRODUCER_ID, 0, string(ODD) + struct.pack(">i", 60000), 4)
        for group in [ODD, *LOOKALIKES]:
            commit = string(group) + struct.pack(">i", -1) + string(b"") + struct.pack(">q", -1)
            cls.succeed(OFFSET_COMMIT, 2, commit + partition + struct.pack(">q", 0) + string(b""), 15)
        subscription = struct.pack(">hi", 0, 1) + string(b"t") + struct.pack(">i", -1)
        protocols = struct.pack(">i", 1) + string(b"range") + struct.pack(">i", len(subscription)) + subscription
        cls.joined = cls.succeed(
            JOIN_GROUP, 0, string(ODD) + struct.pack(">i", 300000) + string(b"") + string(b"consumer") + protocols, 0
        )

    @classmethod
    def succeed(cls, api, version, body, error_at):
        """Repeats a request until its error code is 0, because leaders and coordinators take time to load."""

        def attempt():
            request = struct.pack(">hhi", api, version, 1) + string(ODD) + body
            cls.connection.sendall(struct.pack(">i", len(request)) + request)
            response = cls.responses.read(struct.unpack(">i", cls.responses.read(4))[0])[4:]
            return response if response[error_at : error_at + 2] == b"\0\0" else None

        return wait_for(attempt)

    def ctl(self, *words):
        done = run("ctl", "--control", self.ready["control"], *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return self.printable(done.stdout)

    def test_answers_escape_ids(self):
        for line in ("groups", "groups * members", "groups * state", "groups *", "transactions", "ledger", "events"):
            with self.subTest(line):
                self.assertIn(SHOWN, self.ctl(line))

    def test_answers_escape_keys_and_values(self):
        for line in ("record t-0 0", "find FAKE"):
            with self.subTest(line):
                self.assertIn("FAKE", self.ctl(line))

    def test_causes_escape_ids(self):
        self.assertIn(SHOWN, "".join(self.ctl(f"why event {number}") for number in range(1, 5)))

    def test_columns_line_up_after_escaping(self):
        head, *rows = self.ctl("groups").splitlines()
        row = next(row for row in rows if row.startswith(SHOWN))
        self.assertEqual(row.index("__consumer_offsets"), head.index("OFFSETS-PARTITION"))

    def test_json_holds_the_escaped_id(self):
        self.assertIn(SHOWN, json.loads(self.ctl("--json", "groups"))["output"])

    def test_the_wire_protocol_returns_ids_unchanged(self):
        self.assertIn(string(ODD), self.succeed(LIST_GROUPS, 0, b"", 0))
        self.assertIn(ODD + b"-", self.joined)

    def test_metrics_have_one_valid_series_for_each_group(self):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

        def labels():
            with opener.open(self.ready["metrics"], timeout=60) as page:
                found = re.findall(
                    r'(?m)^kafka_consumergroup_lag\{consumergroup="((?:[^"\\\n]|\\[\\"n])*)"\} -?\d+$', self.printable(page.read())
                )
            return found if len(found) == len(LOOKALIKES) + 1 else None

        self.assertCountEqual(wait_for(labels), [r"id\\x1b[31m\\xff\nFAKE", r"g\\xff", r"g\\xfe", r"g\\x5cxff", "g\ufffd"])

    def test_attach_escapes_the_ids_of_a_real_cluster(self):
        attach = subprocess.Popen(
            [PROGRAM, "attach", self.ready["bootstrap_servers"], "--text", "--forget"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
        )
        for end in (attach.stdin.close, attach.stdout.close, attach.wait, attach.kill):
            self.addCleanup(end)

        def lists_the_group():
            # Groups are polled later than brokers. The answer to `offsets` marks the end.
            attach.stdin.write(b"groups * members\nfind FAKE\noffsets t\n")
            attach.stdin.flush()
            output = b""
            while (line := attach.stdout.readline()) and not line.startswith(b"t:0:"):
                output += line
            return SHOWN in self.printable(output)

        wait_for(lists_the_group)


class Scenarios(Printable):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def test_racks_and_simulated_clients_are_escaped(self):
        name = "n\u009b31m"  # C1 CSI. The scenario reader refuses a raw ESC.
        lines = [
            f'cluster brokers=3 racks="{name}","{name}",c',
            "topic create t partitions=1 replication=3",
            f'producer start "{name}" topic=t rate=5/s',
            "advance 2s",
        ]
        for question in ("brokers", "what-if", "ledger", "events"):
            with self.subTest(question):
                path = self.folder / "odd.hw"
                path.write_text("\n".join([*lines, question, ""]), encoding="utf-8")
                done = run("play", str(path))
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertIn(r"n\xc2\x9b31m", self.printable(done.stdout))

    def test_a_client_without_an_error_is_escaped(self):
        name = "n\u009b31m"
        for start in (f'producer start "{name}" topic=t rate=5/s', f'consumer start "{name}" topic=t group=g'):
            with self.subTest(start):
                path = self.folder / "odd.hw"
                path.write_text(f'cluster brokers=3\ntopic create t\n{start}\nwhy error "{name}"\n', encoding="utf-8")
                done = run("play", str(path))
                self.assertRegex(self.printable(done.stdout + done.stderr), r"n\\xc2\\x9b31m has not")

    def test_packets_are_escaped(self):
        name = "n\u009b31m"
        lines = [
            "cluster brokers=1",
            "topic create t partitions=1 replication=1",
            f'consumer start "{name}" group="{name}" topic=t',
        ]
        # Only some of these packets are in flight at each moment. The other questions are rejected.
        lines += 5 * ["advance 1ms", *(f"packet {number}" for number in range(1, 16))]
        path = self.folder / "packets.hw"
        path.write_text("\n".join(lines), encoding="utf-8")
        output = self.printable(run("play", str(path)).stdout)
        self.assertIn(r"consumer n\xc2\x9b31m -> broker 0", output)
        self.assertIn(r"FindCoordinator of group n\xc2\x9b31m", output)

    def test_a_screenshot_shows_markup_as_typed(self):
        if b"shot" not in run("--help").stdout:
            self.skipTest("built without the window")
        path = self.folder / "markup.svg"
        done = run("shot", str(INPUTS / "markup.hw"), "--select", "<i>CONS</i>", "--out", str(path))
        self.assertEqual(done.returncode, 0, done.stderr)
        texts = [text.strip() for text in ElementTree.parse(path).getroot().itertext()]
        self.assertIn("Consumer <i>CONS</i>", texts)
        self.assertNotIn("GRP", texts)
        self.assertNotIn(b"nothing is selected", done.stderr)

    def test_a_screenshot_warns_of_an_unknown_selection(self):
        if b"shot" not in run("--help").stdout:
            self.skipTest("built without the window")
        for name in ("nobody", "broker 77"):
            done = run("shot", str(INPUTS / "markup.hw"), "--select", name, "--out", str(self.folder / "unknown.svg"))
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertIn(f"no broker, partition or client is named {name}", done.stderr.decode())


if __name__ == "__main__":
    unittest.main()
