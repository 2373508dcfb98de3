package view

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Clients is the row of cards above the logs: one for each client, with its latest request.
type Clients struct {
	in    *Input
	cards []clientCard
	px    float32
	tall  bool // the status has a line of its own
	// beside is set if the cards stand in a column after the logs.
	beside bool
}

type clientCard struct {
	id      api.NodeID // 0 for the notice about a weakened rule
	title   string
	notice  string
	actions []*Action  // the last one before the transition, then those in it
	held    []heldCell // what a consumer has of the subject at the stop
	rank    int
	box     draw.Box
}

// The ranks of cards. Lower ranks are dropped first.
const (
	cardIdle = iota
	cardActive
	cardRejected
	cardNamed
	cardNotice
)

const cardGap = 8

// LayClients places the cards of the clients that pass the filter at the top of an area, after a
// notice for each weakened rule, and returns the rest of the area.
func LayClients(in *Input, area draw.Box, weakened []string,
	filter func(*Action) bool) (*Clients, draw.Box) {
	c := newClients(in, area)
	for _, rule := range weakened {
		c.cards = append(c.cards, clientCard{title: in.Say("clients.weakened"),
			notice: in.Say("weakened." + rule), rank: cardNotice})
	}
	used := c.collect(filter, area)
	if !used && len(weakened) == 0 || area.H < 150 && !in.Bare {
		c.cards = nil
		return c, area
	}
	_, rest := area.CutTop(c.place(area), 6)
	return c, rest
}

func newClients(in *Input, area draw.Box) *Clients {
	c := &Clients{in: in, px: theme.Tiny, tall: area.H >= 330}
	if large(area) {
		c.px = theme.Lead
	} else if area.H >= 400 && area.W >= 900 {
		c.px = theme.Body
	}
	if in.Bare { // its height follows from the cards, and not the reverse
		c.px, c.tall = theme.Tiny, area.W < 500
	}
	c.px = max(c.px, in.Theme.Least)
	in.clients = c
	return c
}

// collect makes the cards and reports whether the run has any at any time.
func (c *Clients) collect(filter func(*Action) bool, area draw.Box) (used bool) {
	cue := &c.in.Cue
	for i := range cue.Actions {
		a := &cue.Actions[i]
		if a.Kind == MovedOffset || !filter(a) ||
			a.Client == TxnCoordinator && cue.Off&CoordinatorCard != 0 {
			continue
		}
		if used = true; a.Step > cue.To {
			break
		}
		at := slices.IndexFunc(c.cards, func(x clientCard) bool {
			return x.id == a.Client && x.actions[0].identity == a.identity
		})
		if at < 0 {
			at = len(c.cards)
			c.cards = append(c.cards, clientCard{id: a.Client, title: c.in.clientTitle(a)})
		}
		card := &c.cards[at]
		switch {
		case a.Step <= cue.From:
			card.actions = card.actions[:0]
		case a.Kind == Rejected || a.Kind == Failed || a.Kind == Stalled || a.Client == rawProducer:
			card.rank = max(card.rank, cardRejected)
		case a.Kind != Started:
			card.rank = max(card.rank, cardActive)
		}
		if a.Client == TxnCoordinator && cue.Wants(CoordinatorCard) ||
			a.Client > 0 && cue.Names(SubjectClient, cue.End.Name(a.Client)) {
			card.rank = cardNamed
		}
		card.actions = append(card.actions, a)
	}
	if cue.Subject != nil {
		c.keepSubject(area)
		return len(c.cards) > 0
	}
	if !cue.Parts.Shows("clients") {
		c.cards = slices.DeleteFunc(c.cards,
			func(x clientCard) bool { return x.rank < cardRejected })
		return len(c.cards) > 0
	}
	return used
}

// width is wide enough for any error in the transition, and for the status at its end.
func (c *Clients) width(card *clientCard) float32 {
	w := c.in.Theme.Words(c.px)
	if len(card.held) > 0 {
		return w.Bold().Width(card.title) + c.heldWidth(card.held) + 22
	}
	status := max(w.Width(card.notice), w.Width(c.config(card)))
	for i, a := range card.actions {
		if i >= len(card.actions)-4 || a.Kind == Rejected {
			text, _ := c.in.status(a)
			status = max(status, w.Width(text))
		}
	}
	if c.tall {
		return max(w.Bold().Width(card.title), status) + 18
	}
	return w.Bold().Width(card.title) + status + 26
}

// place drops cards until the rest fits one row, or two if all of them matter, and returns the
// height taken.
func (c *Clients) place(area draw.Box) float32 {
	h := max(20, c.in.Theme.Least+11)
	if c.tall {
		h = 2*c.px + 12
	}
	if slices.ContainsFunc(c.cards, func(x clientCard) bool { return len(x.held) > 0 }) {
		h = max(h, heldRow)
	}
	for {
		x, y, least := area.X, area.Y+2, 0
		for i := range c.cards {
			card := &c.cards[i]
			w := min(c.width(card), area.W)
			if x+w > area.Right()+0.5 {
				x, y = area.X, y+h+4
			}
			card.box = draw.B(x, y, w, h)
			x += w + cardGap
			if card.rank < c.cards[least].rank {
				least = i
			}
		}
		height := y + h - area.Y
		if height < 2*h || height < 3*h && c.cards[least].rank >= cardRejected &&
			(area.H >= 260 || c.in.Bare) {
			return height
		}
		notice := slices.IndexFunc(c.cards, func(x clientCard) bool { return x.notice != "" })
		if notice >= 0 && c.in.Cue.Subject != nil && c.cards[least].rank == cardNamed {
			c.cards[notice].notice = "" // its title stays, and leaves room for the subject
			continue
		}
		c.cards = slices.Delete(c.cards, least, least+1)
	}
}

