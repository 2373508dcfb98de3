package fate

import (
	"slices"

	"highwater/core/why"
)

// Conflict is records that one log gives to a read_committed consumer, although another has deleted
// or aborted them. The audit counts only some of these as damage. It has at least one row.
type Conflict struct {
	Giving *Log
	// Aborting is nil if the Giving log has missed their tombstones.
	Aborting *Log
	Rows     []*Row
}

func (l *Log) aborts(row *Row) bool {
	return !slices.ContainsFunc(l.Cells(row), func(c Cell) bool {
		return c.State != Aborted && (c.Removal == nil || c.Removal.Why != why.RecordAborted)
	})
}

// IsAborted reports whether a record is aborted in a place, or in the cluster that it was sent to.
func (s *Section) IsAborted(row *Row, at Place) bool {
	return slices.ContainsFunc(s.Logs, func(l Log) bool {
		return (l.Place == at || l.Cluster == row.Cluster) && l.aborts(row)
	}) && !slices.ContainsFunc(s.Logs, func(l Log) bool {
		return l.Cluster == row.Cluster && l.gives(row) != nil
	})
}

// gives is the write of a record that a read_committed consumer gets, or nil.
func (l *Log) gives(row *Row) *Cell {
	for _, c := range l.Cells(row) {
		if c.State == Readable {
			return &c
		}
	}
	return nil
}

// Conflicts lists the records on which a section's logs disagree. It leaves out the keys that the
// audit has counted as resurrected.
func (s *Section) Conflicts() (list []Conflict) {
	add := func(giving, aborting *Log, row *Row) {
		i := slices.IndexFunc(list, func(c Conflict) bool {
			return c.Giving == giving && c.Aborting == aborting
		})
		if i < 0 {
			i = len(list)
			list = append(list, Conflict{Giving: giving, Aborting: aborting})
		}
		list[i].Rows = append(list[i].Rows, row)
	}
	for _, row := range slices.Concat(s.Lines...) {
		for i := range s.Logs {
			aborting := slices.IndexFunc(s.Logs, func(l Log) bool {
				// MirrorMaker 2 writes to another topic, in transactions of its own.
				sharesTransaction := l.Topic == row.Partition.Topic || l.Topic == s.Logs[i].Topic
				return sharesTransaction && l.aborts(row)
			})
			switch c := s.Logs[i].gives(row); {
			case c == nil:
			case aborting >= 0:
				add(&s.Logs[i], &s.Logs[aborting], row)
			case c.Missed != nil && !slices.Contains(row.Harms, resurrectedHarm):
				add(&s.Logs[i], nil, row)
			}
		}
	}
	return list
}

// givenBy lists the places whose leaders give a record.
func (s *Section) givenBy(row *Row) (places []Place) {
	for _, l := range s.Logs {
		if l.Leader != 0 && l.gives(row) != nil {
			places = append(places, l.Place)
		}
	}
	return places
}
