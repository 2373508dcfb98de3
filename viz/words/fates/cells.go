package fates

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/viz/parts/fateview"
)

func (w Words) answer(line fate.Line, namesSenders bool) (c fateview.Cell) {
	switch a := line[0].Answer; a.Told {
	case fate.Failed:
		c = fateview.Cell{Text: w.say("steps.error"), Note: code(fate.ErrorName(a.Code, a.Why)),
			Tone: fateview.Bad}
	case fate.Waiting, fate.Abandoned:
		c = fateview.Cell{Text: w.say("fate.told-" + string(a.Told)), Tone: fateview.Warn}
	default:
		c.Text = w.say("fate.told-" + string(a.Told))
	}
	if line[0].Answer.Code == errcode.InvalidTimestamp {
		c.Note = joined(c.Note, w.skew(line[0].SkewMS))
	}
	c.Note = joined(c.Note, w.retries(line[0].Journey))
	if namesSenders {
		c.Note = joined(strings.Join(w.senders(line), ", "), c.Note)
	}
	return c
}

// retries is empty for a record that one request has carried.
func (w Words) retries(j fate.Journey) string {
	if j.Requests < 2 {
		return ""
	}
	text := w.say("fate.sent-times", "n", j.Requests)
	if j.Requests == 2 {
		text = w.say("fate.sent-twice")
	}
	if j.Appends == 1 {
		text = w.say("fate.written-once", "sent", text)
	}
	if j.Retry.IsSplit {
		text = joined(text, w.say("fate.split", "error", j.Retry.After.String()))
	} else if j.Retry.After != errcode.None {
		text = joined(text, w.say("fate.retried", "error", j.Retry.After.String()))
	}
	return text
}

// coarseMS is coarse for a length that may lie beyond the range of a Span.
func coarseMS(length int64) int64 {
	const longestMS = math.MaxInt64 / int64(api.Millisecond)
	if length < longestMS {
		return coarse(api.Span(length) * api.Millisecond)
	}
	return length
}

// skew is empty for a timestamp that is the time of its call.
func (w Words) skew(ms int64) string {
	length := coarseMS(max(ms, -ms))
	switch {
	case ms < 0:
		return w.say("fate.skew-old", "time", length)
	case ms > 0:
		return w.say("fate.skew-ahead", "time", length)
	}
	return ""
}

// timedReasons are the reasons of a cell that compare a timestamp with the clock.
var timedReasons = []string{why.RetentionMs.Key(), why.TotalRetentionMs.Key(),
	why.LocalRetentionMs.Key(), "awaits-check", "partly-expired", "behind-younger", "from-future"}

// inLog names the writes that a log has, or else the last removal.
func (w Words) inLog(l *fate.Log, line fate.Line) (c fateview.Cell) {
	cells, last := l.Cells(line[0]), l.Cells(line[len(line)-1])
	var offsets, notes []string
	for i := range cells {
		cell, offset := &cells[i], fmt.Sprint(cells[i].Offset)
		if len(line) > 1 {
			offset, cell.Successor = fmt.Sprint(offset, "…", last[i].Offset), nil
		}
		own := w.Cell(cell)
		if cell.IsThere() {
			offsets = append(offsets, offset)
		}
		c.Text = own.Text
		if c.Tone == fateview.Plain || c.Tone == fateview.Gone {
			c.Tone = own.Tone
		}
		if len(cells) > 1 && own.Text+own.Note != "" {
			own.Note = offset + ": " + joined(own.Text, own.Note)
		}
		notes = append(notes, own.Note)
	}
	const listedMax = 4
	if len(offsets) > listedMax {
		offsets = append(offsets[:listedMax], "…")
	}
	c.Note = joined(notes[:min(len(notes), listedMax)]...)
	if len(cells) > 1 {
		c.Note, c.Tone = joined(w.say("fate.written-times", "n", len(cells)), c.Note), fateview.Warn
	}
	if offsets != nil {
		key := "damage.offset"
		if len(offsets)*len(line) > 1 {
			key = "damage.offsets"
		}
		c.Text = w.say(key, "list", strings.Join(offsets, ", "))
	}
	return c
}

