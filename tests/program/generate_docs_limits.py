"""Regenerates the tables of docs/limits.md from the constants in the source.

To list another limit, add a row to TABLES. In a cell, `{FILE NAME UNIT}` stands for the constant or field NAME in FILE.
If NAME is `COMMAND:--option`, it stands for the upper end of that option's range. UNITS lists the units.
"""

import argparse
import ast
import operator
import re
import sys
from collections.abc import Callable
from pathlib import Path

from generate_docs import ROOT, fill, table

COMMAND = "python3 tests/program/generate_docs_limits.py"

TABLES: dict[str, list[tuple[str, ...]]] = {
    "simulation": [
        ("Item", "Maximum"),
        (
            "Brokers",
            "{core/cluster/world/members.h kBrokersMax count}; {app/program.cpp serve:--brokers count} with `serve --brokers`; "
            "{app/program.cpp lab:--brokers count} with `lab --brokers`",
        ),
        ("Controllers", "{core/cluster/top/cluster.cpp kControllersMax count}"),
        ("Partitions", "{core/cluster/controller/controller_admin.cpp kPartitionsMax count}"),
        ("Replicas", "{core/cluster/controller/controller_admin.cpp kReplicasMax count}"),
        ("Records in one `produce`", "{core/language/parse_clients.cpp kMostRecords count}"),
        ("Duration in a command other than `events`", "{core/language/reader.h kLongestWait hours}"),
        ("`lag`, `delay` or `jitter`", "{core/cluster/top/execute.cpp kFaultMax hours}"),
        ("`delay=` of an `inject` rule", "{core/language/reader.h kLongestWait hours}"),
        ("Injection rules", "{core/cluster/apis/gate/injection.cpp kInjectionRulesMax count}"),
        (
            "Event log",
            "The newest {core/cluster/world/world.cpp kEventsMax count} events, or up to 25 % more; "
            "{core/engine/mailbox.h kEventsMax count} in the Events panel",
        ),
        ("Results of `find`", "The newest {core/analysis/find.h kFoundMax count}"),
        (
            "Runs in one `compare`",
            "{core/scenario/compare/compare.h kComparedRunsMax count}, with {app/compare_command.cpp compare:--seeds count} seeds",
        ),
        ("Rows of the grid of Compare settings", "{core/api/compare_grid.h kGridRowsMax count}"),
    ],
    "console": [
        ("Item", "Maximum"),
        ("Text in the window's input line", "{ui/docks/console_panel.cpp kPasteCharactersMax count} characters"),
        ("Command, with its here-document", "{core/console/lines/parse_line.cpp kLongestLine bytes}"),
        ("Programs that one line runs", "{core/console/shell/shell_limits.h kCommandsMax count}"),
        ("Words of one program or loop", "{core/console/shell/shell_limits.h kWordsMax count}"),
        ("Word or variable", "{core/console/shell/shell_limits.h kWordBytesMax bytes}"),
        ("Levels of loops, groups and substitutions", "{core/console/shell/shell_limits.h kNestingMax count}"),
        ("Pipe or file", "{core/console/shell/shell_limits.h kPipeBytesMax bytes}"),
        ("All files and variables", "{core/console/shell/shell_limits.h kStoredBytesMax bytes}"),
        ("All text that one line makes", "{core/console/shell/shell_limits.h kLineTextBytesMax bytes}"),
        ("Line that the console producer reads", "{core/console/shell/shell_limits.h kRecordBytesMax bytes}"),
        ("Records of a performance test", "{core/cluster/clients/tools.h kPerfRecordsMax count}"),
    ],
    "clients": [
        ("Item", "Maximum", "Beyond the limit"),
        ("Connections", "{core/server/listeners.h connections_max count}", "New connections are closed."),
        (
            "Request size",
            "{core/protocol/frame_splitter.h most_bytes bytes}, and {core/cluster/apis/gate/frames.h kRequestBytesMax bytes} "
            "of decoded fields; {core/server/login.cpp kTokenBytesMax bytes} before a SASL login",
            "The connection is closed.",
        ),
        ("Response size", "{core/cluster/apis/shared/answer_room.h kBytesMax bytes}", "The connection is closed."),
        (
            "Decompressed size",
            "{core/protocol/batch.h kUnpackedMax bytes} per batch, {core/cluster/replica/log_validator.h unpacked bytes} per "
            "request. Kafka has no such limits.",
            "The batch is rejected.",
        ),
        (
            "Incomplete requests and unread responses of all clients",
            "{core/server/listeners.h waiting_bytes_max bytes}",
            "The connection that has held the most for longest is closed.",
        ),
        (
            "Stored records",
            "`highwater.log.max.bytes`: by default "
            "{core/cluster/settings/config_catalog_broker.cpp highwater.log.max.bytes bytes}, "
            "or half the usable memory with `serve`",
            "The oldest records are deleted, and an event reports it.",
        ),
        (
            "Requests in the window's history",
            "{core/history/timeline.h journal_bytes bytes}. `serve` keeps no history.",
            "The oldest history is dropped. "
            "A session holds the run [up to that moment](storage.md#runs-beyond-the-limit-of-the-history).",
        ),
        (
            "Batch whose keys and values are drawn",
            "{core/cluster/world/batch_bytes.cpp kShownBytesMax bytes}",
            "Only offsets are shown.",
        ),
        ("Line on the control port", "{core/server/desk.h kLineBytesMax bytes}", "The line is rejected."),
    ],
    "attached": [
        ("Item", "Maximum"),
        (
            "Partitions whose replica offsets are polled",
            "All, in a cluster of up to {core/attach/watcher.cpp kAllNumbers count} partitions. "
            "Otherwise those in view or last queried.",
        ),
        (
            "Polling of groups",
            "All, every {core/attach/watcher_groups.cpp kGroupPollMs count} ms, plus that again per "
            "{core/attach/watcher_groups.cpp kGroupsPerInterval count} groups of a broker",
        ),
        (
            "Polling of lag",
            "All consumed partitions, {core/attach/list_offsets.cpp kPartitionsPerOffsetPage count} per broker and poll",
        ),
        (
            "`find`",
            "The newest {core/analysis/find.h kFoundMax count} matches, "
            "read at {core/attach/search.cpp kSearchBytesPerSecond bytes}"
            "/s. Batches from before Kafka 0.11, or above {core/protocol/batch.h kUnpackedMax bytes}, are reported as unreadable.",
        ),
        ("Cluster size for live what-if results", "{core/attach/deaths.h kPartitionsMost count} partitions"),
        ("Response from a broker", "{core/remote/connection.cpp kLargestAnswer bytes}"),
        ("Key, certificate or other file that `--config` names", "{core/remote/client_config.cpp kMaxSettingFileBytes bytes}"),
        ("Output of `--token-command`", "{core/remote/token_command.cpp kMaxCommandOutputBytes bytes}"),
        ("Response from a token endpoint", "{core/remote/token_endpoint.cpp kMaxTokenResponseBytes bytes}"),
        ("SCRAM iterations", "{core/remote/scram.cpp kIterationsMost count}"),
    ],
    "files": [
        ("Item", "Maximum"),
        ("Scenario file", "{core/scenario/play/scenario_file.cpp kLargestFile bytes}"),
        (
            "Scenario lines",
            "{core/scenario/play/expected_output.h kMaxScenarioLines count} lines of "
            "{core/console/lines/parse_line.cpp kLongestLine bytes}, or "
            "{core/console/lines/parse_line.cpp kLongestTopicCreate bytes} for `topic create`",
        ),
        (
            "Session, after decompression",
            "{core/scenario/saved/session_stream.h kSessionBytesMax bytes}, "
            "{core/scenario/saved/session_stream.h kSessionBranchesMax count} branches, "
            "and {core/scenario/saved/session_stream.h kSessionLineBytesMax bytes} per line",
        ),
        ("Lesson file in the window", "{ui/lessons/lesson_library.cpp kLargestLesson bytes}"),
        (
            "Link",
            "{core/scenario/play/link.h kLinkLengthMax count} characters, "
            "and {core/scenario/play/link.h kLinkedBytesMax bytes} after decompression",
        ),
        ("Input of `import`, not counting log messages", "{core/importer/large_input.cpp kKeptBytesMax bytes}"),
        ("Unrecognized text in an input of `import`", "{core/importer/large_input.cpp kUnmarkedBytesMax bytes}"),
        ("Input that `import --as original` reproduces exactly", "{core/importer/large_input.h kWholeInputBytesMax bytes}"),
        ("Values that YAML aliases add to an input", "{core/importer/yaml_nodes.h kAliasedNodesMax count}"),
        (
            "Levels of nesting",
            "{core/importer/yaml_nodes.cpp kDepthMax count} in YAML, {core/importer/read_json.cpp kDeepest count} in JSON",
        ),
        (
            "File for `verify --feed`",
            "{core/verify/plan.cpp kFeedLinesMax count} lines of {core/verify/plan.cpp kFeedLineBytesMax bytes}",
        ),
        ("`verify --records`", "{app/verify_command.cpp command:--records count}"),
        (
            "Input of `replay`",
            "{core/replay/incident.h kPartitionsMax count} partitions, "
            "{core/replay/read_incident.cpp kFilesMax count} files in a folder or bundle, and "
            "{core/replay/read_incident.cpp kBundleDepthMax count} levels of bundles and compression",
        ),
        ("Failures and recoveries that `replay --simulate` repeats", "{core/replay/simulation.cpp kActionsMax count}"),
        ("File for `verify --fault`", "{core/verify/fault_script.cpp kFaultLinesMax count} lines"),
        ("GIF or player of a run", "{ui/export/exporter.cpp kRunFramesMax count} frames after the first"),
        ("GIF or player of a lesson", "{ui/export/film.cpp kFramesMax count} frames"),
        ("Time with a producer in an export", "{ui/export/film.cpp kTrafficSecondsMax hours}"),
        (
            "HTML report",
            "{ui/export/report.h kEventsMax count} events and {ui/export/report.h kReplicasMax count} replicas",
        ),
    ],
}

