"""Compares each figure on the cards of real clients with the clients' own logs, under seeded faults."""

import contextlib
import json
import os
import pathlib
import random
import statistics
import subprocess
import threading
import time

import install
import report
import serve
import versions

HERE = pathlib.Path(__file__).resolve().parent
CLUSTER = ("cluster ids=1,2,3 offsets.topic.num.partitions=3", "topic create orders partitions=6 replication=3", "advance 1s")
# A busy machine delays a client's callbacks and the snapshots, in seconds.
TOLERANCE = 1.5
PATIENCE = 150


class Cluster:
    """The core of the window. It keeps each snapshot that it is asked for."""

    def __init__(self, process):
        self.process = process
        self.bootstrap = json.loads(process.stdout.readline())
        self.seen = []
        self.epoch = float("inf")

    def ask(self, line):
        print(line, file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def run(self, *lines):
        for line in lines:
            error = self.ask(line)
            assert not error, f"{line}: {error}"

    def cards(self):
        self.seen.append(self.ask("cards"))
        self.epoch = min(self.epoch, time.time() - self.seen[-1]["now"])
        return self.seen[-1]

    def wait(self, what, condition):
        assert serve.wait_until(lambda: condition(self.cards()), PATIENCE, 0.25), f"{what}: {self.seen[-1]}"

    def watch(self, seconds):
        end = self.cards()["now"] + seconds
        self.wait("time passes", lambda cards: cards["now"] >= end)


class Client:
    """A process and its log."""

    def __init__(self, process):
        self.process = process
        self.log = []
        self.reader = threading.Thread(target=lambda: self.log.extend(json.loads(line) for line in process.stdout), daemon=True)
        self.reader.start()

    def tell(self):
        print(file=self.process.stdin, flush=True)

    def entries(self, key):
        return [entry[key] for entry in self.log[:] if key in entry]

    def assigned(self):
        return [[], *self.entries("assigned")][-1]


def start(stack, words):
    process = subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
    stack.callback(process.wait)
    stack.callback(process.kill)
    return process


def faults_of(seed):
    """Each has its commands, its length and its repair."""
    chance = random.Random(seed)
    slow, killed, stopped = (chance.randint(1, 3) for _ in range(3))
    faults = [
        ([f"lag broker {slow} {chance.randint(4000, 4900)}ms"], 28, [f"lag broker {slow} 0ms"]),
        ([f"kill broker {killed}"], chance.randint(11, 14), [f"start broker {killed}"]),
        (
            ["set topic orders min.insync.replicas=3", f"stop broker {stopped}"],
            chance.randint(5, 8),
            [f"start broker {stopped}", "set topic orders min.insync.replicas=1"],
        ),
    ]
    chance.shuffle(faults)
    return faults


def wait_for_assignments(cluster, members):
    def agree(cards):
        own = sorted(member.assigned() for member in members)
        is_complete = all(own) and sorted(partition for each in own for partition in each) == list(range(6))
        return is_complete and sorted(card["partitions"] for card in cards["consumers"]) == own

    cluster.wait("each member has a card with its partitions", agree)


def wait_for_health(cluster):
    def is_healthy(cards):
        return any(0 < card["latency"] < 0.5 and card["waiting"] < 0.5 and not card["blocked"] for card in cards["producers"])

    cluster.wait("the producer is healthy", is_healthy)
    cluster.watch(4)


def check_latency(cluster, records):
    healthy, slow = [], 0
    for cards in cluster.seen:
        for card in cards["producers"]:
            now = cards["now"]
            assert card["failed"] == 0, cards
            oldest = max((now - sent for sent, done in records if sent <= now <= done + TOLERANCE), default=0)
            assert card["waiting"] <= oldest + TOLERANCE, f"the oldest record had waited {oldest:.1f} s: {cards}"
            if card["latency"] == 0:
                continue
            # The card has the mean of the last second or so in which records were acknowledged.
            ends = sorted({round(done) for _, done in records if done <= now + TOLERANCE})
            own = [done - sent for sent, done in records if ends[-6:][0] - 1 <= done <= now + TOLERANCE]
            assert min(own) - TOLERANCE <= card["latency"] <= max(own) + 0.1, f"{min(own):.3f} to {max(own):.3f} s: {cards}"
            slow += card["latency"] > 3
            if max(own) < 0.5:
                healthy.append(abs(card["latency"] - statistics.mean(own)))
    assert slow > 0, "no card showed a high latency"
    assert statistics.median(healthy) < 0.05, f"a healthy latency is off by {statistics.median(healthy):.3f} s"


def check_stalls(stalls, records, outages):
    for sent, done in records:
        is_blocked = any(first <= sent <= last for first, last in outages)
        if done - sent > (1 if is_blocked else 10) + TOLERANCE:
            covered = any(first - TOLERANCE <= sent and done <= last + TOLERANCE for first, last in stalls)
            assert covered, f"a record waited from {sent:.1f} to {done:.1f} s, and the stalls are {stalls}"
    assert len(stalls) >= len(outages), stalls
    waits = [(sent, done) for sent, done in records if done - sent > 0.9]
    for first, last in stalls:
        for moment in (first, (first + last) / 2, last):
            assert any(sent - TOLERANCE <= moment <= done + TOLERANCE for sent, done in waits), f"nothing waited at {moment} s"


def check_lag(cluster, producer, members):
    def agree(cards):
        ends = {entry["partition"]: entry["offset"] + 1 for entry in producer.log}
        committed = dict.fromkeys(ends, 0)
        for offsets in (each for member in members for each in member.entries("committed")):
            committed |= {int(partition): max(offset, committed[int(partition)]) for partition, offset in offsets.items()}
        own = [(each.assigned(), sum(ends[part] - committed[part] for part in each.assigned())) for each in members]
        shown = [(card["partitions"], card["lag"]) for card in cards["consumers"]]
        return all(lag > 0 for _, lag in own) and sorted(shown, key=lambda card: card[0]) == sorted(own)

    cluster.wait("each card has its member's committed lag", agree)


def check(program, words, seed, session):
    with contextlib.ExitStack() as stack:
        cluster = Cluster(start(stack, [program, *CLUSTER]))
        members = [Client(start(stack, [*words, "consume", cluster.bootstrap])) for _ in range(3)]
        wait_for_assignments(cluster, members)
        producer = Client(start(stack, [*words, "produce", cluster.bootstrap]))
        wait_for_health(cluster)
        outages = []
        for commands, seconds, repair in faults_of(seed):
            began = cluster.cards()["now"]
            cluster.run(*commands)
            cluster.watch(seconds)
            if not commands[0].startswith("lag"):
                outages.append((began, cluster.cards()["now"]))
            cluster.run(*repair)
            wait_for_health(cluster)
        wait_for_assignments(cluster, members)
        for member in members:
            member.tell()
        cluster.watch(4)
        producer.tell()
        cluster.wait("the producer ends", lambda cards: not producer.reader.is_alive() and not cards["producers"][0]["running"])
        check_lag(cluster, producer, members)
        killed = members.pop(seed % 3)
        killed.process.kill()
        cluster.wait(
            "the killed member keeps its partitions for its session",
            lambda cards: [card["partitions"] for card in cards["consumers"] if not card["running"]] == [killed.assigned()],
        )
        wait_for_assignments(cluster, members)
        cluster.run(f"save {session}")

    assert all(producer.entries("ok")), "the producer gave up records"
    records = [(entry["sent"] - cluster.epoch, entry["done"] - cluster.epoch) for entry in producer.log]
    last = next(cards for cards in reversed(cluster.seen) if cards["producers"])
    card, slowest = last["producers"][0], max(done - sent for sent, done in records)
    print(f"  {len(records)} records, the slowest {slowest:.2f} s; the card has {card['acked']} and {card['slowest']:.2f} s")
    assert (card["acked"], card["lost"]) == (len(records), 0), card
    assert abs(card["slowest"] - slowest) <= TOLERANCE, card
    check_latency(cluster, records)
    check_stalls(last["stalls"], records, outages)


def run(suite, folder, java_version):
    program = pathlib.Path(serve.program()).with_name("serve_cards")
    seed = int(os.environ.get("HIGHWATER_CARDS_SEED", "1"))
    clients = {
        "librdkafka": lambda: [install.python(folder / "python"), "-B", HERE / "cards_client.py"],
        "java": lambda: versions.java_words(folder / "cards", java_version, "CardsClient"),
    }
    for number, (name, find_client) in enumerate(clients.items(), seed):
        if suite.wanted(name):
            words = find_client()
            with suite.case(f"{name}, seed {number}"):
                if not program.exists():
                    raise report.Skip(f"{program} is not built")
                check(program, words, number, folder / f"cards-{name}.hwsession")
