package producer

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/core/keytest"
)

// TestEveryFieldShowsInTheKey holds Mix to the struct.
func TestEveryFieldShowsInTheKey(t *testing.T) {
	c := &Client{}
	keytest.Check(t, keytest.Subject{
		State:     c,
		Interface: func() any { return &api.EndTxnRequest{} },
		Mix:       func(k *key.Key) { c.Mix(k, 3) },
		IDs: map[string]string{
			"Calls.Send": "send", "Batches.Records.Send": "send",
			"Batches.ID": "batch", "Batches.Parent": "batch", "Batches.Root": "batch",
			"Partitions.Deque": "batch", "Partitions.Net": "batch",
			"Partitions.Tracked": "batch", "Nodes.InFlight.Parts.Batch": "batch",
			"InitRequest": "request", "Batches.Request": "request",
			"Nodes.InFlight.ID": "request", "Meta.Request": "request",
			"Txn.InFlight": "request", "Txn.Call.Result": "result",
			"Txn.Transition.Result": "result", "Txn.Queue.Result": "result",
			"Txn.Current.Result": "result",
		},
		Millis: []string{"Calls.Record.Timestamp", "Batches.Records.Record.Timestamp",
			"Batches.Data.BaseTimestamp", "Batches.Data.MaxTimestamp",
			"Nodes.InFlight.Parts.Data.BaseTimestamp",
			"Nodes.InFlight.Parts.Data.MaxTimestamp"},
		Micros: []string{"Calls.StartedAt", "InitAfter", "Topics.staleUntil", "Batches.CreatedAt",
			"Batches.LastAttemptAt", "Batches.DrainedAt", "Nodes.InFlight.SentAt",
			"Nodes.TriedAt", "Nodes.RetryAt", "Nodes.SetupBy", "Nodes.ReadyAt", "Nodes.DrainedAt",
			"Meta.UpdatedAt", "Meta.TriedAt", "Meta.AllowedAt", "Meta.rebootstrapAt",
			"wait.readyBy", "Txn.SleepUntil", "Txn.Call.StartedAt"},
		Except: map[string]string{
			"NextSend":                      "the next id is a new one, whatever its number",
			"NextBatch":                     "the next id is a new one, whatever its number",
			"NextRequest":                   "the next id is a new one, whatever its number",
			"Txn.NextCall":                  "the next id is a new one, whatever its number",
			"Txn.NextResult":                "the next id is a new one, whatever its number",
			"Txn.Call.ID":                   "names a call to the application alone",
			"FlushUpTo":                     "counts by the batches that it covers: see below",
			"Batches.Data.CRC":              "follows from the rest of the batch",
			"Nodes.InFlight.Parts.Sends":    "no node reads it",
			"Nodes.InFlight.Parts.Data.CRC": "follows from the rest of the batch",
		},
	})
}

func keyOf(c *Client, number int) key.Sum {
	var k key.Key
	k.Begin(keytest.Now)
	c.Mix(&k, number)
	return k.Sum()
}

// TestAFlushShowsInTheKey by what it waits for, also when the batch that it names is gone.
func TestAFlushShowsInTheKey(t *testing.T) {
	of := func(upTo api.BatchID) key.Sum {
		return keyOf(
			&Client{FlushUpTo: upTo, Batches: []Batch{{ID: 3, Root: 3}, {ID: 7, Root: 7}}},
			0,
		)
	}
	require.Equal(t, of(3), of(6))
	for _, other := range []api.BatchID{0, 2, 7} {
		require.NotEqual(t, of(3), of(other))
	}
	require.NotEqual(t, of(0), of(2), "a flush that is about to end")
	require.Equal(t, of(7), of(99))
}

// TestIDsOfClientsAreApart: batch 1 of one client is not batch 1 of another.
func TestIDsOfClientsAreApart(t *testing.T) {
	c := &Client{Batches: []Batch{{ID: 5}}}
	sum := func(second int) key.Sum {
		var k key.Key
		k.Begin(keytest.Now)
		c.Mix(&k, 0)
		c.Mix(&k, second)
		return k.Sum()
	}
	other := &Client{Batches: []Batch{{ID: 6}}}
	var k key.Key
	k.Begin(keytest.Now)
	c.Mix(&k, 0)
	other.Mix(&k, 1)
	require.Equal(t, sum(1), k.Sum())
}

func BenchmarkMix(b *testing.B) {
	r := busy(b)
	var k key.Key
	b.ReportAllocs()
	for b.Loop() {
		k.Begin(int64(r.now))
		r.c.Mix(&k, 0)
	}
}
