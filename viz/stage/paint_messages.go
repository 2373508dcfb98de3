package stage

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// cardWidth is the room that a fetch request or response needs on a phone.
const cardWidth = 156

func (p *painter) paintMessages() {
	for i := range p.model.Messages {
		m := &p.model.Messages[i]
		from, to, beside := p.model.host(m.From), p.model.host(m.To), p.model.host(m.Beside)
		switch {
		case m.Shape == Fetch:
			p.paintFetch(m)
		case m.Shape == Parcel:
			p.paintParcel(m)
		case m.Shape == Attempt:
			p.paintAttempt(m)
		case m.Shape == Held && to >= 0:
			p.paintHeld(m, &p.hosts[to])
		case from < 0 || to < 0 || from == to:
		case m.Shape == Token:
			p.paintToken(m, beside, from+to-beside)
		default:
			axis := &p.Axes[m.Partition]
			m.DrawCard(p.Kit, p.cardLane(m, beside, from+to-beside), to < from, theme.Body,
				func(width float32) float32 {
					return axis.Left(m.Offset) + axis.Width(m.Offset)/2 - width/2
				})
		}
	}
}

// gapOf is the space next to a host, on the side of another.
func (p *painter) gapOf(host, other int) draw.Box {
	box := p.hosts[host].Box
	gap := draw.B(p.Axes[0].X, box.Bottom(), box.Right()-p.Axes[0].X, p.Gap)
	if other < host || host == len(p.hosts)-1 {
		gap.Y = box.Y - gap.H
	}
	return gap
}

// cardLane is the gap beside a host or, if that would mislead, the room after its log.
func (p *painter) cardLane(m *Message, host, other int) draw.Box {
	gap, axis := p.gapOf(host, other), &p.Axes[m.Partition]
	logs := p.model.Hosts[host].Logs
	i := slices.IndexFunc(logs, func(l Log) bool { return l.Partition == m.Partition })
	records := p.hosts[host].logs[i].records
	records.W -= p.table
	_, afterLog := records.CutLeft(axis.Left(logs[i].End)-records.X, sideGap)
	// Between two followers, a message would seem to go from one to the other.
	isFar := max(host-other, other-host) > 1 && afterLog.W >= cardWidth
	hasCuts := slices.ContainsFunc(p.model.Hosts, func(h Host) bool { return h.Cut.Forms != nil })
	if isFar || gap.H < textRow || hasCuts || len(p.Axes) > 1 {
		return afterLog
	}
	return gap
}

// DrawCard draws the message in a lane, if it fits. left places a card of some width.
func (m *Message) DrawCard(k ui.Kit, lane draw.Box, goesUp bool, px float32,
	left func(width float32) float32) {
	const margins, arrowAt, textAt = 34, 14, 25
	height, ink := min(lane.H-2, px+13), k.T.Flight
	words := k.T.Words(min(px, height-4)).Bold().In(ink.Edge)
	width := words.Width(m.Label) + margins
	if words.Px < theme.Tiny || words.Px > height-3 || width > lane.W {
		return
	}
	side, tip, way := draw.Down, float32(5), m.Done
	if goesUp {
		side, tip, way = draw.Up, -tip, 1-way
	}
	b := draw.B(min(max(left(width), lane.X), lane.Right()-width),
		draw.Lerp(lane.Y+1, lane.Bottom()-1-height, way), width, height)
	paint := func() {
		k.Rect(b, ink.Style(1.6, 8))
		k.Triangle(draw.P(b.X+arrowAt, b.Mid().Y+tip), side, 10, draw.Fill(ink.Edge))
		k.TextIn(draw.B(b.X+textAt, b.Y, width-textAt-2, height), m.Label, words)
	}
	group := draw.Group{ID: m.ID, Role: draw.RoleMessage, Say: m.Label, Box: b,
		Names: PartName("fetch")}
	k.Group(group, func() { k.Faded(m.Opacity, func() { k.At(draw.Fx, paint) }) })
	if m.Select != "" {
		k.Hit(draw.Hit{Box: ui.Target(b), Line: m.Select, Tip: m.Label, Say: m.Label})
	}
}

// paintToken flies between places without words. At the other host, tokens stand side by side.
func (p *painter) paintToken(m *Message, host, other int) {
	const inset, afterName = logview.MarkerHeight/2 + 5, 112
	chip := logview.Marker{ID: m.ID, Tint: m.Tone.Pair(p.T), Label: m.Label}
	width, own, far := chip.Width(p.T), p.hosts[host].Box, p.hosts[other].Box
	index := host
	if host > other {
		index--
	}
	to := draw.P(far.Right()-narrowEdge-width/2-float32(float32(index)*width), far.Bottom()-inset)
	from := draw.P(to.X, own.Bottom()-inset)
	if p.Name == 0 {
		from = draw.P(own.X+afterName+width/2, own.Y+inset)
	}
	if m.From != m.Beside {
		from, to = to, from
	}
	at := draw.P(draw.Lerp(from.X, to.X, m.Done), draw.Lerp(from.Y, to.Y, m.Done))
	nodeview.InFlight(p.Kit, func() { chip.Badge(p.Kit, at) })
}

