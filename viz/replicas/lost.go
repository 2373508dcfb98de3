package replicas

import (
	"highwater/viz/draw"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// lost lists the records that the cluster has lost. Those that reached no log have no offset.
func (s *scene) lost() (list []promise) {
	for _, run := range logrow.Lost(s.in, s.topic, s.part) {
		for _, r := range run.Records {
			if run.Cluster == s.at {
				list = append(list, promise{offset: r.Offset, key: r.Key, fate: broken})
			}
		}
	}
	return list
}

// countLosses writes the number of lost records in a box, unless an outcome tells it. It reports
// whether it has.
func (s *scene) countLosses(b draw.Box) bool {
	cue, text := &s.in.Cue, s.in.Say("replicas.lost", "n", len(s.lost()))
	if !s.hasLosses() || cue.Question || cue.HasOutcome || !cue.Subject.HasAll() ||
		s.T.Words(theme.Body).Bold().Width(text)+14 > b.W {
		return false
	}
	view.Badge(s.Kit, b.Pad(0, min(2, max(b.H-labelRow, 0)/2)), b.X, text, s.T.Gone.Edge)
	return true
}

// promiseIn returns the latest promise in a column. In a folded column it stands for all of them.
func promiseIn(list []promise, c strip.Column) (latest promise, ok bool) {
	n := 0
	for _, p := range list {
		if c.From <= p.offset && p.offset < c.To {
			latest = p
			n++
		}
	}
	if n > 1 && !c.Single() {
		latest.key = view.Times(n)
	}
	return latest, n > 0
}
