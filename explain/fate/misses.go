package fate

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/world"
)

// Miss says why no poll has given a consumer a record. It is zero if no log has had the record, or
// if nothing is known.
type Miss struct {
	// Only one of Pass and Bar is set.
	Pass Pass
	Bar  Bar
	// Idle is the member's state at the removal for WasRemoved, and at the end for NotReached.
	Idle Idle
}

// Bar is what has kept a consumer from a record, if no Pass has taken its position beyond it.
type Bar string

// The bars. For a consume command they describe its last read, and for a member of a group they
// describe the last world.
const (
	NotInCluster   Bar = "not-in-cluster"
	HiddenAborted  Bar = "aborted"
	WasRemoved     Bar = "removed"
	WrittenLater   Bar = "written-later"
	NotOnBroker    Bar = "not-on-broker"
	WasUncommitted Bar = "was-uncommitted"
	WasUndecided   Bar = "was-undecided"
	BeganAfter     Bar = "began-after"
	ReadByPeer     Bar = "read-by-peer"
	ReadsElsewhere Bar = "reads-elsewhere"
	NoLeader       Bar = "no-leader"
	NotOnLeader    Bar = "not-on-leader"
	IsUncommitted  Bar = "uncommitted"
	IsUndecided    Bar = "undecided"
	NotAssigned    Bar = "not-assigned"
	PositionIsPast Bar = "position-past"
	NotReached     Bar = "not-reached"
)

// Idle is why a member gets no records, whatever the log has. It is empty for one that polls.
type Idle string

// The states.
const (
	NotRunning Idle = "not-running"
	Hung       Idle = "hung"
	Paused     Idle = "paused"
	PollThrows Idle = "poll-throws"
)

func idleIn(m *world.Member, partition int32) Idle {
	position, _ := positionIn(m, partition)
	switch {
	case !m.Running:
		return NotRunning
	case m.Hung:
		return Hung
	case m.Rejected, m.Denied, position.Failed:
		return PollThrows
	case m.Paused, position.Paused:
		return Paused
	}
	return ""
}

func positionIn(m *world.Member, partition int32) (position world.Position, isOwned bool) {
	for _, p := range m.Owned {
		if p.Partition == partition {
			return p, true
		}
	}
	return world.Position{}, false
}

// visit is a consumer's read, with the bounds that its broker's log had then.
type visit struct {
	at                    api.Time
	from, stable, hw, end int64
	isCommitted           bool
}

// memberAt is a member at the moment of a removal.
type memberAt struct {
	member  api.NodeID
	removal *event.Event
}

// noteIdle remembers who was not reading a partition when records were removed from it.
func (t *Table) noteIdle(w *world.World, removal *event.Event) {
	for i := range w.Members {
		m := &w.Members[i]
		if idle := idleIn(m, removal.Part); idle != "" && m.Topic == removal.Topic {
			t.idle[memberAt{member: m.ID, removal: removal}] = idle
		}
	}
}

// memberOf is the member that reads a column's partition at the end, or nil.
func (t *Table) memberOf(r *reader) *world.Member {
	for i := range t.World.Members {
		m := &t.World.Members[i]
		isOwn := m.ID == r.client || m.CopyOf == r.client
		if isOwn && m.Cluster == r.Cluster && m.Topic == r.Topic {
			return m
		}
	}
	return nil
}

// Missed says why a consumer has not got a record. It is zero if the consumer has got it.
func (s *Section) Missed(r *Reader, row *Row) Miss {
	if r.got[row] > 0 || row.Offset < 0 {
		return Miss{}
	}
	if pass := s.passed(r, row); pass != "" {
		return Miss{Pass: pass}
	}
	c, log := s.cellFor(r, row)
	isMember, bar := s.table.World.MemberByID(r.Client) != nil, r.last.bar(&c)
	switch {
	case log == nil:
		return Miss{Bar: NotInCluster}
	case r.ReadsCommitted && bar == WasRemoved && c.Removal.Why == why.RecordAborted:
		return Miss{Bar: HiddenAborted}
	case !isMember && bar != "": // an abort after its read did not decide that read
		return Miss{Bar: bar}
	case r.ReadsCommitted && (c.State == Aborted || c.AbortedBy != ""):
		return Miss{Bar: HiddenAborted}
	case !isMember:
		return Miss{}
	}
	return s.table.missOfMember(r, row, &c, log)
}

// cellFor is a record's last write in a consumer's cluster, in the leader's log if that has had it.
// The log is nil if none has.
func (s *Section) cellFor(r *Reader, row *Row) (c Cell, log *Log) {
	for i := range s.Logs {
		l := &s.Logs[i]
		if l.Place == r.Place && l.replicas[0].of[row] != nil && (log == nil || l.Leader != 0) {
			cells := l.Cells(row)
			c, log = cells[len(cells)-1], l
		}
	}
	return c, log
}

// bar says why a read has not returned a record. It is empty if the bounds of the read do not
// explain that.
func (v visit) bar(c *Cell) Bar {
	isRemoved := c.State == Removed && c.Removal != nil
	switch {
	case c.firstAt > v.at:
		return WrittenLater
	case isRemoved && c.Removal.Time < v.at:
		return WasRemoved
	case v.hw <= c.Offset && c.Offset < v.end:
		return WasUncommitted
	case v.isCommitted && v.stable <= c.Offset && c.Offset < v.end:
		return WasUndecided
	case isRemoved && c.Removal.Time == v.at:
		return WasRemoved
	case c.Offset < v.from:
		return BeganAfter
	case c.Offset >= v.end:
		return NotOnBroker
	}
	return ""
}

func (t *Table) missOfMember(r *Reader, row *Row, c *Cell, log *Log) Miss {
	m := t.memberOf(r.reader)
	switch {
	case m == nil:
		return Miss{Bar: ReadsElsewhere}
	case slices.ContainsFunc(t.readers, func(peer *reader) bool {
		return peer.client != r.Client && peer.group == m.Group && peer.got[row] > 0
	}):
		return Miss{Bar: ReadByPeer}
	case c.State == Removed:
		return Miss{Bar: WasRemoved, Idle: t.idle[memberAt{member: m.ID, removal: c.Removal}]}
	}
	_, leader := t.World.ActiveLeader(r.Cluster, r.TP)
	position, isOwned := positionIn(m, r.Partition)
	switch idle := idleIn(m, r.Partition); {
	case leader != nil && log.Leader == 0:
		return Miss{Bar: NotOnLeader}
	case isOwned && position.Offset > c.Offset:
		return Miss{Bar: PositionIsPast}
	case idle != "":
		return Miss{Bar: NotReached, Idle: idle}
	case leader == nil:
		return Miss{Bar: NoLeader}
	case c.State == Uncommitted:
		return Miss{Bar: IsUncommitted}
	case c.State == Undecided && m.Config.ReadCommitted:
		return Miss{Bar: IsUndecided}
	case !isOwned:
		return Miss{Bar: NotAssigned}
	}
	return Miss{Bar: NotReached}
}
