package strip

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Ruler writes the offsets over their columns, except narrow ones outside the subject.
func (a *Axis) Ruler(k ui.Kit, row draw.Box, px float32) {
	const quietLeast = 22
	for i, c := range a.Cols {
		isPile := !c.Single() && !a.Elides
		if a.quiet != nil && a.quiet[i] && (isPile || a.Width(c.From) < quietLeast) {
			continue
		}
		logview.Offset(k, draw.B(a.Left(c.From), row.Y, a.Width(c.From), row.H), c.From, c.To, px)
	}
}

// Source is the broker from which a log fetches in the step that plays; 0 if it does not fetch.
func (p *Play) Source(l *Log) api.NodeID {
	for i := range p.Wins {
		if e := &p.in.Step.Events[i]; e.Kind == event.Fetched && l.About(e) {
			return e.Peer
		}
	}
	return 0
}

// Arrive draws a cell that has come the share t of its way. A fetched cell travels the distance dy
// from its source's row; with dy 0 it drops in from the clients' side.
func Arrive(k ui.Kit, b draw.Box, dy, t float32, cell func(draw.Box)) {
	switch {
	case t >= 1:
		cell(b)
	case t <= 0:
	case dy == 0:
		nodeview.InFlight(k, func() { k.Faded(t, func() { cell(b.Shift(0, (t-1)*30)) }) })
	default:
		nodeview.InFlight(k, func() { cell(b.Shift(0, (1-t)*dy)) })
	}
}

// Pile draws the records of a folded column, with those that are joining them as a second pile.
func (p *Play) Pile(k ui.Kit, l *Log, c Column, b draw.Box, dy float32, style draw.Style,
	px float32) {
	p.in.Explain(view.SymbolFolded)
	b = b.Pad(2, min(8, b.H/9))
	had, has := l.Had.Within(c), l.Has.Within(c)
	t := p.Comes(l, min(c.To, l.After.EndOffset)-1)
	if t >= 1 {
		had = has
	}
	stack := logview.Pile
	if p.in.Machine != nil {
		stack = logview.MorePile
	}
	if had > 0 {
		stack(k, b, had, style, px)
	}
	if has > had {
		Arrive(k, b, dy, t, func(b draw.Box) { stack(k, b, has-had, style, px) })
	}
	tip := p.in.Say("replicas.folded", "n", has, "from", c.From, "to", c.To-1)
	k.Hit(draw.Hit{Box: ui.Target(b), Tip: tip, Say: tip})
}