// paintHeld draws a message above its receiver while it waits, and then its arrival.
func (p *painter) paintHeld(m *Message, place *hostPlace) {
	const turn, besideName = 0.6, 126 // it goes down beside the name, and then under it
	const inset = logview.MarkerHeight/2 + 4
	gap := max(p.Gap, place.GapAbove)
	if gap < logview.MarkerHeight {
		return
	}
	badge := logview.Marker{ID: m.ID, Names: PartName(m.ID), Tint: m.Tone.Pair(p.T),
		Hollow: !m.IsRefused, Label: m.Label}
	at := draw.P(place.Box.X+sideGap+badge.Width(p.T)/2, place.Box.Y-gap/2)
	if m.Done == 0 || p.hasChips || place.NameInLine { // those leave no room in the broker
		badge.Badge(p.Kit, at)
		return
	}
	badge.Say, badge.Label = m.Label, m.Short
	end := draw.P(place.Box.X+narrowEdge+badge.Width(p.T)/2, place.Box.Bottom()-inset)
	if p.Name == 0 {
		end.Y = place.logs[0].records.Y - inset
	}
	if m.IsRefused {
		badge.Badge(p.Kit, end)
		return
	}
	at = draw.P(draw.Lerp(place.Box.X+besideName, end.X, theme.Phase(m.Done, turn, 1)),
		draw.Lerp(at.Y, end.Y, theme.Phase(m.Done, 0, turn)))
	nodeview.InFlight(p.Kit, func() { badge.Badge(p.Kit, at) })
}

// paintTies joins chips by brackets at their left, if they have a column.
func (p *painter) paintTies() {
	const out = 12
	for _, tie := range p.model.Ties {
		from, to := p.model.host(tie.From), p.model.host(tie.To)
		if p.Columns.Outcome == 0 || from < 0 || to < 0 {
			continue
		}
		start, ink := p.chipBox(&p.hosts[from]), tie.Tone.Pair(p.T).Edge
		tip := draw.P(start.X, p.chipBox(&p.hosts[to]).Mid().Y)
		p.At(draw.Links, func() {
			p.Line(draw.Edge(ink, 1.4), draw.P(start.X, start.Mid().Y),
				draw.P(start.X-out, start.Mid().Y), draw.P(start.X-out, tip.Y), tip)
			p.Triangle(tip, draw.Right, 7, draw.Fill(ink))
		})
	}
}

// paintCuts draws each cut link in the gap between a host and the leader, and names its two ends.
func (p *painter) paintCuts() {
	const indent, afterSign, apart, widthLeast = 12, 14, 36, 24
	leader := max(slices.IndexFunc(p.model.Hosts, func(h Host) bool { return h.Leads }), 0)
	var used, usedAt float32 // the width that is taken in the gap at a height
	for i := range p.model.Hosts {
		cut := p.model.Hosts[i].Cut
		if cut.Forms == nil {
			continue
		}
		gap, box := p.gapOf(i, leader), p.hosts[i].Box
		if gap.Y != usedAt {
			used, usedAt = 0, gap.Y
		}
		_, gap = gap.CutLeft(used+indent, 0)
		if gap.H < textRow || gap.W < widthLeast {
			gap = draw.B(box.Right()-2, box.Y, 0, box.H)
		}
		logview.CutLink(p.Kit, draw.P(gap.X, gap.Y), draw.P(gap.X, gap.Bottom()))
		_, gap = gap.CutLeft(afterSign, 0)
		var width float32
		p.Group(draw.Group{ID: cut.ID, Role: draw.RoleNote, Box: gap, Names: PartName("cut")},
			func() { width = logview.Whole(p.Kit, gap, cut.styled(p.T).Words, cut.Forms...) })
		used += width + apart
		if width == 0 {
			p.Legend = append(p.Legend, CutLegend)
		}
	}
}

// paintWires joins neighbours. Together these make up the longer ways.
func (p *painter) paintWires() {
	const stroke = 1.5
	for i := 1; p.model.HasWires && i < len(p.hosts); i++ {
		p.At(draw.Links, func() {
			p.Line(draw.Edge(p.T.Line, stroke).MayCross(), p.between(i-1, i)...)
		})
	}
}
