"""The acts of which traces are made: commands, and numbers of steps between them."""

import random

from core_trace import JITTER

# Short, so that few steps go by in waiting.
TIMES = ("broker.session.timeout.ms=2000 broker.heartbeat.interval.ms=600 replica.lag.time.max.ms=2000 replica.fetch.backoff.ms=300 "
         "highwater.startup.ms=200")
SLOW_RETRIES = "retry.backoff.ms=700 request.timeout.ms=2000"


def fault(chance, b):
    """Its commands, and those that end it."""
    other = chance.choice([x for x in range(3) if x != b])
    late = f"{chance.randrange(200, 1500)}ms"
    links = [f"{b}->{other}", f"{b}<->{other}", f"{b}->controller", f"controller->{b}", f"{b}<->controller"]
    link = chance.choice(links)
    healed = [f"heal {link}", *JITTER]
    return chance.choice([
        ([f"kill broker {b}"], [f"start broker {b}"]),
        ([f"kill broker {b}", 20, f"kill broker {other}"], [f"start broker {b}", 20, f"start broker {other}"]),
        ([f"stop broker {b}"], [f"start broker {b}"]),
        ([f"pause broker {b}"], [f"resume broker {b}"]),
        ([f"cut {link}"], healed),
        ([f"delay {link} {late}"], healed),
        ([f"cut {b}<->{x}" for x in (0, 1, 2, "controller") if x != b], ["heal", *JITTER]),
        ([f"lag broker {b} {late}"], [f"lag broker {b} 0ms"]),
        ([f"freeze replica t-0 {b}"], [f"thaw replica t-0 {b}"]),
        (["kill leader t-0", 40], ["start all"]),
    ])


def at_random(seed, power_loss):
    """Up to three faults at a time. One power loss at most: min ISR 2 promises no more."""
    chance = random.Random(seed)
    acts = [f"producer start all topic=t rate=1/s acks=all {SLOW_RETRIES}",
            f"producer start one topic=t rate=1/s acks=1 enable.idempotence=false {SLOW_RETRIES}", 40]
    repairs, unlucky = [], chance.randrange(12) if power_loss else None
    for turn in range(12):
        b = chance.choice((0, 0, 1, 1, 2))  # the first ones lead more often
        commands, repair = ([f"kill broker {b} lose=3"], [f"start broker {b}"]) if turn == unlucky else fault(chance, b)
        acts += [*commands, chance.randrange(5, 90)]
        acts += ["elect preferred t-0"] * chance.randrange(2)
        repairs.append(repair)
        while len(repairs) > chance.randrange(3):
            acts += [*repairs.pop(chance.randrange(len(repairs))), chance.randrange(5, 50)]
    return acts + ["bring-back", *JITTER, 150]


def seconds(count):
    return ["advance 25ms"] * round(count * 40)


BY_HAND_TIMES = "broker.heartbeat.interval.ms=500 replica.lag.time.max.ms=2000 highwater.startup.ms=200"
WRITE = "produce t-0 count=3 acks=all"
ONE_FALLS_BEHIND = ["freeze replica t-0 1", "produce t-0 count=3 acks=1", *seconds(4)]
# Little by little, or its session would end.
LEADER_IS_HEARD_LATE = ["delay 0->controller 4s", *seconds(5), "delay 0->controller 8s", *seconds(5), "delay 0->controller 12s"]
TO_BE_DOCTORED = ["producer start all topic=t rate=2/s acks=all", 60, "freeze replica t-0 1", 200]

# The followers have the records, and have not heard that they are committed.
LEADER_DIES_AT_ONCE = [WRITE, "freeze replica t-0 2", "kill broker 0", *seconds(12)]

# What chance seldom brings about. The last two are where a power loss must not go unnoticed.
BY_HAND = {
    "all are killed": [WRITE, "kill broker 2", *seconds(1), "kill broker 1", *seconds(1), "kill broker 0", *seconds(10), "start broker 0", *seconds(2),
                       "start broker 1", *seconds(3)],
    "the ELR takes over": [WRITE, "freeze replica t-0 2", *ONE_FALLS_BEHIND, "stop broker 0", *seconds(3), "thaw replica t-0 2", "start broker 0", *seconds(3)],
    "who joins is stopped meanwhile": [*ONE_FALLS_BEHIND, "delay 0->controller 2s", "thaw replica t-0 1", *seconds(0.1), "freeze replica t-0 1", "stop broker 1",
                                       *seconds(4), WRITE],
    "a follower loses power": [WRITE, "kill broker 1 lose=3", *seconds(10), "start broker 1", *seconds(3)],
    "who joins loses power meanwhile": [*ONE_FALLS_BEHIND, *LEADER_IS_HEARD_LATE, "thaw replica t-0 1", *seconds(0.1),
                                        "freeze replica t-0 1", "kill broker 1 lose=3", "start broker 1", *seconds(13)],
    "a stop follows a power loss": [WRITE, "stop broker 2", *seconds(2), "stop broker 1", *seconds(2), "kill broker 0 lose=3", "start broker 0", *seconds(1),
                                    "stop broker 0", *seconds(10), "start broker 0", *seconds(2)],
}
