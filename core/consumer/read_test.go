package consumer_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/consumer"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/line"
)

// openTransactionLog has offsets 2 to 5 in leader epoch 0, and an open transaction at 6 and 7 in
// epoch 1.
func openTransactionLog(t *testing.T) *log.Log {
	r := sim.NewRun()
	for _, text := range []string{"cluster brokers=2", "topic t replicas=2", "producer p",
		"produce p t count=6", "stop b1", "start b1",
		"producer x transactional.id=x", "txn x init", "txn x begin", "produce x t count=2",
		"delete-records t before=2"} {
		l, err := line.Parse(text)
		require.NoError(t, err)
		c, err := l.Command()
		require.NoError(t, err)
		_, err = sim.Do(r, c)
		require.NoError(t, err, text)
	}
	return r.W.LeaderReplica(0, 0).Log
}

func TestValidate(t *testing.T) {
	type position = consumer.Position
	l := openTransactionLog(t)
	earliest, latest := consumer.Config{Reset: "earliest"}, consumer.Config{Reset: "latest"}
	none := consumer.Config{Reset: "none"}
	committed := consumer.Config{Reset: "latest", ReadCommitted: true}
	unknown := position{Offset: -1, Epoch: -1}
	for _, c := range []struct {
		name   string
		config consumer.Config
		at     position
		want   int64
		reason why.Why
	}{
		{"valid", none, position{Offset: 6}, 6, why.None},
		{"earliest", earliest, unknown, 2, why.NoCommittedOffset},
		{"latest", latest, unknown, 8, why.NoCommittedOffset},
		{"latest stops at the LSO", committed, unknown, 6, why.NoCommittedOffset},
		{"no policy", none, unknown, -1, why.NoCommittedOffset},
		{"below the start", earliest, position{Offset: 1}, 2, why.PositionOutOfRange},
		{"beyond the end", earliest, position{Offset: 9, Epoch: -1}, 2, why.PositionOutOfRange},
		{"paused", earliest, position{Offset: 1, Paused: true}, 1, why.None},
		{"truncated", latest, position{Offset: 7}, 6, why.PositionTruncated},
		{"truncated, no policy", none, position{Offset: 7}, -1, why.PositionTruncated},
		{"seek", none, position{Offset: -1, Seek: "earliest"}, 2, why.ApplicationSeeked},
	} {
		t.Run(c.name, func(t *testing.T) {
			to, reason := c.config.Validate(&c.at, l)
			require.Equal(t, c.reason, reason)
			require.Equal(t, c.want, to)
		})
	}
}
