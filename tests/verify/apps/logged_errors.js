// A router on KafkaJS. It logs a failed send() and lets the order be committed. The twin lets the error stop the consumer.
'use strict';

const { Kafka, Partitioners, logLevel } = require('kafkajs');

const fixed = process.argv.includes('--fixed');
const kafka = new Kafka({ clientId: 'router', brokers: process.env.KAFKA_BROKERS.split(','), logLevel: logLevel.WARN });
const consumer = kafka.consumer({ groupId: 'router' });
const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });

async function route({ message }) {
  try {
    await producer.send({ topic: 'routed', messages: [{ key: message.key, value: message.value }] });
  } catch (error) {
    if (fixed) throw error;
    console.error(`could not route ${message.key}: ${error.message}`);
  }
}

async function main() {
  await producer.connect();
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  consumer.on(consumer.events.CRASH, (event) => event.payload.restart || process.exit(1));
  await consumer.run({ eachMessage: route });
}

process.once('SIGTERM', () => consumer.disconnect().then(() => process.exit(0)));
main().catch((error) => {
  console.error(error);
  process.exit(1);
});
