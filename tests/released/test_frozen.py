"""A frozen file keeps the bytes that its release stored."""

import hashlib
import unittest

from released import HERE, frozen, lines_of, name_of


class Frozen(unittest.TestCase):
    def test_each_file_has_its_checksum(self):
        expected = {name: digest for digest, name in map(str.split, lines_of(HERE / "SHA256SUMS"))}
        found = {name_of(file): hashlib.sha256(file.read_bytes()).hexdigest() for file in frozen("**/*") if file.is_file()}
        changed = sorted(name for name in expected.keys() | found.keys() if expected.get(name) != found.get(name))
        self.assertEqual(changed, [], "these files do not match SHA256SUMS")


if __name__ == "__main__":
    unittest.main()
