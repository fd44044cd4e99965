"""Judges the output of `ledger PRODUCER`."""

import re

# A count that is not a plain number is unknown, and must never pass for 0.
LOST = r", acknowledged and then lost (\d+)(?:,|$)"
LOST_WITH_ACKS_0 = r", sent and never acknowledged \d+ \((\d+) of them lost\)"
DUPLICATED = r", duplicated (\d+)(?:,|$)"


def problem_in(report: str, what: str) -> str | None:
    """Returns why the report does not show that no record was `what` ("lost" or "duplicated"), or None if it does."""
    lines = re.findall(r"^\S.*?(: sent .*)", report, re.MULTILINE)
    if not lines:
        return "is not a producer"
    if all(line.startswith(": sent 0,") for line in lines):
        return "has sent no records"
    total = 0
    for line in lines:
        patterns = [LOST if what == "lost" else DUPLICATED]
        if what == "lost" and ", sent and never acknowledged " in line:
            patterns.append(LOST_WITH_ACKS_0)
        for pattern in patterns:
            count = re.search(pattern, line)
            if not count:
                return f"has an unknown number of {what} records"
            total += int(count[1])
    return f"has {total} {what} record{'' if total == 1 else 's'}" if total else None
