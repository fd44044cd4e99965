"""Users keep scenario files and lessons as their own tests, so the released ones pass unedited under their release's rules."""

import pathlib
import tempfile
import unittest

from released import HERE, ReleasedTest, releases_with


def frozen_scenarios():
    """Each file, with the value of `--rules` for its release."""
    for folder in ("scenarios", "lessons", "demos", "accidents", "examples", "rules", "data/lessons"):
        for release in releases_with(f"{folder}/*.hw"):
            yield from ((file, release.name.rpartition(".")[0]) for file in sorted(release.glob(f"{folder}/*.hw")))


class Scenarios(ReleasedTest):
    def test_each_file_plays_as_it_was_recorded_under_the_rules_of_its_release(self):
        for file, rules in frozen_scenarios():
            with self.subTest(file.relative_to(HERE).as_posix()):
                self.assertIn("\n----\n", file.read_text(encoding="utf-8"), "the file expects nothing")
                self.output("highwater", "play", "--rules", rules, file)

    def test_each_file_passes_today_or_names_a_corrected_rule(self):
        for file, _ in frozen_scenarios():
            with self.subTest(file.relative_to(HERE).as_posix()):
                done = self.call("highwater", "play", file)
                if done.returncode != 0:
                    self.assertRegex(done.stderr, r"passes under the rules of Highwater 0\.\d.*\n  Before Highwater 0\.\d: ")

    def test_recording_is_suggested_only_where_it_repairs_the_file(self):
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder) / "restart.hw"
            restart = "cluster brokers=3\nstop broker 2\nadvance 1s\nstart broker 2\nadvance 3s\n"
            file.write_text(restart + "health\n", encoding="utf-8")
            self.assertIn("or edit the rejected command", self.call("highwater", "play", file).stderr)
            file.write_text(restart + "health\n----\n", encoding="utf-8")
            self.output("highwater", "play", "--record", "--rules", "0.3.0", file)
            self.assertIn("`play --record`", self.call("highwater", "play", file).stderr)
            self.output("highwater", "play", "--record", file)
            self.output("highwater", "play", file)


if __name__ == "__main__":
    unittest.main()
