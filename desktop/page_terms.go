package desktop

import (
	"cmp"
	"slices"
	"strings"

	"highwater/desktop/prose"
	"highwater/publish/article"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
)

// tieTerms ties those of a figure that has been opened to its objects.
func (p *page) tieTerms(index int, live *article.Live) {
	f := &p.figures[index]
	f.standIns = map[string]string{}
	eachBlock(p.blocks, func(b *article.Block) {
		for _, span := range b.AllSpans() {
			if l := span.Link; l != nil && l.Term != "" && l.Figure == index {
				live.Tie(l)
				f.spoken = append(f.spoken, l.Object.Name)
				f.standIns[l.Object.Name] = l.Object.StandIn
			}
		}
	})
}

// follow goes to a link's own stop, or else to its object's.
func (f *pageFigure) follow(l *article.Link) {
	stop := cmp.Or(l.Stop, l.Object.Stop)
	if f.player.HasStop(stop) {
		f.player.GoTo(stop)
		f.ledTo = f.player.PlaceOf(stop)
	}
}

// staysFor reports whether a term without a moment of its own leaves a figure in use where it is.
func (f *pageFigure) staysFor(l *article.Link) bool {
	return l.Stop == "" && f.player.IsInUse(f.ledTo) && f.draws(l.Object.Name)
}

// ringStandIn rings what stands in for the lit object, if a figure has been drawn without that.
func (c pageColumn) ringStandIn(index int) {
	const apart, radius = 3, 10
	f, lit := &c.page.figures[index], c.page.hand.lit()
	name := f.standIns[lit.object]
	if lit.figure != index || name == "" || f.player == nil || f.draws(lit.object) {
		return
	}
	scale := f.box.W / f.player.Frame.W
	for _, g := range f.player.Frame.Groups {
		if slices.Contains(strings.Fields(vector.NamesOf(&g)), name) {
			b := draw.B(g.Box.X*scale, g.Box.Y*scale, g.Box.W*scale, g.Box.H*scale)
			c.kit.Rect(b.Shift(f.box.X, f.box.Y).Inset(-apart), prose.Lit.Round(radius))
		}
	}
}
