"""Every statement about changed logs equals the one about the recording, or says that it knows less. It is never different.

HIGHWATER_SEEDS=all runs more seeds. A number runs that seed alone, and keeps its files.
"""

import json
import os
import pathlib
import re
import subprocess
import sys
import tempfile
import unittest
from collections import Counter

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(TESTS / "replay"))
from mutations import MUTATIONS, mutated  # noqa: E402

PROGRAM = os.environ["HIGHWATER_PROGRAM"]
RECORDINGS = sorted(path.parent / "logs" for path in (TESTS / "data" / "incidents").glob("*/expected.json"))
OUTAGES = sorted(path.parent / "logs" for path in (TESTS / "data" / "outages").glob("*/expected.json"))
CHOICE = os.environ.get("HIGHWATER_SEEDS", "")
# With seed 2063, a leader's own start line is the only sign of its state, which must not outlast that line.
# With seed 3284, the controller resigns in a log that has only warnings and a clock that is ahead.
SEEDS = [int(CHOICE)] if CHOICE.isdigit() else range(4000) if CHOICE == "all" else [*range(160), 2063, 3284]
# A replay leaves clocks as they are if they differ by less than 2 s, and a broker logs a change after its controller.
SLACK_MS = 3000


def replay(*paths):
    done = subprocess.run([PROGRAM, "replay", "--json", *paths], capture_output=True, timeout=100, check=False)
    assert done.returncode in (0, 2), done.stderr
    return json.loads(done.stdout)


def statements(result, section):
    return [each for each in result["summary"] if each["section"] == section]


def outages(result, condition):
    return [each for each in result["episodes"] if each["condition"] == condition]


def unclean_elections(result):
    return [each for each in result["states"] if each["unclean"]]


def brokers_in(failure):
    if shrink := re.search(r"ISR ([\d,]+) → ([\d,]+)", failure):
        return set(shrink[1].split(",")) - set(shrink[2].split(","))
    return set(re.findall(r"[Bb]roker (\d+)", failure))


class Comparison:
    """Yields the claims of `changed` that `clean` contradicts, if the clock of `changed` is ahead by `offset`."""

    def __init__(self, clean, changed, offset):
        self.clean, self.changed, self.offset = clean, changed, offset
        self.limits = [limit for each in changed["summary"] for limit in each["limits"]]
        notes = " ".join(each["text"] for each in statements(changed, "inputs"))
        self.has_times = not re.search("could not be compared|contradict the order", notes)
        # The replay ends 2 s after its last line. One without a history has no period.
        begin_ms, end_ms = changed["begin_ms"] or 0, changed["end_ms"] or 0
        self.window = (begin_ms - offset + SLACK_MS, end_ms - 2000 - offset - SLACK_MS)

    def is_near(self, changed_ms, clean_ms):
        return not self.has_times or abs(changed_ms - self.offset - clean_ms) <= SLACK_MS

    def in_window(self, entries, key):
        return [each for each in entries if self.window[0] <= each[key] <= self.window[1]]

    def truncations(self):
        unmatched = list(self.clean["truncations"])
        for own in self.changed["truncations"]:
            same = [
                each
                for each in unmatched
                if (own["partition"], own["first_offset"]) == (each["partition"], each["first_offset"])
                and own["broker"] in (None, each["broker"])
                and own["end_offset"] in (None, each["end_offset"])
                and own["committed_end_offset"] <= each["committed_end_offset"]
                and (own["evidence"] != "clean_elections" or each["evidence"] == "clean_elections")
            ]
            if same:
                unmatched.remove(same[0])
            else:
                yield f"truncation {own}"

    def elections(self):
        known = [(each["partition"], each["leader"]) for each in unclean_elections(self.clean)]
        yield from (f"election {own}" for own in unclean_elections(self.changed) if (own["partition"], own["leader"]) not in known)

    def episodes(self):
        for condition in ("offline", "under_min_isr"):
            for own in outages(self.changed, condition):
                if not any(
                    self.fits(own, each) for each in outages(self.clean, condition) if each["partition"] == own["partition"]
                ):
                    yield f"episode {own}"

    def fits(self, own, clean):
        begins = self.is_near(own["from_ms"], clean["from_ms"]) or (
            own["begins_earlier"] and own["from_ms"] - self.offset > clean["from_ms"]
        )
        ends = self.is_near(own["to_ms"], clean["to_ms"]) or (own["open"] and own["to_ms"] - self.offset < clean["to_ms"])
        return begins and ends

    def completeness(self):
        """A section that names no limit has everything that happened in its period."""
        for section, word, kind, find, key in (
            ("availability", "offline", "outage", lambda result: outages(result, "offline"), "from_ms"),
            ("availability", "min ISR", "time under min ISR", lambda result: outages(result, "under_min_isr"), "from_ms"),
            ("unclean_elections", "", "unclean election", unclean_elections, "ms"),
            ("truncations", "", "truncation", lambda result: result["truncations"], "ms"),
        ):
            said = statements(self.changed, section)
            if any(
                (each["limits"] and word in each["text"].partition(":")[0]) or "may have been lost" in each["text"] for each in said
            ):
                continue
            found = {each["partition"] for each in find(self.changed)}
            yield from (
                f"missing {kind} {each}" for each in self.in_window(find(self.clean), key) if each["partition"] not in found
            )

    def first_failure(self):
        own, clean = statements(self.changed, "first_failure"), statements(self.clean, "first_failure")[0]
        if any(each["limits"] for each in own) or not self.in_window([clean], "ms"):
            return
        if brokers_in(own[0]["text"]) != brokers_in(clean["text"]):
            yield f"first failure {own}"

    def story(self):
        clean = " ".join(each["text"] for each in statements(self.clean, "story"))
        for each in statements(self.changed, "story"):
            text = each["text"]
            for pattern, expected in (
                (r"Broker (\d+) (?:crashed|wrote its last line)", r"Broker {} (crashed|wrote its last line)"),
                (r"Broker (\d+) was shut down", r"Broker {} was shut down"),
                (r"Broker (\d+) (?:was fenced|fell silent)", r"Broker {} (was fenced|fell silent|crashed|was shut down)"),
                (r"(There was no active controller)", "{}"),
                (r"(while brokers? [\d,]+ w\w+ down)", "{}"),
                (r"(an admin client requested|does that by itself|last known leader)", "{}"),
                (r"(Committed records were lost in [\w-]+, at offsets \d+ to \d+)", "{}"),
                (r"(halted|failed to start)", "{}"),
            ):
                if (claim := re.search(pattern, text)) and not re.search(expected.format(claim[1]), clean):
                    yield f"story {text}"
            if "fell behind" in text and not any("lagged" in event["because"] for event in self.clean["events"]):
                yield f"story {text}"
            lost = [
                own for own in self.in_window(self.clean["truncations"], "ms") if own["committed_end_offset"] > own["first_offset"]
            ]
            if text.startswith("No replica truncated") and lost:
                yield f"story {text}"

    def differences(self):
        if not statements(self.changed, "first_failure"):
            return []
        checks = (self.truncations, self.elections, self.episodes, self.completeness, self.first_failure, self.story)
        return [difference for check in checks for difference in check()]


