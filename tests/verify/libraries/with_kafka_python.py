"""The planted bugs in kafka-python. Usage: with_kafka_python.py BUG [--fixed]"""

import itertools
import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from kafka import KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
from kafka.errors import KafkaError

BUG, FIXED = sys.argv[1], "--fixed" in sys.argv
BROKERS = os.environ["KAFKA_BROKERS"].split(",")


def is_written(producer, order):
    try:
        future = producer.send("orders", key=order.encode(), value=order.encode())
        future.get()
    except KafkaError as error:
        print(f"{order} was not written: {error!r}", file=sys.stderr)
        return False
    return True


def produce(**settings):
    producer = KafkaProducer(bootstrap_servers=BROKERS, **settings)
    for number in itertools.count(1):
        # The process id keeps the ids unique across restarts.
        order = f"{os.getpid()}x{number}"
        while not (written := is_written(producer, order)) and BUG == "ignored_errors" and FIXED:
            time.sleep(0.1)
        if written or BUG == "ignored_errors":
            print(f"confirmed {order}", flush=True)
        time.sleep(0.01)


def subscribe(**settings):
    defaults = {"auto_offset_reset": "earliest", "enable_auto_commit": False, "max_poll_records": 10, "heartbeat_interval_ms": 500}
    return KafkaConsumer("orders", bootstrap_servers=BROKERS, group_id="shop", **{**defaults, **settings})


def batches(consumer, size=1):
    """Yields the records polled so far when they reach `size` or the topic is idle."""
    batch = []
    while True:
        records = list(itertools.chain(*consumer.poll(500).values()))
        batch += records
        if batch and (len(batch) >= size or not records):
            yield batch
            batch = []


def process(record):
    time.sleep(0.03)
    print(f"processed {record.key.decode()}", flush=True)


def consume(size=1, **settings):
    consumer = subscribe(**settings)
    for batch in batches(consumer, size):
        for record in batch:
            process(record)
        try:
            consumer.commit()
        except KafkaError as error:
            print(f"The commit failed: {error!r}", file=sys.stderr)


def consume_with_auto_commit():
    worker = ThreadPoolExecutor(1)
    for batch in batches(subscribe(enable_auto_commit=True, auto_commit_interval_ms=500)):
        worker.map(process, batch)


def slow_batch():
    size = 10 if FIXED else 150
    consume(size, max_poll_records=size, max_poll_interval_ms=3000, session_timeout_ms=6000)


def transform():
    consumer = subscribe()
    producer = KafkaProducer(bootstrap_servers=BROKERS, transactional_id="shop" if FIXED else None)
    if FIXED:
        producer.init_transactions()
    for batch in batches(consumer):
        if FIXED:
            producer.begin_transaction()
        for record in batch:
            producer.send("invoices", key=record.key, value=record.value).get()
        if FIXED:
            offsets = {
                TopicPartition(record.topic, record.partition): OffsetAndMetadata(record.offset + 1, "", -1) for record in batch
            }
            producer.send_offsets_to_transaction(offsets, consumer.group_metadata())
            producer.commit_transaction()
        else:
            consumer.commit()


{
    "acks_one": lambda: produce(acks="all" if FIXED else 1),
    "no_idempotence": lambda: produce(enable_idempotence=FIXED),
    "ignored_errors": lambda: produce(retries=0),
    "commit_first": consume if FIXED else consume_with_auto_commit,
    "starts_at_latest": lambda: consume(auto_offset_reset="earliest" if FIXED else "latest"),
    "slow_batch": slow_batch,
    "no_transactions": transform,
}[BUG]()
