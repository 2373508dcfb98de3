package survey

import (
	"highwater/core/cleaner"
	"highwater/core/log"
)

// Step is one pass of several.
type Step struct {
	// Now is the broker's clock: a later pass waits for the delete horizons that the one before has
	// set.
	Now int64
	// Before and After are the bytes of the partition, Records are those that go.
	Before, After, Records int64
}

// stepsMax ends a series that would not end by itself.
const stepsMax = 16

// follow applies a pass, and after it, if all are wanted, those that follow until nothing changes
// any more. It tells of those that remove something.
//
// A broker makes a later pass only when there are new records. What it then does to the old ones is
// what a pass over all of them does, so the log counts as dirty from its beginning.
func follow(l *log.Log, plan cleaner.Plan, all bool) []Step {
	var steps []Step
	size := l.SizeInBytes()
	for range stepsMax {
		before := l.SizeInBytes()
		cleaner.Apply(l, &plan)
		s := Step{Now: plan.Now, Before: size, After: l.SizeInBytes(),
			Records: plan.Stats.RecordsBefore - plan.Stats.RecordsAfter}
		if s.Records > 0 || s.After < s.Before {
			steps, size = append(steps, s), s.After
		}
		now := plan.Now
		if !plan.Full {
			now = max(now, horizon(l, plan.EndOffset))
			l.CleanerCheckpoint = l.LogStart
		}
		changed := s.Records > 0 || s.After != before || plan.Stats.Horizons > 0 || plan.Full
		if !all || plan.Death != nil || !changed && now == plan.Now {
			break
		}
		plan = cleaner.Walk(l, cleaner.Settings{Slots: plan.Slots}, now, nil)
	}
	return steps
}

// horizon is the latest delete horizon below an offset, -1 without one.
func horizon(l *log.Log, end int64) int64 {
	last := int64(-1)
	for i := range l.Segments {
		for j := range l.Segments[i].Batches {
			b := &l.Segments[i].Batches[j]
			if ms, ok := b.DeleteHorizon(); ok && b.BaseOffset < end {
				last = max(last, ms)
			}
		}
	}
	return last
}
