package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// With the part "ledgers", a machine is three rows of records with the same columns: what the
// producer's application has taken, the log, and what the consumer's has made of it.

const partLedgers = "ledgers"

const rowSends, rowResults = "sends", "results"

// The sizes of that picture, in points.
const (
	ledgerHead                 = invite.Height + 2
	ledgerCard                 = ledgerHead + ledgerTile + tagLine + 2
	ledgerTile, ledgerTileWide = 36, 68
	ledgerLane, ledgerLink     = 59, 7
)

// drawsLedgers is true of a machine that names the part, and has one log between two clients.
func (c *cast) drawsLedgers() bool {
	hasOneConsumer := len(c.groups) == 1 && len(c.groups[0].members) == 1
	isOneChain := len(c.producers) == 1 && len(c.partitions) == 1 && hasOneConsumer
	return c.live && c.names(partLedgers) && !c.names(partRequests) && isOneChain
}

// ledgerRows take the place of the clients that the planner would arrange.
func ledgerRows(rows *planner.Rows) {
	rows.Above = []planner.Row{{Name: rowSends, Size: ledgerCard + ledgerLane,
		Priority: fit.Essential}}
	rows.Below = []planner.Row{{Name: rowResults, Size: ledgerLink + ledgerCard,
		Priority: fit.Essential}}
}

// planLedgers puts the clients into those rows.
func (c *cast) planLedgers(stage planner.Stage, clients planner.Cast) *flowLayout {
	l := c.plan(stage, planner.Cast{Record: clients.Record, RecordLeast: clients.RecordLeast,
		Dense: true}, 1)
	card := func(client *planner.Client, b draw.Box) []planner.Card {
		b.X, b.W = l.hosts[0].Box.X, l.hosts[0].Box.W
		head, rest := b.Pad(flowGap, 0).CutTop(ledgerHead, 0)
		label := nodeview.Label{Name: client.Name, Shape: client.Shape, Px: nodeview.NameSize}
		name, status := head.CutLeft(label.Width(stage.Theme), flowGap)
		rest.H = min(rest.H, ledgerTile)
		return []planner.Card{{Client: client, Box: b, Name: name, Records: rest,
			Lines: []draw.Box{status}}}
	}
	sends, _ := l.Row(rowSends).CutTop(ledgerCard, 0)
	results, _ := l.Row(rowResults).CutBottom(ledgerCard, 0)
	l.Producers = card(&clients.Producers[0], sends)
	l.Consumers = card(&clients.Consumers[0], results)
	l.panels, l.partitions = panelsOf(l.Consumers), []api.TP{c.partitions[0].tp}
	l.withLedgers = true
	return l
}

func (f *flow) drawLedgers() {
	for i := range f.hosts {
		f.drawHost(&f.hosts[i])
	}
	p, m := f.requester(), f.World.Member(f.Consumers[0].Client.Name)
	if p == nil || m == nil || len(f.logs) == 0 {
		return
	}
	sends, results := f.newest(f.sendTiles(p)), f.newest(f.resultTiles(m))
	f.drawLedger(actor.Producer(f.in, f.World, p.Client.Name), &f.Producers[0], f.sendsStatus(p),
		sends)
	f.drawLedger(actor.Consumer(f.in, f.World, m.Name), &f.Consumers[0], f.resultsStatus(m),
		results)
	l, attempts, top := f.logs[0], f.World.Attempts(p), f.Producers[0].Box.Bottom()
	f.declareWires()
	end := f.drawAbandoned(attempts, l, top)
	for i := range attempts {
		a := &attempts[i]
		column := slices.IndexFunc(sends,
			func(t tile) bool { return t.isSent && t.call == a.Batch.Records[0].Send })
		if column < 0 {
			continue
		}
		from := draw.P(f.tilePlace(&f.Producers[0], column).Mid().X, top)
		door := draw.P(l.slot(destination(a, attempts, end)).Mid().X, l.host.Box.Y)
		if isCrowded(attempts) {
			door.X = from.X
		}
		f.drawAttempt(a, from, door)
	}
	f.drawStream(top, f.hosts[0].Box.Y)
	f.drawStream(f.hosts[len(f.hosts)-1].Box.Bottom(), f.Consumers[0].Box.Y)
}

// drawStream is the arrow from one row to the next.
func (f *flow) drawStream(top, bottom float32) {
	const stroke, head = 1.4, 7
	x := f.hosts[0].Box.Right() - flowGap
	from, to := draw.P(x, top), draw.P(x, bottom)
	f.At(draw.Links, func() {
		f.Line(draw.Edge(f.T.Mute, stroke).MayCross(), from, to)
		logview.Arrowhead(f.Kit, from, to, head, draw.Fill(f.T.Mute).MayCross())
	})
}

// newest leaves as many tiles as the log has columns.
func (f *flow) newest(tiles []tile) []tile {
	return tiles[max(len(tiles)-f.logs[0].window.count, 0):]
}

func (f *flow) tilePlace(card *planner.Card, column int) draw.Box {
	l := f.logs[0]
	x := l.window.box.X + float32(float32(column)*l.window.Pitch)
	return l.cellIn(draw.B(x, card.Records.Y, l.window.Pitch, card.Records.H))
}

// drawLedger writes the first form of a status that the buttons leave room for.
func (f *flow) drawLedger(a actor.Actor, card *planner.Card, status []string, tiles []tile) {
	a.Telling(status[0]).DrawCard(f.Kit, card, nil, func(k ui.Kit) {
		moves := f.in.Moves.On(card.Client.Name)
		buttons, rest := card.Lines[0].CutRight(moves.BriefWidth(f.T), invite.Gap)
		moves.Draw(f.Kit, buttons)
		nodeview.Text{Forms: status, Words: k.T.Words(theme.Body).In(k.T.Mute)}.Write(k, rest)
		for i, t := range tiles {
			place := f.tilePlace(card, i)
			if t.wayLeft > 0 {
				f.fly(t.cell, t.from, place, 1-t.wayLeft)
				continue
			}
			t.cell.Draw(f.Kit, place)
			f.tag(&t.cell, place, f.solid(t.tint), t.tag)
		}
	})
}
