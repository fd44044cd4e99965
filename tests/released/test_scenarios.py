"""Users keep scenario files and lessons as their own tests, so the released ones pass unedited under their release's rules."""

import unittest

from released import HERE, ReleasedTest, releases_with


def frozen_scenarios():
    """Each file, with the value of `--rules` for its release."""
    for folder in ("scenarios", "lessons", "accidents", "examples", "rules"):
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
                    self.assertRegex(done.stderr, r"passes under the rules of Highwater 0\.\d.*\n  Corrected in 0\.\d: ")


if __name__ == "__main__":
    unittest.main()
