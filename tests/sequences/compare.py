"""`compare.py PROGRAM FOLDER [CLUSTER SETTING ...]` lists where the simulation differs from recordings of Apache Kafka."""

import collections
import itertools
import json
import math
import pathlib
import re
import subprocess
import sys
import tempfile

# A recording does not show how long a JVM took to start, or the phase of the periodic ISR check. Each pair is tried.
STARTUPS_MS, PHASES_MS = (2000, 1300, 3000, 4500), (0, 700, 1400)
# Kafka fences up to an eighth of the session late, and checks an ISR only every half of replica.lag.time.max.ms.
TOLERANCE_S = {"broker": 2.0, "leader": 2.0, "isr": 3.0, "elr": 3.0}
SAME_MOMENT_S = 1.0
SHORTEST_WRITE_S = 0.03
# The other errors of a write say that no leader responded. Their names come from the client.
BROKER_ERRORS = r"NOT_ENOUGH_REPLICAS\w*|NOT_LEADER_OR_FOLLOWER"


def write_of(step, name, seconds):
    """A `produce` as a producer that does not hold up the scenario. The lab gives up at once where a Java producer would wait for
    its timeout, so a write that failed gets only the time that the real one took."""
    _, partition, count, *settings = step["command"].split()
    if "failed 0" not in step["output"]:
        settings = [re.sub(r"(?<=\.ms=)1500$", str(round(seconds * 1000)), setting) for setting in settings]
    return f"producer start {name} topic=t partition={partition.removeprefix('t-')} rate=10000/s {count} {' '.join(settings)}"


def scenario_of(steps, settings, phase_ms):
    """Returns the recorded commands at their real times, and the line number of each."""
    lines = [f"{steps[0]['command']} {settings}", f"advance {phase_ms}ms"]
    numbers, producers, now = [2], 0, 0
    brokers = [1, 2, 3] if " ids=1,2,3" in lines[0] else range(int(re.search(r"brokers=(\d+)", lines[0])[1]))
    up_since = dict.fromkeys(brokers, 0)
    for index, step in enumerate(steps[1:], 1):
        verb, *words = step["command"].split()
        seconds = max(step["at"] - now, SHORTEST_WRITE_S if verb == "produce" else 0)
        now += seconds
        wait = f"advance {round(seconds * 1000)}ms"
        if verb in ("stop", "kill", "pause", "start", "resume"):
            up_since[int(words[1])] = step["at"] if verb in ("start", "resume") else math.inf
        if verb == "produce":
            # The lab's producers know the leaders already. Simulated ones take turns in whom they ask first, so turns are used
            # up until a healthy broker has one.
            while up_since[brokers[producers % len(brokers)]] > min(up_since.values()):
                lines += [f"producer start unused{producers} topic=t rate=0/s", f"producer stop unused{producers}"]
                producers += 1
            producers += 1
            lines += [write_of(step, f"produce{index}", seconds), wait]
        else:
            lines += [wait] if verb == "advance" else [wait, step["command"]]
        numbers.append(len(lines))
    return "\n".join([*lines, "events"]) + "\n", numbers


def write_output(events, name):
    """What `produce` would have printed."""
    totals = re.search(rf"Producer {name}\b.* (\d+) acknowledged, (\d+) failed", events)
    errors = re.findall(rf"produce_error +Producer {name}: (.*)", events)
    return f"acknowledged {totals[1]}, failed {totals[2]}: {errors}" if totals else "no result"


def simulated_decisions(events):
    """Yields the lines of `events` that are controller decisions, in the form of a recording."""
    for at, kind, text in re.findall(r"^ *([\d.]+)s +(\w+) +(.*)", events, re.MULTILINE):
        partition, broker = re.match(r"t-(\d+)", text), re.search(r"[Bb]roker (\d+)", text)
        to = re.search(r"→ ([\d,]*)", text)
        ids = [int(broker_id) for broker_id in to[1].split(",") if broker_id] if to else []
        if kind in ("broker_registered", "broker_fenced", "broker_unfenced"):
            yield {"at": float(at), "broker": int(broker[1]), "is": kind.removeprefix("broker_")}
        elif kind == "broker_state" and re.match(r"Broker \d+ stopped; (?!no controlled|controlled shutdown timed)", text):
            yield {"at": float(at), "broker": int(broker[1]), "is": "fenced"}
        elif kind.startswith("leader_"):
            yield {"at": float(at), "partition": int(partition[1]), "leader": -1 if kind == "leader_none" else ids[0]}
        elif kind.startswith(("isr_", "elr_")):
            yield {"at": float(at), "partition": int(partition[1]), kind[:3]: ids}


def tracks_of(decisions, assignment):
    """The successive values of each broker's status and each partition's leader, ISR and ELR, with their times."""
    tracks, replicas = collections.defaultdict(list), {}
    for partition, brokers in enumerate(assignment):
        tracks["leader", partition], tracks["elr", partition] = [(brokers[0], 0)], [([], 0)]
    for row in decisions:
        if "replicas" in row:
            replicas[row["partition"]] = row["replicas"]
        for field in ("is", "leader", "isr", "elr"):
            if field in row:
                track = tracks[("broker", row["broker"]) if field == "is" else (field, row["partition"])]
                value = sorted(row[field]) if isinstance(row[field], list) else row[field]
                # Kafka keeps a replica in the ELR that a reassignment has removed (docs/limits.md).
                if field == "elr":
                    value = [broker for broker in value if broker in replicas.get(row["partition"], value)]
                if not track or track[-1][0] != value:
                    track.append((value, row["at"]))
    for (kind, broker), track in list(tracks.items()):
        if kind == "broker":
            drop_fencing_at_registration(tracks, broker, track)
    return tracks


