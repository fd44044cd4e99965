"""Turns a seed into the settings and actions of a sequence."""

import random

# Short periods keep the unknown phase of a real broker's timers within the tolerance of the comparison.
BROKER_SETTINGS = [
    "broker.session.timeout.ms=6000",
    "broker.heartbeat.interval.ms=500",
    "replica.lag.time.max.ms=3000",
    "auto.leader.rebalance.enable=false",
    "offsets.topic.num.partitions=1",
    "group.initial.rebalance.delay.ms=0",
]
CLUSTER = "cluster ids=1,2,3 " + " ".join(BROKER_SETTINGS)
OFFSETS_TOPIC = "topic create __consumer_offsets assignment=1:2:3 cleanup.policy=compact"
PRODUCERS = [
    "acks=all",
    "acks=all",
    "acks=all request.timeout.ms=4000 delivery.timeout.ms=9000",
    "acks=all enable.idempotence=false request.timeout.ms=2000",
    "acks=all retries=0",
    "acks=1",
    "acks=1 request.timeout.ms=4000",
    "acks=0",
]
REPAIRS = {"kill": "start", "stop": "start", "pause": "resume"}
RECOVERY_S = 25
# The first record is sent then. The periods of the brokers' timers divide it.
SETUP_S = 3


def plan_of(seed):
    """Times are seconds since the first record. Each action falls between two records."""
    chance = random.Random(seed)
    topic = f"t{seed}"
    actions, repairs, time = [], {}, 3.05
    for _ in range(chance.randint(2, 4)):
        broker, other = chance.sample((1, 2, 3), 2)
        kind = chance.choice([*REPAIRS, "kill", "cut", "min ISR"])
        if kind == "min ISR":
            line = f"set topic {topic} min.insync.replicas={other}"
        elif broker in repairs:
            line = repairs.pop(broker)
        elif kind == "cut":
            line, repairs[broker] = f"cut {broker}<->{other}", f"heal {broker}<->{other}"
        else:
            line, repairs[broker] = f"{kind} broker {broker}", f"{REPAIRS[kind]} broker {broker}"
        actions.append([time, line])
        time += chance.choice((2, 9, 12))
    # In a quarter of the sequences, no write follows the last actions.
    last_write = actions[-1][0] - 0.5 if seed % 4 == 0 else time + 12
    return {
        "topic": topic,
        "create": f"topic create {topic} assignment=1:2:3,2:3:1,3:1:2 min.insync.replicas={chance.randint(1, 2)}",
        "producer": chance.choice(PRODUCERS),
        "records": int(last_write * 10),
        "actions": actions + [[time, line] for line in repairs.values()],
        "end": time + RECOVERY_S,
    }
