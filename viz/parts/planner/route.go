package planner

import (
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
)

// The sizes of a route, in points.
const (
	// Arrowhead is the length of the straight end that a route leaves for one.
	Arrowhead = 9
	// routeIndent keeps a route away from the round corners of a card.
	routeIndent = 16
	// A broker that is nearer to the edge of the body has no other one before it.
	nearEdge = 30
)

// Route is the way from a card to a broker or to one of its logs. It goes around all other brokers
// and cards.
func (l *Layout) Route(card *Card, to draw.Box) []draw.Pt {
	b := card.Box
	switch card.Side {
	case draw.Left:
		return l.across(b, to, b.Right(), to.X)
	case draw.Right:
		return l.across(b, to, b.X, to.Right())
	case draw.Down:
		return l.routeUp(card, to)
	}
	start := draw.P(b.X+routeIndent, b.Bottom())
	switch {
	case !l.linked && !card.behind && to.Y-l.Body.Y < nearEdge:
		return []draw.Pt{start, {X: start.X, Y: l.Body.Y + cardPaddingLeast}}
	case l.linked && b.X == l.Body.X:
		return l.alongLane(to, draw.P(b.X, b.Mid().Y))
	}
	return l.alongLane(to, start, draw.P(start.X, start.Y+cardGapLeast))
}

// routeUp leads from a card under the brokers. That of a group's member starts at the group's edge.
func (l *Layout) routeUp(card *Card, to draw.Box) []draw.Pt {
	b, outer := card.Box, card
	for i := range l.Consumers {
		if l.Consumers[i].Box.Has(b.Mid()) {
			outer = &l.Consumers[i]
		}
	}
	bottom, isLast := l.Body.Bottom(), l.linked || l.Body.Bottom()-to.Bottom() < nearEdge
	if l.linked && areStacked(l.Consumers) {
		x := l.Body.X + nodeview.Padding
		return []draw.Pt{{X: b.X, Y: b.Mid().Y}, {X: x, Y: b.Mid().Y}, {X: x, Y: bottom}}
	}
	if !isLast || outer.behind {
		return l.AroundBrokers(card, to)
	}
	shared := draw.B(l.Body.X, b.Y, l.Body.W, b.H).Meet(b)
	if shared.W >= 2*routeIndent {
		return []draw.Pt{{X: shared.Mid().X, Y: outer.Box.Y}, {X: shared.Mid().X, Y: bottom}}
	}
	x, turn := l.Body.X+routeIndent, outer.Box.Y-Arrowhead-1
	return []draw.Pt{{X: b.Mid().X, Y: outer.Box.Y}, {X: b.Mid().X, Y: turn}, {X: x, Y: turn},
		{X: x, Y: bottom}}
}

// AroundBrokers is the way from a card under the brokers to one of them, past those below it.
func (l *Layout) AroundBrokers(card *Card, to draw.Box) []draw.Pt {
	start := draw.P(card.Box.X+routeIndent, card.Box.Y)
	return l.alongLane(to, start, draw.P(start.X, start.Y-Arrowhead-1))
}

// alongLane continues a route along the left edge of the brokers. Without a lane of its own, it
// runs in the stage's margin and ends inside the broker.
func (l *Layout) alongLane(to draw.Box, start ...draw.Pt) []draw.Pt {
	const inMargin = 7
	x := l.Body.X - inMargin
	if l.linked {
		x = l.Body.X - laneWidth + cardPaddingLeast
	}
	y := to.Mid().Y
	return append(start, draw.P(x, start[len(start)-1].Y), draw.P(x, y),
		draw.P(max(to.X, x+Arrowhead), y))
}

// BetweenBrokers is the way from a row of one broker to that of another, in the lane beside them.
// Routes with neighbouring indexes stay apart.
func (l *Layout) BetweenBrokers(from, to draw.Box, index int) []draw.Pt {
	const apart = 4
	edge := l.Body.Right()
	x := edge + laneWidth - 1 - float32(index%2*apart)
	return []draw.Pt{{X: edge, Y: from.Mid().Y}, {X: x, Y: from.Mid().Y}, {X: x, Y: to.Mid().Y},
		{X: edge, Y: to.Mid().Y}}
}

// across leads over the gap beside a card. A lone route is straight where the two boxes face each
// other. Lasting ones fan out from the middle of the card.
func (l *Layout) across(card, to draw.Box, fromX, toX float32) []draw.Pt {
	top, bottom := max(card.Y, to.Y), min(card.Bottom(), to.Bottom())
	y := (top + bottom) / 2
	if !l.linked && bottom-top > routeIndent {
		return []draw.Pt{{X: fromX, Y: y}, {X: toX, Y: y}}
	}
	return curve(draw.P(fromX, card.Mid().Y), draw.P(toX, to.Mid().Y))
}

// curve leaves one point and reaches the other horizontally.
func curve(from, to draw.Pt) []draw.Pt {
	const points, straight = 12, 0.2 // of the width, at each end
	route := []draw.Pt{from}
	for i := 0; i <= points && from.Y != to.Y; i++ {
		t := float32(i) / points
		// A cubic Bézier curve whose inner points lie halfway across.
		x := float32(1.5*t*(1-t)) + float32(t*t*t)
		y := float32(t*t) * (3 - float32(2*t))
		route = append(route, draw.P(draw.Lerp(from.X, to.X, draw.Lerp(straight, 1-straight, x)),
			draw.Lerp(from.Y, to.Y, y)))
	}
	return append(route, to)
}
