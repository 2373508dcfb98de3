package consumer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/ledger"
	"highwater/core/log"
	"highwater/core/why"
)

// Member is a consumer that subscribes to a topic, and the application that polls it.
type Member struct {
	ID      api.NodeID
	Name    string
	Cluster int
	Group   string
	Topic   int32
	Config  Config
	// Incarnation counts restarts. Epoch is the member epoch, 0 outside the group.
	Incarnation, Epoch int32
	// Paused is set from the application's pause until its resume; a Hung member does not poll.
	// Denied is set once it has learned that it may not read the topic.
	Running, Paused, Hung, Denied bool
	// Owned is sorted by partition.
	Owned []Position
	// Records counts the records that poll has returned, over all restarts.
	Records int64
	// Auto-commits are periodic from StartedAt, heartbeats from LastHeartbeat.
	StartedAt, LastHeartbeat api.Time
	// The timers are api.Never while they would change nothing.
	HeartbeatAt, FetchAt, CommitAt, PollDeadline api.Time

	// Processing is the application's time per record, and Batch what its last poll returned.
	Processing api.Span
	Batch      Batch
	// Trend follows its backlog since its partitions last changed.
	Trend
	// Rejoining is set from when a classic member learns of a rebalance until its assignment.
	Rejoining bool
	// Step is how far it has come since then.
	Step JoinStep
	// MetadataAt is the refresh at which a classic member notices new partitions, or 0.
	MetadataAt api.Time
	// StartsAt is when a process that is being restarted comes back, or 0.
	StartsAt api.Time
	// Rejected is set when another process holds its group.instance.id, which is fatal.
	Rejected bool
	// CopyOf is the member in whose application this one reads MirrorMaker's copy of the other
	// cluster's topic, or 0.
	CopyOf api.NodeID
	// CommitsFirst is set if the application commits each batch before it processes it.
	CommitsFirst bool
	// Results and Table are in the application's database.
	Results ledger.Results
	Table   ledger.Table
}

// JoinStep is a classic member's progress in a rebalance. A poll that returns records does not wait
// for a response, so a busy cooperative member takes one step per batch.
type JoinStep uint8

// The steps, in order.
const (
	NotJoining JoinStep = iota
	// CommitSent: the auto-commit that precedes JoinGroup has been sent.
	CommitSent
	// JoinSent: the heartbeat thread is off until a poll reads the JoinGroup response.
	JoinSent
	// SyncSent: heartbeats go on, and a poll will take the assignment.
	SyncSent
)

// Silent reports whether a classic member sends no heartbeats, because it is outside poll and has
// not read its JoinGroup response.
func (m *Member) Silent() bool { return m.Step == JoinSent && !m.InPoll() }

// Trend says whether a slow member's backlog grows, ignoring small changes.
type Trend struct {
	Behind bool
	// Turn is the highest backlog while Behind, and otherwise the lowest.
	Turn int64
}

// Note takes the backlog after a batch.
func (t *Trend) Note(backlog int64) {
	const margin = 6 // records
	switch {
	case t.Behind && backlog > max(t.Turn-margin, 0):
		t.Turn = max(t.Turn, backlog)
	case t.Behind || t.Turn == 0 || backlog < t.Turn:
		*t = Trend{Turn: backlog}
	case backlog >= t.Turn+margin:
		*t = Trend{Behind: true, Turn: backlog}
	}
}

// Batch is the result of a poll that takes time to process.
type Batch struct {
	// Records is 0 unless the application is processing them, from Start to End.
	Records    int64
	Start, End api.Time
	// LogEnds is the sum of the owned partitions' end offsets at Start.
	LogEnds int64
	// The next poll begins with Partition, and takes what has been fetched of it, up to FetchedTo,
	// before it turns to the others.
	Partition int32
	FetchedTo int64
	// Under KIP-848 each step of a reconciliation waits for a poll. Reconciling is set if the last
	// poll began one, and Unreleased holds what it revoked, which heartbeats still report.
	Reconciling bool
	Unreleased  Set
}

