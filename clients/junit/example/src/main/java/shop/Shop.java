package shop;

import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** The code under test: a shop that writes its orders to Kafka. */
public final class Shop implements AutoCloseable {
  private final KafkaProducer<String, String> producer;

  public Shop(String bootstrapServers) {
    // An idempotent producer that runs out of retries leaves a gap in its sequence numbers, and the next order fails too.
    Map<String, Object> settings =
        Map.of("bootstrap.servers", bootstrapServers, "acks", "all", "retries", 4, "enable.idempotence", false);
    producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  /** Whether the customer may be told that the order is taken. */
  public boolean place(String order) throws InterruptedException {
    try {
      producer.send(new ProducerRecord<>("orders", order)).get();
    } catch (ExecutionException error) {
      System.err.println(order + " was not written: " + error.getCause());
      return false; // A careless shop lacks this line.
    }
    return true;
  }

  @Override
  public void close() {
    producer.close();
  }
}
