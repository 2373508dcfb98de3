package fate

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/sim/world"
)

// Reprieve is records that the next retention check would have deleted, had the config not been
// changed before it. Their cells cannot show that, so it is noted at the change.
type Reprieve struct {
	Place
	Rows []*Row
	At   api.Time
	// CheckEvery is the leader's log.retention.check.interval.ms.
	CheckEvery api.Span
}

// Reprieves has the first one of each partition.
func Reprieves(t *Table) []Reprieve { return t.reprieves }

// dueLog is a leader's log with expired records, and the config that it had when the controller
// recorded a change. The broker applies that change a little later.
type dueLog struct {
	*replica
	config *log.Config
}

// startAfterCheck is where a log would start after a retention check under a config.
func startAfterCheck(l *log.Log, config *log.Config, now api.Time) int64 {
	checked := l.Clone()
	checked.Config = config
	return checked.DeleteOldSegments(now.MS()).LogStart
}

// noteConfigChange finds the leaders that have expired records. It leaves out compacted and tiered
// logs, whose records another task deletes.
func (l *Ledger) noteConfigChange(w *world.World, e *event.Event) {
	for _, r := range l.table.logs {
		id, leader := w.ActiveLeader(r.broker.Cluster(), r.TP)
		if id != r.broker || e.Topic >= 0 && e.Topic != r.Topic {
			continue
		}
		config := leader.Log.Config
		isNoted := slices.ContainsFunc(l.due, func(d dueLog) bool { return d.replica == r }) ||
			slices.ContainsFunc(l.table.reprieves,
				func(p Reprieve) bool { return p.Place == r.place() })
		if isNoted || config.Compact || config.Tiered() {
			continue
		}
		if startAfterCheck(leader.Log, config, w.Now) > leader.Log.LogStart {
			l.due = append(l.due, dueLog{replica: r, config: config})
		}
	}
}

// noteReprieves compares the two configs of each due log whose broker has applied its change.
func (l *Ledger) noteReprieves(w *world.World) {
	l.due = slices.DeleteFunc(l.due, func(d dueLog) bool {
		own := d.in(w)
		if own == nil || own.Log.Config == d.config {
			return own == nil
		}
		found := Reprieve{Place: d.place(), At: w.Now,
			CheckEvery: api.Span(w.Broker(d.broker).Config.RetentionCheckMS) * api.Millisecond}
		for _, kept := range d.between(startAfterCheck(own.Log, own.Log.Config, w.Now),
			startAfterCheck(own.Log, d.config, w.Now)) {
			if kept.row.Marker == "" {
				found.Rows = append(found.Rows, kept.row)
			}
		}
		if found.Rows != nil {
			l.table.reprieves = append(l.table.reprieves, found)
		}
		return true
	})
}
