package org.highwater.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Options and acts, on the real program. */
@Highwater(topics = "orders:2:3:min.insync.replicas=2", quick = true)
class ClusterTest {
  @Test
  @Highwater(brokers = 2, quick = true, settings = {"num.partitions=7", "broker.session.timeout.ms=3000"}, args = {"--control", "0"})
  void optionsReachTheCluster(Cluster cluster) throws IOException {
    String[] addresses = (cluster.bootstrapServers() + "," + cluster.control()).split(",");
    assertEquals(3, addresses.length);
    for (String address : addresses) new Socket(address.split(":")[0], Integer.parseInt(address.split(":")[1])).close();
    cluster.run("topic create plain");
    Expect.text("PartitionCount: 7", cluster.run("describe plain"));
  }

  @Test
  void createTopic(Cluster cluster) {
    cluster.createTopic("bills", 4, 2, "retention.ms=5000");
    Expect.text("PartitionCount: 4\tReplicationFactor: 2.*retention.ms=5000", cluster.run("describe bills"));
  }

  @Test
  void aKilledLeaderIsReplacedQuickly(Cluster cluster) {
    cluster.run("topic create bills assignment=1:2:3,2:3:1");
    cluster.killLeader("bills", 1);
    Expect.text("\n2 +- +killed", cluster.run("brokers"));
    cluster.run("settle limit=6s");
    Expect.text("Partition: 1\tLeader: 3", cluster.run("describe bills"));
  }

  @Test
  void anInjectedErrorIsCounted(Cluster cluster) {
    int rule = cluster.inject("Produce error=NOT_LEADER_OR_FOLLOWER count=2");
    cluster.run("producer start p topic=orders partition=0 count=1");
    cluster.waitFor("offset orders-0 1");
    assertEquals(2, cluster.hits(rule));
    cluster.uninject(rule);
    assertThrows(HighwaterException.Refused.class, () -> cluster.hits(rule));
  }

  @Test
  void findCommittedLeavesOutAbortedAndOpenTransactions(Cluster cluster) {
    cluster.run("produce orders-0 count=1 value='plain order'");
    int offset = 1;
    for (String end : List.of("commit", "abort", "open")) {
      cluster.run("producer start p-%s topic=orders partition=0 rate=0.001/s value='%<s order' transactional.id=%<s commit.every.ms=0".formatted(end));
      cluster.waitFor("offset orders-0 " + ++offset);
      if (end.equals("open")) break;
      cluster.run("producer " + end + " p-" + end);
      cluster.waitFor("offset orders-0 " + ++offset);
    }
    Expect.text("abort order", cluster.run("find order"));
    assertEquals(List.of("commit order", "plain order"), cluster.findCommitted(" order"));
    assertEquals(List.of(), cluster.findCommitted("no \"such\" order"));
  }

  @Test
  void aDuplicateFailsItsAssertion(Cluster cluster) {
    cluster.run("produce orders-0 count=1");
    cluster.assertNoDuplicates("produce1");
    cluster.inject("Produce error=REQUEST_TIMED_OUT count=1 when=after");
    cluster.run("produce orders-0 count=1 enable.idempotence=false");
    cluster.assertNoLoss("produce2");
    Expect.failure("(?s)'produce2' has 1 duplicated record:.*twice orders-0", () -> cluster.assertNoDuplicates("produce2"));
  }

  @Test
  void aLossFailsItsAssertion(Cluster cluster) {
    List.of("topic create t assignment=1:2", "settle", "freeze replica t-0 2", "produce t-0 count=3 acks=1", "kill broker 1", "settle")
        .forEach(cluster::run);
    Expect.failure("(?s)'produce1' has 3 lost records:.*lost t-0", () -> cluster.assertNoLoss("produce1"));
  }

  @Test
  void anUnknownProducerFailsBothAssertions(Cluster cluster) {
    Expect.failure("'no body' is not a producer", () -> cluster.assertNoLoss("no body"));
    Expect.failure("'no body' is not a producer", () -> cluster.assertNoDuplicates("no body"));
  }

  @Test
  void onlyAMeasuredZeroPasses() {
    Expect.text("unknown number", Cluster.problemIn("p: sent 1, duplicated unknown", "duplicated"));
    Expect.text("unknown number", Cluster.problemIn("p: sent 1, duplicated 0 or more", "duplicated"));
    Expect.text("unknown number", Cluster.problemIn("p: sent 1, duplicated 0", "lost"));
    Expect.text("2 lost", Cluster.problemIn("p: sent 2, acknowledged and then lost 0, sent and never acknowledged 2 (2 of them lost)", "lost"));
    Expect.text("no records", Cluster.problemIn("p: sent 0, duplicated 0", "duplicated"));
    Expect.text("not a producer", Cluster.problemIn("group g: processed once 1, processed twice 0, skipped 0", "lost"));
  }

  @Test
  void stopAndStart(Cluster cluster) {
    cluster.stopBroker(2);
    cluster.settle();
    Expect.text("\n2 +- +stopped", cluster.run("brokers"));
    cluster.startBroker(2);
    cluster.settle();
    Expect.text("\n2 +- +running", cluster.run("brokers"));
  }

  @Test
  void belowMinIsrAndBackUnderLoad(Cluster cluster) {
    cluster.run("producer start load topic=orders rate=100/s");
    cluster.dropBelowMinIsr("orders", 0);
    Expect.text("Partition: 0", cluster.run("describe orders under-min-isr"));
    cluster.bringBack();
    Expect.text("^healthy:", cluster.run("health"));
  }

  @Test
  void theClusterRunsOnAfterARefusal(Cluster cluster) {
    Expect.text("'stop broker 9': .*9", assertThrows(HighwaterException.Refused.class, () -> cluster.stopBroker(9)).getMessage());
    Expect.text("orders", cluster.run("topics"));
  }

  @Test
  void onlyOneCommandIsSent(Cluster cluster) {
    for (String line : List.of(" ", " # why", "topics\ntopics")) {
      assertThrows(IllegalArgumentException.class, () -> cluster.run(line));
    }
  }

  @Test
  void answersStayInStepAfterAnInterrupt(Cluster cluster) {
    Thread.currentThread().interrupt();
    Expect.error("interrupted", () -> cluster.run("advance 1s"));
    assertTrue(Thread.interrupted());
    Expect.text("orders", cluster.run("topics"));
  }

  @Test
  void eachThreadGetsItsOwnAnswers(Cluster cluster) {
    IntStream.range(0, 8).mapToObj(number -> CompletableFuture.runAsync(() -> {
      cluster.createTopic("t" + number, 1, 1);
      for (int i = 0; i < 20; i++) Expect.text("^Topic: t" + number, cluster.run("describe t" + number));
    }, work -> new Thread(work).start())).toList().forEach(CompletableFuture::join);
  }
}
