package org.highwater.junit;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A running cluster, as {@link Highwater} gives it to a test. Several threads may use it. */
public final class Cluster {
  // A count that is not a plain number is unknown, and must never pass for 0.
  private static final String LOST = ", acknowledged and then lost (\\d+)(?:,|$)";
  private static final String LOST_WITH_ACKS_0 = ", sent and never acknowledged \\d+ \\((\\d+) of them lost\\)";
  private static final String DUPLICATED = ", duplicated (\\d+)(?:,|$)";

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

  /** Fails if a record of this client.id was acknowledged, or sent with acks=0, and is not in the log. */
  public void assertNoLoss(String producer) {
    assertNone(producer, "lost");
  }

  /** Fails if a retry of this client.id stored a record again. */
  public void assertNoDuplicates(String producer) {
    assertNone(producer, "duplicated");
  }

  private void assertNone(String producer, String what) {
    String report;
    try {
      report = run("ledger " + quoted(producer));
    } catch (HighwaterException.Refused refusal) {
      throw new AssertionError("'" + producer + "' is not a producer. Use the client.id of one of these:\n" + run("ledger"), refusal);
    }
    String problem = problemIn(report, what);
    if (problem != null) throw new AssertionError("'" + producer + "' " + problem + ":\n" + report);
  }

  /** Returns why the output of {@code ledger} does not show that no record was lost or duplicated, or null if it does. */
  static String problemIn(String report, String what) {
    List<String> lines = Pattern.compile("(?md)^\\S.*?(: sent .*)").matcher(report).results().map(line -> line.group(1)).toList();
    if (lines.isEmpty()) return "is not a producer";
    if (lines.stream().allMatch(line -> line.startsWith(": sent 0,"))) return "has sent no records";
    long total = 0;
    for (String line : lines) {
      List<String> patterns = List.of(DUPLICATED);
      if (what.equals("lost")) patterns = line.contains(", sent and never acknowledged ") ? List.of(LOST, LOST_WITH_ACKS_0) : List.of(LOST);
      for (String pattern : patterns) {
        Matcher count = Pattern.compile(pattern).matcher(line);
        if (!count.find()) return "has an unknown number of " + what + " records";
        total += Long.parseLong(count.group(1));
      }
    }
    return total == 0 ? null : "has " + total + " " + what + (total == 1 ? " record" : " records");
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
