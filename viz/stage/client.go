package stage

import (
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// TrayHeight is that of a cell in a client's card, in points.
const TrayHeight = 42

// Client is a producer or a consumer with its latest request. It is drawn only if the layout has a
// card of its name.
type Client struct {
	Actor
	Name string
	// Lines has a text for each line of its card.
	Lines []Text
	// Key gets its colour where the first line names it.
	Key  logview.Cell
	Tray []Received
	// Link joins it to a host, and Request flies between the two.
	Link    Link
	Request Request
}

// Received is a record in a client's tray, or on its way there.
type Received struct {
	logview.Cell
	// From is the command that selects the record in its log, from which it flies. It may be empty.
	From string
	Done float32
}

// Link is the arrow between a client and a log. Without a host, there is none.
type Link struct {
	Host      string
	Partition int
	// It points at the client if that Reads. One that Fails ends in a cross.
	Reads, Fails bool
}

// Request is a client's message, on its way to a host or back. Without a host, there is none.
type Request struct {
	Host, Label string
	Tone        Tone
	// Way is 0 at the client, and 1 at the host.
	Way float32
}

// TrayWidth is the width that a cell needs in a client's card.
func TrayWidth(t *theme.Theme, c logview.Cell) float32 {
	return max(c.Width(t, theme.Body), logview.RecordWidth)
}

// card returns that of a client, or nil if it has found no room.
func (l *Layout) card(name string) *planner.Card {
	for _, cards := range [][]planner.Card{l.Producers, l.Consumers} {
		for i := range cards {
			if cards[i].Client.Name == name {
				return &cards[i]
			}
		}
	}
	return nil
}

func (p *painter) paintClient(c *Client) {
	card := p.card(c.Name)
	if card == nil {
		return
	}
	lines := make([]nodeview.Text, min(len(c.Lines), len(card.Lines)))
	for i := range lines {
		lines[i] = c.Lines[i].styled(p.T)
	}
	c.DrawCard(p.Kit, card, lines, func(k ui.Kit) {
		rows, boxes := WrapIn(lines[0].Forms[0], lines[0].Words, card.Lines[0])
		for i, row := range rows {
			tintKey(k, &c.Key, boxes[i], lines[0].Words, row)
		}
		p.paintTray(c.Tray, card.Records)
		p.paintOutcome(k, &c.Actor, card.Outcome)
	})
	if i := p.model.host(c.Request.Host); i >= 0 {
		at := card.Box.Lerp(p.hosts[i].Box, theme.InOut(c.Request.Way)).Mid()
		DrawToken(p.Kit, at, c.Request.Label, c.Request.Tone.Pair(p.T), theme.Body)
	}
	if log := p.logOn(c.Link.Host, c.Link.Partition); log != nil {
		to := p.hosts[p.model.host(c.Link.Host)].Box
		if len(p.Axes) > 1 { // it must not seem to lead to another log
			to.Y, to.H = log.records.Y, log.records.H
		}
		p.paintLink(c, p.Route(card, to))
	}
}

// tintKey puts the colour of a key under its name in a line.
func tintKey(k ui.Kit, key *logview.Cell, row draw.Box, words draw.Words, line string) {
	const padding, radius = 2, 4
	before, _, found := strings.Cut(" "+line+" ", " "+key.Key+" ")
	if found && key.Key != "" {
		name := draw.B(row.X+words.Width(before), row.Y, words.Width(key.Key), row.H)
		ground := draw.Fill(key.Tint.Fill).Round(radius).MayCross()
		k.At(draw.Boxes, func() { k.Rect(name.Pad(-padding, 0), ground) })
	}
}

// paintTray draws a client's records from the left of a box, and narrows them if it must.
func (p *painter) paintTray(tray []Received, b draw.Box) {
	const gap = 4
	var total float32
	for i := range tray {
		total += TrayWidth(p.T, tray[i].Cell)
	}
	if total == 0 || b.Empty() {
		return
	}
	scale := min(b.W/total, 1)
	b = b.Pad(0, max(b.H-TrayHeight, 0)/2)
	for _, held := range tray {
		var place draw.Box
		place, b = b.CutLeft(float32(scale*TrayWidth(p.T, held.Cell))-gap, gap)
		from := slices.IndexFunc(p.Hits, func(h draw.Hit) bool { return h.Line == held.From })
		if held.From == "" || from < 0 {
			p.Faded(held.Done, func() { held.Draw(p.Kit, place) })
			continue
		}
		place = p.Hits[from].Box.Lerp(place, theme.InOut(held.Done))
		nodeview.InFlight(p.Kit, func() { held.Draw(p.Kit, place) })
	}
}

// paintLink points the way that the records have gone.
func (p *painter) paintLink(c *Client, route []draw.Pt) {
	const radius = planner.Arrowhead
	if c.Link.Reads {
		slices.Reverse(route)
	}
	DrawLink(p.Kit, c.Name+" request", subject.AnyRequest, route, p.T.Ink, !c.Link.Fails)
	if !c.Link.Fails {
		return
	}
	from, tip := route[len(route)-2], route[len(route)-1]
	if from.X == tip.X && from.Y < tip.Y { // clear of the broker's name
		tip.Y -= radius
	}
	p.At(draw.Fx, func() {
		p.Circle(tip, radius, draw.Fill(p.T.Gone.Edge).MayCross())
		p.Icon(ui.Cross, tip, radius, p.T.Pale)
	})
}
