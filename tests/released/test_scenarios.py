"""Stored scenarios and lessons keep their commands, and `play --record` brings their expected output up to date."""

import json
import re
import unittest

from released import ReleasedTest, frozen, name_of, scenarios

# A block ends at a blank line, unless two `----` lines enclose it.
EXPECTED_OUTPUT = re.compile(r"^----\n----\n(?:.*\n)*?----\n----\n|^----\n(?:.+\n)*", re.MULTILINE)


def without_output(text):
    return EXPECTED_OUTPUT.sub("----\n", text)


class Scenarios(ReleasedTest):
    def record(self, text):
        """Records a copy of the text, and returns the result of each command when that copy is played."""
        self.assertIn("\n----\n", text, "the file expects nothing")
        copy = self.folder / "copy.hw"
        copy.write_bytes(text.encode())
        self.output("highwater", "play", "--record", copy)
        self.assertEqual(without_output(copy.read_bytes().decode()), without_output(text))
        return [json.loads(line) for line in self.output("highwater", "play", "--json", copy).splitlines()]

    def test_each_command_is_accepted_and_recording_changes_only_output(self):
        for file in scenarios():
            with self.subTest(name_of(file)):
                results = self.record(file.read_text(encoding="utf-8"))
                self.assertTrue(results)
                self.assertEqual([result for result in results if not result["ok"]], [])

    def test_the_scenario_of_each_former_rule_plays_under_its_release(self):
        """unit.FormerRules checks the results, with the session that each of these files gave."""
        for file in frozen("rules/*.hw"):
            with self.subTest(name_of(file)):
                rules = file.parents[1].name.removesuffix(".0")
                text, clusters = re.subn(r"(?m)^cluster ", f"cluster rules={rules} ", file.read_text(encoding="utf-8"))
                self.assertTrue(clusters and self.record(text))


if __name__ == "__main__":
    unittest.main()
