package topology

import (
	"slices"

	"highwater/core/log"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/stage/layers"
	"highwater/viz/theme"
)

// memoryRow is the height of what a machine's leader remembers, above its offsets.
const memoryRow = logview.MarkerHeight + cellGap

// sequenceBadge is the marker of a sequence number. In a narrow column it has only the number.
func (f *flow) sequenceBadge(id string, sequence int64, width float32) logview.Marker {
	text := f.in.Say("requests.seq", "n", number(sequence))
	m := logview.Marker{ID: "seq-" + id, Label: text, Say: text,
		Names: subject.NameSequence + " " + subject.NameSequence + ":" + number(sequence)}
	if m.Width(f.T) > width {
		m.Label = number(sequence)
	}
	return m
}

// drawMemory puts the numbers that a leader remembers above their records. Those of a producer's
// earlier processes give way to their PID. The title goes beside the leader's name.
func (f *flow) drawMemory(p *world.Producer, l *shownLog, title draw.Box) {
	row, _ := l.row.above.CutTop(memoryRow, 0)
	logview.Part(f.Kit, "memory", title.Join(row), func() {
		f.label(title, f.T.Words(theme.Body).Bold().In(f.T.State.Edge).At(draw.End),
			f.memoryTitles(p, l.log)...)
		for i := range l.log.Producers.Entries {
			known := &l.log.Producers.Entries[i]
			for _, batch := range known.Cached() {
				f.drawRemembered(l, batch, row, known.ID)
			}
		}
	})
}

func (f *flow) drawRemembered(l *shownLog, batch log.CachedBatch, row draw.Box, pid int64) {
	for _, c := range l.window.Cols {
		if !c.Single() || c.From < batch.FirstOffset() || c.From > batch.LastOffset || row.Empty() {
			continue
		}
		sequence := int64(batch.FirstSequence()) + c.From - batch.FirstOffset()
		badge := f.sequenceBadge(number(c.From), sequence, l.window.Pitch)
		badge.Hollow = pid != f.requester().Client.ProducerID.PID
		if badge.Hollow {
			badge.Label = f.in.Say("net.pid", "pid", pid)
			badge.Say = sentence(badge.Say, badge.Label)
		}
		if badge.Width(f.T) > l.window.Pitch+cellGap {
			continue
		}
		badge.Badge(f.Kit, draw.P(l.boxOf(c.From).Mid().X, row.Mid().Y))
	}
}

// memoryTitles tell what a log remembers of a producer's running process, the fullest first.
func (f *flow) memoryTitles(p *world.Producer, l *log.Log) []string {
	known, _ := l.Producers.Producer(p.Client.ProducerID.PID)
	switch {
	case len(l.Producers.Entries) == 0:
		return []string{f.in.Say("requests.no-state")}
	case known.Count == 0:
		return []string{f.in.Say("flow.remembers-old")}
	}
	numbers := layers.Remembered(&known)
	short := f.in.Say("flow.remembers", "n", numbers)
	return []string{f.in.Say("flow.remembers-of", "n", numbers, "pid", known.ID), short}
}

// recognisedOffsets lists, backwards, the last records whose retries a leader has not written.
func (f *flow) recognisedOffsets() (offsets []int64) {
	if p := f.requester(); p != nil {
		for _, seen := range slices.Backward(f.World.Retries(p).Recognised) {
			offsets = append(offsets, latest(seen.To, int(min(seen.To-seen.From, liveColumns)))...)
		}
	}
	return offsets
}
