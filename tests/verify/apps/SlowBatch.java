import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringDeserializer;

/** An indexer whose batch takes 4 s, which exceeds max.poll.interval.ms. It leaves the group, cannot commit, and starts over. */
public final class SlowBatch {
  private SlowBatch() {}

  public static void main(String[] arguments) throws InterruptedException {
    Service.finishOnSigterm();
    int batchSize = List.of(arguments).contains("--fixed") ? 10 : 100;
    Map<String, Object> settings = Service.settings("indexer");
    settings.put("group.id", "indexer");
    settings.put("auto.offset.reset", "earliest");
    settings.put("enable.auto.commit", false);
    settings.put("session.timeout.ms", 6000);
    settings.put("heartbeat.interval.ms", 500);
    settings.put("max.poll.interval.ms", 3000);
    settings.put("max.poll.records", batchSize);
    try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("orders"));
      List<ConsumerRecord<String, String>> batch = new ArrayList<>();
      while (Service.running()) {
        var records = consumer.poll(Duration.ofMillis(500));
        records.forEach(batch::add);
        if (batch.size() >= batchSize || (records.isEmpty() && !batch.isEmpty())) {
          index(consumer, batch);
          batch.clear();
        }
      }
    }
  }

  private static void index(KafkaConsumer<String, String> consumer, List<ConsumerRecord<String, String>> batch)
      throws InterruptedException {
    for (var order : batch) {
      Thread.sleep(40); // This stands for updating the index.
      System.out.println("processed " + order.key());
    }
    try {
      consumer.commitSync();
    } catch (KafkaException error) {
      System.err.println("The commit failed: " + error);
    }
  }
}
