"""Checks that each source file compiles without the other files of its unit: compile_alone.py BUILD [all]

A unit hides a missing include if an earlier file of it has that include. The options and precompiled headers are those of the unit.
"""

import json
import re
import shlex
import subprocess
import sys
from pathlib import Path

from syntax_check import ROOT, check_all

DAY_S = 24 * 3600


def git(*arguments: str) -> list[str]:
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, text=True, check=True).stdout.splitlines()


def changed_sources() -> set[Path]:
    """A clone does not say which commits CI has seen, so this takes those of the newest commit's last 24 hours too."""
    since = int(git("log", "-1", "--format=%ct")[0]) - DAY_S
    log = ("log", "--name-only", "--format=")
    names = git(*log, f"--since=@{since}") + git("diff", "--name-only", "HEAD") + git("ls-files", "--others", "--exclude-standard")
    if git("branch", "--remotes"):
        names += git(*log, "HEAD", "--not", "--remotes")
    return {(ROOT / name).with_suffix(".cpp") for name in names if name.endswith((".cpp", ".h"))}


def entries_of_sources(build: Path) -> list[dict[str, str]]:
    entries = []
    for unit in json.loads((build / "compile_commands.json").read_text(encoding="utf-8")):
        if Path(unit["file"]).parent.name != "Unity":
            continue
        for source in re.findall(r'^#include "(.*)"', Path(unit["file"]).read_text(encoding="utf-8"), re.MULTILINE):
            words = [source if word == unit["file"] else word for word in shlex.split(unit["command"])]
            if not Path(source).is_relative_to(build):
                entries.append(unit | {"file": source, "command": shlex.join(words)})
    return entries


def main() -> int:
    entries = entries_of_sources(Path(sys.argv[1]))
    if not entries:
        sys.exit(f"{sys.argv[1]} has no units.")
    if sys.argv[2:] != ["all"] and (ROOT / ".git").exists():
        changed = changed_sources()
        entries = [entry for entry in entries if Path(entry["file"]) in changed]
    if not entries:
        print("No C++ source has changed.")
        return 0
    return check_all(entries)


if __name__ == "__main__":
    sys.exit(main())
