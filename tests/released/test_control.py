"""The ready file, control protocol and metrics of `highwater serve`, as the last release's manual shows them."""

import json
import re
import socket
import unittest
import urllib.request

from released import MANUAL, TIMEOUT_S, ReleasedTest, interface, json_of

ADDRESS = r"127\.0\.0\.1:\d+"


def metrics_in(text):
    """One line for each metric with its type, and one with its label names."""
    found = set(re.findall(r"^# TYPE (.*)", text, re.MULTILINE))
    for name, labels in re.findall(r"^(\w+)(\{.*\})? -?\d+$", text, re.MULTILINE):
        found.add(name + "{" + ",".join(sorted(re.findall(r'(\w+)="', labels))) + "}")
    return found


class Control(ReleasedTest):
    def connect(self, ready):
        host, port = ready["control"].split(":")
        with socket.create_connection((host, int(port)), TIMEOUT_S) as connection:
            stream = connection.makefile("rw", encoding="utf-8", newline="")
        self.addCleanup(stream.close)
        return stream

    def converse(self, requests, responses):
        for exchange in json_of(MANUAL / "control.json"):
            requests.write(exchange["send"])
            requests.flush()
            response = json.loads(responses.readline())
            self.assertIs(response["ok"], exchange["ok"], exchange)
            self.assertRegex(response["output"], exchange.get("output", "^"))
            self.assertRegex(response["error"], exchange.get("error", "^$"))
            if "warning" in exchange:
                self.assertRegex(response.get("warning", ""), exchange["warning"])
            if "records" in exchange:
                self.assertEqual(len(response.get("records", [])), len(exchange["records"]), response)
                for record, listed in zip(response.get("records", []), exchange["records"], strict=True):
                    self.assertEqual({key: record[key] for key in listed}, listed)

    def test_the_ready_file_as_properties(self):
        process = self.start("highwater", "serve", "--port", "0", "--metrics", "0", "--ready-file", "ready")
        printed = process.stdout.readline()
        self.assertRegex(printed, rf"\Abootstrap\.servers={ADDRESS},{ADDRESS},{ADDRESS}\n\Z")
        start = rf"\A{re.escape(printed)}metrics=http://{ADDRESS}/metrics\ncontrol={ADDRESS}\n"
        self.assertRegex((self.folder / "ready").read_text(), start)
        process.terminate()
        self.assertEqual(process.wait(TIMEOUT_S), 0)
        self.assertFalse((self.folder / "ready").exists())

    def test_the_ready_file_as_json(self):
        process, ready = self.serve("--ready-file", "ready")
        self.assertEqual(json.loads((self.folder / "ready").read_text()), ready)
        self.assertEqual(([broker["id"] for broker in ready["brokers"]], ready["pid"]), ([1, 2, 3], process.pid))
        self.assertRegex(ready["control"], ADDRESS)

    def test_the_control_port(self):
        process, ready = self.serve("--control", "0")
        stream = self.connect(ready)
        self.converse(stream, stream)
        print("quit", file=stream, flush=True)
        self.assertIs(json.loads(stream.readline())["ok"], True)
        self.assertEqual(process.wait(TIMEOUT_S), 0)

    def test_the_same_protocol_on_standard_input(self):
        process, _ = self.serve("--end-with-stdin")
        self.converse(process.stdin, process.stdout)
        process.stdin.close()
        self.assertEqual(process.wait(TIMEOUT_S), 2, "a line was refused")

    def metrics(self):
        _, ready = self.serve("--control", "0", "--metrics", "0", "--topic", "t:1:3", "--set", "group.initial.rebalance.delay.ms=0")
        # A partition has a lag only after its group has committed an offset.
        consumer = "consumer start c group=g topic=t auto.offset.reset=earliest commit=after"
        self.output("highwater", "ctl", "--control", ready["control"], "produce t-0 count=1", consumer, "wait offset t-0 1 group=g")
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        # The metrics follow the cluster once a second.
        for _ in range(TIMEOUT_S):
            with direct.open(ready["metrics"], timeout=TIMEOUT_S) as response:
                text = response.read().decode()
            if re.search(r'\bgroup="g"', text):
                break
            self.output("highwater", "ctl", "--control", ready["control"], "advance 500ms")
        return metrics_in(text)

    def test_metric_names_types_and_labels(self):
        self.assert_includes(interface()["metrics"], self.metrics())


if __name__ == "__main__":
    unittest.main()
