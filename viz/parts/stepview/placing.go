package stepview

import (
	"math"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// obstacle is something that a resting message should not cover, at a cost for each square point.
type obstacle struct {
	draw.Box
	cost float32
}

// The costs of a place, in points of distance from the ideal one.
const (
	wordsCost, recordCost       = 50, 0.05
	brieferCost, unlabelledCost = 14, 70
	// A place further along the wire could be taken for another order of arrival.
	strayCost = 2
)

// obstaclesIn lists the words and the records of a picture.
func obstaclesIn(ops []draw.Op, groups []draw.Group) (list []obstacle) {
	const ascent, height = 0.8, 1.05 // of the type's size
	for i := range ops {
		if o := &ops[i]; o.Kind == draw.KindText {
			ink := draw.B(o.X, o.Y-float32(ascent*o.Px), o.W, float32(height*o.Px))
			list = append(list, obstacle{Box: ink.Inset(-1), cost: wordsCost})
		}
	}
	for i := range groups {
		if groups[i].Role == draw.RoleRecord {
			list = append(list, obstacle{Box: groups[i].Box, cost: recordCost})
		}
	}
	return list
}

// placeTokens finds where each message rests: on its wire, or else in a row at the foot of a box.
func (v *View) placeTokens(look *theme.Theme, taken []obstacle, bounds, foot draw.Box) {
	for i, m := range v.traffic.Messages {
		t := token{Message: m, share: v.traffic.restingShare(i), bounds: bounds}
		switch wire, hasWire := v.declared.wires[m.ID]; {
		case m.Stage == Unsent:
			continue
		case hasWire:
			t.way = slices.Clone(v.declared.points(wire.way))
			t.isScreens = wire.isDrawn
			if t.isScreens {
				t.share = 1
			}
		case m.Stage == Arrived && m.ID != v.row().Message: // the decision's words need the room
			continue
		default:
			t.passBetweenNames(look, v.rowFor(&m, foot))
		}
		if t.Stage != Arrived && !t.isScreens && t.ends.Empty() {
			t.passOthers(v.drawn)
		}
		v.tokens = append(v.tokens, t)
	}
	for i := range v.tokens {
		if t := &v.tokens[i]; t.Stage == Arrived && t.ends.Empty() {
			taken = append(taken, t.arrowhead())
		}
	}
	// Travelling messages are placed last, because they have the most places to choose from.
	for _, stage := range []Stage{Arrived, Lost, Travelling} {
		for i := range v.tokens {
			switch t := &v.tokens[i]; {
			case t.Stage != stage:
			case t.isScreens:
				t.settle(look, nil, false)
			default:
				t.settle(look, taken, len(v.tokens) > 1)
				taken = append(taken, obstacle{Box: t.box.Inset(-1), cost: wordsCost})
			}
		}
	}
}

// arrowhead returns the end of a message's wire as an obstacle, because the arrowhead there shows
// who has received the message.
func (t *token) arrowhead() obstacle {
	const reach, cost = 8, 2
	tip := pointAt(t.way, 1)
	return obstacle{Box: draw.B(tip.X, tip.Y, 0, 0).Inset(-reach), cost: cost}
}

// passOthers moves a message further along its way while it is beside a node that is neither its
// sender nor its receiver. Otherwise the message would seem to be meant for that node.
func (t *token) passOthers(s scene) {
	const stride, farthest, reach = 0.05, 0.8, 3 * margin
	isBeside := func(node *thing) bool {
		return !t.From.isIn(node.Nodes) && !t.To.isIn(node.Nodes) &&
			node.Box.Pad(-reach, -gap).Has(pointAt(t.way, t.share))
	}
	for t.share+stride <= farthest && slices.ContainsFunc(s.nodes, isBeside) {
		t.share += stride
	}
}

// settle chooses the label and the place of a message by their cost, which favours the fullest
// label and the nearest place that covers nothing. The message always touches its wire.
func (t *token) settle(look *theme.Theme, taken []obstacle, hasCompany bool) {
	const stride, strides, grip, sharedWidthMost = 6, 10, 5, 140
	least, length := float32(math.MaxFloat32), draw.Length(t.way, false)
	for rank, label := range append(slices.Clip(t.Labels), "") {
		size, price := tokenSize(look, label), float32(rank*brieferCost)
		if label == "" {
			price += unlabelledCost
		} else if size.X > t.bounds.W-2 || hasCompany && size.X > sharedWidthMost {
			continue
		}
		aside := draw.P(size.X/2-grip, size.Y/2)
		for n := -strides; n <= strides; n++ {
			share := t.share + float32(n*stride)/length
			if share < 0 || share > 1 || t.Stage == Arrived && share < halfway {
				continue
			}
			at := pointAt(t.way, share)
			for _, by := range [...]draw.Pt{{}, {X: aside.X}, {X: -aside.X}, {Y: -aside.Y},
				{Y: aside.Y}} {
				b := t.boxAt(draw.P(at.X+by.X, at.Y+by.Y), size)
				cost := price + float32(max(n, -n)*stride*strayCost) + distance(draw.Pt{}, by)/4
				for i := 0; i < len(taken) && cost < least; i++ {
					if both := b.Meet(taken[i].Box); !both.Empty() {
						cost += float32(float32(both.W*both.H) * taken[i].cost)
					}
				}
				if cost < least {
					least, t.box, t.label = cost, b, label
				}
			}
		}
	}
}

// parties returns who asks and who responds, so that each keeps its side in a row.
func (m *Message) parties() [2]Node {
	if m.IsResponse {
		return [2]Node{m.To, m.From}
	}
	return [2]Node{m.From, m.To}
}

// rowFor returns the row for a message that has no wire, because the picture lacks one of its nodes
// or has one box for both. All messages between the same client and server share one row.
func (v *View) rowFor(m *Message, foot draw.Box) draw.Box {
	for i := range v.tokens {
		if t := &v.tokens[i]; !t.ends.Empty() && t.parties() == m.parties() {
			return t.ends
		}
	}
	v.endsHeight += endsRow
	return draw.B(foot.X, foot.Bottom()-v.endsHeight, min(foot.W, endsWidth), endsRow)
}

// nameBoxes divides a token's row into the boxes for the two nodes' names and the wire between
// them.
func (t *token) nameBoxes(look *theme.Theme) (names [2]draw.Box, wire draw.Box) {
	width := func(side int) float32 {
		return min(look.Words(theme.Body).Width(t.parties()[side].Title)+gap+1, t.ends.W/3)
	}
	names[0], wire = t.ends.CutLeft(width(0), 0)
	names[1], wire = wire.CutRight(width(1), 0)
	return names, wire
}

func (t *token) passBetweenNames(look *theme.Theme, row draw.Box) {
	t.ends = row
	_, t.bounds = t.nameBoxes(look)
	t.way = []draw.Pt{{X: t.bounds.X, Y: row.Mid().Y}, {X: t.bounds.Right(), Y: row.Mid().Y}}
	if t.IsResponse {
		slices.Reverse(t.way)
	}
}

func (t *token) drawEnds(k ui.Kit) {
	names, _ := t.nameBoxes(k.T)
	named(k, "ends "+t.parties()[0].Name+" "+t.parties()[1].Name, t.ends, func() {
		for side, b := range names {
			k.Rect(b.Pad(0, 1), draw.Fill(k.T.Card).Edged(k.T.Mute, 1).Round(radius/2))
			k.TextIn(b.Pad(gap/2, 0), t.parties()[side].Title, k.T.Words(theme.Body))
		}
	})
}
