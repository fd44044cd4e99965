"""A command that sets a setting without effect says so."""

import json
import os
import pathlib
import re
import subprocess
import tempfile
import unittest

from setting_catalog import read_catalogs

PROGRAM = os.environ["HIGHWATER_PROGRAM"]
ROOT = pathlib.Path(__file__).resolve().parents[2]


def run(command, scenario, *options):
    with tempfile.NamedTemporaryFile("w", suffix=".hw") as file:
        print(scenario.replace("; ", "\n"), file=file, flush=True)
        return subprocess.run([PROGRAM, command, file.name, *options], capture_output=True, text=True, check=False)


class IgnoredSettings(unittest.TestCase):
    def test_exactly_the_settings_that_no_code_reads_get_a_warning(self):
        catalogs = read_catalogs(ROOT)
        for title, command in (("Broker", "cluster brokers=1"), ("Topic", "set topic t"), ("Group", "set group g")):
            settings = [each for each in catalogs[title] if each.default]
            # An expected output lets the file go on after a setting that this version refuses.
            lines = "".join(f"{command} {each.name}={each.default}\n----\n\n" for each in settings)
            result = run("play", f"cluster brokers=1; topic create t; {lines}", "--json")
            accepted = [json.loads(line)["ok"] for line in result.stdout.splitlines()[2:]]
            expected = {each.name for each, ok in zip(settings, accepted, strict=True) if ok and not each.has_effect}
            self.assertTrue(expected)
            self.assertEqual(set(re.findall(r"warning: .* ignores (\S+)", result.stderr)), expected)

    def test_a_client_setting_depends_on_the_version(self):
        for preset, ignored in (("2.8", True), ("3.9", False)):
            result = run("play", f"cluster brokers=1 preset={preset}; produce t retry.backoff.max.ms=200")
            self.assertEqual((result.returncode, "ignores retry.backoff.max.ms" in result.stderr), (0, ignored))

    def test_compare_names_what_cannot_change_a_row(self):
        scenario = "cluster brokers=3; topic create t; consumer start s group=g topic=t share=true; produce t"
        for vary, ignored in (("work.ms=0,1000", True), ("num.replica.fetchers=1,8", True), ("acks=1,all", False)):
            result = run("compare", scenario, "--vary", vary)
            self.assertEqual((result.returncode, "has no effect" in result.stderr), (0, ignored), vary)

    def test_serve_and_ctl_warn_on_standard_error(self):
        ctl = f"'{PROGRAM}' ctl 'topic create t flush.ms=1'"
        command = [PROGRAM, "serve", "--port", "0", "--set", "num.io.threads=2", "--exec", ctl]
        result = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=True)
        self.assertEqual(re.findall(r"ignores (\S+)", result.stderr), ["num.io.threads", "flush.ms"])


if __name__ == "__main__":
    unittest.main()
