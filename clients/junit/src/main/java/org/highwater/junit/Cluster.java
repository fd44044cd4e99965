package org.highwater.junit;

import java.util.Arrays;
import java.util.List;

/** A running cluster, as {@link Highwater} gives it to a test. Several threads may use it. */
public final class Cluster {
  private final Server server;

  Cluster(Server server) {
    this.server = server;
  }

  /** The value for a client's {@code bootstrap.servers}. */
  public String bootstrapServers() {
    return server.ready("bootstrap_servers");
  }

  /** host:port for {@code highwater ctl} with {@code args = {"--control", "0"}}, else null. */
  public String control() {
    return server.ready("control");
  }

  public long pid() {
    return Long.parseLong(server.ready("pid"));
  }

  /** Carries out one line of the scenario language and returns its output, or throws {@link HighwaterException.Refused}. */
  public String run(String line) {
    return server.ask(line);
  }

  /** Settings are key=value each. */
  public void createTopic(String name, int partitions, int replication, String... settings) {
    run("topic create " + name + " partitions=" + partitions + " replication=" + replication + " " + String.join(" ", settings));
  }

  /** Returns at once: clients meet a dead leader until the cluster notices. */
  public void killLeader(String topic, int partition) {
    run("kill leader " + topic + "-" + partition);
  }

  /** Begins a controlled shutdown. */
  public void stopBroker(int id) {
    run("stop broker " + id);
  }

  /** Starts a stopped or killed broker, on its old port. */
  public void startBroker(int id) {
    run("start broker " + id);
  }

  /** Stops followers and waits for it: from then on the partition refuses writes with acks=all. */
  public void dropBelowMinIsr(String topic, int partition) {
    run("drop-below-min-isr " + topic + "-" + partition);
    server.waitWhile("brokers", "shutting down");
  }

  /** Starts, resumes and heals everything, and waits until the cluster is healthy. */
  public void bringBack() {
    run("bring-back");
    server.waitWhile("health", "unhealthy:");
  }

  /** Waits until the cluster is at rest: deaths noticed, leaders elected, followers caught up. */
  public void settle() {
    run("settle");
  }

  /** Adds a rule, such as "Produce error=NOT_LEADER_OR_FOLLOWER count=3", and returns its number. */
  public int inject(String rule) {
    return Integer.parseInt(run("inject " + rule).split("[ .]")[2]);
  }

  /** Returns how many requests the rule has affected. */
  public long hits(int rule) {
    return Long.parseLong(run("wait injection " + rule + " hits=0").split(" ")[3]);
  }

  public void uninject(int rule) {
    run("uninject " + rule);
  }

  /** Blocks until a state such as "injection 1", "group g" or "leader orders-0" is reached. A timeout throws Refused. */
  public void waitFor(String state) {
    run("wait " + state);
  }

  /** Returns the values of the records that {@code find} lists, without those of aborted and open transactions. */
  public List<String> findCommitted(String text) {
    // Quotes within strings are escaped, so this splits only where a record begins.
    return Arrays.stream(server.request("find " + quoted(text)).split("\\{\"partition\":"))
        .skip(1)
        .filter(record -> Json.field(record, "transaction") == null || Json.field(record, "transaction").equals("committed"))
        .map(record -> Json.field(record, "value"))
        .toList();
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
