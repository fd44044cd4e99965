"""Each component of docs/contributing/architecture.md has a README.md in its first folder, and the top of the tree has nothing stray."""

import architecture
import lint

TOP = {"CMakeLists.txt", "CMakePresets.json", "README.md", "README.zh-TW.md", "CHANGELOG.md", "CONTRIBUTING.md", "run", "test",
       "app", "clients", "core", "docs", "ui", "resources", "tests"}
# A licence is the owner's to add.
TOP_MAY = TOP | {"LICENSE", "LICENSE.md", "LICENSE.txt", "COPYING", "environment.yml"}


def check(root):
    names = set(lint.files(root))
    for name in sorted(TOP):
        if name not in names and not any(other.startswith(name + "/") for other in names):
            yield f"{name}: missing at the top of the source tree"
    for name in sorted({name.split("/")[0] for name in names}):
        if name not in TOP_MAY and not name.startswith("."):
            yield f"{name}: does not belong at the top of the source tree"
    components = architecture.BOX.findall(lint.read(root, architecture.PAGE) or "") if architecture.PAGE in names else []
    if not components:
        yield f"{architecture.PAGE}: names no component"
    for _, folders in components:
        folder = folders.split(", ")[0]
        readme = f"{folder}/README.md"
        if readme not in names:
            yield f"{folder}: has no README.md"
        elif len((lint.read(root, readme) or "").split()) < 10:
            yield f"{readme}: says too little"


WORDS = "what it is for and what it must not know, in a few lines\n"
DIAGRAM = '  cluster["Cluster<br>core/log, core/sim"]\n'
PLANTED = {
    "core/sim/links.cpp": ("\n", 0),
    "core/log/segments/file.cpp": ("\n", 0),
    architecture.PAGE: (DIAGRAM + '  ui["Window<br>ui"]\n', 1),
    "core/log/README.md": ("Logs.\n", 1),
    "notes.txt": ("\n", 1),
}
CLEAN = {
    "README.zh-TW.md": "",
    "CMakeLists.txt": "", "CMakePresets.json": "", "README.md": "", "CHANGELOG.md": "", "CONTRIBUTING.md": "", "run": "", "test": "", "docs/guide.md": "", ".gitignore": "",
    "app/main.cpp": "", "clients/README.md": "", "resources/a.svg": "", "tests/CMakeLists.txt": "", "ui/CMakeLists.txt": "",
    "core/log/README.md": WORDS, architecture.PAGE: DIAGRAM, "core/CMakeLists.txt": "",
}

if __name__ == "__main__":
    lint.main(check, PLANTED, CLEAN)
