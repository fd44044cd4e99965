"""The simulated clients experience what the Java clients did, except where docs/limits.md says that they differ."""

import os
import pathlib
import unittest

from agreement import differences

FOLDER = pathlib.Path(__file__).resolve().parents[1] / "data" / "recorded-clients"
PROGRAM = os.environ["HIGHWATER_PROGRAM"]
KNOWN_DIFFERENCES = {
    ("serve", 17): "the Java consumer stays with a hung leader until its request times out",
    ("serve", 101): "after expired batches, the Java producer holds one partition until its next batch expires too",
    ("4.4.0", 9): "Kafka loses acks=1 writes when three paused brokers resume at once",
    ("4.4.0", 15): "Kafka has one duplicate after a controlled shutdown",
    ("4.4.0", 101): "after expired batches, the Java producer holds one partition until its next batch expires too",
    ("4.4.0", 202): "a stall of 34 s is 3 s longer in the simulation",
}


def differing(*settings):
    for path in sorted(FOLDER.glob("*/*.json")):
        if differences(PROGRAM, path, settings):
            yield path.parent.name, int(path.stem)


class Agreement(unittest.TestCase):
    def test_only_the_known_sequences_differ(self):
        self.assertEqual(set(differing()), set(KNOWN_DIFFERENCES))

    def test_the_comparison_finds_the_former_rules(self):
        self.assertTrue(any(each not in KNOWN_DIFFERENCES for each in differing("rules=0.4")))


if __name__ == "__main__":
    unittest.main()
