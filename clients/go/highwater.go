// Package highwater gives a test a Kafka cluster of its own, whose brokers the test can break.
package highwater

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"
)

type config struct {
	args     []string
	settings map[string]string // by key, since the program refuses one that is given twice
	timeout  time.Duration
}

// An Option describes the cluster that Start makes.
type Option func(*config)

// Args passes more options to `highwater serve`.
func Args(args ...string) Option { return func(c *config) { c.args = append(c.args, args...) } }

// Brokers sets their number, 3 by default. Their ids are 1, 2, ...
func Brokers(n int) Option { return Args("--brokers", strconv.Itoa(n)) }

// Topic adds a topic: NAME:PARTITIONS:REPLICAS[:key=value,...].
func Topic(topic string) Option { return Args("--topic", topic) }

// Set gives every broker these settings, each as key=value. The last value of a key counts.
func Set(settings ...string) Option {
	return func(c *config) {
		for _, setting := range settings {
			key, _, _ := strings.Cut(setting, "=")
			c.settings[key] = setting
		}
	}
}

// Quick has a dead broker noticed after 2 s instead of 9, and groups formed at once.
func Quick() Option {
	return Set("broker.session.timeout.ms=2000", "broker.heartbeat.interval.ms=500", "group.initial.rebalance.delay.ms=0")
}

// Timeout is how long the start or an answer may take, 90 s by default. Then the program is killed.
func Timeout(d time.Duration) Option { return func(c *config) { c.timeout = d } }

// A Cluster runs until its test ends. Several goroutines may use it: that is why an act that fails
// reports with t.Error, and not with t.Fatal, which only the test's own goroutine may call.
type Cluster struct {
	BootstrapServers []string // host:port of each broker
	Control          string   // host:port for `highwater ctl`, with Args("--control", "0")
	PID              int

	t      testing.TB
	server *server
}

// Start returns a cluster that clients may connect to, or ends the test.
// If the test fails, the cluster's events go to its log.
func Start(t testing.TB, options ...Option) *Cluster {
	t.Helper()
	c := config{settings: map[string]string{}, timeout: 90 * time.Second}
	for _, option := range options {
		option(&c)
	}
	for _, setting := range c.settings {
		c.args = append(c.args, "--set", setting)
	}
	s, ready, err := startServer(c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		t.Helper()
		if t.Failed() {
			events, err := s.ask("events")
			if err != nil {
				events = err.Error()
			}
			t.Log("Highwater events:\n" + events)
		}
		if err := s.close(); err != nil {
			t.Error(err)
		}
	})
	return &Cluster{BootstrapServers: strings.Split(ready.Bootstrap, ","), Control: ready.Control, PID: ready.PID, t: t, server: s}
}

// Try carries out one line of the scenario language and returns its output. A refusal wraps ErrRefused.
func (c *Cluster) Try(line string) (string, error) { return c.server.ask(line) }

// Run is Try, but an error fails the test.
func (c *Cluster) Run(line string) string {
	c.t.Helper()
	output, err := c.Try(line)
	if err != nil {
		c.t.Error(err)
	}
	return output
}

// CreateTopic makes a topic; its settings are key=value each.
func (c *Cluster) CreateTopic(name string, partitions, replication int, settings ...string) {
	c.t.Helper()
	c.Run(fmt.Sprintf("topic create %s partitions=%d replication=%d %s", name, partitions, replication, strings.Join(settings, " ")))
}

// KillLeader returns at once: clients meet a dead leader until the cluster notices.
func (c *Cluster) KillLeader(topic string, partition int) {
	c.t.Helper()
	c.Run(fmt.Sprintf("kill leader %s-%d", topic, partition))
}

// StopBroker begins a controlled shutdown.
func (c *Cluster) StopBroker(id int) {
	c.t.Helper()
	c.Run(fmt.Sprintf("stop broker %d", id))
}

// StartBroker starts a stopped or killed broker, on its old port.
func (c *Cluster) StartBroker(id int) {
	c.t.Helper()
	c.Run(fmt.Sprintf("start broker %d", id))
}

// DropBelowMinISR stops followers and waits for it: from then on the partition refuses writes with acks=all.
func (c *Cluster) DropBelowMinISR(topic string, partition int) {
	c.t.Helper()
	c.Run(fmt.Sprintf("drop-below-min-isr %s-%d", topic, partition))
	c.waitWhile("brokers", "shutting down")
}

// BringBack starts, resumes and heals everything, and waits until the cluster is healthy.
func (c *Cluster) BringBack() {
	c.t.Helper()
	c.Run("bring-back")
	c.waitWhile("health", "unhealthy:")
}

// Settle waits until the cluster is at rest: deaths noticed, leaders elected, followers caught up.
func (c *Cluster) Settle() {
	c.t.Helper()
	c.Run("settle")
}

// Inject adds a rule, such as "Produce error=NOT_LEADER_OR_FOLLOWER count=3", and returns its number.
func (c *Cluster) Inject(rule string) (id int) {
	c.t.Helper()
	_, _ = fmt.Sscanf(c.Run("inject "+rule), "Added rule %d", &id) // Run has reported a refusal already.
	return id
}

// Hits returns how many requests the rule has affected.
func (c *Cluster) Hits(rule int) (hits int) {
	c.t.Helper()
	_, _ = fmt.Sscanf(c.Run(fmt.Sprintf("wait injection %d hits=0", rule)), "rule %d has %d", &rule, &hits)
	return hits
}

// Uninject removes a rule.
func (c *Cluster) Uninject(rule int) {
	c.t.Helper()
	c.Run(fmt.Sprintf("uninject %d", rule))
}

// Wait blocks until a state such as "injection 1", "group g" or "leader orders-0" is reached. A timeout fails the test.
func (c *Cluster) Wait(state string) {
	c.t.Helper()
	c.Run("wait " + state)
}

// FindCommitted returns the values of the records that `find` lists, without those of aborted and open transactions.
func (c *Cluster) FindCommitted(text string) (values []string) {
	c.t.Helper()
	answer, err := c.server.request("find " + quoted(text))
	if err != nil {
		c.t.Error(err)
	}
	for _, record := range answer.Records {
		if record.Transaction == "" || record.Transaction == "committed" {
			values = append(values, record.Value)
		}
	}
	return values
}

func quoted(text string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(text) + `"`
}

// waitWhile does not use `settle`, which would hold up the lines of other threads.
func (c *Cluster) waitWhile(line, says string) {
	c.t.Helper()
	for until := time.Now().Add(c.server.timeout); ; time.Sleep(20 * time.Millisecond) {
		answer, err := c.Try(line)
		if errors.Is(err, ErrRefused) {
			answer = err.Error()
		} else if err != nil {
			c.t.Error(err)
			return
		}
		if !strings.Contains(answer, says) {
			return
		}
		if time.Now().After(until) {
			c.t.Errorf("still so after %v: %s", c.server.timeout, answer)
			return
		}
	}
}
