package topology

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The part "cleaner" is a bar under each log, as far as that is compacted. A pass takes no
// simulated time, so the cleaner goes along that bar just after it.
const (
	tagRoom    = 6 // above the bar
	cleanerRow = logview.BarHeight + tagRoom
	sweepTime  = 1400 * api.Millisecond
	// passShown is for how long after a pass the cleaner is in view.
	passShown = 2 * api.Second
)

// drawCleaner draws a log's bar, or else says how retention cleans it up.
func (f *flow) drawCleaner(k ui.Kit, l *shownLog) {
	if l.row.cleaner.Empty() {
		return
	}
	row := draw.B(l.window.box.X, l.row.cleaner.Y+tagRoom, l.window.box.W, logview.BarHeight)
	words := k.T.Words(theme.Body).In(k.T.Mute)
	bar, end := f.cleanBar(l)
	box, rest := row.CutLeft(l.window.way(end, end, 1)-row.X, flowGap)
	switch {
	case !l.log.Config.Compact && l.log.Config.RetentionMs >= 0:
		f.label(row, words, f.in.Say("flow.retention", "ms", l.log.Config.RetentionMs))
	case !l.log.Config.Compact || f.drawSweep(l, bar, box):
	case box.Empty() || !bar.Draw(f.Kit, box):
		for i := 0; i < len(bar.Labels) && !box.Empty(); i++ {
			bar.Labels[i] = "← " + bar.Labels[i]
		}
		logview.Note(k, "clean", rest, func() { f.label(rest, words, bar.Labels...) })
	}
}

// cleanBar ends at the cleaner's checkpoint or, where replicas coordinate, at the MCCO.
func (f *flow) cleanBar(l *shownLog) (bar logview.Bar, end int64) {
	agreed := cluster.ReplicaOf(f.World, l.id, l.tp.Topic, l.tp.Partition).Agreed
	if agreed == nil {
		bar = logview.Bar{ID: "compacted", Names: subject.NameCleaner,
			Labels: []string{f.in.Say("replicas.clean"), f.in.Say("flow.compacted")}}
		end = max(l.log.CleanerCheckpoint, 0)
		if end == 0 {
			bar.Labels = []string{f.in.Say("flow.not-compacted")}
		}
		return bar, end
	}
	end = int64(max(agreed.MCCO, agreed.Measured.MCCO, 0))
	bar = logview.Bar{ID: "MCCO", Names: "mcco",
		Labels: []string{f.in.Say("flow.compacted-to", "n", end), f.in.Say("flow.compacted")}}
	return bar, end
}

// drawSweep draws the cleaner on its way along a bar, and reports whether it is on one. A record
// that it has removed keeps a trace of its colour until the cleaner is there.
func (f *flow) drawSweep(l *shownLog, bar logview.Bar, box draw.Box) bool {
	const trace = 0.55
	cleanup := f.World.Cleanup(l.id, l.tp)
	if f.live == nil || cleanup.Pass.At == 0 || box.Empty() || !cluster.Up(f.World, l.id) {
		return false
	}
	since := api.Span(f.live.Now - cleanup.Pass.At)
	if since >= passShown {
		return false
	}
	x := box.Right()
	if !f.in.Reduced {
		x = draw.Lerp(box.X, x, theme.Clamp(float32(since)/float32(sweepTime)))
	}
	bar.Say, bar.Labels = bar.Labels[0], nil
	bar.Draw(f.Kit, box)
	for _, offset := range cleanup.Pass.Offsets() {
		cell := l.boxOf(offset)
		if was, known := cleanup.Written(offset); known && cell.Right() > x {
			_, ahead := cell.CutLeft(max(x-cell.X, 0), 0)
			fill := draw.Fill(f.writtenCell(l.tp, was).Tint.Fill).Round(logview.Radius(ahead))
			f.Faded(trace, func() { f.At(draw.Boxes, func() { f.Rect(ahead, fill.MayCross()) }) })
		}
	}
	logview.Cleaner(f.Kit, draw.B(box.X, box.Y, x-box.X, box.H), f.in.Say("replicas.cleaner"))
	return true
}

// drawMTRO draws the agreed limit for tombstones through all replicas, and explains it under them.
func (f *flow) drawMTRO(tp api.TP) {
	row, leader, logs := f.Row(rowLimit), f.leading(tp), f.logsOfPartition(tp)
	for _, l := range logs { // the limit outlasts an election
		if leader == nil && cluster.Up(f.World, l.id) {
			leader = l
		}
	}
	if row.Empty() || leader == nil {
		return
	}
	replica := cluster.ReplicaOf(f.World, leader.id, leader.tp.Topic, leader.tp.Partition)
	if replica == nil || replica.Agreed == nil {
		return
	}
	limit := f.World.Cleanup(leader.id, leader.tp).HighestMTRO
	marker := logview.Marker{ID: "MTRO", Names: "mtro", Tint: f.T.State,
		Label: f.in.Say("flow.mtro", "n", limit)}
	holdsLimit := func(l *shownLog) bool {
		_, end := f.cleanBar(l)
		return end <= limit
	}
	if !slices.ContainsFunc(logs, holdsLimit) {
		marker.Label = f.in.Say("flow.mtro-stale", "n", limit)
	}
	for _, l := range logs {
		if holdsLimit(l) && !cluster.Up(f.World, l.id) {
			marker.Label = f.in.Say("flow.mtro-held", "n", limit, "broker", cluster.Number(l.id))
		}
	}
	if limit == 0 && replica.Agreed.MTRO < 0 {
		marker.Label, marker.Hollow = f.in.Say("flow.mtro-stale", "n", limit), true
	}
	for _, c := range leader.window.Cols {
		if c.From < limit && limit < c.To { // it would cross the number on a pile
			limit = c.From
		}
	}
	f.drawPole(tp, marker, leader.window.way(limit, limit, 1), row)
}
