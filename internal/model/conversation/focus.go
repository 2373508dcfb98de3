package conversation

import (
	"errors"
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/core/world"
	"highwater/internal/base/subject"
)

// Focus is what the reader follows. The zero Focus follows all but Kafka's internal topics.
type Focus struct {
	Cast    subject.Cast
	Subject *subject.Subject
	// HidesSegments says that the picture draws a log without its files.
	HidesSegments bool
	// HidesFollowers says that it draws no replication.
	HidesFollowers bool
	// ShowsRequests says that it draws each request of a producer, with its sequence number.
	ShowsRequests bool
	// ShowsSites says that it is about what passes between clusters, and ShowsEpochs that it draws
	// their leader epochs.
	ShowsSites, ShowsEpochs bool
	// Since leaves out the earlier part of a long first step.
	Since api.Time
	// HarmedAt, unless it is 0, is when an accident's last harm was done.
	HarmedAt api.Time
	// ShowsProducerExpiry is set if the picture has the timer of producer.id.expiration.ms.
	ShowsProducerExpiry bool
	// ShowsDisks is set if the picture has only the amounts of values and of tombstones.
	ShowsDisks bool
	// ShowsMarkerLimit is set if the picture has the MXRO, and not the MTRO.
	ShowsMarkerLimit bool
	// ShowsMetadata is set if the picture has the clusters' topics and settings, and no records.
	ShowsMetadata bool
	// Stressed names the kinds of events that are among the last to be folded.
	Stressed []string
}

// draws reports whether the picture has a turn's nodes and topic.
func (f *Focus) draws(t *Turn) bool {
	w, e := t.After, &t.Event
	if f.ShowsMetadata {
		return t.Name == "command" || t.Name == "synced-setting"
	}
	if e.Topic >= 0 && int(e.Topic) < len(w.Topics()) {
		if topic := &w.Topics()[e.Topic]; topic.Internal() || !f.Cast.Topics.Allows(topic.Name) {
			return false
		}
	}
	if e.Kind == event.Rolled && f.HidesSegments && t.Case != "retention" {
		return false
	}
	if f.HidesFollowers && t.isReplication() {
		return false
	}
	drawn := func(id api.NodeID) bool {
		if id.IsBroker() {
			return t.has(anyBroker) || f.Cast.Brokers.Allows(id.String()) ||
				f.ShowsSites && id.Cluster() > 0 && !t.isReplication()
		}
		return !id.IsClient() || f.Cast.Clients.Allows(w.Name(id)) ||
			slices.Contains(f.Cast.Clients, e.Group)
	}
	return (t.has(anySender) || drawn(e.Node)) &&
		(t.Kind != Message && !t.has(needsPeer) || drawn(e.Peer))
}

// isReplication reports whether a turn concerns only the replicas within one cluster.
func (t *Turn) isReplication() bool {
	if e := &t.Event; e.Kind == event.Fetched || t.Wire != nil &&
		(t.Wire.Request.Kind == api.Fetch || t.Wire.Request.Kind == api.OffsetForLeaderEpoch) {
		return e.Node.Cluster() == e.Peer.Cluster()
	}
	switch t.Name {
	case "hw-waits", "hw", "caught-up", "alter-partition", "isr", "isr-joined":
		return true
	case "clean", "map", "drop", "keep", "cleaned":
		return !t.isAtLeader()
	case "truncate":
		return (t.Event.Why == why.Diverged || t.Event.Why == why.AboveLeaderEnd) && !t.isAtLeader()
	case "leader", "fenced": // of a cluster that has gone down as a whole
		return t.After.IsDark(t.From.Cluster())
	}
	return false
}

func (t *Turn) isAtLeader() bool {
	r := replicaOf(t.After, t.From, t.partition())
	return r != nil && r.Leader == t.From
}

// follows is false for a turn that is only about other records than the subject's.
func (f *Focus) follows(t *Turn) bool {
	s := f.Subject
	if s.HasAll() || len(s.Keys)+len(s.Offsets)+len(s.ProducerIDs) == 0 || len(t.Records) == 0 {
		return true
	}
	return slices.ContainsFunc(t.Records, func(r Record) bool {
		r.Partition = subject.Partition{Topic: t.Event.Topic, Index: t.Event.Part}
		return s.HasRecord(r.Record)
	})
}

// Record is enough of a record to name it and to find it in a subject.
type Record struct {
	subject.Record
	Tombstone bool
	// Marker is the type of a control record, such as COMMIT.
	Marker string
}

// Limits of what a turn keeps.
const (
	recordsMax = 16
	textMax    = 64 // bytes of a key or value
)

var errEnough = errors.New("enough records")

// appendRecords adds those of a batch at offsets from to last.
func appendRecords(list []Record, b record.Batch, from, last int64) []Record {
	if len(list) == recordsMax {
		return list
	}
	clip := func(p []byte) string { return string(p[:min(len(p), textMax)]) }
	// A batch that cannot be decoded is told by its offsets alone.
	_ = b.Walk(&record.Scratch{}, func(r *record.Record) error {
		if r.Offset > last || len(list) == recordsMax {
			return errEnough
		}
		named := Record{Record: subject.Record{Offset: r.Offset, ProducerID: -1}}
		if b.Transactional() {
			named.ProducerID = b.ProducerID
		}
		if !b.Control() {
			named.Key, named.Value, named.Tombstone = clip(r.Key), clip(r.Value), r.Value == nil
		} else if control, err := record.ParseControlRecord(r); err == nil {
			named.Marker = control.Type.String()
		}
		if r.Offset >= from {
			list = append(list, named)
		}
		return nil
	})
	return list
}

// recordsIn reads offsets from to last of a replica, which may be nil.
func recordsIn(r *broker.Replica, from, last int64) (list []Record) {
	if r == nil {
		return nil
	}
	for i := range r.Log.Segments {
		batches := r.Log.Segments[i].Batches
		first := sort.Search(len(batches),
			func(n int) bool { return batches[n].LastOffset() >= from })
		for _, b := range batches[first:] {
			if b.BaseOffset > last || len(list) == recordsMax {
				return list
			}
			list = appendRecords(list, b, from, last)
		}
	}
	return list
}

func replicaOf(w *world.World, id api.NodeID, tp api.TP) *broker.Replica {
	if !id.IsBroker() || tp.Topic < 0 || id.Cluster() >= len(w.Clusters) || w.Broker(id) == nil {
		return nil
	}
	return w.Broker(id).Replica(tp.Topic, tp.Partition)
}
