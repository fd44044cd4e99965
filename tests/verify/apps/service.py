"""What the Python applications share. None of their bugs is in this file."""

import os
import signal
import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

FIXED = "--fixed" in sys.argv[1:]
# The short backoffs only make a client recover sooner. They do not change what it loses or repeats.
CONNECTION = {
    "bootstrap.servers": os.environ["KAFKA_BROKERS"],
    "reconnect.backoff.ms": 50,
    "reconnect.backoff.max.ms": 500,
    "topic.metadata.refresh.interval.ms": 1000,
    "log_level": 3,
}
stop_signals = []
signal.signal(signal.SIGTERM, lambda number, _: stop_signals.append(number))


def running():
    return not stop_signals


def report(event, record):
    # One write per line, so that SIGKILL cannot leave half of an ID.
    os.write(sys.stdout.fileno(), f"{event} {record.key().decode()}\n".encode())


def confirm_if_written(error, record):
    if error:
        print(f"{record.key().decode()} was not written: {error}", file=sys.stderr)
    else:
        report("confirmed", record)


def exit_unless_written(error, record):
    """Ends the process at once, so that nothing commits the record's input."""
    if error:
        print(f"A write to {record.topic()} failed: {error}", file=sys.stderr, flush=True)
        os._exit(1)


def producer(name, settings):
    return Producer({**CONNECTION, "client.id": name, **settings})


def send_orders(client, on_delivery):
    """Sends about 80 orders per second until SIGTERM. The process id keeps their IDs unique across restarts."""
    number = 0
    while running():
        number += 1
        order = f"{os.getpid()}x{number}"
        client.produce("orders", key=order, value=f"order {order}", on_delivery=on_delivery)
        time.sleep(0.012)
        client.poll(0)
    client.flush(10)


class Orders:
    """Reads the topic `orders` in batches, as a member of a group that commits manually."""

    def __init__(self, group, settings=None):
        self.batch = []
        self.consumer = Consumer(
            {
                **CONNECTION,
                "client.id": group,
                "group.id": group,
                "auto.offset.reset": "earliest",
                "enable.auto.commit": False,
                # This is the shortest session timeout that Kafka accepts by default.
                "session.timeout.ms": 6000,
                "heartbeat.interval.ms": 500,
                "fetch.wait.max.ms": 100,
                **(settings or {}),
            }
        )
        # After a rebalance, the records of an unfinished batch are fetched again from the committed offsets.
        self.consumer.subscribe(["orders"], on_revoke=lambda *_: self.batch.clear())

    def batches(self, size):
        """Yields a batch when it is full or the topic is idle, until SIGTERM."""
        while running():
            record = self.consumer.poll(0.5)
            if record is not None and record.error():
                print(record.error(), file=sys.stderr)
                continue
            if record is not None:
                self.batch.append(record)
            if self.batch and (record is None or len(self.batch) == size):
                yield self.batch
                self.batch.clear()
        self.consumer.close()

    def next_offsets(self):
        last = {record.partition(): record.offset() for record in self.batch}
        return [TopicPartition("orders", partition, offset + 1) for partition, offset in last.items()]

    def commit(self):
        """A failed commit is only logged, because the group then delivers the batch again or a later commit covers it."""
        try:
            self.consumer.commit(offsets=self.next_offsets(), asynchronous=False)
        except KafkaException as error:
            print(f"The commit failed: {error}", file=sys.stderr)

    def rewind(self):
        first = {record.partition(): record.offset() for record in reversed(self.batch)}
        for partition, offset in first.items():
            self.consumer.seek(TopicPartition("orders", partition, offset))
