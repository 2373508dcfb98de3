package timestrip

import (
	"strings"

	"highwater/viz/draw"
)

// The space at each side of a label, in its part and on a ground of its own.
const partPadding, groundPadding = 2, 4

// elbow is the width of the line that leads to a label above its part.
const elbow = 10

// fit returns a label in one line or, if the box is tall, in two, and its width. There are no lines
// if it does not fit.
func (p *painter) fit(label string, b draw.Box) (lines []string, width float32) {
	for _, lines := range [][]string{{oneLine(label)}, strings.Split(label, "\n")} {
		width = 0
		for _, line := range lines {
			width = max(width, p.words.Width(line)+1)
		}
		if width <= b.W && float32(len(lines)*leading) <= b.H {
			return lines, width
		}
	}
	return nil, 0
}

// write puts lines in the middle of a box's height.
func (p *painter) write(lines []string, b draw.Box, words draw.Words) {
	const overshoot = 3 // for the letters that reach beyond a line
	y := b.Mid().Y - float32(len(lines)*leading)/2
	for _, line := range lines {
		p.TextIn(draw.B(b.X, y, b.W, leading).Pad(0, -overshoot), line, words)
		y += leading
	}
}

func (p *painter) boxOf(part Part, track draw.Box) draw.Box {
	left, right := p.x(part.From)+partPadding, p.x(part.To)-partPadding
	return draw.B(left, track.Y, right-left, track.H)
}

// parts writes each label inside its part, and reports false if there are none or one does not fit.
func (p *painter) parts(parts []Part, track draw.Box) bool {
	boxes, labels := make([]draw.Box, len(parts)), make([][]string, len(parts))
	for i, part := range parts {
		boxes[i] = p.boxOf(part, track)
		labels[i], _ = p.fit(part.Label, boxes[i])
		if labels[i] == nil {
			return false
		}
	}
	for i, part := range parts {
		ink := p.T.Flight.Edge
		if part.Look == Configured {
			ink = p.T.Card
		}
		p.write(labels[i], boxes[i], p.words.In(ink).At(draw.Middle))
	}
	return len(parts) > 0
}

// partsWithWaitOutside writes the first label above the track, on a line from its part.
func (p *painter) partsWithWaitOutside(parts []Part, track draw.Box) bool {
	if len(parts) == 0 {
		return false
	}
	x, ink := p.x((parts[0].From+parts[0].To)/2), p.T.Flight.Edge
	row := draw.B(x, track.Y-textRow-partPadding, track.Right()-x, textRow)
	key, row := row.CutLeft(elbow, groundPadding)
	lines, _ := p.fit(parts[0].Label, row)
	setting, _ := p.fit(parts[1].Label, p.boxOf(parts[1], track))
	_, after := track.CutLeft(p.x(parts[1].To)-track.X, labelGap)
	outside, _ := p.fit(parts[1].Label, after)
	if lines == nil || setting == nil && outside == nil {
		return false
	}
	y := key.Mid().Y
	p.Line(draw.Edge(ink, 1), draw.P(key.X, track.Y), draw.P(key.X, y), draw.P(key.Right(), y))
	p.write(lines, row, p.words.In(ink))
	if !p.parts(parts[1:2], track) {
		p.Rect(after, draw.Fill(p.T.Paper))
		p.write(outside, after, p.words.In(ink))
	} else {
		p.parts(parts[2:], track)
	}
	return true
}

// labelLimit names a limit's line above its track, on the side that has room. The label of the
// first part shares that row.
func (p *painter) labelLimit(lane *Lane, track draw.Box) {
	if lane.limitLabel == "" || lane.Limit == 0 {
		return
	}
	words, x := p.words.Bold(), p.x(lane.Limit)
	label := draw.B(x+groundPadding, track.Y-textRow-partPadding,
		words.Width(lane.limitLabel)+1, textRow)
	if label.Right() > track.Right() {
		label.X = x - groundPadding - label.W
	}
	wait := lane.Parts[0]
	taken := p.x((wait.From+wait.To)/2) + elbow + p.words.Width(oneLine(wait.Label)) + labelGap
	if label.X < taken {
		return
	}
	p.Rect(draw.B(x-1, label.Y+partPadding, 2, textRow), draw.Fill(p.T.Ink).MayCross())
	p.write([]string{lane.limitLabel}, label, words)
}

// drawHint invites a drag above the handle, where a limit's lane is free there.
func (p *painter) drawHint(track draw.Box) {
	lane := &p.Lanes[0]
	isLaneFree := p.waitOutside && p.beside && len(lane.Parts) == 2
	if !isLaneFree || !p.Slider.Ready || p.Slider.Ahead {
		return
	}
	words := p.words.In(p.T.Wait.Edge)
	track.W = words.Width(p.hint) + 1
	track.X = p.x(p.place(p.Slider.Handle.Value)) + handleRadius - track.W
	if track.X > p.x(lane.Limit)+labelGap {
		p.At(draw.Labels, func() { p.TextIn(track, p.hint, words) })
	}
}

// detailsInRow writes the fullest text that fits a row above the bars.
func (p *painter) detailsInRow(lane *Lane, row draw.Box) {
	for _, text := range lane.Details {
		if lines, _ := p.fit(text, row); lines != nil {
			p.write(lines, row, p.words.In(p.T.Mute))
			return
		}
	}
}

// detailsOnTrack writes the fullest text that fits after the bars, in them or before them. At
// worst, it covers their end.
func (p *painter) detailsOnTrack(lane *Lane, track draw.Box, end float32) {
	bars, after := track.CutLeft(end-track.X, labelGap)
	for _, text := range lane.Details {
		if lines, width := p.fit(text, after); lines != nil {
			after.W = width
			p.Rect(after.Pad(-partPadding, 0), draw.Fill(p.T.Paper))
			p.write(lines, after, p.words.In(p.T.Mute))
			return
		}
		if len(lane.Marks) < 2 && p.overBars(text, p.clearOfOverhang(lane, text, bars)) {
			return
		}
	}
	for _, text := range lane.Details {
		if len(lane.Bars) > 0 {
			before, _ := track.CutLeft(p.x(lane.Bars[0].From)-track.X, 0)
			if p.overBars(text, before.Pad(labelGap, 0)) {
				return
			}
		}
		if p.overBars(text, track.Pad(labelGap, 0)) {
			return
		}
	}
}

// clearOfOverhang is the room for a text in a lane's bars. It is at their start if they end in an
// overhang, which the text would hide or seem to measure, and if it covers at most half of what
// comes before that.
func (p *painter) clearOfOverhang(lane *Lane, text string, bars draw.Box) draw.Box {
	bars = bars.Pad(labelGap, 0)
	_, width := p.fit(text, bars)
	for _, bar := range lane.Bars {
		if bar.Look == Overhang && lane.Bars[0].Look == Elapsed &&
			bars.X+2*(width+labelGap) <= p.x(bar.From) {
			bars.W = width
		}
	}
	return bars
}

// overBars writes a text on a ground of its own at the right of a box, if it fits.
func (p *painter) overBars(text string, b draw.Box) bool {
	lines, width := p.fit(text, b)
	if lines == nil {
		return false
	}
	b = draw.B(b.Right()-width, b.Y, width, b.H)
	p.Rect(b.Pad(-groundPadding, 0.5), draw.Fill(p.T.Card).Round(partPadding))
	p.write(lines, b, p.words)
	return true
}
