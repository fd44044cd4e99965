// Consumers that change group.protocol one by one while records come, from classic to consumer and back: Rolling BOOTSTRAP GROUP TOPIC [ASSIGNOR].
// After each step it prints the type of the group and who has how many partitions; at the end whether every record was read.
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.stream.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;

public class Rolling {
  static final int MEMBERS = 3;
  static String bootstrap, group, topic, assignor;
  static final Map<String, AtomicInteger> read = new ConcurrentHashMap<>();

  /// A consumer in a thread of its own, which commits what it has read.
  static class Member extends Thread {
    final String protocol;
    final AtomicBoolean end = new AtomicBoolean();
    volatile Set<TopicPartition> has = Set.of();
    volatile String failed;

    Member(String protocol) {
      this.protocol = protocol;
      start();
    }

    public void run() {
      Properties p = new Properties();
      p.put("bootstrap.servers", bootstrap);
      p.put("group.id", group);
      p.put("group.protocol", protocol);
      if (protocol.equals("classic")) {
        p.put("partition.assignment.strategy", "org.apache.kafka.clients.consumer." + assignor);
        p.put("heartbeat.interval.ms", "500");
      }
      p.put("auto.offset.reset", "earliest");
      p.put("enable.auto.commit", "false");
      p.put("key.deserializer", StringDeserializer.class);
      p.put("value.deserializer", StringDeserializer.class);
      try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(p)) {
        consumer.subscribe(List.of(topic));
        while (!end.get()) {
          for (var record : consumer.poll(Duration.ofMillis(100))) read.computeIfAbsent(record.value(), v -> new AtomicInteger()).incrementAndGet();
          has = consumer.assignment();
          try {
            consumer.commitSync();
          } catch (CommitFailedException | org.apache.kafka.common.errors.RebalanceInProgressException e) {
            // Others read it again.
          }
        }
      } catch (Exception e) {
        failed = e.toString();
        System.out.println("failed " + e);
      }
      has = Set.of();
    }
  }

  static void settle(Admin admin, List<Member> members, int partitions, String step) throws Exception {
    long until = System.nanoTime() + 90_000_000_000L;
    int calm = 0;
    while (calm < 5) {
      if (System.nanoTime() > until) {
        System.out.println("never settled: " + step + " " + members.stream().map(m -> m.protocol + " " + m.has).collect(Collectors.joining("; ")));
        System.exit(1);
      }
      Thread.sleep(200);
      Set<TopicPartition> all = new HashSet<>();
      int sum = 0, idle = 0;
      for (Member m : members) {
        all.addAll(m.has);
        sum += m.has.size();
        idle += m.has.isEmpty() ? 1 : 0;
      }
      calm = sum == partitions && all.size() == partitions && idle == 0 ? calm + 1 : 0;
    }
    String type = admin.listGroups().all().get().stream().filter(g -> g.groupId().equals(group)).map(g -> g.type().map(Object::toString).orElse("?")).findFirst().orElse("none");
    String shares = members.stream().map(m -> m.protocol + ":" + m.has.size()).sorted().collect(Collectors.joining(" "));
    System.out.println(step + ": " + type + " group, " + shares);
  }

  public static void main(String[] a) throws Exception {
    bootstrap = a[0];
    group = a[1];
    topic = a[2];
    assignor = a.length > 3 ? a[3] : "CooperativeStickyAssignor";
    Properties p = new Properties();
    p.put("bootstrap.servers", bootstrap);
    p.put("key.serializer", StringSerializer.class);
    p.put("value.serializer", StringSerializer.class);
    AtomicInteger sent = new AtomicInteger();
    AtomicBoolean enough = new AtomicBoolean();
    Thread sender = new Thread(() -> {
      try (KafkaProducer<String, String> producer = new KafkaProducer<>(p)) {
        while (!enough.get()) {
          producer.send(new ProducerRecord<>(topic, "k" + sent.get(), "v" + sent.getAndIncrement()));
          Thread.sleep(5);
        }
      } catch (InterruptedException e) {
        System.out.println("failed " + e);
      }
    });
    sender.start();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
      int partitions = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().size();
      List<Member> members = new ArrayList<>();
      for (int i = 0; i < MEMBERS; ++i) members.add(new Member("classic"));
      settle(admin, members, partitions, "begin");
      for (String protocol : new String[] {"consumer", "classic"})
        for (int i = 0; i < MEMBERS; ++i) {
          members.get(i).end.set(true);
          members.get(i).join();
          members.set(i, new Member(protocol));
          settle(admin, members, partitions, "member " + (i + 1) + " to " + protocol);
        }
      enough.set(true);
      sender.join();
      for (int i = 0; i < 300 && read.size() < sent.get(); ++i) Thread.sleep(100);
      for (Member m : members) m.end.set(true);
      for (Member m : members) m.join();
    }
    long twice = read.values().stream().filter(n -> n.get() > 1).count();
    System.out.println((read.size() == sent.get() ? "all records were read" : "read " + read.size() + " of " + sent.get()) + ", " + (twice == 0 ? "none" : twice + "") + " twice");
    System.exit(0);
  }
}
