package view

import (
	"fmt"
	"strconv"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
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

// DrawCell draws a cell, names its mark inside it, and adds its symbols to the legend.
func (in *Input) DrawCell(k ui.Kit, c logview.Cell, b draw.Box) {
	in.ExplainKind(RecordKind(c.Kind))
	if c.Kind == logview.Empty {
		in.Explain(SymbolEmpty)
	}
	for _, m := range markSymbols {
		if c.Marks&m.mark == 0 {
			continue
		}
		in.Explain(m.symbol)
		if c.Note == "" && m.note != "" {
			c.Note = in.Say(m.note)
		}
	}
	if c.Say == "" && !c.Quiet {
		c.Say = in.sentence(&c)
	}
	c.Draw(k, b)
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

// Fitting is the largest size up to that of w in which a text fits.
func Fitting(text string, room float32, w draw.Words) draw.Words {
	return logview.Fitting(text, room, w)
}

// Rounding is the radius of a cell's corners: in a narrow one they would run into its words.
func Rounding(b draw.Box) float32 {
	return logview.Radius(b)
}

// Label writes key and value of a record into its cell as large as both fit, without what all have
// in common if they must. px is the size of the words around it.
func Label(k ui.Kit, r *Record, prefix [2]string, b draw.Box, ink draw.RGBA, px float32) {
	c := logview.Cell{Key: r.Key, Value: r.Value, Kind: logview.Kind(r.Kind), Prefix: prefix,
		Px: px + 2}
	c.Label(k, b, ink)
}

// Sign is the word and the tint of a record that Kafka writes for itself.
func Sign(t *theme.Theme, r *Record) (string, theme.Pair) {
	if r.Kind == KindAbort || r.Kind == KindReset {
		return logview.Sign(t, logview.Kind(r.Kind))
	}
	return logview.Sign(t, logview.Commit)
}

// Diamond is the sign of a record that Kafka writes for itself: a letter, and a word under it where
// there is room.
func Diamond(k ui.Kit, letter, word string, b draw.Box, style draw.Style, ink draw.RGBA) {
	logview.Diamond(k, letter, word, b, style, ink)
}

// Pennant draws a watermark where there is room between what stands at its left and the edge, and
// returns where it ends. The last one of a log flies to the right, the others over what they close,
// if there is anything.
func Pennant(k ui.Kit, name string, offset int64, ink draw.RGBA, x, from float32, b draw.Box,
	px float32, last bool) float32 {
	if b.H < 16 {
		return x
	}
	w := k.T.Words(min(px, b.H-7)).Bold().In(k.T.Pale)
	number := fmt.Sprint(offset)
	for _, label := range []string{name + " " + number, "LEO " + number, name} {
		if !strings.Contains(label, name) && !strings.HasSuffix(name, "LEO") {
			continue
		}
		for px := w.Px; px >= theme.Tiny; px-- {
			w := w.Size(px)
			width, height := draw.PennantSize(label, w)
			side := draw.Right
			switch {
			case last && x+width <= b.Right():
			case x-width >= from:
				side = draw.Left
			case x+width <= b.Right():
			default:
				continue
			}
			k.At(draw.Fx, func() {
				k.Pennant(draw.P(x, b.Bottom()), min(b.H, height+3), side, label, draw.Fill(ink), w)
			})
			if side == draw.Right {
				return x + width
			}
			return x + 2
		}
	}
	return x
}
