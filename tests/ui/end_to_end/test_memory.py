"""Saves a run with a large backlog in a producer, after the real window has paused for memory: test_memory.py PROGRAM"""

import re
import resource
import sys
import tempfile
from pathlib import Path

from desktop import Desktop, wait_for, xdotool

SCENARIO = """cluster brokers=3
topic create t replication=3
producer start busy topic=t rate=50000/s batch.size=200 linger.ms=0 key=sequence
"""
SPARE_BYTES = 150 << 20


def main():
    with tempfile.TemporaryDirectory() as home:
        scenario, session = Path(home, "backlog.hw"), Path(home, "backlog.hwsession")
        scenario.write_text(SCENARIO)
        # The program arranges its heap for a limit only if it starts with one.
        resource.setrlimit(resource.RLIMIT_AS, (1 << 40, resource.RLIM_INFINITY))
        desktop = Desktop(sys.argv[1], home, ["--port", "0", "--speed", "1000", scenario])
        try:
            desktop.expect_caption("Producer busy waits")
            # This is `ulimit -v`, lowered only now, because the size of a window's libraries depends on the machine.
            status = Path(f"/proc/{desktop.program.pid}/status").read_text()
            limit = (int(re.search(r"VmSize:\s*(\d+)", status)[1]) << 10) + SPARE_BYTES
            resource.prlimit(desktop.program.pid, resource.RLIMIT_AS, (limit, limit))
            desktop.expect("Paused, because memory is running low")
            desktop.click("Save")
            desktop.expect("File name")
            xdotool("type", session)
            xdotool("key", "Return")
            wait_for("the session", session.exists)
            desktop.check_running()
        finally:
            desktop.close()


if __name__ == "__main__":
    main()
