package sim

import (
	"highwater/core/api"
	"highwater/core/ledger"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// setUpApplication gives a new member the commit= and the keep= of its command.
func setUpApplication(m *world.Member, c *world.Command) {
	m.Table.IsKept = c.Keep == "table"
	m.Results = ledger.Results{IsKept: c.Keep != "" && !m.Table.IsKept, HasIDs: c.Keep == "ids"}
	if c.Commit != "" {
		m.Config.AutoCommit = false
		m.Config.CommitSync = c.Commit == "after"
		m.CommitsFirst = c.Commit == "first"
	}
}

// beginWork schedules a result for each record of a fetch, which ends before an offset.
func (s *step) beginWork(m *world.Member, fetch *audit.Fetch, l *log.Log, end int64) {
	if !m.Results.IsKept {
		return
	}
	work, at := m.Results.InWork, fetch.Start
	world.Poll(l, m.Config.ReadCommitted, fetch.From, func(r *record.Record) bool {
		if r.Offset >= end {
			return false
		}
		at = at.Add(m.Processing)
		work = append(work, ledger.Result{ID: ledger.IDOf(r), Partition: fetch.TP.Partition,
			Offset: r.Offset, SentAt: api.FromMS(r.Timestamp), At: at})
		return true
	})
	m.Results.InWork = work
	m.Results.Save(s.w.Now)
}

// updateTable applies the records of a fetch, which ends before an offset.
func updateTable(m *world.Member, fetch *audit.Fetch, l *log.Log, end int64) {
	if !m.Table.IsKept {
		return
	}
	world.Poll(l, m.Config.ReadCommitted, fetch.From, func(r *record.Record) bool {
		if r.Offset < end {
			m.Table.Apply(fetch.TP.Partition, r)
		}
		return r.Offset < end
	})
}

// commitDelay is the time between a batch's last result and its commit. They are writes to two
// systems, so a crash can come between them.
func (s *step) commitDelay(m *world.Member) api.Span {
	if m.Results.IsKept && m.Config.CommitSync {
		return s.w.Net.Latency
	}
	return 0
}
