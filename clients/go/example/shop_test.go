package shop

import (
	"slices"
	"testing"

	"highwater"
)

func TestOrdersSurviveTheLeader(t *testing.T) {
	cluster, shop := open(t)
	mustPlace(t, shop, "order-1")

	cluster.KillLeader("orders", 0)

	mustPlace(t, shop, "order-2")
	wantStored(t, cluster, "order-1")
	wantStored(t, cluster, "order-2")
}

func TestNoOrderIsLostBelowMinISR(t *testing.T) {
	cluster, shop := open(t)
	mustPlace(t, shop, "order-1")

	cluster.DropBelowMinISR("orders", 0)

	confirmed := shop.Place("order-2")
	cluster.BringBack()
	if !confirmed { // the customer tries again
		mustPlace(t, shop, "order-2")
	}
	wantStored(t, cluster, "order-2")
}

func open(t *testing.T) (*highwater.Cluster, *Shop) {
	t.Parallel()
	cluster := highwater.Start(t, highwater.Topic("orders:1:3:min.insync.replicas=2"), highwater.Quick())
	shop := Open(cluster.BootstrapServers)
	t.Cleanup(func() { shop.Close() })
	return cluster, shop
}

func mustPlace(t *testing.T, shop *Shop, order string) {
	t.Helper()
	if !shop.Place(order) {
		t.Fatalf("%s was not taken", order)
	}
}

func wantStored(t *testing.T, cluster *highwater.Cluster, order string) {
	t.Helper()
	if !slices.Contains(cluster.FindCommitted(order), order) {
		t.Errorf("%s was confirmed, but is not in Kafka", order)
	}
}
