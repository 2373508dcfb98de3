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

// losses draws the lost records over the offsets they had, with their number.
func (s *scene) losses(row draw.Box) {
	list := s.lost()
	if len(list) == 0 || row.Empty() || s.in.Cue.Question {
		return
	}
	var span draw.Box
	for _, c := range s.ax.Cols {
		if p, ok := promiseIn(list, c); ok {
			cell := draw.B(s.ax.Left(c.From), row.Y, s.ax.Width(c.From), row.H)
			s.promise(p, cell.Pad(2, 2))
			span = span.Join(cell)
		}
	}
	text := s.in.Say("replicas.lost", "n", len(list))
	if span.X-row.X >= s.T.Words(theme.Body).Bold().Width(text)+14 {
		row.W = span.X - row.X - 2
	}
	view.Badge(s.Kit, row.Pad(0, 2), span.Right()+2, text, s.T.Gone.Edge)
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
