package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/ops/inspect"
	"highwater/ops/survey"
	"highwater/sim/conform/casefile"
	"highwater/text/i18n"
)

// recordWidth is how much of a record is shown.
const recordWidth = 60

// printer writes what a pass decides, in words.
type printer struct {
	out   io.Writer
	texts *i18n.Texts
	l     *log.Log
	// segment is the source segment whose batches are being listed, -1 before the first.
	segment int64
	listed  bool
	// damaged says that bytes were cut off, dropped or overlooked when the directory was opened.
	damaged bool
	// assumed says that segment.bytes is the default, for want of the topic's own.
	assumed bool
	scratch record.Scratch
	// err is the first error in writing.
	err error
}

func (p *printer) line(format string, args ...any) {
	text := inspect.Visible(fmt.Sprintf(format, args...))
	if _, err := fmt.Fprintln(p.out, text); err != nil && p.err == nil {
		p.err = err
	}
}

func (p *printer) lines(texts []string) {
	for _, text := range texts {
		p.line("%s", text)
	}
}

// say puts a reason into words.
func (p *printer) say(w why.Why, a, b int64) string {
	if text := horizon(w, a); text != "" {
		return text
	}
	text := p.texts.Say(i18n.EN, "why."+w.Key(), "a", a, "b", b)
	return strings.NewReplacer("`", "", "*", "").Replace(text)
}

// horizon tells a delete horizon by the calendar. The texts of the lessons count from the beginning
// of a story, which a real log does not have.
func horizon(w why.Why, ms int64) string {
	at := inspect.Clock(ms) + " UTC"
	switch w {
	case why.TombstoneGetsHorizon:
		return "The tombstone is kept, and its delete horizon is set to " + at + "."
	case why.TombstoneWaits:
		return "The tombstone is kept until its delete horizon, " + at + "."
	case why.TombstoneExpired:
		return "The tombstone's delete horizon, " + at + ", has passed."
	case why.MarkerGetsHorizon:
		return "The transaction has no records left, so the marker's delete horizon is set to " +
			at + "."
	case why.MarkerWaits:
		return "The marker is kept until its delete horizon, " + at + "."
	case why.MarkerExpired:
		return "The marker's delete horizon, " + at + ", has passed."
	case why.BatchGetsHorizon:
		return "All records are kept, but the batch is rewritten with the delete horizon " + at +
			"."
	}
	return ""
}

// notesMax is how many files are told about one by one.
const notesMax = 20

// loaded says what opening the directory did to it.
func (p *printer) loaded(r *log.LoadReport) {
	for i, n := range r.Notes {
		switch n.Why {
		case why.FileCutAtBadBatch, why.FileCutToBase, why.FileAfterCut, why.FileBelowStart,
			why.FileIgnoredTail, why.FileSnapshotCorrupt, why.FileTxnIndexCorrupt:
			p.damaged = true
		}
		if i >= notesMax {
			continue
		}
		p.line("%s: %s", n.File, p.say(n.Why, n.A, n.B))
		if n.Text != "" {
			p.line("  %s", n.Text)
		}
	}
	if more := len(r.Notes) - notesMax; more > 0 {
		p.line("%d more files are not listed", more)
	}
}

// before says how far the log can be cleaned, and whether a broker would do it now.
func (p *printer) before(c cleaner.Choice) {
	p.line("%s: %s, %d bytes, offsets %d..%d, high watermark %d, last stable offset %d",
		p.l.Name, segmentCount(int64(len(p.l.Segments))), p.l.SizeInBytes(), p.l.LogStart,
		p.l.EndOffset-1, p.l.HW,
		p.l.LastStableOffset())
	p.line("dirty from %d, cleanable up to %d: %d clean and %d dirty bytes",
		c.FirstDirty, c.FirstUncleanable, c.CleanBytes, c.CleanableBytes)
	if c.Reset != why.None {
		p.line("  %s", p.say(c.Reset, c.Checkpoint, c.FirstDirty))
	}
	verdict := "eligible for compaction"
	if !c.Eligible {
		verdict = "not eligible for compaction"
	}
	p.line("  %s: %s", verdict, p.say(c.Why, c.A, c.B))
}

