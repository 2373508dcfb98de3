package stage

import (
	"fmt"
	"math"
	"slices"

	"highwater/viz/parts/logview"
	"highwater/viz/theme"
)

// Offsets is what the logs of a partition ask of their axis at one stop.
type Offsets struct {
	// From and End are the offsets that the logs have, and To is the highest end on the way there.
	From, End, To int64
	// Cuts are the boundaries that matter, from the right.
	Cuts []Cut
	// Ends are where the logs end, and Bounds where a mark stands. No pile of the subject's picture
	// reaches over one.
	Ends, Bounds []int64

	// Named are the records of the subject, and Records all of them.
	Named, Records []Worded
	// Newest are the records at the ends of the logs and the selected one, which should be whole.
	Newest []Worded
	// Keys are those that the stop names, and Notes what it would like to write in cells.
	Keys, Notes []string

	// Bases, if set, are where segments begin. Only the Named records then have cells.
	Bases []int64
	// IsEven gives every record of those segments the width of a cell, even in a pile.
	IsEven bool

	HasSubject bool
	// IsCloseUp ends the axis after the last record of the subject.
	IsCloseUp bool
	// IsLarge lets the named records grow, at the cost of the others.
	IsLarge bool
	// IsBare is set for a figure, which has no hover.
	IsBare bool
}

// Worded is a record as far as its width goes.
type Worded struct {
	Offset     int64
	Key, Value string
	// Signs are other words that it must hold, and Gap those that its gap would like to.
	Signs, Gap []string
	// Weight says which records of segments lose their cells first.
	Weight Weight
}

func (w *Worded) width(t *theme.Theme) float32 {
	return logview.Cell{Key: w.Key, Value: w.Value}.Width(t, theme.Tiny)
}

// Cut is a boundary before an offset, at which a column may begin.
type Cut struct {
	Offset int64
	Weight Weight
}

// Weight is how much a boundary matters. Columns are split at those that matter most.
type Weight uint8

// The weights.
const (
	// CutRecent is among the last TailKept offsets, or anywhere in a short log.
	CutRecent Weight = iota + 1
	// CutControl is beside a record that is not a plain value, such as a transaction marker.
	CutControl
	// CutEarlierEnd is the log end offset that a log had at the previous stop.
	CutEarlierEnd
	// CutMark is a high watermark, a last stable offset or another mark, or is beside a reset
	// record.
	CutMark
	// CutDifference is where a log begins or ceases to differ from the first log, or is beside an
	// offset that explains a difference.
	CutDifference
	// CutNamed is beside a record whose key the stop names.
	CutNamed
	// CutEnd is a log end offset, or is beside a record that is not a plain value and has been
	// appended since the previous stop.
	CutEnd
	// CutFocus is beside the selected record, or beside an offset that the stop keeps in view.
	CutFocus
)

const (
	// LongLog is the number of offsets from which a log counts as long.
	LongLog = 20
	// TailKept is how many offsets at the end are not folded while there is room.
	TailKept = 5
	// columnLimitMin is the lowest limit on the number of columns, however narrow the axis is.
	columnLimitMin = 3
	// preferredPitchMin is the lowest preferred width of a column, in points.
	preferredPitchMin = 50
	// pileLabelPadding is the room around the label of a pile, such as ×20, in points.
	pileLabelPadding = 12
	// A named key needs its own width times keyWidthFactor, but its padding is at most
	// keyPaddingMax points.
	keyWidthFactor = 1.3
	keyPaddingMax  = 14
)

// Stops are those that share an axis. There is at least one.
type Stops struct {
	List  []*Offsets
	Theme *theme.Theme
}

// Widths returns the width that the axis needs for its records to be read, and the greatest width
// that it can use.
func (s Stops) Widths() (neededWidth, maxWidth float32) {
	const columnsNeeded, filedLeastShare = 7, 0.8
	if s.isFiled() {
		width := s.flow(math.MaxFloat32, 1).width
		return float32(width * filedLeastShare), width
	}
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
func (s Stops) Axis(x, width float32) Axis {
	if s.isFiled() {
		return s.flow(width, 1).line(0, x, x+width)
	}
	if !s.hasAll() {
		if a, fits := s.subjectAxis(x, width); fits {
			return a
		}
	}
	minPitch, _ := s.pitches()
	columnsMax := max(int(width/minPitch), columnLimitMin)
	return s.widen(s.columns(x, width, columnsMax), width)
}

// isFiled reports whether the columns are those of segments.
func (s Stops) isFiled() bool {
	return slices.ContainsFunc(s.List, func(y *Offsets) bool { return y.Bases != nil })
}

func (s Stops) hasAll() bool {
	return slices.ContainsFunc(s.List, func(y *Offsets) bool { return !y.HasSubject })
}

func (s Stops) span() (lo, hi int64) {
	lo = s.List[0].From
	for _, y := range s.List {
		lo, hi = min(lo, y.From), max(hi, y.To)
	}
	return lo, max(lo, hi)
}

// pitches returns two widths of a column. minPitch has room for each key that a stop names, and for
// the label of a pile in a long log. preferredPitch also has room for the newest records.
func (s Stops) pitches() (minPitch, preferredPitch float32) {
	w := s.Theme.Words(theme.Tiny).Bold()
	minPitch, preferredPitch = pitchLeast, preferredPitchMin
	for _, y := range s.List {
		if n := y.End - y.From; n >= LongLog {
			minPitch = max(minPitch, w.Width(fmt.Sprint("×", n))+pileLabelPadding)
		}
		for _, key := range y.Keys {
			width := w.Width(key)
			minPitch = max(minPitch, min(width*keyWidthFactor, width+keyPaddingMax, pitchMost))
		}
		for i := range y.Newest {
			preferredPitch = max(preferredPitch, min(y.Newest[i].width(s.Theme), pitchMost))
		}
	}
	return minPitch, max(minPitch, preferredPitch)
}

// columns lays the offsets out in at most so many equal columns.
func (s Stops) columns(x, width float32, most int) Axis {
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
func (s Stops) cutByWeight(fold *logview.Fold, recentMost int) {
	for weight := CutFocus; weight >= CutRecent; weight-- {
		if weight == CutRecent {
			fold.Most = min(fold.Most, recentMost)
		}
		for _, y := range slices.Backward(s.List) {
			for _, cut := range y.Cuts {
				if cut.Weight == weight {
					fold.Cut(cut.Offset)
				}
			}
		}
	}
}
