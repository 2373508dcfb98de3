package world

import (
	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/audit"
)

// Cleanup tells what retention and compaction have done to a replica, which must exist.
func (w *World) Cleanup(broker api.NodeID, tp api.TP) audit.Cleanup {
	l := w.Broker(broker).Replica(tp.Topic, tp.Partition).Log
	return w.observed.audit.CleanupOf(broker, tp, l, Records(l, true, l.LogStart))
}

// RevivedIn lists the deleted values in the table of a member with keep=table: it has read past
// their tombstones without receiving them. Only the partitions that it owns count.
func (w *World) RevivedIn(m *Member) (list []DamagedRecord) {
	for _, position := range m.Owned {
		rows := func(take func(*record.Record, int32)) {
			for _, row := range m.Table.Rows {
				if row.Partition == position.Partition {
					take(&record.Record{Offset: row.Offset, Key: []byte(row.Key),
						Value: []byte(row.Value)}, log.UndefinedEpoch)
				}
			}
		}
		list = append(list, w.observed.audit.DeletedAmong(m.Cluster,
			m.TP(position.Partition), rows, position.Offset)...)
	}
	return list
}
