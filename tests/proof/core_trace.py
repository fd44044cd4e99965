"""Plays a scenario moment by moment, and keeps each new view of its partition. It reads what the program prints, and knows no rule."""

import dataclasses
import itertools
import json
import re
import subprocess

from serve import program
from spin import WORK

NOBODY = 3
REGISTERED, STOPPED, KILLED = range(3)
QUESTIONS = ["log t-0", "describe t", "brokers", "ledger", "events kind=broker_state,broker_registered"]
LOG_LINE = re.compile(r"broker \d  ([a-z -]+?) +epoch (\S+)  leo (\d+)  hw (\d+)  epochs (.*)")
# With these no two messages reach the controller at one moment, so a view follows each of its decisions.
JITTER = [f"jitter {b}<->controller 20ms" for b in range(3)]


@dataclasses.dataclass
class Broker:
    """As in state.pml: epochs count from 1. `leads` is -1 where the program does not say."""
    life: int
    epoch: int
    leads: int
    hw: int
    newest: int
    records: list

    def __repr__(self):
        log = ", ".join(f"{len(list(run))} of epoch {epoch}" for epoch, run in itertools.groupby(self.records))
        return f"\n  life {self.life}, epoch {self.epoch}, leads {self.leads}, hw {self.hw}, newest {self.newest}, records: {log}"


@dataclasses.dataclass
class View:
    leader: int
    isr: int
    elr: int
    last_leader: int
    unfenced: int
    acked: int
    brokers: list
    line: int = dataclasses.field(compare=False)

    @property
    def decision(self):
        return self.leader, self.isr, self.elr


def bits(ids):
    return sum(1 << int(b) for b in ids if b.isdigit())


def broker_of(fields, life):
    role, epoch, leo, hw, epochs = fields
    starts = [(int(number) + 1, int(start)) for number, start in re.findall(r"(\d+)@(\d+)", epochs)]
    records = [[number for number, start in starts if start <= offset][-1] for offset in range(int(leo))]
    leads = {"leader": 1, "old leader": 1, "follower": 0, "frozen": 0}.get(role, -1)
    return Broker(life, 0 if epoch == "-" else int(epoch) + 1, leads, int(hw), starts[-1][0] if starts else 0, records)


def lives_of(events):
    lives = [REGISTERED] * 3
    for b, what in re.findall(r"Broker (\d) (registered|stopped|killed)", events):
        # A process that starts and stops without having registered does not undo an earlier kill.
        lives[int(b)] = {"registered": REGISTERED, "stopped": max(lives[int(b)], STOPPED), "killed": KILLED}[what]
    return lives


def view_of(said, line):
    row = dict(re.findall(r"(\w+): ([^\t]*)", said["describe t"].splitlines()[1]))
    leader, last = (int(text) if text.isdigit() else NOBODY for text in (row["Leader"], row.get("LastKnownElr", "")))
    brokers = [broker_of(fields, life) for fields, life in zip(LOG_LINE.findall(said["log t-0"]), lives_of(said[QUESTIONS[-1]]), strict=True)]
    acked = sum(map(int, re.findall(r"^all: .*?, acknowledged (\d+)", said["ledger"], re.M)))
    return View(leader, bits(row["Isr"]), bits(row.get("Elr", "")), last, bits(re.findall(r"^(\d) .* active ", said["brokers"], re.M)), acked, brokers, line)


def play(name, cluster, topic, acts):
    """An act is a command, or a number of steps. A producer named "all" must have acks=all."""
    lines = [f"cluster brokers=3 {cluster}", f"topic create t assignment=0:1:2 {topic}", *JITTER, "advance 5s", *QUESTIONS]
    for act in acts:
        lines += ["step", *QUESTIONS] * act if isinstance(act, int) else [act, *QUESTIONS]
    path = WORK / f"trace-{name}.hw"
    path.write_text("\n".join(lines) + "\n")
    done = subprocess.run([program(), "play", "--json", str(path)], capture_output=True, text=True, timeout=300, check=False)
    answers = [json.loads(line) for line in done.stdout.splitlines()]
    assert len(answers) == len(lines), f"{path} ended early, with {done.returncode}: {done.stderr[-500:]}"
    views, said, before = [], {}, {}
    for answer in answers:
        # Random acts are chosen blindly: a broker may not be in the state for one.
        assert answer["ok"] or re.match(r"broker \d is ", answer["output"]) or answer["command"].startswith(("elect ", "kill leader", "start all")), answer
        said[answer["command"]] = answer["output"]
        if answer["command"] != QUESTIONS[-1] or said == before:
            continue
        view, before = view_of(said, answer["line"]), dict(said)
        if not views or view != views[-1]:
            views.append(view)
    return views


def write(path, views):
    """For replay.inc."""
    rows, version, crashes = [[len(views)]], 0, 0
    for before, view in zip([views[0], *views], views):
        version += view.decision != before.decision
        crashes += sum(now.life > was.life for was, now in zip(before.brokers, view.brokers))
        rows.append([version, crashes, *view.decision, view.last_leader, view.unfenced, view.acked])
        rows += [[b.life, b.epoch, b.leads, len(b.records), b.hw, b.newest, *b.records] for b in view.brokers]
    path.write_text("".join(" ".join(map(str, row)) + "\n" for row in rows))
