"""Runs the program under test with limited memory and CPU time."""

import os
import re
from pathlib import Path

PROGRAM = str(Path(os.environ["HIGHWATER_PROGRAM"]).resolve())
# AddressSanitizer and ThreadSanitizer reserve terabytes of address space, and are several times slower.
SANITIZED = re.search(rb"__[at]san_init", Path(PROGRAM).read_bytes()) is not None


def capped(memory, seconds, *words):
    """The command line that runs the program under RLIMIT_AS and RLIMIT_CPU."""
    limits = "" if SANITIZED else f"ulimit -v {memory // 1024} && ulimit -t {seconds} && "
    return ["sh", "-c", f'ulimit -c 0 && {limits}exec "$@"', "sh", PROGRAM, *words]
