"""Reads the catalogs in resources/messages."""

import pathlib
import re

FOLDER = "resources/messages"
ENTRY = re.compile(r'([a-z0-9_.]+) = "((?:\\[nt"\\]|[^"\\])*)"')


def read(root, name):
    """Returns the wording of each id, and a problem for each line that is malformed or repeats an id."""
    path = pathlib.Path(root) / FOLDER / f"{name}.txt"
    wordings, problems = {}, []
    lines = path.read_text(encoding="utf-8").splitlines() if path.is_file() else []
    for number, line in enumerate(lines, 1):
        if not line or line.startswith("#"):
            continue
        entry = ENTRY.fullmatch(line)
        if entry is None:
            problems.append(f'{FOLDER}/{name}.txt:{number}: expected id = "wording"')
        elif entry[1] in wordings:
            problems.append(f"{FOLDER}/{name}.txt:{number}: {entry[1]} is defined twice")
        else:
            wordings[entry[1]] = entry[2]
    return wordings, problems
