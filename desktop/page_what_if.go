package desktop

import (
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

// whatIfHeight is the room for the question of a written branch, which is kept while it is not
// offered.
func (v figureView) whatIfHeight() float32 {
	const wide, narrow = 32, 48
	switch {
	case v.WhatIf == nil || v.ShowsSteps():
		return 0
	case v.width < wideFigure*leastScale:
		return narrow
	}
	return wide
}

func (v figureView) drawWhatIf() {
	const margin, radius, quiet = 12, 16, 0.45
	if v.whatIfHeight() == 0 {
		return
	}
	row := v.row(v.whatIfHeight())
	if !v.OffersWhatIf() {
		return
	}
	label := v.WhatIf.Question
	if value := v.WhatIfValue(); value != nil {
		label = v.say("embed.what-if-with", "question", label, "control", v.Report.Control.Label,
			"value", value.Label)
	}
	words := v.kit.T.Words(controlsText).Bold().At(draw.Middle)
	b := row.Pad(max((row.W-words.Width(label))/2-margin-1, 0), 0)
	v.offerButton(pageStop{id: v.id("what-if"), label: label, box: b, press: v.OpenWhatIf})
	if !v.visible(b) {
		return
	}
	v.kit.Rect(b.Inset(1), draw.Edge(v.kit.T.Ink.Fade(quiet), 1.5).Round(radius))
	lines := wrap(label, words, b.W-2*margin)
	height := min(theme.Leading(words.Px), b.H/float32(len(lines)))
	b = b.Pad(0, (b.H-height*float32(len(lines)))/2)
	for _, line := range lines {
		row, b = b.CutTop(height, 0)
		v.kit.TextIn(row, strings.TrimSpace(line), words)
	}
}
