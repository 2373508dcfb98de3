//go:build full

package kafka

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/twmb/franz-go/pkg/kgo"
)

// BenchmarkFalseAlarms audits a healthy, busy cluster 100 times with all brokers up, and
// continuously during a rolling restart in the middle.
func BenchmarkFalseAlarms(b *testing.B) {
	c := startCluster(b)
	topics := []string{"plain", "transactional", "retained"}
	c.create(2, eagerCleaning+" min.insync.replicas=2", topics...)
	c.set("cleanup.policy", "compact,delete", "retained")
	c.set("retention.ms", "15000", "retained")
	ctx, cancel := context.WithCancel(b.Context())
	var writers sync.WaitGroup
	var written atomic.Int64
	defer writers.Wait()
	defer cancel()
	writers.Go(func() { c.writeUntil(ctx, "", topics, &written) })
	writers.Go(func() { c.writeUntil(ctx, "first", topics[1:], &written) })
	writers.Go(func() { c.writeUntil(ctx, "second", topics[1:], &written) })
	consumer := c.connect(kgo.ConsumerGroup("readers"), kgo.ConsumeTopics("plain"))
	writers.Go(func() { // Its commits fill __consumer_offsets.
		for ; ctx.Err() == nil; time.Sleep(time.Second) {
			consumer.PollFetches(ctx)
		}
	})
	c.waitForISR(3, "__transaction_state", "__consumer_offsets")

	steady, restarting := map[string]int{}, map[string]int{}
	for range 50 {
		c.auditHealthy(steady)
	}
	// A restart longer than delete.retention.ms would really make the replicas diverge.
	c.set("delete.retention.ms", "120000", topics...)
	restart, restarted := context.WithCancel(ctx)
	var auditor sync.WaitGroup
	auditor.Go(func() {
		for restart.Err() == nil {
			c.auditHealthy(restarting)
		}
	})
	for _, id := range nodes {
		c.stop(id)
		c.start(id)
		c.waitForISR(3)
	}
	restarted()
	auditor.Wait()
	c.set("delete.retention.ms", "500", topics...)
	for range 50 {
		c.auditHealthy(steady)
	}
	b.Logf("%d records written\nall brokers up: %v\nrolling restart: %v", written.Load(), steady,
		restarting)
	assert.Greater(b, steady["consistent"], 20*steady["not-checked"])
}

// checkAbortsUnderCompaction is a short form of the benchmark: healthy brokers' aborted lists must
// raise no alarm while the cleaner rewrites them.
func (c *cluster) checkAbortsUnderCompaction() {
	topics := []string{"busy"}
	c.create(2, eagerCleaning, topics...)
	ctx, cancel := context.WithCancel(c.t.Context())
	var writers sync.WaitGroup
	defer writers.Wait()
	defer cancel()
	var written atomic.Int64
	for _, id := range []string{"first", "second"} {
		writers.Go(func() { c.writeUntil(ctx, id, topics, &written) })
	}
	counts := map[string]int{}
	for range 30 {
		c.auditHealthy(counts)
	}
	assert.Positive(c.t, written.Load())
	assert.Greater(c.t, counts["consistent"], 20*counts["not-checked"])
}

// auditHealthy slows some audits down, to make races with the cleaner likely.
func (c *cluster) auditHealthy(counts map[string]int) {
	time.Sleep(500 * time.Millisecond)
	rate := []string{"20", "0", "0.7"}[counts["audits"]%3]
	r := c.audit("PLAINTEXT", "", "-rate", rate, "-timeout", "30s")
	assert.Contains(c.t, []int{0, 3}, r.status, "%v\n%s", r.verdicts(), r.output)
	counts["audits"]++
	for _, p := range r.Partitions {
		counts[p.Status]++
		counts["rescans"] += p.Scans - 1
		for _, problem := range p.Problems {
			counts[problem.Reason]++
		}
	}
	if counts["audits"]%10 == 0 {
		fmt.Println(counts)
	}
}

// writeUntil writes values and tombstones. With a transactional ID, it aborts one transaction in
// three.
func (c *cluster) writeUntil(ctx context.Context, id string, topics []string, n *atomic.Int64) {
	var options []kgo.Opt
	if id != "" {
		options = append(options, kgo.TransactionalID(id),
			kgo.ProducerBatchCompression(kgo.Lz4Compression()))
	}
	write := func(client *kgo.Client) error {
		if id != "" {
			if err := client.BeginTransaction(); err != nil {
				return err
			}
		}
		records := make([]*kgo.Record, 20)
		for i := range records {
			records[i] = &kgo.Record{Topic: topics[rand.IntN(len(topics))],
				Key: fmt.Append(nil, rand.IntN(2000))}
			if rand.IntN(3) > 0 {
				records[i].Value = fmt.Appendf(nil, "%100d", rand.Int())
			}
		}
		if err := client.ProduceSync(ctx, records...).FirstErr(); err != nil {
			return err
		}
		n.Add(int64(len(records)))
		time.Sleep(100 * time.Millisecond)
		if id == "" {
			return nil
		}
		return client.EndTransaction(ctx, rand.IntN(3) > 0)
	}
	for client := c.connect(options...); ctx.Err() == nil; {
		if err := write(client); err != nil && ctx.Err() == nil {
			c.t.Logf("restarting producer %q: %v", id, err)
			client = c.connect(options...)
		}
	}
}
