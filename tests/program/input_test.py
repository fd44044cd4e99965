"""Scenarios and commands as people save, type and paste them. Each form must give the result of the clean text, or a message."""

import json
import os
import pathlib
import shutil
import subprocess
import tempfile
import unittest
from xml.etree import ElementTree

PROGRAM = str(pathlib.Path(os.environ["HIGHWATER_PROGRAM"]).resolve())
ROOT = pathlib.Path(__file__).resolve().parents[2]
INPUTS = ROOT / "tests/data/inputs"
CLEAN = (INPUTS / "scenario.clean.hw").read_text()
SETUP = "cluster brokers=3 racks=a,b,c\ntopic create t assignment=0:1:2\n"
CREATE = "kafka-topics.sh --bootstrap-server localhost:9092 --create --topic u --partitions 2"


def each_line(change):
    return lambda text: "".join(change(line) + "\n" for line in text.splitlines()).encode()


FORMS = {
    "bom": lambda text: text.encode("utf-8-sig"),
    "utf16le": lambda text: ("\ufeff" + text.replace("\n", "\r\n")).encode("utf-16-le"),
    "utf16be": lambda text: ("\ufeff" + text).encode("utf-16-be"),
    "crlf": lambda text: text.replace("\n", "\r\n").encode(),
    "cr": lambda text: text.replace("\n", "\r").encode(),
    "nbsp": lambda text: text.replace(" ", "\u00a0").encode(),
    "ideographic space": lambda text: text.replace(" ", "\u3000").encode(),
    "trailing blanks": each_line(lambda line: line + " \t"),
    "indented": each_line(lambda line: "    " + line),
    "tab": each_line(lambda line: "\t" + line),
    "colours": each_line(lambda line: f"\x1b[32m{line}\x1b[0m"),
    "fence": lambda text: f"```text\n{text}```\n".encode(),
    "ci timestamps": each_line(lambda line: "2026-01-02T03:04:05.6789012Z " + line),
    "log4j timestamps": each_line(lambda line: "[2026-01-02 03:04:05,678] " + line),
}


def run(*words, given=b""):
    done = subprocess.run([PROGRAM, *map(str, words)], input=given, capture_output=True, timeout=100, check=False)
    return done.returncode, done.stdout.decode(), done.stderr.decode()


class InAFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        os.chdir(folder)
        self.file = pathlib.Path("a.hw")

    def play(self, text, *options):
        self.file.write_bytes(text if isinstance(text, bytes) else text.encode())
        return run("play", self.file, *options)

    def assert_refused(self, result, *parts):
        self.assertEqual(result[0], 2, result)
        for part in parts:
            self.assertIn(part, result[2])


