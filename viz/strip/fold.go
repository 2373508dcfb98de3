package strip

import (
	"highwater/viz/cluster"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// How much a boundary between two offsets matters. Columns are split at those that matter most.
const (
	splitNever = iota
	splitRecent
	splitControl
	splitEarlierEnd
	splitMark
	splitDifference
	splitNamed
	splitEnd
	splitFocus
)

// slotsLeast is how many columns a log has room for, however short it is.
const slotsLeast = 4

// Layout is what an axis is made from: the logs as they will be at the next stop.
type Layout struct {
	In     *view.Input
	Logs   []*Log
	Lo, Hi int64
	// Bound reports whether the screen marks something just before an offset.
	Bound func(o int64) bool
	// Keep holds the offsets that deserve a cell of their own.
	Keep map[int64]bool
}

// Axis lays the offsets out in a width, folding those that matter least. The result depends only on
// the cue, so it is the same throughout a transition.
func (y *Layout) Axis(x, width float32) Axis {
	if !y.In.Cue.Subject.HasAll() {
		if a, fits := y.subjectAxis(x, width); fits {
			return a
		}
	}
	least, _ := y.pitches()
	return y.widen(y.columns(x, width, max(int((width-tail(width))/least), 3)), width)
}

// columns lays the offsets out in at most so many equal columns.
func (y *Layout) columns(x, width float32, most int) Axis {
	hi, final := y.ends()
	_, fine := y.pitches()
	room := width - tail(width)
	if hi-y.Lo <= int64(most) {
		a := Fit(y.Lo, hi, x, width, nil, nil)
		// Leave room for the whole lesson, so that cells keep their size. A log that is still far
		// shorter than that is enlarged in steps of two.
		n, slots := int64(max(len(a.Cols), 1)), max(final-y.Lo, slotsLeast)
		for slots > 2*n && slots > slotsLeast+1 {
			slots = (slots + 1) / 2
		}
		a.Pitch = min(max(room/float32(slots), min(fine, room/float32(n))), pitchMost)
		return a
	}
	var byWeight [splitFocus + 1][]int64
	var earlier []int64
	for _, l := range y.Logs {
		earlier = append(earlier, y.earlierEnd(l))
	}
	for o := hi - 1; o > y.Lo; o-- {
		weight := y.weight(o, earlier)
		byWeight[weight] = append(byWeight[weight], o)
	}
	fold := logview.Fold{From: y.Lo, To: hi, Most: most}
	fold.Cut(y.Lo)
	for weight := splitFocus; weight > splitNever; weight-- {
		if weight == splitRecent {
			fold.Most = min(most, max(int(room/fine), 3))
		}
		for _, o := range byWeight[weight] {
			fold.Cut(o)
		}
	}
	a := Axis{X: x, Cols: logview.Columns[Column](&fold)}
	a.Pitch = min(room/float32(len(a.Cols)), max(room/slotsLeast, fine), pitchMost)
	return a
}

// ends returns the highest log end offset of the transition, and of the whole run.
func (y *Layout) ends() (transition, run int64) {
	cue, first := &y.In.Cue, y.Logs[0]
	if transition = y.Hi; y.In.Copies != nil {
		_, run = y.In.Copies.Outline.Of(0, first.Topic, first.Part)
	}
	for _, l := range y.Logs {
		transition = max(transition, y.earlierEnd(l))
	}
	for i := range cue.Actions {
		a := &cue.Actions[i]
		if a.Kind != view.Wrote || a.Topic != first.Topic || a.Part != first.Part {
			continue
		}
		if run = max(run, a.Last+1); a.Step > cue.From && a.Step <= cue.To {
			transition = max(transition, a.Last+1)
		}
	}
	return transition, max(run, transition)
}

// earlierEnd is where a log ended at the previous stop.
func (y *Layout) earlierEnd(l *Log) int64 {
	if w := y.In.Cue.Start; w != nil {
		if earlier := cluster.Log(w, l.Node, l.Topic, l.Part); earlier != nil {
			return earlier.EndOffset
		}
	}
	return 0
}

// pitches returns the column widths that the named keys need, and that the newest records would
// like.
func (y *Layout) pitches() (least, fine float32) {
	w := y.In.Theme.Words(theme.Tiny).Bold()
	least, fine = pitchLeast, 50
	need := func(r *view.Record) float32 {
		c := logview.Cell{Key: r.Key, Value: r.Value}
		return min(c.Width(y.In.Theme, theme.Tiny), pitchMost)
	}
	if n := y.Hi - y.Lo; n >= 20 {
		least = max(least, w.Width(view.Times(n))+12)
	}
	for _, s := range y.In.Cue.Subjects {
		if s.Kind == view.SubjectKey {
			least = max(least, min(w.Width(s.Name)*1.3, w.Width(s.Name)+14, pitchMost))
		}
	}
	for _, l := range y.Logs {
		for _, r := range l.Has[max(len(l.Has)-tailKept, 0):] {
			fine = max(fine, need(r))
		}
		if r := l.Has.At(y.In.Cue.Focus.ID); r != nil && y.In.Cue.Focus.Kind == view.SelectRecord {
			fine = max(fine, need(r))
		}
	}
	return least, max(least, fine)
}

// weight is how much the boundary before an offset matters. earlier has the earlierEnd of each log.
func (y *Layout) weight(o int64, earlier []int64) int {
	weight, cue, first := splitNever, &y.In.Cue, y.Logs[0]
	raise := func(to int, when bool) {
		if when {
			weight = max(weight, to)
		}
	}
	raise(splitFocus, cue.Focus.Kind == view.SelectRecord && cue.Focus.Topic == first.Topic &&
		(o == cue.Focus.ID || o == cue.Focus.ID+1))
	raise(splitFocus, cue.Keep.Has(o-1) || cue.Keep.Has(o))
	raise(splitRecent, o >= y.Hi-tailKept || y.Hi-y.Lo < 20)
	raise(splitMark, y.Bound(o))
	raise(splitDifference, y.Keep[o-1] || y.Keep[o])
	raise(splitNamed, y.In.Bare && (y.Keep[o-1] || y.Keep[o]))
	for i, l := range y.Logs {
		left, right := l.Has.At(o-1), l.Has.At(o)
		raise(splitEnd, o == l.After.EndOffset)
		raise(splitEarlierEnd, o == earlier[i])
		raise(splitMark, o == l.After.HW || o == l.After.LastStableOffset())
		raise(splitDifference, Same(left, first.Has.At(o-1)) != Same(right, first.Has.At(o)))
		for _, r := range [2]*view.Record{left, right} {
			raise(splitControl, r != nil && r.Kind != view.KindValue)
			raise(splitMark, r != nil && r.Kind == view.KindReset)
			raise(splitEnd, r != nil && r.Kind != view.KindValue && r.Offset >= earlier[i])
			raise(splitNamed, r != nil && cue.Names(view.SubjectKey, r.Key))
		}
	}
	return weight
}
