// KafkaShareConsumer (KIP-932) put through its paces: ShareClient BOOTSTRAP CASE. Ends with 0 where all was as it should be.
// `broken` prints "ready" when a broker may be killed.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;

public class ShareClient {
  static String bootstrap;

  static Map<String, Object> settings(String... more) {
    Map<String, Object> out = new HashMap<>();
    out.put("bootstrap.servers", bootstrap);
    for (int i = 0; i < more.length; i += 2) out.put(more[i], more[i + 1]);
    return out;
  }

  static KafkaShareConsumer<String, String> member(String group, String topic, String... more) {
    Map<String, Object> settings = settings(more);
    settings.put("group.id", group);
    KafkaShareConsumer<String, String> out = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    out.subscribe(List.of(topic));
    return out;
  }

  static void check(boolean good, String what) {
    if (!good) throw new AssertionError(what);
  }

  /** A topic of one partition that the group reads from its beginning. */
  static void prepare(String group, String topic) throws Exception {
    try (Admin admin = Admin.create(settings())) {
      admin.createTopics(Set.of(new NewTopic(topic, 1, (short) 3))).all().get(20, TimeUnit.SECONDS);
      ConfigResource resource = new ConfigResource(ConfigResource.Type.GROUP, group);
      AlterConfigOp earliest = new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
      admin.incrementalAlterConfigs(Map.of(resource, List.of(earliest))).all().get(20, TimeUnit.SECONDS);
    }
  }

  static void send(String topic, int first, int count) throws Exception {
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer())) {
      for (int i = first; i < first + count; ++i) producer.send(new ProducerRecord<>(topic, String.valueOf(i))).get(40, TimeUnit.SECONDS);
    }
  }

  /** Each record is accepted, released once, or rejected. */
  static void answers() throws Exception {
    prepare("answers", "answers");
    send("answers", 0, 9);
    Map<Long, List<Integer>> deliveries = new TreeMap<>();
    try (KafkaShareConsumer<String, String> member = member("answers", "answers", "share.acknowledgement.mode", "explicit")) {
      long until = System.currentTimeMillis() + 40000, quiet = 0;
      while (System.currentTimeMillis() < until && quiet < 5) {
        ConsumerRecords<String, String> got = member.poll(Duration.ofMillis(300));
        for (ConsumerRecord<String, String> r : got) {
          int times = r.deliveryCount().get();
          deliveries.computeIfAbsent(r.offset(), o -> new ArrayList<>()).add(times);
          member.acknowledge(r, r.offset() % 3 == 0 ? AcknowledgeType.ACCEPT : r.offset() % 3 == 1 && times == 1 ? AcknowledgeType.RELEASE
              : r.offset() % 3 == 1 ? AcknowledgeType.ACCEPT : AcknowledgeType.REJECT);
        }
        for (Optional<?> error : member.commitSync().values()) check(error.isEmpty(), "an answer was refused: " + error);
        quiet = got.isEmpty() && deliveries.size() == 9 ? quiet + 1 : 0;
      }
    }
    Map<Long, List<Integer>> wanted = new TreeMap<>();
    for (long o = 0; o < 9; ++o) wanted.put(o, o % 3 == 1 ? List.of(1, 2) : List.of(1));
    check(deliveries.equals(wanted), "deliveries: " + deliveries);
  }

  /** Reads until `all` has so many values, or time is up. */
  static Callable<Integer> reader(String group, String topic, Map<String, Integer> all, int wanted) {
    return () -> {
      int own = 0;
      try (KafkaShareConsumer<String, String> member = member(group, topic, "max.poll.records", "10")) {
        long until = System.currentTimeMillis() + 90000;
        while (all.size() < wanted && System.currentTimeMillis() < until) {
          for (ConsumerRecord<String, String> r : member.poll(Duration.ofMillis(200))) {
            all.merge(r.value(), 1, Integer::sum);
            ++own;
          }
          Thread.sleep(20);
        }
        member.commitSync();
      }
      return own;
    };
  }

  /** Two members have records of the one partition, none of them the same. */
  static void both() throws Exception {
    prepare("both", "both");
    Map<String, Integer> all = new ConcurrentHashMap<>();
    ExecutorService threads = Executors.newFixedThreadPool(2);
    List<Future<Integer>> members = List.of(threads.submit(reader("both", "both", all, 600)), threads.submit(reader("both", "both", all, 600)));
    send("both", 0, 600);
    for (Future<Integer> member : members) check(member.get() > 0, "a member got nothing");
    threads.shutdown();
    check(all.size() == 600, all.size() + " records came");
    check(all.values().stream().allMatch(n -> n == 1), "records came twice");
  }

  /** A broker dies in the middle: each record comes all the same, perhaps more than once. */
  static void broken() throws Exception {
    prepare("broken", "broken");
    Map<String, Integer> all = new ConcurrentHashMap<>();
    ExecutorService threads = Executors.newFixedThreadPool(2);
    List<Future<Integer>> members = List.of(threads.submit(reader("broken", "broken", all, 600)), threads.submit(reader("broken", "broken", all, 600)));
    send("broken", 0, 200);
    while (all.size() < 100) Thread.sleep(20);
    System.out.println("ready");
    for (int i = 200; i < 600; i += 20) {
      send("broken", i, 20);
      Thread.sleep(100);
    }
    int deliveries = 0;
    for (Future<Integer> member : members) deliveries += member.get();
    threads.shutdown();
    check(all.size() == 600, all.size() + " records came, by " + deliveries + " deliveries");
  }

  public static void main(String[] words) throws Exception {
    bootstrap = words[0];
    switch (words[1]) {
      case "answers" -> answers();
      case "both" -> both();
      case "broken" -> broken();
      default -> throw new IllegalArgumentException(words[1]);
    }
    System.exit(0);
  }
}
