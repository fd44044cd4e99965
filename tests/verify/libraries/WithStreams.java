import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.ErrorHandlerContext;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;

/** The planted bugs in Kafka Streams. Usage: WithStreams BUG [--fixed] */
public final class WithStreams {
  private WithStreams() {}

  /** Drops a record that could not be written. */
  public static final class Resume implements ProductionExceptionHandler {
    @Override
    public Response handleError(ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception error) {
      return Response.resume();
    }

    @Override
    public void configure(Map<String, ?> settings) {}
  }

  public static void main(String[] arguments) {
    String bug = arguments[0];
    boolean fixed = List.of(arguments).contains("--fixed");
    Properties settings = new Properties();
    settings.put("bootstrap.servers", System.getenv("KAFKA_BROKERS"));
    settings.put("application.id", "shop");
    settings.put("commit.interval.ms", 500);
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    switch (bug) {
      case "acks_one" -> settings.put("acks", fixed ? "all" : "1");
      case "no_idempotence" -> settings.put("enable.idempotence", fixed);
      case "ignored_errors" -> {
        // Both settings must go. When the producer gives up, Kafka Streams 4.4 loses records even with the default handler.
        if (!fixed) {
          settings.put("producer.retries", 0);
          settings.put("production.exception.handler", Resume.class);
        }
      }
      case "starts_at_latest" -> settings.put("auto.offset.reset", fixed ? "earliest" : "latest");
      case "slow_batch" -> settings.putAll(Map.of("max.poll.interval.ms", fixed ? 30000 : 3000, "heartbeat.interval.ms", 500));
      case "no_transactions" -> settings.put("processing.guarantee", fixed ? "exactly_once_v2" : "at_least_once");
      default -> throw new IllegalArgumentException("Unknown bug " + bug);
    }
    StreamsBuilder builder = new StreamsBuilder();
    var orders = builder.<String, String>stream("orders");
    if (bug.equals("starts_at_latest") || bug.equals("slow_batch")) {
      orders.foreach((key, value) -> {
        // Kafka Streams polls between records when time runs short, so only a single slow record exceeds the interval.
        boolean slow = bug.equals("slow_batch") && key.equals("1");
        LockSupport.parkNanos(Duration.ofMillis(slow ? 5000 : 10).toNanos());
        System.out.println("processed " + key);
      });
    } else {
      // Each invoice has the id of its order, so the check needs no printed lines.
      orders.to("invoices");
    }
    new KafkaStreams(builder.build(), settings).start();
  }
}
