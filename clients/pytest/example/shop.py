"""The code under test: a shop that writes its orders to Kafka."""

import logging

from confluent_kafka import Producer


class Shop:
    def __init__(self, bootstrap_servers):
        self._producer = Producer({"bootstrap.servers": bootstrap_servers, "acks": "all", "retries": 4,
                                   "delivery.timeout.ms": 30000})

    def place(self, order):
        """Whether the customer may be told that the order is taken."""
        reports = []
        self._producer.produce("orders", order, on_delivery=lambda error, _: reports.append(error))
        self._producer.flush()
        if error := reports[0]:
            logging.warning("%s was not written: %s", order, error.name())
            return False  # A careless shop lacks this line.
        return True
