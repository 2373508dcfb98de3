package counterpart

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/trace"
	"highwater/sim/world"
)

// after returns the world after some commands, which are separated by semicolons.
func after(t *testing.T, commands string) *world.World {
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for command := range strings.SplitSeq(commands, "; ") {
		require.NoError(t, p.Do(command, trace.StepsMax), command)
	}
	return p.World()
}

func TestFateOf(t *testing.T) {
	const (
		start = "cluster brokers=3 latency=5ms; topic t replicas=3 min.insync.replicas=2; " +
			"producer p enable.idempotence=false linger.ms=0; producer fast acks=1; " +
			"produce p t key=first value=0; wait 1s; "
		written    = "send p t key=a value=1; wait 1s"
		isolate    = "cut b1 b2; cut b1 b3; "
		lose       = isolate + "send fast t key=a value=1; wait 1s; kill b1; wait 20s"
		duplicate  = "send p t key=a value=1; wait 7ms; disconnect p b1; wait 5s"
		overtaking = "send p t key=a value=2; wait 5s"
		reorder    = "stop b3; alter t min.insync.replicas=3; wait 1s; send p t key=a value=1; " +
			"wait 3ms; send p t key=a value=2; wait 3ms; alter t min.insync.replicas=2; wait 5s"
	)
	long := func(commands, end string) string {
		return strings.ReplaceAll(commands, "value=1", "value="+strings.Repeat("x", 30)+end)
	}
	for _, c := range []struct {
		name, kind, original, other string
		state                       State
		offset                      int64
	}{
		{"kept", "lost", lose, written, Intact, 1},
		{"at another offset", "lost", lose, "produce p t key=x value=9; " + written, Intact, 2},
		{"a shortened value", "lost", long(lose, "a"), long(written, "a"), Intact, 1},
		{"lost in both", "lost", lose, lose, SameDamage, 1},
		{"never sent", "lost", lose, "wait 1s", Absent, -1},
		{"a tombstone is another record", "lost", lose, "produce p t records=(a)", Absent, -1},
		{"still with the producer", "lost", lose, "cut p b1; " + written, Pending, -1},
		{"above the high watermark", "lost", lose, isolate + written, Pending, 1},
		{"acknowledged by the leader alone", "lost", lose,
			isolate + "send fast t key=a value=1; wait 1s", Written, 1},
		{"a lookalike in the original", "lost", written + "; " + lose, written, Unknown, 2},
		{"a lookalike in the other run", "lost", lose, written + "; " + written, Unknown, 1},
		{"written once", "duplicated", duplicate, written, Intact, 1},
		{"also sent twice", "duplicated", written + "; " + duplicate, written, Unknown, 3},
		{"in order", "reordered", reorder, written + "; " + overtaking, Intact, 1},
		{"sent in the other order", "reordered", reorder, overtaking + "; " + written,
			Written, 2},
		{"its overtaker is missing", "reordered", reorder, written, Written, 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			original := after(t, start+c.original)
			damage := original.Damage()
			require.Len(t, damage, 1)
			require.EqualValues(t, c.kind, damage[0].Kind)
			runs := Between(original, after(t, start+c.other))
			fate := runs.FateOf(&damage[0], damage[0].Records[0])
			assert.Equal(t, c.state, fate.State)
			assert.Equal(t, c.offset, fate.Record.Offset)
		})
	}
}

func TestAResurrectedRecordIsGivenItsTombstone(t *testing.T) {
	const start = "cluster brokers=1; topic t; producer p; produce p t key=a value=1"
	d := world.Damage{Kind: "resurrected"}
	d.Cause.Broker = 1
	d.Topic = int32(len(after(t, start).Topics()) - 1)
	record := world.DamagedRecord{Key: "a", Value: "1", Related: 1}
	for other, tombstone := range map[string]int64{
		start:                                  -1,
		start + "; produce p t records=(b, a)": 2,
	} {
		fate := Between(after(t, start), after(t, other)).FateOf(&d, record)
		assert.Equal(t, Intact, fate.State)
		assert.Equal(t, tombstone, fate.Record.Related)
	}
}
