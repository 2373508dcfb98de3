package layers

import (
	"slices"

	"highwater/viz/parts/logview"
	"highwater/viz/stage"
)

// window chooses the columns of a log that scrolls, for some places.
func (s *partition) window(places int) []stage.Column {
	s.end = s.shownEnd()
	if s.flow.live == nil {
		return s.sceneColumns(places)
	}
	ahead := max(min(s.expected(nil), places/2), min(places-1, 1))
	if s.flow.isWhole { // its places are too few to keep one free
		ahead = 0
	}
	var columns []stage.Column
	_, l := longestLog(s.flow.World, s.at, s.tp())
	isCleanedUp := l != nil && (l.Config.Compact || s.flow.shows(partSegments))
	if isCleanedUp {
		ahead = min(max(s.freePlaces(l), ahead, 0), max(places/2, ahead))
		ahead = min(ahead, max(s.freePlaces(l), 1))
		columns = s.keptColumns(places - ahead)
	}
	for offset := max(s.end-int64(places-ahead), 0); !isCleanedUp && offset < s.end; offset++ {
		columns = append(columns, stage.Column{From: offset, To: offset + 1})
	}
	first := s.end // that has a column of its own
	if len(columns) > 0 && !isCleanedUp {
		first = columns[0].From
	}
	// A level's promise is about all records, so a pile counts those out of view.
	if len(columns) > 1 && !isCleanedUp && s.flow.isLevel() {
		columns[0].From = 0
		first += min(first, 1)
	}
	for offset := s.end; len(columns) < places && offset < s.end+int64(ahead); offset++ {
		columns = append(columns, stage.Column{From: offset, To: offset + 1})
	}
	named := s.namedOffsets(places)
	hidesNamed := !isCleanedUp && len(named) > 0 && slices.Min(named) < first
	if hidesNamed || s.flow.cast.lane == stage.AttemptsLane ||
		s.flow.names(partCommits) && !s.flow.shows(partSegments) && !s.flow.isWhole {
		return s.pinnedColumns(places, named)
	}
	return columns
}

// sceneColumns has those of the stop's own records, and as many of the newest as fit.
func (s *partition) sceneColumns(places int) []stage.Column {
	const placesLeast = 3
	fold := logview.Fold{To: s.end, Most: places}
	if s.end > int64(places) {
		for i, r := range singledOut(s.in, s.at, s.tp()) {
			fold.Most = places
			if i == 0 {
				fold.Most = max(places, placesLeast)
			}
			fold.Keep(r.Offset)
		}
		fold.Most = places
	}
	keepNewest(&fold, s.end, places)
	columns := logview.Columns[stage.Column](&fold)
	// With the LSO in place of the offsets, only a gap tells that the log begins earlier.
	_, l := longestLog(s.in.After, s.at, s.tp())
	if s.flow.names(partTransactions) && len(columns) > 0 && l != nil &&
		l.LogStart < columns[0].From {
		return slices.Insert(columns, 0, stage.Column{From: l.LogStart, To: columns[0].From})
	}
	return columns
}

func keepNewest(fold *logview.Fold, end int64, count int) {
	for _, offset := range latest(end, count) {
		if !fold.Keep(offset) {
			break
		}
	}
}

// latest lists up to count offsets before an end, backwards.
func latest(end int64, count int) (offsets []int64) {
	for offset := end - 1; offset >= max(end-int64(count), 0); offset-- {
		offsets = append(offsets, offset)
	}
	return offsets
}

// pinnedColumns keeps in view what matters in a running log, and then its newest records. Those
// between them share a column, which counts them.
func (s *partition) pinnedColumns(places int, named []int64) []stage.Column {
	const aheadMost = 2
	ahead := min(s.expected(nil), aheadMost)
	if s.flow.isWhole {
		ahead = 0
	}
	fold := logview.Fold{To: s.end + int64(ahead), Most: places}
	for _, offset := range named {
		fold.Keep(offset)
	}
	fold.Keep(latest(fold.To, ahead+1)...)
	for _, offset := range slices.Concat(s.bookmarked(), s.retried()) {
		fold.Keep(offset)
	}
	keepNewest(&fold, s.end, places)
	if columns := logview.Columns[stage.Column](&fold); len(columns) > 0 {
		return columns
	}
	return []stage.Column{{From: s.end, To: s.end + 1}}
}

// namedOffsets are those of the records that the words under the picture speak of, and then one
// record for each other kind of harm.
func (s *partition) namedOffsets(places int) []int64 {
	const harmedUsual, forNewest = 2, 3
	worst := s.flow.damageIn(s.tp())
	if !s.flow.live.KeepsHarm || len(worst) == 0 {
		return append(slices.Clone(s.saved), s.stuckOffsets()...)
	}
	var offsets []int64
	for _, r := range worst[0].Records {
		offsets = append(offsets, r.Offset, r.Related)
	}
	offsets = slices.DeleteFunc(offsets, func(offset int64) bool { return offset < 0 })
	harmedMost := harmedUsual
	if s.flow.isWhole {
		harmedMost = max(harmedUsual, places-forNewest)
	}
	offsets = offsets[:min(len(offsets), harmedMost)]
	for i, d := range worst[1:] {
		if isOtherKind := d.Kind != worst[i].Kind; isOtherKind && d.Records[0].Offset >= 0 {
			offsets = append(offsets, d.Records[0].Offset)
		}
	}
	return offsets
}

// stuckOffsets has the first acknowledged record that a whole cluster's high watermark holds back,
// if there is one.
func (s *partition) stuckOffsets() []int64 {
	l := s.leaderLog()
	if l == nil || !s.flow.isWhole || !slices.Contains(s.flow.stuck, s.tp()) ||
		l.HW == l.EndOffset || l.LastStableOffset() < l.HW {
		return nil
	}
	return []int64{l.HW}
}

// bookmarked lists the start of a log that is read, and the offsets that are committed in it.
func (s *partition) bookmarked() (offsets []int64) {
	for _, r := range s.shownReaders() {
		if l := s.leaderLog(); l != nil && r.Committed() && !s.flow.isWhole {
			offsets = append(offsets, l.LogStart, r.Offset)
		}
	}
	return offsets
}

// retried lists the newest record that a retry has harmed, and the newest that it has not. After
// them come those without an OK, and then the earlier harms, each with the record that it concerns.
func (s *partition) retried() []int64 {
	const harmedMost = 7
	f, p := s.flow, s.flow.requester()
	if p == nil {
		return nil
	}
	var harmed, waiting []int64
	for _, d := range slices.Backward(f.Damage) {
		for _, r := range slices.Backward(d.Records) {
			if d.TP == s.tp() && r.Related >= 0 && len(harmed) < harmedMost {
				harmed = append(harmed, r.Offset, r.Related)
			}
		}
	}
	for _, a := range f.World.Attempts(p) {
		if a.Offset >= 0 {
			waiting = append(waiting, a.Offset)
		}
	}
	first := func(offsets []int64) []int64 { return offsets[:min(len(offsets), 1)] }
	return slices.Concat(first(waiting), first(harmed), waiting, first(f.recognisedOffsets()),
		harmed)
}
