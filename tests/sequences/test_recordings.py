"""The simulation agrees with each recording of Apache Kafka, except where docs/limits.md says that it differs."""

import os
import pathlib
import unittest

from compare import differences, recordings

FOLDER = pathlib.Path(__file__).resolve().parents[1] / "data" / "recorded-sequences"
PROGRAM = os.environ["HIGHWATER_PROGRAM"]
KNOWN_DIFFERENCES = {
    "4.1.2/cancel-unclean-allowed": "Kafka's controller fails when the killed replica registers",
    "4.4.0/cancel-unclean-allowed": "Kafka's controller fails when the killed replica registers",
    "4.4.0/registration-timeout": "Kafka exits after initial.broker.registration.timeout.ms",
    "4.4.0/seed-038": "a real follower needs more than a second to join the ISR of a resumed leader",
    "4.4.0/seed-068": "a write falls between 100 % and 112.5 % of the session timeout",
    "4.4.0/seed-098": "a starting broker is stopped",
}


class Recordings(unittest.TestCase):
    def test_the_simulation_agrees_with_kafka(self):
        found = {f"{folder.name}/{name}": paths for folder in FOLDER.iterdir() for name, paths in recordings(folder).items()}
        self.assertGreaterEqual(sum(name.startswith("4.4.0/seed-") for name in found), 100)
        for name, paths in sorted(found.items()):
            with self.subTest(name):
                if name in KNOWN_DIFFERENCES:
                    self.assertNotEqual(differences(PROGRAM, paths), [], "it agrees now, so correct docs/limits.md")
                else:
                    self.assertEqual(differences(PROGRAM, paths), [])

    def test_the_comparison_finds_the_former_rules(self):
        for name in (
            "quick-restart",
            "stop-without-leaders",
            "restart-after-kill",
            "cancel-offline",
            "cancel-to-a-lagging-replica",
        ):
            with self.subTest(name):
                found = differences(PROGRAM, recordings(FOLDER / "4.4.0")[name], ["rules=0.3"])
                self.assertIn("Kafka", "".join(found))


if __name__ == "__main__":
    unittest.main()
