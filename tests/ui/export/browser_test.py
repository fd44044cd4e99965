"""Plays the HTML of `highwater export` in Chromium, in an iframe of a phone's width. HIGHWATER_PROGRAM names the program."""

import base64
import contextlib
import json
import os
import pathlib
import shutil
import socket
import subprocess
import tempfile
import time
import unittest
import urllib.request

ROOT = pathlib.Path(__file__).resolve().parents[3]
PROGRAM = os.environ.get("HIGHWATER_PROGRAM", ROOT / "build/release/highwater")
MARKUP = "</script><img src=x onerror=document.title=1>"
LESSON = f"""@lesson
  en: Failover
@step
  en: Three brokers. {MARKUP}
cluster brokers=3
topic create orders assignment=0:1:2
producer start web topic=orders rate=2/s
advance 1s
@step
  en: The leader is killed.
@ask
  en: Who leads next?
@choice
  en: Nobody
@choice right
  en: Broker 1
@reveal
  en: Broker 1 was in sync.
kill broker 0
advance 12s
"""
ELEMENT = "element-6066-11e4-a52e-4f735466cecf"
PAGE_DOWN, PAGE_UP = "\ue00f", "\ue00e"


class Browser(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        with socket.socket() as probe:
            probe.bind(("127.0.0.1", 0))
            port = probe.getsockname()[1]
        driver = subprocess.Popen(["chromedriver", f"--port={port}"], stdout=subprocess.DEVNULL)
        self.addCleanup(driver.wait)
        self.addCleanup(driver.terminate)
        self.address = f"http://127.0.0.1:{port}"
        self.wait_until(lambda: self.call("/status", method="GET")["ready"])
        flags = ["--headless", "--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update"]
        flags += ["--no-first-run", "--disable-sync", "--window-size=1280,900", f"--user-data-dir={self.folder / 'profile'}"]
        # Chromium does not start as root with its sandbox.
        flags += ["--no-sandbox"] if os.geteuid() == 0 else []
        options = {"goog:chromeOptions": {"binary": shutil.which("chromium"), "args": flags}}
        self.address += "/session/" + self.call("/session", {"capabilities": {"alwaysMatch": options}})["sessionId"]
        self.addCleanup(self.call, "", method="DELETE")

    def call(self, path, body=None, method="POST"):
        data = json.dumps(body or {}).encode() if method == "POST" else None
        request = urllib.request.Request(self.address + path, data, {"Content-Type": "application/json"}, method=method)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=120) as response:
            return json.load(response)["value"]

    def wait_until(self, condition):
        deadline = time.monotonic() + 60
        while time.monotonic() < deadline:
            with contextlib.suppress(OSError):
                if condition():
                    return
            time.sleep(0.05)
        self.fail("The state was not reached.")

    def value(self, expression):
        return self.call("/execute/sync", {"script": f"return {expression}", "args": []})

    def text(self, part):
        return self.value(f"document.getElementById('player-{part}').textContent")

    def act(self, selector, action, body=None):
        element = self.call("/element", {"using": "css selector", "value": selector})[ELEMENT]
        self.call(f"/element/{element}/{action}", body)

    def export(self, source):
        subprocess.run([PROGRAM, "export", source, "--language", "en", "--out", self.folder / "film.html"], check=True)

    def keep_picture(self, name):
        if folder := os.environ.get("HIGHWATER_PICTURES"):
            pathlib.Path(folder, name).write_bytes(base64.b64decode(self.call("/screenshot", method="GET")))

    def test_a_lesson_plays_in_a_narrow_iframe(self):
        (self.folder / "lesson.hw").write_text(LESSON)
        self.export(self.folder / "lesson.hw")
        (self.folder / "host.html").write_text('<iframe src="film.html" sandbox="allow-scripts" width=360 height=640></iframe>')
        self.call("/url", {"url": (self.folder / "host.html").as_uri()})
        self.call("/frame", {"id": 0})
        self.wait_until(lambda: self.text("headline") == "Failover: step 1 of 2")
        self.assertIn(MARKUP, self.text("explanation"))
        self.assertEqual(self.value("document.images.length"), 0)
        self.act("#player-play", "click")
        self.wait_until(lambda: (self.text("clock"), self.text("play")) == ("00:01.000", "Continue"))
        self.act("#player-next", "click")
        self.assertEqual(self.text("question"), "Who leads next?NobodyBroker 1")
        self.act("#player-question button", "click")
        self.wait_until(lambda: self.text("play") == "Play again")
        self.assertEqual(self.text("question"), "Who leads next?Nobody (wrong)Broker 1 (right)")
        self.assertEqual(self.text("explanation"), "Broker 1 was in sync.")
        self.assertLessEqual(self.value("document.documentElement.scrollWidth"), 360)
        self.keep_picture("phone.png")
        width = "document.getElementById('player-picture').clientWidth"
        self.assertLessEqual(self.value(width), 360)
        # The whole picture would be drawn at about a quarter of its size.
        self.assertGreater(self.value("document.getElementById('player-picture').getScreenCTM().a"), 0.6)
        self.assertIn("Broker 1", self.text("picture"))
        self.act("#player-picture", "click")
        self.assertGreater(self.value(width), 800)

    def test_keys_and_the_slider_move_through_a_run(self):
        self.export(ROOT / "resources/accidents/slow-follower.hw")
        self.call("/url", {"url": (self.folder / "film.html").as_uri()})
        self.wait_until(lambda: self.text("clock") == "00:00.000")
        self.act("body", "value", {"text": PAGE_DOWN})
        self.assertIn("Broker 0 killed", self.text("headline"))
        self.assertIn("Broker 2", self.text("picture"))
        self.keep_picture("run.png")
        self.act("body", "value", {"text": PAGE_UP})
        self.assertEqual(self.text("clock"), "00:00.000")
        self.act("#player-time", "click")
        self.assertNotEqual(self.text("clock"), "00:00.000")

    def test_a_report_opens_on_the_moment_that_it_describes(self):
        (self.folder / "run.hw").write_text("cluster brokers=3\ntopic create t\nadvance 1s\nkill broker 0\nadvance 2s\n")
        report = self.folder / "report.html"
        subprocess.run([PROGRAM, "report", self.folder / "run.hw", "--language", "en", "--out", report], check=True)
        self.call("/url", {"url": report.as_uri()})
        self.wait_until(lambda: self.text("clock") == "00:03.000")
        self.assertIn("Broker 0 killed", self.text("headline"))
        self.act("#player-play", "click")
        self.wait_until(lambda: self.text("clock") < "00:03.000")


if __name__ == "__main__":
    unittest.main()
