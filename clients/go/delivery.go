package highwater

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// The output of `ledger PRODUCER`. A count that is not a plain number is unknown, and must never pass for 0.
var (
	producerLine  = regexp.MustCompile(`(?m)^\S.*?(: sent .*)`)
	lostWithAcks0 = regexp.MustCompile(`, sent and never acknowledged \d+ \((\d+) of them lost\)`)
	countOf       = map[string]*regexp.Regexp{
		"lost":       regexp.MustCompile(`, acknowledged and then lost (\d+)(?:,|$)`),
		"duplicated": regexp.MustCompile(`, duplicated (\d+)(?:,|$)`),
	}
)

// AssertNoLoss fails the test if a record of this client.id was acknowledged, or sent with acks=0, and is not in the log.
func (c *Cluster) AssertNoLoss(producer string) {
	c.t.Helper()
	c.assertNone(producer, "lost")
}

// AssertNoDuplicates fails the test if a retry of this client.id stored a record again.
func (c *Cluster) AssertNoDuplicates(producer string) {
	c.t.Helper()
	c.assertNone(producer, "duplicated")
}

func (c *Cluster) assertNone(producer, what string) {
	c.t.Helper()
	report, err := c.Try("ledger " + quoted(producer))
	if errors.Is(err, ErrRefused) {
		c.t.Error(fmt.Sprintf("'%s' is not a producer. Use the client.id of one of these:\n%s", producer, c.Run("ledger")))
	} else if err != nil {
		c.t.Error(err)
	} else if problem := problemIn(report, what); problem != "" {
		c.t.Error(fmt.Sprintf("'%s' %s:\n%s", producer, problem, report))
	}
}

// problemIn returns why the report does not show that no record was lost or duplicated, or "" if it does.
func problemIn(report, what string) string {
	lines := producerLine.FindAllStringSubmatch(report, -1)
	total, hasSent := 0, false
	for _, match := range lines {
		line := match[1]
		hasSent = hasSent || !strings.HasPrefix(line, ": sent 0,")
		patterns := []*regexp.Regexp{countOf[what]}
		if what == "lost" && strings.Contains(line, ", sent and never acknowledged ") {
			patterns = append(patterns, lostWithAcks0)
		}
		for _, pattern := range patterns {
			count := pattern.FindStringSubmatch(line)
			if count == nil {
				return "has an unknown number of " + what + " records"
			}
			n, _ := strconv.Atoi(count[1]) // The pattern admits only digits.
			total += n
		}
	}
	switch {
	case len(lines) == 0:
		return "is not a producer"
	case !hasSent:
		return "has sent no records"
	case total == 1:
		return "has 1 " + what + " record"
	case total > 1:
		return fmt.Sprintf("has %d %s records", total, what)
	}
	return ""
}
