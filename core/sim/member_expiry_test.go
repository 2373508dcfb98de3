package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/sim"
)

// Kafka's OffsetMetadataManager.cleanupExpiredOffsets passes over a partition with a pending
// transactional commit, and keeps its group.
func TestWhichOffsetsExpire(t *testing.T) {
	const pending = "txn x begin;txn x offsets of=a;close a;wait 2m"
	for name, c := range map[string]struct {
		lines, state string
		committed    int64
	}{
		"the group has a member":      {"wait 2m", "Stable", 3},
		"within the retention":        {"close a;wait 50s", "Empty", 3},
		"after the retention":         {"close a;wait 70s", "Dead", -1},
		"a transaction commits it":    {pending, "Empty", 3},
		"the transaction has aborted": {pending + ";txn x abort;wait 10s", "Dead", -1},
	} {
		t.Run(name, func(t *testing.T) {
			r := sim.NewRun()
			endure(t, r, "cluster brokers=1"+expiring, "topic t", "producer p",
				"producer x transactional.id=x transaction.timeout.ms=600000", "txn x init",
				"produce p t count=3", "consumer a t group=g auto.offset.reset=earliest",
				"wait 10s")
			endure(t, r, strings.Split(c.lines, ";")...)
			g := r.W.Group(0, "g")
			require.Equal(t, c.committed, g.Offset(api.TP{}).Committed)
			require.Equal(t, c.state, g.State())
		})
	}
}
