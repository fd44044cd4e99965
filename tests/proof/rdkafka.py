"""What the parts with real clients share: patience, and librdkafka's own diary."""

import logging

from serve import wait_until

# Only a test that fails waits this long.
PATIENCE = 90


def until(condition, what):
    value = wait_until(condition, PATIENCE, 0.01)
    assert value, f"waited in vain until {what}"
    return value


class Diary(logging.Logger):
    """The `logger` of a client. Lines come while the client is polled."""

    def __init__(self):
        super().__init__("librdkafka")
        self.lines = []

    def handle(self, record):
        self.lines.append(record.getMessage())

    def count(self, text):
        return sum(text in line for line in self.lines)