// Target finds the slot after the end of the log that an action concerns; false if it is not shown.
type Target func(a *Action) (slot draw.Box, ok bool)

// Draw draws the cards, and the requests between them and the logs.
func (c *Clients) Draw(k ui.Kit, target Target) {
	var windows []story.Window
	if c.in.Phase < 1 {
		windows = story.Windows(c.in.Step, c.in.Beat, nil)
	}
	for i := range c.cards {
		card := &c.cards[i]
		var done, playing *Action
		var way float32
		for _, a := range card.actions {
			if a.Step > c.in.Step.N {
				break
			}
			if a.Kind != Started && a.Step == c.in.Step.N && windows != nil &&
				c.in.Phase < windows[a.Event].To {
				playing, way = a, c.in.Phase/windows[a.Event].To
				break
			}
			done = a
		}
		if card.id != 0 && c.in.Cue.Subject != nil {
			c.drawSubjectCard(k, card, done, playing, way, target)
			continue
		}
		if playing != nil {
			if slot, ok := target(playing); ok {
				c.fly(k, card, playing, slot, way)
			}
		}
		switch {
		case card.id == 0:
			c.card(k, card, card.notice, ToneWait)
		case done != nil:
			text, tone := c.in.status(done)
			if done.Step <= c.in.Cue.From && done.Kind != Sending {
				tone = TonePlain
			} else if slot, ok := target(done); ok {
				c.connect(k, card, done, slot)
			}
			c.card(k, card, text, tone)
		}
	}
}

func (c *Clients) card(k ui.Kit, card *clientCard, status string, tone Tone) {
	tint, w, say := c.in.Pair(tone), k.T.Words(c.px), card.title+" "+status
	if tone == TonePlain {
		tint.Fill = k.T.Card
	}
	part := nodeview.Card{Tint: tint, Target: nodeview.Target{Say: say, Tip: say},
		Title:  nodeview.Text{Forms: []string{card.title}, Words: w.Bold()},
		Status: nodeview.Text{Forms: []string{status}, Words: w.In(tint.Edge)}}
	if card.id > 0 && (card.id.IsClient() || card.id.IsMaker()) {
		part.Object = c.in.After.Name(card.id)
	}
	if c.beside && len(card.held) > 0 { // the column may be too narrow for its group
		part.Title.Forms = append(part.Title.Forms, part.Object)
	}
	part.Selected = c.in.Select.Kind == SelectClient && c.in.Select.Node == card.id
	first, second := card.box.Pad(8, 2), card.box.Pad(8, 2)
	switch {
	case c.beside && len(card.held) > 0:
		first.H = c.px + 12
	case len(card.held) > 0:
		first.W -= c.heldWidth(card.held)
		part.Title.Forms = append(part.Title.Forms, c.in.After.Name(card.id))
	case c.beside && status != "":
		first, second = first.Pad(0, 3).CutTop(first.H/2-3, 0)
	case c.tall && (status != "" || c.in.Cue.Subject == nil):
		first, second = first.CutTop(first.H/2, 0)
	}
	if len(card.held) > 0 || status == "" && c.in.Cue.Subject != nil {
		part.Status.Forms = nil
	}
	k.At(draw.Boxes, func() { part.Draw(k, card.box, first, second) })
}

// connect joins a card to the log that its request is travelling to, was rejected by, or read.
func (c *Clients) connect(k ui.Kit, card *clientCard, a *Action, slot draw.Box) {
	symbol, pair := SymbolRequest, k.T.Flight
	switch a.Kind {
	case Rejected, Stalled:
		symbol, pair = SymbolRejected, k.T.Gone
	case Consumed:
		symbol = SymbolRead
	case Sending:
	default:
		return
	}
	c.in.Explain(symbol)
	// The line comes down at the slot's right end, clear of any longer log above.
	to, turn, bottom := draw.P(slot.X+9, slot.Mid().Y), slot.Right()-9, card.box.Bottom()
	x := min(max(turn, card.box.X+10), card.box.Right()-10)
	k.At(draw.Links, func() {
		path := []draw.Pt{{X: x, Y: bottom}, {X: x, Y: bottom + 4}, {X: turn, Y: bottom + 4}}
		if turn > to.X+1 {
			path = append(path, draw.P(turn, to.Y))
		}
		k.Line(draw.Edge(pair.Edge, 1.4).Dashed(4, 3).MayCross(), append(path, to)...)
	})
	k.At(draw.Fx, func() { symbol.draw(k, draw.B(to.X-9, to.Y-9, 18, 18)) })
}

// fly draws a request or a response in flight. A rejected request bounces back with its error code.
func (c *Clients) fly(k ui.Kit, card *clientCard, a *Action, slot draw.Box, t float32) {
	text, pair := "Produce", k.T.Flight
	switch {
	case a.Kind == Wrote, a.Kind == Replicated:
	case a.Kind == Acknowledged:
		text, pair, t = fmt.Sprint("offset ", a.First), k.T.Live, 1-t
	case a.Kind != Rejected && a.Kind != Consumed:
		return
	case t < 0.5:
		if t *= 2; cluster.Consumer(c.in.After, a.Client) != nil {
			text = "Fetch"
		}
	case a.Kind == Rejected:
		text, pair, t = a.Detail, k.T.Gone, 2-2*t
	default:
		text, t = Times(a.Records), 2-2*t
	}
	slot.W = 18 // the end next to the log
	Token(k, card.box.Lerp(slot, theme.InOut(t)).Mid(), text, pair, c.px)
}