OPERATORS: dict[type[ast.operator], Callable[[int, int], int]] = {
    ast.Add: operator.add,
    ast.Sub: operator.sub,
    ast.Mult: operator.mul,
    ast.LShift: operator.lshift,
}


def evaluate(expression: str) -> int:
    """Evaluates C++ integer arithmetic. A duration is in seconds."""

    def value(node: ast.expr) -> int:
        if isinstance(node, ast.Constant) and isinstance(node.value, int):
            return node.value
        if isinstance(node, ast.BinOp) and type(node.op) in OPERATORS:
            return OPERATORS[type(node.op)](value(node.left), value(node.right))
        raise ValueError(f"cannot evaluate '{expression}'")

    text = re.sub(r"std::\w+\{(.*?)\}", r"(\1)", expression.replace("'", "").replace("secs(", "("))
    try:
        return value(ast.parse(re.sub(r"(?<=\d)[uUlL]+\b", "", text).strip(), mode="eval").body)
    except SyntaxError as error:
        raise ValueError(f"cannot evaluate '{expression}'") from error


def constant(file: str, name: str, root: Path = ROOT) -> int:
    """Returns the value of a constant, a field's default, a setting's default or the upper end of an option's range."""
    if ":" in name:
        command, option = name.split(":")
        pattern = rf'\b{command}\s*\.add_option\("{option}"(?:(?!add_option).)*?Range\(\d+, (\d+)\)'
    elif "." in name:
        pattern = rf'\.name = "{re.escape(name)}"[^}}]*?\.standard = "(\d+)"'
    else:
        pattern = rf"(?<![\w.>]){name} = ([^,;]+)[,;]"
    found = re.findall(pattern, (root / file).read_text(encoding="utf-8"), re.DOTALL)
    if len(found) != 1:
        raise ValueError(f"{file} defines {name} {len(found)} times. Update TABLES in {Path(__file__).name}.")
    return evaluate(found[0])


def as_bytes(value: int) -> str:
    for unit, size in (("GiB", 1 << 30), ("MiB", 1 << 20), ("KiB", 1 << 10)):
        if value % size == 0:
            return f"{value // size:,} {unit}"
    return f"{value:,} bytes"


def as_hours(seconds: int) -> str:
    return "1 hour" if seconds == 3600 else f"{seconds / 3600:g} hours"


UNITS: dict[str, Callable[[int], str]] = {"count": "{:,}".format, "bytes": as_bytes, "hours": as_hours}


def with_tables(page: str, root: Path = ROOT) -> str:
    def cell(text: str) -> str:
        return re.sub(r"\{(\S+) (\S+) (\w+)\}", lambda match: UNITS[match[3]](constant(match[1], match[2], root)), text)

    for name, (heading, *rows) in TABLES.items():
        page = fill(page, name, table(heading, ([cell(text) for text in row] for row in rows)))
    return page


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.parse_args()
    path = ROOT / "docs/limits.md"
    path.write_text(with_tables(path.read_text(encoding="utf-8")), encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
