"""`serve` never takes a port that another program holds on a wildcard address. That program is a socket of this test."""

import json
import os
import socket
import subprocess
import unittest

PROGRAM = os.environ["HIGHWATER_PROGRAM"]
# Each is an address and whether it is dual-stack.
WILDCARDS = [("0.0.0.0", False)]
BINDS = ["127.0.0.1"]
if socket.has_dualstack_ipv6():
    WILDCARDS += [("::", False), ("::", True)]
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        BINDS.append("::1")
    except OSError:
        pass


def hold(address, dual_stack):
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    while True:
        server = socket.create_server((address, 0), family=family, dualstack_ipv6=dual_stack)
        # The broker needs a free port above this one.
        if server.getsockname()[1] < 65000:
            return server
        server.close()


def serve(*options):
    """Returns what the program reports when it is ready, or else its error."""
    words = [PROGRAM, "serve", "--brokers", "1", "--json", *map(str, options)]
    with subprocess.Popen(words, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as process:
        ready = process.stdout.readline()
        result = json.loads(ready) if ready else process.stderr.read()
        process.kill()
        return result


class Wildcards(unittest.TestCase):
    def cases(self):
        return [(bind, wildcard) for bind in BINDS for wildcard in WILDCARDS]

    def test_a_broker_takes_a_later_port(self):
        for bind, wildcard in self.cases():
            with self.subTest(bind=bind, wildcard=wildcard), hold(*wildcard) as other:
                port = other.getsockname()[1]
                ready = serve("--bind", bind, "--port", port)
                self.assertGreater(int(ready["bootstrap_servers"].rsplit(":", 1)[1]), port)

    def test_the_control_port_and_the_metrics_port_are_refused(self):
        for option in ("--control", "--metrics"):
            for bind, wildcard in self.cases():
                with self.subTest(option=option, bind=bind, wildcard=wildcard), hold(*wildcard) as other:
                    port = other.getsockname()[1]
                    self.assertIn(f"{option} {port}", serve("--bind", bind, "--port", 0, option, port))


if __name__ == "__main__":
    unittest.main()
