package disk

import (
	"slices"

	"highwater/text/sorting"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// readers are the latest read of each consumer of the partition, up to a step.
func (s *shot) readers(step int) (list []*view.Reading) {
	for i := range s.in.Readings {
		r := &s.in.Readings[i]
		if r.Topic != s.topic || r.Part != s.part || r.Step > step {
			continue
		}
		known := slices.IndexFunc(list, func(o *view.Reading) bool { return o.Client == r.Client })
		if known >= 0 {
			list[known] = r
		} else {
			list = append(list, r)
		}
	}
	return list
}

// reading reports whether a read plays now.
func (s *shot) reading(r *view.Reading) bool { return r.Step == s.in.Step.N && s.t < 1 }

// heldBy returns the subject's records in a consumer's table, once it has read up to an offset. If
// there are more than some number, those that the stop names or that are deleted come first, and
// the others are counted.
func (s *shot) heldBy(r *view.Reading, upTo int64, most int) (rows []view.Record, omitted int) {
	rows = slices.DeleteFunc(r.Table(upTo), func(row view.Record) bool { return !s.follows(&row) })
	gotAll := r.Records == r.To-r.From // a read may have passed over aborted records
	if named := s.namedRecords(r.From, upTo); s.form() == asTiers && gotAll && named != nil {
		rows = nil // a tiered topic is never compacted: each of its records counts
		for _, record := range named {
			rows = append(rows, *record)
		}
	}
	if len(rows) <= most {
		return rows, 0
	}
	rank := func(row view.Record) int {
		switch {
		case s.stressed(&row):
			return 0
		case row.Kind == view.KindTombstone ||
			s.in.Diary.Of(s.topic, s.part).Missed(&row, s.in.Step.N):
			return 1
		}
		return 2
	}
	sorting.Stable(rows, func(a, b view.Record) int { return rank(a) - rank(b) })
	return rows[:most], len(rows) - most
}

// wayToCard is how far a record has come from the log to a consumer. They leave in order.
func (s *shot) wayToCard(r *view.Reading, offset int64) float32 {
	const flight = 0.45 // of the read's time
	if !s.reading(r) || offset < r.From {
		return 1
	}
	if s.form() == asTiers { // one fetch brings the records of one segment
		segments := s.columns()
		turn := slices.IndexFunc(segments, func(c column) bool { return c.base > offset }) - 1
		if turn < 0 {
			turn = len(segments) - 1
		}
		return theme.Clamp(float32(s.t*float32(len(segments))) - float32(turn))
	}
	leaves := (1 - flight) * float32(offset-r.From) / float32(max(r.To-r.From, 1))
	return theme.Clamp((s.t - leaves) / flight)
}

// heldCell is a record in a consumer. It has a red ring once its deletion can no longer be read.
func (s *shot) heldCell(r *view.Record, width float32) logview.Cell {
	c := s.cellOf(r, width-4)
	c.Marks = 0
	if s.in.Diary.Of(s.topic, s.part).Missed(r, s.in.Told()) {
		c.Marks = logview.Wrong
	}
	return c
}