class Files(InAFolder):
    def test_the_recorded_inputs_equal_their_twins(self):
        for name in ("racks.fullwidth", "scenario.nbsp", "scenario.trailing-blanks"):
            with self.subTest(name):
                clean = run("play", INPUTS / f"{name.split('.')[0]}.clean.hw")
                self.assertEqual(clean[0], 0)
                self.assertEqual(run("play", INPUTS / f"{name}.hw"), clean)

    def test_a_legacy_encoding_is_refused_with_advice(self):
        self.assert_refused(run("play", INPUTS / "scenario.gbk.hw"), "scenario.gbk.hw:1:", "Save it as UTF-8")
        self.assert_refused(self.play(b"cluster brokers=1\rbroker add 2 rack=z\xfcrich\r"), "a.hw:2:", "Save it as UTF-8")

    def test_utf16_without_a_mark_is_refused_with_advice(self):
        for encoding in ("utf-16-le", "utf-16-be"):
            self.assert_refused(self.play(CLEAN.encode(encoding)), "a.hw:1:", "Save it as UTF-8")

    def test_record_keeps_utf32(self):
        text = "\ufeff# 訂單\n" + SETUP + "topics\n----\n{}\n"
        self.assertEqual(self.play(text.format("old").encode("utf-32-le"), "--record")[0], 0)
        self.assertEqual(self.file.read_bytes(), text.format("t").encode("utf-32-le"))

    def test_each_form_of_a_scenario_equals_the_clean_one_and_can_fail(self):
        clean = self.play(CLEAN, "--json")
        for name, form in FORMS.items():
            with self.subTest(name):
                if name != "fence":
                    self.assertEqual(self.play(form(CLEAN), "--json"), clean)
                self.assertEqual(self.play(form(SETUP + "topics\n----\nt\n"))[0], 0)
                self.assertEqual(self.play(form(SETUP + "topics\n----\nu\n"))[0], 1)

    def test_each_form_of_a_lesson_equals_the_clean_one(self):
        lesson = (ROOT / "resources/lessons/01-copies.hw").read_text()
        clean = self.play(lesson)
        self.assertEqual(clean[0], 0)
        for name, form in FORMS.items():
            with self.subTest(name):
                self.assertEqual(self.play(form(lesson)), clean)

    def test_record_changes_only_the_blocks(self):
        text = "# 訂單 \U0001f600\n" + SETUP + "topic create u\n----\nCreated topic u.\n\ntopics\n----\n{}\n\n# end\n"
        for name, form in FORMS.items():
            with self.subTest(name):
                self.assertEqual(self.play(form(text.format("old")), "--record")[0], 0)
                expected = form(text.format("t\nu"))
                if name in ("trailing blanks", "colours"):
                    expected = expected.replace(form("t\nu"), b"t\nu\n")
                self.assertEqual(self.file.read_bytes(), expected)

    def test_record_keeps_a_file_named_new(self):
        pathlib.Path("a.hw.new").write_text("mine")
        self.assertEqual(self.play(SETUP + "topics\n----\n", "--record")[0], 0)
        self.assertEqual(self.file.read_text(), SETUP + "topics\n----\nt\n")
        self.assertEqual(pathlib.Path("a.hw.new").read_text(), "mine")

    def test_a_file_without_commands_never_passes(self):
        for text in ("", "\ufeff\n", "# cluster brokers=3\n", "```\n```\n"):
            for options in ([], ["--json"], ["--record"], ["--junit", "out.xml"]):
                self.assert_refused(self.play(text, *options), "no commands")
            self.assertEqual(ElementTree.parse("out.xml").find("testsuite").get("errors"), "1")
            self.assert_refused(run("compare", self.file, "--vary", "acks=1,all"), "does not create a cluster")

    def test_rejected_lines_show_no_secrets_and_no_control_characters(self):
        for line in (
            "set topic t ssl.key.password=hunter2",
            "set topic t ssl.key.password＝hunter2 swordfish",
            "set topic t ssl.key.password=hunter2\n----\nother",
            "$ kafka-configs.sh --alter --topic t \\\n --add-config ssl.key.password=hunter2 swordfish",
        ):
            for options in ([], ["--json"]):
                code, out, err = self.play(SETUP + line, *options)
                self.assertNotEqual(code, 0)
                self.assertNotRegex(out + err, "hunter2|swordfish")
        _, out, err = self.play(SETUP + 'describe "a\\x1b[2J\\xff"')
        self.assertIn("a\\x1b[2J\\xff", out)
        self.assertNotIn("\x1b", out + err)


