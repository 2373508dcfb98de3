package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// tile is a record in an application, with a word on what has become of it.
type tile struct {
	cell logview.Cell
	tag  string
	tint theme.Pair
	// call is that of a record that isSent, and has no result yet.
	call   producer.SendID
	isSent bool
	sentAt api.Time
	// wayLeft is the share of its way from the log that it has yet to come.
	wayLeft float32
	from    draw.Box
}

func (f *flow) newTile(id, key, value string) tile {
	cell := f.in.Cell(f.partitions[0].Topic, &view.Record{Key: key, Value: value})
	cell.ID = id
	return tile{cell: cell, tint: f.T.Wait}
}

// markAbsent keeps the value in view, by which the line names the record.
func (t *tile) markAbsent(mark logview.Mark, tag string, tint theme.Pair) {
	t.cell.Marks, t.cell.Note = mark, t.cell.Value
	t.tag, t.tint = tag, tint
}

// sendTiles give the time of an OK that was late without any fault.
func (f *flow) sendTiles(p *world.Producer) (tiles []tile) {
	const promptTrips = 3 // an OK needs two
	retries := f.World.Retries(p)
	for i, send := range p.Sends.List {
		t := f.newTile("send-"+number(i), send.Key, send.Value)
		t.call, t.isSent = send.Call, send.IsOpen() && send.RetryAt == 0
		switch wait := api.Span(send.AckedAt - send.TakenAt); {
		case send.Failed:
			t.markAbsent(logview.Lost, f.in.Say("ledger.failed"), f.T.Gone)
		case send.Forgotten:
			t.markAbsent(logview.Lost, f.in.Say("ledger.forgotten"), f.T.Gone)
		case t.isSent:
			t.tag = f.attemptWords(p, send.Call)
		case send.IsOpen():
			t.tag = f.in.Say("ledger.no-ok")
		case wait > promptTrips*f.World.Net.Latency && retries.Count == 0 && retries.ResentAt == 0:
			t.tag = f.in.Say("ledger.ok", "n", int64((wait+api.Second/2)/api.Second))
		default:
			t.tag, t.tint = "OK", f.T.Live
		}
		tiles = append(tiles, t)
	}
	return tiles
}

func (f *flow) attemptWords(p *world.Producer, call producer.SendID) string {
	for _, a := range f.World.Attempts(p) {
		for _, sent := range a.Batch.Records {
			switch {
			case sent.Send != call:
			case a.Batch.Attempts > 0:
				return f.in.Say("ledger.retry", "n", int64(a.Batch.Attempts))
			case a.Batch.Request != 0:
				return f.in.Say("ledger.no-ok")
			}
		}
	}
	return f.in.Say("ledger.queued")
}

// resultTiles have a gap where a result is missed.
func (f *flow) resultTiles(m *world.Member) (tiles []tile) {
	for i, r := range slices.Concat(m.Results.Saved, m.Results.InWork) {
		t := f.newTile("result-"+number(i), r.Key, r.Value)
		t.sentAt = r.SentAt
		switch {
		case i >= len(m.Results.Saved):
			t.tag, t.cell.Dim = f.in.Say("ledger.in-work"), true
			t.from = f.logs[0].boxOf(r.Offset)
			since := f.live.Now - m.Batch.Start
			if !f.in.InSteps { // there a read is over at once
				t.wayLeft = 1 - theme.Clamp(float32(since)/float32(DeliveryTime))
			}
		case !r.IsRepeat:
			t.tag, t.tint = f.in.Say("ledger.billed"), f.T.Live
		case m.Results.HasIDs:
			t.markAbsent(logview.Removed, f.in.Say("ledger.known"), f.T.State)
		default:
			t.tag, t.tint = f.in.Say("ledger.doubled"), f.T.Gone
			t.cell.Marks = logview.Duplicate
		}
		tiles = append(tiles, t)
	}
	for i, debt := range f.World.Debts(m) {
		if !debt.IsMissed {
			continue
		}
		t := f.newTile("missed-"+number(i), debt.Key, debt.Value)
		t.markAbsent(logview.Missed, f.in.Say("ledger.missed"), f.T.Gone)
		later := slices.IndexFunc(tiles, func(t tile) bool { return t.sentAt > debt.TakenAt })
		if later < 0 {
			later = len(tiles)
		}
		tiles = slices.Insert(tiles, later, t)
	}
	return tiles
}

func (f *flow) sendsStatus(p *world.Producer) []string {
	store, short := "ledger.memory", "ledger.memory-short"
	if p.Sends.IsOutbox {
		store, short = "ledger.outbox", "ledger.outbox-short"
	}
	forms := []string{f.in.Say(store), f.in.Say(short)}
	if now := f.producerStatus(p.Client.Name).Forms; len(now) > 0 {
		forms = slices.Insert(forms, 0, forms[0]+" · "+now[0], forms[1]+" · "+now[0])
	}
	return forms
}

func (f *flow) resultsStatus(m *world.Member) []string {
	store := f.in.Say("ledger.results")
	if m.Results.HasIDs {
		store = f.in.Say("ledger.ids")
	}
	if state, tone := MemberState(f.World, m); tone != view.ToneLive && !m.Running {
		return []string{store + " · " + f.in.Say(state), store}
	}
	return []string{store}
}