// Cell words one write. It has no Text if the log has the record.
func (w Words) Cell(c *fate.Cell) (said fateview.Cell) {
	switch c.State {
	case fate.Never, fate.Absent:
		return fateview.Cell{Text: w.say("fate." + string(c.State)), Tone: fateview.Gone}
	case fate.Removed:
		return w.removal(c)
	case fate.Readable:
		said.Tone = fateview.There
	default:
		said.Note, said.Tone = w.say("fate."+string(c.State)), fateview.Warn
	}
	if c.State == fate.Aborted && c.AbortedBy != "" {
		said.Note = w.say("fate.aborted-by-" + c.AbortedBy)
	}
	if c.IsRemote {
		said.Note = joined(said.Note, w.say("fate.remote"))
	}
	if c.Missed != nil {
		said.Note, said.Tone = joined(said.Note, w.say("fate.missed")), fateview.Bad
	}
	if c.Hold != nil {
		said.Note = joined(said.Note, w.reason("fate.held-", c), w.until(c))
	}
	return said
}

func (w Words) until(c *fate.Cell) string {
	if left := coarse(api.Span(c.Until() - w.World.Now)); c.Until() != 0 && left > 0 {
		return w.say("fate.until", "time", left)
	}
	return ""
}

// reason is the text of a cell's reason, or its key if it has none.
func (w Words) reason(prefix string, c *fate.Cell) string {
	successor := w.say("fate.successor")
	if c.Successor != nil {
		successor = Name(&c.Successor.Record)
	}
	if !w.Texts.Has(prefix + c.Reason()) {
		return c.Reason()
	}
	text := w.say(prefix+c.Reason(), "successor", successor)
	if slices.Contains(timedReasons, c.Reason()) {
		text = joined(text, w.skew(c.SkewMS))
	}
	if c.RollSkewMS > 0 {
		text = joined(text, w.say("fate.roll-skew", "time", coarseMS(c.RollSkewMS)))
	}
	return text
}

// removalVerb is the key of the word for what an event has done to a record.
func removalVerb(e *event.Event) string {
	switch {
	case e.Kind == event.RecordRemoved, e.Kind == event.FileSettled:
		return "compacted"
	case e.Kind == event.Truncated && !slices.Contains([]why.Why{why.TopicDeleted, why.LogIsStray,
		why.AssignedToOthers, why.DirectoryDeleted}, e.Why):
		return "truncated"
	}
	return "deleted"
}

func (w Words) removal(c *fate.Cell) fateview.Cell {
	if c.Removal == nil {
		return fateview.Cell{Text: w.say("fate.absent"), Tone: fateview.Gone}
	}
	said := fateview.Cell{Text: w.say("fate." + removalVerb(c.Removal)),
		Note: w.reason("fate.by-", c),
		Tone: fateview.Gone}
	if c.Removal.Kind == event.FileSettled {
		said.Note = w.say("fate.by-file-settled")
	}
	if c.IsOnDisk {
		said.Note = joined(said.Note, w.say("fate.on-disk"))
	}
	return said
}

func (w Words) reading(s *fate.Section, r *fate.Reader, row *fate.Row) fateview.Cell {
	c := fateview.Cell{Text: w.say("fate.read")}
	switch times := r.Times(row); {
	case times == 0 && row.Step == 0:
		return fateview.Cell{Text: "?", Tone: fateview.Gone}
	case times == 0:
		return fateview.Cell{Text: "–", Note: w.Miss(s.Missed(r, row)), Tone: fateview.Gone}
	case times == 1 && r.HasLeft(row):
		c.Text, c.Tone = w.say("fate.unprocessed"), fateview.Bad
	case times > 1:
		c.Text, c.Tone = w.say("fate.read-times", "n", times), fateview.Warn
	}
	if s.IsAborted(row, r.Place) {
		c.Note, c.Tone = w.say("fate.though-aborted"), fateview.Warn
	}
	return c
}

// Miss is empty if nothing is known.
func (w Words) Miss(m fate.Miss) string {
	switch {
	case m.Pass != "":
		return w.say("fate.passed-" + string(m.Pass))
	case m.Bar == "":
		return ""
	case m.Idle == "":
		return w.say("fate.barred-" + string(m.Bar))
	case m.Bar == fate.WasRemoved:
		return w.say("fate.removed-while-" + string(m.Idle))
	}
	return w.say("fate.unreached-" + string(m.Idle))
}
