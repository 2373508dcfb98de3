package replay

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/core/trace"
)

func TestRunsPartWhereOnlyTheOriginalIsDamaged(t *testing.T) {
	const scene = "cluster brokers=3;topic t replicas=3;producer p acks=1;produce p t;wait 1s"
	for _, c := range []struct {
		name, commands string
		parts          bool
		// lost is what the original run has lost by its end.
		lost int64
	}{
		{"the remedy prevents the loss", "cut b1 b2;cut b1 b3;send p t;wait 1s;kill b1", true, 1},
		{"both runs lose a record at once",
			"topic u assignment=(b1);produce p u;kill b1;wipe b1 u;wait 12s;start b1", false, 1},
		{"neither run loses a record", "kill b1", false, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
			for text := range strings.SplitSeq(scene+";"+c.commands, ";") {
				require.NoError(t, p.Do(text, trace.StepsMax), text)
			}
			durability := remedyNamed(t, "durability")
			r, err := New(History{Journal: p.Timeline().Journal(), End: p.World(),
				OwnFrom: strings.Count(scene, ";") + 1, Tick: 100 * api.Millisecond}, durability)
			require.NoError(t, err)
			lost := func(tl *trace.Timeline, step int) int64 {
				return tl.World(step).Counters().Lost
			}
			require.Equal(t, c.lost, lost(r.Original, r.Original.Len()))
			if !c.parts {
				require.Zero(t, r.Parting)
				require.Equal(t, c.lost, lost(r.Fixed, r.Fixed.Len()))
				return
			}
			require.Zero(t, lost(r.Original, r.Parting-1))
			require.EqualValues(t, 1, lost(r.Original, r.Parting))
			require.Zero(t, lost(r.Fixed, r.Aligned(r.Parting)))
		})
	}
}

func remedyNamed(t *testing.T, id string) *lesson.Remedy {
	for _, m := range standard() {
		if m.ID == id {
			return &m
		}
	}
	require.FailNow(t, "no such remedy", id)
	return nil
}
