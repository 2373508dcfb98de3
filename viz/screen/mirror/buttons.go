package mirror

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/sitelogs"
)

// underClients stands for a log's id in the name of the clients' foot. No topic has such a name.
const underClients = "(clients)"

// footOf names the row for buttons under one of a site's logs or, without one, under all it holds.
func footOf(site int, log string) string {
	return "buttons " + sitelogs.ClusterObject(site) + " " + log
}

// feet are the rows that a site keeps for its own buttons, its brokers' and its clients'.
func (p *planner) feet(site int) (rows table) {
	feet := p.in.Demands().Feet
	add := func(log string, height float32) {
		if height > 0 {
			rows = append(rows,
				part{Name: footOf(site, log), Size: height, Priority: fit.Essential})
		}
	}
	add("", feet.Of(sitelogs.ClusterObject(site)))
	for _, id := range p.seats[site].logs {
		add(id, feet.Of(id))
	}
	asks := func(c client) bool { return c.site == site && feet.Of(c.name) > 0 }
	if p.anyStop(func(s *scene) bool {
		return len(s.In.Moves) > 0 && slices.ContainsFunc(s.clients, asks)
	}) { // a card cannot grow, so its buttons stand under it
		add(underClients, invite.Height+2*invite.Gap)
	}
	return rows
}

// brokerBox is the place of a replica's broker: its log, the marks under that, and its foot.
func (y *layout) brokerBox(l *sitelogs.Lane) draw.Box {
	return y.logRow(l, partRecords).Join(y.logRow(l, rowMarks)).
		Join(y.logRow(l, footOf(l.Site, l.ID)))
}

// drawButtons draws moves on a roof or between two sites. On a low stage they shrink with that row.
func (s *scene) drawButtons(moves invite.Moves, row draw.Box) {
	const overhang = 1
	for i, b := range moves.Places(s.T, row) {
		moves[i].Draw(s.Kit, b.Pad(0, max((b.H-max(row.H, labelRow))/2-overhang, 0)))
	}
}
