"""Starts the real program under Xvfb with default options, and prints its CPU share and the frames that reach the screen.

Each program starts with empty settings, as on a first start. With several programs, the runs alternate and the last column is
the CPU time per frame relative to the first program. Compare only figures from one run, because machines differ.
"""

import argparse
import contextlib
import ctypes
import os
import select
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

# The consumer group of the default cluster forms in the first three seconds, which are not the steady state.
WARM_UP_S = 5
# One frame can reach the server as several requests. Frames at 60 per second are 16 ms apart.
SAME_FRAME_MS = 5
DAMAGE_REPORT_NON_EMPTY = 3


class DamageEvent(ctypes.Structure):
    """The beginning of XDamageNotifyEvent, padded to the size of an XEvent."""

    _fields_ = (
        ("type", ctypes.c_int),
        ("serial", ctypes.c_ulong),
        ("send_event", ctypes.c_int),
        ("display", ctypes.c_void_p),
        ("drawable", ctypes.c_ulong),
        ("damage", ctypes.c_ulong),
        ("level", ctypes.c_int),
        ("more", ctypes.c_int),
        ("timestamp", ctypes.c_ulong),
        ("padding", ctypes.c_long * 24),
    )


class Screen:
    """Counts frames with the X server's DAMAGE extension, so the program needs no instrumentation."""

    def __init__(self, name: str) -> None:
        self.name = name
        self.x11 = ctypes.CDLL("libX11.so.6")
        self.extension = ctypes.CDLL("libXdamage.so.1")
        self.x11.XOpenDisplay.restype = ctypes.c_void_p
        self.x11.XDefaultRootWindow.restype = ctypes.c_ulong
        self.extension.XDamageCreate.restype = ctypes.c_ulong
        self.display = ctypes.c_void_p(self.x11.XOpenDisplay(name.encode()))
        if not self.display:
            raise SystemExit(f"Cannot open the display {name}.")
        root = ctypes.c_ulong(self.x11.XDefaultRootWindow(self.display))
        self.damage = ctypes.c_ulong(self.extension.XDamageCreate(self.display, root, DAMAGE_REPORT_NON_EMPTY))

    def count_frames(self, seconds: float) -> int:
        frames, last = 0, 0
        event = DamageEvent()
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            if not self.x11.XPending(self.display):
                select.select([self.x11.XConnectionNumber(self.display)], [], [], left)
                continue
            self.x11.XNextEvent(self.display, ctypes.byref(event))
            self.extension.XDamageSubtract(self.display, self.damage, ctypes.c_ulong(0), ctypes.c_ulong(0))
            if event.timestamp - last > SAME_FRAME_MS:
                frames, last = frames + 1, event.timestamp
        return frames


@contextlib.contextmanager
def running(command: list[str], environment: dict[str, str] | None = None) -> Iterator[subprocess.Popen[str]]:
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as process:
        try:
            yield process
        finally:
            process.terminate()


def cpu_seconds(pid: int) -> tuple[float, float]:
    """Returns the CPU time of all threads, and that of the GUI thread."""
    threads = {
        int(task.name): int((task / "schedstat").read_text().split()[0]) / 1e9 for task in Path(f"/proc/{pid}/task").iterdir()
    }
    return sum(threads.values()), threads[pid]


def measure(program: str, screen: Screen, seconds: float) -> tuple[float, float, float]:
    """Returns the share of a core of the program and of its GUI thread, and the frames per second."""
    screen.count_frames(0.2)  # The window of the run before has just closed.
    with tempfile.TemporaryDirectory() as home:
        folders = dict.fromkeys(("XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_STATE_HOME", "XDG_RUNTIME_DIR"), home)
        with running([program], {**os.environ, **folders, "DISPLAY": screen.name, "QT_QPA_PLATFORM": "xcb"}) as process:
            while screen.count_frames(0.5) == 0:
                if process.poll() is not None:
                    raise SystemExit(f"{program} exited with status {process.returncode} before it painted a frame.")
            screen.count_frames(WARM_UP_S)
            before = cpu_seconds(process.pid)
            frames = screen.count_frames(seconds)
            after = cpu_seconds(process.pid)
    if frames == 0:
        raise SystemExit(f"{program} painted no frame in {seconds} s.")
    return (after[0] - before[0]) / seconds, (after[1] - before[1]) / seconds, frames / seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", nargs="+", metavar="PROGRAM")
    parser.add_argument("--seconds", type=float, default=10, help="length of one run (default: 10)")
    parser.add_argument("--rounds", type=int, default=3, help="runs of each program, of which the median counts (default: 3)")
    arguments = parser.parse_args()

    with running(["Xvfb", "-noreset", "-displayfd", "1", "-screen", "0", "1920x1080x24", "-nolisten", "tcp"]) as server:
        assert server.stdout is not None
        screen = Screen(":" + server.stdout.readline().strip())
        rounds = [[measure(program, screen, arguments.seconds) for program in arguments.programs] for _ in range(arguments.rounds)]

    print(f"{'core':>7} {'GUI':>7} {'frames/s':>9} {'ms/frame':>9} {'ratio':>6}  program")
    baseline = None
    for program, runs in zip(arguments.programs, zip(*rounds, strict=True), strict=True):
        share, gui, rate = (statistics.median(values) for values in zip(*runs, strict=True))
        per_frame = statistics.median(1000 * run[0] / run[2] for run in runs)
        baseline = baseline or per_frame
        print(f"{100 * share:5.1f} % {100 * gui:5.1f} % {rate:9.1f} {per_frame:9.2f} {per_frame / baseline:6.2f}  {program}")


if __name__ == "__main__":
    main()
