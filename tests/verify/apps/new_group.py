"""A transactional transform that takes a new group id at each start, and so repeats its completed transactions."""

import os

import service

orders = service.Orders("billing" if service.FIXED else f"billing-{os.getpid()}", {"client.id": "billing"})
output = service.producer("billing", {"transactional.id": "billing"})
output.init_transactions()
for batch in orders.batches(50):
    output.begin_transaction()
    for record in batch:
        output.produce("bills", key=record.key())
    output.send_offsets_to_transaction(orders.next_offsets(), orders.consumer.consumer_group_metadata())
    output.commit_transaction()
