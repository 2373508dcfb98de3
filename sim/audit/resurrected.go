package audit

import (
	"math"
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

// TombstoneExpired notes that a cleaner has removed a tombstone after delete.retention.ms.
func (a *Audit) TombstoneExpired(cluster int, tp api.TP, offset, retentionMS int64) {
	h := a.history(cluster, tp)
	h.tombstoneRetention = strconv.FormatInt(retentionMS, 10)
	h.tombstonesGoneTo = max(h.tombstonesGoneTo, offset+1)
}

// Reader hands the records of a log to a function, with their leader epochs.
type Reader func(take func(r *record.Record, epoch int32))

// JoinedISR looks for deleted keys that have a value on a replica and no trace on its leader.
func (a *Audit) JoinedISR(now api.Time, tp api.TP, broker api.NodeID, replica, leader Reader) {
	retention := a.history(broker.Cluster(), tp).tombstoneRetention
	if retention == "" {
		return
	}
	cause := Cause{Reason: missedDeletion, Broker: broker, Config: "delete.retention.ms",
		Value: retention}
	values := slices.DeleteFunc(untraced(lastValues(replica), leader), func(r Record) bool {
		return slices.ContainsFunc(a.damage, func(old Damage) bool {
			isOfReplica := old.TP == tp && old.Cause.Broker == broker
			return old.Kind == Resurrected && isOfReplica && old.From <= r.Offset &&
				r.Offset < old.To
		})
	})
	for _, r := range a.deleted(tp, values) {
		a.reportRecord(Resurrected, Place{Cluster: broker.Cluster(), TP: tp}, now, cause, r)
	}
}

// Copied looks for the deleted keys that a copy keeps, once it has passed all the offsets from
// which its source has removed tombstones. The leader is the copy's.
func (a *Audit) Copied(now api.Time, target Place, leader Leader, logOf func(Place) *log.Log) {
	for i := range a.routes {
		way := &a.routes[i]
		if way.target != target {
			continue
		}
		source, h := logOf(way.source), a.pastOf(way.source.Cluster, way.source.TP)
		if source == nil || !source.Config.Compact {
			continue
		}
		from, goneTo := way.comparedTo, max(source.LogStart, h.tombstonesGoneTo)
		if way.sourceEnd < goneTo {
			continue
		}
		way.comparedTo = way.sourceEnd
		if from >= goneTo {
			continue
		}
		for _, r := range a.keptDeleted(way, from, source, leader.Log) {
			cause := Cause{Reason: uncopiedDeletion, Broker: leader.ID}
			if r.other.Offset < h.tombstonesGoneTo {
				cause.Reason = expiredUncopied
				cause.Config, cause.Value = "delete.retention.ms", h.tombstoneRetention
			}
			a.reportRecord(Resurrected, target, now, cause, r)
		}
	}
}

// keptDeleted lists the values of a copy whose tombstones it has passed, from an offset on.
func (a *Audit) keptDeleted(way *route, from int64, source, target *log.Log) (list []Record) {
	var originals []Record
	copies := map[int64]Record{}
	for _, r := range untraced(lastValues(unaborted(target)), unaborted(source)) {
		twins := a.twins(way.target, way.source, Origin{Offset: r.Offset, Epoch: r.Epoch})
		if twins != nil {
			copies[twins[0].Offset] = r
			r.Offset = twins[0].Offset
			originals = append(originals, r)
		}
	}
	for _, original := range a.deleted(way.source.TP, originals) {
		if from <= original.Related && original.Related < way.sourceEnd {
			r := copies[original.Offset]
			r.other = &position{Place: way.source, Offset: original.Related}
			list = append(list, r)
		}
	}
	return list
}

// unaborted also reads above the high watermark.
func unaborted(l *log.Log) Reader {
	return func(take func(*record.Record, int32)) {
		txns := abortedIn(l)
		for r := range dataIn(l, l.LogStart, l.EndOffset) {
			if !txns.at(r.Offset) {
				epoch, _ := l.Epochs.EpochAt(r.Offset)
				take(r, epoch)
			}
		}
	}
}

// lastValues is the table that a consumer builds, in the order in which it has met the keys.
func lastValues(read Reader) (values []Record) {
	places := map[string]int{}
	read(func(r *record.Record, epoch int32) {
		if i, isKnown := places[string(r.Key)]; isKnown && r.Key != nil {
			values[i] = Describe(r, epoch)
		} else if r.Key != nil {
			places[string(r.Key)], values = len(values), append(values, Describe(r, epoch))
		}
	})
	return slices.DeleteFunc(values, func(r Record) bool { return r.Tombstone })
}

// untraced keeps the values of whose keys another log has no record.
func untraced(values []Record, other Reader) []Record {
	isTraced := map[string]bool{}
	other(func(r *record.Record, _ int32) { isTraced[string(r.Key)] = true })
	return slices.DeleteFunc(values, func(r Record) bool {
		key, _ := r.Whole()
		return isTraced[key]
	})
}

// deleted keeps the values after which a tombstone was written, and relates each to the first.
func (a *Audit) deleted(tp api.TP, values []Record) []Record {
	if len(values) == 0 {
		return nil
	}
	byKey := map[string]*Record{}
	for i := range values {
		key, _ := values[i].Whole()
		byKey[key] = &values[i]
	}
	for _, w := range a.writesIn(tp, 0, math.MaxInt64) {
		for i, r := range decode(w.Data) {
			value, offset := byKey[string(r.Key)], w.From+int64(i)
			if value != nil && r.Value == nil && value.Related < 0 && offset > value.Offset {
				value.Related = offset
			}
		}
	}
	return slices.DeleteFunc(values, func(r Record) bool { return r.Related < 0 })
}
