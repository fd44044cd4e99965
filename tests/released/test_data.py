"""Files that released versions have stored open whole, and give the results that they gave then."""

import base64
import json
import pathlib
import re
import shutil
import unittest
import zlib

from released import HERE, ReleasedTest, for_each_release, json_of, lines_of

# Each stored link, and the file that it contains.
LINKS = {
    "0.1.0/data/scenario.link": "0.1.0/accidents/slow-follower.hw",
    "0.1.0/data/session.link": "0.1.0/data/branches.hwsession",
    "0.2.0/data/linked.link": "0.2.0/data/linked.hwsession",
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


class Data(ReleasedTest):
    def expected(self, name):
        return (self.folder / f"{name}.expected").read_text(encoding="utf-8")

    def install(self, name, folder):
        (self.folder / folder).mkdir(parents=True)
        shutil.copy(self.folder / name, self.folder / folder)

    @for_each_release("data/*.hwsession.expected")
    def test_sessions_end_with_their_results(self, release):
        for name, session in json_of(release / "sessions.json").items():
            with self.subTest(name):
                done = self.call("print_session", name, *session["questions"])
                self.assertEqual((done.returncode, done.stdout), (0, self.expected(name)), done.stderr)
                self.assertEqual(done.stderr, "", "the session opens with a warning")

    @for_each_release("sessions.json")
    def test_the_program_reports_each_session(self, release):
        for name, session in json_of(release / "sessions.json").items():
            with self.subTest(name):
                done = self.call("highwater", "report", name, "--out", "report.html")
                self.assertEqual(done.returncode, 0, done.stderr)
                self.assertEqual(done.stderr, "", "the session opens with a warning")
                text = re.sub(r"<[^>]*>", " ", (self.folder / "report.html").read_text(encoding="utf-8"))
                for pattern in session["report shows"]:
                    self.assertIsNotNone(re.search(pattern, text), pattern)

    @for_each_release("data/clients.hwsession")
    def test_records_of_real_clients_are_whole(self, release):
        for offset, parts in enumerate(json_of(release / "sessions.json")["clients.hwsession"]["records"]):
            record = self.output("print_session", "clients.hwsession", f"record payments-0 {offset}")
            for part in parts:
                self.assertIn(part, record)

    def test_links_give_their_files(self):
        for name, original in LINKS.items():
            with self.subTest(name):
                link = (HERE / name).read_text().strip()
                self.assertEqual(self.output("highwater", "link", link), (HERE / original).read_text(encoding="utf-8"))

    @for_each_release("data/scenario.link")
    def test_links_open(self, release):
        self.output("highwater", "play", "--rules", release.name, (self.folder / "scenario.link").read_text().strip())

    @for_each_release("data/*.hwreplay")
    def test_saved_replays_give_their_results(self, release):
        for file in sorted(release.glob("data/*.hwreplay")):
            with self.subTest(file.name):
                replay = json.loads(self.output("highwater", "replay", file.name, "--json"))
                self.assert_still_offered(lines_of(self.folder / f"{file.name}.expected"), results_in(replay))

    @for_each_release("data/lessons/*.hw")
    def test_own_lessons_keep_their_content(self, release):
        """test_scenarios.py checks the output of their commands."""
        for file in sorted(release.glob("data/lessons/*.hw")):
            with self.subTest(file.name):
                self.output("highwater", "export", file, "--out", "lesson.html")
                player = (self.folder / "lesson.html").read_text(encoding="utf-8")
                self.assert_still_offered(lines_of(file.with_suffix(".hw.expected")), lesson_in(player))

    @for_each_release("data/faults/*.hw")
    def test_fault_files_are_read(self, release):
        """test_commands.py runs some of these files against kcat."""
        for file in sorted(release.glob("data/faults/*.hw")):
            with self.subTest(file.name):
                # A user's copy of a built-in fault needs another name.
                shutil.copy(file, self.folder / "copy.hw")
                description = file.read_text(encoding="utf-8").splitlines()[0].removeprefix("# ")
                listed = self.output("highwater", "verify", "--list", "--fault", "copy.hw")
                self.assertRegex(listed, rf"(?m)^copy +{re.escape(description)}$")

    @for_each_release("data/faults/[0-9]*.hw")
    def test_built_in_faults_keep_their_names(self, release):
        names = [file.stem.split("-", 1)[1] for file in release.glob("data/faults/[0-9]*.hw")]
        self.assert_still_offered(names, re.findall(r"^\S+", self.output("highwater", "verify", "--list"), re.MULTILINE))

    @for_each_release("data/shop.jsonl")
    def test_attach_shows_the_stored_history(self, _release):
        self.install("shop.jsonl", "data/Highwater/Highwater/clusters")
        _, ready = self.serve("--racks", "a,b,c", "--topic", "orders:2:3")
        printed = self.output("highwater", "attach", "--text", "--name", "shop", ready["bootstrap_servers"], given="topics\nquit\n")
        events = re.findall(r"^ *(\d+\.\d{3} [a-z_]+) +(.*)", printed, re.MULTILINE)
        expected = [line.split("\t") for line in self.expected("shop.jsonl").splitlines()]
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

    @for_each_release("data/failed-disk.jsonl")
    def test_attach_reads_and_writes_offline_replicas(self, _release: pathlib.Path) -> None:
        """No text shows a stored offline replica, but `attach` appends a partition's state only if it differs from the last."""
        header, *stored = (json.loads(line) for line in lines_of(self.folder / "failed-disk.jsonl"))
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

    @for_each_release("data/Highwater.conf")
    def test_the_window_takes_the_stored_settings(self, _release):
        self.install("Highwater.conf", "config/Highwater")
        # A window is made to fit its screen, and Qt's offscreen platform has a small one by default.
        (self.folder / "screen.json").write_text('{"screens": [{"name": "a", "x": 0, "y": 0, "width": 1440, "height": 900}]}')
        self.environment["QT_QPA_PLATFORM"] = "offscreen:configfile=screen.json"
        self.assertEqual(self.output("print_settings"), self.expected("Highwater.conf"))


if __name__ == "__main__":
    unittest.main()
