// The planted bugs in kafka-go. Usage: kafka-go BUG [--fixed]
package main

import (
	"context"
	"log"
	"time"

	"github.com/segmentio/kafka-go"

	"libraries/service"
)

var ctx = context.Background()

// produce uses the default Transport, which sends an empty client id.
func produce(writer *kafka.Writer) {
	writer.Addr = kafka.TCP(service.Brokers...)
	writer.Topic = "orders"
	writer.BatchTimeout = time.Millisecond
	service.SendOrders(func(order []byte) error { return writer.WriteMessages(ctx, kafka.Message{Key: order, Value: order}) })
}

func newReader(config kafka.ReaderConfig) *kafka.Reader {
	config.Brokers, config.GroupID, config.Topic = service.Brokers, "shop", "orders"
	config.MaxWait = 500 * time.Millisecond
	return kafka.NewReader(config)
}

func commitFirst(reader *kafka.Reader) {
	for {
		message, err := reader.ReadMessage(ctx)
		service.Check(err)
		service.Process(message.Key)
	}
}

func commitLast(reader *kafka.Reader) {
	for {
		message, err := reader.FetchMessage(ctx)
		service.Check(err)
		service.Process(message.Key)
		service.Check(reader.CommitMessages(ctx, message))
	}
}

func main() {
	switch bug, fixed := service.Bug, service.Fixed; {
	case bug == "acks_one" && !fixed:
		produce(&kafka.Writer{RequiredAcks: kafka.RequireOne})
	case bug == "acks_one":
		produce(&kafka.Writer{RequiredAcks: kafka.RequireAll})
	case bug == "ignored_errors":
		produce(&kafka.Writer{RequiredAcks: kafka.RequireAll, MaxAttempts: 1})
	case bug == "commit_first" && !fixed:
		commitFirst(newReader(kafka.ReaderConfig{}))
	case bug == "commit_first":
		commitLast(newReader(kafka.ReaderConfig{}))
	case bug == "starts_at_latest" && !fixed:
		commitLast(newReader(kafka.ReaderConfig{StartOffset: kafka.LastOffset}))
	case bug == "starts_at_latest":
		commitLast(newReader(kafka.ReaderConfig{StartOffset: kafka.FirstOffset}))
	default:
		log.Fatalf("Unknown bug %s", bug)
	}
}
