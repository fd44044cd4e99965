"""Changes the logs of a recorded incident in the ways that people and their tools do. A seed chooses the changes."""

import datetime
import gzip
import random
import re
import struct
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from functools import cache
from pathlib import Path

HOUR_MS = 3_600_000
ENTRY_START = re.compile(r"^\[(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3})\] (\w+) ", re.MULTILINE)


@dataclass(frozen=True)
class Entry:
    """A line with a time, and the lines without one that follow it."""

    ms: int
    level: str
    text: str
    node: str
    # What the node's clock adds to the true time.
    offset_ms: int = 0

    def lines(self) -> list[str]:
        time = datetime.datetime.fromtimestamp((self.ms + self.offset_ms) // 1000, datetime.UTC)
        return f"[{time:%Y-%m-%d %H:%M:%S},{(self.ms + self.offset_ms) % 1000:03}] {self.level} {self.text}".splitlines()


@dataclass
class Logs:
    texts: dict[str, list[Entry]]
    metadata: dict[str, bytes]
    # The offsets from the true time that a replay may choose as its clock.
    clocks: set[int] = field(default_factory=lambda: {0})
    prefix: Callable[[Entry], str] = lambda _entry: ""
    transform: Callable[[str], str] = lambda line: line
    newest_first: str = ""
    applied: list[str] = field(default_factory=list)

    def nodes(self) -> list[str]:
        return sorted({entry.node for entries in self.texts.values() for entry in entries}) or ["none"]

    def moment(self, chance: random.Random) -> int:
        times = [entry.ms for entries in self.texts.values() for entry in entries] or [0]
        return chance.randint(min(times), max(times))

    def write(self, folder: Path) -> None:
        files = dict(self.metadata)
        for name, entries in self.texts.items():
            ordered = reversed(entries) if self.newest_first == "entries" else entries
            lines = [self.prefix(entry) + self.transform(line) + "\n" for entry in ordered for line in entry.lines()]
            files[name] = "".join(reversed(lines) if self.newest_first == "lines" else lines).encode()
        for name, content in files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(content)


@cache
def entries_of(path: Path) -> list[Entry]:
    _, *parts = ENTRY_START.split(gzip.decompress(path.read_bytes()).decode())
    times = (datetime.datetime.fromisoformat(time.replace(",", ".") + "Z") for time in parts[::3])
    return [
        Entry(round(time.timestamp() * 1000), level, text, path.parent.name)
        for time, level, text in zip(times, parts[1::3], parts[2::3], strict=True)
    ]


def read_logs(folder: Path) -> Logs:
    return Logs(
        {str(path.relative_to(folder).with_suffix("")): entries_of(path) for path in sorted(folder.glob("*/*.log.gz"))},
        {str(path.relative_to(folder)): path.read_bytes() for path in sorted(folder.glob("*/__cluster_metadata-0/*.log"))},
    )


def remove_metadata(logs: Logs, _chance: random.Random) -> None:
    logs.metadata = {}


def remove_files(logs: Logs, chance: random.Random) -> None:
    word = chance.choice([*logs.nodes(), "server", "state-change", "controller", None, None])
    logs.texts = {name: each for name, each in logs.texts.items() if (word not in name if word else chance.random() < 0.7)}


def batches_until(segment: bytes, ms: int) -> bytes:
    at = 0
    while at < len(segment) and struct.unpack_from(">q", segment, at + 35)[0] <= ms:
        at += 12 + struct.unpack_from(">i", segment, at + 8)[0]
    return segment[:at]


def cut(logs: Logs, chance: random.Random) -> None:
    word, ms, keeps_start = (
        chance.choice(["", "", "server", "state-change", *logs.nodes()]),
        logs.moment(chance),
        chance.random() < 0.6,
    )
    for name, entries in logs.texts.items():
        if word in name:
            logs.texts[name] = [entry for entry in entries if (entry.ms <= ms) == keeps_start]
    if keeps_start:
        logs.metadata = {name: batches_until(data, ms) if word in name else data for name, data in logs.metadata.items()}


def filter_levels(logs: Logs, chance: random.Random) -> None:
    word, levels = chance.choice(["", "server", *logs.nodes()]), chance.choice([("WARN", "ERROR"), ("WARN", "ERROR"), ("INFO",)])
    logs.texts = {
        name: [each for each in entries if word not in name or each.level in levels] for name, entries in logs.texts.items()
    }


def shift_clocks(logs: Logs, chance: random.Random) -> None:
    if chance.random() < 0.3:
        change = logs.moment(chance)
        offset = -HOUR_MS
        moves = lambda entry: entry.ms > change  # noqa: E731
    else:
        node, offset = chance.choice(logs.nodes()), chance.choice([-7000, 12_000, -45_000, 8 * HOUR_MS, -5 * HOUR_MS])
        moves = lambda entry: entry.node == node  # noqa: E731
    logs.clocks.add(offset)
    logs.texts = {
        name: [replace(each, offset_ms=offset) if moves(each) else each for each in entries] for name, entries in logs.texts.items()
    }


def duplicate(logs: Logs, chance: random.Random) -> None:
    for name in list(logs.texts):
        if chance.random() < 0.5:
            logs.texts[name.replace("server.log", "kafkaServer.out").replace(".log", ".log.copy")] = logs.texts[name]


def merge(logs: Logs, chance: random.Random) -> None:
    entries = [entry for each in logs.texts.values() for entry in each]
    logs.texts = {"all.txt": entries if chance.random() < 0.2 else sorted(entries, key=lambda entry: entry.ms)}
    logs.prefix = chance.choice(
        [
            lambda _entry: "",
            lambda entry: f"{entry.node}  | ",
            lambda entry: f"Dec 26 19:20:{entry.ms // 1000 % 60:02} {entry.node} kafka[7]: ",
        ]
    )


def reverse(logs: Logs, chance: random.Random) -> None:
    logs.newest_first = chance.choice(["entries", "lines"])


def colour(logs: Logs, chance: random.Random) -> None:
    words = re.compile(chance.choice(["clicks|orders", "INFO|WARN", "[Ll]eader|ISR", "Truncating|[Bb]roker"]))
    logs.transform = lambda line: words.sub("\x1b[01;31m\x1b[K\\g<0>\x1b[m\x1b[K", line)


# In the order in which they are applied, each with its probability.
MUTATIONS = (
    (remove_metadata, 0.7),
    (remove_files, 0.4),
    (cut, 0.4),
    (filter_levels, 0.2),
    (shift_clocks, 0.3),
    (duplicate, 0.25),
    (merge, 0.3),
    (reverse, 0.25),
    (colour, 0.2),
)


def mutated(folder: Path, seed: int) -> Logs:
    logs, chance = read_logs(folder), random.Random(seed)
    for mutation, probability in MUTATIONS:
        if chance.random() < probability:
            mutation(logs, chance)
            logs.applied.append(mutation.__name__)
    return logs
