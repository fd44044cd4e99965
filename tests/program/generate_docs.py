"""Regenerates the parts of docs/ that come from the program, the settings catalog and the lessons.

A generated part is between the lines `<!-- generated: NAME -->` and `<!-- end generated -->`. In docs/language.md, it is the syntax
and the description under each command's heading. The rest of each page is written by hand and is kept.
"""

import argparse
import difflib
import json
import os
import re
import socket
import struct
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Sequence
from pathlib import Path

from setting_catalog import Setting, read_catalogs

ROOT = Path(__file__).resolve().parents[2]
COMMAND = "python3 tests/program/generate_docs.py"
API_VERSIONS_KEY = 18
# These have the default of the setting that they stand for, so the text of the page names them.
ALIASES = ("zookeeper.session.timeout.ms",)


def output_of(program: str, *arguments: str) -> str:
    return subprocess.run([program, *arguments], stdout=subprocess.PIPE, encoding="utf-8", timeout=60, check=True).stdout


def prose(text: str) -> str:
    """Escapes what Markdown would read as markup outside of code spans."""
    return re.sub(r"(`[^`]*`)|([*<])", lambda match: match[1] or "\\" + match[2], text)


def table(heading: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    def line(cells: Sequence[str]) -> str:
        return "| " + " | ".join(cell.replace("|", "\\|") for cell in cells) + " |"

    return "\n".join([line(heading), "|" + "---|" * len(heading), *map(line, rows)])


def fill(page: str, name: str, content: str) -> str:
    before, begin, rest = page.partition(f"<!-- generated: {name} -->\n")
    _, end, after = rest.partition("<!-- end generated -->\n")
    if not end:
        raise ValueError(f"The page has no generated part named '{name}'. Restore its two marker lines.")
    return f"{before}{begin}\n{content}\n\n{end}{after}"


def from_roff(text: str) -> str:
    for escape, plain in (("\\-", "-"), ("\\(aq", "'"), ("\\(ga", "`"), ("\\&", ""), ("\n.br", ""), ("\\e", "\\")):
        text = text.replace(escape, plain)
    return " ".join(re.sub(r"\\f[BIR]", "", text).split())


def options_table(roff: str) -> str:
    options = [[from_roff(part) for part in entry.split("\n", 1)] for entry in roff.split(".TP\n")[1:]]
    return table(("Option", "Description"), ((f"`{name}`", prose(about)) for name, about in options if name != "--help"))


def cli_reference(manual: str) -> str:
    """Converts the manual page, whose layout does not depend on the version of the option parser as that of --help does."""
    sections = dict(part.split("\n", 1) for part in manual.split(".SH ")[1:])
    parts = ["## Without a command", options_table(sections["OPTIONS"])]
    for command in sections["COMMANDS"].split(".SS ")[1:]:
        body, _, footer = command.partition(".PP\n")
        name, about = body.split(".TP\n")[0].split("\n", 1)
        parts += [f"## {name}", prose(from_roff(about)), options_table(body)]
        # The footer of `play` lists the scenario commands, which have their own page.
        if footer and name != "play":
            parts.append(prose(from_roff(footer)))
    return "\n\n".join(parts)


def scenario_help(program: str, words: Sequence[str]) -> list[str]:
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "help.hw")
        file.write_text("".join(f"help {word}\n" for word in words), encoding="utf-8")
        return [json.loads(line)["output"] for line in output_of(program, "play", "--json", str(file)).splitlines()]


def with_commands(page: str, helps: dict[str, str]) -> str:
    """Rewrites each command's syntax and description, and keeps the examples that follow them."""
    introduction, *sections = re.split(r"^### ", page, flags=re.MULTILINE)
    examples = {}
    for section in sections:
        if not (match := re.fullmatch(r"(\S+)\n\n```\n.*?\n```\n\n[^\n]*\n(.*)", section, re.DOTALL)):
            raise ValueError(f"docs/language.md: '### {section.splitlines()[0]}' is not a command. Use '##' for other headings.")
        examples[match[1]] = match[2].strip()
    parts = [introduction.rstrip()]
    for word, text in helps.items():
        usage, _, meaning = text.rpartition("\n")
        parts += [f"### {word}", f"```\n{usage}\n```", meaning, examples.get(word, "")]
    return "\n\n".join(filter(None, parts)) + "\n"


