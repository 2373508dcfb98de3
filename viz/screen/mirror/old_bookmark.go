package mirror

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// withOldBookmark keeps the committed offset of an earlier stop beside the records that it has made
// a group read twice.
func (s *scene) withOldBookmark(l *sitelogs.Lane, marks []mark) []mark {
	i := slices.IndexFunc(marks, func(m mark) bool { return m.id == "reread" })
	isBookmark := func(m mark) bool { return m.shape == committedPointer }
	if i < 0 || s.IsLive() || s.ComparesTools() || slices.ContainsFunc(marks, isBookmark) {
		return marks
	}
	offset, tp := marks[i].From, api.TP{Topic: l.Topic, Partition: l.Part}
	isThere := func(p world.Pointer) bool { return p.Committed() && p.Offset == offset }
	for _, stop := range s.In.Stops() {
		if stop.Step.N < s.In.Step.N && l.Site < cluster.Clusters(stop.After) &&
			slices.ContainsFunc(stop.After.Pointers(l.Site, tp), isThere) {
			return append(marks, mark{Column: stage.Column{From: offset, To: offset},
				id: "old-bookmark", shape: committedPointer, tone: view.ToneFlight,
				text: s.In.Say("sites.old-bookmark"), short: s.In.Say("sites.old-bookmark-short")})
		}
	}
	return marks
}
