"""The planted bugs in aiokafka. Usage: with_aiokafka.py BUG [--fixed]"""

import asyncio
import itertools
import os
import sys
import time
from concurrent.futures import ThreadPoolExecutor

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.errors import KafkaError

BUG, FIXED = sys.argv[1], "--fixed" in sys.argv
BROKERS = os.environ["KAFKA_BROKERS"]


async def started(client):
    await client.start()
    return client


async def is_written(producer, order):
    try:
        await producer.send_and_wait("orders", key=order.encode(), value=order.encode())
    except KafkaError as error:
        print(f"{order} was not written: {error!r}", file=sys.stderr)
        return False
    return True


async def produce(**settings):
    producer = await started(AIOKafkaProducer(bootstrap_servers=BROKERS, **settings))
    for number in itertools.count(1):
        # The process id keeps the ids unique across restarts.
        order = f"{os.getpid()}x{number}"
        while not (written := await is_written(producer, order)) and BUG == "ignored_errors" and FIXED:
            await asyncio.sleep(0.1)
        if written or BUG == "ignored_errors":
            print(f"confirmed {order}", flush=True)
        await asyncio.sleep(0.01)


async def subscribe(**settings):
    defaults = {"auto_offset_reset": "earliest", "enable_auto_commit": False, "max_poll_records": 10, "heartbeat_interval_ms": 500}
    return await started(AIOKafkaConsumer("orders", bootstrap_servers=BROKERS, group_id="shop", **{**defaults, **settings}))


async def batches(consumer, size=1):
    """Yields the records polled so far when they reach `size` or the topic is idle."""
    batch = []
    while True:
        records = list(itertools.chain(*(await consumer.getmany(timeout_ms=500)).values()))
        batch += records
        if batch and (len(batch) >= size or not records):
            yield batch
            batch = []


def process(record):
    time.sleep(0.03)
    print(f"processed {record.key.decode()}", flush=True)


async def consume(size=1, **settings):
    consumer = await subscribe(**settings)
    async for batch in batches(consumer, size):
        for record in batch:
            await asyncio.to_thread(process, record)
        try:
            await consumer.commit()
        except KafkaError as error:
            print(f"The commit failed: {error!r}", file=sys.stderr)


async def consume_with_auto_commit():
    worker = ThreadPoolExecutor(1)
    async for batch in batches(await subscribe(enable_auto_commit=True, auto_commit_interval_ms=500)):
        worker.map(process, batch)


async def slow_batch():
    # aiokafka commits even after it has left its group, which succeeds if the group is empty. A second member prevents that.
    other = await started(AIOKafkaConsumer("returns", bootstrap_servers=BROKERS, group_id="shop", heartbeat_interval_ms=500))
    size = 10 if FIXED else 150
    # The broker sees only the rebalance timeout. As with the defaults, it does not exceed the poll interval.
    await asyncio.gather(other.getone(), consume(size, max_poll_records=size, max_poll_interval_ms=3000, rebalance_timeout_ms=3000))


async def transform():
    consumer = await subscribe()
    producer = await started(AIOKafkaProducer(bootstrap_servers=BROKERS, transactional_id="shop" if FIXED else None))
    async for batch in batches(consumer):
        if FIXED:
            await producer.begin_transaction()
        for record in batch:
            await producer.send_and_wait("invoices", key=record.key, value=record.value)
        if FIXED:
            offsets = {TopicPartition(record.topic, record.partition): record.offset + 1 for record in batch}
            await producer.send_offsets_to_transaction(offsets, "shop")
            await producer.commit_transaction()
        else:
            await consumer.commit()


PROGRAMS = {
    "acks_one": lambda: produce(acks="all" if FIXED else 1),
    "no_idempotence": lambda: produce(enable_idempotence=FIXED),
    "ignored_errors": lambda: produce(acks="all", request_timeout_ms=1000),
    "commit_first": consume if FIXED else consume_with_auto_commit,
    "starts_at_latest": lambda: consume(auto_offset_reset="earliest" if FIXED else "latest"),
    "slow_batch": slow_batch,
    "no_transactions": transform,
}
asyncio.run(PROGRAMS[BUG]())
