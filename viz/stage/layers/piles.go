package layers

import (
	"fmt"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// namesPile reports whether a folded column says what it holds: a large one does, in a picture
// about the removal of tombstones.
func (b *draft) namesPile(c stage.Column) bool {
	const large = 100 // offsets
	return c.To-c.From >= large && b.lane.agreed != nil && !b.in.Cue.Subject.HasAll()
}

// sheaf is such a column as it arrives, stays or is removed.
func (b *draft) sheaf(c stage.Column) stage.Cell {
	l, content := b.lane, b.lane.Has
	var motion stage.Motion
	switch had, has := l.Had.Within(c), l.Has.Within(c); {
	case had == 0:
		motion = stage.Motion{Kind: stage.Arrives,
			Done: b.play.Comes(&l.Log, min(c.To, l.After.EndOffset)-1)}
	case has == 0:
		content, motion = l.Had,
			stage.Motion{Kind: stage.Appears, Done: 1 - b.play.Goes(&l.Log, c.From)}
	case l.Now == l.Before:
		content = l.Had
	}
	records := slices.DeleteFunc(slices.Clone(content), func(x *view.Record) bool {
		return x.Offset < c.From || x.Offset >= c.To || x.Kind == view.KindEmpty
	})
	cell := stage.Cell{Shape: stage.Sheaf}
	if len(records) == 0 {
		cell = b.row.Missing(nil, logview.Removed, b.in.Say("replicas.cleaned"))
	} else {
		cell.Forms = b.sheafForms(c, records)
	}
	if end := l.After.EndOffset; end < c.To {
		cell.Share = float32(end-c.From) / float32(c.To-c.From)
	}
	cell.Column, cell.Motion = c, motion
	return cell
}

// sheafForms count some records, and say whether tombstones have expired.
func (b *draft) sheafForms(c stage.Column, records []*view.Record) (forms []stage.Form) {
	count, t := len(records), b.in.Theme
	cell := logview.Cell{ID: fmt.Sprint(c.From), Key: fmt.Sprint(count), Tint: t.Plain,
		Names: subject.NamePile, Px: theme.Body}
	word, short, age := "cell.records", b.in.Say("cell.records-short"), ""
	isOther := func(x *view.Record) bool { return x.Kind != view.KindTombstone }
	if !slices.ContainsFunc(records, isOther) {
		cell.Tint, word, short = t.Flight, "cell.tombstones", "∅"
		cell.Names += " " + subject.NameTombstone
		switch {
		case b.lane.state == down:
		case b.looksExpired(b.lane, records[count-1].Offset):
			cell.Tint, age = t.Wait, b.in.Say("cell.pile-expired", "n", count)
		case !b.looksExpired(b.lane, records[0].Offset):
			age = b.in.Say("cell.pile-young", "n", count)
		}
	}
	word = b.in.Say(word, "n", count)
	cell.Say = cell.Key + " " + word
	add := func(cell logview.Cell, value string) {
		cell.Value = value
		forms = append(forms, stage.Form{Cell: cell, Needs: []string{value}})
	}
	if age != "" {
		aged := cell
		aged.Relabel(cell.Key + " " + short)
		add(aged, age)
	}
	add(cell, word)
	add(cell, short)
	return forms
}

// pileCaps count the tombstones that the MTRO costs, apart from those that would stay anyway.
func (b *draft) pileCaps() (caps []stage.Mark) {
	for _, run := range b.pileRuns() {
		span := stage.Span{Tag: stage.Tag{ID: fmt.Sprint("piles from ", run.from)}, Look: stage.Cap,
			From: stage.At(run.from), To: stage.At(run.to), Tone: stage.Traffic, IsFaint: true,
			Labels: []string{b.in.Say("replicas.waits-time"), b.in.Say("replicas.young")}}
		if run.overdue {
			span.Tone, span.IsSolid = stage.Waiting, true
			span.Labels = []string{b.in.Say("replicas.overdue", "n", run.count),
				b.in.Say("replicas.overdue-short", "n", run.count), fmt.Sprint("+", run.count)}
		}
		caps = append(caps, span)
	}
	return caps
}

// isOverdue reports whether a running replica keeps an expired tombstone because of the MTRO.
func (s *partition) isOverdue(l *lane, offset int64) bool {
	if r := l.Has.At(offset); r == nil || r.Kind != view.KindTombstone {
		return false
	}
	return l.state != down && l.agreed != nil && !l.agreed.MTRO.Covers(offset) &&
		s.hasExpired(l, offset, tombstoneRound)
}

// looksExpired reports whether a tombstone has expired, even one that the cleaner is removing.
func (s *partition) looksExpired(l *lane, offset int64) bool {
	if r := l.Has.At(offset); r == nil || r.Kind != view.KindTombstone {
		return l.agreed.MTRO.Covers(offset)
	}
	return s.hasExpired(l, offset, tombstoneRound)
}

// pileRun is neighbouring piles of tombstones that stay for the same reason.
type pileRun struct {
	from, to int64
	count    int
	overdue  bool
}

// pileRuns lists those beyond the MTRO.
func (b *draft) pileRuns() (runs []pileRun) {
	l := b.lane
	for _, c := range b.columns.Cols {
		last := l.Has.At(c.To - 1)
		isTombstonePile := b.namesPile(c) && last != nil && last.Kind == view.KindTombstone
		if !isTombstonePile || c.To > l.Now.EndOffset || l.agreed.MTRO.Covers(c.From) {
			continue
		}
		overdue := b.isOverdue(l, last.Offset)
		if len(runs) == 0 || runs[len(runs)-1].overdue != overdue {
			runs = append(runs, pileRun{from: c.From, overdue: overdue})
		}
		run := &runs[len(runs)-1]
		run.to = c.To
		run.count += l.Has.Within(c)
	}
	return runs
}
