package org.highwater.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts a cluster when it is first asked for, and prints its events if a test fails. */
final class HighwaterExtension implements ParameterResolver, AfterEachCallback {
  private static final Namespace NAMESPACE = Namespace.create(HighwaterExtension.class);
  private static final List<String> QUICK =
      List.of("broker.session.timeout.ms=2000", "broker.heartbeat.interval.ms=500", "group.initial.rebalance.delay.ms=0");

  /** The key in the store. It has the place, so that a test with its own annotation never gets the cluster of its class. */
  private record Wanted(String place, Highwater options) {}

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Cluster.class;
  }

  @Override
  public Cluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    // The store closes the server when its test or class ends.
    return new Cluster(context.getStore(NAMESPACE).computeIfAbsent(wanted(context), key -> start(key.options()), Server.class));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (context.getExecutionException().isEmpty()) return;
    String heading = "Highwater events of " + context.getDisplayName() + ":\n";
    try {
      Server server = context.getStore(NAMESPACE).get(wanted(context), Server.class);
      if (server != null) System.err.println(heading + server.ask("events"));
    } catch (HighwaterException error) {
      System.err.println(heading + error.getMessage());
    }
  }

  private static Wanted wanted(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getElement(), Highwater.class)
        .map(options -> new Wanted(context.getUniqueId(), options))
        .orElseGet(() -> wanted(context.getParent().orElseThrow()));
  }

  private static Server start(Highwater options) {
    List<String> args = new ArrayList<>(List.of("--brokers", String.valueOf(options.brokers())));
    for (String topic : options.topics()) args.addAll(List.of("--topic", topic));
    Map<String, String> byKey = new TreeMap<>(); // the program refuses a key that is given twice
    if (options.quick()) QUICK.forEach(setting -> byKey.put(setting.split("=", 2)[0], setting));
    for (String setting : options.settings()) byKey.put(setting.split("=", 2)[0], setting);
    for (String setting : byKey.values()) args.addAll(List.of("--set", setting));
    args.addAll(List.of(options.args()));
    return new Server(Server.findProgram(System.getenv()), args, options.timeoutSeconds());
  }
}
