package strip

import (
	"slices"

	"highwater/viz/cluster"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// How much a boundary between two offsets matters. Columns are split at those that matter most.
const (
	// splitNever is a boundary with nothing to show. It never begins a column of a folded log.
	splitNever = iota
	// splitRecent is among the last tailKept offsets, or anywhere in a short log.
	splitRecent
	// splitControl is beside a record that is not a plain value, such as a transaction marker.
	splitControl
	// splitEarlierEnd is the log end offset that a log had at the previous stop.
	splitEarlierEnd
	// splitMark is a high watermark, a last stable offset or a mark of the screen (Layout.Bound),
	// or is beside a reset record.
	splitMark
	// splitDifference is where a log begins or ceases to differ from the first log, or is beside an
	// offset in Layout.Keep.
	splitDifference
	// splitNamed is beside a record whose key the stop names. In a bare figure, the offsets in
	// Layout.Keep have this weight too.
	splitNamed
	// splitEnd is a log end offset, or is beside a record that is not a plain value and has been
	// appended since the previous stop.
	splitEnd
	// splitFocus is beside the selected record, or beside an offset that the cue keeps in view.
	splitFocus
)

const (
	// columnLimitMin is the lowest limit on the number of columns, however narrow the axis is.
	columnLimitMin = 3
	// longLogOffsets is the number of offsets from which a log counts as long.
	longLogOffsets = 20
	// preferredPitchMin is the lowest preferred width of a column, in points.
	preferredPitchMin = 50
	// pileLabelPadding is the room around the label of a pile, such as ×20, in points.
	pileLabelPadding = 12
	// A named key needs its own width times keyWidthFactor, but its padding is at most
	// keyPaddingMax points.
	keyWidthFactor = 1.3
	keyPaddingMax  = 14
)

// Layout is the logs at one stop.
type Layout struct {
	In     *view.Input
	Logs   []*Log
	Lo, Hi int64
	// Bound reports whether the screen marks something just before an offset.
	Bound func(o int64) bool
	// Keep holds the offsets that deserve a cell of their own.
	Keep map[int64]bool
	// Notes are what the screen would like to write in cells.
	Notes []string
	// CloseUp ends the axis after the last record of the subject.
	CloseUp bool
}

// Scene is the stops that share an axis. It has at least one.
type Scene []Layout

// Widths returns the width that the axis needs for its records to be read, and the greatest width
// that it can use.
func (s Scene) Widths() (neededWidth, maxWidth float32) {
	const columnsNeeded = 7
	if !s.hasAll() {
		sums := s.subjectColumns(s.namedWidths(), tilesUsual).sums
		return sums[equalWidth], sums[easyWidth]
	}
	lo, hi := s.span()
	_, preferredPitch := s.pitches()
	return float32(min(hi-lo, columnsNeeded)) * min(preferredPitch, namedEasy),
		float32(hi-lo) * max(preferredPitch, namedEasy)
}

// Axis lays the offsets of all stops out in a width, folding those that matter least.
func (s Scene) Axis(x, width float32) Axis {
	if !s.hasAll() {
		if a, fits := s.subjectAxis(x, width); fits {
			return a
		}
	}
	minPitch, _ := s.pitches()
	columnsMax := max(int(width/minPitch), columnLimitMin)
	return s.widen(s.columns(x, width, columnsMax), width)
}

func (s Scene) hasAll() bool {
	return slices.ContainsFunc(s, func(y Layout) bool { return y.In.Cue.Subject.HasAll() })
}

func (s Scene) span() (lo, hi int64) {
	lo = s[0].Lo
	for i := range s {
		lo, hi = min(lo, s[i].Lo), max(hi, s[i].end())
	}
	return lo, max(lo, hi)
}

// pitches returns the greatest minimum and preferred column widths of all stops.
func (s Scene) pitches() (minPitch, preferredPitch float32) {
	for i := range s {
		stopMin, stopPreferred := s[i].pitches()
		minPitch, preferredPitch = max(minPitch, stopMin), max(preferredPitch, stopPreferred)
	}
	return minPitch, preferredPitch
}

// columns lays the offsets out in at most so many equal columns.
func (s Scene) columns(x, width float32, most int) Axis {
	lo, hi := s.span()
	_, preferredPitch := s.pitches()
	fold := logview.Fold{From: lo, To: hi, Most: most}
	fold.Cut(lo)
	if hi-lo <= int64(most) {
		fold.Spread(most)
	} else {
		s.cutByWeight(&fold, max(int(width/preferredPitch), columnLimitMin))
	}
	a := Axis{X: x, Cols: logview.Columns[Column](&fold)}
	a.Pitch = min(width/float32(max(len(a.Cols), 1)), max(preferredPitch, namedEasy))
	return a
}

// cutByWeight splits a fold where that matters most. Records that are merely recent get a column
// only up to the given number of columns.
func (s Scene) cutByWeight(fold *logview.Fold, recentMost int) {
	var byWeight [splitFocus + 1][]int64
	for _, y := range slices.Backward(s) {
		var earlier []int64
		for _, l := range y.Logs {
			earlier = append(earlier, y.earlierEnd(l))
		}
		for o := y.end(); o > y.Lo; o-- {
			weight := y.weight(o, earlier)
			byWeight[weight] = append(byWeight[weight], o)
		}
	}
	for weight := splitFocus; weight > splitNever; weight-- {
		if weight == splitRecent {
			fold.Most = min(fold.Most, recentMost)
		}
		for _, o := range byWeight[weight] {
			fold.Cut(o)
		}
	}
}

// end is the highest log end offset on the way to the stop.
func (y *Layout) end() int64 {
	cue, first, end := &y.In.Cue, y.Logs[0], y.Hi
	for _, l := range y.Logs {
		end = max(end, y.earlierEnd(l))
	}
	for i := range cue.Actions {
		a := &cue.Actions[i]
		writesPartition := a.Kind == view.Wrote && a.Topic == first.Topic && a.Part == first.Part
		if writesPartition && a.Step > cue.From && a.Step <= cue.To {
			end = max(end, a.Last+1)
		}
	}
	return end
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

// pitches returns two widths of a column. minPitch has room for each key that the stop names, and
// for the label of a pile in a long log. preferredPitch also has room for the key and the value of
// the newest records and of the selected one.
func (y *Layout) pitches() (minPitch, preferredPitch float32) {
	w := y.In.Theme.Words(theme.Tiny).Bold()
	minPitch, preferredPitch = pitchLeast, preferredPitchMin
	need := func(r *view.Record) float32 {
		c := logview.Cell{Key: r.Key, Value: r.Value}
		return min(c.Width(y.In.Theme, theme.Tiny), pitchMost)
	}
	if n := y.Hi - y.Lo; n >= longLogOffsets {
		minPitch = max(minPitch, w.Width(view.Times(n))+pileLabelPadding)
	}
	for _, s := range y.In.Cue.Subjects {
		if s.Kind == view.SubjectKey {
			keyWidth := w.Width(s.Name)
			padded := min(keyWidth*keyWidthFactor, keyWidth+keyPaddingMax, pitchMost)
			minPitch = max(minPitch, padded)
		}
	}
	for _, l := range y.Logs {
		for _, r := range l.Has[max(len(l.Has)-tailKept, 0):] {
			preferredPitch = max(preferredPitch, need(r))
		}
		if r := l.Has.At(y.In.Cue.Focus.ID); r != nil && y.In.Cue.Focus.Kind == view.SelectRecord {
			preferredPitch = max(preferredPitch, need(r))
		}
	}
	return minPitch, max(minPitch, preferredPitch)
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
	raise(splitRecent, o >= y.Hi-tailKept || y.Hi-y.Lo < longLogOffsets)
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