class Spellings(InAFolder):
    def assert_same(self, clean, *others, then="describe\nbrokers\nevents\n"):
        expected = self.play(f"{SETUP}{clean}\n{then}")
        self.assertEqual(expected[0], 0, expected)
        for other in others:
            with self.subTest(other):
                self.assertEqual(self.play(f"{SETUP}{other}\n{then}"), expected)

    def test_keywords_and_enumerated_values_in_any_case(self):
        self.assert_same("kill broker 1", "Kill broker 1", "KILL BROKER 1", "ｋｉｌｌ broker １", "kill \\\n  broker 1")
        self.assert_same("produce t-0 count=2 acks=all", "produce t-0 count=2 acks=ALL", "Produce t-0 Count＝２ ACKS=All")
        self.assert_same("set topic t cleanup.policy=compact,delete", "Set Topic t cleanup.policy=Compact，DELETE")
        self.assert_same("cut controller->1", "CUT Controller\u2013>1")
        self.assert_same("freeze replica t-0 1\nadvance 40s", "Freeze Replica t-0 1\nadvance 40s")

    def test_names_keep_their_case(self):
        self.assert_refused(self.play(SETUP + "describe T"), "rejected")
        self.assertIn("Topic: Unavailable", self.play(SETUP + "topic create Unavailable\ndescribe Unavailable")[1])

    def test_durations(self):
        for text in ("90s", "90 s", "1m30s", "1m 30s", "1 M 30 S", "1m29s1000ms", "90 seconds", "1 min 30 sec"):
            out = self.play(f"{SETUP}advance {text}\nsettle limit={text}", "--json")[1]
            advance, settle = map(json.loads, out.splitlines()[-2:])
            self.assertEqual((advance["time_us"], settle["ok"]), (90_000_000, True), text)
        for text in ("1m30", "30s1m", "1s 2s", "1 0s"):
            self.assert_refused(self.play(f"{SETUP}advance {text}"), "a.hw:3:")

    def test_sizes(self):
        sizes = ("1.5MB", "1536kb", "1536 KiB", "1.5M", "1572864B")
        tool = "kafka-configs.sh --alter --topic t --add-config 'retention.bytes=1.5MB'"
        self.assert_same("set topic t retention.bytes=1572864", tool, *(f"set topic t retention.bytes={size}" for size in sizes))
        self.assert_same("reassign t-0 replicas=1,2 throttle=1048576", "reassign t-0 replicas=1,2 throttle=1MB/s")
        for setting in ("retention.bytes=1.024KB", "retention.bytes=0.1KB", "retention.bytes=99999999TB", "retention.ms=1MB"):
            self.assert_refused(self.play(f"{SETUP}set topic t {setting}"), "a.hw:3:")

    def test_smart_quotes_quote_and_ascii_quotes_protect(self):
        self.assert_same('broker add 3 rack="x y"', "broker add 3 rack=“x y”", "broker add 3 rack=\u2018x y\u2019")
        name = "“a，b”\u00a0１"
        self.assertIn(name, self.play(f'{SETUP}broker add 3 rack="{name}"\nbrokers')[1])
        self.assert_refused(self.play(SETUP + "broker add 3 rack=“x"), "a.hw:3:", "not closed")
        self.assertEqual(self.play(SETUP + "topics\n\u2014\u2014\nother\n")[0], 1)

    def test_pasted_kafka_commands(self):
        prompts = (
            "$ ",
            "% ",
            "user@host:~/kafka$ ",
            "[root@k1 bin]# ",
            "me@mac kafka % ",
            "bash-5.1$ ",
            "PS C:\\kafka> ",
            "C:\\kafka>",
        )
        tools = (
            "bin\\windows\\kafka-topics.bat",
            ".\\Kafka-Topics.BAT",
            '& "C:\\Program Files\\kafka\\bin\\windows\\kafka-topics.bat"',
        )
        self.assert_same(
            CREATE,
            *(prompt + CREATE for prompt in prompts),
            *(CREATE.replace("kafka-topics.sh", tool) for tool in tools),
            *(CREATE.replace(" --", f"{end}--") for end in (" \\\n  ", "\\ \n ", " ^\r\n", " `\n>> ", " \\\n> ")),
            *(CREATE.replace("--", dash) for dash in ("\u2013", "\u2014")),
            CREATE + " --command-config client.properties",
            CREATE + ' --command-config "C:\\conf\\client.properties"',
        )

    def test_text_before_a_kafka_command_is_named(self):
        self.assert_refused(self.play(SETUP + "1. kafka-topics.sh --list"), "remove the text before it")

    def test_half_a_command_is_refused(self):
        for rest in ("", "\n", "\n\n --if-not-exists\n", "\n# note\n", "\n----\nCreated topic u.\n"):
            result = self.play(f"{SETUP}{CREATE} \\{rest}")
            self.assert_refused(result, "a.hw:3:", "continuation")
            self.assertEqual(result[1], "")

    def test_a_comment_is_not_continued(self):
        self.assert_same("kill broker 1", "# C:\\ \\\nkill broker 1", "kill broker 1 # see \\")

    def test_serve_takes_the_same_spellings(self):
        words = ("serve", "--port", "0", "--racks", "a，b，c", "--topic", "t:1:3:min.insync.replicas=２", "--exec", "true")
        self.assertEqual(run(*words)[0], 0)

    def test_compare_takes_the_same_spellings(self):
        self.file.write_text(SETUP + "produce t-0 count=2\n")
        clean = run("compare", self.file, "--vary", "acks=1,all")
        self.assertEqual(clean[0], 0)
        self.assertEqual(run("compare", self.file, "--vary", "Acks=1，ALL"), clean)


