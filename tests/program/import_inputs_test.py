"""`import` reads files as terminals, editors and chat tools leave them, or says what it could not read."""

import json
import os
import re
import shlex
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = str(Path(os.environ["HIGHWATER_PROGRAM"]).resolve())
DATA = Path(__file__).resolve().parents[1] / "data"
INPUTS = DATA / "inputs"


def run(*words):
    return subprocess.run([PROGRAM, *words], cwd=INPUTS, capture_output=True, encoding="utf-8", timeout=100, check=False)


def run_import(line):
    return run("import", *line.split())


def import_text(text, *words):
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "input.txt")
        file.write_bytes(text.encode())
        done = run("import", *words[:1], str(file), *words[1:])
    done.stdout = done.stdout.replace(str(file), "FILE")
    return done


class SharedInputs(unittest.TestCase):
    def loss(self, line):
        done = run_import(line + " --json")
        self.assertEqual(done.returncode, 1, done.stderr)
        result = json.loads(done.stdout)
        self.assertTrue(result["complete"])
        return result["losses"][0]

    def test_a_frozen_isr_is_questioned_and_the_unavailable_listing_decides(self):
        alone = json.loads(run_import("02-describe-windows-crlf.txt --json").stdout)
        self.assertIn("billing-0 are probably frozen: every other ISR lacks brokers 1,2", str(alone["warnings"]))
        both = json.loads(run_import("02-describe-windows-crlf.txt 02-unavailable-windows-crlf.txt --json").stdout)
        self.assertIn("1 partition offline: billing-0", str(both["problems"]))
        self.assertIn("assumed to be down: 1,2", str(both["warnings"]))
        self.assertNotIn("frozen", run_import("describe.clean.txt").stdout)

    def test_a_note_after_the_isr_is_not_part_of_it(self):
        result = json.loads(run_import("isr.note.txt --lose broker=1 --json").stdout)
        self.assertEqual(result["losses"][0]["offline"], ["t-0"])
        self.assertEqual(["filtered listing" in error["text"] for error in result["errors"]], [True])

    def test_coloured_and_wrapped_rows_keep_their_isr(self):
        for file in ("describe.isr-colour.txt", "describe.wrap80.txt"):
            with self.subTest(file):
                self.assertEqual(self.loss(f"{file} --lose broker=103")["offline"], ["orders-1"])

    def test_missing_rows_are_reported(self):
        done = run_import("describe.cut.txt --lose broker=103 --json")
        result = json.loads(done.stdout)
        self.assertEqual((done.returncode, result["complete"]), (2, False))
        self.assertRegex(" ".join(error["text"] for error in result["errors"]), r"orders.*\b3\b")

    def test_a_utf16_file_beside_another_is_read(self):
        self.assertEqual(self.loss("audit.txt orders.utf16.txt --lose broker=103")["offline"], ["orders-1"])

    def test_a_loss_that_is_not_simulated_says_so(self):
        self.assertIn("--lose was not simulated", run_import("describe.clean.txt --lose broker=103 --as original").stderr)

    def test_json_reports_an_error_that_comes_before_any_input(self):
        for line, cause in (
            ("--json", "needs a file"),
            ("--json audit.txt --out nosuch/a.hw", "nosuch"),
            ("--json --from 127.0.0.1:1 --config nosuch.properties", "nosuch.properties"),
        ):
            done = run_import(line)
            result = json.loads(done.stdout)
            self.assertEqual((done.returncode, result["complete"]), (2, False))
            self.assertIn(cause, result["errors"][0]["text"])

    def test_a_missing_file_is_an_error(self):
        done = run_import("audit.txt nosuch.txt --lose broker=103")
        self.assertEqual(done.returncode, 2)
        self.assertIn("nosuch.txt: cannot read", done.stderr)

    def test_indented_yaml_is_read(self):
        done = run_import("describe.clean.txt strimzi.indented.yaml --as describe")
        self.assertIn("Topic: payments", done.stdout)
        self.assertEqual(
            (done.returncode, done.stdout), (0, run_import("describe.clean.txt strimzi.clean.yaml --as describe").stdout)
        )

    def test_files_give_the_result_of_their_clean_twins(self):
        for file in ("describe.utf16.txt", "describe.ansi.txt", "describe.sheet.txt", "kcat.timestamp.json"):
            with self.subTest(file):
                twin = re.sub(r"\.\w+\.", ".clean.", file)
                done = run_import(file)
                self.assertEqual((done.returncode, done.stdout.replace(file, twin)), (0, run_import(twin).stdout))
                self.assertEqual(run_import(f"{file} --as reassignment").stdout, run_import(f"{twin} --as reassignment").stdout)

    def test_a_blank_after_a_rack_is_trimmed(self):
        files = " ".join(file.name for file in sorted(INPUTS.glob("rack-blank.*")))
        self.assertEqual(self.loss(f"{files} --lose rack=a")["offline"], ["orders-0"])

    def test_combined_nodes_lose_the_quorum(self):
        files = " ".join(file.name for file in sorted(INPUTS.glob("combined.*")))
        self.assertTrue(self.loss(f"{files} --lose broker=1,2")["quorum_lost"])

    def test_a_drain_during_a_reassignment_keeps_the_replication_factor(self):
        done = run_import("moving.topics.txt --goal drain=3 --as reassignment")
        replicas = [partition["replicas"] for partition in json.loads(done.stdout)["partitions"]]
        self.assertEqual((done.returncode, [len(set(ids) - {3}) for ids in replicas], max(map(len, replicas))), (0, [3, 3], 3))

    def test_nested_aliases_are_refused(self):
        done = run_import("describe.clean.txt aliases.yaml")
        self.assertEqual(done.returncode, 2)
        self.assertRegex(done.stderr, r"aliases.yaml:1: .*aliases expand")

    def test_client_settings_log_in(self):
        for kind in ("clean", "single-quotes", "utf16", "librdkafka"):
            with self.subTest(kind):
                command = f"{shlex.quote(PROGRAM)} import --from $KAFKA_BROKERS --config client.{kind}.properties"
                done = run("serve", "--port", "0", "--topic", "t:1:3", "--sasl", "alice:secret", "--exec", command)
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertIn("3 brokers, 1 topic, 1 partition", done.stdout)


