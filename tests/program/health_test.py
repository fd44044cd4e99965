"""`health` fails from the start of a fault, although the metadata shows it only after a timeout."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

PROGRAM = os.environ["HIGHWATER_PROGRAM"]


def health_after(lines, cluster="controllers=3"):
    with tempfile.TemporaryDirectory() as folder:
        scenario = Path(folder) / "health.hw"
        start = f"cluster ids=1,2,3 {cluster}\ntopic create q assignment=1:2\nproducer start p topic=q\nadvance 5s"
        scenario.write_text(f"{start}\n{lines}\nhealth\n")
        done = subprocess.run([PROGRAM, "play", "--json", scenario], capture_output=True, text=True, check=False)
    *before, health = (json.loads(line) for line in done.stdout.splitlines())
    assert all(answer["ok"] for answer in before) and health["command"] == "health", done.stderr
    return health


class Health(unittest.TestCase):
    def test_a_fault_that_the_metadata_does_not_show_yet(self):
        for fault, finding in (
            ("loss 1<->2 100%", "writes are blocked on 1 partition"),
            ("cut 2->1", "writes are blocked on 1 partition"),
            ("freeze replica q-0 2", "writes are blocked on 1 partition"),
            ("delay 1->2 20s", "writes are blocked on 1 partition"),
            ("lag broker 2 3s", "writes are slow on 1 partition"),
            ("loss 1->2 90%", "1 link between servers is cut or slow"),
            ("cut 3<->controller", "2 links between servers are cut or slow"),
            ("delay 1->controller 20s", "1 link between servers is cut or slow"),
            ("kill broker 2", "2 of 3 brokers serve"),
            ("pause broker 1", "2 of 3 brokers serve"),
            ("kill controller", "no controller decides"),
            ("pause controller", "no controller decides"),
            ("kill controller 102\nkill controller 103", "no controller decides"),
        ):
            with self.subTest(fault):
                health = health_after(fault)
                self.assertFalse(health["ok"])
                self.assertIn(finding, health["output"])
                self.assertTrue(health_after(f"{fault}\nadvance 2s\nbring-back\nadvance 60s")["ok"])

    def test_a_link_to_zookeeper(self):
        self.assertIn("cut or slow", health_after("cut 3<->zookeeper", "preset=2.8")["output"])

    def test_what_holds_up_no_write_is_healthy(self):
        for lines in "topic create new replication=3", "delay 1<->2 50ms\nadvance 5s", "loss 1->2 1%", "kill controller 103":
            self.assertTrue(health_after(lines)["ok"], lines)


if __name__ == "__main__":
    unittest.main()
