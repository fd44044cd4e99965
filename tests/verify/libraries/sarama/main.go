// The planted bugs in Sarama. Usage: sarama BUG [--fixed]
package main

import (
	"context"
	"log"
	"sync"

	"github.com/IBM/sarama"

	"libraries/service"
)

// handler is a sarama.ConsumerGroupHandler that calls itself for each message.
type handler func(sarama.ConsumerGroupSession, *sarama.ConsumerMessage)

func (handler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (handler) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (handle handler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for message := range claim.Messages() {
		handle(session, message)
	}
	return nil
}

func newProducer(config *sarama.Config) sarama.SyncProducer {
	config.Producer.Return.Successes = true
	producer, err := sarama.NewSyncProducer(service.Brokers, config)
	service.Check(err)
	return producer
}

func send(producer sarama.SyncProducer, topic string, key []byte) error {
	message := &sarama.ProducerMessage{Topic: topic, Key: sarama.ByteEncoder(key), Value: sarama.ByteEncoder(key)}
	_, _, err := producer.SendMessage(message)
	return err
}

func produce(config *sarama.Config) {
	producer := newProducer(config)
	service.SendOrders(func(order []byte) error { return send(producer, "orders", order) })
}

func consume(config *sarama.Config, handle handler) {
	group, err := sarama.NewConsumerGroup(service.Brokers, "shop", config)
	service.Check(err)
	for {
		service.Check(group.Consume(context.Background(), []string{"orders"}, handle))
	}
}

func processAndMark(session sarama.ConsumerGroupSession, message *sarama.ConsumerMessage) {
	service.Process(message.Key)
	session.MarkMessage(message, "")
}

func enableIdempotence(config *sarama.Config) {
	config.Producer.Idempotent = true
	config.Producer.RequiredAcks = sarama.WaitForAll
	config.Net.MaxOpenRequests = 1
}

func transform(config *sarama.Config) {
	if service.Fixed {
		config.Producer.Transaction.ID = "shop"
		enableIdempotence(config)
	}
	producer := newProducer(config)
	// Claims run concurrently, but a producer has one transaction at a time.
	var lock sync.Mutex
	consume(config, func(session sarama.ConsumerGroupSession, message *sarama.ConsumerMessage) {
		if !service.Fixed {
			service.Check(send(producer, "invoices", message.Key))
			session.MarkMessage(message, "")
			return
		}
		lock.Lock()
		defer lock.Unlock()
		service.Check(producer.BeginTxn())
		service.Check(send(producer, "invoices", message.Key))
		service.Check(producer.AddMessageToTxn(message, "shop", nil))
		service.Check(producer.CommitTxn())
	})
}

func main() {
	config := sarama.NewConfig()
	if service.Bug != "starts_at_latest" || service.Fixed {
		config.Consumer.Offsets.Initial = sarama.OffsetOldest
	}
	switch service.Bug {
	case "acks_one":
		if service.Fixed {
			config.Producer.RequiredAcks = sarama.WaitForAll
		}
		produce(config)
	case "no_idempotence":
		if service.Fixed {
			enableIdempotence(config)
		}
		produce(config)
	case "ignored_errors":
		config.Producer.RequiredAcks = sarama.WaitForAll
		produce(config)
	case "commit_first":
		if service.Fixed {
			consume(config, processAndMark)
		}
		worker := service.Worker()
		consume(config, func(session sarama.ConsumerGroupSession, message *sarama.ConsumerMessage) {
			session.MarkMessage(message, "")
			worker <- message.Key
		})
	case "starts_at_latest":
		consume(config, processAndMark)
	case "no_transactions":
		transform(config)
	default:
		log.Fatalf("Unknown bug %s", service.Bug)
	}
}
