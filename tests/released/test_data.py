"""Files that released versions have stored open whole, and give the results that they gave then."""

import base64
import json
import re
import shutil
import unittest
import zlib

from released import HERE, ReleasedTest, frozen, json_of, lines_of, name_of, scenarios

# Each stored link, and the file that it contains.
LINKS = {
    "0.1.0/data/scenario.link": "0.1.0/accidents/slow-follower.hw",
    "0.1.0/data/session.link": "0.1.0/data/branches.hwsession",
    "0.2.0/data/linked.link": "0.2.0/data/linked.hwsession",
}
# The rules that release 0.6.0 chooses for the files without `rules=`. It opens all others under its own rules.
OLDER_RULES = {
    "0.1.0/accidents/slow-follower.hw": "0.4",
    "0.1.0/lessons/09-unclean-election.hw": "0.3",
    "0.2.0/lessons/15-clean-election-loses.hw": "0.3",
    "0.3.0/lessons/17-pause-is-not-a-crash.hw": "0.4",
    "0.4.0/data/lessons/lesson-01.hw": "0.4",
    "0.4.0/examples/commands.hw": "0.4",
}
# The keys of `replay --json` that hold results. The other keys hold wording, which may change.
REPLAY_RESULTS = {
    "episodes": ("partition", "condition", "from_ms", "to_ms", "open"),
    "truncations": ("partition", "ms", "broker", "first_offset", "end_offset", "committed_end_offset", "evidence"),
    "states": ("partition", "ms", "leader", "leader_epoch", "partition_epoch", "isr", "replicas", "unclean"),
    "events": ("partition", "ms", "kind", "broker"),
    "summary": ("section", "ms"),
}
# These keys came with format version 2. They have lines of their own, so that the earlier lines stay the same.
REPLAY_RESULTS_OF_VERSION_2 = {
    "incidents": ("number", "from_ms", "to_ms"),
    "coverage": ("log", "node", "from_ms", "to_ms"),
    "episodes": ("partition", "condition", "from_ms", "begins_earlier"),
}


def results_in(replay):
    """One line for the incident, and one for each entry of its lists."""
    yield "incident " + json.dumps([replay[key] for key in ("complete", "cluster_id", "begin_ms", "end_ms")])
    for name, keys in REPLAY_RESULTS.items():
        yield from (f"{name} {json.dumps([entry[key] for key in keys])}" for entry in replay[name])
    for name, keys in REPLAY_RESULTS_OF_VERSION_2.items():
        yield from (f"{name} {json.dumps({key: entry[key] for key in keys})}" for entry in replay[name])


def lesson_in(player):
    """One line for the title, and for each pause, question and choice of an exported HTML player."""
    yield from (f"title: {title}" for title in re.findall(r"<title>([^<]*)", player))
    (film,) = re.findall(r'id="player-film"[^>]*>([^<]*)', player)
    for frame in json.loads(zlib.decompress(base64.b64decode(film)))["frames"]:
        if frame["rests"]:
            yield " ".join([frame["clock"], *frame["explanation"].split()])
        if question := frame.get("question"):
            yield f"question: {question['text']}"
            for place, choice in enumerate(question["choices"]):
                yield f"{'right' if place == question['right'] else 'wrong'}: {choice}"


def expected_of(file):
    return file.with_name(f"{file.name}.expected")


def sessions():
    """Each session in a data folder, with its entry in sessions.json."""
    for index in frozen("sessions.json"):
        yield from ((index.parent / "data" / name, session) for name, session in json_of(index).items())


