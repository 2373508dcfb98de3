package fate

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/text/sorting"
)

// Section has the records that were sent to one partition, and only the columns that concern them.
// So no cell stands under a broker that has nothing to do with its record.
type Section struct {
	Place
	Logs    []Log
	Readers []Reader
	Lines   []Line

	table *Table
}

// Log is a column: replicas that agree on all records of their section, and are all up or all down.
type Log struct {
	Place
	Brokers []api.NodeID
	// Leader is the running leader among them, or 0. IsAll says that the place has no other column.
	Leader       api.NodeID
	IsOff, IsAll bool

	replicas []*replica
}

// Reader is a column: a consumer, and the partition that it reads.
type Reader struct {
	Place
	Client api.NodeID
	// ReadsCommitted says that all its reads were with read_committed.
	ReadsCommitted bool

	*reader
}

// Times says how often a poll has returned a record.
func (r *Reader) Times(row *Row) int { return r.got[row] }

// HasLeft reports whether it has fetched a record, and ended without processing it or coming back.
func (r *Reader) HasLeft(row *Row) bool { return r.left[row] }

// Line is a row, or a run of consecutive ones that have the same fate in every column.
type Line []*Row

// Cells has one cell for each write of a record to the column's replicas, or a single Absent or
// Never cell if there was none. Of the replicas' holds, a cell has the one with the earliest time.
func (l *Log) Cells(row *Row) (cells []Cell) {
	for i, w := range l.replicas[0].of[row] {
		c := w.Cell
		for _, other := range l.replicas[1:] {
			own := other.of[row][i]
			c.IsOnDisk = c.IsOnDisk || own.IsOnDisk
			if own.Hold != nil &&
				(c.Hold == nil || own.Hold.Event.Time < c.Hold.Event.Time) {
				c.Hold = own.Hold
			}
		}
		cells = append(cells, c)
	}
	if cells == nil && row.Step == 0 {
		return []Cell{{State: Absent}}
	} else if cells == nil {
		return []Cell{{State: Never}}
	}
	return cells
}

// Reason is the stable key of what has removed or holds a record, or empty.
func (c *Cell) Reason() string {
	switch {
	case c.Removal != nil && c.Removal.Why == why.None && c.Removal.Kind == event.LogStartMoved:
		return "delete-records"
	case c.Removal != nil && c.Removal.Why == why.None:
		return c.Removal.Kind.String()
	case c.Removal != nil:
		return c.Removal.Why.Key()
	case c.Hold == nil:
		return ""
	case c.Hold.Verdict == decision.KeepsRecord, c.Hold.Verdict == decision.KeepsSegment:
		return c.Hold.Event.Why.Key()
	}
	return string(c.Hold.Verdict)
}

// isLike compares two fates, apart from their offsets, times and successors.
func (c *Cell) isLike(o *Cell) bool {
	return c.State == o.State && c.IsRemote == o.IsRemote && c.Reason() == o.Reason() &&
		(c.Missed == nil) == (o.Missed == nil)
}

// Sections arranges the rows that a test accepts. The test may be nil.
func (t *Table) Sections(isShown func(*Row) bool) (sections []Section) {
	rows := map[Place][]*Row{}
	for _, row := range t.Rows {
		if row.Marker != "" || isShown != nil && !isShown(row) {
			continue
		}
		at := t.home(Place{Cluster: row.Cluster, TP: row.TP()})
		rows[at] = append(rows[at], row)
		if len(rows[at]) == 1 {
			sections = append(sections, Section{Place: at})
		}
	}
	sorting.Stable(sections,
		func(a, b Section) int { return cmp.Or(a.TP.Compare(b.TP), a.Cluster-b.Cluster) })
	for i := range sections {
		s := &sections[i]
		t.addColumns(s, rows[s.Place])
		s.addLines(rows[s.Place])
	}
	return sections
}

// SectionOf is a section with only one row. Replicas share a column if they agree on that row.
func (t *Table) SectionOf(row *Row) Section {
	s := Section{Place: t.home(Place{Cluster: row.Cluster, TP: row.TP()}), Lines: []Line{{row}}}
	t.addColumns(&s, s.Lines[0])
	return s
}

// Holders are the brokers whose logs have a record.
func (s *Section) Holders(row *Row) (brokers []api.NodeID) {
	for _, l := range s.Logs {
		if slices.ContainsFunc(l.Cells(row), func(c Cell) bool { return c.IsThere() }) {
			brokers = append(brokers, l.Brokers...)
		}
	}
	slices.Sort(brokers)
	return slices.Compact(brokers)
}

// home is the place of the section that a partition's records go to. A partition and its mirror of
// the same name share a section, since clients use the two in turn.
func (t *Table) home(at Place) Place {
	for _, r := range t.routes {
		if r.source.TP == r.target.TP && (r.source == at || r.target == at) {
			at.Cluster = min(r.source.Cluster, r.target.Cluster)
		}
	}
	return at
}

