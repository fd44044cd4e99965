"""Compares the replay of recorded incidents with what polling saw and with the delivery report.

    compare_incident.py PROGRAM FOLDER...

Each folder is the output of record_incident.py. It is replayed from all files, the metadata log alone, and broker logs alone.
"""

import json
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

# A broker learns of a change after the controller, and logs it after it answers a poll with it.
POLL_DELAY_MS = 4000
LOG_DELAY_MS = 2000


@dataclass
class Comparison:
    matched: int = 0
    unknown: int = 0
    lost: int = 0
    differences: list[str] = field(default_factory=list)


def input_sets(folder: Path) -> dict[str, list[Path]]:
    metadata = sorted(folder.glob("logs/*/__cluster_metadata-0"))
    sets = {"broker logs": sorted(folder.glob("logs/*/*.log*"))}
    return sets | {"metadata log": metadata, "all": [folder / "logs"]} if metadata else sets


def is_hidden_leader(replay: dict[str, Any], poll: dict[str, Any], state: dict[str, Any]) -> bool:
    """With ZooKeeper, a broker reports no leader as soon as it hears that the leader is gone, before the partition changes."""
    fenced = [
        event["broker"]
        for event in replay["events"]
        if event["kind"] == "broker_fenced" and abs(event["ms"] - poll["ms"]) < POLL_DELAY_MS
    ]
    return bool(
        poll["leader"] == -1
        and state["leader"] in fenced
        and (state["leader_epoch"], set(state["isr"])) == (poll["epoch"], set(poll["isr"]))
    )


def compare_states(replay: dict[str, Any], polled: list[dict[str, Any]], result: Comparison) -> None:
    histories: dict[str, list[dict[str, Any]]] = {}
    for state in replay["states"]:
        histories.setdefault(state["partition"], []).append(state)
    seen = set()
    # The consumer of the delivery report creates __consumer_offsets after the incident.
    for poll in (poll for poll in polled if not poll["partition"].startswith("__")):
        key = (poll["partition"], poll["leader"], poll["epoch"], frozenset(poll["isr"]))
        if key in seen:
            continue
        seen.add(key)
        history = histories.get(poll["partition"], [])
        ends = [state["ms"] for state in history[1:]] + [float("inf")]
        current = [s for s, end in zip(history, ends, strict=True) if s["ms"] - LOG_DELAY_MS <= poll["ms"] <= end + POLL_DELAY_MS]
        known = [s for s in current if None not in (s["leader"], s["leader_epoch"], s["isr"])]
        if any(
            (s["leader"], s["leader_epoch"], frozenset(s["isr"])) == key[1:] or is_hidden_leader(replay, poll, s) for s in known
        ):
            result.matched += 1
        elif any(
            s not in known and s["leader"] in (None, poll["leader"]) and s["leader_epoch"] in (None, poll["epoch"]) for s in current
        ):
            result.unknown += 1
        else:
            result.differences.append(f"polling saw {poll}, and the replay has {current}")


def compare_losses(replay: dict[str, Any], lost: dict[str, list[int]], result: Comparison) -> None:
    committed: dict[str, set[int]] = {}
    for truncation in replay["truncations"]:
        committed.setdefault(truncation["partition"], set()).update(
            range(truncation["first_offset"], truncation["committed_end_offset"])
        )
    found = {partition: sorted(offsets) for partition, offsets in committed.items() if offsets}
    if found != lost:
        result.differences.append(f"the delivery report lost {lost}, and the replay truncates the committed offsets {found}")
    result.lost = sum(len(offsets) for offsets in lost.values())


def compare_failures(replay: dict[str, Any], actions: list[dict[str, Any]], result: Comparison) -> None:
    failed = [int(step["action"].split()[-1]) for step in actions if step["action"].startswith(("stop", "kill", "pause"))]
    fenced = [event["broker"] for event in replay["events"] if event["kind"] == "broker_fenced"]
    first = next(statement["text"] for statement in replay["summary"] if statement["section"] == "first_failure")
    if fenced != failed or not first.startswith(f"Broker {failed[0]} "):
        result.differences.append(f"brokers {failed} failed, and the replay fences {fenced} and begins with: {first}")


def compare(program: str, folder: Path) -> dict[str, Comparison]:
    expected = json.loads((folder / "expected.json").read_text())
    results = {}
    for name, paths in input_sets(folder).items():
        run = subprocess.run([program, "replay", "--json", *map(str, paths)], capture_output=True, text=True, check=False)
        result = results[name] = Comparison()
        if run.returncode != 0:
            result.differences.append(f"exit status {run.returncode}: {run.stderr}")
            continue
        replay = json.loads(run.stdout)
        compare_states(replay, expected["polled"], result)
        compare_failures(replay, expected["actions"], result)
        if name != "metadata log":
            compare_losses(replay, expected["lost"], result)
    return results


def main() -> int:
    failed = False
    for folder in map(Path, sys.argv[2:]):
        for name, result in compare(sys.argv[1], folder).items():
            print(f"{folder.name}, {name}: {result.matched} states match, {result.unknown} unknown, {result.lost} lost records")
            for difference in result.differences:
                print(f"  DIFFERS: {difference}")
            failed = failed or bool(result.differences)
    return int(failed)


if __name__ == "__main__":
    sys.exit(main())