def drop_fencing_at_registration(tracks, broker, track):
    """Kafka fences late, so a waiting process often registers first. The simulation fences its old session just before."""
    for (status, at), (following, registered_at) in itertools.pairwise(list(track)):
        if (status, following) != ("fenced", "registered") or registered_at - at > TOLERANCE_S["broker"]:
            continue
        track.remove((status, at))
        for key, values in tracks.items():
            if key[0] == "elr":
                kept = [(elr, since) for elr, since in values if not (broker in elr and at <= since < registered_at)]
                values[:] = [next(group) for _, group in itertools.groupby(kept, key=lambda entry: entry[0])]


def result_of(command, ok, output):
    """What a command's output says about the cluster."""
    if command.startswith("produce"):
        return output.partition(":")[0], re.findall(BROKER_ERRORS, output)[:1]
    if command.startswith("describe"):
        ordered = re.sub(r"(?<=Isr: |Elr: )[\d,]+", lambda ids: ",".join(sorted(ids[0].split(","))), output)
        return re.findall(r"Leader: .*", ordered.replace("\t", " "))
    if command == "ledger":
        return [" ".join(re.findall(r" (\d+)", line)) for line in output.splitlines() if line.startswith("produce")]
    if command.startswith("offsets"):
        return re.findall(r"^t:\d+:\d+$", output, re.MULTILINE)
    return ok


def decision_differences(real, simulated):
    pairs = []
    for key in sorted(real.keys() | simulated.keys()):
        if [value for value, _ in real[key]] != [value for value, _ in simulated[key]]:
            yield f"{key}: Kafka has {real[key]}, the simulation {simulated[key]}"
            continue
        for (value, real_at), (_, at) in zip(real[key], simulated[key], strict=True):
            if abs(real_at - at) > TOLERANCE_S[key[0]]:
                yield f"{key}: {value} at {real_at} s on Kafka, at {at} s in the simulation"
            if key[0] in ("broker", "leader"):
                pairs.append((real_at, at, key, value))
    for first, second in itertools.combinations(sorted(pairs), 2):
        if second[0] - first[0] > SAME_MOMENT_S and second[1] < first[1]:
            yield f"{first[2:]} precedes {second[2:]} on Kafka, and follows it in the simulation"


def differences_at(program, path, settings, phase_ms):
    rows = [json.loads(line) for line in path.read_text().splitlines()]
    steps = [row for row in rows if "command" in row]
    scenario, numbers = scenario_of(steps, " ".join([f"preset={path.parent.name.rpartition('.')[0]}", *settings]), phase_ms)
    with tempfile.NamedTemporaryFile("w", suffix=".hw") as file:
        file.write(scenario)
        file.flush()
        done = subprocess.run([program, "play", "--json", file.name], capture_output=True, text=True, check=False)
    answers = [json.loads(line) for line in done.stdout.splitlines()]
    if len(answers) != scenario.count("\n"):
        return [f"the simulation ended early: {done.stderr}"]
    found, events = [], answers[-1]["output"]
    for index, step in enumerate(steps[1:], 1):
        answer = answers[numbers[index] - 1]
        output = write_output(events, f"produce{index}") if step["command"].startswith("produce") else answer["output"]
        real = result_of(step["command"], step["ok"], step.get("output", ""))
        simulated = result_of(step["command"], answer["ok"], output)
        if real != simulated:
            found.append(f"{step['at']} s, {step['command'][:32]}: Kafka has {real}, the simulation {simulated}")
    decisions = [{**row, "at": round(row["at"] - phase_ms / 1000, 2)} for row in simulated_decisions(events)]
    assignment = [[*map(int, part.split(":"))] for part in re.search(r"assignment=(\S+)", steps[1]["command"])[1].split(",")]
    return found + list(decision_differences(tracks_of(rows, assignment), tracks_of(decisions, assignment)))


def differences(program, paths, settings=()):
    """Nothing if the simulation reproduces one of these recordings of a scenario, and otherwise the shortest list."""
    best = None
    for phase_ms, startup_ms, path in itertools.product(PHASES_MS, STARTUPS_MS, paths):
        texts = differences_at(program, path, [*settings, f"highwater.startup.ms={startup_ms}"], phase_ms)
        found = [f"{path.name}: {text}" for text in texts]
        if not found:
            return []
        best = min(best or found, found, key=len)
    return best


def recordings(folder):
    """The recordings of each scenario in a folder. There are several if it was repeated."""
    found = collections.defaultdict(list)
    for path in sorted(folder.glob("*.jsonl")):
        found[path.name.partition(".")[0]].append(path)
    return found


def main(program, folder, *settings):
    results = {name: differences(program, paths, settings) for name, paths in recordings(pathlib.Path(folder)).items()}
    for found in filter(None, results.values()):
        print(*found, "", sep="\n")
    for kind, is_seed in (("seeded sequences", True), ("other scenarios", False)):
        agreed = [not found for name, found in results.items() if name.startswith("seed-") == is_seed]
        print(f"{sum(agreed)} of {len(agreed)} {kind} agree")


if __name__ == "__main__":
    main(*sys.argv[1:])
