package wire

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/viewtest"
)

func TestTheOrderGoesBySendsAndNotByTheirText(t *testing.T) {
	const beginning = "cluster latency=5ms; topic t cleanup.policy=compact segment.ms=60000 " +
		"min.cleanable.dirty.ratio=0.01; producer p linger.ms=0 enable.idempotence=false; "
	send := func(records string) (commands string) {
		for r := range strings.FieldsSeq(records) {
			commands += "send p t records=(" + r + "); wait 1s; "
		}
		return commands
	}
	compact := "wait 2m; " + send("z=1") + "wait 1m"
	long := strings.Repeat("x", 64)
	retry := send("a=1") + "send p t records=(b=1); wait 7ms; drop last; wait 40s; "
	for _, c := range []struct{ commands, want string }{
		{"wait 1s", "nothing to read yet"},
		{send("a=1 b=1 a=1") + compact, "order preserved"},
		{send(long + "a=1 " + long + "b=1"), "order preserved"},
		{send("a=" + long + "1 a=" + long + "2"), "order preserved"},
		{send("a=1 a=1 b=1 b=1"), "a 1, b 1: send was called twice"},
		{send("a=1") + "restart p; " + send("a=1"), "a 1: sent again after a restart"},
		{retry, "duplicate: b 1"},
		{retry + send("a=1"), "duplicate: b 1; a 1: send was called twice"},
		{retry + "send p t records=(b=1)", "duplicate: b 1"},
		{send("a=1") + "send p t records=(a=1)", "in order so far, 1 pending"},
	} {
		p, err := viewtest.Commands(beginning + c.commands)
		require.NoError(t, err)
		words, _ := quiet(p.After(p.Run.Len())).orderWords(partID{})
		assert.Equal(t, c.want, strings.ReplaceAll(words, "\u00a0", " "), c.commands)
	}
}

// The stories have retries, late requests, restarts, a split batch and acks=0.
func TestTheOrderAgreesWithTheCounters(t *testing.T) {
	for _, p := range tapes(t, "s02", "s04", "s05", "s16", "s18", "s21-split", "acks-zero") {
		in := p.After(p.Run.Len())
		o, counted := quiet(in).orderOf(partID{}), in.After.Counters()
		assert.Len(t, o.twice, int(counted.Duplicated), p.Name)
		assert.Len(t, o.late, int(counted.Reordered), p.Name)
		readable := 0
		for _, send := range o.sent {
			if send.readable {
				assert.Contains(t, o.read, send.Record, p.Name)
				readable++
			}
		}
		assert.Equal(t, len(o.read)-len(o.twice), readable, p.Name)
	}
}
