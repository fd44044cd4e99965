"""cards_client.py produce|consume SERVERS: a librdkafka client that logs what it experiences, as CardsClient.java does."""

import json
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaException, Producer

told = threading.Event()


def log(**entry):
    print(json.dumps(entry), flush=True)


def produce(servers):
    """Sends 20 records per second until it is told to stop."""
    producer = Producer({"bootstrap.servers": servers, "enable.idempotence": True, "client.id": "checkout", "log_level": 0})
    count = 0
    while not told.is_set():
        count += 1

        def report(error, record, sent=time.time()):  # noqa: B008
            log(sent=sent, done=time.time(), ok=error is None, partition=record.partition(), offset=record.offset())

        producer.produce("orders", key=str(count), value=str(count), on_delivery=report)
        until = time.monotonic() + 0.05
        while (left := until - time.monotonic()) > 0:
            producer.poll(left)
    producer.flush()


def consume(servers):
    """Commits what it reads until it is told to stop committing. It has the default client id."""
    settings = {"group.id": "billing", "auto.offset.reset": "earliest", "enable.auto.commit": False, "session.timeout.ms": 10000}
    consumer = Consumer({"bootstrap.servers": servers, "log_level": 0, **settings})
    consumer.subscribe(["orders"])
    while True:
        records = consumer.consume(500, 0.5)
        try:
            if records and not told.is_set():
                done = consumer.commit(asynchronous=False)
                log(committed={each.partition: each.offset for each in done if each.offset >= 0 and each.error is None})
        except KafkaException:
            pass
        log(assigned=sorted(each.partition for each in consumer.assignment()))


threading.Thread(target=lambda: (sys.stdin.readline(), told.set()), daemon=True).start()
{"produce": produce, "consume": consume}[sys.argv[1]](sys.argv[2])
