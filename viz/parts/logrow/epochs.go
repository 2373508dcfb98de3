package logrow

import (
	"fmt"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/ui"
	"highwater/viz/view"
)

const nameEpoch = subject.PartPrefix + "epoch"

// Epochs has a band for each leader epoch in which the log's records were written.
func (r *Row) Epochs() (bands []stage.Span) {
	entries := r.Log.Now.Epochs.Entries
	for i, e := range entries {
		end, name := r.Log.Now.EndOffset, "mirror.epoch"
		if i+1 < len(entries) {
			end = entries[i+1].StartOffset
		}
		if r.In.Cue.Parts.Shows("producer-epochs") { // "epoch" alone could be either
			name = "replicas.epoch"
		}
		bands = append(bands, stage.Span{Look: stage.Band, Shade: int(e.Epoch),
			Tag:  stage.Tag{ID: fmt.Sprint("epoch ", e.Epoch), Names: nameEpoch},
			From: stage.At(e.StartOffset), To: stage.At(end),
			Labels: []string{r.In.Say(name, "n", int(e.Epoch)), fmt.Sprint(e.Epoch)}})
	}
	return bands
}

// DrawEpochs draws those under the records. left is where an offset begins.
func (r *Row) DrawEpochs(row draw.Box, left func(offset int64) float32, flag EpochFlag) {
	var poles []float32
	if flag.Labels != nil {
		poles = []float32{left(flag.Offset)}
	}
	for _, band := range r.Epochs() {
		from, to := left(band.From.Offset), left(band.To.Offset)
		band.DrawBand(r.Kit, draw.B(from, row.Y, to-from, row.H).Inset(1), poles)
	}
}

// EpochFlagHeight is that of the row for an EpochFlag, above a log.
const EpochFlagHeight = logview.MarkerHeight + 2

// EpochFlag marks a place in a log that an epoch decides, alike on every screen. It stands before
// its offset. Without labels, there is no flag.
type EpochFlag struct {
	Offset int64
	// Labels are its words, the fullest first.
	Labels []string
	// Harms is set where records are deleted.
	Harms bool
	// Foreseen gives a light label to what has yet to happen.
	Foreseen bool
}

// CutFlag marks where a log has been truncated, or is going to be.
func CutFlag(in *view.Input, offset int64, done bool) EpochFlag {
	label := in.Say("epochs.will-cut")
	if done {
		label = in.Say("epochs.was-cut")
	}
	return EpochFlag{Offset: offset, Labels: []string{label}, Harms: true, Foreseen: !done}
}

// Line is the flag as a mark.
func (f EpochFlag) Line() stage.Line {
	line := stage.Line{Tag: stage.Tag{ID: "epoch flag", Names: nameEpoch}, At: stage.At(f.Offset),
		Labels: f.Labels, Tone: stage.State, IsHollow: f.Foreseen}
	if f.Harms {
		line.Tone = stage.Bad
	}
	return line
}

// Draw draws the label in a row, and the pole at x, down through the records and their epochs.
func (f EpochFlag) Draw(k ui.Kit, row draw.Box, x, bottom float32) {
	line := f.Line()
	if flag := line.Flag(k.T, x, row.W); f.Labels != nil && !row.Empty() &&
		flag.Width(k.T) <= row.W {
		flag.Flag(k, x, draw.B(row.X, row.Y, row.W, bottom-row.Y))
	}
}
