package nodeview

import (
	"cmp"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The usual sizes of an actor, in points.
const (
	Padding    = 10 // inside its edge
	NameHeight = 24 // the row of its name
	NameSize   = theme.Lead
)

// Actor is the box of a client or a broker, which contains its name and all that it holds.
type Actor struct {
	// ID and Say are those of its group. The ID is its name in commands, such as b1 or shop.
	ID, Say string
	// Broker gives it the tinted ground of a server, which is dark while it is Down. A client that
	// is Down has a dashed edge.
	Broker, Down bool
	// Edge, if set, is a stronger outline: a leader's, or that of a verdict.
	Edge draw.RGBA
}

// Draw draws the box, and then its content. Words that stand on the box itself are written with the
// kit that inside gets, which has light inks on a dark broker. Logs and records keep the outer kit.
func (a Actor) Draw(k ui.Kit, b draw.Box, inside func(ui.Kit)) {
	const radius, stroke, strongStroke = 12, 1.3, 2.2
	t, role, words := k.T, draw.RoleClient, k
	style := draw.Fill(t.Card).Edged(t.Ink, stroke)
	if a.Broker {
		role, style = draw.RoleBroker, draw.Fill(t.Panel).Edged(t.Wood, stroke)
	}
	switch {
	case a.Down && a.Broker:
		style.Fill, words.T = t.Off().Fill, onDark(t)
	case a.Down:
		style = draw.Fill(t.Paper).Edged(t.Mute, stroke).Dashed(6, 4)
	case a.Edge.A > 0:
		style = style.Edged(a.Edge, strongStroke)
	}
	k.Group(draw.Group{ID: a.ID, Role: role, Say: cmp.Or(a.Say, a.ID), Box: b}, func() {
		k.At(draw.Back, func() { k.Rect(b, style.Round(min(radius, b.H/4))) })
		inside(words)
	})
}

// onDark is a theme for words on the ground of what is offline.
func onDark(t *theme.Theme) *theme.Theme {
	dark, off := *t, t.Off()
	dark.Ink, dark.Mute, dark.Wood = off.Edge, off.Edge, off.Edge
	dark.Paper, dark.Card, dark.Pale = off.Fill, off.Fill, off.Fill
	for _, pair := range []*theme.Pair{&dark.Live, &dark.Gone, &dark.Wait, &dark.Flight,
		&dark.State} {
		if !t.Dark {
			pair.Edge = pair.Fill.Mix(pair.Edge, 0.08)
		}
		pair.Fill = off.Fill
	}
	return &dark
}