def served_versions(program: str, preset: str) -> dict[int, str]:
    """Starts a broker on a free loopback port, and returns the version range of each API key in its ApiVersions response."""
    arguments = ["serve", "--brokers", "1", "--port", "0", "--preset", preset, "--no-control", "--json", "--end-with-stdin"]
    with subprocess.Popen([program, *arguments], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        assert server.stdout is not None
        broker = json.loads(server.stdout.readline())["brokers"][0]
        with socket.create_connection((broker["host"], broker["port"]), timeout=30) as client, client.makefile("rb") as stream:
            # Frame size, API key, version 0, correlation id, and an empty client id.
            client.sendall(struct.pack(">ihhih", 10, API_VERSIONS_KEY, 0, 1, 0))
            _, _, _, count = struct.unpack(">iihi", stream.read(14))
            ranges = struct.iter_unpack(">hhh", stream.read(6 * count))
    return {key: str(low) if low == high else f"{low}-{high}" for key, low, high in ranges}


def api_table(program: str, presets: Sequence[str]) -> str:
    served = [served_versions(program, preset) for preset in presets]
    if served[-1] == served[-2]:
        served, presets = served[:-1], [*presets[:-2], ", ".join(presets[-2:])]
    known = (ROOT / "tests/data/api_versions.txt").read_text(encoding="utf-8")
    names = {int(key): name for name, key in re.findall(r"^(\w+) (\d+) ", known, re.MULTILINE)}
    keys = sorted({key for versions in served for key in versions})
    # APIs with the same versions in every preset share a row.
    rows: dict[tuple[str, ...], list[str]] = {}
    for key in keys:
        rows.setdefault(tuple(versions.get(key, "") for versions in served), []).append(names[key])
    return table(("API", *presets), ((", ".join(apis), *versions) for versions, apis in rows.items()))


def settings_table(title: str, settings: Sequence[Setting]) -> str:
    def name(setting: Setting) -> str:
        return f"`{setting.name}`" + (f" ({setting.since})" if setting.since else "")

    def default(setting: Setting) -> str:
        return f"`{setting.default}`" if setting.default else ""

    def with_default(setting: Setting) -> str:
        return name(setting).replace(setting.name, f"{setting.name}={setting.default}") if setting.default else name(setting)

    def as_property(setting: Setting) -> str:
        return f"{setting.name}={setting.default or ''}" + (f" ({setting.since})" if setting.since else "")

    if title not in ("Broker", "Topic", "Group"):
        return table(
            ("Setting", "Default", "Description"), ((name(each), default(each), prose(each.description)) for each in settings)
        )
    parts = []
    kinds = (("Static settings", False), ("Dynamic settings", True)) if title == "Broker" else (("Settings", None),)
    for kind, dynamic in kinds:
        chosen = [each for each in settings if dynamic in (None, each.dynamic) and each.name not in ALIASES]
        parts += [f"{kind}:", "\n".join(["```text", *(as_property(each) for each in chosen if each.has_effect), "```"])]
        if inert := [with_default(each) for each in chosen if not each.has_effect]:
            parts.append(f"{kind} without effect: {', '.join(inert)}.")
    return "\n\n".join(parts)


def lesson_lists(folder: Path) -> str:
    chapters: dict[str, list[str]] = {}
    for file in sorted(folder.glob("*.hw")):
        # An English text continues over the indented lines up to the next language.
        pattern = r"^@(lesson|chapter)\n +en: (.*(?:\n +(?!zh_)\S.*)*)"
        found = re.findall(pattern, file.read_text(encoding="utf-8"), re.MULTILINE)
        texts = {directive: " ".join(text.split()) for directive, text in found}
        chapters.setdefault(texts["chapter"], []).append(f"{int(file.name[:2])}. {texts['lesson']}")
    return "\n\n".join("\n".join([f"## {name}\n", *titles]) for name, titles in chapters.items())


def generate(program: str, docs: Path) -> dict[Path, str]:
    """Returns the text that each page with a generated part should have."""
    words = [line.split()[0] for line in scenario_help(program, [""])[0].splitlines() if re.match(r"[a-z-]+ ", line)]
    helps = dict(zip(words, scenario_help(program, words), strict=True))
    presets = re.findall(r"preset=([\d.|]+)", helps["cluster"])[0].split("|")
    catalogs = read_catalogs(ROOT)
    catalogs["Highwater"] = [setting for setting in catalogs["Broker"] if setting.name.startswith("highwater.")]
    catalogs["Broker"] = [setting for setting in catalogs["Broker"] if setting not in catalogs["Highwater"]]
    parts = {
        "cli.md": {"options": cli_reference(output_of(program, "manual", "man"))},
        "apis.md": {"versions": api_table(program, presets)},
        "settings.md": {title.lower(): settings_table(title, settings) for title, settings in catalogs.items()},
        "lessons.md": {"lessons": lesson_lists(ROOT / "resources/lessons")},
    }
    pages = {docs / "language.md": with_commands((docs / "language.md").read_text(encoding="utf-8"), helps)}
    for file, contents in parts.items():
        page = (docs / file).read_text(encoding="utf-8")
        for name, content in contents.items():
            page = fill(page, name, content)
        pages[docs / file] = page
    return pages


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    default = os.environ.get("HIGHWATER_PROGRAM", str(ROOT / "run"))
    parser.add_argument("--program", default=default, help="the program to query (default: HIGHWATER_PROGRAM, or ./run)")
    parser.add_argument("--docs", type=Path, default=ROOT / "docs", help="the folder of the pages")
    parser.add_argument("--check", action="store_true", help="write nothing, and exit with status 1 if a page is stale")
    arguments = parser.parse_args()
    stale = False
    for path, text in generate(arguments.program, arguments.docs).items():
        old = path.read_text(encoding="utf-8")
        if old == text:
            continue
        if arguments.check:
            stale = True
            print(*difflib.unified_diff(old.splitlines(), text.splitlines(), n=0, lineterm=""), sep="\n")
            print(f"docs/{path.name} is stale. Run: {COMMAND}")
        else:
            path.write_text(text, encoding="utf-8")
            print(f"Updated docs/{path.name}")
    return 1 if stale else 0


if __name__ == "__main__":
    sys.exit(main())
