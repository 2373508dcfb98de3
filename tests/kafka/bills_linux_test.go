//go:build full

package kafka

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"

	"highwater/book/gameplay"
	"highwater/book/lesson"
)

func (c *cluster) checkEarlyCommit(t *testing.T) {
	script := firstAccident(t, "level-bills", "both", lesson.Design{"outbox", "first", "ids"})
	assert.Empty(t, c.billsAfter("commit-first", script, true))
	assert.Equal(t, []string{"bob"}, c.billsAfter("commit-after", script, false))
}

// billsAfter makes the moves of level-bills, and lists the orders that billing's next process gets.
func (c *cluster) billsAfter(topic string, script gameplay.Script,
	commitsFirst bool) (customers []string) {
	c.createOn(nodes, topic, "")
	startBilling := func() *kgo.Client {
		return c.connect(kgo.ConsumeTopics(topic), kgo.ConsumerGroup(topic),
			kgo.InstanceID("billing"), kgo.DisableAutoCommit())
	}
	billing := startBilling()
	for _, press := range script {
		if press.Move == "crash-billing" {
			billing.Close() // this static member neither commits nor leaves, as in a crash
			billing = startBilling()
			continue
		}
		require.Equal(c.t, "order", press.Move)
		c.produce(c.client, topic, "bob=#2")
		c.waitFor("the order",
			func(ctx context.Context) bool { return billing.PollFetches(ctx).NumRecords() > 0 })
		if commitsFirst {
			require.NoError(c.t, billing.CommitUncommittedOffsets(c.t.Context()))
		}
	}
	defer billing.Close()
	c.produce(c.client, topic, "end=mark")
	c.waitFor("the end of "+topic, func(ctx context.Context) bool {
		for _, r := range billing.PollFetches(ctx).Records() {
			if string(r.Key) == "end" {
				return true
			}
			customers = append(customers, string(r.Key))
		}
		return false
	})
	return customers
}
