"""CI fails on every finding, and never counts a step that did not run as passed."""

import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
GREEN = "required 0 echo 5 passed, 0 failed\n"


def run(*words, given="", **options):
    done = subprocess.run([sys.executable, "-B", *words], input=given, capture_output=True, text=True, check=False, **options)
    return done.returncode, (done.stdout.splitlines() or [done.stderr])[-1]


def run_plan(plan, minutes="10"):
    with tempfile.TemporaryDirectory() as folder:
        return run(ROOT / ".ci/steps.py", "--minutes", minutes, given=plan, cwd=folder)


class Steps(unittest.TestCase):
    def test_the_last_line_adds_up_all_steps(self):
        self.assertEqual(run_plan(GREEN + "check 1 echo 2 passed, 0 failed, 1 skipped"), (0, "7 passed, 0 failed, 1 skipped"))

    def test_any_failed_step_fails_the_run_and_later_steps_still_run(self):
        for command in ("exit 3", "kill -SEGV $$", "echo 0 passed, 1 failed", "echo 0 passed, 0 failed"):
            self.assertEqual(run_plan(f"check 1 {command}\n{GREEN}"), (1, "5 passed, 1 failed, 0 skipped"), command)

    def test_a_step_without_its_tools_is_skipped_unless_it_is_required(self):
        self.assertEqual(run_plan(GREEN + "check 1 exit 77"), (0, "5 passed, 0 failed, 1 skipped"))
        self.assertEqual(run_plan(GREEN + "required 0 exit 77"), (1, "5 passed, 1 failed, 0 skipped"))

    def test_a_step_that_does_not_fit_is_skipped(self):
        self.assertEqual(run_plan(GREEN + "check 11 exit 1"), (0, "5 passed, 0 failed, 1 skipped"))
        self.assertEqual(run_plan(GREEN + "check 0 sleep 1000", "0.01"), (0, "5 passed, 0 failed, 1 skipped"))

    def test_a_finding_counts_although_the_deadline_stops_its_step(self):
        plan = "check 0 echo 'Test #3: unit.A ...***Failed'; sleep 1000"
        self.assertEqual(run_plan(plan, "0.1"), (1, "0 passed, 1 failed, 0 skipped"))

    def test_only_an_external_suite_is_retried_and_only_once(self):
        passes_at = "echo >> attempts; test $(wc -l < attempts) -eq {}"
        self.assertEqual(run_plan("external 1 " + passes_at.format(2))[0], 0)
        self.assertEqual(run_plan("external 1 " + passes_at.format(3))[0], 1)
        self.assertEqual(run_plan("check 1 " + passes_at.format(2))[0], 1)

    def test_a_skipped_retry_does_not_clear_the_failure(self):
        self.assertEqual(run_plan(GREEN + "external 1 test -e tried && exit 77; touch tried; exit 1")[0], 1)

    def test_a_plan_that_is_not_understood_fails(self):
        for plan in ("", GREEN + "chekc 1 true"):
            self.assertEqual(run_plan(plan)[0], 1)


class ClientSuites(unittest.TestCase):
    def test_a_run_whose_suites_were_all_left_out_does_not_pass(self):
        without_node = {**os.environ, "PATH": ""}
        self.assertEqual(run(ROOT / "tests/clients/run.py", "kafkajs", env=without_node), (77, "0 passed, 0 failed, 1 skipped"))

    def test_the_nightly_plan_names_every_suite(self):
        suites = re.findall(r'^    "([\w-]+)": \(', (ROOT / "tests/clients/run.py").read_text(), re.MULTILINE)
        nightly = (ROOT / ".ci/run").read_text().split("nightly)")[1]
        self.assertIn("kgo", suites)
        self.assertEqual(sorted(" ".join(re.findall(r"\./test clients (.*)", nightly)).split()), sorted(suites))


if __name__ == "__main__":
    unittest.main()
