package wire

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/tests/support/viewtest"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// tapes plays stories by the beginning of their names.
func tapes(t testing.TB, names ...string) []*viewtest.Tape {
	for i := range names {
		names[i] = "producer/" + names[i]
	}
	out, err := viewtest.Tapes(names...)
	require.NoError(t, err)
	return out
}

// rowsIn are the rows of the first client.
func rowsIn(in *view.Input) []row {
	return quiet(in).rowsOf(in.After, in.Step.N, in.After.Producers[0].ID)
}

// TestRowsFollowTheQueue: batches that wait in the queue stand in its order, even when a lost
// connection has reversed it.
func TestRowsFollowTheQueue(t *testing.T) {
	seen := 0
	for _, p := range tapes(t, "s0", "s1") {
		for n := 1; n <= p.Run.Len(); n++ {
			in := p.After(n)
			if len(in.After.Producers) == 0 {
				continue
			}
			last := map[partID]int{}
			for _, r := range rowsIn(in) {
				id := partID{r.topic, r.part}
				if r.place == 0 {
					continue
				}
				require.Greater(t, r.place, last[id], "%s step %d", p.Name, n)
				last[id] = r.place
				seen++
			}
		}
	}
	require.Greater(t, seen, 50)
}

// Every message between a producer and a broker has a row that says what it holds.
func TestOneTableRowForEachMessage(t *testing.T) {
	seen := 0
	for _, p := range tapes(t, "s01", "s05", "s18") {
		for n := 1; n <= p.Run.Len(); n++ {
			in, want := p.After(n), 0
			for _, m := range in.After.Messages() {
				if !m.Internal() {
					want++
				}
			}
			rows := quiet(in).messages().Rows
			require.Len(t, rows, want, "%s step %d", p.Name, n)
			for _, r := range rows {
				require.NotEmpty(t, r.Cells[3], "%s step %d: %s", p.Name, n, r.Thing)
			}
			seen += want
		}
	}
	require.Greater(t, seen, 50)
}

// TestAMessageKeepsItsOwner: whatever happens to its client or its connection, a response belongs
// to the batch that was asked about, and one that answers a retry is known as such.
func TestAMessageKeepsItsOwner(t *testing.T) {
	answers, again := 0, 0
	for _, p := range tapes(t, "s02", "s03", "s05", "s16", "s25") {
		owners := map[int64]view.BatchKey{}
		for n := 1; n <= p.Run.Len(); n++ {
			in := p.After(n)
			for _, m := range in.After.Messages() {
				if m.Internal() || m.Request.Kind != api.Produce {
					continue
				}
				owner := in.Overview.Deliveries.Owner(&m, 0)
				old, known := owners[m.ID]
				if known {
					require.Equal(t, old, owner, "%s step %d: m%d", p.Name, n, m.ID)
				}
				require.NotZero(t, owner.Id)
				owners[m.ID] = owner
				if m.Answer && !known {
					answers++
				}
				if in.Overview.Deliveries.Again(&m) && !known {
					again++
				}
			}
		}
	}
	require.Greater(t, answers, 10)
	require.Greater(t, again, 4)
}

func TestTheTablesNameWhatWentWrong(t *testing.T) {
	for story, texts := range map[string][]string{
		"s02":         {"duplicate: ", "duplicate not detected: written again", "connection open"},
		"s04":         {" before ", "gap not detected: written out of order"},
		"s11-expired": {"missing: ", "(not in the log)", "failed: "},
	} {
		p := tapes(t, story)[0]
		tables := fmt.Sprint(Tables(p.After(p.Run.Len())))
		for _, text := range texts {
			require.Contains(t, tables, text, story)
		}
	}
}

// TestAWayOnlyGoesOn: a message never goes back, and one that breaks stops at its place.
func TestAWayOnlyGoesOn(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := world.New()
		w.Net.Latency = 5 * api.Millisecond
		m := cluster.Message{Sent: api.Start, Due: api.Start.Add(api.Span(
			rapid.Int64Range(0, 400_000).Draw(rt, "due")))}
		at, last := float64(0), float32(-1)
		for range 12 {
			at += float64(rapid.Int64Range(0, 60_000).Draw(rt, "later"))
			pos := (&view.Deliveries{}).WayOf(w, &m, at)
			require.GreaterOrEqual(rt, pos, last)
			require.LessOrEqual(rt, pos, float32(1))
			last = pos
		}
	})
}
