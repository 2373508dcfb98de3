//go:build full

package kafka

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kgo"
)

// Each diverged topic is named after its divergence.
const (
	deleted   = "deleted-comes-back"
	aborted   = "aborted-becomes-committed"
	committed = "committed-becomes-aborted"
	stuck     = "stuck-lso"
	lostIndex = "lost-txnindex"
	healthy   = "healthy"
)

var wantVerdicts = map[string]string{
	deleted:               "diverged, " + deleted + ` on 3 at 0 "K"`,
	aborted:               "diverged, " + aborted + ` on 3 at 1 "K"`,
	committed:             "diverged, " + committed + ` on 3 at 1 "K"`,
	stuck:                 "diverged, " + stuck + ` on 3 at 1 ""`,
	lostIndex:             "diverged, " + aborted + ` on 3 at 1 "K"`,
	healthy:               "consistent",
	"__transaction_state": "consistent",
}

type result struct {
	status                                 int
	output                                 string
	Consistent, Diverged, NotChecked       int
	EstimatedBytes, BytesRead, ThrottledMs int64
	Exposure                               []struct{ Offline []int }
	Plan                                   struct {
		Refused []string
		Steps   []struct{ Commands []string }
	}
	Partitions []struct {
		Topic, Status string
		Scans         int
		Rebuild       []int
		Problems      []struct{ Reason, Text string }
		Findings      []struct {
			Kind, Key      string
			Broker, Offset int
		}
	}
}

func (r result) verdicts() map[string]string {
	verdicts := map[string]string{}
	for _, p := range r.Partitions {
		text := p.Status
		for _, f := range p.Findings {
			text += fmt.Sprintf(", %s on %d at %d %q", f.Kind, f.Broker, f.Offset, f.Key)
		}
		for _, problem := range p.Problems {
			text += ", " + problem.Reason
		}
		verdicts[p.Topic] = text
	}
	return verdicts
}

func (c *cluster) audit(listener, properties string, args ...string) (r result) {
	cmd := c.command("./highwater", append([]string{"audit", "-json", "-timeout", "2m",
		"-bootstrap-server", c.addresses[listener],
		"-command-config", c.write("client.properties", properties)}, args...)...)
	var errs strings.Builder
	cmd.Stderr = &errs
	out, _ := cmd.Output()
	r.status, r.output = cmd.ProcessState.ExitCode(), errs.String()+string(out)
	if r.status != 2 {
		assert.NoError(c.t, json.Unmarshal(out, &r), r.output)
	}
	assert.NotContains(c.t, r.output, password)
	return r
}

func TestAuditOfARealCluster(t *testing.T) {
	c := startCluster(t)
	c.divergeBroker3()
	r := c.audit("PLAINTEXT", "")
	assert.Equal(t, 3, r.status, r.output)
	assert.Equal(t, "not-checked, offline", r.verdicts()[deleted])
	require.Len(t, r.Exposure, len(wantVerdicts))
	assert.Equal(t, []int{3}, r.Exposure[0].Offline)

	c.start(3)
	c.waitForISR(3)
	r = c.audit("PLAINTEXT", "", "-o", "saved")
	assert.Equal(t, 1, r.status)
	require.Equal(t, wantVerdicts, r.verdicts(), r.output)
	for _, p := range r.Partitions { // In the other topics, broker 3 may hold the last copy.
		if p.Topic == stuck || p.Topic == lostIndex || p.Topic == aborted && !kafka3 {
			assert.Equal(t, []int{3}, p.Rebuild, p.Topic)
		} else {
			assert.Empty(t, p.Rebuild, p.Topic)
		}
	}
	for _, topic := range []string{deleted, aborted, committed, stuck} {
		out, _ := c.command("./highwater", "compare", "saved/broker-1/"+topic+"-0",
			"saved/broker-3/"+topic+"-0").CombinedOutput()
		assert.Contains(t, string(out), topic+" in B")
		c.run(c.command("./highwater", "inspect", "saved/broker-1/"+topic+"-0"))
	}
	out, _ := c.command("./highwater", "compare", "saved/broker-1/"+lostIndex+"-0",
		"saved/broker-3/"+lostIndex+"-0").CombinedOutput()
	assert.Contains(t, string(out), aborted+" in B")
	assert.Equal(t, 2, c.audit("PLAINTEXT", "", "-topic", "must-not-be-created").status)

	c.checkACLs()
	c.checkSecurityProtocols()
	c.checkConnectionErrors()
	c.checkNonASCIIPassword()
	c.checkFormerlyCompacted()
	diverged := []string{deleted, aborted, committed, stuck, lostIndex}
	c.checkHungBroker(len(diverged))

	c.repairAsPrinted(diverged...)
	c.waitForISR(3)
	r = c.audit("PLAINTEXT", "")
	assert.Equal(t, 0, r.status, r.output)
	assert.Equal(t, len(wantVerdicts), r.Consistent)
	assert.False(t, c.holds(3, deleted, "first"), "the deleted value is back")
	assert.False(t, c.holds(3, aborted, "second"), "the aborted value is back")
	groups, err := c.admin.ListGroups(t.Context())
	require.NoError(t, err)
	assert.Empty(t, groups)

	c.checkAbortsUnderCompaction()
	c.checkQuota()
}

