// Package shop is the code under test: it writes its orders to Kafka.
package shop

import (
	"context"
	"log"
	"time"

	"github.com/segmentio/kafka-go"
)

type Shop struct{ writer *kafka.Writer }

func Open(brokers []string) *Shop {
	return &Shop{&kafka.Writer{
		Addr:            kafka.TCP(brokers...),
		Topic:           "orders",
		RequiredAcks:    kafka.RequireAll,
		BatchSize:       1,
		WriteBackoffMax: 600 * time.Millisecond,
		// kafka-go hears of a new leader only when its metadata has grown old.
		Transport: &kafka.Transport{MetadataTTL: 200 * time.Millisecond},
	}}
}

// Place returns whether the customer may be told that the order is taken.
func (s *Shop) Place(order string) bool {
	if err := s.writer.WriteMessages(context.Background(), kafka.Message{Value: []byte(order)}); err != nil {
		log.Printf("%s was not written: %v", order, err)
		return false // A careless shop lacks this line.
	}
	return true
}

func (s *Shop) Close() error { return s.writer.Close() }
