"""Files that released versions have stored open whole, and give the results that they gave then."""

import re
import shutil
import unittest

from released import FROZEN, HERE, ReleasedTest, json_of


class Data(ReleasedTest):
    def expected(self, name):
        return (FROZEN / "data" / f"{name}.expected").read_text(encoding="utf-8")

    def install(self, name, folder):
        (self.folder / folder).mkdir(parents=True)
        shutil.copy(self.folder / name, self.folder / folder)

    def test_sessions_end_with_their_results(self):
        for name, session in json_of("sessions.json").items():
            with self.subTest(name):
                done = self.call("print_session", name, *session["questions"])
                self.assertEqual((done.returncode, done.stdout), (0, self.expected(name)), done.stderr)
                if session["replays exactly"]:
                    self.assertEqual(done.stderr, "", "the replay differs from the saved run")

    def test_the_program_reports_each_session(self):
        for name, session in json_of("sessions.json").items():
            with self.subTest(name):
                self.output("highwater", "report", name, "--out", "report.html")
                text = re.sub(r"<[^>]*>", " ", (self.folder / "report.html").read_text(encoding="utf-8"))
                for pattern in session["report shows"]:
                    self.assertIsNotNone(re.search(pattern, text), pattern)

    def test_records_of_real_clients_are_whole(self):
        for offset, parts in enumerate(json_of("sessions.json")["clients.hwsession"]["records"]):
            record = self.output("print_session", "clients.hwsession", f"record payments-0 {offset}")
            for part in parts:
                self.assertIn(part, record)

    def test_links_give_their_files(self):
        links = {"scenario.link": "accidents/slow-follower.hw", "session.link": "data/branches.hwsession"}
        for name, original in links.items():
            link = (self.folder / name).read_text().strip()
            self.assertEqual(self.output("highwater", "link", link), (FROZEN / original).read_text(encoding="utf-8"))

    def test_links_open(self):
        self.output("highwater", "play", (self.folder / "scenario.link").read_text().strip())

    def test_attach_shows_the_stored_history(self):
        self.assert_attach_shows(self.expected("shop.jsonl"))

    def test_attach_shows_a_stored_history_of_version_2(self):
        shutil.copy(HERE / "0.2.0/data/shop.jsonl", self.folder)
        self.assert_attach_shows((HERE / "0.2.0/data/shop.jsonl.expected").read_text(encoding="utf-8"))

    def assert_attach_shows(self, expected_events):
        self.install("shop.jsonl", "data/Highwater/Highwater/clusters")
        _, ready = self.serve("--racks", "a,b,c", "--topic", "orders:2:3")
        printed = self.output("highwater", "attach", "--text", "--name", "shop", ready["bootstrap_servers"], given="topics\nquit\n")
        events = re.findall(r"^ *(\d+\.\d{3} [a-z_]+) +(.*)", printed, re.MULTILINE)
        expected = [line.split("\t") for line in expected_events.splitlines()]
        self.assertEqual([event for event, _ in events[: len(expected)]], [event for event, _ in expected])
        for (_, text), (_, pattern) in zip(events, expected, strict=False):
            self.assertRegex(text, pattern)

    def test_the_window_takes_the_stored_settings(self):
        self.install("Highwater.conf", "config/Highwater")
        # A window is made to fit its screen, and Qt's offscreen platform has a small one by default.
        (self.folder / "screen.json").write_text('{"screens": [{"name": "a", "x": 0, "y": 0, "width": 1440, "height": 900}]}')
        self.environment["QT_QPA_PLATFORM"] = "offscreen:configfile=screen.json"
        self.assertEqual(self.output("print_settings"), self.expected("Highwater.conf"))


if __name__ == "__main__":
    unittest.main()
