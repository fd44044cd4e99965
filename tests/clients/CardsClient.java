import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Scanner;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A producer or consumer that logs what it experiences, as cards_client.py does. */
public final class CardsClient {
  private static volatile boolean told;

  private CardsClient() {}

  private static void produce(String servers) throws InterruptedException {
    Map<String, Object> settings = Map.of("bootstrap.servers", servers, "client.id", "checkout");
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.partitionsFor("orders");
      for (int count = 1; !told; count++) {
        long sent = System.currentTimeMillis();
        producer.send(
            new ProducerRecord<>("orders", "" + count, "" + count),
            (where, error) ->
                System.out.printf(
                    "{\"sent\":%de-3,\"done\":%de-3,\"ok\":%b,\"partition\":%d,\"offset\":%d}%n",
                    sent,
                    System.currentTimeMillis(),
                    error == null,
                    where.partition(),
                    where.offset()));
        Thread.sleep(50);
      }
    }
  }

  private static void consume(String servers) {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", servers);
    settings.put("group.id", "billing");
    settings.put("auto.offset.reset", "earliest");
    settings.put("enable.auto.commit", "false");
    settings.put("session.timeout.ms", "10000");
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      while (true) {
        var next = consumer.poll(Duration.ofMillis(500)).nextOffsets();
        try {
          if (!next.isEmpty() && !told) {
            consumer.commitSync(next);
            next.forEach(
                (partition, offset) ->
                    System.out.printf(
                        "{\"committed\":{\"%d\":%d}}%n", partition.partition(), offset.offset()));
          }
        } catch (KafkaException rejected) {
          System.err.println(rejected);
        }
        var assigned = consumer.assignment().stream().map(TopicPartition::partition).sorted();
        System.out.println("{\"assigned\":" + assigned.toList() + "}");
      }
    }
  }

  /** Runs as "produce SERVERS" or "consume SERVERS". A line of input ends sending or committing. */
  public static void main(String[] arguments) throws InterruptedException {
    Thread reader = new Thread(() -> told = new Scanner(System.in).nextLine() != null);
    reader.setDaemon(true);
    reader.start();
    if (arguments[0].equals("produce")) {
      produce(arguments[1]);
    } else {
      consume(arguments[1]);
    }
  }
}
