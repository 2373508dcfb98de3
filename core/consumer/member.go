package consumer

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/ledger"
	"highwater/core/why"
)

// usualPollTimeout is what the application passes to poll.
const usualPollTimeout = 100 * api.Millisecond

// Member is an application with its consumer: it polls, processes what it gets, and may commit.
type Member struct {
	Client
	Cluster int
	// Paused is set from the application's pause until its resume; a Hung member does not poll.
	Running, Paused, Hung bool
	// Records counts the records that the application has got, over all restarts.
	Records int64
	// Processing is the application's time per record, and Batch what its last poll returned.
	Processing api.Span
	Batch      Batch
	// CommitDelay lies between a batch's last result and its commit, so that a crash can too.
	CommitDelay api.Span
	// Trend follows its backlog since its partitions last changed.
	Trend
	// StartsAt is when a process that is being restarted comes back, or 0.
	StartedAt, StartsAt api.Time
	// CopyOf is the member in whose application this one reads MirrorMaker's copy of the other
	// cluster's topic, or 0.
	CopyOf api.NodeID
	// CommitsFirst is set if the application commits each batch before it processes it.
	CommitsFirst bool
	// Results and Table are in the application's database.
	Results ledger.Results
	Table   ledger.Table
	Idleness

	// held is what poll has returned, while the application commits it first.
	held                    []Polled
	isClosing, isHurried    bool
	commitsSoon, commitsNow bool
	// actedAt is the last turn of its client, by that one's clock. Later timers are still to be
	// served.
	actedAt api.Time
}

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
	PerRecord  api.Span // as it was at Start
	// LogEnds is the sum of the owned partitions' end offsets at Start.
	LogEnds int64
}

// Busy reports whether the application is processing a batch.
func (m *Member) Busy() bool { return m.Batch.Records > 0 }

// Unprocessed counts the records of the batch that the application has not finished by a time.
func (m *Member) Unprocessed(now api.Time) int64 {
	if !m.Busy() {
		return 0
	}
	return max(m.Batch.Records-int64(api.Span(now-m.Batch.Start)/m.Batch.PerRecord), 0)
}

// Live reports whether the process runs or is about to.
func (m *Member) Live() bool { return m.Running || m.StartsAt != 0 }

// Polling reports whether the application calls poll.
func (m *Member) Polling() bool { return m.Running && !m.Hung }

// InPoll reports whether the application is inside poll, where assignments take effect.
func (m *Member) InPoll() bool { return m.Polling() && !m.Busy() && !m.InCall() && !m.Rejected }

// Holds reports whether the positions are ahead of the application, which is committing first.
func (m *Member) Holds() bool { return m.held != nil }

// NextRead is the offset of the first record that the application has yet to get from a position.
func (m *Member) NextRead(p *Position) int64 {
	for _, got := range m.held {
		if got.Partition == p.Partition {
			return got.From
		}
	}
	return p.Offset
}

// Silent reports whether a classic member sends no heartbeats, because it is outside poll and has
// not read its JoinGroup response.
func (m *Member) Silent() bool { return m.Rejoining() && !m.readsNetwork(m.InPoll()) }

// PollDeadline is when the member is going to leave its group for not polling, or api.Never.
func (m *Member) PollDeadline() api.Time {
	at := m.pollDeadline.Add(m.slept)
	if !m.beats() || !m.Hung && (!m.Busy() || m.Batch.End <= at) {
		return api.Never
	}
	return at
}

// SetPaused pauses or resumes the partitions that the member owns now.
func (m *Member) SetPaused(paused bool) {
	m.Paused = paused
	for i := range m.Owned {
		m.Owned[i].Paused = paused
	}
}

// Stop ends the process.
func (m *Member) Stop() {
	m.forget()
	m.Running, m.Paused, m.Hung, m.isClosing, m.held = false, false, false, false, nil
	m.Batch, m.Trend, m.Idleness = Batch{}, Trend{}, Idleness{}
	m.StartsAt, m.Results.InWork, m.commitsSoon, m.commitsNow = 0, nil, false, false
}

// Start begins a new process, whose bootstrap.servers lists some brokers.
func (m *Member) Start(now api.Time, brokers []int32) {
	m.Stop()
	m.Running, m.StartedAt, m.PollTimeout = true, now, usualPollTimeout
	m.Begin(now, brokers)
}

