package app

import (
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/explain/sweep"
	"highwater/sim/line"
	"highwater/text/i18n"
	"highwater/viz/view"
)

// sweep begins to play random histories, or ends it. What has been counted is shown again.
func (s *Session) sweep() error {
	switch q := &s.quests; {
	case q.now == nil && q.trail.Odds != nil && s.countsAside():
		q.shownAt = s.playhead.Seeks
	case q.now != nil && q.now.Study != "":
		q.now = nil
	case sweep.Named(s.run().Lesson.Study) == nil:
		return s.refuse("error.nothing-to-find")
	default:
		q.trail, q.shownAt = Trail{ID: q.trail.ID + 1}, s.playhead.Seeks
		q.now = &Quest{ID: q.trail.ID, Study: s.run().Lesson.Study}
	}
	s.changed()
	return nil
}

// roll plays a typical history of a value: the first one that broke, if one did.
func (s *Session) roll(l line.Line) error {
	n := int(l.Number("bar", 1))
	st, odds := sweep.Named(s.run().Lesson.Study), s.quests.trail.Odds
	if st == nil || odds == nil || n < 1 || n > len(odds.Seeds) {
		return s.refuse("error.nothing-to-find")
	}
	return s.playFrom(st.Lines(st.Values[n-1], max(odds.Seeds[n-1], 1)))
}

// odds are what has been counted, as the stage shows it; nil while it shows a world.
func (s *snapshot) odds() *view.Odds {
	st, odds := sweep.Named(s.run().Lesson.Study), s.quests.trail.Odds
	if st == nil || odds == nil || odds.Runs == 0 || s.countsAside() || s.playhead.Playing {
		return nil
	}
	out := &view.Odds{Title: s.say("study." + st.Name),
		Axis: plain(s.say("study." + st.Name + "-axis")),
		Note: s.say("study.note", "n", odds.Runs*len(odds.Broken))}
	for i, broken := range odds.Broken {
		days := strconv.FormatFloat(float64(st.Values[i])/float64(api.Day), 'f', -1, 64)
		if s.lang == i18n.RU {
			days = strings.Replace(days, ".", ",", 1)
		}
		out.Bars = append(out.Bars, view.Bar{Label: days, Line: "roll " + itoa(i+1),
			Share: float32(broken) / float32(odds.Runs),
			Tip:   s.say("study.bar", "days", days, "n", broken, "of", odds.Runs)})
	}
	return out
}
