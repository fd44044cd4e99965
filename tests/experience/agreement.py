"""agreement.py PROGRAM FOLDER [CLUSTER SETTING ...]: plays each recording with simulated clients, and lists the differences."""

import collections
import json
import pathlib
import re
import subprocess
import sys
import tempfile

import plans

TOLERANCE_S = 2
# The records of that time.
TOLERANCE_RECORDS = 20
ERRORS = {
    "TimeoutException": "REQUEST_TIMED_OUT",
    "NetworkException": "NETWORK_EXCEPTION",
    "NotEnoughReplicasException": "NOT_ENOUGH_REPLICAS",
    "NotEnoughReplicasAfterAppendException": "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
    "NotLeaderOrFollowerException": "NOT_LEADER_OR_FOLLOWER",
}


def stalled_seconds(results):
    """The time in which a partition had a record to write, and got no acknowledgement for more than a second."""
    gaps = []
    for partition in {result[3] for result in results}:
        own = sorted((done, sent, error) for _, sent, done, where, error in results if where == partition)
        acknowledged, start = 0, None
        for i, (done, _, error) in enumerate(own):
            if start is None:
                start = max(acknowledged, min(sent for _, sent, _ in own[i:]))
            if done - start > 1000:
                gaps.append((start, done))
            if not error:
                acknowledged, start = done, None
    total = counted = 0
    for start, end in sorted(gaps):
        total += max(0, end - max(start, counted))
        counted = max(counted, end)
    return total / 1000


def recorded_outcome(recording):
    results, stored = recording["results"], collections.Counter(recording["stored"])
    return {
        "stalled s": stalled_seconds(results),
        "oldest read s": max(at / 1000 - number / 10 for number, at in recording["reads"]),
        "waiting": recording["records"] - len(results),
        "failed": sum(bool(error) for *_, error in results),
        "lost": sum(not error and number not in stored for number, *_, error in results),
        "duplicated": stored.total() - len(stored),
        "errors": {ERRORS.get(error, error) for *_, error in results if error},
    }


def simulated_time(recording, at, line):
    """A JVM needs several seconds to start, so the simulated broker starts a second before the real one was up."""
    if not line.startswith("start broker"):
        return at
    ups = [seen for seen, text in recording["output"] if seen > at and f"Broker {line[-1]} is up" in text]
    return max(at, round(ups[0] - 1.2, 1) + 0.05) if ups else at


def scenario_of(recording):
    topic = recording["topic"]
    lines = [plans.CLUSTER, plans.OFFSETS_TOPIC, recording["create"]]
    lines += [f"consumer start c group={topic} topic={topic} auto.offset.reset=earliest", f"advance {plans.SETUP_S}s"]
    lines.append(f"producer start p topic={topic} key=sequence count={recording['records']} {recording['producer']}")
    now = 0
    timed = [(simulated_time(recording, at, line), line) for at, line in recording["actions"]]
    for at, line in sorted([*timed, (recording["end"], "latency\nevents kind=produce_error")], key=lambda action: action[0]):
        lines += [f"advance {round((at - now) * 1000)}ms", line]
        now = at
    return "\n".join(lines) + "\n"


def simulated_outcome(program, recording, settings):
    with tempfile.NamedTemporaryFile("w", suffix=".hw") as file:
        print(scenario_of(recording).replace("cluster ", " ".join(["cluster", *settings, ""]), 1), file=file, flush=True)
        output = subprocess.run([program, "play", file.name], capture_output=True, text=True, check=False).stdout
    age = re.search(r"age of records: .* max ([\d.]+) (m?s)", output)
    outcome = {name: int(re.search(rf", {name} (\d+)", output)[1]) for name in ("waiting", "failed", "lost", "duplicated")}
    return outcome | {
        "stalled s": float(re.search(r"stalls: \d+(?:, ([\d.]+) s)?", output)[1] or 0),
        "oldest read s": float(age[1]) / (1000 if age[2] == "ms" else 1),
        "errors": set(re.findall(r"Producer p: (\w+) for \S+ \d+ records? failed", output)),
    }


def agrees(name, real, simulated):
    if name == "errors":
        return real == simulated
    if name.endswith(" s"):
        return abs(real - simulated) <= TOLERANCE_S
    return abs(real - simulated) <= TOLERANCE_RECORDS and (real == 0) == (simulated == 0)


def differences(program, path, settings=()):
    recording = json.loads(path.read_bytes())
    real, simulated = recorded_outcome(recording), simulated_outcome(program, recording, settings)
    if recording["producer"] == "acks=0":
        # The Java client reports success for a record in its socket, where the simulation knows that no broker has read it.
        del real["stalled s"]
    return {name: (value, simulated[name]) for name, value in real.items() if not agrees(name, value, simulated[name])}


def differences_in(program, folder, settings=()):
    return {int(path.stem): differences(program, path, settings) for path in pathlib.Path(folder).glob("*.json")}


if __name__ == "__main__":
    found = differences_in(sys.argv[1], sys.argv[2], sys.argv[3:])
    for seed in sorted(filter(found.get, found)):
        print(seed, "(Java, simulated):", found[seed])
    print(f"{sum(not each for each in found.values())} of {len(found)} agree")
