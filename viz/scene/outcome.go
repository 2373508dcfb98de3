package scene

import (
	"strings"

	"highwater/internal/markup"
	"highwater/internal/subject"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The room of an outcome, in points.
const (
	outcomeLeast, outcomeMost = 40, 104 // the height of its band
	outcomeShare              = 0.23    // of the stage's height
	outcomeBare               = 72      // in a figure, whose height follows from its content
	outcomeMargin             = 14
	outcomeTextMost           = 52
	outcomeNoteRow            = 19
	// A stage this high keeps the band free at stops without an outcome, so that nothing jumps.
	steadyStage = 400
	// On a stage this wide for its height, the outcome stands beside the picture.
	besideRatio, besideWidth, besideShare = 2.9, 900, 0.28
)

// cutOutcome takes the room for the outcome from a stage.
func cutOutcome(in *view.Input, area draw.Box) (band, rest draw.Box) {
	steady := in.Cue.LessonHasOutcome && area.H >= steadyStage && !in.Bare
	if !in.Cue.HasOutcome && !steady {
		return draw.Box{}, area
	}
	if in.Beside == nil && !in.Bare && area.W >= besideWidth && area.W > besideRatio*area.H {
		band, rest = area.CutRight(area.W*besideShare, 0)
		return band.Pad(outcomeMargin, max(band.H-1.5*outcomeMost, 0)/2), rest
	}
	height := min(max(area.H*outcomeShare, outcomeLeast), outcomeMost)
	if in.Bare {
		height = outcomeBare
	}
	band, rest = area.CutBottom(height, 6)
	return band.Pad(outcomeMargin, 0), rest
}

// outcomes draws the outcome of a run, or those of two runs side by side.
func outcomes(k ui.Kit, in *view.Input, band draw.Box) {
	if in.Beside == nil {
		outcomeCard(k, in, in.Outcome, band)
		return
	}
	const gap = 8
	first, second := band.CutLeft((band.W-gap)/2, gap)
	for i, run := range []*view.Input{in, in.Beside} {
		named := run.Outcome
		named.Note = run.Name
		outcomeCard(k, run, named, []draw.Box{first, second}[i])
	}
}

// outcomeCard draws an outcome as large as a box allows, under its note.
func outcomeCard(k ui.Kit, in *view.Input, o subject.Outcome, b draw.Box) {
	if o.Text == "" || b.Empty() {
		return
	}
	const padding, noteFrom = 12, 56
	ink := toneInk(k.T, o.Tone)
	note, noteWords := markup.Plain(o.Note), k.T.Words(theme.Lead).In(k.T.Mute).At(draw.Middle)
	inside := b.Pad(padding, 4)
	noteWords = view.Fitting(note, inside.W, noteWords)
	var noteBox draw.Box
	if note != "" && b.H >= noteFrom && noteWords.Width(note) <= inside.W {
		noteBox, inside = inside.CutTop(outcomeNoteRow, 0)
	}
	lines, words := fitOutcome(markup.Pieces(o.Text), inside, k.T.Words(0).Bold().In(ink))
	width := noteWords.Width(note)
	for _, line := range lines {
		width = max(width, words.Width(joined(line)))
	}
	card := b.Pad(max(b.W-width-6*padding, 0)/2, 0)
	k.At(draw.Boxes, func() { k.Rect(card, draw.Fill(k.T.Card).Edged(ink, 2).Round(12)) })
	k.At(draw.Labels, func() {
		if !noteBox.Empty() {
			k.TextIn(noteBox, note, noteWords)
		}
		row := min(inside.H/float32(len(lines)), words.Px*1.3)
		top := inside.Mid().Y - row*float32(len(lines))/2
		for i, line := range lines {
			outcomeLine(k, in, line, draw.B(inside.X, top+float32(i)*row, inside.W, row), words)
		}
	})
	said := strings.TrimSpace(note + " " + markup.Plain(o.Text))
	k.Hit(draw.Hit{Box: card, Say: said})
}

func toneInk(t *theme.Theme, tone subject.Tone) draw.RGBA {
	switch tone {
	case subject.Good:
		return t.Live.Edge
	case subject.Warn:
		return t.Wait.Edge
	case subject.Bad:
		return t.Gone.Edge
	}
	return t.Ink
}

// fitOutcome sets a text in one line or, if that makes it clearly larger, in two.
func fitOutcome(text []markup.Piece, b draw.Box, w draw.Words) ([][]markup.Piece, draw.Words) {
	const leading, gain = 1.24, 1.15
	fit := func(lines ...[]markup.Piece) draw.Words {
		fitted := w.Size(float32(int(min(b.H/leading/float32(len(lines)), outcomeTextMost))))
		for _, line := range lines {
			fitted = view.Fitting(joined(line), b.W-2, fitted)
		}
		return fitted
	}
	lines, words := [][]markup.Piece{text}, fit(text)
	enough := words.Px * gain
	if words.Width(joined(text)) > b.W {
		enough = 0
	}
	for i, piece := range text {
		for at, letter := range piece.Text {
			if letter != ' ' || piece.Code {
				continue
			}
			first := append(text[:i:i], markup.Piece{Text: piece.Text[:at]})
			second := append([]markup.Piece{{Text: piece.Text[at+1:]}}, text[i+1:]...)
			two := fit(first, second)
			fits := two.Px*leading*2 <= b.H+1 && max(two.Width(joined(first)),
				two.Width(joined(second))) <= b.W
			if fits && two.Px > enough {
				lines, words, enough = [][]markup.Piece{first, second}, two, two.Px
			}
		}
	}
	return lines, words
}

func joined(line []markup.Piece) (text string) {
	for _, piece := range line {
		text += piece.Text
	}
	return text
}

// outcomeLine centres a line in a box. A key in it has its own colour.
func outcomeLine(k ui.Kit, in *view.Input, line []markup.Piece, b draw.Box, w draw.Words) {
	keyed := false
	for _, piece := range line {
		_, isKey := in.KeyInk(piece.Text)
		keyed = keyed || piece.Code && isKey
	}
	if !keyed || w.Width(joined(line)) > b.W {
		k.TextIn(b, joined(line), w.At(draw.Middle))
		return
	}
	x := b.Mid().X - w.Width(joined(line))/2
	for _, piece := range line {
		own := w
		if ink, isKey := in.KeyInk(piece.Text); isKey && piece.Code {
			own = w.In(ink)
		}
		text := strings.TrimLeft(piece.Text, " ") // spaces at an end are lost in SVG
		lead := w.Width(piece.Text[:len(piece.Text)-len(text)])
		k.Text(x+lead, draw.Baseline(b, w.Face, w.Px), strings.TrimRight(text, " "), own)
		x += w.Width(piece.Text)
		w.Flags |= draw.Joined
	}
}
