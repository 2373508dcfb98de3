package sim_test

import (
	"fmt"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/sim"
	"highwater/sim/audit"
	"highwater/sim/world"
	"highwater/tests/support/tally"
)

// requireDamage checks that the listed records add up to the counters, and that each of them is one
// that the recount found by its value.
func requireDamage(t *rapid.T, r *recount) {
	totals := map[audit.Kind]int64{}
	for _, d := range r.w.Damage() {
		totals[d.Kind] += d.Count
		require.Len(t, d.Records, int(min(d.Count, audit.MaxRecords)))
		for _, x := range d.Records {
			require.True(t, d.From <= x.Offset && x.Offset < d.To || d.To < 0, "%+v", d)
			if d.Kind == audit.Blocked {
				continue
			}
			named := damagedRecord{string(d.Kind), d.TP, x.Offset, "0"}
			if d.Kind != audit.Skipped {
				named.value = recordIDOf([]byte(x.Key), []byte(x.Value)).String()
			}
			if d.Kind == audit.Lost && d.Cause.Acks == 0 { // the producer never learns the offset
				named.offset = -1
			}
			r.damaged[named]--
			require.GreaterOrEqual(t, r.damaged[named], 0, "%+v of %+v", x, d)
		}
	}
	if len(r.w.Damage()) < audit.MaxDamage {
		require.Equal(t, []int64{r.Lost, r.Duplicated, r.Reordered, r.Reread, r.Skipped},
			[]int64{totals[audit.Lost], totals[audit.Duplicated], totals[audit.Reordered],
				totals[audit.Reread], totals[audit.Skipped]})
	}
}

func TestDamageDoesNotDependOnHowTimeIsDivided(t *testing.T) {
	damaged := tally.AtLeast(t, 10, "histories with new damage")
	rapid.Check(t, func(t *rapid.T) {
		s := newRandomSandbox(t)
		s.play(sandboxMoves)
		for _, move := range []string{"kill b1 losing=3", "start b1", "restart MEMBER"} {
			if err := s.try(move); err != nil {
				t.Log(err) // the broker is down already
			}
		}
		before, whole := s.run.W.Damage(), s.run.Clone()
		pass := func(r *sim.Run, span api.Span) {
			beginWait(r, r.W.Now.Add(span))
			for more := true; more; {
				_, more = sim.Next(r)
			}
		}
		for range 200 {
			pass(s.run, 100*api.Millisecond)
		}
		pass(whole, 20*api.Second)
		divided := s.run.W.Damage()
		require.Equal(t, whole.W.Damage(), divided)
		damaged.If(len(divided) > len(before))
	})
}

func TestDamageIsBoundedAndClonesKeepTheirs(t *testing.T) {
	run := sim.NewRun()
	mustRun(t, run, "cluster brokers=1", "topic t", "producer p", "produce p t count=20",
		"consumer c t group=g auto.offset.reset=earliest", "wait 4s", "poll c rewind", "wait 1s")
	early := run.W.Clone()
	want := fmt.Sprint(early.Damage())
	for range audit.MaxDamage + 5 {
		mustRun(t, run, "poll c rewind", "wait 31s")
	}
	require.Equal(t, want, fmt.Sprint(early.Damage()))
	require.Len(t, run.W.Damage(), audit.MaxDamage)
	require.Len(t, run.W.Damage()[0].Records, audit.MaxRecords)
	require.Equal(t, world.Counters{Acknowledged: 20, Reread: 20 * (audit.MaxDamage + 6)},
		run.W.Counters())
}

func (id recordID) String() string { return id.producer + strconv.FormatInt(id.n, 10) }
