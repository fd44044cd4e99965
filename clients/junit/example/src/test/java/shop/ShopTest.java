package shop;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.highwater.junit.Cluster;
import org.highwater.junit.Highwater;
import org.junit.jupiter.api.Test;

@Highwater(topics = "orders:1:3:min.insync.replicas=2", quick = true)
class ShopTest {
  @Test
  void ordersSurviveTheLeader(Cluster cluster) throws InterruptedException {
    try (Shop shop = new Shop(cluster.bootstrapServers())) {
      assertTrue(shop.place("order-1"));

      cluster.killLeader("orders", 0);

      assertTrue(shop.place("order-2"));
      assertStored(cluster, "order-1");
      assertStored(cluster, "order-2");
    }
  }

  @Test
  void noOrderIsLostBelowMinIsr(Cluster cluster) throws InterruptedException {
    try (Shop shop = new Shop(cluster.bootstrapServers())) {
      assertTrue(shop.place("order-1"));

      cluster.dropBelowMinIsr("orders", 0);

      boolean confirmed = shop.place("order-2");
      cluster.bringBack();
      if (!confirmed) assertTrue(shop.place("order-2")); // the customer tries again
      assertStored(cluster, "order-2");
    }
  }

  private static void assertStored(Cluster cluster, String order) {
    assertTrue(cluster.findCommitted(order).contains(order), order + " was confirmed, but is not in Kafka");
  }
}
