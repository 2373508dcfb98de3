package view

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/planner"
)

// ClientPlan is the places of the clients for a whole scene, around logs that the caller places.
type ClientPlan struct {
	// Above and Below are the room that the cards take around the logs, and Notice is that of the
	// weakened rules, at the very top. A screen drops a row by setting it to 0.
	Above, Below, Notice float32

	area   draw.Box
	layout *planner.Layout
	filter func(*Action) bool
}

// PlanClients finds places for the scene's clients that pass a filter. Writers stand left of the
// logs and readers right, if that leaves the logs their width. Otherwise they share one column, or
// stand above and below. It reads only Stops.
func PlanClients(in *Input, area draw.Box, logsWidth float32, weakened []string,
	filter func(*Action) bool) ClientPlan {
	p := ClientPlan{area: area, filter: filter, Notice: in.noticeHeight(weakened, area.W)}
	p.layout = planner.Plan(planner.Stage{Area: area, Theme: in.Theme, Grows: in.Bare},
		CastClients(in, filter), planner.Brokers{Names: planner.NamesAbove,
			Width: planner.Width{Least: logsWidth, Usual: logsWidth, Most: area.W},
			Rows:  func(planner.Columns) planner.Rows { return planner.Rows{} }})
	logs := p.layout.Body
	for _, card := range slices.Concat(p.layout.Producers, p.layout.Consumers) {
		switch card.Side {
		case draw.Up:
			p.Above = max(p.Above, logs.Y-card.Box.Y)
		case draw.Down:
			p.Below = max(p.Below, card.Box.Bottom()-logs.Bottom())
		}
	}
	return p
}

// Around returns the cards of a moment, around the box of the logs. Call it before drawing those.
func (p ClientPlan) Around(in *Input, logs draw.Box, weakened []string) *Clients {
	var layout planner.Layout
	if p.layout != nil {
		layout = p.layout.Around(logs, p.Above, p.Below)
	}
	c := ClientsIn(in, &layout, p.filter)
	c.weakened, c.notice = weakened, draw.B(p.area.X, logs.Y-p.Above-p.Notice, p.area.W, p.Notice)
	return c
}
