"""A consumer that commits on a timer while its records wait for a worker. The twin stores an offset after the work."""

import queue
import threading
import time

import service

consumer = service.Orders("packer", {"enable.auto.commit": True, "enable.auto.offset.store": not service.FIXED}).consumer
waiting = queue.Queue()


def work():
    while True:
        record = waiting.get()
        time.sleep(0.02)
        service.report("processed", record)
        if service.FIXED:
            consumer.store_offsets(record)


threading.Thread(target=work, daemon=True).start()
while service.running():
    polled = consumer.poll(0.3)
    if polled is not None and not polled.error():
        waiting.put(polled)
