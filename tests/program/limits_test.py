"""docs/limits.md is current, and past each limit the program refuses quickly, in little memory, and names the limit."""

import base64
import gzip
import json
import os
import shutil
import socket
import struct
import subprocess
import tempfile
import unittest
from pathlib import Path

from capped_program import SANITIZED, capped
from generate_docs_limits import COMMAND, ROOT, constant, evaluate, with_tables

MIB = 1 << 20
DESCRIBE = (ROOT / "tests/data/inputs/describe.clean.txt").read_text(encoding="utf-8")
LOG_LINE = "[2026-01-01 10:00:00,000] INFO [ReplicaFetcher replicaId=1] Truncating t-0 " + "and more " * 100 + "\n"


class InAFolder(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enter(tempfile.TemporaryDirectory()))

    def enter(self, manager):
        entered = manager.__enter__()
        self.addCleanup(manager.__exit__, None, None, None)
        return entered

    def run_capped(self, *words, given=b"", memory=768 * MIB, seconds=1):
        """The system kills the program once it has used `seconds` of CPU time."""
        done = subprocess.run(capped(memory, seconds, *words), input=given, cwd=self.folder, capture_output=True, check=False)
        return done.returncode, (done.stdout + done.stderr).decode()

    def refuses(self, naming, *words, given=b""):
        status, output = self.run_capped(*words, given=given)
        self.assertIn(status, (1, 2), output[-500:])
        self.assertRegex(output[-2000:], rf"\b{naming}")

    def write(self, content):
        (self.folder / "input").write_bytes(content.encode() if isinstance(content, str) else content)
        return "input"


class LongScenarios(InAFolder):
    def test_thousands_of_produce_commands_take_little_time(self):
        scenario = "cluster brokers=3\ntopic create t partitions=1 replication=3\n" + "produce t-0 count=1\n" * 4000
        status, output = self.run_capped("play", self.write(scenario + "ledger produce4000\n"), seconds=5)
        self.assertEqual(status, 0, output[-500:])
        self.assertIn("produce4000: sent 1,", output)


@unittest.skipIf(SANITIZED, "needs an address-space limit")
class OutOfMemory(InAFolder):
    FLOOD = "producer start p topic=t rate=5000/s linger.ms=0 key=sequence\nadvance 24h\n"

    def expect_clear_end(self, *words, given=b"", memory=128 * MIB):
        status, output = self.run_capped(*words, given=given, memory=memory, seconds=60)
        self.assertEqual(status, 70, output[-500:])
        self.assertIn("highwater: out of memory. Free some memory", output)

    def test_play_says_what_to_do(self):
        self.expect_clear_end("play", self.write("cluster brokers=3\ntopic create t partitions=6 replication=3\n" + self.FLOOD))

    def test_serve_says_what_to_do(self):
        # Under the lower limit, the threads cannot start.
        for memory in (128 * MIB, 224 * MIB):
            given = b"topic create t partitions=150000 replication=3\nquit\n"
            self.expect_clear_end("serve", "--port", "0", given=given, memory=memory)


class Page(unittest.TestCase):
    def test_the_page_is_current(self):
        page = (ROOT / "docs/limits.md").read_text(encoding="utf-8")
        self.assertEqual(page, with_tables(page), f"docs/limits.md is stale. Run: {COMMAND}")
        stale = page.replace("| Controllers | ", "| Controllers | 1")
        self.assertNotEqual(stale, page)
        self.assertEqual(with_tables(stale), page)

    def test_a_missing_or_ambiguous_constant_is_an_error(self):
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "a.h").write_text("int kA = 1'000, kB = std::size_t{3} << 20U, kC = 1;\nint kC = 2;\n", encoding="utf-8")
            self.assertEqual([constant("a.h", name, Path(folder)) for name in ("kA", "kB")], [1000, 3 * MIB])
            for name in ("kC", "kD"):
                self.assertRaisesRegex(ValueError, name, constant, "a.h", name, Path(folder))
        self.assertRaises(ValueError, evaluate, "kOther * 2")


