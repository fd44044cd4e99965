"""A correct service that sleeps after a failed write, for the seconds in its first argument. --forward makes it a transform."""

import itertools
import sys
import time

import service

producer = service.producer("patient", {"acks": "all", "retries": 0})


def write(key):
    results = []
    while True:
        producer.produce("bills", key=key, on_delivery=lambda error, record: results.append((error, record)))
        producer.flush()
        error, record = results.pop()
        if error is None:
            return service.report("confirmed", record)
        time.sleep(float(sys.argv[1]))


if "--forward" in sys.argv:
    orders = service.Orders("patient")
    for batch in orders.batches(10):
        for order in batch:
            write(order.key())
        orders.commit()
else:
    for number in itertools.takewhile(lambda _: service.running(), itertools.count()):
        write(str(number))
        time.sleep(0.05)
