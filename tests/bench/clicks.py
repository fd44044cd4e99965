"""Prints how many milliseconds each click takes to change the caption on the screen: clicks.py PROGRAM SCENARIO CONTROL...

The cluster is paused, so nothing else changes the caption. The time includes the start of xdotool, and AT-SPI, which finds the
controls, also slows the program. commands.py gives this a display and a bus.
"""

import ctypes
import json
import sys
import tempfile
import time
from pathlib import Path

import pyatspi

sys.path.append(str(Path(__file__).resolve().parents[1] / "ui/end_to_end"))
from desktop import PATIENCE_S, Desktop, wait_for, xdotool

STILL_S = 1
Z_PIXMAP = 2


class Image(ctypes.Structure):
    """The beginning of an XImage."""

    _fields_ = (*((name, ctypes.c_int) for name in ("width", "height", "xoffset", "format")), ("data", ctypes.c_void_p))


class Pixels:
    def __init__(self):
        self.x11 = ctypes.CDLL("libX11.so.6")
        self.x11.XOpenDisplay.restype = ctypes.c_void_p
        self.x11.XDefaultRootWindow.restype = ctypes.c_ulong
        self.x11.XGetImage.restype = ctypes.POINTER(Image)
        self.display = ctypes.c_void_p(self.x11.XOpenDisplay(None))
        self.root = ctypes.c_ulong(self.x11.XDefaultRootWindow(self.display))

    def of(self, box):
        image = self.x11.XGetImage(self.display, self.root, box.x, box.y, box.width, box.height, ctypes.c_ulong(-1), Z_PIXMAP)
        pixels = ctypes.string_at(image.contents.data, 4 * box.width * box.height)
        self.x11.XDestroyImage(image)
        return pixels


def time_click(desktop, screen, control):
    xdotool("mousemove", *desktop.place_of(control))
    box = desktop.find("Caption").queryComponent().getExtents(pyatspi.DESKTOP_COORDS)

    def still_picture():
        picture = screen.of(box)
        time.sleep(STILL_S)
        return screen.of(box) == picture and picture

    before = wait_for("a still caption", still_picture)
    start = time.monotonic()
    xdotool("mousedown", 1, "mouseup", 1)
    while screen.of(box) == before:
        if time.monotonic() - start > PATIENCE_S:
            raise AssertionError(f"{control} did not change the caption")
        time.sleep(0.002)
    return 1000 * (time.monotonic() - start)


def main(program, scenario, *controls):
    with tempfile.TemporaryDirectory() as home:
        desktop = Desktop(program, home, [scenario, "--paused", "--no-ports", "--fresh", "--speed", "1000"])
        try:
            screen = Pixels()
            desktop.find("Play")
            print(json.dumps([(control, time_click(desktop, screen, control)) for control in controls]))
        finally:
            desktop.close()


if __name__ == "__main__":
    main(*sys.argv[1:])
