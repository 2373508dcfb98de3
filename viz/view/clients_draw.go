package view

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/parts/stepview"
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

// DeclareWires tells the steps the way from each card to the box of some brokers. Call it before
// Draw.
func (c *Clients) DeclareWires(k ui.Kit, brokers string, b draw.Box) {
	for i := range c.cards {
		card := &c.cards[i]
		wire := stepview.Wire{From: card.Client.Name, To: brokers,
			Way: c.layout.Route(card.Card, b)}
		card.isTold = c.in.Steps.Takes(k, wire) || card.isTold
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
	status := cardStatus{ink: k.T.Ink}
	if done != nil && kept == nil {
		status = c.statusOf(done)
	}
	if card.first != nil && (done == nil || !done.failed()) {
		if config := c.in.clientConfig(card.first.Client); config != "" {
			status = cardStatus{text: config, ink: k.T.Focus}
		}
	}
	c.card(k, card, status, held)
	if flies {
		if slot, shown := target(playing); shown {
			c.fly(k, card, playing, slot, t)
		}
	}
	joined := []ActionKind{Consumed, Rejected, Stalled, Sending, Wrote}
	if done != nil && slices.Contains(joined, done.Kind) && c.isLatest(done) && !card.isTold {
		if slot, shown := target(done); shown {
			c.arrow(k, card, done, slot)
		}
	}
}

// cardStatus is what a card says of its client's latest action.
type cardStatus struct {
	text    string
	ink     draw.RGBA
	deleted logview.Cell // the key that the text names, if the client has deleted one
}

func (c *Clients) statusOf(a *Action) cardStatus {
	text, tone := c.in.status(a)
	status := cardStatus{text: text, ink: c.in.Theme.Ink}
	if tone != TonePlain {
		status.ink = c.in.Pair(tone).Edge
	}
	if a.deleted != "" {
		status.deleted = c.in.Cell(a.Topic, &Record{Key: a.deleted})
	}
	return status
}

// card draws a client. Its records give way to its outcome.
func (c *Clients) card(k ui.Kit, card *clientCard, status cardStatus, held []arrival) {
	in := c.in
	client := actor.Producer(in, in.Cue.End, card.Client.Name)
	switch first := card.first; {
	case first != nil && first.Client > 0:
		client = actor.Client(in, in.Current(), first.Client, card.Client.Name)
	case card.reads:
		client = actor.Consumer(in, in.Cue.End, card.Client.Name)
	}
	if card.first != nil {
		client.Say = in.clientTitle(card.first)
	}
	if in.awaitsProducer(card.Client.Name) {
		client = actor.Producer(in, in.Current(), card.Client.Name).Awaited()
		status = cardStatus{text: in.Say("flow.not-started"), ink: k.T.Mute}
	}
	line := nodeview.Text{Forms: []string{status.text}, Words: k.T.Words(theme.Body).In(status.ink)}
	lines, epoch := []nodeview.Text{line}, in.presentEpoch(card.Client.Name)
	client = client.Telling(status.text)
	if len(card.Lines) > epochLine {
		lines, client = append(lines, epoch), client.Telling(epoch.Forms...)
	}
	if len(card.Lines) > sharedIDLine {
		id := in.sharedID(card.Client.Name)
		lines, client = append(lines, id), client.Telling(id.Forms...)
	}
	client.Owners, client.Target.Say, client.Target.Tip = card.Client.Owners, client.Say, client.Say
	if _, judged := in.OutcomeTone(client.Owners...); judged {
		held = nil
	}
	client.DrawCard(k, card.Card, lines, func(k ui.Kit) {
		rows, boxes := actor.WrapIn(status.text, line.Words, card.Lines[0])
		for i, row := range rows {
			tintKey(k, &status.deleted, boxes[i], line.Words, row)
		}
		c.drawHeld(k, held, card.Records)
	})
}

// tintKey puts the colour of a deleted key under its name in a line.
func tintKey(k ui.Kit, deleted *logview.Cell, row draw.Box, words draw.Words, line string) {
	const padding, radius = 2, 4
	before, _, found := strings.Cut(" "+line+" ", " "+deleted.Key+" ")
	if found && deleted.Key != "" {
		name := draw.B(row.X+words.Width(before), row.Y, words.Width(deleted.Key), row.H)
		ground := draw.Fill(deleted.Tint.Fill).Round(radius).MayCross()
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

// arrow joins a card and a broker, and points the way that the records have gone.
func (c *Clients) arrow(k ui.Kit, card *clientCard, a *Action, broker draw.Box) {
	const half = planner.Arrowhead
	route := c.layout.Route(card.Card, broker)
	if a.Kind == Consumed {
		slices.Reverse(route)
	}
	actor.DrawLink(k, card.Client.Name+" request", subject.AnyRequest, route, k.T.Ink, !a.failed())
	if !a.failed() {
		return
	}
	from, tip := route[len(route)-2], route[len(route)-1]
	if from.X == tip.X && from.Y < tip.Y { // clear of the broker's name
		tip.Y -= half
	}
	c.in.Explain(SymbolRejected)
	k.At(draw.Fx, func() { SymbolRejected.draw(k, draw.B(tip.X-half, tip.Y-half, 2*half, 2*half)) })
}

// isLatest reports whether no client with a card has done anything since an action.
func (c *Clients) isLatest(done *Action) bool {
	if done.deleted != "" { // the story is about what becomes of it
		return true
	}
	for _, card := range c.cards {
		if slices.ContainsFunc(card.actions, func(a *Action) bool {
			return a.Client != TxnCoordinator && done.Step < a.Step && a.Step <= c.in.Step.N &&
				done.Kind != Rejected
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
		t *= 2
		if cluster.Consumer(c.in.After, a.Client) != nil {
			text = "Fetch"
		}
	case a.Kind == Rejected:
		text, pair, t = a.Detail, k.T.Gone, 2-2*t
	default:
		text, t = Times(a.Records), 2-2*t
	}
	Token(k, card.Box.Lerp(slot, theme.InOut(t)).Mid(), text, pair, theme.Body)
}
