// The planted bugs in franz-go. Usage: franz-go BUG [--fixed]
package main

import (
	"context"
	"log"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"libraries/service"
)

var ctx = context.Background()

func options(more ...kgo.Opt) []kgo.Opt {
	// The short metadata age only makes the client recover sooner.
	return append(more, kgo.SeedBrokers(service.Brokers...), kgo.AllowAutoTopicCreation(), kgo.MetadataMinAge(250*time.Millisecond))
}

func groupOptions(more ...kgo.Opt) []kgo.Opt {
	return options(append(more, kgo.ConsumerGroup("shop"), kgo.ConsumeTopics("orders"))...)
}

func newClient(settings []kgo.Opt) *kgo.Client {
	client, err := kgo.NewClient(settings...)
	service.Check(err)
	return client
}

func send(client *kgo.Client, topic string, key []byte) error {
	result := make(chan error, 1)
	client.Produce(ctx, &kgo.Record{Topic: topic, Key: key, Value: key}, func(_ *kgo.Record, err error) { result <- err })
	return <-result
}

func produce(more ...kgo.Opt) {
	client := newClient(options(more...))
	service.SendOrders(func(order []byte) error { return send(client, "orders", order) })
}

// consume commits each batch after it has called handle for its records.
func consume(handle func(*kgo.Client, []byte), more ...kgo.Opt) {
	client := newClient(groupOptions(append(more, kgo.DisableAutoCommit())...))
	for {
		client.PollRecords(ctx, 10).EachRecord(func(record *kgo.Record) { handle(client, record.Key) })
		service.Check(client.CommitUncommittedOffsets(ctx))
	}
}

func process(_ *kgo.Client, key []byte) { service.Process(key) }

func consumeWithAutoCommit() {
	client := newClient(groupOptions(kgo.AutoCommitInterval(500 * time.Millisecond)))
	worker := service.Worker()
	for {
		client.PollFetches(ctx).EachRecord(func(record *kgo.Record) { worker <- record.Key })
	}
}

func transformInTransactions() {
	session, err := kgo.NewGroupTransactSession(groupOptions(kgo.TransactionalID("shop"))...)
	service.Check(err)
	for {
		fetches := session.PollRecords(ctx, 10)
		service.Check(session.Begin())
		fetches.EachRecord(func(record *kgo.Record) { service.Check(send(session.Client(), "invoices", record.Key)) })
		_, err := session.End(ctx, kgo.TryCommit)
		service.Check(err)
	}
}

func main() {
	switch bug, fixed := service.Bug, service.Fixed; {
	case bug == "acks_one" && !fixed:
		produce(kgo.DisableIdempotentWrite(), kgo.RequiredAcks(kgo.LeaderAck()))
	case bug == "acks_one":
		produce(kgo.DisableIdempotentWrite(), kgo.RequiredAcks(kgo.AllISRAcks()))
	case bug == "no_idempotence" && !fixed:
		produce(kgo.DisableIdempotentWrite(), kgo.RequiredAcks(kgo.LeaderAck()))
	case bug == "no_idempotence":
		produce(kgo.RequiredAcks(kgo.AllISRAcks()))
	case bug == "ignored_errors":
		produce(kgo.DisableIdempotentWrite(), kgo.RecordRetries(1))
	case bug == "commit_first" && !fixed:
		consumeWithAutoCommit()
	case bug == "commit_first":
		consume(process)
	case bug == "starts_at_latest" && !fixed:
		consume(process, kgo.ConsumeStartOffset(kgo.NewOffset().AtEnd()))
	case bug == "starts_at_latest":
		consume(process, kgo.ConsumeStartOffset(kgo.NewOffset().AtStart()))
	case bug == "no_transactions" && !fixed:
		consume(func(client *kgo.Client, key []byte) { service.Check(send(client, "invoices", key)) })
	case bug == "no_transactions":
		transformInTransactions()
	default:
		log.Fatalf("Unknown bug %s", bug)
	}
}
