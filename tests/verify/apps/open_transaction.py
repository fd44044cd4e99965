"""Hangs inside its first transaction, while its consumer keeps fetching under the same client id."""

import time

import service

orders = service.Orders("billing", {"fetch.wait.max.ms": 10})
producer = service.producer("billing", {"transactional.id": "billing-1"})
producer.init_transactions()
for batch in orders.batches(5):
    producer.begin_transaction()
    producer.produce("bills", key=batch[0].key())
    producer.flush()
    producer.send_offsets_to_transaction(orders.next_offsets(), orders.consumer.consumer_group_metadata())
    while service.running():
        time.sleep(0.1)
