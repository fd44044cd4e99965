"""run.py SOAK_WINDOW MINUTES: real clients write and read while brokers break and somebody drags through the past.

Every acknowledged record must be read once, in order; memory must be flat once the oldest past is being forgotten; the program must end with 0, which
under the address sanitizer it does not after a leak. soak.csv and soak.svg are written beside the program."""

import pathlib
import random
import select
import statistics
import subprocess
import sys
import threading
import time

import confluent_kafka as kafka

PARTITIONS, TICK_S = 3, 0.25
# The window keeps the first and the last 320 MiB, and the logs 144 MiB. All three are full before half of this is sent.
BYTES = 2 << 30
RECORD_BYTES = 2000
FAULTS = ("kill broker {0}", "stop broker {0}", "pause broker {0}", "lag broker {0} 2s", "cut {0}<->{1}", "slow-disk broker {0} 50ms")
GROWTH_MAX = 0.05  # from the third quarter to the last


class Clients(threading.Thread):
    """An idempotent producer with acks=all, and a member of a group that reads behind it."""

    def __init__(self, bootstrap, seconds):
        super().__init__(daemon=True)
        common = {"bootstrap.servers": bootstrap, "log_level": 0}
        self.producer = kafka.Producer({**common, "enable.idempotence": True, "linger.ms": 50})
        self.consumer = kafka.Consumer({**common, "group.id": "soak", "auto.offset.reset": "earliest"})
        self.consumer.subscribe(["soak"])
        self.seconds, self.sent, self.acknowledged, self.read, self.wrong = seconds, 0, 0, [0] * PARTITIONS, []

    def delivered(self, error, _):
        self.acknowledged += error is None

    def take(self):
        self.producer.poll(0)
        for record in self.consumer.consume(10000, TICK_S):
            if record.error():
                continue
            # After a rebalance a group reads again from its last commit: the same records at the same offsets.
            if int(record.key()) != record.offset() * PARTITIONS + record.partition() or record.offset() > self.read[record.partition()]:
                self.wrong.append((record.partition(), record.offset(), record.key()))
            self.read[record.partition()] = max(self.read[record.partition()], record.offset() + 1)

    def run(self):
        began = time.monotonic()
        while (passed := time.monotonic() - began) < self.seconds:
            while self.sent * RECORD_BYTES < BYTES * passed / self.seconds and len(self.producer) < 50000:
                self.producer.produce("soak", bytes(RECORD_BYTES), str(self.sent), self.sent % PARTITIONS, on_delivery=self.delivered)
                self.sent += 1
            self.take()
        while min(sum(self.read), self.acknowledged) < self.sent and time.monotonic() - began < self.seconds + 300:
            self.take()
        self.consumer.close()


class Window:
    def __init__(self, program):
        self.process = subprocess.Popen([program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        self.bootstrap, self.began = self.process.stdout.readline().strip(), time.monotonic()
        self.rows = []  # minute, resident MB, MB in use, the past is shown, the minute at which it begins
        self.table = program.with_name("soak.csv").open("w")
        print("minute,resident_mb,in_use_mb,past_shown,past_begins", file=self.table)

    def say(self, line):
        print(line, file=self.process.stdin, flush=True)
        assert select.select([self.process.stdout], [], [], 300)[0], f"the window hangs at `{line}`"
        answer = self.process.stdout.readline()
        assert answer and not answer.startswith("refused"), f"{line}: {answer}"
        return answer

    def watch(self, seconds):
        time.sleep(seconds)
        in_use, past, begin_us = map(int, self.say("state").split())
        resident_kb = int(pathlib.Path(f"/proc/{self.process.pid}/status").read_text().split("VmRSS:")[1].split()[0])
        self.rows.append((round((time.monotonic() - self.began) / 60, 2), resident_kb // 1024, in_use >> 20, past, round(begin_us / 6e7, 2)))
        print(*self.rows[-1], sep=",", file=self.table, flush=True)


def curve(rows):
    top, end = (max(max(row[1:3]) for row in rows) // 100 + 1) * 100, rows[-1][0]
    x, y = lambda minute: round(70 + 640 * minute / end), lambda mb: round(270 - 230 * mb / top)
    parts = [f'<path d="M70 {y(mb)}h640" stroke="#ddd"/><text x="62" y="{y(mb) + 4}" text-anchor="end">{mb} MB</text>' for mb in range(0, top + 1, 100)]
    parts += [f'<text x="{x(minute)}" y="290" text-anchor="middle">{minute} min</text>' for minute in range(0, int(end) + 1, 10)]
    for column, name, pen in ((1, "resident", 'stroke="#1f5fa8"'), (2, "allocated", 'stroke="#b4530a" stroke-dasharray="4 2"')):
        points = " ".join(f"{x(row[0])},{y(row[column])}" for row in rows)
        parts.append(f'<polyline fill="none" {pen} points="{points}"/><path d="M{350 + 130 * column} 18h30" {pen}/><text x="{385 + 130 * column}" y="22">{name}</text>')
    if full := next((row[0] for row in rows if row[4] > 0), None):
        parts.append(f'<path d="M{x(full)} 30V270" stroke="#555"/><text x="{x(full)}" y="22" text-anchor="middle">from here the oldest past is forgotten</text>')
    return "\n".join(['<svg xmlns="http://www.w3.org/2000/svg" width="740" height="300" font-family="sans-serif" font-size="12">',
                      '<rect width="740" height="300" fill="#fff"/>', *parts, "</svg>\n"])


def main(program, minutes):
    window, chance, faults = Window(program), random.Random(1), 0
    window.say("cluster brokers=3 log.retention.check.interval.ms=10000")
    window.say(f"topic create soak partitions={PARTITIONS} replication=3 min.insync.replicas=2 retention.bytes={48 << 20} segment.bytes={1 << 20}")
    clients = Clients(window.bootstrap, minutes * 60)
    clients.start()
    while time.monotonic() - window.began < minutes * 60:
        window.watch(10)
        window.say(chance.choice(FAULTS).format(*chance.sample(range(3), 2)))
        faults += 1
        window.watch(chance.uniform(1, 12))
        window.say(f"view {chance.randrange(4)}")
        window.say(f"drag {chance.uniform(0.1, 0.6)} {chance.uniform(0.1, 0.6)}")
        window.watch(8)
        window.say("live")
        window.say("bring-back")
    clients.join()
    window.process.stdin.close()
    rows = window.rows
    program.with_name("soak.svg").write_text(curve(rows))
    half, scrubbed = len(rows) // 2, sum(row[3] for row in rows[2::3])
    checks = {f"{clients.sent} records sent, {clients.acknowledged} acknowledged, {sum(clients.read)} read, {len(clients.wrong)} out of place":
              0 < clients.sent == clients.acknowledged == sum(clients.read) and not clients.wrong,
              f"{faults} faults, and the past was shown after {scrubbed} drags": scrubbed > faults / 2,
              "the oldest past was being forgotten before half of the time": rows[half][4] > 0,
              "the program ended with 0": window.process.wait(300) == 0}
    for column, name in ((1, "resident"), (2, "allocated")):
        before, after = (statistics.median(row[column] for row in part) for part in (rows[half:half * 3 // 2], rows[half * 3 // 2:]))
        checks[f"{name}: {before:.0f} MB in the third quarter, {after:.0f} MB in the last"] = after <= before * (1 + GROWTH_MAX)
    for sentence, fine in checks.items():
        print("ok    " if fine else "FAILED", sentence)
    print(f"{sum(checks.values())} passed, {len(checks) - sum(checks.values())} failed")
    return 0 if all(checks.values()) else 1


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1]), float(sys.argv[2])))
