"""A billing service that writes an invoice for each order. It commits its offsets separately, so a crash repeats invoices.

It prints no `processed` lines. Its result is the topic `invoices`, and a line on standard output cannot be part of a transaction.
"""

import sys
import time

import service
from confluent_kafka import KafkaException


def write_invoices(producer, batch, on_delivery=None):
    for record in batch:
        producer.produce("invoices", key=record.key(), value=b"invoice " + record.value(), on_delivery=on_delivery)
        time.sleep(0.01)  # This stands for printing the invoice.


def retry(call, *arguments):
    """Repeats a transactional call while its error is retriable. The call times out after 5 s."""
    while True:
        try:
            return call(*arguments, 5)
        except KafkaException as error:
            if not error.args[0].retriable():
                raise


def bill_without_transactions(orders):
    producer = service.producer("billing", {"enable.idempotence": True})
    for batch in orders.batches(25):
        write_invoices(producer, batch, service.confirm_if_written)
        producer.flush()
        orders.commit()


def bill_in_transactions(orders):
    # The id is the same after a restart, so that init_transactions aborts what the previous process left open.
    producer = service.producer("billing", {"transactional.id": "billing"})
    retry(producer.init_transactions)
    for batch in orders.batches(25):
        producer.begin_transaction()
        try:
            write_invoices(producer, batch)
            retry(producer.send_offsets_to_transaction, orders.next_offsets(), orders.consumer.consumer_group_metadata())
            retry(producer.commit_transaction)
        except KafkaException as error:
            # After a fatal error, such as fencing, the abort raises too and ends the service.
            print(f"The transaction is aborted: {error}", file=sys.stderr)
            retry(producer.abort_transaction)
            orders.rewind()
        else:
            for record in batch:
                service.report("confirmed", record)


bill = bill_in_transactions if service.FIXED else bill_without_transactions
bill(service.Orders("billing", {"isolation.level": "read_committed"}))
