// The planted bugs in KafkaJS that ../apps does not have. Usage: with_kafkajs.js BUG [--fixed]
'use strict';

const { setTimeout: sleep } = require('timers/promises');
const { Kafka, Partitioners, logLevel } = require('kafkajs');

const fixed = process.argv.includes('--fixed');
const kafka = new Kafka({ brokers: process.env.KAFKA_BROKERS.split(','), logLevel: logLevel.NOTHING });

async function newProducer(settings) {
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, ...settings });
  await producer.connect();
  return producer;
}

async function produce(settings, sendSettings) {
  const producer = await newProducer(settings);
  for (let number = 1; ; number++) {
    // The process id keeps the ids unique across restarts.
    const order = `${process.pid}x${number}`;
    await producer.send({ topic: 'orders', messages: [{ key: order, value: order }], ...sendSettings }).then(
      () => console.log(`confirmed ${order}`),
      (error) => console.error(`${order} was not written: ${error.message}`));
    await sleep(10);
  }
}

async function subscribe(fromBeginning = true) {
  const consumer = kafka.consumer({ groupId: 'shop', sessionTimeout: 6000, heartbeatInterval: 500, maxWaitTimeInMs: 200 });
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning });
  return consumer;
}

async function handle(message) {
  await sleep(30);
  console.log(`processed ${message.key}`);
}

const next = (offset) => String(Number(offset) + 1);

async function commitFirst() {
  const consumer = await subscribe();
  if (fixed) {
    return consumer.run({
      autoCommit: false,
      eachMessage: async ({ topic, partition, message }) => {
        await handle(message);
        await consumer.commitOffsets([{ topic, partition, offset: next(message.offset) }]);
      },
    });
  }
  let worker = Promise.resolve();
  return consumer.run({
    eachMessage: async ({ message }) => {
      worker = worker.then(() => handle(message));
    },
  });
}

async function startsAtLatest() {
  const consumer = await subscribe(fixed);
  await consumer.run({ eachMessage: ({ message }) => handle(message) });
}

async function slowBatch() {
  const consumer = await subscribe();
  await consumer.run({
    eachBatch: async ({ batch, heartbeat }) => {
      // The work for one batch takes 8 s, which exceeds the session timeout.
      for (let step = 0; step < 16; step++) {
        await sleep(500);
        if (fixed) {
          await heartbeat();
        }
      }
      batch.messages.forEach((message) => console.log(`processed ${message.key}`));
    },
  });
}

async function transform() {
  const producer = await newProducer(fixed ? { transactionalId: 'shop' } : {});
  const consumer = await subscribe();
  await consumer.run({
    autoCommit: !fixed,
    eachBatch: async ({ batch }) => {
      const sender = fixed ? await producer.transaction() : producer;
      await sender.send({ topic: 'invoices', messages: batch.messages.map(({ key, value }) => ({ key, value })) });
      if (fixed) {
        const partitions = [{ partition: batch.partition, offset: next(batch.lastOffset()) }];
        await sender.sendOffsets({ consumerGroupId: 'shop', topics: [{ topic: batch.topic, partitions }] });
        await sender.commit();
      }
    },
  });
}

const programs = {
  acks_one: () => produce({}, { acks: fixed ? -1 : 1 }),
  no_idempotence: () => produce({ idempotent: fixed }),
  commit_first: commitFirst,
  starts_at_latest: startsAtLatest,
  slow_batch: slowBatch,
  no_transactions: transform,
};
programs[process.argv[2]]();
