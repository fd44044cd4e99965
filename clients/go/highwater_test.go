package highwater

import (
	"errors"
	"fmt"
	"net"
	"regexp"
	"sync"
	"testing"
)

func want(t *testing.T, got any, pattern string) {
	t.Helper()
	if !regexp.MustCompile(pattern).MatchString(fmt.Sprint(got)) {
		t.Errorf("want %s, got:\n%v", pattern, got)
	}
}

func orders(t *testing.T) *Cluster {
	t.Parallel()
	return Start(t, Topic("orders:2:3:min.insync.replicas=2"), Quick())
}

func TestOptionsReachTheCluster(t *testing.T) {
	c := Start(t, Brokers(2), Set("num.partitions=5"), Set("num.partitions=7"), Args("--control", "0"))
	want(t, len(c.BootstrapServers), `^2$`)
	for _, address := range append(c.BootstrapServers, c.Control) {
		connection, err := net.Dial("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		connection.Close()
	}
	c.Run("topic create plain")
	want(t, c.Run("describe plain"), `PartitionCount: 7`)
}

func TestCreateTopic(t *testing.T) {
	c := orders(t)
	c.CreateTopic("bills", 4, 2, "retention.ms=5000")
	want(t, c.Run("describe bills"), `PartitionCount: 4\sReplicationFactor: 2.*retention.ms=5000`)
}

func TestAKilledLeaderIsReplacedQuickly(t *testing.T) {
	c := orders(t)
	c.Run("topic create bills assignment=1:2:3,2:3:1")
	c.KillLeader("bills", 1)
	want(t, c.Run("brokers"), `\n2 +- +killed`)
	c.Run("settle limit=6s")
	want(t, c.Run("describe bills"), `Partition: 1\sLeader: 3`)
}

func TestStopAndStart(t *testing.T) {
	c := orders(t)
	c.StopBroker(2)
	c.Settle()
	want(t, c.Run("brokers"), `\n2 +- +stopped`)
	c.StartBroker(2)
	c.Settle()
	want(t, c.Run("brokers"), `\n2 +- +running`)
}

func TestBelowMinISRAndBackUnderLoad(t *testing.T) {
	c := orders(t)
	c.Run("producer start load topic=orders rate=100/s")
	c.DropBelowMinISR("orders", 0)
	want(t, c.Run("describe orders under-min-isr"), `Partition: 0`)
	c.BringBack()
	want(t, c.Run("health"), `^healthy:`)
}

func TestTheClusterRunsOnAfterARefusal(t *testing.T) {
	c := orders(t)
	if _, err := c.Try("stop broker 9"); !errors.Is(err, ErrRefused) {
		t.Errorf("want a refusal, got %v", err)
	}
	want(t, c.Run("topics"), `orders`)
}

func TestOnlyOneCommandIsSent(t *testing.T) {
	c := orders(t)
	for _, line := range []string{" ", " # why", "topics\ntopics"} {
		_, err := c.Try(line)
		want(t, err, `not one command`)
	}
}

func TestEachGoroutineGetsItsOwnAnswers(t *testing.T) {
	c := orders(t)
	var all sync.WaitGroup
	for i := range 8 {
		all.Add(1)
		go func(name string) {
			defer all.Done()
			c.CreateTopic(name, 1, 1)
			for range 20 {
				want(t, c.Run("describe "+name), `^Topic: `+name)
			}
		}(fmt.Sprint("t", i))
	}
	all.Wait()
}

func TestAnInjectedErrorIsCounted(t *testing.T) {
	c := orders(t)
	rule := c.Inject("Produce error=NOT_LEADER_OR_FOLLOWER count=2")
	c.Run("producer start p topic=orders partition=0 count=1")
	c.Wait("offset orders-0 1")
	want(t, c.Hits(rule), `^2$`)
	c.Uninject(rule)
	want(t, c.Run("injections"), `no injection rules`)
}

func TestFindCommittedLeavesOutAbortedAndOpenTransactions(t *testing.T) {
	c := orders(t)
	c.Run(`produce orders-0 count=1 value="plain order"`)
	for i, end := range []string{"commit", "abort", "open"} {
		c.Run(fmt.Sprintf(`producer start p%d topic=orders partition=0 rate=0.001/s value="%s order" transactional.id=%[2]s commit.every.ms=0`, i, end))
		c.Wait(fmt.Sprint("offset orders-0 ", 2*i+2))
		if end != "open" {
			c.Run(fmt.Sprintf("producer %s p%d", end, i))
			c.Wait(fmt.Sprint("offset orders-0 ", 2*i+3))
		}
	}
	want(t, c.Run("find order"), `abort order`)
	want(t, c.FindCommitted(" order"), `^\[commit order plain order\]$`)
	want(t, c.FindCommitted(`no "such" order`), `^\[\]$`)
}
