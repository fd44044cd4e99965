"""The subcommands, options, exit statuses and JSON outputs of the last release's manual, as a user's script calls them."""

import json
import re
import shutil
import socket
import time
import unittest
from xml.etree import ElementTree

from released import MANUAL, TIMEOUT_S, ReleasedTest, interface, json_of, lines_of, shape

NEEDS_WINDOW = re.compile(r"shot|report|export|compare --html|- --(?!help|version)")


def options_in(manual):
    """One line for each subcommand, option, choice and default of a manual page."""
    text = re.sub(r"\\f[BIR]|\\&", "", manual).replace("\\-", "-")
    found = []
    for section in re.split(r"^\.SS ", "-\n" + text, flags=re.MULTILINE):
        command = section.split("\n", 1)[0]
        found.append(command)
        for name, value, about in re.findall(r"^\.TP\n(--\S+) ?(.*)\n(.*)", section, re.MULTILINE):
            found.append(f"{command} {name} {'takes a value' if value else 'is a flag'}")
            found += [f"{command} {name} accepts {choice}" for choice in value.split("|") if "|" in value]
            found += [f"{command} {name} defaults to {default}" for default in re.findall(r"\(default: (.*)\)$", about)]
    return found


def verdicts_in(report):
    """One line for each result, count and finding of `verify --json`. The other keys hold wording, which may change."""
    yield f"{report['expect']}: {report['result']}"
    for run in report["runs"]:
        yield f"{run['fault']}: {run['result']}"
        yield from (f"{run['fault']}: {name}={count}" for name, count in (run["counts"] or {}).items())
        for finding in run["findings"]:
            yield from (f"{run['fault']}: {finding['check']} {key}={finding[key]}" for key in ("severity", "count", "cause"))
        if run["session"]:
            yield f"{run['fault']}: session={run['session']}"


def cases_in(junit):
    """One line for each test case of a JUnit report, with its outcome."""
    for case in ElementTree.parse(junit).iter("testcase"):
        outcome = next((child.tag for child in case if child.tag in ("failure", "error", "skipped")), "passed")
        yield f"{case.get('classname')} {case.get('name')}: {outcome}"


class Commands(ReleasedTest):
    def shell(self, line):
        return self.call("sh", "-c", line)

    def json_shape(self, line):
        """The paths and types in all JSON values that the command prints."""
        text, found = self.shell(line).stdout.strip(), set()
        while text:
            value, end = json.JSONDecoder().raw_decode(text)
            found |= shape(value)
            text = text[end:].lstrip()
        return found

    def test_options_with_their_choices_and_defaults(self):
        self.assert_includes(interface()["options"], options_in(self.output("highwater", "manual", "man")))

    def test_options_of_the_program_without_a_window(self):
        listed = [line for line in interface()["options"] if not NEEDS_WINDOW.match(line)]
        self.assert_includes(listed, options_in(self.output("highwater-cli", "manual", "man")))

    def test_exit_statuses(self):
        for case in lines_of(MANUAL / "commands.txt"):
            status, line = case.split(maxsplit=1)
            with self.subTest(line):
                done = self.shell(line)
                self.assertEqual(done.returncode, int(status), done.stdout + done.stderr)

    def test_each_option_is_used_by_a_command(self):
        cases = lines_of(MANUAL / "commands.txt") + [f"highwater - {line} " for line in lines_of(MANUAL / "window.txt")]
        for command, option in (line.split()[:2] for line in interface()["options"] if " " in line):
            used = re.compile(rf"highwater {command} (.* )?{option}\b(?!-)")
            self.assertTrue(option in ("--help", "--version") or any(map(used.search, cases)), f"{command} {option}")

    def test_json_keys_and_types(self):
        sections = {name: lines for name, lines in interface().items() if name.startswith("json ")}
        self.assertTrue(sections)
        for name, lines in sections.items():
            with self.subTest(name):
                found = [key for line in lines if not line.startswith("$") for key in self.json_shape(line)]
                self.assert_includes([line for line in lines if line.startswith("$")], found)

    @unittest.skipUnless(shutil.which("kcat"), "kcat is not installed")
    def test_verify_judges_a_real_client(self):
        keys = set()
        for name, case in json_of(MANUAL / "verify.json").items():
            with self.subTest(name):
                self.enter_folder()
                done = self.shell(case["line"])
                self.assertEqual(done.returncode, case["status"], done.stdout + done.stderr)
                report = json.loads(done.stdout)
                keys |= shape(report)
                self.assert_includes(case["results"], verdicts_in(report))
                if "junit" in case:
                    self.assert_includes(case["junit"], cases_in(self.folder / "verify.xml"))
                for file in [report["report"], *(run["session"] for run in report["runs"] if run["session"])]:
                    self.assertTrue((self.folder / file).is_file(), file)
        self.assert_includes(interface()["verify with a client"], keys)

    def test_the_window_starts_with_its_options(self):
        for line in lines_of(MANUAL / "window.txt"):
            with self.subTest(line), socket.socket() as probe:
                probe.bind(("127.0.0.1", 0))
                port = probe.getsockname()[1]
                probe.close()
                words = line.replace("PORT", str(port)).split()
                if "--no-ports" in words:
                    # Nothing shows from outside that this window is open. The file is read after the options were accepted.
                    self.assertIn("missing.hw", self.call("highwater", *words).stderr)
                    continue
                self.wait_for_port(self.start("highwater", *words), port)

    def wait_for_port(self, process, port):
        deadline = time.monotonic() + TIMEOUT_S
        while process.poll() is None and time.monotonic() < deadline:
            with socket.socket() as client:
                if client.connect_ex(("127.0.0.1", port)) == 0:
                    return
            time.sleep(0.05)
        self.fail(f"port {port} did not open; exit status {process.poll()}")


if __name__ == "__main__":
    unittest.main()
