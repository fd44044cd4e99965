"""Drives the real window as a user does: it reads the window through AT-SPI, and clicks with X events."""

import contextlib
import os
import subprocess
import time

import pyatspi
from gi.repository import GLib

# This only ends a test that hangs. Every wait is for a state.
PATIENCE_S = 120
# Each question about a control is a D-Bus call, so nothing is asked about the children of these.
LEAVES = (pyatspi.ROLE_TABLE, pyatspi.ROLE_LABEL, pyatspi.ROLE_PUSH_BUTTON, pyatspi.ROLE_SLIDER)


def wait_for(what, probe):
    """Returns the first true result of probe()."""
    deadline = time.monotonic() + PATIENCE_S
    # A probe may read the whole window through D-Bus, so a long wait asks less and less often.
    pause_s = 0.1
    while time.monotonic() < deadline:
        # A control can disappear between two D-Bus calls about it.
        with contextlib.suppress(GLib.Error):
            if found := probe():
                return found
        time.sleep(pause_s)
        pause_s = min(2 * pause_s, 1)
    raise AssertionError(f"Timed out waiting for {what}")


def xdotool(*arguments):
    subprocess.run(["xdotool", *map(str, arguments)], check=True)


def shown_child(parent, index):
    child = parent.getChildAtIndex(index)
    return child if child is not None and child.getState().contains(pyatspi.STATE_SHOWING) else None


class Desktop:
    """A window manager, and Highwater with default options and no settings."""

    def __init__(self, program, home, arguments=()):
        folders = {f"XDG_{name}_HOME": f"{home}/{name.lower()}" for name in ("CONFIG", "DATA", "CACHE")}
        environment = {**os.environ, **folders, "QT_QPA_PLATFORM": "xcb", "QT_LINUX_ACCESSIBILITY_ALWAYS_ON": "1"}
        self.manager = subprocess.Popen(["openbox"], env=environment, stderr=subprocess.DEVNULL)
        probe = ["xdotool", "get_num_desktops"]
        wait_for("the window manager", lambda: subprocess.run(probe, capture_output=True, check=False).returncode == 0)
        registry = pyatspi.Registry.getDesktop(0)
        self.program = subprocess.Popen([program, *arguments], env=environment)

        def application():
            self.check_running()
            return next((each for each in registry if each and each.childCount), None)

        self.application = wait_for("the window", application)
        self.application.setCacheMask(pyatspi.cache.NONE)
        self.roles = {}
        self.caption = None

    def close(self):
        for process in (self.program, self.manager):
            process.kill()
            process.wait()

    def check_running(self):
        assert self.program.poll() is None, f"Highwater exited with status {self.program.returncode}"

    def shown(self, parent=None, route=()):
        """Each control on the screen with its route, except the rows of tables. A route has a child index for each level."""
        self.check_running()
        parent = self.application if parent is None else parent
        # Iterating over the parent itself would ask for the number of its children before each one.
        for index in range(parent.childCount):
            if (child := shown_child(parent, index)) is None:
                continue
            yield (*route, index), child
            if child.path not in self.roles:
                self.roles[child.path] = child.getRole()
            if self.roles[child.path] not in LEAVES:
                yield from self.shown(child, (*route, index))

    def control_at(self, route):
        """Returns the control at this route, if it is on the screen."""
        control = self.application
        for index in route:
            if index >= control.childCount or (control := shown_child(control, index)) is None:
                return None
        return control

    def wait_for_text(self, text, probe):
        try:
            return wait_for(repr(text), probe)
        except AssertionError as error:
            raise AssertionError(f"{error}. On the screen: {[each.name for _, each in self.shown() if each.name]}") from None

    def expect(self, text):
        """Waits until any name on the screen contains `text`."""
        self.wait_for_text(text, lambda: any(text in each.name for _, each in self.shown()))

    def expect_caption(self, text):
        """Waits until a line or a button of the caption contains `text`. This is much cheaper than reading the whole window."""
        if self.caption is None:
            self.caption = self.find("Caption")
        self.wait_for_text(text, lambda: any(text in each.name for _, each in self.shown(self.caption)))

    def locate(self, text):
        """Waits for a control whose name is `text`, or else contains it. Returns its route and the control."""

        def probe():
            containing = None
            for route, each in self.shown():
                name = each.name
                if name == text:
                    return route, each
                if containing is None and text in name:
                    containing = route, each
            return containing

        return self.wait_for_text(text, probe)

    def find(self, text):
        return self.locate(text)[1]

    def windows(self):
        search = ["xdotool", "search", "--onlyvisible", "--pid", str(self.program.pid)]
        return set(subprocess.run(search, capture_output=True, check=False).stdout.split())

    @contextlib.contextmanager
    def opening_menu(self):
        """Waits for the window of the menu that the block opens, because Qt does not list a context menu in AT-SPI."""
        before = self.windows()
        yield
        wait_for("the menu", lambda: self.windows() - before)

    def wait_until_gone(self, name):
        wait_for(f"{name!r} to disappear", lambda: all(each.name != name for _, each in self.shown()))

    def click(self, text, across=0.5, button=1):
        xdotool("mousemove", *self.place_of(text, across), "click", button)

    def place_of(self, text, across=0.5):
        """Returns the point on the screen at that fraction of the control's width."""
        pointer = route = None

        def is_in_place():
            """The previous click can still be changing the layout, so the control must be found twice in one place."""
            nonlocal pointer, route
            control = self.control_at(route) if route else None
            # A partial match must give way to an exact one that has appeared since.
            if control is None or control.name != text:
                route, control = self.locate(text)
            box = control.queryComponent().getExtents(pyatspi.DESKTOP_COORDS)
            before, pointer = pointer, (box.x + int(box.width * across), box.y + box.height // 2)
            return box.width > 0 and pointer == before

        wait_for(f"{text!r} to stay in place", is_in_place)
        return pointer
