"""Drives the real window with mouse events: test_tour.py PROGRAM [--full]

It follows the README's tour in order. With --full, it instead tries every demo, a controlled shutdown and a fault on a real client.
"""

import argparse
import os
import re
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

from desktop import Desktop, wait_for, xdotool

# A demo's first captions last a few seconds, and on a busy machine one reading of the window takes longer.
# So this test waits for the captions that stay until the next click, and ui.demos checks the first one.
DEMO_PAUSES = {
    "Leader failover": "Paused: the session of broker 2 is about to time out.",
    "Follower lag": "has lagged for 37 s, and is about to leave the ISR.",
    "acks 1 / all": "Paused: a follower is about to become the leader.",
    "Min ISR": "Paused: the partition is about to go offline.",
    "Unclean election": "Paused: the partition is offline",
    "Rebalance": "Paused: the session of c2 is about to end",
}
DEMO_RESULTS = {
    "Leader failover": "2 leaders moved, but all six partitions stalled",
    "Follower lag": "although min ISR was met.",
    "acks 1 / all": "acks=1 lost 5 acknowledged records.",
    "Min ISR": "Min ISR 2 rejected 5 writes, and lost 0 acknowledged records.",
    "Unclean election": "Result: broker 0 truncated its log, and 8 acknowledged records are lost.",
    "Rebalance": "10 were processed twice.",
}
DEMO_OFFERS = {
    "Leader failover": "Try a controlled shutdown",
    "Follower lag": "Try replica.lag.time.max.ms=10000",
    "acks 1 / all": "Try acks=all",
    "Min ISR": "Try min.insync.replicas=1",
    "Unclean election": "Try waiting for broker 0",
    "Rebalance": "Try a clean stop",
}


def run_demo(desktop, title):
    desktop.click(title)
    desktop.expect_caption(DEMO_PAUSES[title])
    desktop.click("Continue")
    desktop.expect_caption(DEMO_RESULTS[title])
    desktop.expect_caption(DEMO_OFFERS[title])


def create_topic_in_console(desktop):
    desktop.click("Show or hide the Console panel")
    desktop.expect("Console input")
    xdotool("type", "kafka-topics.sh --create --topic tour --partitions 1 --replication-factor 3")
    xdotool("key", "Return")
    desktop.expect("Topic tour")
    desktop.click("Show or hide the Console panel")


def bootstrap_port(desktop):
    return int(re.search(r"127\.0\.0\.1:(\d+)", desktop.find("Bootstrap server").name)[1])


def stop_and_start_a_broker(desktop):
    desktop.expect_caption("All replicas are in sync.")
    desktop.click("Stop broker 2")
    desktop.expect_caption("Broker 2 stopped. 2 new leaders.")
    desktop.expect_caption("Writes did not stop.")
    desktop.click("Start broker 2")
    desktop.expect_caption("Broker 2 started. It joined 6 ISRs.")


def follow_tour(desktop):
    desktop.expect_caption("All replicas are in sync.")

    desktop.click("Send one record with")
    desktop.expect_caption("Step 1 of")
    desktop.click("Next")
    desktop.expect_caption("Step 2 of")
    desktop.click("Close")
    desktop.expect_caption("All replicas are in sync.")

    # The clock is paused, because the next caption lasts only until the broker's session times out.
    desktop.click("Pause")
    desktop.click("Kill broker 1")
    desktop.expect_caption("2 leaders unreachable.")
    desktop.click("Play")
    desktop.expect_caption("Broker 1 killed. 2 new leaders")
    desktop.expect_caption("Why?")
    desktop.expect_caption("Nothing was lost or duplicated.")

    desktop.click("Compare settings")
    desktop.expect_caption("only acks=all, min ISR 2 or 3 lost nothing.")
    desktop.click("Settings against failures")
    desktop.click("Watch")
    desktop.expect("Back to the comparison")
    desktop.click("Back to the comparison")
    desktop.expect_caption("only acks=all, min ISR 2 or 3 lost nothing.")
    desktop.click("Close")
    desktop.expect_caption("Broker 1 killed. 2 new leaders")

    desktop.click("Topic test_repli: min.insync.replicas=3")
    desktop.expect_caption("6 under min ISR")
    desktop.expect_caption("NOT_ENOUGH_REPLICAS.")
    desktop.click("acks 1 for producer orders")
    desktop.expect_caption("Consumer c1 is stalled")
    desktop.click("Start broker 1")
    desktop.expect_caption("Broker 1 started. It joined 6 ISRs.")

    desktop.click("Undo")
    desktop.expect_caption("6 under min ISR")
    desktop.click("Redo")
    desktop.expect_caption("Broker 1 started. It joined 6 ISRs.")
    desktop.click("Elect now")
    desktop.expect_caption("2 new leaders")
    desktop.click("Start over")
    desktop.expect_caption("3 brokers · 6 partitions")
    desktop.click("Undo")
    desktop.expect_caption("2 new leaders")

    run_demo(desktop, "acks 1 / all")
    desktop.click("Try acks=all")
    desktop.expect_caption(DEMO_PAUSES["acks 1 / all"])
    desktop.click("Continue")
    desktop.expect("acks=all lost 0 records")
    desktop.expect_caption("only acks=all, min ISR 2 or 3 lost nothing.")
    desktop.click("Back to my cluster")
    desktop.expect_caption("2 new leaders")

    create_topic_in_console(desktop)

    with socket.create_connection(("127.0.0.1", bootstrap_port(desktop))):
        desktop.expect("No forecast")

    desktop.click("Lessons")
    desktop.expect("Open a lesson from a file")


def run_every_demo(desktop):
    desktop.expect_caption("All replicas are in sync.")
    create_topic_in_console(desktop)
    port = bootstrap_port(desktop)
    desktop.click("Lessons")
    desktop.expect("Open a lesson from a file")
    for title in DEMO_RESULTS:
        run_demo(desktop, title)
    desktop.click("Back to my cluster")
    desktop.expect("Topic tour")
    verify_connected_client(desktop, port)


def verify_connected_client(desktop, port):
    app = Path(__file__).resolve().parents[2] / "verify/apps/no_idempotence.py"
    environment = {**os.environ, "KAFKA_BROKERS": f"127.0.0.1:{port}"}
    with subprocess.Popen([sys.executable, "-B", app], env=environment, stdout=subprocess.DEVNULL) as producer:
        try:
            # Only the producer that is shown has these buttons. The others have tabs.
            desktop.expect("acks 1 for producer payments")
            with desktop.opening_menu():
                desktop.click("Producer payments", button=3)
            # These keys choose "Verify against a fault", and then lost-response.
            with desktop.opening_menu():
                xdotool("key", "Down", "Right")
            xdotool("key", "Down", "Down", "Down", "Return")
            output = desktop.find("Console output").queryText()
            wait_for(
                "the result",
                lambda: re.search(r"WARN +lost-response .* (stored twice|extra copies of .*) in orders-0", output.getText(0, -1)),
            )
        finally:
            producer.kill()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program")
    parser.add_argument("--full", action="store_true")
    options = parser.parse_args()
    for check in (run_every_demo, stop_and_start_a_broker) if options.full else (follow_tour,):
        with tempfile.TemporaryDirectory() as home:
            desktop = Desktop(options.program, home)
            try:
                check(desktop)
            finally:
                desktop.close()
        print(f"{check.__name__} passed")


if __name__ == "__main__":
    main()
