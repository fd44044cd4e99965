import java.util.HashMap;
import java.util.Map;

/** What the Java applications share. None of their bugs is in this file. */
final class Service {
  private static volatile boolean stopping;

  private Service() {}

  /** Makes SIGTERM wait for the calling thread, so that it can close its client. */
  static void finishOnSigterm() {
    Thread main = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      stopping = true;
      try {
        main.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }));
  }

  static boolean running() {
    return !stopping;
  }

  static Map<String, Object> settings(String clientId) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", System.getenv("KAFKA_BROKERS"));
    settings.put("client.id", clientId);
    return settings;
  }
}
