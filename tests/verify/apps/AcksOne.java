import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** A checkout service. With acks=1, the leader acknowledges orders that its followers do not have yet. */
public final class AcksOne {
  private AcksOne() {}

  public static void main(String[] arguments) throws InterruptedException {
    Service.finishOnSigterm();
    Map<String, Object> settings = Service.settings("checkout");
    settings.put("acks", List.of(arguments).contains("--fixed") ? "all" : "1");
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (int number = 1; Service.running(); number++) {
        // The process id keeps the IDs unique across restarts.
        String order = ProcessHandle.current().pid() + "x" + number;
        producer.send(new ProducerRecord<>("orders", order, "order " + order), (metadata, error) -> {
          if (error == null) {
            System.out.println("confirmed " + order);
          } else {
            System.err.println(order + " was not written: " + error);
          }
        });
        Thread.sleep(12);
      }
    }
  }
}
