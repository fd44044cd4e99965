"""Every command that reads a session passes its warnings on."""

import os
import pathlib
import re
import subprocess
import tempfile
import unittest

TESTS = pathlib.Path(__file__).resolve().parents[1]
PROGRAM = os.path.abspath(os.environ["HIGHWATER_PROGRAM"])
VERSION_2 = TESTS / "released/0.2.0/data/version-2.hwsession"
OTHER_RULES = TESTS / "data/sessions/other-rules.hwsession"


def run(*arguments):
    return subprocess.run([PROGRAM, *map(str, arguments)], capture_output=True, text=True, timeout=120, check=False)


class Sessions(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)

    def report(self, session, *options):
        page = self.folder / "report.html"
        done = run("report", session, "--language", "en", "--out", page, *options)
        return done, re.sub(r"(<[^>]*>|\s)+", " ", page.read_text(encoding="utf-8")) if page.exists() else ""

    def test_a_shot_of_an_unreadable_replay_fails(self):
        replay = self.folder / "bad.hwreplay"
        replay.write_text("nothing\n", encoding="utf-8")
        done = run("shot", replay, "--size", "320x240", "--out", self.folder / "shot.png")
        self.assertEqual(done.returncode, 2)
        self.assertIn("bad.hwreplay", done.stderr)

    def test_a_shot_simulates_every_failure_of_a_very_large_cluster_only_with_details(self):
        scenario, picture = self.folder / "large.hw", self.folder / "shot.svg"
        for brokers, options, has_card in (20, [], True), (100, [], False), (100, ["--details"], True):
            scenario.write_text(
                f"cluster brokers={brokers}\ntopic create t partitions=1100 replication=3\nadvance 1s\nkill broker 0\n"
            )
            done = run("shot", scenario, "--language", "en", "--out", picture, *options)
            self.assertEqual(done.returncode, 0, done.stderr)
            text = picture.read_text(encoding="utf-8")
            self.assertEqual("Worst next failure" in text, has_card, brokers)
            self.assertNotIn("not simulated yet", text)
            self.assertIn("Election in", text)

    def test_at_ends_a_wait_of_a_scenario(self):
        scenario = self.folder / "waits.hw"
        start = "cluster brokers=3\ntopic create t assignment=0:1:2\nadvance 1s\nkill broker 0\n"
        for wait in ("settle", "produce t", "step 2000", "sleep 1; docker kill broker-1; sleep 20; docker kill broker-2"):
            scenario.write_text(f"{start}{wait}\n", encoding="utf-8")
            done, page = self.report(scenario, "--at", "3s")
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertIn("00:03.000", page, wait)
            self.assertEqual(("Broker 1 killed" in page, "Broker 2 killed" in page), ("docker" in wait, False), wait)

    def test_a_line_that_cannot_run_fails_the_command_but_stops_no_file(self):
        scenario = self.folder / "lab.hw"
        scenario.write_text("cluster brokers=3\npython3 app.py\nmake coffee\ntopic create afterwards\n", encoding="utf-8")
        done, page = self.report(scenario)
        self.assertIn("afterwards", page)
        picture = self.folder / "shot.png"
        for each in done, run("shot", scenario, "--size", "320x240", "--out", picture):
            self.assertEqual(each.returncode, 2)
            self.assertRegex(each.stderr, r"lab.hw:2: No program is run.*\n.*lab.hw:3: make is not simulated")
        self.assertTrue(picture.exists())

    def test_a_whole_session_has_no_warning(self):
        done, _ = self.report(TESTS / "data/inputs/session.clean.hwsession")
        self.assertEqual(done.returncode, 0)
        self.assertNotIn("warning", done.stdout + done.stderr)

    def test_a_truncated_session_is_reported_as_far_as_it_goes(self):
        done, page = self.report(TESTS / "data/inputs/session.cut.hwsession")
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertIn("the file is truncated", done.stderr)
        self.assertIn("the file is truncated", page)
        self.assertIn("00:24.203", page)

    def test_a_session_with_nothing_readable_says_so(self):
        cut = self.folder / "cut.hwsession"
        cut.write_bytes(VERSION_2.read_bytes()[:400])
        done, page = self.report(cut)
        self.assertEqual((done.returncode, page), (2, ""))
        self.assertIn("the file is truncated, and no part of the run can be read", done.stderr)

    def test_a_truncated_session_of_version_2_shows_its_outcome(self):
        cut = self.folder / "cut.hwsession"
        cut.write_bytes(VERSION_2.read_bytes()[:-10])
        done, page = self.report(cut)
        self.assertEqual(done.returncode, 2)
        self.assertIn("the file is truncated", done.stderr)
        self.assertIn("00:09.501 t-0 Leader 0 1 1", page)
        self.assertIn("p 70 70 0", page)

    def test_a_replay_of_version_1_that_differs_says_so(self):
        done, page = self.report(TESTS / "data/inputs/session.other-rules.hwsession")
        self.assertEqual(done.returncode, 0)
        self.assertIn("differs from the saved run", done.stderr)
        self.assertIn("differs from the saved run", page)

    def test_shot_offers_the_saved_run_only_if_the_file_has_it(self):
        for session, has_it in ((OTHER_RULES, True), (TESTS / "data/inputs/session.other-rules.hwsession", False)):
            with self.subTest(session.name):
                done = run("shot", session, "--out", self.folder / "shot.png")
                self.assertEqual(done.returncode, 2)
                self.assertIn("differs", done.stderr)
                self.assertEqual("for the run as it was saved" in done.stderr, has_it)

    def test_a_session_of_other_rules_is_reported_as_saved_unless_it_is_rerun(self):
        done, page = self.report(OTHER_RULES)
        self.assertIn("first differs at 00:09.000 on branch 0", done.stderr)
        self.assertIn("00:09.000 t-0 Leader 0 1 1", page)
        done, page = self.report(OTHER_RULES, "--rerun")
        self.assertEqual(done.returncode, 0)
        self.assertIn("first differs at 00:09.000 on branch 0", page)
        self.assertNotIn("as it was saved", page)

    def test_a_request_above_the_limit_is_refused_before_it_is_read(self):
        session = self.folder / "large.hwsession"
        session.write_text(
            '{"format":"hwsession","version":2,"cluster":"cluster brokers=1","current":0}\n'
            '{"type":"branch","branch":0,"parent":-1,"fork":[0,0],"end":[0,1]}\n'
            '[0,{"sent":1,"bytes":300000000}]\n'
        )
        done, page = self.report(session)
        self.assertEqual((done.returncode, page), (2, ""))
        self.assertIn("large.hwsession:3: a line or request is longer than 256 MiB", done.stderr)

    def test_link_refuses_a_truncated_session_and_warns_of_other_rules(self):
        done = run("link", TESTS / "data/inputs/session.cut.hwsession")
        self.assertEqual((done.returncode, done.stdout), (2, ""))
        self.assertIn("the file is truncated", done.stderr)
        done = run("link", OTHER_RULES)
        self.assertIn("differs from the saved run", done.stderr)
        pasted = self.folder / "pasted"
        pasted.write_text(run("link", done.stdout.strip()).stdout, encoding="utf-8")
        self.assertIn("00:09.000 t-0 Leader 0 1 1", self.report(pasted)[1])


if __name__ == "__main__":
    unittest.main()
