"""Sends 150 orders with a delivery timeout of 10 s, and takes an order that times out as written. The twin sends it again."""

import time

import service
from confluent_kafka import KafkaError


def on_delivery(error, record):
    if error is None or (not service.FIXED and error.code() == KafkaError._MSG_TIMED_OUT):
        service.report("confirmed", record)
    else:
        producer.produce("orders", key=record.key(), on_delivery=on_delivery)


producer = service.producer("checkout", {"enable.idempotence": True, "delivery.timeout.ms": 10000})
for number in range(150):
    producer.produce("orders", key=str(number), on_delivery=on_delivery)
    producer.poll(0)
    time.sleep(0.02)
while producer.flush(1):
    pass
