"""Who may include whom.

The folders of core/ and ui/ have levels: each includes only itself and folders of a smaller number; equal numbers never include each
other. The window includes no header with the state of a cluster. Only core/engine and what talks to
the world (core/server, remote, attach, lab) know threads and clocks, so that all else runs on virtual time; sockets are known to the latter alone.
"""

import pathlib
import re

import lint

# A folder below one of these belongs to it, unless it has a line of its own. Others hold no code.
LEVELS = {
    "core/base": 0,
    "core/system": 1,
    "core/sim": 1,
    "core/log": 2,
    "core/protocol": 3,
    "core/api": 4,
    "core/remote": 4,
    "core/explain": 5,
    "core/planner": 5,
    "core/tool_text": 5,
    "core/cluster/settings": 5,
    "core/cluster/model": 6,
    "core/cluster/world": 7,
    "core/cluster/replica": 8,
    "core/cluster/controller": 9,
    "core/cluster/shares": 9,
    "core/cluster/txn": 9,
    "core/cluster/clients": 9,
    "core/cluster/groups": 10,
    "core/cluster/broker": 11,
    "core/cluster/quorum": 11,
    "core/cluster/zookeeper": 11,
    "core/cluster/apis/shared": 12,
    "core/cluster/apis/records": 13,
    "core/cluster/apis/groups": 13,
    "core/cluster/apis/txn": 13,
    "core/cluster/apis/admin": 13,
    "core/cluster/apis/gate": 14,
    "core/cluster/top": 15,
    "core/history": 16,
    "core/analysis": 17,
    "core/language": 18,
    "core/console/shell": 19,
    "core/console/paste": 20,
    "core/console/tools": 21,
    "core/console/describe": 22,
    "core/console/lines": 23,
    "core/console/terminal": 24,
    "core/scenario/fixes": 25,
    "core/scenario/session": 26,
    "core/scenario/play": 27,
    "core/scenario/check": 28,
    "core/scenario/compare": 28,
    "core/scenario/editor": 28,
    "core/scenario/saved": 28,
    "core/importer": 29,
    "core/picture": 29,
    "core/engine": 30,
    "core/server": 31,
    "core/attach": 31,
    "core/lab": 32,
    "core/replay": 32,
    "core/verify": 32,

    "ui/theme": 0,
    "ui/language": 1,
    "ui/shared": 2,
    "ui/bridge": 3,
    "ui/models": 4,
    "ui/widgets": 4,
    "ui/canvas/layout": 4,
    "ui/canvas/paint": 5,
    "ui/caption": 5,
    "ui/canvas/widget": 6,
    "ui/dialogs": 7,
    "ui/docks": 7,
    "ui/lessons": 7,
    "ui/map": 7,
    "ui/timebar": 7,
    "ui/comparison": 8,
    "ui/demos": 8,
    "ui/docks/inspector": 8,
    "ui/export": 9,
    "ui/shell": 10,
}
# Includes that lead up all the same, a line each: "core/a/b.cpp -> core/c/d.h". Never add one: each that is paid must leave the list, and
# without a line the file goes.
OWED = "tests/lint/levels_owed.txt"
UI_MAY = ("core/api/", "core/base/", "core/explain/", "core/system/", "ui/", "resources/",
          "core/cluster/settings/setting_views.h", "core/engine/rack_layout.h", "core/console/lines/host_words.h",
          "core/console/lines/next_words.h", "core/console/paste/command_input.h", "core/scenario/editor/lesson_draft.h",
          "core/scenario/play/lesson_file.h", "core/scenario/play/link.h")
APP_MAY = ("core/api/", "core/base/", "core/importer/", "core/language/", "core/console/", "core/scenario/", "core/server/",
           "core/attach/", "core/lab/", "core/replay/", "core/verify/", "ui/", "app/")
THREADS = {"thread", "mutex", "shared_mutex", "condition_variable", "future", "semaphore", "latch", "barrier", "stop_token",
           "chrono", "ctime", "time.h", "sys/time.h", "sys/socket.h", "netinet/in.h"}

INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]')
QT = re.compile(r"^(Q[A-Z]\w*|Qt\w*/.*|q[a-z]+\.h)$")


def folder_of(name):
    """The longest folder with a level that holds the file, or None."""
    parts = name.split("/")[:-1]
    return next((folder for n in range(len(parts), 0, -1) if (folder := "/".join(parts[:n])) in LEVELS), None)


def leads_up(name, target):
    """Why `name` must not include `target` of the same layer, or None."""
    own, other = folder_of(name), folder_of(target)
    if own == other or own is None:
        return None
    if other is None:
        return f"{target} is in no folder that has a level"
    if LEVELS[other] < LEVELS[own]:
        return None
    return f"{own} (level {LEVELS[own]}) must not include {other} (level {LEVELS[other]})"


