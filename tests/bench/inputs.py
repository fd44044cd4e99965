"""Generates the scenarios and files that the benchmark runs."""

import random

# --seed sets it. It varies the cluster's seed, and the brokers and times of the faults.
RANDOM = random.Random()


def scenario(brokers: int, partitions: int, *commands: str) -> str:
    cluster = f"cluster brokers={brokers} seed={RANDOM.randrange(1, 10**6)}"
    return "\n".join([cluster, f"topic create t partitions={partitions} replication=3", *commands, ""])


def describe(brokers: int, partitions: int) -> str:
    lines = [f"Topic: t\tPartitionCount: {partitions}\tReplicationFactor: 3\tConfigs: min.insync.replicas=2\n"]
    for partition in range(partitions):
        ids = [str((partition + i) % brokers + 1) for i in range(3)]
        lines.append(f"\tTopic: t\tPartition: {partition}\tLeader: {ids[0]}\tReplicas: {','.join(ids)}\tIsr: {','.join(ids)}\n")
    return "".join(lines)


def three_new_brokers(partitions: int, per_topic: int) -> str:
    """Six of nine brokers hold all replicas."""
    lines = ["Topic: __new\tPartitionCount: 1\tConfigs: \n", "Topic: __new\tPartition: 0\tLeader: 7\tReplicas: 7,8,9\tIsr: 7,8,9\n"]
    for partition in range(partitions):
        ids = ",".join(str((partition + i) % 6 + 1) for i in range(3))
        topic, number = divmod(partition, per_topic)
        if number == 0:
            lines.append(f"Topic: t{topic}\tPartitionCount: {per_topic}\tConfigs: \n")
        lines.append(f"Topic: t{topic}\tPartition: {number}\tLeader: {ids[0]}\tReplicas: {ids}\tIsr: {ids}\n")
    return "".join(lines)


def log(lines: int) -> str:
    line = "[2026-01-01 10:00:00,000] INFO [ReplicaFetcher replicaId=1, leaderId=2] Truncating partition t-0 (kafka.server)\n"
    return line * lines + describe(3, 3)


def traffic(seconds: int, rate: int = 1000, clients: int = 1) -> str:
    producers = (f"producer start p{i} topic=t rate={rate}/s" for i in range(clients))
    return scenario(3, 6, *producers, "consumer start c0 group=g topic=t", f"advance {seconds}s")


def failures(count: int, seconds_each: int = 30) -> str:
    """A broker is killed and started again in each period."""
    lines = ["producer start p0 topic=t rate=10/s key=sequence", "consumer start c0 group=g topic=t"]
    for _ in range(count):
        broker, before = RANDOM.randrange(3), RANDOM.randrange(1, 8)
        lines += [f"advance {before}s", f"kill broker {broker}", "advance 12s", f"start broker {broker}"]
        lines.append(f"advance {seconds_each - 12 - before}s")
    return scenario(3, 6, *lines)


def backlog(seconds: int) -> str:
    producer = "producer start p0 topic=t rate=5000/s batch.size=200 linger.ms=0 key=sequence"
    return scenario(3, 6, producer, f"lag broker {RANDOM.randrange(3)} 1s", f"advance {seconds}s")


def large_cluster(brokers: int, partitions: int) -> str:
    """Broker 0 keeps running, because the benchmark kills it afterwards."""
    producer = "producer start p0 topic=t rate=100/s key=sequence"
    return scenario(brokers, partitions, producer, "advance 1s", f"kill broker {RANDOM.randrange(1, brokers)}", "advance 15s")


def in_a_loop(count: int, line: str) -> str:
    return scenario(3, 1, "produce t count=1", f"for i in {{1..{count}}}; do {line}; done")
