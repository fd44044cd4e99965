"""The checker's own tests: small histories with one fault each."""

from history import ALLOWED, History, Write, findings, violations


def read(values):
    return [(0, offset, value) for offset, value in enumerate(values) if value != "_"]


def made(producer, final, told=(0, 1, 2), live=""):
    """a and b are on their way together, c is sent when both are acknowledged, d is never answered. `told`: the offsets of a, b and c."""
    writes = [Write(producer, 0, "a", 1, 3, told[0]), Write(producer, 0, "b", 2, 4, told[1]), Write(producer, 0, "c", 5, 6, told[2]), Write(producer, 0, "d", 7)]
    return History(writes, read(live), read(final))


ALL, ACKS_ALL, IDEMPOTENT = set(ALLOWED), {"idempotent", "acks=all"}, {"idempotent"}

# Name, history, all that must be found, and the producers for which that breaks a promise.
PLANTED = [
    ("an unanswered record may be missing", {"final": "abc", "live": "ab"}, set(), set()),
    ("an unanswered record may be there", {"final": "abcd"}, set(), set()),
    ("a record is lost", {"final": "ab"}, {"lost"}, ACKS_ALL),
    ("all are lost", {"final": ""}, {"lost"}, ACKS_ALL),
    ("a record is not where it was said to be", {"final": "abc", "told": (0, 1, 5)}, {"moved"}, ACKS_ALL),
    ("a record is there twice", {"final": "abca"}, {"duplicated"}, IDEMPOTENT),
    ("an unanswered record is there twice", {"final": "abcdd"}, {"duplicated"}, IDEMPOTENT),
    ("two on their way change places", {"final": "bac", "told": (1, 0, 2)}, {"reordered"}, IDEMPOTENT),
    ("a record passes an acknowledged one", {"final": "acb", "told": (0, 2, 1)}, {"reordered", "overtaken"}, ACKS_ALL),
    ("nobody sent it", {"final": "abcx"}, {"invented"}, ALL),
    ("what was read is gone", {"final": "abc", "live": "abcd"}, {"withdrawn"}, ALL),
    ("a reader misses an offset", {"final": "abc", "live": "a_c"}, {"jumped"}, ALL),
]


def run(suite):
    for name, how, kinds, broken in PLANTED:
        with suite.case(f"checker: {name}"):
            for producer in ALLOWED:
                history = made(producer, **how)
                assert {found.kind for found in findings(history)} == kinds, f"{producer}: {findings(history)}"
                assert bool(violations(history)) == (producer in broken), f"{producer}: {violations(history)}"
