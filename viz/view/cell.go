package view

import (
	"strconv"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/ui"
)

// Cell returns the cell of a record in the colour of its key.
func (in *Input) Cell(topic int32, r *Record) logview.Cell {
	c := logview.Cell{Key: r.Key, Value: r.Value, Kind: logview.Kind(r.Kind),
		ID: strconv.FormatInt(r.Offset, 10)}
	if in.Overview != nil { // a live run has none
		c.Prefix = in.Overview.Prefix[topic]
	}
	if r.Kind == KindEmpty {
		c.Value, c.Note = "[ ]", in.Say("disk.empty")
	} else if !r.NoKey && in.Overview != nil {
		c.Tint = in.keyTint(r.Key)
	}
	return c
}

// DrawCell draws a cell with its words.
func (in *Input) DrawCell(k ui.Kit, c logview.Cell, b draw.Box) { in.Worded(c).Draw(k, b) }

// Worded names a cell's mark inside it, and adds its symbols to the legend.
func (in *Input) Worded(c logview.Cell) logview.Cell {
	in.ExplainKind(RecordKind(c.Kind))
	if c.Kind == logview.Empty {
		in.Explain(SymbolEmpty)
	}
	for _, m := range markSymbols {
		if c.Marks&m.mark == 0 {
			continue
		}
		if m.mark == logview.Removed && c.IsBelowStart {
			m.symbol = SymbolBelowStart
		}
		in.Explain(m.symbol)
		if c.Note == "" && m.note != "" {
			c.Note = in.Say(m.note)
		}
	}
	if c.Say == "" && !c.Quiet {
		c.Say = in.sentence(&c)
	}
	return c
}

// sentence tells a cell with its marks.
func (in *Input) sentence(c *logview.Cell) string {
	text := c.Words()
	for _, m := range spokenMarks {
		if c.Marks&m.mark != 0 && c.Note == "" && c.Caption[1] == "" {
			text += " (" + in.Say(m.text) + ")"
		}
	}
	return text
}

// spokenMarks are those that a cell shows without a word.
var spokenMarks = []struct {
	mark logview.Mark
	text string
}{
	{logview.Removed, "describe.removed"},
	{logview.Open, "describe.undecided"},
	{logview.Aborted, "describe.aborted"},
	{logview.Skipped, "describe.skipped"},
	{logview.ReadTwice, "describe.read-twice"},
}

// markSymbols gives each mark its symbol in the legend and its word inside a cell.
var markSymbols = []struct {
	mark   logview.Mark
	symbol Symbol
	note   string
}{
	{logview.Lost, SymbolLost, "cell.lost"},
	{logview.Missed, SymbolMissed, "replicas.missed"},
	{logview.Removed, SymbolRemoved, ""},
	{logview.Duplicate, SymbolDuplicate, "cell.duplicate"},
	{logview.Skipped, SymbolSkipped, ""},
	{logview.ReadTwice, SymbolReadTwice, ""},
	{logview.Unreadable, SymbolUncommitted, ""},
	{logview.Open, SymbolOpen, ""},
	{logview.Aborted, SymbolAborted, ""},
}
