package view

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/internal/parts/verdict"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Target finds the box of the broker or the log that an action concerns; false if it is not shown.
type Target func(a *Action) (slot draw.Box, ok bool)

// Draw draws the cards, and the requests between them and the logs.
func (c *Clients) Draw(k ui.Kit, target Target) {
	var windows []story.Window
	if c.in.Phase < 1 {
		windows = story.Windows(c.in.Step, c.in.Beat, nil)
	}
	c.drawNotice(k)
	for i := range c.cards {
		card := &c.cards[i]
		var done, playing *Action
		var way float32
		for _, a := range card.actions {
			if a.Step > c.in.Step.N {
				break
			}
			if a.Kind != Started && a.Step == c.in.Step.N && windows != nil &&
				c.in.Phase < windows[max(a.Event, a.lastEvent)].To {
				playing, way = a, c.in.Phase/windows[a.Event].To
				break
			}
			done = a
		}
		c.drawClient(k, card, done, playing, way, target)
	}
}

// drawClient draws a client's card. done is its latest finished action, and playing the one that
// has come the share t of its way; either may be nil.
func (c *Clients) drawClient(k ui.Kit, card *clientCard, done, playing *Action, t float32,
	target Target) {
	held := c.arriving(k, playing, t)
	flies := playing != nil && playing.Kind != Wrote && held == nil // else its records do
	kept := c.arriving(k, done, 1)
	if held == nil {
		held = kept
	}
	status, ink := "", k.T.Ink
	if done != nil && kept == nil {
		status, ink = c.statusOf(done)
		if done.deleted != "" {
			card.deleted = c.in.Cell(done.Topic, &Record{Key: done.deleted})
		}
	}
	if config := c.in.clientConfig(card.id); config != "" && (done == nil || !done.failed()) {
		status, ink = config, k.T.Focus
	}
	c.card(k, card, status, ink, held)
	if flies {
		if slot, shown := target(playing); shown {
			c.fly(k, card, playing, slot, t)
		}
	}
	joined := []ActionKind{Consumed, Rejected, Stalled, Sending, Wrote}
	if done != nil && slices.Contains(joined, done.Kind) && c.isLatest(done) {
		if slot, shown := target(done); shown {
			group := draw.Group{ID: card.name + " request", Role: draw.RoleMessage}
			k.Group(group, func() { c.arrow(k, card, done, slot) })
		}
	}
}

func (c *Clients) statusOf(a *Action) (string, draw.RGBA) {
	status, tone := c.in.status(a)
	if tone == TonePlain {
		return status, c.in.Theme.Ink
	}
	return status, c.in.Pair(tone).Edge
}

// card draws a client. Its records give way to its outcome.
func (c *Clients) card(k ui.Kit, card *clientCard, status string, ink draw.RGBA, held []arrival) {
	actor := nodeview.Actor{ID: card.name, Say: strings.TrimSuffix(card.title+", "+status, ", ")}
	tone, judged := c.in.OutcomeTone(card.name, card.group)
	if judged = judged && card.rank == cardOwner; judged {
		actor.Edge, held = verdict.Ink(k.T, tone), nil
	}
	target := nodeview.Target{Say: actor.Say, Tip: actor.Say,
		Selected: c.in.Select.Kind == SelectClient && c.in.Select.Node == card.id}
	exists := slices.ContainsFunc(c.in.clientHistories(),
		func(h clientHistory) bool { return h.name == card.name })
	if exists && card.id > 0 && (card.id.IsClient() || card.id.IsMaker()) {
		target.Object = card.name
	}
	head, body := card.divide()
	actor.Draw(k, card.box, func(k ui.Kit) {
		target.Mark(k, card.box)
		card.write(k, head, status, ink)
		c.drawHeld(k, held, body)
		if card.rank == cardOwner {
			c.in.DrawOutcome(k, body, card.name, card.group)
		}
	})
}

func (card *clientCard) inColumn() bool { return card.side == draw.Left || card.side == draw.Right }

func (card *clientCard) divide() (head, body draw.Box) {
	head = card.box.Pad(nodeview.Padding, cardPadding)
	switch {
	case card.body.X == 0:
	case card.inColumn():
		body, head = head.CutBottom(card.body.Y+2*cardPadding, 0)
	default:
		body, head = head.CutRight(card.body.X, cardGap)
	}
	return head, body
}

// write writes the name, the role and the status.
func (card *clientCard) write(k ui.Kit, b draw.Box, status string, ink draw.RGBA) {
	name := nodeview.Text{Forms: []string{card.name}, Shape: nodeview.Client,
		Words: k.T.Words(nodeview.NameSize).Bold()}
	if card.id == TxnCoordinator {
		name.Shape = nodeview.Server
	}
	row, rest := b.CutTop(cardName, 0)
	if width := name.Write(k, row); card.inline {
		_, rest = row.Pad(0, (cardName-cardLine)/2.0).CutLeft(width, cardGap)
	}
	write := func(text string, words draw.Words) {
		lines := cardLines(text, words, rest.W)
		if float32(len(lines)*cardLine) > rest.H+1 { // it passes between two stops
			return
		}
		for _, line := range lines {
			row, rest = rest.CutTop(cardLine, 0)
			card.tintKey(k, row, words, line)
			Whole(k, row, words, line)
		}
	}
	if status == "" || card.inColumn() || card.hasGroup() {
		write(card.role, k.T.Words(theme.Body).In(k.T.Mute))
	}
	write(status, k.T.Words(theme.Body).In(ink))
}

