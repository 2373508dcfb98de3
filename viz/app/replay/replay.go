package replay

import (
	"errors"
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/sim/rerun"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// A replay shows this much tick by tick, before and after the runs part. The time after it lets
// the second run finish what the first has failed at, such as a retry. While that run is still
// saving the lost records, the replay goes on for at most savingMax more.
const leadIn, aftermath, savingMax = 3 * slice, 6 * slice, 15 * slice

// Replay is a history played twice, up to a little after the runs part: as it was, and with a
// change.
type Replay struct {
	// Effect is that of these two runs alone.
	Effect
	Original, Changed *trace.Timeline
	// Start is the step of Original from which it has ticks.
	Start int
	// Parting is the first step of Original at which Measure differs as it does in the end. It is 0
	// if the runs do not part.
	Parting int
	// Rest is the last such step, or else the last of all.
	Rest    int
	Measure *world.Measure
	// ScoredAt is the time at which the user's own run has its outcome in Effect.
	ScoredAt api.Time
}

func newReplay(h *rerun.History, own, other *trial, tick api.Span) (*Replay, error) {
	r := &Replay{Effect: effectOf(other.change, []*result{own.result}, []*result{other.result}),
		ScoredAt: own.result.end.Now}
	differs := r.difference()
	var times []api.Time
	for _, m := range slices.Concat(own.result.marks, other.result.marks) {
		if differs(own.result.outcomeAt(m.at), other.result.outcomeAt(m.at)) {
			times = append(times, m.at)
		}
	}
	from, to := h.End.Add(-leadIn), h.End
	if len(times) > 0 {
		from, to = slices.Min(times).Add(-leadIn), slices.Min(times).Add(aftermath)
	}
	first, second := own.before(from), other.before(from)
	for last := to.Add(savingMax); ; to = to.Add(slice) {
		err := errors.Join(first.play(h, from, to, tick),
			second.play(h, from, to, tick))
		if err != nil {
			return nil, err
		}
		if to >= last || !r.isSaving(first.Player().World(), second.Player().World()) {
			break
		}
	}
	r.Original, r.Changed = first.Player().Timeline(), second.Player().Timeline()
	r.Start, r.Rest = r.Original.StepAt(from), r.Original.Len()
	original, changed := r.Original.Walk(), r.Changed.Walk()
	differsAt := func(n int) bool {
		a, b := original.World(n).Outcome(), changed.World(r.Aligned(n)).Outcome()
		return differs(&a, &b)
	}
	for n := r.Start; n <= r.Original.Len() && r.Parting == 0 && len(times) > 0; n++ {
		if differsAt(n) {
			r.Parting = n
		}
	}
	for r.Parting > 0 && !differsAt(r.Rest) {
		r.Rest--
	}
	return r, nil
}

// difference sets Measure to the most severe one that differs, and returns the test for that
// difference. Records fail long after the stall that shows why, so they come last.
func (r *Replay) difference() func(own, other *world.Outcome) bool {
	sign := 0
	for i := range slices.Backward(world.Measures) {
		if m := &world.Measures[i]; r.Compare(m) != 0 && (r.Measure == nil || m.ID != "failed") {
			r.Measure, sign = m, r.Compare(m)
		}
	}
	return func(own, other *world.Outcome) bool {
		if r.Measure == nil || compare(r.Measure, other, own) != sign {
			return false
		}
		stall := r.Measure.Stall // two stalls that both go on look alike
		bothGoOn := stall != nil && stall(own).Open && stall(other).Open
		return !bothGoOn || stall(&r.Own).Open && stall(&r.Other).Open
	}
}

// Aligned returns the step of Changed that has the simulated time of step n of Original.
func (r *Replay) Aligned(n int) int {
	last := r.Changed.Len()
	if n == 0 || n == r.Original.Len() {
		return min(n, 1) * last
	}
	now := r.Original.Step(n).At
	step := 1 + sort.Search(last-1, func(i int) bool { return r.Changed.Step(i+1).At >= now })
	for m := n - 1; m > 0 && r.Original.Step(m).At == now && step < last &&
		r.Changed.Step(step+1).At == now; m-- {
		step++ // commands take no time
	}
	return step
}
