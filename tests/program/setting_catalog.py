"""Reads the settings catalog in core/cluster/settings, and finds out which settings have an effect.

A setting has an effect if its row stores the value in a field, or if the cluster or the server looks it up by name.
"""

import re
from dataclasses import dataclass
from pathlib import Path

CATALOGS = {
    "Broker": ("config_catalog_broker.cpp", "kBrokerConfigs"),
    "Topic": ("config_catalog.cpp", "kTopic"),
    "Group": ("config_catalog.cpp", "kGroup"),
    "Producer": ("config_catalog_clients.cpp", "kProducerConfigs"),
    "Consumer": ("config_catalog_clients.cpp", "kConsumerConfigs"),
}
# The code names these settings only to validate or report them.
NAMED_WITHOUT_EFFECT = {
    "advertised.listeners",
    "broker.id",
    "broker.rack",
    "compression.type",
    "group.streams.assignors",
    "listeners",
    "node.id",
    "remote.storage.enable",
    "streams.assignor.name",
}
# The first members of ConfigDef, in the order of a positional initializer.
MEMBERS = ("name", "type", "standard", "min", "max", "choices", "about", "dynamic")
STRING = r'"(?:[^"\\]|\\.)*"'


@dataclass
class Setting:
    name: str
    default: str | None
    description: str
    dynamic: bool
    since: str  # The Kafka version that added it; empty for 4.1 and earlier.
    has_effect: bool


def without_comments(code: str) -> str:
    return re.sub(rf"({STRING})|//.*", lambda match: match[1] or "", code)


def items(code: str) -> list[str]:
    """Splits the first bracketed list in `code` at its top-level commas."""
    found: list[str] = []
    depth = start = 0
    for token in re.finditer(rf"{STRING}|[(){{}},]", code):
        if token[0] in ("(", "{"):
            depth += 1
            if depth == 1:
                start = token.end()
        elif token[0] in (",", ")", "}"):
            if depth == 1:
                found.append(code[start : token.start()].strip())
                start = token.end()
            if token[0] != ",":
                depth -= 1
                if depth == 0:
                    return [item for item in found if item]
    raise ValueError(f"Unbalanced brackets in the settings catalog: {code[:80]}")


def text_of(expression: str, constants: dict[str, str]) -> str | None:
    if expression in ("nullptr", "kAsForTopics"):
        return None
    if not expression.startswith('"'):
        return constants[expression.removeprefix("setting::")]
    return "".join(re.sub(r"\\(.)", r"\1", part[1:-1]) for part in re.findall(STRING, expression))


def read_row(row: str, constants: dict[str, str]) -> Setting:
    """Here `has_effect` says only whether the row stores its value in a field."""
    stored = row.startswith("does(") or re.search(r"\bHW_[A-Z]+\(|\.write\w* =", row) is not None
    since = ""
    while row.startswith(("does(", "came_with(", "list_from(")):
        first, second = items(row)
        if row.startswith("came_with("):
            since = ".".join(items(first))
        row = first if row.startswith("does(") else second
    parts = items(row)
    if parts[0].startswith("."):
        members = {match[1]: match[2] for part in parts if (match := re.match(r"\.(\w+) =\s+(.*)", part, re.DOTALL))}
    elif row.startswith(("only(", "live(")):
        members = dict(zip(("name", "type", "standard", "about"), parts, strict=False))
    else:
        members = dict(zip(MEMBERS, parts, strict=False))
    return Setting(
        name=text_of(members["name"], constants) or "",
        default=text_of(members.get("standard", "nullptr"), constants),
        description=text_of(members.get("about", "nullptr"), constants) or "",
        dynamic=row.startswith("live(") or members.get("dynamic") == "true",
        since=since,
        has_effect=stored,
    )


def is_looked_up(name: str, code: str) -> bool:
    if name in NAMED_WITHOUT_EFFECT:
        return False
    if f'"{name}"' in code:
        return True
    # Two families of names are composed at run time: the brokers' bounds for group settings, and the assignment intervals.
    if bound := re.fullmatch(r"group\.(\w+)\.(?:min|max)\.(.+)", name):
        return f'{{"{bound[1]}", "{bound[2]}"}}' in code
    return name.endswith(".assignment.interval.ms") and '".assignment.interval.ms"' in code


def read_catalogs(root: Path) -> dict[str, list[Setting]]:
    def read(path: Path) -> str:
        return without_comments(path.read_text(encoding="utf-8"))

    folder = root / "core/cluster/settings"
    declarations = read(root / "core/api/settings.h") + read(folder / "config_catalog.cpp")
    constants = dict(re.findall(r'\b(k[A-Z]\w*) = "([^"]*)"', declarations))
    sources = [path for part in ("cluster", "server") for path in (root / "core" / part).rglob("*.cpp")]
    code = "".join(read(path) for path in sources if not path.name.startswith("config_catalog"))
    code = re.sub(r"\bsetting::(k\w+)", lambda match: f'"{constants[match[1]]}"', code)
    catalogs = {}
    for title, (file, array) in CATALOGS.items():
        rows = items(read(folder / file).split(f" {array}[] =")[1])
        catalogs[title] = [read_row(row, constants) for row in rows]
        for setting in catalogs[title]:
            setting.has_effect = setting.has_effect or is_looked_up(setting.name, code)
    return catalogs
