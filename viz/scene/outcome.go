package scene

import (
	"slices"
	"strings"

	"highwater/internal/base/markup"
	"highwater/internal/base/subject"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// The room of an outcome, in points.
const (
	outcomeLeast, outcomeMost = 36, 66 // its height
	outcomeShare              = 0.19   // of the stage's height
	outcomeBare               = 60     // in a figure, whose height follows from its content
	outcomeMargin             = 14
	outcomeTextMost           = 36
	outcomeNoteRow            = 19
	outcomeGap                = 6
	// On a stage this wide for its height, the outcome stands beside the picture.
	besideRatio, besideWidth, besideShare = 2.9, 900, 0.28
	besideOverStrip                       = 290 // over a strip, only below this height
)

// withOutcome draws the picture and, unless that part is hidden, its outcome.
func withOutcome(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	owner, isHidden := in.Cue.Owner, slices.Contains(in.Cue.Parts.Hidden, "outcome")
	if owner != "" && !isHidden && withOwner(k, in, area, f) {
		return
	}
	in.Cue.Owner = ""
	if isHidden {
		composed(k, in, area, f)
	} else {
		stage, outcome := cutOutcome(in, area)
		outcomes(k, in, underPicture(outcome, stage, composed(k, in, stage, f)))
	}
	in.Cue.Owner = owner
}

// withOwner draws the picture with the outcome in its owner's card. If there is no such card, it
// draws nothing and reports false.
func withOwner(k ui.Kit, in *view.Input, area draw.Box, f view.Form) bool {
	start, room := lengthsOf(k.Frame), in.Room
	in.Room.Outcome = draw.Box{}
	if composed(k, in, area, f); !in.Room.Outcome.Empty() {
		return true
	}
	start.rewind(k.Frame)
	room.Lacking = in.Room.Lacking // with more height, a figure has the card
	in.Room = room
	return false
}

// ownedOutcome draws an outcome in the middle of the place that its owner keeps for it.
func ownedOutcome(k ui.Kit, o subject.Outcome, b draw.Box) {
	start := lengthsOf(k.Frame)
	outcomeWords(k, o, b)
	if drawn := extent(k.Frame, start.ops, true); !drawn.Empty() {
		start.shiftRest(k.Frame, draw.P(0, float32(int(b.Mid().Y-drawn.Mid().Y))))
	}
}

// cutOutcome takes the room for an outcome without an owner from a stage.
func cutOutcome(in *view.Input, area draw.Box) (stage, outcome draw.Box) {
	if !in.Cue.HasOutcome {
		return area, draw.Box{}
	}
	low := area.W > besideRatio*area.H && (in.Strip == nil || area.H < besideOverStrip)
	if in.Beside == nil && !in.Bare && area.W >= besideWidth && low {
		outcome, stage = area.CutRight(area.W*besideShare, 0)
		return stage, outcome.Pad(outcomeGap, max(outcome.H-2*outcomeMost, 0)/2)
	}
	height := min(max(area.H*outcomeShare, outcomeLeast), outcomeMost)
	if in.Bare {
		height = outcomeBare
	}
	outcome, stage = area.CutBottom(height, outcomeGap)
	return stage, outcome.Pad(outcomeMargin, 0)
}

// underPicture moves an outcome's room up to what the screen and its callouts have drawn.
func underPicture(outcome, stage, drawn draw.Box) draw.Box {
	const apart = 14
	if outcome.Y > stage.Bottom() && !drawn.Empty() {
		outcome.Y = min(outcome.Y, drawn.Bottom()+apart)
	}
	return outcome
}

// outcomes draws the outcome of a run, or those of two runs side by side.
func outcomes(k ui.Kit, in *view.Input, band draw.Box) {
	if in.Beside == nil {
		outcomeWords(k, in.Outcome, band)
		return
	}
	const gap = 8
	first, second := band.CutLeft((band.W-gap)/2, gap)
	for i, run := range []*view.Input{in, in.Beside} {
		named := run.Outcome
		named.Note = run.Name
		outcomeWords(k, named, []draw.Box{first, second}[i])
	}
}

// outcomeWords draws an outcome as large as a box allows, with its note over it or, in a low box,
// before it.
func outcomeWords(k ui.Kit, o subject.Outcome, b draw.Box) {
	if o.Text == "" || b.Empty() {
		return
	}
	const noteOverFrom, noteGap = 44, 10
	note, noteWords := markup.Plain(o.Note), k.T.Words(theme.Lead).In(k.T.Mute).At(draw.Middle)
	words, whole := k.T.Words(0).Bold().In(toneInk(k.T, o.Tone)), b
	noteWords = view.Fitting(note, b.W, noteWords)
	noteHeight := draw.RichHeight(note, noteWords, b.W, outcomeNoteRow)
	var noteBox draw.Box
	switch width := noteWords.Width(note) + 1; {
	case note == "":
	case b.H-noteHeight >= noteOverFrom-outcomeNoteRow:
		noteBox, b = b.CutTop(noteHeight, 0)
	case 2*width <= b.W:
		_, large := fitOutcome(markup.Pieces(o.Text), b, words)
		line := min(large.Width(markup.Plain(o.Text))+4, b.W-width-noteGap)
		noteBox, b = b.Pad((b.W-width-noteGap-line)/2, 0).CutLeft(width, noteGap)
		noteBox = noteBox.Pad(0, (b.H-outcomeNoteRow)/2)
	}
	lines, words := fitOutcome(markup.Pieces(o.Text), b, words)
	k.At(draw.Labels, func() {
		if !noteBox.Empty() {
			k.Rich(noteBox, note, noteWords, outcomeNoteRow, draw.RGBA{})
		}
		row := min(b.H/float32(len(lines)), words.Px*1.3)
		top := b.Y + min(b.H-row*float32(len(lines)), outcomeGap)/2
		for i, line := range lines {
			text := draw.B(b.X, top+float32(i)*row, b.W, row)
			k.TextIn(text, joined(line), words.At(draw.Middle))
		}
	})
	k.Hit(draw.Hit{Box: whole, Say: strings.TrimSpace(note + " " + markup.Plain(o.Text))})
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
