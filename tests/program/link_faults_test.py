"""Long delays, heavy loss and cuts never end `play` with an internal error, such as an event without a cause.

`highwater check` draws shorter delays. HIGHWATER_SEEDS=all runs more seeds.
"""

import os
import pathlib
import random
import re
import subprocess
import tempfile
import unittest

PROGRAM = os.environ["HIGHWATER_PROGRAM"]
# With seed 1061, a broker of a ZooKeeper cluster hears of a topic late.
SEEDS = range(4000) if os.environ.get("HIGHWATER_SEEDS") == "all" else [*range(150), 1061]
KRAFT = ("4.4", "4.1", "3.9")


def fault(chance, link):
    time, broker = chance.choice(["20ms", "1s", "4s", "12s", "25s", "45s"]), chance.choice("012")
    return chance.choice(
        [
            [f"delay {link} {time}"],
            [f"jitter {link} {time}"],
            [f"delay {link} {time}", "advance 40s", f"heal {link}"],
            [f"loss {link} {chance.choice([30, 80, 95])}%"],
            [f"cut {link}"],
            [f"cut {link}", "advance 40s", chance.choice(["heal", f"heal {link}"]), f"jitter {link} 20ms"],
            [f"heal {link}"],
            [f"lag broker {broker} {time}"],
            [f"pause broker {broker}", f"advance {time}", f"resume broker {broker}"],
            [f"{chance.choice(['kill', 'stop'])} broker {broker}", f"advance {time}", "bring-back"],
        ]
    )


def random_scenario(seed):
    chance = random.Random(seed)
    preset = chance.choice([*KRAFT, "4.4", "4.4", "2.8", "0.11", "0.8"])
    controllers = chance.choice(["", "", "controllers=3"]) if preset in KRAFT else ""
    lines = [
        f"cluster brokers=3 preset={preset} seed={seed} {controllers}",
        f"topic create t partitions=2 replication=3 min.insync.replicas={chance.choice([1, 2])}",
    ]
    ends = ["0", "1", "2", "controller" if preset in KRAFT or chance.random() < 0.3 else "zookeeper"] * 2
    if chance.random() < 0.6:
        lines.append(f"producer start p topic=t rate=1/s {chance.choice(['', 'acks=1'])}")
        ends.append("p")
    if chance.random() < 0.3 and preset != "0.8":
        lines.append("consumer start c group=g topic=t")
        ends.append("c")
    links = []
    for _ in range(chance.randint(1, 5)):
        broker = chance.choice("012")
        pair = chance.sample([broker, chance.choice([end for end in ends if end != broker])], 2)
        links.append(chance.choice(links) if links and chance.random() < 0.4 else chance.choice(["->", "<->"]).join(pair))
        lines += [*fault(chance, links[-1]), f"advance {chance.choice([0, 1, 10, 40, 70])}s"]
    return [*lines, "advance 60s"]


class LinkFaults(unittest.TestCase):
    def play(self, *lines):
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder, "a.hw")
            file.write_text("\n".join(lines) + "\n")
            done = subprocess.run([PROGRAM, "play", file], capture_output=True, text=True, timeout=100, check=False)
        # A random command can meet a broker that is still stopping.
        if not re.fullmatch(r".*`\w+ broker \d` was rejected\n", done.stderr):
            self.assertEqual(done.returncode, 0, "; ".join(lines) + "\n" + done.stderr)
        return done.stdout

    def test_a_broker_is_unfenced_while_its_link_is_still_faulty(self):
        for faults in (
            ["delay 2->controller 12s"],
            ["loss 2->controller 80%"],
            ["cut 2<->controller", "advance 20s", "heal", "jitter 2<->controller 20ms"],
        ):
            self.assertIn("unfenced broker 2", self.play("cluster brokers=3", *faults, "advance 120s", "events"))

    def test_a_follower_leaves_the_isr_of_a_topic_that_it_never_heard_of(self):
        lines = ["cluster brokers=3 preset=0.11 seed=969", "topic create t partitions=2 replication=3"]
        events = self.play(*lines, "consumer start c group=g topic=t", "cut 0<->2", "advance 60s", "events kind=isr_shrunk")
        self.assertIn("__consumer_offsets-", events)

    def test_a_follower_hears_of_a_topic_just_before_it_leaves_the_isr(self):
        lines = ["cluster brokers=3 seed=899", "topic create t partitions=2 replication=3", "consumer start c group=g topic=t"]
        delays = ["delay controller->1 45s", "advance 1s", "delay 2->controller 20ms"]
        self.assertIn("__consumer_offsets-", self.play(*lines, *delays, "advance 70s", "events kind=isr_shrunk"))

    def test_a_broker_is_unfenced_although_it_was_paused_again(self):
        pauses = ["pause broker 0", "advance 25s", "resume broker 0", "advance 0s", "pause broker 0"]
        self.assertIn("unfenced broker 0", self.play("cluster brokers=3", *pauses, "advance 1s", "events"))

    def test_random_faults(self):
        for seed in SEEDS:
            with self.subTest(seed=seed):
                self.play(*random_scenario(seed))


if __name__ == "__main__":
    unittest.main()