// WarmCoordinator gives a new client its coordinator, and a standing connection to it.
func (m *Member) WarmCoordinator(id int32) {
	m.coordinator = api.Coordinator(id)
	m.node(m.coordinator).Establish()
}

// Commit asks the application to call commitSync, once it is in no other call.
func (m *Member) Commit() { m.commitsSoon = true }

// IsCommitting reports whether that call has yet to return.
func (m *Member) IsCommitting() bool { return m.commitsSoon || m.commitsNow }

// Shutdown asks the application to close its consumer, which it does after its batch. Unless it
// waits, the timeout of close is zero.
func (m *Member) Shutdown(waits bool) { m.isClosing, m.isHurried = true, !waits }

// Act is one turn of the application and its client. The Polled of its effects are the records
// that the application begins to process.
func (m *Member) Act(now api.Time) Effects {
	if m.InPoll() { // it has polled all the time since its last turn
		m.pollDeadline = m.clock(now).Add(m.Config.MaxPollInterval)
	}
	m.Results.Save(now)
	if m.Busy() && m.Batch.End <= now {
		m.Batch = Batch{}
		if m.Config.CommitSync && !m.Hung && !m.InCall() {
			m.CommitSync(m.clock(now))
		}
	}
	if m.held != nil && !m.InCall() {
		return m.release(now)
	}
	if !m.InCall() {
		m.commitsNow, m.commitsSoon = m.commitsSoon, false
		if m.commitsNow {
			m.CommitSync(m.clock(now))
		}
	}
	if m.isClosing && !m.Busy() && !m.InCall() {
		m.isClosing = false
		m.Close(m.clock(now))
		if m.isHurried {
			c := &m.commits
			c.closeBy, c.sync.deadline = m.clock(now), min(c.sync.deadline, m.clock(now))
		}
		return Effects{Events: []event.Event{m.event(event.PollChanged, why.ConsumerClosed)}}
	}
	m.isProcessing, m.actedAt = m.Busy() && !m.Hung, m.clock(now)
	e := m.RunOnce(m.clock(now), m.InPoll())
	if m.CommitsFirst && e.Polled != nil {
		m.held, e.Polled, e.goesOn = e.Polled, nil, true
		m.CommitSync(m.clock(now))
	}
	isLookup := func(r api.Request) bool { return r.Kind == api.FindCoordinator }
	if slices.ContainsFunc(e.Requests, isLookup) {
		m.firstBroker++ // or a broker that is split off might be asked for ever
	}
	m.process(now, e.Polled)
	return e
}

// release processes what has been committed first. If that has failed, the application seeks back.
func (m *Member) release(now api.Time) Effects {
	e := Effects{Polled: m.held, goesOn: true}
	m.held = nil
	if m.HasCommitted() {
		m.process(now, e.Polled)
		return e
	}
	for _, got := range slices.Backward(e.Polled) {
		if p := m.position(got.Partition); p != nil {
			p.MoveTo(got.From, "")
			p.retryAt = m.clock(now).Add(m.PollTimeout)
		}
	}
	return Effects{goesOn: true}
}

func (m *Member) process(now api.Time, polled []Polled) {
	var records int64
	for i := range polled {
		records += polled[i].Records
	}
	m.Records += records
	switch {
	case polled == nil:
	case records > 0 && m.Processing > 0:
		m.Batch = Batch{Records: records, Start: now, PerRecord: m.Processing,
			End: now.Add(api.Span(records)*m.Processing + m.CommitDelay)}
	case m.Config.CommitSync:
		m.CommitSync(m.clock(now))
	}
}

// NextAct is when Act has something to do by itself.
func (m *Member) NextAct(now api.Time) api.Time {
	at := min(m.StartsAt.OrNever(), m.Batch.End.OrNever(), m.Results.NextSave())
	if !m.Running || m.IsAsleep() {
		return at
	}
	if wake := m.Wake(m.actedAt, m.InPoll()); wake != api.Never {
		at = min(at, max(wake.Add(m.slept), now))
	}
	return at
}

// Detach gives a shallow copy of a member its own lists.
func (m *Member) Detach() {
	m.Client, m.Table.Rows = m.Clone(), slices.Clone(m.Table.Rows)
	m.Results.Saved = slices.Clone(m.Results.Saved)
	m.Results.InWork = slices.Clone(m.Results.InWork)
}
