package sim

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/audit"
)

// count updates the world's counters with an event, whether or not the step shows it.
func (s *step) count(e *event.Event) {
	if s.uncounted {
		return
	}
	s.w.FollowSites(e)
	tp := api.TP{Topic: e.Topic, Partition: e.Part}
	if e.Kind == event.SendDone && e.Node.IsClient() {
		flow := audit.Flow{Client: s.client(e.Node).Client.Name, TP: tp}
		s.w.EditAudit().SendDone(s.w.Now, flow, e.Code, e.Why == why.FailDeadline)
	}
	switch {
	case e.Kind == event.Appended && e.Peer.IsClient():
		s.countAppend(e, tp)
	case e.Kind == event.SendDone && e.Code == errcode.None && e.Node.IsClient():
		if p := s.client(e.Node); p.Client.Config.Acks != 0 {
			s.w.EditAudit().Acked(p.ID, p.Cluster, tp, batchOf(e), eventview.SendDone(e).Offset)
		}
	case e.Kind == event.SendDone && batchOf(e) != 0 && e.Node.IsClient():
		if s.client(e.Node).Client.Config.TransactionalID == "" { // else they will be aborted
			s.w.EditAudit().BatchFailed(e.Node, tp, batchOf(e))
		}
	case e.Kind == event.ClientMade && e.Node.IsClient():
		s.w.EditAudit().Restarted(e.Node, s.w.Net.NextMessage)
		for _, p := range s.w.Producers {
			if p.ID == e.Node {
				s.w.EditAudit().Abandoned(p.Client.Name)
			}
		}
	case e.Kind == event.TopicDeleted:
		s.w.EditAudit().TopicDeleted(e.Node.Cluster(), e.Topic)
	case e.Kind == event.MirrorState:
		s.noteMirror(e)
		switch {
		case e.From == e.To:
		case mirror.State(e.To) == mirror.Stopped:
			s.w.EditAudit().FailedOver(tp, e.Peer.Cluster())
		case mirror.State(e.From) == mirror.Stopped:
			s.w.EditAudit().MirrorRestarted(tp, e.Peer.Cluster())
		}
	case e.Kind == event.Duplicate && e.Peer.IsClient():
		s.w.EditAudit().Recognised(e.Peer, audit.Recognition{At: s.w.Now, Cluster: e.Node.Cluster(),
			Range: audit.Range{TP: tp, From: e.From, To: e.To + 1}})
	case e.Kind == event.ClientRetry && e.Node.IsClient():
		s.w.EditAudit().Retried(e.Node, tp, batchOf(e), e.Code)
	default:
		s.w.Meter(e)
		s.noteCopies(e, tp)
		s.noteReplicas(e, tp)
		s.noteReaders(e, tp)
	}
}

func batchOf(e *event.Event) api.BatchID { return api.BatchID(eventview.ClientBatch(e).ID) }

func (s *step) countAppend(e *event.Event, tp api.TP) {
	m := s.w.Net.Message(e.Msg)
	if m == nil {
		return // a hand-built batch
	}
	for _, part := range m.Request.Parts {
		if part.TP != tp {
			continue
		}
		r := s.w.Broker(e.Node).Replica(e.Topic, e.Part)
		w := audit.Write{Cluster: e.Node.Cluster(), Batch: part.Batch, Message: m.ID,
			Range: audit.Range{TP: tp, From: e.From, To: e.To + 1, Epoch: r.LeaderEpoch}}
		p := s.w.Of(e.Node).Partition(e.Topic, e.Part)
		// Losing a leader raises the epoch once. Any more, and another has led in between.
		w.Deposed = p != nil && p.Leader != e.Node &&
			(p.Leader != 0 || p.LeaderEpoch > r.LeaderEpoch+1)
		w.Broker, w.Data, w.Sends = e.Node, storedBytes(r.Log, e.From, &part.Data), part.Sends
		w.Sender = audit.Sender{Producer: s.w.Name(e.Peer), Acks: m.Request.Acks,
			MaxInFlight: s.client(e.Peer).Client.Config.MaxInFlight,
			ProducerID:  api.PIDEpoch{PID: part.Data.ProducerID, Epoch: part.Data.ProducerEpoch}}
		s.w.EditAudit().Appended(s.w.Now, e.Peer, w, func(other *audit.Write) *log.Log {
			if other.TP == tp {
				return r.Log
			}
			return s.w.Clusters[w.Cluster].BestLog(other.TP)
		})
		s.w.EditAudit().WroteIn(w.Cluster, tp, w.Epoch)
		if len(r.Books) == 0 { // without followers, the high watermark moves without an event
			s.noteCommit(e, w.To)
		}
	}
}

// storedBytes prefers a log's copy of a batch that was just appended, which takes no more memory.
func storedBytes(l *log.Log, offset int64, sent *record.Batch) []byte {
	if b := l.ActiveSegment().Batches; len(b) > 0 && b[len(b)-1].BaseOffset == offset {
		return b[len(b)-1].Bytes
	}
	return sent.Bytes
}

// countRequest notes the records that an application takes as written without an acknowledgement.
// message is 0 if the request never left.
func (s *step) countRequest(client api.NodeID, message int64, r *api.Request) {
	if s.uncounted || !client.IsClient() || r.Kind != api.Produce || r.Acks != 0 {
		return
	}
	for i := range r.Parts {
		s.w.EditAudit().SentWithoutAck(message, client, s.w.Name(client), s.w.ClusterOf(client),
			&r.Parts[i])
	}
}

// countBuffer notes the records that a producer takes with it when its process ends. Those in
// flight may still be written.
func (s *step) countBuffer(id api.NodeID) {
	if s.uncounted || !id.IsClient() {
		return
	}
	c := &s.client(id).Client
	s.w.EditAudit().Dropped += int64(len(c.Calls))
	for i := range c.Partitions {
		for _, queued := range c.Partitions[i].Deque {
			b := c.Batch(queued)
			s.w.EditAudit().DiedInBuffer(id, b.TP, b.ID, int64(len(b.Records)))
		}
	}
}

func (s *step) countLosses() {
	s.countUnprocessed()
	if s.observer != nil {
		defer s.reportLosses(s.w.EditAudit().Damage())
	}
	s.w.EditAudit().FindLosses(s.w.Now, func(cluster int, tp api.TP) audit.Leader {
		id, r := s.w.ActiveLeader(cluster, tp)
		if r == nil {
			return audit.Leader{}
		}
		return audit.Leader{ID: id, Log: r.Log,
			Mirrors: r.Mirror != nil && r.Mirror.State != mirror.Stopped}
	})
	s.w.EditAudit().FindUnwritten(s.w.Now,
		func(id int64) bool { return s.w.Net.Message(id) != nil })
}