def fault(name, quoted, target):
    """Why the file `name` must not include `target`, or None."""
    top, *rest = name.split("/")
    if quoted and "/" not in target:
        return f'"{target}" does not say its folder; write "{name.rsplit("/", 1)[0]}/{target}"'
    if quoted and ".." in target.split("/"):
        return f'"{target}" climbs out of its folder; write it from the top of the source tree'
    if top == "core":
        if QT.match(target) or target.startswith(("ui/", "app/", "tests/")):
            return f"core/ must not know {target}"
        if rest[0] not in ("server", "remote", "attach", "lab") and target.startswith("boost/") and name != "core/system/asio_library.cpp":
            return f"only what talks to the world (core/server, remote, attach, lab) may include <{target}>"
        if rest[0] not in ("system", "engine", "server", "remote", "attach", "lab", "replay", "verify") and target in THREADS:
            return f"only core/engine and what talks to the world (server, remote, attach, lab, replay, verify) may include <{target}>"
    elif top == "ui":
        if target.startswith(("core/", "app/", "tests/", "boost/")) and not target.startswith(UI_MAY):
            return f"ui/ must not include {target}; see UI_MAY in tests/lint/include_levels.py"
    elif top == "app":
        if target.startswith(("core/", "tests/", "boost/")) and not target.startswith(APP_MAY):
            return f"app/ must not include {target}"
    return None


def check(root):
    owed_file = pathlib.Path(root) / OWED
    owed = owed_file.read_text(encoding="utf-8").splitlines() if owed_file.is_file() else []
    paid = set(owed)
    for name in lint.files(root):
        top = name.split("/")[0]
        if not name.endswith(lint.CPP) or top not in ("core", "ui", "app"):
            continue
        if top != "app" and folder_of(name) is None:
            yield f"{name}:1: its folder has no level; see LEVELS in tests/lint/include_levels.py"
            continue
        for number, line in enumerate(lint.code(lint.read(root, name) or "").split("\n"), 1):
            match = INCLUDE.match(line)
            if not match:
                continue
            quoted, target = match.group(1) == '"', match.group(2)
            sentence = fault(name, quoted, target)
            if not sentence and top == target.split("/")[0]:
                sentence = leads_up(name, target)
                if sentence and f"{name} -> {target}" in owed:
                    paid.discard(f"{name} -> {target}")
                    continue
            if sentence:
                yield f"{name}:{number}: {sentence}"
    for line in sorted(paid):
        yield f"{OWED}:{owed.index(line) + 1}: \"{line}\" leads up no more; take the line away"


PLANTED = {
    "core/log/up.cpp": ('#include "core/cluster/world/world.h"\n', 1),
    "core/base/up.h": ('#include "core/sim/links.h"\n#include "core/base/types.h"\n', 1),
    "core/api/up.h": ('#include "core/server/host.h"\n#include "core/cluster/world/world.h"\n', 2),
    "core/cluster/world/qt.cpp": ("#include <QString>\n#include <QtCore/QString>\n#include <qglobal.h>\n", 3),
    "core/cluster/ui.cpp": ('#include "ui/theme/theme.h"\n', 1),
    "core/cluster/world/near.cpp": ('#include "world.h"\n#include "../log/log.h"\n', 2),
    "core/sim/thread.cpp": ("#include <vector>\n  #  include <thread>\n#include <mutex>\n#include <chrono>\n", 3),
    "core/api/boost.cpp": ("#include <boost/asio.hpp>\n", 1),
    "core/engine/boost.cpp": ("#include <thread>\n#include <boost/asio.hpp>\n", 1),
    "core/stray.cpp": ("\n", 1),
    "core/extra/stray.cpp": ("\n", 1),
    "ui/canvas/paint/deep.cpp": ('#include "core/cluster/world/world.h"\n#include "core/sim/links.h"\n', 2),
    "ui/docks/boost.cpp": ("#include <boost/asio.hpp>\n", 1),
    "ui/stray.cpp": ("\n", 1),
    "ui/canvas/stray.cpp": ("\n", 1),
    "ui/shared/up.h": ('#include "ui/theme/theme.h"\n#include "ui/shell/main_window.h"\n', 1),
    "ui/docks/equal.cpp": ('#include "ui/lessons/lessons_panel.h"\n#include "ui/docks/inspector/page.h"\n#include "ui/docks/dock.h"\n', 2),
    "ui/theme/nowhere.cpp": ('#include "ui/window.h"\n', 1),
    OWED: ("ui/theme/owed.cpp -> ui/shared/text.h\nui/theme/paid.cpp -> ui/shared/text.h\n", 1),
    "app/deep.cpp": ('#include "core/log/log.h"\n', 1),
}
CLEAN = {
    OWED: "ui/theme/owed.cpp -> ui/shared/text.h\n",
    "ui/theme/owed.cpp": '#include "ui/shared/text.h"\n',
    "core/picture/ok.h": '#include "core/cluster/world/world.h"\n// #include <QString>\n/*\n#include <thread>\n*/\n'
                     'const char* s = R"(\n#include <mutex>\n)";\n',
    "core/server/ok.cpp": '#include <boost/asio.hpp>\n#include <thread>\n#include <queue>\n#include "core/api/host.h"\n',
    "ui/docks/inspector/ok.cpp": '#include "ui/docks/dock.h"\n#include "ui/widgets/controls.h"\n',
    "ui/canvas/paint/ok.cpp": '#include <QWidget>\n#include "core/api/snapshot.h"\n#include "core/api/command.h"\n',
    "app/main.cpp": '#include "core/server/host.h"\n#include "ui/window.h"\n',
}

if __name__ == "__main__":
    lint.main(check, PLANTED, CLEAN)