class Simulation(InAFolder):
    def test_commands(self):
        brokers = constant("core/cluster/world/members.h", "kBrokersMax")
        controllers = constant("core/cluster/top/cluster.cpp", "kControllersMax")
        partitions = constant("core/cluster/controller/controller_admin.cpp", "kPartitionsMax")
        replicas = constant("core/cluster/controller/controller_admin.cpp", "kReplicasMax")
        records = constant("core/language/parse_clients.cpp", "kMostRecords")
        start = "cluster brokers=4\ntopic create t partitions=1 replication=3\n"
        for text, naming in (
            (f"cluster brokers={brokers + 1}", brokers),
            ("cluster ids=" + ",".join(map(str, range(brokers + 1))), brokers),
            (f"cluster brokers=3 controllers={controllers + 1}", f"{controllers} controllers"),
            (f"{start}topic create u partitions={partitions} replication=1", f"{partitions} partitions"),
            (f"{start}topic create u partitions={replicas // 4} replication=4", f"{replicas} replicas"),
            (
                "cluster brokers=100\ntopic create t partitions=10000 replication=1\ntopic alter t replication=100",
                f"{replicas} replicas",
            ),
            (f"{start}produce t count={records + 1}", records),
            (f"{start}advance {constant('core/language/reader.h', 'kLongestWait') + 1}s", "24h"),
            (f"{start}lag broker 1 {constant('core/cluster/top/execute.cpp', 'kFaultMax') + 1}s", "(1 ?h|one hour)"),
            (f"{start}delay app->1 {constant('core/cluster/top/execute.cpp', 'kFaultMax') + 1}s", "1 hour"),
            (f"{start}inject Produce delay={constant('core/language/reader.h', 'kLongestWait') + 1}s", "24h"),
        ):
            with self.subTest(text[-50:]):
                self.refuses(naming, "play", self.write(text + "\n"))

    def test_an_injection_rule_takes_the_longest_duration(self):
        seconds = constant("core/language/reader.h", "kLongestWait")
        status, output = self.run_capped("play", self.write(f"cluster brokers=3\ninject Produce delay={seconds}s\n"))
        self.assertEqual(status, 0, output)

    def test_options(self):
        file = self.write("cluster brokers=3\ntopic create t partitions=1 replication=3\nproduce t\n")
        seeds = constant("app/compare_command.cpp", "compare:--seeds")
        runs = constant("core/scenario/compare/compare.h", "kComparedRunsMax")
        values = ",".join(map(str, range(runs // seeds + 1)))
        self.refuses(f"{runs} runs", "compare", file, "--vary", f"linger.ms={values}", "--seeds", str(seeds))
        self.refuses(seeds, "compare", file, "--vary", "acks=1,all", "--seeds", str(seeds + 1))
        brokers = constant("app/program.cpp", "serve:--brokers")
        self.refuses(brokers, "serve", "--port", "0", "--brokers", str(brokers + 1))


class Export(InAFolder):
    def test_a_long_lesson_or_run_is_refused_at_once(self):
        if "export" not in self.run_capped("--help", memory=4096 * MIB)[1]:
            self.skipTest("this build has no window")
        start = "cluster brokers=3\ntopic create t\nproducer start p topic=t rate=5/s\n"
        steps = f"@lesson\n  en: T\n@step\n  en: S\n{start}" + "@step\n  en: S\nadvance 1s\n" * 5000
        for text, naming in ((steps, "at most 2000"), (f"{start}advance 24h\n", "at most 2 h")):
            (self.folder / "a.hw").write_text(text)
            status, output = self.run_capped("export", "a.hw", "--out", "a.html", memory=4096 * MIB, seconds=3)
            self.assertEqual((status, naming in output), (2, True), output)


class Files(InAFolder):
    def test_scenario_size(self):
        size = constant("core/scenario/play/scenario_file.cpp", "kLargestFile")
        os.truncate(self.folder / self.write("cluster brokers=3\n"), size + 1)
        self.refuses(size, "play", "input")

    def test_scenario_lines(self):
        lines = constant("core/scenario/play/expected_output.h", "kMaxScenarioLines")
        self.refuses(f"{lines} lines", "play", self.write("\n" * lines + "cluster brokers=3\n"))
        length = constant("core/console/lines/parse_line.cpp", "kLongestLine")
        self.refuses(length, "play", self.write("cluster brokers=3\nfind " + "x" * length + "\n"))

    def test_link(self):
        text = "cluster brokers=3\n" + "".join(f"# {os.urandom(30).hex()}\n" for _ in range(400))
        self.refuses(constant("core/scenario/play/link.h", "kLinkLengthMax"), "link", self.write(text))

    def test_a_link_that_decompresses_to_too_much_is_not_called_damaged(self):
        size = constant("core/scenario/play/link.h", "kLinkedBytesMax")
        packed = gzip.compress(b"cluster brokers=3\n".ljust(size + 1, b"\n"))
        self.refuses(f"limit of {size // MIB} MiB", "play", "highwater:1/" + base64.urlsafe_b64encode(packed).decode().rstrip("="))


class Import(InAFolder):
    ALIASES = f"{constant('core/importer/yaml_nodes.h', 'kAliasedNodesMax')} values"
    WHOLE = constant("core/importer/large_input.h", "kWholeInputBytesMax")

    def test_nested_aliases(self):
        self.refuses(self.ALIASES, "import", str(ROOT / "tests/data/inputs/aliases.yaml"))

    def test_aliases_spread_over_many_documents(self):
        levels = "".join(f"  a{i}: &a{i} [{', '.join([f'*a{i - 1}'] * 9)}]\n" for i in range(1, 6))
        self.refuses(self.ALIASES, "import", self.write(f"spec:\n  a0: &a0 x\n{levels}---\n" * 200))

    def test_aliases_of_a_long_value(self):
        entries = "".join(f"    k{i}: *v\n" for i in range(5000))
        text = f"kind: KafkaTopic\nmetadata:\n  name: t\nspec:\n  v: &v {'x' * 200000}\n  config:\n{entries}"
        self.refuses(self.ALIASES, "import", self.write(text))

    def test_nesting(self):
        depth = constant("core/importer/read_json.cpp", "kDeepest")
        self.refuses(f"{depth} levels", "import", self.write('{"a":' * (depth + 1) + "1" + "}" * (depth + 1)))
        depth = constant("core/importer/yaml_nodes.cpp", "kDepthMax")
        self.refuses(f"{depth} levels", "import", self.write("spec: " + "[" * (depth + 1) + "]" * (depth + 1) + "\n"))

    def test_cluster_size(self):
        partitions = constant("core/cluster/controller/controller_admin.cpp", "kPartitionsMax")
        topic = "kind: KafkaTopic\nmetadata:\n  name: t\nspec:\n  partitions: 2000000000\n  replicas: 1\n"
        self.refuses(f"{partitions} partitions", "import", self.write(DESCRIBE + topic))

    def test_text_that_is_not_a_log(self):
        size = constant("core/importer/large_input.cpp", "kKeptBytesMax")
        self.refuses(f"{size // MIB} MiB", "import", "-", given=b"x" * (size + 1))

    def import_log(self, *words, given=b""):
        status, output = self.run_capped("import", *words, "--lose", "broker=103", given=given, memory=400 * MIB, seconds=60)
        self.assertRegex(output, r"Offline +1 +orders-1")
        return status, output

    def test_a_log_larger_than_the_memory_is_streamed(self):
        block = LOG_LINE.encode() * 1000
        blocks = 400 * MIB // len(block) + 1
        arguments = capped(400 * MIB, 60, "import", "-", "--lose", "broker=103")
        with subprocess.Popen(arguments, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
            for _ in range(blocks):
                process.stdin.write(block)
            output = process.communicate(DESCRIBE.encode() + block)[0].decode()
        self.assertEqual(process.returncode, 1)
        self.assertIn(f"line {blocks * 1000 + 1}: kafka-topics --describe", output)
        self.assertRegex(output, r"Offline +1 +orders-1")

    def test_a_large_log_in_other_encodings(self):
        for encoding, line_end in (("utf-16-le", "\r\n"), ("utf-16-be", "\r")):
            with self.subTest(encoding):
                # The bytes of these characters include those of LF and CR.
                line = LOG_LINE.replace("t-0", "\u0a0d\u0d0a\U0001f600")
                lines = self.WHOLE // len(line) // 2 + 1
                text = "\ufeff" + line * lines + DESCRIBE
                status, output = self.import_log(self.write(text.replace("\n", line_end).encode(encoding)))
                self.assertEqual(status, 1)
                self.assertIn(f"input:{lines + 1}: kafka-topics --describe", output)

    def test_only_the_log_messages_of_a_large_input_may_have_invalid_bytes(self):
        lines = self.WHOLE // len(LOG_LINE) + 1
        log = LOG_LINE.replace("t-0", "t-\xe9").encode("latin-1") * lines
        status, output = self.import_log(self.write(log + DESCRIBE.encode()))
        self.assertEqual(status, 1)
        self.assertRegex(output, r"Offline +1 +orders-1")
        self.refuses(f"line {lines + 2}: the file is not UTF-8", "import", self.write(log + "id,rack\n101,北京\n".encode("gbk")))
        self.refuses("line 1: the file is not UTF-8", "import", self.write((LOG_LINE * lines).encode("utf-16-le")))

    def test_damage_inside_a_large_log_names_its_line(self):
        lines = self.WHOLE // len(LOG_LINE) + 1
        status, output = self.import_log(self.write(DESCRIBE + LOG_LINE * lines + "Leader: 101\tReplicas: 101\n" + LOG_LINE * 3))
        self.assertEqual(status, 2)
        self.assertIn(f"input:{len(DESCRIBE.splitlines()) + lines + 1}: missing", output)

    def test_skipped_text_that_may_matter_makes_the_result_incomplete(self):
        size = constant("core/importer/large_input.cpp", "kUnmarkedBytesMax")
        line = "Something else " * 300 + "\n"
        status, output = self.import_log(self.write(line * (size // len(line) + 1) + "min.insync.replicas=3\n" + DESCRIBE))
        self.assertEqual(status, 2)
        self.assertIn(f"limit of {size // MIB} MiB", output)


class Serve(InAFolder):
    def serve(self, memory):
        arguments = capped(memory, 60, "serve", "--port", "0", "--topic", "t:1:3", "--json", "--end-with-stdin")
        process = self.enter(subprocess.Popen(arguments, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True))
        return process, json.loads(process.stdout.readline())

    def events(self, process):
        print("events", file=process.stdin, flush=True)
        return process.stdout.readline()

    def test_a_request_that_is_too_large_closes_the_connection(self):
        size = constant("core/protocol/frame_splitter.h", "most_bytes")
        process, ready = self.serve(768 * MIB)
        with socket.create_connection((ready["brokers"][0]["host"], ready["brokers"][0]["port"]), timeout=60) as client:
            client.sendall(struct.pack(">i", size + 1))
            self.assertEqual(client.recv(1), b"")
        self.assertIn(str(size), self.events(process))

    @unittest.skipIf(SANITIZED or not shutil.which("kcat"), "needs kcat and an address-space limit")
    def test_producers_can_write_more_than_the_address_space(self):
        process, ready = self.serve(512 * MIB)
        arguments = ["kcat", "-P", "-b", ready["bootstrap_servers"], "-t", "t", "-X", "message.timeout.ms=60000"]
        with subprocess.Popen([*arguments, "-X", "queue.buffering.max.kbytes=32768"], stdin=subprocess.PIPE) as producer:
            for _ in range(600):
                producer.stdin.write((b"x" * (MIB // 4 - 1) + b"\n") * 4)
        self.assertEqual(producer.returncode, 0)
        self.assertIn("highwater.log.max.bytes", self.events(process))


if __name__ == "__main__":
    unittest.main()
