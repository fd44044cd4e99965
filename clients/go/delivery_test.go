package highwater

import "testing"

func TestADuplicateFailsItsAssertion(t *testing.T) {
	log := logOf(t, func(c *Cluster) {
		c.Run("produce t-0 count=1")
		c.AssertNoDuplicates("produce1")
		c.Inject("Produce error=REQUEST_TIMED_OUT count=1 when=after")
		c.Run("produce t-0 count=1 enable.idempotence=false")
		c.AssertNoLoss("produce2")
		c.AssertNoDuplicates("produce2")
	}, Topic("t:1:3"))
	want(t, log, `(?s)^FAIL 'produce2' has 1 duplicated record:.*twice t-0`)
}

func TestALossFailsItsAssertion(t *testing.T) {
	log := logOf(t, func(c *Cluster) {
		for _, line := range []string{"topic create t assignment=1:2", "settle", "freeze replica t-0 2", "produce t-0 count=3 acks=1", "kill broker 1", "settle"} {
			c.Run(line)
		}
		c.AssertNoLoss("produce1")
	}, Quick())
	want(t, log, `(?s)^FAIL 'produce1' has 3 lost records:.*lost t-0`)
}

func TestAnUnknownProducerFailsBothAssertions(t *testing.T) {
	want(t, logOf(t, func(c *Cluster) { c.AssertNoLoss("no body") }), `^FAIL 'no body' is not a producer`)
	want(t, logOf(t, func(c *Cluster) { c.AssertNoDuplicates("no body") }), `^FAIL 'no body' is not a producer`)
}

func TestOnlyAMeasuredZeroPasses(t *testing.T) {
	want(t, problemIn("p: sent 1, duplicated unknown", "duplicated"), `unknown number`)
	want(t, problemIn("p: sent 1, duplicated 0 or more", "duplicated"), `unknown number`)
	want(t, problemIn("p: sent 1, duplicated 0", "lost"), `unknown number`)
	want(t, problemIn("p: sent 2, acknowledged and then lost 0, sent and never acknowledged 2 (2 of them lost)", "lost"), `2 lost`)
	want(t, problemIn("p: sent 0, duplicated 0", "duplicated"), `no records`)
	want(t, problemIn("group g: processed once 1, processed twice 0, skipped 0", "lost"), `not a producer`)
}
