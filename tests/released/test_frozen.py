"""A frozen file changes only together with a line in CORRECTIONS.md."""

import hashlib
import re
import unittest

from released import HERE


class Frozen(unittest.TestCase):
    def test_each_file_is_as_released_or_has_a_correction(self):
        lines = [line for path in HERE.glob("*.sha256") for line in path.read_text(encoding="utf-8").splitlines()]
        expected = {name: digest for digest, name in (line.split(maxsplit=1) for line in lines)}
        corrections = (HERE / "CORRECTIONS.md").read_text(encoding="utf-8")
        expected.update(re.findall(r"^\| `(\S+)` \| `([0-9a-f]{64})` \| \S.* \|$", corrections, re.MULTILINE))
        files = [file for file in HERE.glob("[0-9]*/**/*") if file.is_file()]
        found = {file.relative_to(HERE).as_posix(): hashlib.sha256(file.read_bytes()).hexdigest() for file in files}
        changed = sorted(name for name in expected.keys() | found.keys() if expected.get(name) != found.get(name))
        self.assertEqual(changed, [], "changed, added or removed without a line in CORRECTIONS.md")


if __name__ == "__main__":
    unittest.main()
