import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A steady producer and a consumer for each of several topics, driven by record.py.
 *
 * <p>It reads "open TOPIC SERVERS [KEY=VALUE ...]", "send TOPIC COUNT" and "close TOPIC", and
 * answers each with the topic and one JSON value. Times are milliseconds since "send".
 */
public final class SteadyClients {
  private static final long INTERVAL_NANOS = 100_000_000;
  private static final Duration POLL = Duration.ofMillis(100);

  private final String topic;
  private final String servers;
  private final KafkaProducer<String, String> producer;
  private final Queue<String> results = new ConcurrentLinkedQueue<>();
  private final Queue<String> reads = new ConcurrentLinkedQueue<>();
  private volatile long start;
  private volatile boolean running = true;

  private SteadyClients(String[] words) {
    topic = words[1];
    servers = words[2];
    Properties settings = new Properties();
    settings.put("bootstrap.servers", servers);
    for (int i = 3; i < words.length; i++) {
      settings.put(words[i].split("=")[0], words[i].split("=")[1]);
    }
    producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    producer.partitionsFor(topic);
  }

  private long now() {
    return (System.nanoTime() - start) / 1_000_000;
  }

  private KafkaConsumer<String, String> newConsumer(String group) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", servers, "group.id", group, "auto.offset.reset", "earliest");
    return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  private void consume() {
    try (var consumer = newConsumer(topic)) {
      consumer.subscribe(List.of(topic));
      while (consumer.assignment().isEmpty()) {
        consumer.poll(POLL);
      }
      System.out.println(topic + " true");
      while (running) {
        for (var read : consumer.poll(POLL)) {
          reads.add("[" + read.value().trim() + "," + now() + "]");
        }
      }
    }
  }

  private void send(int count) {
    start = System.nanoTime();
    System.out.println(topic + " true");
    for (int i = 0; i < count; i++) {
      LockSupport.parkNanos(start + i * INTERVAL_NANOS - System.nanoTime());
      String sent = "[" + i + "," + now() + ",";
      producer.send(
          new ProducerRecord<>(topic, "k" + i, String.format("%-100d", i)),
          (where, error) -> {
            String name = error == null ? "" : error.getClass().getSimpleName();
            results.add(sent + now() + "," + where.partition() + ",\"" + name + "\"]");
          });
    }
  }

  private void close() {
    final String seen = "{\"results\":" + results + ",\"reads\":" + reads;
    running = false;
    producer.close(Duration.ZERO);
    Queue<String> stored = new ConcurrentLinkedQueue<>();
    try (var reader = newConsumer(topic + "-scan")) {
      var partitions = reader.partitionsFor(topic).stream();
      reader.assign(partitions.map(each -> new TopicPartition(topic, each.partition())).toList());
      for (var end : reader.endOffsets(reader.assignment()).entrySet()) {
        while (reader.position(end.getKey()) < end.getValue()) {
          reader.poll(POLL).forEach(read -> stored.add(read.value().trim()));
        }
      }
    }
    System.out.println(topic + " " + seen + ",\"stored\":" + stored + "}");
  }

  private static void handle(String[] words, Map<String, SteadyClients> all) {
    if (words[0].equals("open")) {
      all.put(words[1], new SteadyClients(words));
      all.get(words[1]).consume();
    } else if (words[0].equals("send")) {
      all.get(words[1]).send(Integer.parseInt(words[2]));
    } else {
      all.remove(words[1]).close();
    }
  }

  /** Runs each line of standard input in a thread of its own. */
  public static void main(String[] arguments) {
    Map<String, SteadyClients> all = new ConcurrentHashMap<>();
    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
        .lines()
        .forEach(line -> new Thread(() -> handle(line.split(" "), all)).start());
    Runtime.getRuntime().halt(0);
  }
}
