import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

/** Records how Kafka's Java consumer behaves when one poll's records take longer than max.poll.interval.ms. */
public class SlowConsumer {
  static final TopicPartition JOBS = new TopicPartition("jobs", 0);

  public static void main(String[] args) throws Exception {
    Map<String, Object> base = Map.of("bootstrap.servers", args[0]);
    try (Admin admin = Admin.create(base)) {
      admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 1))).all().get();
      try (var producer = new KafkaProducer<>(base, new StringSerializer(), new StringSerializer())) {
        for (int i = 0; i < 10; i++) producer.send(new ProducerRecord<>("jobs", "" + i)).get();
      }
      String[][] runs = {
        {"big-auto", "auto", "3", "max.poll.records=10"},
        {"big-after", "after", "3", "max.poll.records=10"},
        {"big-before", "before", "1", "max.poll.records=10"},
        {"small-after", "after", "5", "max.poll.records=2"},
        {"big-kip848", "after", "3", "max.poll.records=10", "group.protocol=consumer"},
        {"big-kip848-auto", "auto", "3", "max.poll.records=10", "group.protocol=consumer"},
        {"big-static", "after", "3", "max.poll.records=10", "group.instance.id=one"},
        {"big-static-kip848", "after", "3", "max.poll.records=10", "group.instance.id=one", "group.protocol=consumer"}};
      List<Thread> threads = new ArrayList<>();
      StringBuffer[] outputs = new StringBuffer[runs.length];
      for (int i = 0; i < runs.length; i++) {
        String[] run = runs[i];
        StringBuffer out = outputs[i] = new StringBuffer();
        threads.add(new Thread(() -> consume(base, admin, run, out)));
        threads.get(i).start();
      }
      for (Thread thread : threads) thread.join();
      for (StringBuffer out : outputs) System.out.println(out);
    }
  }

  static void consume(Map<String, Object> base, Admin admin, String[] run, StringBuffer out) {
    String group = run[0], commit = run[1];
    Map<String, Object> config = new HashMap<>(base);
    config.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest", "max.poll.interval.ms", "6000",
        "enable.auto.commit", "" + commit.equals("auto")));
    List<String> settings = Arrays.asList(run).subList(3, run.length);
    for (String setting : settings) config.put(setting.split("=")[0], setting.split("=")[1]);
    out.append("group " + group + ": commit=" + commit + " " + String.join(" ", settings) + "\n");
    try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of("jobs"));
      long end = System.currentTimeMillis() + 100_000;
      for (int round = 0; round < Integer.parseInt(run[2]) && System.currentTimeMillis() < end; ) {
        List<ConsumerRecord<String, String>> records = consumer.poll(Duration.ofSeconds(1)).records(JOBS);
        if (records.isEmpty()) continue;
        round++;
        out.append("  generation " + consumer.groupMetadata().generationId() + ", offsets " + records.get(0).offset() + "-"
            + records.get(records.size() - 1).offset());
        if (commit.equals("before")) out.append(", commit: " + commit(consumer));
        Thread.sleep(1000L * records.size());
        ConsumerGroupDescription described = admin.describeConsumerGroups(List.of(group)).all().get().get(group);
        out.append(", after the work: " + described.groupState() + " with " + described.members().size() + " members");
        if (commit.equals("after")) out.append(", commit: " + commit(consumer));
        OffsetAndMetadata committed = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().get(JOBS);
        out.append(", committed offset " + (committed == null ? "none" : committed.offset()) + "\n");
      }
    } catch (Exception e) {
      out.append("  failed: " + e + "\n");
    }
  }

  static String commit(Consumer<String, String> consumer) {
    try {
      consumer.commitSync();
      return "ok";
    } catch (RuntimeException e) {
      return e.getClass().getSimpleName() + " (" + e.getMessage() + ")";
    }
  }
}