class Racks(InAFolder):
    def test_any_rack_name_survives_export_and_import(self):
        cases = {INPUTS / "rack.comma.properties": "a,b", INPUTS / "rack.latin1.properties": "zürich"}
        for i, name in enumerate(('a "b"', "it's", "a\\", "a，b", "“x”", "a,b\\,c")):
            path = pathlib.Path(f"{i}.properties")
            path.write_text("broker.id=103\nbroker.rack=" + name.replace("\\", "\\\\") + "\n", encoding="utf-8-sig")
            cases[path] = name
        for path, name in cases.items():
            with self.subTest(name):
                json.loads(run("import", INPUTS / "describe.clean.txt", path, "--json")[1])
                self.assertEqual(run("import", INPUTS / "describe.clean.txt", path, "--out", "o.hw")[0], 0)
                code, out, _ = self.play(pathlib.Path("o.hw").read_text() + "brokers\n")
                self.assertEqual(code, 0)
                self.assertIn(f" {name} ", next(line for line in out.splitlines() if line.startswith("103")) + " ")

    def import_racks(self, name, content):
        pathlib.Path(name).write_bytes(content)
        return run("import", INPUTS / "describe.clean.txt", name, "--json")

    def test_a_table_is_read_by_its_mark_or_refused(self):
        table = "id,rack\r\n101,a\r\n102,北京\r\n103,上海\r\n"
        clean = self.import_racks("racks.csv", table.encode())
        self.assertIn("北京", clean[1])
        for encoding in ("utf-8-sig", "utf-16", "utf-32"):
            self.assertEqual(self.import_racks("racks.csv", table.encode(encoding)), clean, encoding)
        for encoding, line in (("gbk", 3), ("utf-16-le", 1), ("utf-16-be", 1)):
            result = self.import_racks("racks.csv", table.encode(encoding))
            self.assert_refused(result, f"racks.csv: error: line {line}:", "Save it as UTF-8")

    def test_properties_are_latin1_unless_they_have_a_mark(self):
        for encoding, rack in (("latin-1", "zürich"), ("utf-8", "zÃ¼rich"), ("utf-8-sig", "zürich"), ("utf-16", "zürich")):
            result = self.import_racks("server.properties", "broker.id=103\nbroker.rack=zürich\n".encode(encoding))
            self.assertIn(f'"{rack}"', result[1], encoding)

    def test_the_files_of_a_compose_project_are_refused_by_name(self):
        broker = "services:\n  kafka:\n    image: apache/kafka:4.1.0\n    env_file: kafka.env\n"
        pathlib.Path("compose.yaml").write_text(broker)
        pathlib.Path("kafka.env").write_bytes("KAFKA_BROKER_RACK=北京\n".encode("gbk"))
        self.assert_refused(run("import", "compose.yaml", "kafka.env"), "kafka.env: line 1:", "Save it as UTF-8")
        pathlib.Path("compose.yaml").write_text("include: [other.yaml]\n" + broker.replace("    env_file: kafka.env\n", ""))
        pathlib.Path("other.yaml").write_bytes("# 北京\nservices: {}\n".encode("gbk"))
        self.assert_refused(run("import", "compose.yaml"), "other.yaml: line 1:", "Save it as UTF-8")


