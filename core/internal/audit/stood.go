package audit

import (
	"cmp"
	"slices"

	"highwater/core/api"
)

// Period is a stretch of time.
type Period struct{ From, To api.Time }

// periodsMax is how many stalls a flow remembers. Beyond that, the two oldest become one.
const periodsMax = 32

// remember adds a stall that has ended to the flow's earlier ones, which clones share.
func (s *flowState) remember(ended Stall) {
	s.stood = append(slices.Clip(s.stood), Period{From: ended.From, To: ended.end()})
	if len(s.stood) > periodsMax {
		s.stood[1].From = s.stood[0].From
		s.stood = s.stood[1:]
	}
}

// Stood returns the periods in which any flow of reads, or any of writes, was stalled. They are in
// order and do not overlap. hindered is that of WorstStall.
func (a *Audit) Stood(now api.Time, reads bool, hindered func(Flow) bool) (merged []Period) {
	var all []Period
	for i := range a.flows {
		f := &a.flows[i]
		if f.Reads != reads {
			continue
		}
		all = append(all, f.stood...)
		if api.Span(f.until-f.since) >= StallLeast {
			all = append(all, Period{From: f.since, To: f.until})
		}
		if worst := f.worst(now, hindered); worst.Length > 0 {
			all = append(all, Period{From: worst.From, To: worst.end()})
		}
	}
	slices.SortFunc(all, func(x, y Period) int { return cmp.Compare(x.From, y.From) })
	for _, p := range all {
		if last := len(merged) - 1; last >= 0 && p.From <= merged[last].To {
			merged[last].To = max(merged[last].To, p.To)
		} else {
			merged = append(merged, p)
		}
	}
	return merged
}
