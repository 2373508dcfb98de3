package world

import (
	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/audit"
	"highwater/sim/network"
)

// Origins says which call of send a record comes from, through retries, replicas, compaction and
// both kinds of mirror. Two records are the same one exactly if their calls are equal. It answers
// for its own world, and for all that have led to that.
type Origins struct{ index *audit.Index }

// Origins takes time in proportion to the batches that were written.
func (w *World) Origins() Origins { return Origins{index: w.observed.audit.Index()} }

// InProducer names a call that the running process of a producer has made in some world.
func (Origins) InProducer(w *World, producer api.NodeID, send int64) SendCall {
	return w.observed.audit.RunningCall(producer, send)
}

// InRequest names the records of a batch in a request, which is on its way in some world.
func (o Origins) InRequest(w *World, m *network.Message, part *api.RequestPart) []SendCall {
	producer := m.From
	if m.Answer {
		producer = m.To
	}
	return o.index.InRequest(&w.observed.audit, producer, m.ID, part)
}

// InLog names a record of a batch that a cluster has stored.
func (o Origins) InLog(cluster int, tp api.TP, b *record.Batch, r *record.Record) SendCall {
	return o.index.InLog(audit.Place{Cluster: cluster, TP: tp}, b, r)
}

// At names the latest record that a cluster has had at an offset.
func (o Origins) At(cluster int, tp api.TP, offset int64) SendCall {
	return o.index.At(audit.Place{Cluster: cluster, TP: tp},
		audit.Origin{Offset: offset, Epoch: log.UndefinedEpoch})
}

// Related names the record that explains one of some damage, such as its original or its tombstone.
func (o Origins) Related(d *Damage, r DamagedRecord) (c SendCall, exists bool) {
	return o.index.Related(d, r)
}

// FirstCall is the call that an application has repeated with another, or else that call itself.
func (o Origins) FirstCall(c SendCall) SendCall { return o.index.FirstCall(c) }

// Damaged names a record of some damage.
func (o Origins) Damaged(d *Damage, r DamagedRecord) SendCall { return o.index.Damaged(d, r) }

// InRun names all records of a run.
func (o Origins) InRun(run *DamagedRun) []SendCall { return o.index.InRun(run) }
