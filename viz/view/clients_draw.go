package view

import (
	"fmt"
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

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
				c.in.Phase < windows[max(a.Event, a.lastEvent)].To {
				playing, way = a, c.in.Phase/windows[a.Event].To
				break
			}
			done = a
		}
		if card.id == 0 {
			c.card(k, card, card.notice, ToneWait, nil)
		} else {
			c.drawClient(k, card, done, playing, way, target)
		}
	}
}

// drawClient draws a client's card. done is its latest finished action, and playing the one that
// has come the share t of its way; either may be nil.
func (c *Clients) drawClient(k ui.Kit, card *clientCard, done, playing *Action, t float32,
	target Target) {
	status, tone := "", TonePlain
	fills := func(a *Action) bool { return a != nil && a.Kind == Consumed && len(card.held) > 0 }
	if done != nil && !fills(done) {
		status, tone = c.in.status(done)
	}
	if config := c.config(card); config != "" && tone != ToneGone {
		status = config
	}
	var held []nodeview.Held
	switch {
	case fills(playing):
		c.card(k, card, status, tone, c.arriving(k, playing, t, target))
		return
	case fills(done):
		held = c.arriving(k, done, 1, target)
	}
	c.card(k, card, status, tone, held)
	if playing != nil && playing.Kind != Wrote { // a written record flies as its own cell
		if slot, shown := target(playing); shown {
			c.fly(k, card, playing, slot, t)
		}
	}
	if done == nil {
		return
	}
	joined := []ActionKind{Consumed, Rejected, Stalled, Sending}
	if c.beside {
		joined = append(joined, Wrote)
	}
	slot, shown := target(done)
	if shown && slices.Contains(joined, done.Kind) && c.isLatest(done) {
		c.arrow(k, card, done, slot)
	}
}

func (c *Clients) card(k ui.Kit, card *clientCard, status string, tone Tone, held []nodeview.Held) {
	tint, w, say := c.in.Pair(tone), k.T.Words(c.px), card.title+" "+status
	if tone == TonePlain {
		tint.Fill = k.T.Card
	}
	part := nodeview.Card{Tint: tint, Target: nodeview.Target{Say: say, Tip: say},
		Title:  nodeview.Text{Forms: []string{card.title}, Words: w.Bold(), Shape: card.shape()},
		Status: nodeview.Text{Forms: []string{status}, Words: w.In(tint.Edge)}}
	if card.id > 0 && (card.id.IsClient() || card.id.IsMaker()) {
		part.Object = c.in.Cue.End.Name(card.id)
	}
	part.Selected = c.in.Select.Kind == SelectClient && c.in.Select.Node == card.id
	if len(card.held) > 0 || card.owner {
		part.Title.Forms = append(part.Title.Forms, part.Object) // without its role and group
		part.Status.Forms = nil
		consumer := nodeview.Consumer{Card: part, Held: held, Margin: 8, CellMost: card.box.W,
			Reduced: c.in.Reduced}
		if card.owner {
			c.in.DrawOutcome(k, consumer.DrawOwner(k, card.box, c.in.Outcome.Text != ""),
				part.Object)
			return
		}
		if !c.beside {
			name := w.Bold().Width(part.Object) + namePadding // the records give way to it
			consumer.Margin = 4
			consumer.NameWidth = max(card.box.W-c.heldWidth(card.held...)-12, name)
		}
		consumer.Draw(k, card.box)
		return
	}
	first, second := card.box.Pad(8, 2), card.box.Pad(8, 2)
	switch {
	case status == "":
		part.Status.Forms = nil
	case c.beside:
		first, second = first.Pad(0, 3).CutTop(first.H/2-3, 0)
	case c.tall:
		first, second = first.CutTop(first.H/2, 0)
	}
	k.At(draw.Boxes, func() { part.Draw(k, card.box, first, second) })
}

// config is a producer's main config, at a stop that shows configs; empty for any other card.
func (c *Clients) config(card *clientCard) string {
	p := cluster.Producer(c.in.Cue.End, card.id)
	switch {
	case p == nil || !c.in.Cue.Parts.Wants("configs"):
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

// route returns the way from a card to a log, and where heads point at its two ends. A writer
// beside the logs is joined to the broker's name, and any other card to the slot after the log.
func (c *Clients) route(card *clientCard, slot draw.Box) (path []draw.Pt, toCard, toLog draw.Side) {
	b, end := card.box, draw.P(slot.X+2, slot.Mid().Y)
	level := b.Mid().Y
	if b.Y+arrowHead < end.Y && end.Y < b.Bottom()-arrowHead {
		level = end.Y
	}
	bent := func(start draw.Pt, turn float32) []draw.Pt {
		return []draw.Pt{start, {X: turn, Y: start.Y}, {X: turn, Y: end.Y}, end}
	}
	turn := slot.Right() - 4
	over := min(max(turn, b.X+arrowHead), b.Right()-arrowHead)
	switch {
	case c.beside && b.X < c.logs.X:
		end.X = c.logs.X - 3
		return bent(draw.P(b.Right(), level), b.Right()+4), draw.Left, draw.Right
	case c.beside:
		return bent(draw.P(b.X, level), b.X-columnGap/2-2), draw.Right, draw.Left
	case card.owner:
		path = bent(draw.P(over, b.Y-arrowHead-1), turn)
		return slices.Insert(path, 0, draw.P(over, b.Y)), draw.Down, draw.Left
	case card == &c.cards[len(c.cards)-1] && b.Right()+arrowHead < turn:
		return bent(draw.P(b.Right(), b.Mid().Y), turn), draw.Left, draw.Left
	}
	path = bent(draw.P(over, b.Bottom()+arrowHead+2), turn)
	return slices.Insert(path, 0, draw.P(over, b.Bottom())), draw.Up, draw.Left
}

// arrow joins a card and a log, and points the way that the records have gone.
func (c *Clients) arrow(k ui.Kit, card *clientCard, a *Action, slot draw.Box) {
	path, toCard, toLog := c.route(card, slot)
	start, end := path[0], path[len(path)-1]
	ink := k.T.Mute
	if a.Kind == Rejected || a.Kind == Stalled {
		ink = k.T.Gone.Edge
	}
	k.At(draw.Links, func() { k.Line(draw.Edge(ink, 1.8).MayCross(), path...) })
	k.At(draw.Fx, func() {
		switch a.Kind {
		case Consumed:
			k.Triangle(start, toCard, arrowHead, draw.Fill(ink))
		case Rejected, Stalled:
			c.in.Explain(SymbolRejected)
			if toLog == draw.Right {
				end.X -= 2*arrowHead - 4
			}
			SymbolRejected.draw(k, draw.B(end.X-2, end.Y-arrowHead, 2*arrowHead, 2*arrowHead))
		default:
			k.Triangle(end, toLog, arrowHead, draw.Fill(ink))
		}
	})
}

// isLatest reports whether no client with a card has done anything since an action.
func (c *Clients) isLatest(done *Action) bool {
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
	slot.W = 18 // the end next to the log
	Token(k, card.box.Lerp(slot, theme.InOut(t)).Mid(), text, pair, c.px)
}