// Reported returns the partitions that a KIP-848 member's heartbeats call its own.
func (m *Member) Reported() Set { return m.Partitions() | m.Batch.Unreleased }

// Busy reports whether the application is processing a batch.
func (m *Member) Busy() bool { return m.Batch.Records > 0 }

// Live reports whether the process runs or is about to.
func (m *Member) Live() bool { return m.Running || m.StartsAt != 0 }

// InPoll reports whether the application is inside poll, where assignments take effect.
func (m *Member) InPoll() bool { return m.Polling() && !m.Busy() }

// Position is where a member reads a partition.
type Position struct {
	Partition int32
	// Offset is the next offset to fetch and Epoch the leader epoch before it; -1 if unknown.
	Offset int64
	Epoch  int32
	// Failed is set when the offset is invalid and there is no reset policy.
	Failed bool
	// Seek is Earliest or Latest while the application's seek waits for the leader.
	Seek string
	// A Paused partition is not fetched. The pause ends when the partition is revoked.
	Paused bool
}

// MoveTo sets a new offset, or -1 and the end of the log to seek to.
func (p *Position) MoveTo(offset int64, seek string) {
	p.Offset, p.Epoch, p.Failed, p.Seek = offset, -1, false, seek
}

// SetPaused pauses or resumes the partitions that the member owns now.
func (m *Member) SetPaused(paused bool) {
	m.Paused = paused
	for i := range m.Owned {
		m.Owned[i].Paused = paused
	}
}

// Throws reports whether poll throws, and so returns no records of any partition.
func (m *Member) Throws() bool {
	return slices.ContainsFunc(m.Owned, func(p Position) bool { return p.Failed })
}

// Partitions returns the partitions that the member believes it owns.
func (m *Member) Partitions() (owned Set) {
	for _, p := range m.Owned {
		owned |= 1 << p.Partition
	}
	return owned
}

// TP names a partition of the member's topic.
func (m *Member) TP(partition int32) api.TP { return api.TP{Topic: m.Topic, Partition: partition} }

// Polling reports whether the application calls poll.
func (m *Member) Polling() bool { return m.Running && !m.Hung }

// Stop ends the process.
func (m *Member) Stop() {
	m.Running, m.Paused, m.Hung, m.Denied, m.Owned, m.Epoch = false, false, false, false, nil, 0
	m.HeartbeatAt, m.FetchAt, m.CommitAt = api.Never, api.Never, api.Never
	m.PollDeadline, m.MetadataAt, m.StartsAt = api.Never, 0, 0
	m.Batch, m.Trend, m.Rejoining, m.Rejected = Batch{}, Trend{}, false, false
	m.Step = NotJoining
	m.Results.InWork = nil
}

// Start begins a new process, which has a new member ID.
func (m *Member) Start(now api.Time) {
	m.Stop()
	m.Incarnation++
	m.Running, m.StartedAt, m.LastHeartbeat = true, now, now
}

// End returns the first offset that the isolation level hides.
func (c *Config) End(l *log.Log) int64 {
	if c.ReadCommitted {
		return l.LastStableOffset()
	}
	return l.HW
}

// Validate checks a position against the leader's log. Unless the reason is why.None, the position
// must move to the returned offset, which is -1 if the reset policy forbids that.
func (c *Config) Validate(p *Position, l *log.Log) (int64, why.Why) {
	policy, reason := c.Reset, why.PositionOutOfRange
	_, epochEnd, known := l.EndOffsetForEpoch(p.Epoch)
	switch {
	case p.Seek != "":
		policy, reason = p.Seek, why.ApplicationSeeked
	case p.Offset < 0:
		reason = why.NoCommittedOffset
	case known && epochEnd < p.Offset: // KIP-320
		reason = why.PositionTruncated
		if policy != NoReset {
			return epochEnd, reason
		}
	case p.Offset >= l.LogStart && p.Offset <= l.EndOffset,
		p.Paused: // only a fetch finds out that an offset is out of range
		return p.Offset, why.None
	}
	switch policy {
	case Earliest:
		return l.LogStart, reason
	case Latest:
		return max(c.End(l), l.LogStart), reason
	}
	return -1, reason
}
