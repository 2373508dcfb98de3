package view

import (
	"highwater/core/api"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/theme"
)

// WayOf is how far a message has come on its way. One that will be lost does not come further than
// the place where it breaks, but never goes back.
func (t *Deliveries) WayOf(w *world.World, m *cluster.Message, now float64) float32 {
	if m.Arrived {
		return 1
	}
	sent, due := SinceStart(m.Sent), SinceStart(m.Due)
	way := float32(1)
	if due > sent {
		way = theme.Clamp(float32((now - sent) / (due - sent)))
	}
	lost, doomed := m.Lost, t.doomed[m.ID]
	if lost == why.None && cluster.Cut(w, m.From, m.To) {
		lost = why.LinkCut
	}
	switch {
	case lost == why.None:
		return way
	case lost == why.DroppedByCommand && doomed > 0.5:
		return doomed
	case lost == why.DroppedByCommand: // its time has been halved
		return way * 0.5
	}
	return min(way, max(breakOf(lost), doomed))
}

// breakOf is the part of the way that a message makes before it is lost.
func breakOf(lost why.Why) float32 {
	switch lost {
	case why.LinkCut:
		return CutAt
	case why.ConnClosed:
		return 0.7
	}
	return 0.5
}

// CutAt is where a cut link has its gap, as a part of the way from the client.
const CutAt = 0.62

// SinceStart is a moment in microseconds since the beginning.
func SinceStart(t api.Time) float64 { return float64(t - api.Start) }
