"""A producer with acks=1 that writes every 2 s, so a fault on a timer would miss its writes."""

import os
import time

import service

client = service.producer("meter", {"acks": "all" if service.FIXED else 1})
while service.running():
    client.produce("orders", key=f"{os.getpid()}x{time.monotonic_ns()}", partition=0, on_delivery=service.confirm_if_written)
    client.flush()
    time.sleep(2)
