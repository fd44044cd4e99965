"""The diagram in docs/contributing/architecture.md matches the includes. Its boxes are written by hand, and each names its folders. Every source folder
must be in one box, and the arrows must be the includes between the boxes and the dependencies of their CMake targets.
`architecture.py ROOT --write` rewrites the arrows."""

import pathlib
import re
import sys

import lint

PAGE = "docs/contributing/architecture.md"
BUILD_FILES = ("core/CMakeLists.txt", "ui/CMakeLists.txt")
BEGIN, END = "```mermaid\n", "```\n"
BOX = re.compile(r'^  (\w+)\["[^"]*<br>([^"]+)"\]$', re.MULTILINE)


def boxes_of(diagram):
    """[(folder, box)], in the order of the diagram."""
    return [(folder, box) for box, folders in BOX.findall(diagram) for folder in folders.split(", ")]


def boxes_holding(name, boxes):
    return [box for folder, box in boxes if name.startswith(folder + "/")]


def sources(root):
    return [name for name in lint.files(root) if name.endswith(lint.CPP) and name.startswith(("app/", "core/", "ui/"))]


def includes_between(root, boxes):
    """{box: the other boxes that its files include}."""
    out = {}
    for name in sources(root):
        targets = re.findall(r'^\s*#\s*include\s*"([^"]+)"', lint.read(root, name) or "", re.MULTILINE)
        for own in boxes_holding(name, boxes):
            out.setdefault(own, set()).update(box for target in targets for box in boxes_holding(target, boxes) if box != own)
    return out


def reached(graph, start):
    seen, todo = set(), [start]
    while todo:
        for other in graph.get(todo.pop(), ()):
            if other not in seen:
                seen.add(other)
                todo.append(other)
    return seen


def picture(root, diagram):
    """The boxes of `diagram`, with an arrow for each include between them. Transitive edges are omitted."""
    graph = includes_between(root, boxes_of(diagram))
    lines = ["graph TD", *(match[0] for match in BOX.finditer(diagram))]
    for own in sorted(graph):
        for other in sorted(graph[own]):
            if not any(other in reached(graph, between) for between in graph[own] - {other}):
                lines.append(f"  {own} --> {other}")
    return "\n".join(lines) + "\n"


def parts(text):
    """The page before, in and after its picture; None where it has none."""
    begin = text.find(BEGIN)
    end = text.find(END, begin + len(BEGIN))
    return None if begin < 0 or end < 0 else (text[:begin + len(BEGIN)], text[begin + len(BEGIN):end], text[end:])


def check_targets(root, diagram):
    """Each box but the programs is a library that depends on exactly the boxes that it points to."""
    text = "".join(lint.read(root, name) for name in lint.files(root) if name in BUILD_FILES)
    declared = {box: set(depends.split()) for box, depends in re.findall(r"^hw_component\((\w+)(?: DEPENDS ([a-z ]+))?", text, re.MULTILINE)}
    drawn = {box: set(re.findall(rf"^  {box} --> (\w+)", diagram, re.MULTILINE)) for _, box in boxes_of(diagram) if box != "app"}
    for box in sorted(drawn.keys() | declared.keys()):
        if drawn.get(box) != declared.get(box):
            yield f"{PAGE}:1: hw_component({box}) must depend on exactly the boxes that {box} points to"


def check(root):
    path = pathlib.Path(root) / PAGE
    found = parts(path.read_text(encoding="utf-8")) if path.is_file() else None
    if found is None:
        yield f"{PAGE}:1: there is no diagram"
        return
    boxes, names = boxes_of(found[1]), sources(root)
    for folder in sorted({name.rpartition("/")[0] for name in names if len(boxes_holding(name, boxes)) != 1}):
        yield f"{PAGE}:1: {folder} must be in exactly one box of the diagram"
    for folder, box in boxes:
        if not any(name.startswith(folder + "/") for name in names):
            yield f"{PAGE}:1: box {box} names {folder}, which has no sources"
    graph = includes_between(root, boxes)
    if cyclic := [box for box in sorted(graph) if box in reached(graph, box)]:
        yield f"{PAGE}:1: the includes form a cycle through the boxes {', '.join(cyclic)}"
    elif found[1] != picture(root, found[1]):
        yield f"{PAGE}:1: the arrows differ from the includes; run `python3 tests/lint/architecture.py . --write`"
    else:
        yield from check_targets(root, found[1])


SOURCE = '#include "core/base/types.h"\n#include "core/sim/links.h"\n'
BOXES = 'graph TD\n  ui["Window<br>ui"]\n  cluster["Cluster<br>core/cluster, core/sim"]\n  base["Base<br>core/base"]\n'
CLEAN = {
    "core/CMakeLists.txt": "hw_component(base LIBRARIES fmt)\nhw_component(cluster DEPENDS base LIBRARIES zlib)\n",
    "ui/CMakeLists.txt": "hw_component(ui DEPENDS base)\n",
    "core/sim/links.h": '#include "core/base/types.h"\n',
    "core/base/types.h": "\n",
    "core/cluster/world/world.h": SOURCE,
    "ui/shell/window.h": '#include "core/base/types.h"\n',
    PAGE: BEGIN + BOXES + "  cluster --> base\n  ui --> base\n" + END,
}
PLANTED = {
    "core/CMakeLists.txt": ("hw_component(base)\nhw_component(extra)\n", 2),
    "ui/CMakeLists.txt": ("hw_component(ui DEPENDS base cluster)\n", 1),
    "core/cluster/top/cluster.h": (SOURCE, 0),
    "core/extra/in_no_box.h": ("\n", 1),
    "ui/shell/new_arrow.h": (SOURCE, 1),
    "core/base/cycle.h": (SOURCE, 1),
    # A folder that does not exist, and a missing arrow.
    PAGE: (BEGIN + BOXES.replace("core/base", "core/base, core/gone") + "  cluster --> base\n" + END, 2),
}

if __name__ == "__main__":
    if sys.argv[2:] == ["--write"]:
        page = pathlib.Path(sys.argv[1]) / PAGE
        before, old, after = parts(page.read_text(encoding="utf-8"))
        page.write_text(before + picture(sys.argv[1], old) + after, encoding="utf-8")
    else:
        lint.main(check, PLANTED, CLEAN)
