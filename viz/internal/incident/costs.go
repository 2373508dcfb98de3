package incident

import (
	"iter"
	"slices"

	"highwater/viz/internal/words/events"
)

// Costs lists what a world's outcome counts besides its damage and its errors, such as a stall or
// stranded records. Each has a sentence, and its cause if one is known.
func Costs(w Words) iter.Seq2[string, string] {
	return func(yield func(cost, cause string) bool) {
		o := w.World.Outcome()
		o.Lost, o.Resurrected, o.Skipped, o.Duplicated, o.Reordered, o.Reread = 0, 0, 0, 0, 0, 0
		o.Failed, o.Aborted, o.Unassigned = 0, 0, 0
		if o.Unreadable.Obstacle.Reason == "open-transaction" { // that is damage too
			o.Unreadable.Records = 0
		}
		ongoing, past := harms(&o)
		causes := slices.Concat(w.causes(&o), w.mirroring(&o))
		for _, m := range slices.Concat(ongoing, past) {
			var cause string
			if i := slices.IndexFunc(causes,
				func(p paragraph) bool { return slices.Contains(p.measures, m.ID) }); i >= 0 {
				cause, causes[i].text = causes[i].text, ""
			}
			if !yield(events.Capital(w.Measure(m, &o))+".", cause) {
				return
			}
		}
	}
}