def each_line(change):
    return lambda text: "".join(change(line) + "\n" for line in text.splitlines())


CHANGES = {
    "non-breaking spaces": lambda text: text.replace(" ", "\u00a0"),
    "narrow non-breaking spaces": lambda text: text.replace(" ", "\u202f"),
    "trailing blanks": each_line(lambda line: line + "  \t"),
    "indentation": each_line(lambda line: "    " + line),
    "indentation by a tab": each_line(lambda line: "\t" + line),
    "colours": each_line(lambda line: f"\x1b[1;32m{line}\x1b[0m"),
    "a Markdown fence": lambda text: f"```text\n{text}```\n",
    "a Markdown fence of tildes": lambda text: f"~~~\n{text}~~~\n",
    "timestamps": each_line(lambda line: "2026-12-25T10:00:00.123456789Z " + line),
    "timestamps in brackets": each_line(lambda line: "[2026-12-25 10:00:00,123] " + line),
    "times of day": each_line(lambda line: "[10:00:00] " + line),
    "carriage returns": lambda text: text.replace("\n", "\r"),
}
# Each file, and the describe output that it adds to.
FORMATS = {
    "inputs/describe.clean.txt": "",
    "inputs/kcat.clean.json": "",
    "inputs/strimzi.clean.yaml": "inputs/describe.clean.txt",
    "inputs/rack.clean.properties": "inputs/describe.clean.txt",
    "imports/11-kcat-L.txt": "",
    "imports/090-rpk.txt": "",
    "imports/088-configs-topic.txt": "imports/088-kcat.txt",
    "imports/091-compose-anchors.yml": "imports/091-describe.txt",
    "imports/14-generate-output.txt": "",
}


class PastedText(unittest.TestCase):
    def test_every_format_gives_the_result_of_the_clean_text(self):
        def result(text, base):
            done = import_text(text, str(DATA / base) if base else "--json", *(["--json"] if base else []))
            found = json.loads(done.stdout)
            remarks = {
                kind: [remark["text"] for remark in found[kind]] for kind in ("problems", "errors", "warnings", "assumptions")
            }
            return done.returncode, {**found, **remarks, "ignored": None}

        for file, base in FORMATS.items():
            text = (DATA / file).read_text(encoding="utf-8").rstrip("\n") + "\n"
            clean = result(text, base)
            self.assertGreater(clean[1]["partitions"], 0, file)
            for name, change in CHANGES.items():
                with self.subTest(file=file, change=name):
                    self.assertEqual(result(change(text), base), clean)

    def test_a_table_from_a_spreadsheet_gives_racks(self):
        for separator in "\t,;":
            with self.subTest(separator):
                table = "id,rack\r\n101,a\r\n102,b\r\n103,c\r\n".replace(",", separator)
                done = import_text(table, "describe.clean.txt", "--json")
                self.assertEqual([broker["rack"] for broker in json.loads(done.stdout)["brokers"]], ["a", "b", "c"])

    def test_control_characters_do_not_reach_the_terminal(self):
        row = "Topic: t\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1\n"
        topic = 'kind: KafkaTopic\nmetadata:\n  name: "x\\e[2Jy"\nspec:\n  partitions: 1\n'
        for text, words in (
            (row + "ring \a\b\u009b2J\n", ()),
            (row + "ring \a\b\u009b2J\n", ("--as", "describe")),
            (row + "Partition: 7 \a\n", ()),
            (row + topic, ()),
            (row + topic, ("--as", "describe")),
            (row + "broker.id=1\nbroker.rack=a\\u001b[2J #b\n", ("--lose", "rack=z")),
        ):
            with self.subTest(text=text, words=words):
                done = import_text(text, "audit.txt", *words)
                self.assertNotRegex(done.stdout + done.stderr, "[\x00-\x08\x0b-\x1f\x7f-\x9f]")
                self.assertRegex(done.stdout + done.stderr, r"\\x(07|1[bB])")


if __name__ == "__main__":
    unittest.main()
