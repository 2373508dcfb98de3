package audit

import (
	"math"
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/record"
)

// TombstoneExpired notes that a cleaner has removed a tombstone after delete.retention.ms.
func (a *Audit) TombstoneExpired(cluster int, tp api.TP, retentionMS int64) {
	a.history(cluster, tp).tombstoneRetention = strconv.FormatInt(retentionMS, 10)
}

// Reader hands the committed records of a log to a function, with their leader epochs.
type Reader func(take func(r *record.Record, epoch int32))

// JoinedISR looks for deleted keys that have a value on a replica and no trace on its leader.
func (a *Audit) JoinedISR(now api.Time, tp api.TP, broker api.NodeID, replica, leader Reader) {
	retention := a.history(broker.Cluster(), tp).tombstoneRetention
	if retention == "" {
		return
	}
	keys, values := lastValues(replica)
	leader(func(r *record.Record, _ int32) { delete(values, string(r.Key)) })
	if len(values) == 0 {
		return
	}
	a.findTombstones(tp, values)
	d := Damage{Kind: Resurrected, Cluster: broker.Cluster(), TP: tp, At: now, Count: 1,
		Cause: Cause{Reason: missedDeletion, Broker: broker, Config: "delete.retention.ms",
			Value: retention}}
	var found []Record
	for _, key := range keys {
		r, back := values[key]
		delete(values, key)
		if back && r.Related >= 0 && !slices.ContainsFunc(a.damage, func(old Damage) bool {
			isOfReplica := old.TP == tp && old.Cause.Broker == broker
			return old.Kind == Resurrected && isOfReplica && old.From <= r.Offset &&
				r.Offset < old.To
		}) {
			found = append(found, r)
		}
	}
	for _, r := range found {
		d.From, d.To = r.Offset, r.Offset+1
		a.report(d, r.Epoch, func(int64) []Record { return []Record{r} })
	}
}

// findTombstones relates each value to the first tombstone that was written for its key after it.
func (a *Audit) findTombstones(tp api.TP, values map[string]Record) {
	for _, w := range a.writesIn(tp, 0, math.MaxInt64) {
		for i, r := range decode(w.Data) {
			value, wanted := values[string(r.Key)]
			if offset := w.From + int64(i); wanted && r.Value == nil && value.Related < 0 &&
				offset > value.Offset {
				value.Related = offset
				values[string(r.Key)] = value
			}
		}
	}
}