class Streams(InAFolder):
    PASTE = "$ kafka-topics.sh --create \\\n    --topic u\nTopics\n"

    def serve(self):
        words = [PROGRAM, "serve", "--port", "0", "--control", "0", "--json", "--topic", "t:1:3", "--end-with-stdin"]
        process = subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        for end in (process.stdin.close, process.stdout.close, process.wait, process.kill):
            self.addCleanup(end)
        return json.loads(process.stdout.readline())

    def test_serve_reads_each_form_from_standard_input(self):
        for name, form in FORMS.items():
            with self.subTest(name):
                code, out, _ = run("serve", "--port", "0", "--json", given=form(self.PASTE + "Quit\n"))
                self.assertEqual(
                    (code, [json.loads(line)["output"] for line in out.splitlines()[1:]]), (0, ["Created topic u.", "u"])
                )

    def test_serve_never_runs_half_a_command(self):
        code, out, err = run("serve", "--port", "0", given=f"{CREATE} \\\n\nquit\n".encode())
        self.assertNotEqual(code, 0)
        self.assertNotIn("Created", out)
        self.assertIn("continuation", err)

    def test_ctl_joins_lines_and_refuses_half_a_command(self):
        ctl = ("ctl", "--control", self.serve()["control"])
        code, _, err = run(*ctl, given=b"kafka-topics.sh --delete --topic t \\\n")
        self.assertEqual(code, 1)
        self.assertIn("continuation", err)
        self.assertEqual(run(*ctl, given=FORMS["utf16le"](self.PASTE)), (0, "Created topic u.\nt\nu\n", ""))
        self.assertNotIn("hunter2", run(*ctl, "set topic t ssl.key.password＝hunter2 x")[2])
        self.assertIn("UTF-8", run(*ctl, given=b"describe z\xfcrich\n")[2])

    def test_ctl_refuses_invalid_text_even_in_quotes(self):
        ctl = ("ctl", "--control", self.serve()["control"])
        for given in ('broker add 7 rack="北京"\n'.encode("gbk"), "topics\n".encode("utf-16-le")):
            code, _, err = run(*ctl, given=given)
            self.assertEqual(code, 1)
            self.assertIn("Save or send it as UTF-8", err)
        self.assertEqual(run(*ctl, given="topics\r\n".encode("utf-32")), (0, "t\n", ""))

    def test_attach_checks_the_bootstrap_server_of_each_form(self):
        own, other = self.serve()["bootstrap_servers"], self.serve()["bootstrap_servers"]
        delete = "kafka-topics.sh --delete --topic t"
        refused = [
            f"$ {delete} \\\n  --bootstrap-server {other}",
            f"C:\\kafka>bin\\windows\\kafka-topics.bat --delete --topic t ^\n --Bootstrap-Server={other}",
            f"{delete} \u2013bootstrap-server\u00a0{other} --command-config c.properties",
            f"{delete} --command-config c.properties",
            f"{delete} \\\n",
            "set topic t ssl.key.password＝hunter2 swordfish",
        ]
        lines = ["unlock test", *refused, f"$ kafka-topics.sh --create --topic u \\\n --bootstrap-server {own}", "Quit\n"]
        code, out, err = run("attach", own, "--text", "--name", "test", "--forget", given="\n".join(lines).encode())
        self.assertEqual(code, 2, err)
        self.assertEqual(err.count(other.split(",")[0]), 3, err)
        self.assertIn("Add --bootstrap-server", err)
        self.assertIn("continuation", err)
        self.assertNotRegex(out + err, "hunter2|swordfish")
        self.assertIn("Created topic u.", out)
        self.assertIn("Topic: t\t", run("import", "--from", own, "--as", "describe")[1])


if __name__ == "__main__":
    unittest.main()
