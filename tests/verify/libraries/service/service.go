// Package service has what the Go programs share. None of their bugs is in this package.
package service

import (
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"time"
)

var (
	// Bug is the name of the planted bug.
	Bug = os.Args[1]
	// Fixed selects the variant with the recommended fix.
	Fixed = slices.Contains(os.Args, "--fixed")
	// Brokers are the bootstrap servers.
	Brokers = strings.Split(os.Getenv("KAFKA_BROKERS"), ",")
)

// Check ends the program if err is not nil.
func Check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// SendOrders calls send for one order after another, and never returns.
func SendOrders(send func(order []byte) error) {
	for number := 1; ; number++ {
		// The process id keeps the ids unique across restarts.
		order := fmt.Appendf(nil, "%dx%d", os.Getpid(), number)
		err := send(order)
		for err != nil && Bug == "ignored_errors" && Fixed {
			time.Sleep(100 * time.Millisecond)
			err = send(order)
		}
		if err == nil || Bug == "ignored_errors" {
			fmt.Printf("confirmed %s\n", order)
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// Process handles one record.
func Process(key []byte) {
	time.Sleep(30 * time.Millisecond)
	fmt.Printf("processed %s\n", key)
}

// Worker returns a queue whose records are processed in the background.
func Worker() chan<- []byte {
	queue := make(chan []byte, 1000)
	go func() {
		for key := range queue {
			Process(key)
		}
	}()
	return queue
}
