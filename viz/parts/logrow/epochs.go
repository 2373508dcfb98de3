package logrow

import (
	"fmt"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

const nameEpoch = subject.PartPrefix + "epoch"

// EpochTint is the fill and the ink of a leader epoch, the same in every log. The first few differ
// most: a higher one is stronger.
func EpochTint(t *theme.Theme, epoch int32) theme.Pair {
	shades := [...]theme.Pair{
		t.Wait,
		{Fill: t.Wait.Fill.Mix(t.Wait.Edge, 0.33), Edge: t.Ink},
		{Fill: t.Wait.Edge, Edge: t.Pale},
		{Fill: t.Wait.Edge.Mix(t.Ink, 0.6), Edge: t.Pale},
	}
	return shades[min(max(int(epoch), 0), len(shades)-1)]
}

// DrawEpochs draws under the records the leader epochs in which they were written. left is where an
// offset begins. An epoch that goes on past the log's flag is named on both sides of it.
func (r *Row) DrawEpochs(row draw.Box, left func(offset int64) float32, flag EpochFlag) {
	const radius = 4
	entries := r.Log.Now.Epochs.Entries
	for i, e := range entries {
		end := r.Log.Now.EndOffset
		if i+1 < len(entries) {
			end = entries[i+1].StartOffset
		}
		band := draw.B(left(e.StartOffset), row.Y, left(end)-left(e.StartOffset), row.H).Inset(1)
		if band.Empty() {
			continue
		}
		tint, name := EpochTint(r.T, e.Epoch), r.In.Say("mirror.epoch", "n", int(e.Epoch))
		if r.In.Cue.Parts.Shows("producer-epochs") { // "epoch" alone could be either
			name = r.In.Say("replicas.epoch", "n", int(e.Epoch))
		}
		group := draw.Group{ID: fmt.Sprint("epoch ", e.Epoch), Role: draw.RoleBar, Say: name,
			Names: nameEpoch, Box: band}
		r.Group(group, func() {
			r.At(draw.Boxes, func() { r.Rect(band, draw.Fill(tint.Fill).Round(radius)) })
			words := r.T.Words(theme.Body).In(tint.Edge).At(draw.Middle)
			for _, side := range flag.sides(band, left(flag.Offset)) {
				logview.Whole(r.Kit, side, words, name, fmt.Sprint(e.Epoch))
			}
		})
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

// sides are the parts into which the pole, at x, divides a box.
func (f EpochFlag) sides(b draw.Box, x float32) []draw.Box {
	if f.Labels == nil || x <= b.X || x >= b.Right() {
		return []draw.Box{b}
	}
	before, after := b.CutLeft(x-b.X, 0)
	return []draw.Box{before, after}
}

// Draw draws the label in a row, and the pole at x, down through the records and their epochs.
func (f EpochFlag) Draw(k ui.Kit, row draw.Box, x, bottom float32) {
	marker := logview.Marker{ID: "epoch flag", Names: nameEpoch, Hollow: f.Foreseen}
	if f.Harms {
		marker.Tint = k.T.Gone
	}
	for _, marker.Label = range f.Labels {
		if !row.Empty() && marker.Width(k.T) <= row.W {
			marker.Flag(k, x, draw.B(row.X, row.Y, row.W, bottom-row.Y))
			return
		}
	}
}