class Data(ReleasedTest):
    def install(self, file, folder):
        (self.folder / folder).mkdir(parents=True)
        shutil.copy(file, self.folder / folder)

    def test_sessions_end_with_their_results(self):
        for expected in frozen("data/*.hwsession.expected"):
            file = expected.with_suffix("")
            with self.subTest(name_of(file)):
                done = self.call("print_session", name_of(file), *dict(sessions())[file]["questions"])
                self.assertEqual((done.returncode, done.stdout), (0, expected.read_text(encoding="utf-8")), done.stderr)
                self.assertEqual(done.stderr, "", "the session opens with a warning")

    def test_the_program_reports_each_session(self):
        for file, session in sessions():
            with self.subTest(name_of(file)):
                done = self.call("highwater", "report", name_of(file), "--out", "report.html")
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertEqual(done.stderr, "", "the session opens with a warning")
                text = re.sub(r"<[^>]*>", " ", (self.folder / "report.html").read_text(encoding="utf-8"))
                for pattern in session["report shows"]:
                    self.assertIsNotNone(re.search(pattern, text), pattern)

    def test_records_of_real_clients_are_whole(self):
        file = HERE / "0.1.0/data/clients.hwsession"
        for offset, parts in enumerate(dict(sessions())[file]["records"]):
            record = self.output("print_session", name_of(file), f"record payments-0 {offset}")
            for part in parts:
                self.assertIn(part, record)

    def test_links_give_their_files(self):
        for name, original in LINKS.items():
            with self.subTest(name):
                link = (HERE / name).read_text().strip()
                self.assertEqual(self.output("highwater", "link", link), (HERE / original).read_text(encoding="utf-8"))

    def test_a_link_to_a_scenario_opens(self):
        name = "0.1.0/data/scenario.link"
        self.assert_opens_under_its_rules(LINKS[name], "report", (HERE / name).read_text().strip(), "--out", "link.html")

    def assert_opens_under_its_rules(self, name, *words):
        done = self.call("highwater", *words)
        self.assertEqual(done.returncode, 0, done.stderr)
        named = re.findall(r"rules of Highwater (\d+\.\d+)", done.stderr)
        self.assertEqual(named, [OLDER_RULES[name]] if name in OLDER_RULES else [], done.stderr)

    def test_scenarios_and_lessons_open_under_their_rules(self):
        names = [name_of(file) for file in scenarios()]
        self.assert_includes(OLDER_RULES, names)
        for name in names:
            with self.subTest(name):
                self.assert_opens_under_its_rules(name, "report", name, "--out", "report.html")

    def test_pictures_choose_the_same_rules(self):
        for name in ("0.2.0/lessons/15-clean-election-loses.hw", "0.3.0/lessons/17-pause-is-not-a-crash.hw"):
            for command in ("shot", "export"):
                with self.subTest(name, command=command):
                    self.assert_opens_under_its_rules(name, command, name, "--out", "picture.svg")

    def test_saved_replays_give_their_results(self):
        for file in frozen("data/*.hwreplay"):
            with self.subTest(name_of(file)):
                replay = json.loads(self.output("highwater", "replay", name_of(file), "--json"))
                self.assert_includes(lines_of(expected_of(file)), results_in(replay))

    def test_own_lessons_keep_their_content(self):
        """test_scenarios.py checks their commands."""
        for file in frozen("data/lessons/*.hw"):
            with self.subTest(name_of(file)):
                self.output("highwater", "export", name_of(file), "--out", "lesson.html")
                player = (self.folder / "lesson.html").read_text(encoding="utf-8")
                self.assert_includes(lines_of(expected_of(file)), lesson_in(player))

    def test_fault_files_are_read(self):
        """test_commands.py runs some of these files against kcat."""
        for file in frozen("data/faults/*.hw"):
            with self.subTest(name_of(file)):
                description = file.read_text(encoding="utf-8").splitlines()[0].removeprefix("# ")
                listed = self.output("highwater", "verify", "--list", "--fault", name_of(file))
                self.assertRegex(listed, rf"(?m)^{file.stem.lstrip('0123456789-')} +{re.escape(description)}$")

    def test_built_in_faults_keep_their_names(self):
        names = [file.stem.split("-", 1)[1] for file in frozen("data/faults/[0-9]*.hw")]
        self.assert_includes(names, re.findall(r"^\S+", self.output("highwater", "verify", "--list"), re.MULTILINE))

    def test_attach_shows_the_stored_history(self):
        for file in frozen("data/shop.jsonl"):
            with self.subTest(name_of(file)):
                self.enter_folder()
                self.assert_attach_shows(file)

    def assert_attach_shows(self, file):
        self.install(file, "data/Highwater/Highwater/clusters")
        _, ready = self.serve("--racks", "a,b,c", "--topic", "orders:2:3")
        printed = self.output("highwater", "attach", "--text", "--name", "shop", ready["bootstrap_servers"], given="topics\nquit\n")
        events = re.findall(r"^ *(\d+\.\d{3} [a-z_]+) +(.*)", printed, re.MULTILINE)
        expected = [line.split("\t") for line in lines_of(expected_of(file))]
        self.assertEqual([event for event, _ in events[: len(expected)]], [event for event, _ in expected])
        for (_, text), (_, pattern) in zip(events, expected, strict=False):
            self.assertRegex(text, pattern)

    def serve_with_a_failed_disk(self) -> str:
        """Returns the addresses of a cluster in which the replica of t-0 on broker 2 is offline."""
        process, ready = self.serve("--set", "log.dirs=/a,/b")
        for line in ("topic create t assignment=1:2:3", "settle", "fail-disk broker 2 dir=/a", "advance 3s", "settle"):
            print(line, file=process.stdin, flush=True)
            self.assertIs(json.loads(process.stdout.readline())["ok"], True, line)
        return ready["bootstrap_servers"]

    def changes_appended_to(self, history: list[dict], servers: str) -> list[dict]:
        """Attaches with this stored history, and returns the lines that are appended to it."""
        file = self.folder / "data/Highwater/Highwater/clusters/disk.jsonl"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text("".join(json.dumps(change) + "\n" for change in history), encoding="utf-8")
        self.output("highwater", "attach", "--text", "--name", "disk", servers, given="topics\nquit\n")
        return [json.loads(line) for line in lines_of(file)[len(history) :]]

    def test_attach_reads_and_writes_offline_replicas(self) -> None:
        """No text shows a stored offline replica, but `attach` appends a partition's state only if it differs from the last."""
        header, *stored = (json.loads(line) for line in lines_of(HERE / "0.5.0/data/failed-disk.jsonl"))
        servers = self.serve_with_a_failed_disk()
        written = self.changes_appended_to([header], servers)
        self.assertEqual([change.get("offline") for change in written if "of" in change], [stored[-1]["offline"]])
        # A topic's id is random, and another id would make it another topic.
        (topic_id,) = (change["id"] for change in written if "topic" in change)
        stored = [{**change, "id": topic_id} if "topic" in change else change for change in stored]
        appended = self.changes_appended_to([header, *stored], servers)
        self.assertEqual([change for change in appended if "of" in change], [], "the stored state was not read whole")
        del stored[-1]["offline"]
        appended = self.changes_appended_to([header, *stored], servers)
        self.assertTrue(any("offline" in change for change in appended), "the key is not compared, so this test shows nothing")

    def test_the_window_takes_the_stored_settings(self):
        file = HERE / "0.1.0/data/Highwater.conf"
        self.install(file, "config/Highwater")
        # A window is made to fit its screen, and Qt's offscreen platform has a small one by default.
        (self.folder / "screen.json").write_text('{"screens": [{"name": "a", "x": 0, "y": 0, "width": 1440, "height": 900}]}')
        self.environment["QT_QPA_PLATFORM"] = "offscreen:configfile=screen.json"
        self.assertEqual(self.output("print_settings"), expected_of(file).read_text(encoding="utf-8"))


if __name__ == "__main__":
    unittest.main()
