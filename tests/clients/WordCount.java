// A Kafka Streams application with a repartition and a changelog topic, and what it takes to see that it counts right:
//   run BOOTSTRAP APPLICATION FOLDER GUARANTEE THREADS   counts the words of topic `lines` into topic `counts`, until its input ends
//   send BOOTSTRAP FIRST COUNT                           COUNT lines of three words each; a line fails the program if it cannot be sent
//   counts BOOTSTRAP                                     the newest count of each word, committed ones only: "apple 12"
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;

public class WordCount {
  static final String[] WORDS = {"apple", "pear", "plum", "fig", "quince", "cherry", "lemon"};

  static void run(String[] a) throws Exception {
    Properties p = new Properties();
    p.put("bootstrap.servers", a[1]);
    p.put("application.id", a[2]);
    p.put("state.dir", a[3]);
    p.put("processing.guarantee", a[4]);
    p.put("num.stream.threads", a[5]);
    p.put("group.protocol", "streams");
    p.put("commit.interval.ms", "200");
    p.put("replication.factor", "3");
    p.put("default.key.serde", Serdes.StringSerde.class);
    p.put("default.value.serde", Serdes.StringSerde.class);
    p.put("consumer.auto.offset.reset", "earliest");
    for (int i = 6; i < a.length; ++i) p.put(a[i].substring(0, a[i].indexOf('=')), a[i].substring(a[i].indexOf('=') + 1));
    StreamsBuilder builder = new StreamsBuilder();
    builder.<String, String>stream("lines").flatMapValues(line -> Arrays.asList(line.split(" "))).groupBy((key, word) -> word)
        .count(Materialized.as("counted")).toStream().mapValues(n -> Long.toString(n)).to("counts");
    KafkaStreams streams = new KafkaStreams(builder.build(), p);
    streams.setStateListener((now, before) -> System.out.println("state " + now));
    streams.setUncaughtExceptionHandler(e -> {
      System.out.println("failed " + e);
      return org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.REPLACE_THREAD;
    });
    streams.start();
    while (System.in.read() >= 0) {}
    System.out.println("closed " + streams.close(Duration.ofSeconds(30)));
    System.exit(0);
  }

  static void send(String[] a) throws Exception {
    Properties p = new Properties();
    p.put("bootstrap.servers", a[1]);
    p.put("delivery.timeout.ms", "120000");
    p.put("key.serializer", StringSerializer.class);
    p.put("value.serializer", StringSerializer.class);
    int first = Integer.parseInt(a[2]), count = Integer.parseInt(a[3]);
    try (KafkaProducer<String, String> producer = new KafkaProducer<>(p)) {
      List<java.util.concurrent.Future<RecordMetadata>> sent = new ArrayList<>();
      for (int i = first; i < first + count; ++i) {
        String line = WORDS[i % 7] + " " + WORDS[i * 3 % 7] + " " + WORDS[i * 5 % 7 / 2];
        sent.add(producer.send(new ProducerRecord<>("lines", "k" + i, line)));
      }
      for (var one : sent) one.get();
    }
    System.out.println("sent " + count);
  }

  static void counts(String[] a) {
    Properties p = new Properties();
    p.put("bootstrap.servers", a[1]);
    p.put("isolation.level", "read_committed");
    p.put("key.deserializer", StringDeserializer.class);
    p.put("value.deserializer", StringDeserializer.class);
    Map<String, String> newest = new TreeMap<>();
    try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(p)) {
      List<TopicPartition> all = new ArrayList<>();
      for (var part : consumer.partitionsFor("counts")) all.add(new TopicPartition("counts", part.partition()));
      consumer.assign(all);
      consumer.seekToBeginning(all);
      Map<TopicPartition, Long> ends = consumer.endOffsets(all);
      while (ends.entrySet().stream().anyMatch(e -> consumer.position(e.getKey()) < e.getValue()))
        for (var record : consumer.poll(Duration.ofMillis(200))) newest.put(record.key(), record.value());
    }
    newest.forEach((word, n) -> System.out.println(word + " " + n));
  }

  public static void main(String[] a) throws Exception {
    if (a[0].equals("run")) run(a);
    else if (a[0].equals("send")) send(a);
    else counts(a);
  }
}