// checkFormerlyCompacted audits two topics by name after compaction was turned off.
func (c *cluster) checkFormerlyCompacted() {
	c.set("cleanup.policy", "delete", deleted, healthy)
	r := c.audit("PLAINTEXT", "", "-topic", deleted, "-topic", healthy)
	assert.Equal(c.t, map[string]string{deleted: wantVerdicts[deleted], healthy: "consistent"},
		r.verdicts(), r.output)
	c.set("cleanup.policy", "compact", deleted, healthy)
}

// divergeBroker3 stops broker 3, and lets the others remove tombstones and markers that it has not
// seen. It has seen the tombstone of the healthy topic, but has not compacted that topic. It
// also loses a transaction index.
func (c *cluster) divergeBroker3() {
	const lag, cleaningOff = "min.compaction.lag.ms", "86400000"
	topics := []string{deleted, aborted, committed, stuck, healthy}
	c.create(1, eagerCleaning+" min.insync.replicas=2 "+lag+"="+cleaningOff, topics...)
	for _, topic := range topics {
		c.produce(c.client, topic, "K=first")
	}
	c.produce(c.client, healthy, "K")
	beginAborted, endAborted := c.transactor(aborted)
	beginCommitted, endCommitted := c.transactor(committed)
	beginStuck, endStuck := c.transactor(stuck)
	beginAborted("K=second")
	beginCommitted("K=second")
	beginStuck("K=second")

	c.create(1, "", lostIndex)
	c.produce(c.client, lostIndex, "K=first")
	begin, end := c.transactor(lostIndex)
	begin("K=second")
	end(kgo.TryAbort)
	index := c.dir + "/data-3/" + lostIndex + "-0/00000000000000000000.txnindex"
	c.waitFor("the transaction index", func(context.Context) bool {
		_, err := os.Stat(index)
		return err == nil
	})

	c.stop(3)
	require.NoError(c.t, os.Remove(index))
	c.waitForISR(2)
	c.produce(c.client, deleted, "K")
	endAborted(kgo.TryAbort)
	endCommitted(kgo.TryCommit)
	c.produce(c.client, committed, "K")
	endStuck(kgo.TryCommit)
	c.produce(c.client, stuck, "K=third")

	c.set(lag, "0", topics...)
	c.waitFor("compaction", func(context.Context) bool {
		done := true
		for _, topic := range topics {
			if !c.fullyCleaned(1, topic) || !c.fullyCleaned(2, topic) {
				c.produce(c.client, topic, "roll=segment")
				done = false
			}
		}
		return done
	})
	c.set(lag, cleaningOff, topics...)
	// Broker 3 will apply these markers to the transactions that it still has open. Each second
	// transaction can begin only when the first one's marker is written.
	for range 2 {
		beginAborted("Z=later")
		endAborted(kgo.TryCommit)
		beginCommitted("Z=later")
		endCommitted(kgo.TryAbort)
	}
}
