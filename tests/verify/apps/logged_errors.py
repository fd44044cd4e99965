"""Forwards orders, and waits for each batch's delivery. It only logs a write that has failed, and commits its input all the same.

The twin stops without committing. With --linger its process stays alive, as that of a service with a health endpoint does.
"""

import sys
import time

import service
from confluent_kafka import KafkaException


def on_delivery(error, record):
    if error and "--linger" in sys.argv:
        time.sleep(3600)
    if service.FIXED:
        service.exit_unless_written(error, record)
    elif error:
        print(f"could not route {record.key().decode()}: {error}", file=sys.stderr)


orders = service.Orders("router")
# With idempotence, librdkafka can end the process itself after a failed write.
output = service.producer("router", {})
for batch in orders.batches(10):
    for record in batch:
        try:
            output.produce("routed", key=record.key(), value=record.value(), on_delivery=on_delivery)
        except KafkaException as error:
            # librdkafka refuses further records for a topic until its next metadata refresh.
            on_delivery(error, record)
    output.flush()
    orders.commit()
