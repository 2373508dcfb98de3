package network

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/key"
	"highwater/core/keytest"
)

// TestEveryFieldShowsInTheKey holds Mix to the struct.
func TestEveryFieldShowsInTheKey(t *testing.T) {
	n := &Net{}
	keytest.Check(t, keytest.Subject{
		State:     n,
		Mix:       n.Mix,
		Interface: func() any { return &api.EndTxnRequest{} },
		IDs: map[string]string{
			"Messages.ID": "message", "Conns.Queue": "message", "Conns.Busy": "message",
			"Messages.Conn": "conn", "Conns.ID": "conn",
		},
		Millis: []string{"Messages.Request.Parts.Data.BaseTimestamp",
			"Messages.Request.Parts.Data.MaxTimestamp"},
		Micros: []string{"Conns.ReadyAt", "Conns.ResetAt", "Messages.Sent", "Messages.Due",
			"Messages.Request.SentAt"},
		Except: map[string]string{
			"NextConn":                        "the next id is a new one, whatever its number",
			"NextMessage":                     "the next id is a new one, whatever its number",
			"NextInternal":                    "the next id is a new one, whatever its number",
			"nextOfConsumers":                 "the next id is a new one, whatever its number",
			"NextSeq":                         "only the order of numbers given out matters",
			"waiting":                         "counts the connections with a moment",
			"mine":                            "says who holds the memory",
			"Conns.owner":                     "says who holds the memory",
			"Messages.owner":                  "says who holds the memory",
			"Conns.Seq":                       "only the order matters: World.mixTies",
			"Messages.Seq":                    "only the order matters: World.mixTies",
			"Conns.LastUp":                    "counts while it is to come: see below",
			"Conns.LastDown":                  "counts while it is to come: see below",
			"Conns.StalledTo":                 "counts while it is to come: see below",
			"Messages.Request.Parts.Sends":    "no node reads it",
			"Messages.Request.Parts.Data.CRC": "follows from the rest of the batch",
			"Messages.Request.Parts.Batch":    "counts among those of its client: see api",
			"Messages.Request.ID":             "counts among those of its client: see below",
			"Messages.Response.Request":       "counts among those of its client: see below",
		},
	})
}

// TestAPipesLatestDueCountsWhileItIsToCome: afterwards nothing depends on it.
func TestAPipesLatestDueCountsWhileItIsToCome(t *testing.T) {
	sum := func(c Conn) key.Sum {
		var k key.Key
		k.Begin(keytest.Now)
		n := Net{Conns: []*Conn{&c}}
		n.Mix(&k)
		return k.Sum()
	}
	none := sum(Conn{})
	const past, later = keytest.Now - 5, keytest.Now + 5
	require.Equal(t, none, sum(Conn{LastUp: past, LastDown: past, StalledTo: past}))
	require.NotEqual(t, none, sum(Conn{LastUp: later}))
	require.NotEqual(t, none, sum(Conn{LastDown: later}))
	require.NotEqual(t, none, sum(Conn{StalledTo: later}))
	require.NotEqual(t, sum(Conn{LastUp: later}), sum(Conn{LastDown: later}))
}

// TestRequestsCountAmongThoseOfTheirClient: which answer belongs to which request shows, how many
// there have been before does not, and every client counts for itself.
func TestRequestsCountAmongThoseOfTheirClient(t *testing.T) {
	sum := func(asked, answered, other api.RequestID) key.Sum {
		var k key.Key
		k.Begin(keytest.Now)
		n := Net{Messages: []*Message{
			{From: 101, To: 1, Request: &api.Request{ID: asked}},
			{From: 1, To: 101, Answer: true, Request: &api.Request{ID: answered},
				Response: &api.Response{Request: answered}},
			{From: 102, To: 1, Request: &api.Request{ID: other}},
		}}
		n.Mix(&k)
		return k.Sum()
	}
	require.Equal(t, sum(1, 2, 1), sum(71, 92, 3))
	require.NotEqual(t, sum(1, 2, 1), sum(2, 2, 1))
}
