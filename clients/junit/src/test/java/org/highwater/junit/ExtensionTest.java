package org.highwater.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;

/** What a user of JUnit sees. Maven does not run the nested classes by itself. */
class ExtensionTest {
  private static final Set<Long> PIDS = new HashSet<>();

  @Highwater(topics = "orders:1:1")
  static class RedAndGreen {
    @BeforeEach
    void before(Cluster cluster) {
      PIDS.add(cluster.pid());
    }

    @Test
    void red() {
      fail();
    }

    @Test
    void green(Cluster cluster) {
      PIDS.add(cluster.pid());
    }
  }

  @Highwater
  static class Shared {
    @BeforeAll
    static void before(Cluster cluster) {
      PIDS.add(cluster.pid());
    }

    @RepeatedTest(2)
    void shares(Cluster cluster) {
      cluster.settle();
      PIDS.add(cluster.pid());
    }

    @Test
    @Highwater
    void hasItsOwn(Cluster cluster) {
      PIDS.add(cluster.pid());
    }
  }

  /** What the tests print. Their processes must be gone by then. */
  private static String run(Class<?> tests, int passed, int failed) {
    PIDS.clear();
    PrintStream before = System.err;
    var printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed));
    try {
      EngineTestKit.engine("junit-jupiter").selectors(selectClass(tests)).execute().testEvents()
          .assertStatistics(counts -> counts.succeeded(passed).failed(failed));
    } finally {
      System.setErr(before);
    }
    PIDS.forEach(Expect::gone);
    return printed.toString();
  }

  @Test
  void eventsArePrintedOfFailedTestsOnly() {
    String printed = run(RedAndGreen.class, 1, 1);
    Expect.text("(?s)Highwater events of red.*orders", printed);
    assertFalse(printed.contains("green"), printed);
  }

  @Test
  void eachTestHasOneClusterOfItsOwn() {
    run(RedAndGreen.class, 1, 1);
    assertEquals(2, PIDS.size());
  }

  @Test
  void theClusterOfBeforeAllIsShared() {
    run(Shared.class, 3, 0);
    assertEquals(2, PIDS.size());
  }
}
