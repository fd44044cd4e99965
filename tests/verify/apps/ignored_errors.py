"""A checkout service that gives up on an order quickly, and confirms it without looking at the error."""

import service


def confirm(_error, record):
    service.report("confirmed", record)


if service.FIXED:
    # A timeout of 0 makes librdkafka retry until the order is written.
    producer = service.producer("checkout", {"acks": "all", "enable.idempotence": True, "message.timeout.ms": 0})
    service.send_orders(producer, service.confirm_if_written)
else:
    producer = service.producer("checkout", {"acks": "all", "retries": 0, "message.timeout.ms": 2000})
    service.send_orders(producer, confirm)
