"""Users keep scenario files and lessons as their own tests, so the released ones pass unedited."""

import unittest

from released import HERE, ReleasedTest, releases_with


class Scenarios(ReleasedTest):
    def test_each_file_plays_as_it_was_recorded(self):
        for folder in ("scenarios", "lessons", "accidents", "examples"):
            files = [file for release in releases_with(f"{folder}/*.hw") for file in sorted(release.glob(f"{folder}/*.hw"))]
            for file in files:
                with self.subTest(file.relative_to(HERE).as_posix()):
                    self.assertIn("\n----\n", file.read_text(encoding="utf-8"), "the file expects nothing")
                    self.output("highwater", "play", file)


if __name__ == "__main__":
    unittest.main()
