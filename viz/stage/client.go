package stage

import (
	"cmp"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Client is a producer, a consumer or a group of consumers. It is drawn only if the layout has a
// card of its name.
type Client struct {
	Actor
	Name string
	// Lines has a text for each line of its card.
	Lines []Text
	// SpeaksUp writes the first line large, in the place of an outcome that it does not have yet.
	SpeaksUp bool
	// Key gets its colour where the first line names it.
	Key     logview.Cell
	Tray    Tray
	Buttons Buttons
	// Request flies between it and a host.
	Request Request

	// Title and Members are those of a group, and Gauges share its last line.
	Title   Text
	Members []Client
	Gauges  []Gauge
	// Busy is the share of its batch that it has processed.
	Busy float32
}

// Request is a client's message, on its way to a host or back. Without a host, there is none.
type Request struct {
	Host, Label string
	Tone        Tone
	// Way is 0 at the client, and 1 at the host.
	Way float32
}

// eachCard visits those of the clients, and of a group those of its members.
func (l *Layout) eachCard(visit func(*planner.Card)) {
	for _, cards := range [][]planner.Card{l.Producers, l.Consumers} {
		for i := range cards {
			if cards[i].Members == nil {
				visit(&cards[i])
			}
			for j := range cards[i].Members {
				visit(&cards[i].Members[j])
			}
		}
	}
}

// card returns that of a client or a group, or nil if it has found no room.
func (l *Layout) card(name string) (found *planner.Card) {
	for i := range l.Consumers {
		if l.Consumers[i].Client.Name == name {
			return &l.Consumers[i]
		}
	}
	l.eachCard(func(card *planner.Card) {
		if found == nil && card.Client.Name == name {
			found = card
		}
	})
	return found
}

// HasCard reports whether a client has found room.
func (l *Layout) HasCard(name string) bool { return l.card(name) != nil }

// Reserved is the first text that a line of a client's card was planned for. It is empty unless the
// line has room for that.
func (l *Layout) Reserved(name string, line int) string {
	card := l.card(name)
	if card == nil || line >= len(card.Lines) {
		return ""
	}
	planned := &card.Client.Lines[line]
	if rows, _ := WrapIn(cmp.Or(planned.Texts...), planned.Words, card.Lines[line]); rows == nil {
		return ""
	}
	return planned.Texts[0]
}

func (p *painter) paintClient(c *Client) {
	card := p.card(c.Name)
	switch {
	case card == nil:
	case c.Members != nil:
		p.paintGroup(c, card)
	default:
		p.paintCard(c, card)
	}
	if i := p.model.host(c.Request.Host); i >= 0 && card != nil {
		at := card.Box.Lerp(p.hosts[i].Box, theme.InOut(c.Request.Way)).Mid()
		DrawToken(p.Kit, at, c.Request.Label, c.Request.Tone.Pair(p.T), theme.Body)
	}
}

func (p *painter) paintCard(c *Client, card *planner.Card) {
	texts := c.Lines[:min(len(c.Lines), len(card.Lines))]
	lines := make([]nodeview.Text, len(texts))
	for i, text := range texts {
		if text.ID == "" {
			lines[i] = text.styled(c.kit(p.Kit).T)
		}
	}
	var large nodeview.Text
	if c.SpeaksUp && len(lines) > 0 && c.Outcome.Text == "" && !card.Outcome.Empty() {
		large.Words = lines[0].Words.Size(nodeview.NameSize).Bold().At(draw.Middle)
		if large.Words.Width(cmp.Or(lines[0].Forms...)) <= card.Outcome.W {
			large.Forms, lines[0].Forms = lines[0].Forms, nil
		}
	}
	row, whole := p.trayRow(card), *card
	whole.Box.H = row.foot - card.Box.Y
	if row.hasButtonsAbove {
		lines = nil
	}
	c.DrawCard(p.Kit, &whole, lines, func(k ui.Kit) {
		large.Write(k, card.Outcome)
		if row.hasButtonsAbove {
			buttons, rest := card.Lines[0].CutRight(c.Buttons.Now.BriefWidth(p.T), narrowEdge)
			c.Buttons.Now.Draw(p.Kit, buttons)
			texts[0].write(k, rest)
			p.paintTray(&c.Tray, card, card.Records)
			return
		}
		for i, text := range texts {
			p.finishLine(k, c, text, card.Lines[i])
		}
		p.paintTray(&c.Tray, card, p.besideButtons(c.Buttons, card.Records))
		p.paintBusy(c.Busy, card.Box)
		p.paintOutcome(k, &c.Actor, card.Outcome)
	})
}

// finishLine adds what a card's plain lines lack: a note of its own, a target, or a key's colour.
func (p *painter) finishLine(k ui.Kit, c *Client, text Text, b draw.Box) {
	if text.Forms == nil || b.Empty() {
		return
	}
	styled := text.styled(k.T)
	switch {
	case text.ID != "":
		k.Group(text.group(b), func() { writeWrapped(k, styled, b) })
	case text.Line != "":
		b.W = min(b.W, styled.Words.Width(text.Forms[0]))
		text.offer(k, b.Pad(0, -1))
	case c.Key.Key != "" && text.Forms[0] == c.Lines[0].Forms[0]:
		rows, boxes := WrapIn(text.Forms[0], styled.Words, b)
		for i, row := range rows {
			tintKey(k, &c.Key, boxes[i], styled.Words, row)
		}
	}
}

// tintKey puts the colour of a key under its name in a line.
func tintKey(k ui.Kit, key *logview.Cell, row draw.Box, words draw.Words, line string) {
	const padding, radius = 2, 4
	if before, _, found := strings.Cut(" "+line+" ", " "+key.Key+" "); found {
		name := draw.B(row.X+words.Width(before), row.Y, words.Width(key.Key), row.H)
		ground := draw.Fill(key.Tint.Fill).Round(radius).MayCross()
		k.At(draw.Boxes, func() { k.Rect(name.Pad(-padding, 0), ground) })
	}
}

// paintBusy draws a share of the foot of a card.
func (p *painter) paintBusy(share float32, b draw.Box) {
	if width := (b.W - 2*filedGap) * min(share, 1); width >= 1 {
		bar := draw.B(b.X+filedGap, b.Bottom()-2.5, width, 2)
		p.At(draw.Fx, func() { p.Rect(bar, draw.Fill(p.T.Flight.Edge).MayCross()) })
	}
}

// paintGroup draws a frame around the members.
func (p *painter) paintGroup(c *Client, frame *planner.Card) {
	c.Draw(p.Kit, frame.Box, frame.Name, func(k ui.Kit) {
		title := c.Title.styled(k.T)
		title.Words = title.Words.Size(nodeview.NameSize)
		title.Write(k, frame.Name)
		for i := range c.Members {
			p.paintClient(&c.Members[i])
		}
		for i, text := range c.Lines[:min(len(c.Lines), len(frame.Lines))] {
			b := frame.Lines[i]
			if i < len(c.Lines)-1 || c.Gauges == nil {
				text.write(k, b)
				continue
			}
			title, bars := b.CutLeft(b.W/3, 0)
			if text.write(k, title) == 0 {
				bars = b
			}
			p.paintGauges(c.Gauges, bars)
		}
		p.paintOutcome(k, &c.Actor, frame.Outcome)
	})
}
