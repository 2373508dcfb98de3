package world

import (
	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/audit"
)

// SendCall identifies a call of send.
type SendCall = audit.Call

// Ending is a tombstone or a transaction marker, which a replica may miss.
type Ending = audit.Ending

// Order holds a replica's log, from an offset on, against the partition's calls of send, oldest
// first. The replica must exist.
func (w *World) Order(broker api.NodeID, tp api.TP, from int64, calls []SendCall) audit.Order {
	l := w.Broker(broker).Replica(tp.Topic, tp.Partition).Log
	return w.observed.audit.OrderOf(broker, tp, l, from, calls)
}

// HarmOfWrite tells whether a retry at an offset is "duplicated" or "reordered", and where its
// original or its overtaker begins. The kind is empty otherwise.
func (w *World) HarmOfWrite(broker api.NodeID, tp api.TP, offset int64) (audit.Kind, int64) {
	return w.observed.audit.HarmOfWrite(broker.Cluster(), tp, offset)
}

// Diverge reports whether two replicas each have a record at an offset, and not the same one.
func Diverge(a, b *log.Log, offset int64) bool { return audit.Diverge(a, b, offset) }
