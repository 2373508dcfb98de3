package view

import (
	"fmt"
	"strings"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Symbol is a shape that the legend explains.
type Symbol uint8

// The symbols, least obvious first: a short legend drops the last ones.
const (
	SymbolRejected Symbol = iota
	SymbolLost
	SymbolUnflushed
	SymbolMissed
	SymbolStale
	SymbolMisplaced
	SymbolTombstone
	SymbolCommit
	SymbolAbort
	SymbolReset
	SymbolOpen
	SymbolAborted
	SymbolTransactional
	SymbolEmpty
	SymbolRemoved
	SymbolMCCO
	SymbolMXFO
	SymbolFolded
	SymbolBelowStart
	SymbolDeleted
	SymbolGroup
	SymbolUncommitted
	SymbolLSO
	SymbolHW
	SymbolLEO
	SymbolActive
	SymbolSegmentLimit
	SymbolDuplicate // this one and those after it come first in a legend
	SymbolReadTwice
	SymbolSkipped
	SymbolCommitted
	SymbolCut
	symbolCount
)

var symbolTexts = [symbolCount]string{
	SymbolRejected:      "legend.rejected",
	SymbolLost:          "legend.lost",
	SymbolUnflushed:     "legend.unflushed",
	SymbolMissed:        "legend.missed",
	SymbolStale:         "legend.stale",
	SymbolMisplaced:     "legend.misplaced",
	SymbolTombstone:     "legend.tombstone",
	SymbolCommit:        "legend.commit",
	SymbolAbort:         "legend.abort",
	SymbolReset:         "legend.reset",
	SymbolOpen:          "legend.open",
	SymbolAborted:       "legend.aborted",
	SymbolTransactional: "legend.transactional",
	SymbolEmpty:         "replicas.emptied",
	SymbolRemoved:       "legend.compacted",
	SymbolMCCO:          "legend.mcco",
	SymbolMXFO:          "legend.mxfo",
	SymbolFolded:        "legend.folded",
	SymbolBelowStart:    "legend.below-start",
	SymbolDeleted:       "legend.deleted",
	SymbolGroup:         "legend.group",
	SymbolUncommitted:   "legend.uncommitted",
	SymbolLSO:           "legend.lso",
	SymbolHW:            "legend.hw",
	SymbolLEO:           "legend.leo",
	SymbolActive:        "legend.active",
	SymbolSegmentLimit:  "legend.segment-limit",
	SymbolDuplicate:     "cell.duplicate",
	SymbolReadTwice:     "legend.reread",
	SymbolSkipped:       "cell.skipped",
	SymbolCommitted:     "legend.committed",
	SymbolCut:           "link.cut",
}

// Explain adds a symbol that has just been drawn to the legend.
func (in *Input) Explain(s Symbol) { in.drawn[s] = true }

// ExplainKind adds the shape of a tombstone or a control record to the legend.
func (in *Input) ExplainKind(kind RecordKind) {
	switch kind {
	case KindTombstone:
		in.Explain(SymbolTombstone)
	case KindCommit:
		in.Explain(SymbolCommit)
	case KindAbort:
		in.Explain(SymbolAbort)
	case KindReset:
		in.Explain(SymbolReset)
	}
}

// Sizes of the legend, in points.
const (
	legendLeading = 4
	legendIcon    = 19
	legendGap     = 12
	legendCounter = 24
	legendSpare   = 15  // what a second row may take from the lowest stage
	legendStage   = 210 // a lower stage has no legend
)

// large reports whether a stage is big enough to be read from across a room.
func large(area draw.Box) bool { return area.W >= 1200 && area.H >= 570 }

type legendEntry struct {
	text   string
	symbol Symbol // symbolCount for a subject
}

// WithLegend draws a screen and a legend under it. The legend lists the subjects of the stop that
// the screen had no room for, then the symbols that it drew.
func WithLegend(k ui.Kit, in *Input, area draw.Box, screen func(draw.Box)) {
	if area.H < legendStage && !in.Bare || !in.Cue.Parts.Shows("legend") {
		screen(area)
		return
	}
	px := float32(theme.Tiny)
	if large(area) {
		px = theme.Lead
	}
	height := px + legendLeading
	if in.Chrome == Plate {
		height *= float32(in.Room.LegendRows)
	} else if area.W < 620 && area.H >= 360 {
		height *= 2
	}
	gap := float32(3)
	if in.Bare && height > 0 {
		gap = 8
	}
	box, stage := area.CutBottom(height, gap)
	first := len(k.Ops)
	in.drawn = [symbolCount]bool{}
	screen(stage)
	var entries []legendEntry
	for _, s := range in.Cue.Subjects {
		if in.Phase >= 1 && in.Step.N == in.Cue.To && !in.Bare && !Spells(k.Ops[first:], s.Name) {
			entries = append(entries, legendEntry{in.describe(s), symbolCount})
		}
	}
	for i := range symbolCount {
		s := (i + SymbolDuplicate) % symbolCount
		if in.drawn[s] || in.Beside != nil && in.Beside.drawn[s] {
			entries = append(entries, legendEntry{in.Say(symbolTexts[s]), s})
		}
	}
	if in.Chrome != Plate {
		drawLegend(k, box, entries, px, legendCounter)
		return
	}
	// A still has no hover, so its legend is whole or absent.
	rows := legendRows(k, box.W, entries, px)
	if !in.Bare && (rows-1)*int(px+legendLeading) > int(area.H-legendStage)/2+legendSpare {
		return
	}
	in.Room.LegendRows = max(in.Room.LegendRows, rows)
	drawLegend(k, box, entries, px, 0)
}

func (e legendEntry) style(k ui.Kit, px float32) (w draw.Words, icon, width float32) {
	w, icon = k.T.Words(px).In(k.T.Mute), legendIcon
	if e.symbol == symbolCount {
		w, icon = w.Bold().In(k.T.Ink), 0
	}
	return w, icon, icon + w.Width(e.text) + 1
}

// legendRows is how many rows of a width hold all entries.
func legendRows(k ui.Kit, width float32, entries []legendEntry, px float32) (rows int) {
	x := width
	for _, e := range entries {
		_, _, own := e.style(k, px)
		if x+own > width {
			x, rows = 0, rows+1
		}
		x += own + legendGap
	}
	return rows
}

// drawLegend fills the rows of a box. If it keeps room for a counter, entries that do not fit are
// counted there and shown on hover.
func drawLegend(k ui.Kit, b draw.Box, entries []legendEntry, px, counter float32) {
	mute := k.T.Words(px).In(k.T.Mute)
	row := px + legendLeading
	x, y := b.X, b.Y
	var rest []string
	for _, e := range entries {
		w, icon, width := e.style(k, px)
		if x+width > b.Right()-counter && y+row < b.Bottom()-1 {
			x, y = b.X, y+row
		}
		if x+width > b.Right()-counter || b.H == 0 {
			rest = append(rest, e.text)
			continue
		}
		k.At(draw.Boxes, func() { e.symbol.draw(k, draw.B(x+1, y+row/2-6.5, 13, 13)) })
		logview.Whole(k, draw.B(x+icon, y, width-icon, row), w, e.text)
		x += width + legendGap
	}
	if len(rest) > 0 && counter > 0 {
		at, tip := draw.B(b.Right()-counter, y, counter, row), strings.Join(rest, "\n")
		logview.Whole(k, at, mute.At(draw.End), fmt.Sprint("+", len(rest)))
		k.Hit(draw.Hit{Box: draw.B(at.X, at.Bottom()-24, counter, 24), Tip: tip, Say: tip})
	}
}

// describe says what a subject is and, for a key, where its newest record is.
func (in *Input) describe(s Subject) string {
	switch s.Kind {
	case SubjectTopic:
		return in.Say("legend.topic", "name", s.Name)
	case SubjectGroup:
		return in.Say("legend.group-name", "name", s.Name)
	case SubjectClient:
		if in.After.Consumer(s.Name) != nil {
			return in.Say("clients.consumer", "name", s.Name)
		}
		return in.Say("clients.producer", "name", s.Name)
	}
	newest := int64(-1)
	for l := range cluster.Logs(in.After) {
		in.Cache.EachIn(l, max(newest+1, l.LogStart), l.EndOffset, func(r *Record) {
			if r.Key == s.Name {
				newest = r.Offset
			}
		})
	}
	if newest < 0 {
		return in.Say("legend.key-absent", "name", s.Name)
	}
	return in.Say("legend.key", "name", s.Name, "n", newest)
}

// draw paints a small sample of a symbol.
func (s Symbol) draw(k ui.Kit, b draw.Box) {
	t, m, r := k.T, b.Mid(), b.H/2
	for _, e := range markSymbols {
		if e.symbol == s || e.symbol == SymbolRemoved && s == SymbolBelowStart {
			logview.Cell{Marks: e.mark}.Draw(k, b.Pad(0, 1))
			return
		}
	}
	switch s {
	case SymbolCut:
		logview.CutLink(k, draw.P(b.X, m.Y), draw.P(b.Right(), m.Y))
	case symbolCount:
	case SymbolRejected:
		k.Circle(m, r, draw.Fill(t.Gone.Edge).MayCross())
		k.Icon(ui.Cross, m, r, t.Pale)
	case SymbolTombstone:
		logview.Null(k, m, r-2)
	case SymbolCommit:
		k.Diamond(m, r, t.Flight.Style(1.2, 0))
	case SymbolAbort:
		k.Diamond(m, r, t.Active().Style(1.2, 0))
	case SymbolReset:
		k.Diamond(m, r, t.State.Style(1.2, 0))
	case SymbolFolded:
		k.Rect(b.Inset(1).Shift(-1, -1), t.Plain.Style(1, 2))
		k.Rect(b.Inset(1).Shift(1, 1), t.Plain.Style(1, 2))
	case SymbolTransactional:
		k.Diamond(m, 4, draw.Fill(t.Ink))
	case SymbolEmpty:
		k.Rect(b, draw.Fill(t.Card).Edged(t.Mute, 1.4).Round(3))
	case SymbolMCCO, SymbolMXFO:
		k.Rect(b.Pad(0, r-1.5), draw.Fill(t.Flight.Edge))
	case SymbolUnflushed:
		k.Rect(b.Pad(0, r-2), draw.Fill(t.Wait.Edge))
	case SymbolGroup, SymbolCommitted:
		logview.Pointer{X: m.X, Committed: s == SymbolCommitted}.Draw(k, b)
	case SymbolLSO:
		logview.Watermark{Level: logview.LSO, X: m.X}.Line(k, b)
	case SymbolHW:
		logview.Watermark{Level: logview.HW, X: m.X}.Line(k, b)
	case SymbolLEO:
		logview.Watermark{Level: logview.LEO, X: m.X}.Line(k, b)
	case SymbolSegmentLimit:
		k.Rect(b.Pad(5, 0), draw.Fill(t.Ink))
	default:
		k.Rect(b, s.style(t))
	}
}

// style is the look of a symbol that is a box.
func (s Symbol) style(t *theme.Theme) draw.Style {
	switch s {
	case SymbolDeleted:
		return draw.Edge(t.Gone.Edge, 1.4).Round(3).Dashed(3, 2)
	case SymbolStale, SymbolMisplaced:
		return draw.Edge(t.Gone.Edge, 2.2).Round(3)
	case SymbolActive:
		return draw.Fill(t.Card).Edged(t.Wood, 1).Round(3).Dashed(3, 2)
	}
	return t.Flight.Style(1.2, 3)
}
