// A checkout service on KafkaJS. It catches the error of send(), and confirms the order anyway.
'use strict';

const { setTimeout: sleep } = require('timers/promises');
const { Kafka, Partitioners, logLevel } = require('kafkajs');

const fixed = process.argv.includes('--fixed');
let running = true;
process.on('SIGTERM', () => {
  running = false;
});

async function trySend(producer, order) {
  try {
    await producer.send({ topic: 'orders', acks: -1, messages: [{ key: order, value: `order ${order}` }] });
    return true;
  } catch (error) {
    console.error(`${order} was not written: ${error.message}`);
    return false;
  }
}

async function sendUntilWritten(producer, order) {
  while (!(await trySend(producer, order))) {
    await sleep(100);
    // Without retries of its own, KafkaJS can keep the metadata of a dead leader. A new connection discards it.
    await producer.disconnect();
    await producer.connect().catch((error) => console.error(error.message));
  }
}

async function main() {
  const kafka = new Kafka({ clientId: 'checkout', brokers: process.env.KAFKA_BROKERS.split(','), logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, retry: { retries: 0 } });
  await producer.connect();
  for (let number = 1; running; number++) {
    // The process id keeps the IDs unique across restarts.
    const order = `${process.pid}x${number}`;
    await (fixed ? sendUntilWritten : trySend)(producer, order);
    console.log(`confirmed ${order}`);
    await sleep(10);
  }
  await producer.disconnect();
}

main().catch((error) => {
  console.error(error);
  process.exit(1);
});
