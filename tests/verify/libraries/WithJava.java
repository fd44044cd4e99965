import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The planted bugs in the Java client that ../apps does not have. Usage: WithJava BUG [--fixed] */
public final class WithJava {
  private static final Duration POLL = Duration.ofMillis(200);
  private static String bug;
  private static boolean fixed;

  private WithJava() {}

  public static void main(String[] arguments) throws InterruptedException {
    bug = arguments[0];
    fixed = List.of(arguments).contains("--fixed");
    switch (bug) {
      case "no_idempotence" -> produce(Map.of("enable.idempotence", fixed));
      case "ignored_errors" -> produce(Map.of("retries", 0));
      case "commit_first" -> consume(!fixed, "earliest");
      case "starts_at_latest" -> consume(false, fixed ? "earliest" : "latest");
      case "no_transactions" -> transform();
      default -> throw new IllegalArgumentException("Unknown bug " + bug);
    }
  }

  private static KafkaProducer<String, String> newProducer(Map<String, Object> more) {
    Map<String, Object> settings = new HashMap<>(more);
    settings.put("bootstrap.servers", System.getenv("KAFKA_BROKERS"));
    return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
  }

  private static KafkaConsumer<String, String> subscribe(boolean autoCommit, String reset) {
    Map<String, Object> settings = Map.of("bootstrap.servers", System.getenv("KAFKA_BROKERS"), "group.id", "shop",
        "enable.auto.commit", autoCommit, "auto.commit.interval.ms", 500, "auto.offset.reset", reset, "max.poll.records", 10);
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("orders"));
    return consumer;
  }

  private static boolean isWritten(KafkaProducer<String, String> producer, String order) throws InterruptedException {
    try {
      Future<?> result = producer.send(new ProducerRecord<>("orders", order, order));
      result.get();
      return true;
    } catch (ExecutionException error) {
      System.err.println(order + " was not written: " + error);
      return false;
    }
  }

  private static void produce(Map<String, Object> settings) throws InterruptedException {
    var producer = newProducer(settings);
    boolean hasErrors = bug.equals("ignored_errors");
    for (int number = 1; true; number++) {
      // The process id keeps the ids unique across restarts.
      String order = ProcessHandle.current().pid() + "x" + number;
      boolean written = isWritten(producer, order);
      while (!written && hasErrors && fixed) {
        Thread.sleep(100);
        written = isWritten(producer, order);
      }
      if (written || hasErrors) {
        System.out.println("confirmed " + order);
      }
      Thread.sleep(10);
    }
  }

  private static void process(String key) {
    LockSupport.parkNanos(Duration.ofMillis(30).toNanos());
    System.out.println("processed " + key);
  }

  private static void consume(boolean autoCommit, String reset) {
    var consumer = subscribe(autoCommit, reset);
    var worker = Executors.newSingleThreadExecutor();
    while (true) {
      var records = consumer.poll(POLL);
      if (autoCommit) {
        records.forEach(record -> worker.execute(() -> process(record.key())));
      } else if (!records.isEmpty()) {
        records.forEach(record -> process(record.key()));
        consumer.commitSync();
      }
    }
  }

  private static void transform() {
    var producer = newProducer(fixed ? Map.of("transactional.id", "shop") : Map.of());
    if (fixed) {
      producer.initTransactions();
    }
    var consumer = subscribe(false, "earliest");
    while (true) {
      var records = consumer.poll(POLL);
      if (records.isEmpty()) {
        continue;
      }
      if (fixed) {
        producer.beginTransaction();
      }
      records.forEach(record -> producer.send(new ProducerRecord<>("invoices", record.key(), record.value())));
      producer.flush();
      if (fixed) {
        producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
        producer.commitTransaction();
      } else {
        consumer.commitSync();
      }
    }
  }
}
