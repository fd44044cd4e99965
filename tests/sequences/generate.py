"""Seeded sequences of three to six of the window's actions, as scenarios. `generate.py SEED` prints one."""

import random
import sys

BROKERS = (1, 2, 3)
CLUSTER = (
    "cluster ids=1,2,3 broker.session.timeout.ms=8000 broker.heartbeat.interval.ms=500 replica.lag.time.max.ms=4000 "
    "leader.imbalance.check.interval.seconds=86400"
)
# A short gap ends before either timeout, and a long gap after both. A JVM needs a few seconds before it registers.
SHORT_GAP, GAP_AFTER_START, LONG_GAP = "1s", "6s", "12s"
# Each write is tried once, so that its result is the broker's first response.
ONE_ATTEMPT = "retries=0 enable.idempotence=false linger.ms=0 request.timeout.ms=1500 delivery.timeout.ms=1500 max.block.ms=1500"


class Sequence:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.states = dict.fromkeys(BROKERS, "running")
        self.lagging = set()
        self.acks = self.random.choice(["all", "all", "1"])
        self.unclean = self.random.random() < 0.3
        self.min_isr = self.random.choice([1, 2, 2])
        self.reassigned = []
        self.partitions = self.random.choice([1, 2])
        replication = self.random.choice([2, 2, 3])
        assignment = ",".join(":".join(map(str, self.random.sample(BROKERS, replication))) for _ in range(self.partitions))
        self.lines = [
            CLUSTER,
            f"topic create t assignment={assignment} min.insync.replicas={self.min_isr} "
            f"unclean.leader.election.enable={str(self.unclean).lower()}",
            "advance 1s",
            *(f"produce t-{partition} count=2 enable.idempotence=false" for partition in range(self.partitions)),
        ]

    def brokers(self, *states):
        return [broker for broker, state in self.states.items() if state in states]

    def change(self, verb, broker, state):
        self.states[broker] = state
        return f"{verb} broker {broker}"

    def harm(self, verb, state):
        running = self.brokers("running")
        victims = (running if len(running) > 1 else []) + (self.brokers("paused") if verb == "kill" else [])
        # One broker keeps running, because a cluster without one cannot be described.
        return self.change(verb, self.random.choice(victims), state) if victims else None

    def restore(self, broker):
        return self.change("resume" if self.states[broker] == "paused" else "start", broker, "running")

    def start(self):
        down = self.brokers("down", "paused")
        return self.restore(self.random.choice(down)) if down else None

    def lag(self):
        broker = self.random.choice(BROKERS)
        self.lagging ^= {broker}
        return f"lag broker {broker} {self.random.choice(['200ms', '20s', '20s']) if broker in self.lagging else '0s'}"

    def set_acks(self):
        self.acks = "1" if self.acks == "all" else "all"
        return f"# The producer now uses acks={self.acks}."

    def set_min_isr(self):
        self.min_isr = self.random.choice([n for n in (1, 2, 3) if n != self.min_isr])
        return f"set topic t min.insync.replicas={self.min_isr}"

    def unclean_election(self):
        if self.random.random() < 0.5:
            return f"elect unclean t-{self.random.randrange(self.partitions)}"
        self.unclean = not self.unclean
        return f"set topic t unclean.leader.election.enable={str(self.unclean).lower()}"

    def reassign(self):
        if self.reassigned and self.random.random() < 0.6:
            return f"reassign cancel t-{self.reassigned.pop()}"
        self.reassigned.append(self.random.randrange(self.partitions))
        replicas = self.random.sample(BROKERS, self.random.choice([1, 2, 2, 3]))
        return f"reassign t-{self.reassigned[-1]} replicas={','.join(map(str, replicas))}"

    def action(self):
        weights = {
            lambda: self.harm("stop", "down"): 4,
            lambda: self.harm("kill", "down"): 4,
            lambda: self.harm("pause", "paused"): 2,
            self.start: 7,
            self.lag: 3,
            self.set_acks: 1,
            self.set_min_isr: 2,
            self.unclean_election: 2,
            self.reassign: 3,
        }
        while True:
            if line := self.random.choices(list(weights), list(weights.values()))[0]():
                return line

    def write(self, partition):
        self.lines.append(f"produce t-{partition} count=1 acks={self.acks} {ONE_ATTEMPT}")

    def look(self):
        self.lines += ["describe t", "offsets t"]

    def scenario(self):
        for _ in range(self.random.randint(3, 6)):
            action = self.action()
            self.lines += [action, f"advance {GAP_AFTER_START if action.startswith('start') else SHORT_GAP}"]
            self.write(self.random.randrange(self.partitions))
            if self.random.random() < 0.4:
                self.lines.append(f"advance {LONG_GAP}")
                self.look()
                self.write(self.random.randrange(self.partitions))
        # The brokers return one by one, so that their order is not a race. The end shows which records were lost.
        for broker in self.brokers("down", "paused"):
            self.lines += [self.restore(broker), f"advance {GAP_AFTER_START}"]
        self.lines += [*(f"lag broker {broker} 0s" for broker in sorted(self.lagging)), "advance 8s"]
        self.look()
        return "\n".join([*self.lines, "ledger"]) + "\n"


def scenario_of(seed):
    return Sequence(seed).scenario()


if __name__ == "__main__":
    print(scenario_of(int(sys.argv[1])), end="")
