package protocol

import (
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/coordinate"
	"highwater/core/errcode"
	"highwater/core/metadata"
)

// idle compares a periodic message with what its receiver remembers of the previous one. So it
// needs no earlier messages, and a conversation can be opened anywhere. An error is never idle.
func (d *describer) idle() bool {
	body := d.m.Request.Body
	if d.Response {
		body = d.m.Response.Body
	}
	switch b := body.(type) {
	case *api.FetchRequest, *api.FetchResponse:
		return !slices.ContainsFunc(d.Partitions, func(p Partition) bool { return !p.Idle })
	case *api.GroupRequest:
		return d.onlyKeepsSession(b)
	case *api.GroupResponse:
		return d.onlyConfirmsSession(b)
	case *api.HeartbeatRequest:
		known := d.w.Of(b.Broker).Image().Broker(b.Broker)
		return known.Active() && known.Epoch == b.Epoch && !b.WantFence && !b.WantShutDown
	case *api.HeartbeatResponse:
		return b.Code == errcode.None && !b.Fenced &&
			d.w.Broker(d.m.To).Life.Phase == broker.Running
	case *api.MetadataLogRequest:
		return true
	case *metadata.Image:
		return d.m.Request.Kind == api.FetchMetadataLog &&
			b.Offset <= d.w.Broker(d.m.To).Image.Offset
	case *api.CollectCleanOffsetsRequest:
		r := d.replica(d.m.To, b.TP)
		return r != nil && r.Coordinator != nil && d.knowsReport(d.m.From, d.m.To, b.TP,
			int64(r.Coordinator.MCCO), int64(r.Coordinator.MXFO))
	case *api.CollectCleanOffsetsResponse:
		return b.Known && d.knowsReport(d.m.To, d.m.From, b.TP, b.MCCO, b.MXFO)
	case *api.AnnounceRemovableOffsetsRequest:
		return d.knowsLimits(b.TP, b.MTRO, b.MXRO)
	case *api.AnnounceRemovableOffsetsResponse:
		return b.Taken
	}
	return false
}

func (d *describer) repeatsFetch(q *api.FetchRequest, p *api.FetchPart) bool {
	r := d.replica(d.m.To, p.TP)
	switch {
	case r == nil || r.Role != broker.Leader || r.LeaderEpoch != p.LeaderEpoch:
		return false
	case d.m.OfConsumer(): // it waits for records that are yet to come
		return p.Offset == r.Log.HW || q.ReadCommitted && p.Offset == r.Log.LastStableOffset()
	case d.mirrors(): // the source remembers nothing of a mirror
		return q.Steady
	case d.carriesBounds(p.TP) && !d.knowsReport(d.m.To, d.m.From, p.TP, p.MCCO, p.MXFO):
		return false
	}
	return slices.ContainsFunc(r.Books, func(f broker.Book) bool {
		return f.ID == q.Replica && f.Epoch == q.Epoch && f.LEO == p.Offset && f.Start == p.LogStart
	})
}

func (d *describer) bringsNoNews(p *api.FetchedPart) bool {
	if d.m.OfConsumer() {
		return len(p.Batches) == 0
	}
	r := d.replica(d.m.To, p.TP)
	switch {
	case r == nil || p.Diverges || len(p.Batches) > 0 || p.LogStart > r.Log.LogStart:
		return false
	case d.mirrors():
		return r.Mirror != nil && r.Mirror.HW == p.HW
	}
	return min(p.HW, r.Log.EndOffset) == r.Log.HW &&
		(!d.carriesBounds(p.TP) || d.knowsLimits(p.TP, p.MTRO, p.MXRO))
}

// knowsReport reports whether these offsets are the last that a leader has heard from a follower.
func (d *describer) knowsReport(leader, follower api.NodeID, tp api.TP, mcco, mxfo int64) bool {
	r := d.replica(leader, tp)
	return r != nil && r.Coordinator != nil &&
		slices.ContainsFunc(r.Coordinator.Peers, func(p coordinate.Peer) bool {
			return p.Node == follower && int64(p.MCCO) == mcco && int64(p.MXFO) == mxfo
		})
}

// knowsLimits reports whether the receiver's limits, which never fall, are already this high.
func (d *describer) knowsLimits(tp api.TP, mtro, mxro int64) bool {
	r := d.replica(d.m.To, tp)
	return r != nil && r.Coordinator != nil &&
		int64(r.Coordinator.MTRO) >= mtro && int64(r.Coordinator.MXRO) >= mxro
}
