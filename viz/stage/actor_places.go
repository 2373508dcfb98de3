package stage

import (
	"cmp"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// DrawCard draws a client in the place that the planner has given it: its name, its role, one text
// for each of its lines, and what it holds.
func (a Actor) DrawCard(k ui.Kit, card *planner.Card, lines []nodeview.Text, held func(ui.Kit)) {
	a.Draw(k, card.Box, card.Box, func(k ui.Kit) {
		c, name := card.Client, k.T.Words(nodeview.NameSize).Bold()
		if a.IsDown && !a.Exists() {
			name = name.In(k.T.Mute)
		}
		short, _ := logview.Shorten(name.Size(theme.Body), c.Name, "", card.Name.W)
		title := nodeview.Text{Forms: []string{c.Name, short}, Words: name, Shape: c.Shape}
		title.Write(k, card.Name)
		if len(lines) == 0 || card.Role != card.Lines[0] || cmp.Or(lines[0].Forms...) == "" {
			muted := k.T.Words(theme.Body).In(k.T.Mute)
			writeWrapped(k, nodeview.Text{Forms: []string{c.Role}, Words: muted}, card.Role)
		}
		for i, line := range lines {
			writeWrapped(k, line, card.Lines[i])
		}
		held(k)
	})
}

// writeWrapped writes the first form of a text whose rows fit a box.
func writeWrapped(k ui.Kit, text nodeview.Text, b draw.Box) {
	for _, form := range text.Forms {
		rows, boxes := WrapIn(form, text.Words, b)
		for i, row := range rows {
			logview.Whole(k, boxes[i], text.Words, row)
		}
		if rows != nil {
			return
		}
	}
}

// WrapIn breaks a text into the rows of a card's line, with their boxes. It returns none if the
// text does not fit.
func WrapIn(text string, words draw.Words, b draw.Box) (rows []string, boxes []draw.Box) {
	const heightLeast, heightMost = 14.9, 17
	rows = planner.Wrap(text, words, b.W)
	height := min(b.H/float32(max(len(rows), 1)), heightMost)
	for i, row := range rows {
		if height < heightLeast || words.Width(row) > b.W {
			return nil, nil
		}
		boxes = append(boxes, draw.B(b.X, b.Y+float32(height*float32(i)), b.W, height))
	}
	return rows, boxes
}

// DrawBroker draws a broker in the place that the planner has given it: its label and its rows.
// A label beside the rows is level with the height y. rows gets the room after the label.
func (a Actor) DrawBroker(k ui.Kit, place *planner.Broker, label nodeview.Label, y float32,
	rows func(words ui.Kit, afterLabel draw.Box)) {
	const lineLeast, lineMost = 18, 22
	a.Draw(k, place.Box, draw.Box{}, func(words ui.Kit) {
		if a.IsDown { // the ground is dark
			label.Shape = min(label.Shape, nodeview.Server)
			label.Note.Words = label.Note.Words.In(words.T.Ink)
		}
		var rest draw.Box
		b := place.Name
		if !place.NameInLine {
			if y > b.Bottom() { // it stands above the rows
				y = b.Y
			}
			rest = label.Beside(words, b, y)
		} else if b.H >= lineLeast {
			b.H = min(b.H, lineMost)
			rest = label.Above(words, b)
		}
		rows(words, rest)
	})
}

// LinkStroke is the width of a link, in points.
const LinkStroke = 1.8

// DrawLink draws a route with an arrowhead, or red and dashed if nothing passes along it.
func DrawLink(k ui.Kit, id, name string, route []draw.Pt, ink draw.RGBA, works bool) {
	const head = planner.Arrowhead
	tip := route[len(route)-1]
	b := draw.B(tip.X-head/2.0, tip.Y-head/2.0, head, head)
	k.Group(draw.Group{ID: id, Role: draw.RoleMessage, Names: name, Box: b}, func() {
		k.At(draw.Links, func() {
			if !works {
				k.Line(draw.Edge(k.T.Gone.Edge, LinkStroke).Dashed(4, 4).MayCross(), route...)
				return
			}
			k.Line(draw.Edge(ink, LinkStroke).MayCross(), route...)
			logview.Arrowhead(k, route[len(route)-2], tip, head, draw.Fill(ink).MayCross())
		})
	})
}
