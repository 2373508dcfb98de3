package sim

import (
	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/ledger"
	"highwater/core/record"
	"highwater/sim/world"
)

// setUpApplication gives a new member the commit= and the keep= of its command.
func (s *step) setUpApplication(m *world.Member, c *world.Command) {
	m.Table.IsKept = c.Keep == "table"
	m.Results = ledger.Results{IsKept: c.Keep != "" && !m.Table.IsKept, HasIDs: c.Keep == "ids"}
	if c.Commit != "" {
		m.Config.AutoCommit = false
		m.Config.CommitSync = c.Commit == "after"
		m.CommitsFirst = c.Commit == "first"
	}
	if m.Results.IsKept && m.Config.CommitSync { // they are writes to two systems
		m.CommitDelay = s.w.Net.Latency
	}
}

// keepRecords applies the records of a poll to the table, or schedules a result for each from a
// time on.
func (s *step) keepRecords(m *world.Member, got *consumer.Polled, at api.Time) {
	switch {
	case m.Table.IsKept:
		got.Each(func(r *record.Record, _ int32) { m.Table.Apply(got.Partition, r) })
	case m.Results.IsKept:
		got.Each(func(r *record.Record, _ int32) {
			at = at.Add(m.Processing)
			m.Results.InWork = append(m.Results.InWork, ledger.Result{ID: ledger.IDOf(r),
				Partition: got.Partition, Offset: r.Offset, SentAt: api.FromMS(r.Timestamp),
				At: at})
		})
		m.Results.Save(s.w.Now)
	}
}