// placesOf lists where the records of a section are, have been, or are meant to be copied to.
func (t *Table) placesOf(s *Section, rows []*Row) []Place {
	places := []Place{s.Place}
	add := func(at Place) {
		if !slices.Contains(places, at) {
			places = append(places, at)
		}
	}
	for i := 0; i < len(places); i++ {
		for _, r := range t.routes {
			if r.source == places[i] || r.target == places[i] && r.source.TP == r.target.TP {
				add(r.source)
				add(r.target)
			}
		}
	}
	for _, r := range t.logs {
		if r.Partition == s.Partition && r.hasHadAny(rows) {
			add(r.place())
		}
	}
	return places
}

func (r *replica) hasHadAny(rows []*Row) bool {
	return slices.ContainsFunc(rows, func(row *Row) bool { return r.of[row] != nil })
}

func (r *replica) agreesWith(other *replica, rows []*Row) bool {
	return !slices.ContainsFunc(rows, func(row *Row) bool {
		return !slices.EqualFunc(r.of[row], other.of[row], func(a, b *write) bool {
			return a.isLike(&b.Cell) && a.Offset == b.Offset
		})
	})
}

func (t *Table) addColumns(s *Section, rows []*Row) {
	s.table = t
	for _, at := range t.placesOf(s, rows) {
		first := len(s.Logs)
		for _, r := range t.logs {
			if r.place() != at || r.in(t.World) == nil && !r.hasHadAny(rows) {
				continue
			}
			isOff := t.World.Broker(r.broker) == nil || !t.World.Broker(r.broker).Up
			i := slices.IndexFunc(s.Logs, func(l Log) bool {
				return l.Place == at && l.IsOff == isOff && r.agreesWith(l.replicas[0], rows)
			})
			if i < 0 {
				i, s.Logs = len(s.Logs), append(s.Logs, Log{Place: at, IsOff: isOff})
			}
			l := &s.Logs[i]
			l.Brokers, l.replicas = append(l.Brokers, r.broker), append(l.replicas, r)
			if leader, _ := t.World.ActiveLeader(at.Cluster, at.TP); r.broker == leader {
				l.Leader = leader
			}
		}
		if len(s.Logs) == first+1 {
			s.Logs[first].IsAll = true
		}
		for _, r := range t.readers {
			if r.Place == at {
				s.Readers = append(s.Readers, Reader{Place: at, Client: r.client, reader: r,
					ReadsCommitted: !r.isDirty})
			}
		}
		sorting.Stable(s.Readers, func(a, b Reader) int {
			return cmp.Or(a.Cluster-b.Cluster, cmp.Compare(a.Client, b.Client))
		})
	}
}

// In a section of more than linesMax rows, a run of at least runLeast rows with the same fate
// shares one line.
const linesMax, runLeast = 10, 4

func (s *Section) addLines(rows []*Row) {
	for from, to := 0, 0; from < len(rows); from = to {
		for to = from + 1; to < len(rows) && s.shareFate(rows[from], rows[to]); {
			to++
		}
		if len(rows) <= linesMax || to-from < runLeast {
			to = from + 1
		}
		s.Lines = append(s.Lines, rows[from:to])
	}
}

// shareFate reports whether one line can stand for two rows, because no column tells them apart.
func (s *Section) shareFate(a, b *Row) bool {
	isSameKind := a.Tombstone == b.Tombstone && a.LacksKey == b.LacksKey &&
		(a.Step == 0) == (b.Step == 0)
	isSentAlike := a.Cluster == b.Cluster && a.Answer == b.Answer &&
		a.Journey.retries() == b.Journey.retries() && a.SkewMS == b.SkewMS
	isReadOtherwise := func(r Reader) bool {
		return r.got[a] != r.got[b] || r.left[a] != r.left[b] ||
			s.Missed(&r, a) != s.Missed(&r, b)
	}
	isStoredOtherwise := func(l Log) bool {
		return !slices.EqualFunc(l.Cells(a), l.Cells(b), func(x, y Cell) bool {
			return x.isLike(&y) && x.IsOnDisk == y.IsOnDisk && x.Until() == y.Until() &&
				x.AbortedBy == y.AbortedBy
		})
	}
	if !isSameKind || !isSentAlike || !slices.Equal(a.Harms, b.Harms) {
		return false
	}
	return !slices.ContainsFunc(s.Readers, isReadOtherwise) &&
		!slices.ContainsFunc(s.Logs, isStoredOtherwise)
}

// Until is the moment before which the record stays, if nothing is written or changed. It is 0 if
// that is not known.
func (c *Cell) Until() api.Time {
	if c.Hold == nil {
		return 0
	}
	return c.Hold.Event.Time
}
