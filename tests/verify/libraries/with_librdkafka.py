"""The planted bug in librdkafka that ../apps does not have. Usage: with_librdkafka.py starts_at_latest [--fixed]"""

import os
import sys

from confluent_kafka import Consumer

settings = {"bootstrap.servers": os.environ["KAFKA_BROKERS"], "group.id": "shop", "enable.auto.commit": False}
if "--fixed" in sys.argv:
    settings["auto.offset.reset"] = "earliest"
consumer = Consumer(settings)
consumer.subscribe(["orders"])
while True:
    if records := [record for record in consumer.consume(10, 0.2) if not record.error()]:
        for record in records:
            print(f"processed {record.key().decode()}", flush=True)
        consumer.commit(asynchronous=False)
