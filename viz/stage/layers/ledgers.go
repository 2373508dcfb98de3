package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The layer of ledgers makes a machine three rows of records with the same columns: what the
// producer's application has taken, the log, and what the consumer's has made of it.

// tile is a record in an application, with a word on what has become of it.
type tile struct {
	stage.Received
	sentAt api.Time
}

func (f *flow) newTile(id, key, value string) tile {
	t := tile{Received: stage.Received{Batch: stage.NoBatch,
		Cell: f.in.Cell(f.partitions[0].topic, &view.Record{Key: key, Value: value})}}
	t.ID = id
	return t
}

// markAbsent keeps the value in view, by which the line names the record.
func (t *tile) markAbsent(mark logview.Mark, word string, tone stage.Tone) {
	t.Marks, t.Note, t.Tag = mark, t.Value, tag(tone, word)
}

// sends give the time of an OK that was late without any fault.
func (f *flow) sends(p *world.Producer) stage.Tray {
	const promptTrips = 3 // an OK needs two
	tray, retries := stage.Tray{Kind: stage.Ledger}, f.World.Retries(p)
	for i, send := range p.Sends.List {
		t := f.newTile("send-"+number(i), send.Key, send.Value)
		switch wait := api.Span(send.AckedAt - send.TakenAt); {
		case send.Failed:
			t.markAbsent(logview.Lost, f.in.Say("ledger.failed"), stage.Bad)
		case send.Forgotten:
			t.markAbsent(logview.Lost, f.in.Say("ledger.forgotten"), stage.Bad)
		case send.IsOpen() && send.RetryAt == 0:
			f.markSent(&t, p, send.Call)
		case send.IsOpen():
			t.Tag = tag(stage.Waiting, f.in.Say("ledger.no-ok"))
		case wait > promptTrips*f.World.Net.Latency && retries.Count == 0 && retries.ResentAt == 0:
			t.Tag = tag(stage.Waiting,
				f.in.Say("ledger.ok", "n", int64((wait+api.Second/2)/api.Second)))
		default:
			t.Tag = tag(stage.Good, "OK")
		}
		tray.Cells = append(tray.Cells, t.Received)
	}
	return tray
}

// markSent says how a call to send stands. The first of a batch is where its attempt leaves.
func (f *flow) markSent(t *tile, p *world.Producer, call producer.SendID) {
	t.Tag = tag(stage.Waiting, f.in.Say("ledger.queued"))
	for i, a := range f.World.Attempts(p) {
		for j, sent := range a.Batch.Records {
			switch {
			case sent.Send != call:
				continue
			case a.Batch.Attempts > 0:
				t.Tag.Labels[0] = f.in.Say("ledger.retry", "n", int64(a.Batch.Attempts))
			case a.Batch.Request != 0:
				t.Tag.Labels[0] = f.in.Say("ledger.no-ok")
			}
			if j == 0 {
				t.Batch = i
			}
		}
	}
}

// results have a gap where a result is missed.
func (f *flow) results(m *world.Member) stage.Tray {
	var tiles []tile
	for i, r := range slices.Concat(m.Results.Saved, m.Results.InWork) {
		t := f.newTile("result-"+number(i), r.Key, r.Value)
		t.sentAt = r.SentAt
		switch {
		case i >= len(m.Results.Saved):
			t.Tag, t.Dim = tag(stage.Waiting, f.in.Say("ledger.in-work")), true
			t.From = f.logs[0].source(r.Offset)
			since := f.live.Now - m.Batch.Start
			if !f.in.InSteps { // there a read is over at once
				t.Left = 1 - theme.Clamp(float32(since)/float32(deliveryTime))
			}
		case !r.IsRepeat:
			t.Tag = tag(stage.Good, f.in.Say("ledger.billed"))
		case m.Results.HasIDs:
			t.markAbsent(logview.Removed, f.in.Say("ledger.known"), stage.State)
		default:
			t.Tag, t.Marks = tag(stage.Bad, f.in.Say("ledger.doubled")), logview.Duplicate
		}
		tiles = append(tiles, t)
	}
	for i, debt := range f.World.Debts(m) {
		if !debt.IsMissed {
			continue
		}
		t := f.newTile("missed-"+number(i), debt.Key, debt.Value)
		t.markAbsent(logview.Missed, f.in.Say("ledger.missed"), stage.Bad)
		later := slices.IndexFunc(tiles, func(t tile) bool { return t.sentAt > debt.TakenAt })
		if later < 0 {
			later = len(tiles)
		}
		tiles = slices.Insert(tiles, later, t)
	}
	tray := stage.Tray{Kind: stage.Ledger}
	for _, t := range tiles {
		tray.Cells = append(tray.Cells, t.Received)
	}
	return tray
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