class Mutations(unittest.TestCase):
    def test_statements_are_equal_or_weaker(self):
        self.try_mutations(RECORDINGS, SEEDS, len(SEEDS) // 4)

    def test_statements_about_outages_are_equal_or_weaker(self):
        self.try_mutations(OUTAGES, SEEDS[: max(1, len(SEEDS) // 2)], len(SEEDS) // 40)

    def test_more_input_never_gives_a_worse_answer(self):
        def claims(*paths):
            story = " ".join(each["text"] for each in statements(replay(*paths), "story"))
            return Counter(
                re.findall(
                    r"Broker \d+ (?:was shut down|crashed)|no active controller|Committed records were lost|discarded in", story
                )
            )

        for folder in RECORDINGS + OUTAGES:
            parts = [
                sorted(folder.glob(pattern)) for pattern in ("*/*.log.gz", "*/server.log.gz", "*/__cluster_metadata-0", "node-2")
            ]
            whole = claims(folder)
            for paths in filter(None, parts):
                with self.subTest(recording=folder.parent.name, first=paths[0].name):
                    self.assertEqual(claims(*paths) - whole, Counter())

    def try_mutations(self, recordings, seeds, least_informative):
        clean = {folder: replay(folder) for folder in recordings}
        applied, with_loss, conclusive = set(), 0, 0
        for seed in seeds:
            folder = recordings[seed % len(recordings)]
            logs = mutated(folder, seed)
            with (
                self.subTest(seed=seed, recording=folder.parent.name, mutations=logs.applied),
                tempfile.TemporaryDirectory() as scratch,
            ):
                target = pathlib.Path(f"mutated-{seed}" if len(SEEDS) == 1 else scratch)
                logs.write(target)
                changed = replay(target)
                self.assertEqual(
                    min((Comparison(clean[folder], changed, offset).differences() for offset in logs.clocks), key=len), []
                )
                applied.update(logs.applied)
                with_loss += any(re.search(" (were lost|discarded) in ", each["text"]) for each in statements(changed, "story"))
                conclusive += bool(statements(changed, "first_failure")) and not any(
                    each["limits"] for each in statements(changed, "first_failure")
                )
        if len(SEEDS) > 1:
            # A replay that knew nothing would be weaker every time.
            self.assertEqual(applied, {mutation.__name__ for mutation, _ in MUTATIONS})
            self.assertGreater(min(with_loss, conclusive), least_informative)

    def test_the_comparison_finds_a_false_claim(self):
        clean = replay(TESTS / "data" / "incidents" / "kraft-4.4.0" / "logs")
        for key, change in (
            ("truncations", lambda entries: [{**entries[0], "broker": 1}]),
            ("truncations", lambda entries: entries * 2),
            ("truncations", lambda _entries: []),
            ("episodes", lambda entries: [{**each, "to_ms": each["to_ms"] + 60000} for each in entries]),
            ("episodes", lambda _entries: []),
            ("summary", lambda entries: [{**each, "text": each["text"].replace("Broker 2", "Broker 1")} for each in entries]),
        ):
            changed = {**clean, "end_ms": clean["end_ms"] + 10000, key: change(clean[key])}
            self.assertNotEqual(Comparison(clean, changed, 0).differences(), [], key)


if __name__ == "__main__":
    unittest.main()
