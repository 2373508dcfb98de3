package broker

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/key"
	"highwater/core/keytest"
	"highwater/core/log"
	"highwater/core/metadata"
)

// TestEveryFieldShowsInTheKey holds Mix to the struct.
func TestEveryFieldShowsInTheKey(t *testing.T) {
	b := &Broker{Config: &metadata.Config{}, Image: &metadata.Image{}}
	l := log.New("t-0", log.DefaultConfig(), 0)
	keytest.Check(t, keytest.Subject{
		State: b,
		Mix: func(k *key.Key) {
			for _, r := range b.Replicas {
				r.Log = l
			}
			b.Mix(k)
		},
		Interface: func() any { return &api.EndTxnRequest{} },
		IDs: map[string]string{
			"Life.Call.ID": "request", "News.ID": "request", "Alter.ID": "request",
			"Fetchers.Call.ID": "request", "Allocate.ID": "request", "Verifies.Call.ID": "request",
			"Txn.Out.ID": "request", "Txn.Appends.id": "append", "Produces.Append": "append",
			"Replicas.Mirror.Out": "request",
			"Txn.Appends.reply":   "message", "Verifies.Msg": "message",
			"Verifies.Parts.Guard": "guard",
			"Produces.Msg":         "message", "Fetches.Msg": "message",
		},
		Micros: []string{"Life.Call.Deadline", "Life.Call.RetryAt", "Life.SentAt", "Life.NextAt",
			"News.Deadline", "News.RetryAt", "Alter.Deadline", "Alter.RetryAt",
			"Replicas.Books.FetchedAt", "Replicas.Books.CaughtUpAt", "Replicas.DelayedTo",
			"Fetchers.Call.Deadline", "Fetchers.Call.RetryAt", "Produces.Deadline", "Fetches.At",
			"Fetches.Deadline", "Replicas.Copying.Began",
			"Replicas.Copying.Due", "Tasks.Started", "Tasks.CleanerPhase", "Tasks.due",
			"Tasks.Topics", "Tasks.Groups", "Deleted.Renamed", "Life.GiveUpAt",
			"Quota.Ends", "Tasks.offsets", "Replicas.staleStart.until",
			"Allocate.Deadline", "Allocate.RetryAt", "Verifies.Call.Deadline",
			"Verifies.Call.RetryAt", "Verifies.Since", "Verifies.Request.SentAt", "Txn.RetryAt",
			"Txn.AbortAt", "Txn.ExpireAt", "Replicas.Mirror.Deadline",
			"Replicas.Mirror.RetryAt", "Replicas.Mirror.RefreshAt", "deferred.deadline",
			"deferred.commits.Time", "GroupShards.Groups.Sessions.HeardAt",
			"GroupShards.Groups.Sessions.ExpiresAt",
			"GroupShards.Groups.Sessions.RevokeBy",
			"GroupShards.Groups.Classic.Deadline",
			"GroupShards.Groups.Classic.Pending.ExpiresAt"},
		Millis: []string{"Txn.Shards.Txns.StartMS", "Txn.Shards.Txns.UpdateMS",
			"Txn.Appends.values.StartMS", "Txn.Appends.values.UpdateMS",
			"Verifies.Request.Parts.Data.BaseTimestamp",
			"Verifies.Request.Parts.Data.MaxTimestamp"},
		Except: map[string]string{
			"lineage":                         "says who holds the memory",
			"Replicas.lineage":                "says who holds the memory",
			"Config":                          "is held to its struct in metadata",
			"Image":                           "is held to its struct in metadata",
			"NextRequest":                     "the next id is a new one, whatever its number",
			"Txn.NextAppend":                  "the next id is a new one, whatever its number",
			"Txn.NextMarker":                  "the next id is a new one, whatever its number",
			"ownsTxn":                         "says who holds the memory",
			"Tasks.timed":                     "only bounds how far failing retries are skipped",
			"Verifies.Request.ID":             "counts among those of its client",
			"Verifies.Request.Parts.Batch":    "counts among those of its client",
			"Verifies.Request.Parts.Sends":    "no node reads it",
			"Verifies.Request.Parts.Data.CRC": "follows from the rest of the batch",
			"Store.Parts.Segments.":           "stands in the logs of the partition",
			"Replicas.Log":                    "is held to its struct in log, and see below",
			"Replicas.Coordinator.":           "is held to its struct in coordinate, and see below",
			"Replicas.logSum.":                "keeps what the log gave",
			"Replicas.owner":                  "says who holds the memory",
			"Replicas.ownsTheLog":             "says who holds the memory",
			"Produces.Answer.Request":         "counts among those of its client: see below",
			"Fetches.Number":                  "counts among those of its follower: see below",
		},
	})
}

// TestAReplicasLogShowsInTheKey, and who waits for what.
func TestAReplicasLogShowsInTheKey(t *testing.T) {
	sum := func(b *Broker) key.Sum {
		var k key.Key
		k.Begin(keytest.Now)
		b.Mix(&k)
		return k.Sum()
	}
	cfg := metadata.DefaultConfig()
	b := New(1, &cfg)
	b.Replicas = []*Replica{{Log: log.New("t-0", cfg.Log, 0)}}
	before := sum(&b)
	b.Replicas[0].Log.Roll(1)
	b.Replicas[0].Log.LogStart++
	require.NotEqual(t, before, sum(&b))
	before = sum(&b)
	b.Replicas[0].Coordinator = &coordinate.Coordinator{}
	require.NotEqual(t, before, sum(&b))
	before = sum(&b)
	b.Replicas[0].Coordinator.MTRO++
	require.NotEqual(t, before, sum(&b))

	for _, same := range []api.NodeID{2, 3} {
		b.Fetches = []DelayedFetch{{Msg: 5, Replica: same, Number: 9,
			Request: &api.FetchRequest{}}, {Msg: 6, Replica: same, Number: 9,
			Request: &api.FetchRequest{}}}
		before = sum(&b)
		b.Fetches[1].Number = 10
		require.NotEqual(t, before, sum(&b))
	}
	b.Produces = []DelayedProduce{{Msg: 5, From: 101, Answer: api.Response{Request: 7}},
		{Msg: 6, From: 101, Answer: api.Response{Request: 7}}}
	before = sum(&b)
	b.Produces[1].Answer.Request = 8
	require.NotEqual(t, before, sum(&b))
}