// batch lists one batch and its records.
func (p *printer) batch(b *record.Batch, v *cleaner.BatchVerdict) {
	if !p.listed || v.Segment != p.segment {
		p.listed, p.segment = true, v.Segment
		p.line("segment %d", v.Segment)
	}
	p.line("  %d..%d %s %d -> %d bytes: %s", b.BaseOffset, b.LastOffset(), v.Action, v.Size,
		v.NewSize, p.say(v.Why, v.A, v.B))
	if v.HasHorizon {
		early := ""
		if v.HorizonEarly {
			early = " (set early: this pass did not examine the batch)"
		}
		p.line("    delete horizon %d%s", v.Horizon, early)
	}
	i := 0
	err := b.Walk(&p.scratch, func(r *record.Record) error {
		if i < len(v.Records) {
			word := "drop"
			if v.Records[i].Keep {
				word = "keep"
			}
			p.line("    %d %s %s: %s", r.Offset, word, shown(b, r),
				p.say(v.Records[i].Why, v.Records[i].A, v.Records[i].B))
		}
		i++
		return nil
	})
	if err != nil {
		p.line("    %v", err)
	}
}

// shown is the beginning of a record in one line.
func shown(b *record.Batch, r *record.Record) string {
	if b.Control() {
		if c, err := record.ParseControlRecord(r); err == nil {
			return c.Type.String()
		}
	}
	short := *r
	short.Key, short.Value = clip(r.Key), clip(r.Value)
	text := casefile.AppendRecord(nil, &short)
	if len(text) > recordWidth {
		return string(text[:recordWidth]) + "..."
	}
	return string(text)
}

// clip cuts bytes that would not be shown anyway.
func clip(p []byte) []byte {
	if len(p) > 2*recordWidth {
		return p[:2*recordWidth]
	}
	return p
}

// after lists what stays as it is, and the totals.
func (p *printer) after(plan *cleaner.Plan) {
	for _, u := range plan.Untouched {
		p.line("segment %d is unchanged (%d bytes): %s", u.Base, u.Size, p.say(u.Why, u.A, u.B))
	}
	switch d := plan.Death; {
	case d == nil:
	case d.Own:
		p.line(
			"no result: the batch at offset %d in segment %d exceeds a Highwater limit that "+
				"Kafka's cleaner does not have",
			d.Offset,
			d.Segment,
		)
		p.line("  %s", d.Text)
		return
	default:
		p.line("compaction fails in segment %d at offset %d: %s", d.Segment, d.Offset,
			p.say(d.Why, d.A, d.B))
		if d.Text != "" {
			p.line("  %s", d.Text)
		}
		return
	}
	if len(plan.Groups) == 0 {
		p.line("nothing to compact")
		if p.l.ActiveSegment().Size > 0 {
			p.line("to see what compaction would remove after the active segment rolls, add -roll")
		}
		return
	}
	if p.assumed && merges(plan) {
		p.line("segments are merged up to %d bytes, assuming Kafka's default; use -set if "+
			"the topic overrides segment.bytes", p.l.Config.SegmentSize())
	}
	s := &plan.Stats
	if plan.MapBytes > 0 {
		p.line("offset map: %d keys of %d, %d bytes, covers up to offset %d",
			s.Keys, plan.Usable, s.Keys*cleaner.SlotSize, plan.LatestOffset)
	}
	p.line("before: %s, %d batches, %d records, %d bytes",
		segmentCount(s.SegmentsBefore), s.BatchesBefore, s.RecordsBefore, s.BytesBefore)
	p.line("after:  %s, %d batches (%d empty), %d records, %d bytes",
		segmentCount(s.SegmentsAfter), s.BatchesAfter, s.EmptyAfter, s.RecordsAfter, s.BytesAfter)
	if plan.Death == nil {
		p.line("next dirty offset: %d", plan.EndOffset)
	}
}

func segmentCount(n int64) string {
	if n == 1 {
		return "1 segment"
	}
	return fmt.Sprintf("%d segments", n)
}

// merges tells that several segments become one, so that segment.bytes decided something.
func merges(plan *cleaner.Plan) bool {
	return slices.ContainsFunc(plan.Groups, func(g cleaner.Group) bool { return g.To-g.From > 1 })
}

// written says what was written, and what the checkpoint of the log dir would hold.
func (p *printer) written(dir string, r cleaner.Result) {
	p.line("written to %s", dir)
	p.line("keep this copy outside log.dirs: an extra directory can stop a broker from starting")
	topic, partition, ok := survey.TopicPartition(p.l.Name)
	if r.Checkpoint >= 0 && ok {
		p.line("cleaner-offset-checkpoint: %s %d %d", topic, partition, r.Checkpoint)
	}
}