// tintKey puts the colour of a deleted key under its name in a line.
func (card *clientCard) tintKey(k ui.Kit, row draw.Box, words draw.Words, line string) {
	const padding, radius = 2, 4
	before, _, found := strings.Cut(" "+line+" ", " "+card.deleted.Key+" ")
	if found && card.deleted.Key != "" && words.Width(line) <= row.W {
		name := draw.B(row.X+words.Width(before), row.Y, words.Width(card.deleted.Key), row.H)
		ground := draw.Fill(card.deleted.Tint.Fill).Round(radius).MayCross()
		k.At(draw.Boxes, func() { k.Rect(name.Pad(-padding, 0), ground) })
	}
}

// clientConfig is a producer's main config, at a stop that shows configs; otherwise empty.
func (in *Input) clientConfig(id api.NodeID) string {
	p := cluster.Producer(in.Cue.End, id)
	switch {
	case p == nil || !in.Cue.Parts.Wants("configs"):
		return ""
	case p.Client.Config.TransactionalID != "":
		return "transactional.id=" + p.Client.Config.TransactionalID
	case p.Client.Config.Acks < 0:
		return "acks=all"
	}
	return fmt.Sprint("acks=", p.Client.Config.Acks)
}

// arrowHead is the length of an arrow's head, in points.
const arrowHead = 9

// route is the way from a card to the edge of a broker. It goes around the other brokers.
func (c *Clients) route(card *clientCard, broker draw.Box) []draw.Pt {
	const (
		indent, gutter = 16, 7
		// A broker that is nearer to the edge of the logs has no other one before it.
		near = 30
	)
	b := card.box
	if card.inColumn() {
		start, end := draw.P(b.Right(), b.Mid().Y), draw.P(c.logs.X, broker.Mid().Y)
		if card.side == draw.Right {
			start.X, end.X = b.X, c.logs.Right()
		}
		top, bottom := max(b.Y, broker.Y), min(b.Bottom(), broker.Bottom())
		if bottom-top > 2*indent {
			return []draw.Pt{{X: start.X, Y: (top + bottom) / 2}, {X: end.X, Y: (top + bottom) / 2}}
		}
		turn := (start.X + end.X) / 2
		return []draw.Pt{start, {X: turn, Y: start.Y}, {X: turn, Y: end.Y}, end}
	}
	start, edge, turn := draw.P(b.X+indent, b.Bottom()), c.logs.Y+2, b.Bottom()+cardPadding
	direct := broker.Y-c.logs.Y < near && c.logs.Y-b.Bottom() < near // with no card in between
	if card.side == draw.Down {
		start.Y, edge, turn = b.Y, broker.Bottom(), b.Y-arrowHead-1
		direct = c.logs.Bottom()-broker.Bottom() < near
	}
	if direct {
		return []draw.Pt{start, {X: start.X, Y: edge}}
	}
	x, y := c.logs.X-gutter, broker.Mid().Y
	return []draw.Pt{start, {X: start.X, Y: turn}, {X: x, Y: turn}, {X: x, Y: y},
		{X: x + arrowHead, Y: y}}
}

// arrow joins a card and a broker, and points the way that the records have gone.
func (c *Clients) arrow(k ui.Kit, card *clientCard, a *Action, broker draw.Box) {
	path, ink := c.route(card, broker), k.T.Ink
	if a.failed() {
		ink = k.T.Gone.Edge
	} else if a.Kind == Consumed {
		slices.Reverse(path)
	}
	from, tip := path[len(path)-2], path[len(path)-1]
	k.At(draw.Links, func() { k.Line(draw.Edge(ink, 1.6).MayCross(), path...) })
	k.At(draw.Fx, func() {
		if !a.failed() {
			logview.Arrowhead(k, from, tip, arrowHead, draw.Fill(ink))
			return
		}
		c.in.Explain(SymbolRejected)
		if from.X == tip.X && from.Y < tip.Y { // clear of the broker's name
			tip.Y -= arrowHead
		}
		SymbolRejected.draw(k, draw.B(tip.X-arrowHead, tip.Y-arrowHead, 2*arrowHead, 2*arrowHead))
	})
}

// isLatest reports whether no client with a card has done anything since an action.
func (c *Clients) isLatest(done *Action) bool {
	if done.deleted != "" { // the story is about what becomes of it
		return true
	}
	for _, card := range c.cards {
		if card.id != TxnCoordinator && slices.ContainsFunc(card.actions, func(a *Action) bool {
			return done.Step < a.Step && a.Step <= c.in.Step.N && done.Kind != Rejected
		}) {
			return false
		}
	}
	return done.Step > c.in.Cue.From || done.Kind == Consumed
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
	Token(k, card.box.Lerp(slot, theme.InOut(t)).Mid(), text, pair, theme.Body)
}
