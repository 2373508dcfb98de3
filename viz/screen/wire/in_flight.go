package wire

import (
	"fmt"
	"slices"

	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// unacknowledged returns the latest attempts of the batches that have no result, from left to
// right.
func (d *diagram) unacknowledged() (list []*trip) {
	step, _ := shownStep(d.in)
	for _, t := range d.trips {
		b := d.in.Overview.Deliveries.Find(t.key)
		if b != nil && (b.Ended == 0 || b.Ended > step) {
			list = slices.DeleteFunc(list, func(o *trip) bool { return o.key == t.key })
			list = append(list, t)
		}
	}
	sorting.Stable(list, byColumn)
	return list
}

// exceedsLimit reports whether a batch made by hand stands for one request in flight too many.
func (d *diagram) exceedsLimit(t *trip) bool {
	p := cluster.Producer(d.in.After, d.client)
	return d.inFlight && t.ByHand && p != nil &&
		len(d.unacknowledged()) >= int(p.Client.Config.MaxInFlight)
}

// drawInFlight is the part "in-flight": a bar over the batches without a result, and their limit.
func (d *diagram) drawInFlight(p *world.Producer) {
	open := d.unacknowledged()
	if len(open) == 0 {
		return
	}
	words, row := d.sender.limit.CutTop(textLine+2, 0)
	row.H = min(row.H-2, logview.BarHeight)
	b := d.box(open[0].column, row).Join(d.box(open[len(open)-1].column, row)).Meet(d.window)
	text := "requests.unanswered"
	if slices.ContainsFunc(open,
		func(t *trip) bool { return t.Previous >= 0 || d.reached(t.Returned) > 0 }) {
		text = "requests.unacknowledged"
	}
	labels := []string{d.in.Say(text, "n", len(open)), fmt.Sprint(len(open))}
	bar := logview.Bar{ID: "in flight", Labels: labels, Names: subject.PartPrefix + "in-flight"}
	whole, count := b, len(open)

	limit := int(p.Client.Config.MaxInFlight)
	text = d.in.Say("requests.limit", "n", limit)
	for _, t := range d.trips {
		if !d.exceedsLimit(t) {
			continue
		}
		first := open[0]
		if first.Verdict.Why == why.SequenceBehind && d.reached(first.Handled) > 0 {
			text = d.in.Say("requests.why-limit")
		} else if p.Client.Config.EnableIdempotence {
			text = d.in.Say("requests.real-limit")
		}
		if d.progressOf(t).sent > 0 {
			count++
			whole = whole.Join(d.box(t.column, row)).Meet(d.window)
			bar.Tint = d.T.Wait
			bar.Labels = []string{d.in.Say("requests.over-limit", "n", count), fmt.Sprint(count)}
		}
	}
	spare := float32(max(limit-len(open), 0)) * (d.cell + d.gap)
	limitAt := b.Right() + spare + d.gap/2
	bar.Say = bar.Labels[0]
	if whole.X+bar.Width(d.T) > limitAt { // the line would cross it
		bar.Labels = bar.Labels[1:]
	}
	bar.Draw(d.Kit, whole)
	d.taken = append(d.taken, whole)
	d.drawLimit(limitAt, words, text)
}

// drawLimit draws the line that a producer's requests in flight do not pass.
func (d *diagram) drawLimit(x float32, row draw.Box, text string) {
	const gap = 6
	line := draw.B(x-1, row.Y, 2, d.sender.tags.Y-row.Y)
	if x > d.window.Right()+d.gap {
		return
	}
	if !slices.ContainsFunc(d.taken, func(b draw.Box) bool {
		return b.Y >= line.Bottom() && b.X+gap < x && x < b.Right()-gap
	}) {
		line.H = d.sender.cells.Bottom() - line.Y
	}
	words := d.T.Words(theme.Body).Bold()
	width := words.Width(text) + 1
	b := draw.B(x-gap-width, row.Y, width, textLine)
	if b.X < d.window.X {
		b.X = x + gap
	}
	d.taken = append(d.taken, line, b)
	d.Group(draw.Group{ID: "limit", Role: draw.RoleMarker, Say: text, Box: line}, func() {
		d.At(draw.Boxes, func() { d.Rect(line, draw.Fill(d.T.Ink)) })
		logview.Whole(d.Kit, b.Meet(d.window), words, text)
	})
}
