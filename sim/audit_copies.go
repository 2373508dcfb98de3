package sim

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/mirror"
	"highwater/core/mirrormaker"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// noteMirror tells the audit in which direction a partition has begun to be mirrored.
func (s *step) noteMirror(e *event.Event) {
	from := mirror.State(e.From)
	if e.From == e.To || from != mirror.Unknown && from != mirror.Stopped {
		return
	}
	image := s.w.Of(e.Peer).Image()
	if link := image.Mirror(image.Topics[e.Topic].Mirror); link != nil {
		s.w.EditAudit().MirrorStarted(audit.Mirror{Name: link.Name, Topic: e.Topic,
			Source: link.Source, Target: e.Peer.Cluster()})
	}
}

// noteCopies tells the audit of records that have come from another cluster.
func (s *step) noteCopies(e *event.Event, tp api.TP) {
	isMirrored := e.Kind == event.Fetched && e.Peer.IsBroker() &&
		e.Peer.Cluster() != e.Node.Cluster()
	if !isMirrored && (e.Kind != event.Appended || !e.Peer.IsMaker()) {
		return
	}
	a, r := s.w.EditAudit(), s.w.Broker(e.Node).Replica(e.Topic, e.Part)
	target := audit.Place{Cluster: e.Node.Cluster(), TP: tp}
	if isMirrored {
		a.MirrorFetched(e.Peer.Cluster(), target, r.Log, e.From, e.To+1)
	} else {
		a.MakerAppended(s.w.Now, e.Msg,
			audit.Range{TP: tp, From: e.From, To: e.To + 1, Epoch: r.LeaderEpoch}, r.Log)
	}
	a.Copied(s.w.Now, target, audit.Leader{ID: e.Node, Log: r.Log},
		func(at audit.Place) *log.Log { return s.w.Clusters[at.Cluster].BestLog(at.TP) })
}

// endsOf returns the partition that MirrorMaker 2 copies to one of its target's, and that one.
func (s *step) endsOf(m *world.MirrorMaker, tp api.TP) (source, target audit.Place) {
	source = audit.Place{Cluster: m.Ends[mirrormaker.Source], TP: tp}
	name := m.Worker.Config.Original(s.w.Topics()[tp.Topic].Name)
	source.Topic = s.w.Clusters[source.Cluster].Image().TopicIndex(name)
	return source, audit.Place{Cluster: m.Ends[mirrormaker.Target], TP: tp}
}

// noteMakerTopic tells the audit of a topic that MirrorMaker 2 has asked for.
func (s *step) noteMakerTopic(m *world.MirrorMaker, t *mirrormaker.Topic) {
	topic := s.home().Image().TopicIndex(t.Name)
	if s.uncounted || topic < 0 || s.topics()[topic].Internal() {
		return
	}
	for n := range t.Partitions {
		s.w.EditAudit().MakerAssigned(s.endsOf(m, api.TP{Topic: topic, Partition: n}))
	}
}

// noteMakerRequest tells the audit which records of its source a request of MirrorMaker 2 carries.
func (s *step) noteMakerRequest(client api.NodeID, message int64, r *api.Request) {
	if s.uncounted || !client.IsMaker() || r.Kind != api.Produce {
		return
	}
	m := s.w.MakerOf(client)
	for i := range r.Parts {
		part := &r.Parts[i]
		topic := &s.w.Topics()[part.TP.Topic]
		batch := m.Client(client).Client.Batch(part.Batch)
		if topic.Internal() || batch == nil {
			continue
		}
		sent := audit.MakerBatch{Message: message, Maker: m.Name, Data: part.Data.Bytes,
			Retry: batch.Attempts > 0}
		sent.Source, sent.Target = s.endsOf(m, part.TP)
		for _, x := range batch.Records {
			sent.Origins = append(sent.Origins, originOf(m, client, int64(x.Send)))
		}
		s.w.EditAudit().MakerSent(sent)
	}
}

// originOf finds the fetched record that a send call has copied. Its errand lasts until the record
// is acknowledged, or the process ends.
func originOf(m *world.MirrorMaker, client api.NodeID, send int64) audit.Origin {
	for i := range m.Errands {
		e := &m.Errands[i]
		if e.Client == client && e.First <= send && send < e.First+int64(len(e.Offsets)) {
			r := &e.Body.(*mirrormaker.Produce).Records[send-e.First]
			return audit.Origin{Offset: r.Offset, Epoch: r.LeaderEpoch}
		}
	}
	panic("MirrorMaker " + m.Name + " sends a record that it has not fetched")
}
