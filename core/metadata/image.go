package metadata

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/key"
	"highwater/core/log"
	"highwater/core/mirror"
)

// Image is what the records up to an offset say (MetadataImage).
type Image struct {
	api.IsBody
	// Offset is the last record that is in it; each change is one record.
	Offset int64
	// Controller is the node that decides.
	Controller api.NodeID
	// Brokers are the registrations, by id.
	Brokers []Registration
	Topics  []Topic
	// Overrides are what brokers were told while they ran: everybody, then by id.
	Overrides []Overrides
	// Mirrors are the links over which topics of other clusters are copied.
	Mirrors []Mirror
	// before is the image that the last record was written to; the images of a world, one after the
	// other, are the log of __cluster_metadata. It is how the content came about, not a part of it.
	before *Image
	// sum is the key of all that.
	sum key.Sum
}

// Registration is a broker as the controller knows it (BrokerRegistration).
type Registration struct {
	ID api.NodeID
	// Epoch is the broker epoch: the offset that was the next one when it registered.
	Epoch int64
	// Fenced says that it may not lead nor be in an ISR; a broker is until it has caught up.
	Fenced bool
	// ShuttingDown says that it is in controlled shutdown.
	ShuttingDown bool
	// Rack is its broker.rack, "" if it has none.
	Rack string
}

// Active tells whether the broker may lead and be in an ISR.
func (r *Registration) Active() bool { return r != nil && !r.Fenced && !r.ShuttingDown }

// Setting is a configuration by Kafka's name. Gone says that it was taken back (a ConfigRecord
// without a value).
type Setting struct {
	Key, Value string
	Gone       bool
}

// InForce are the settings of a list that hold: the last of each name, unless it was taken back.
func InForce(list []Setting) []Setting {
	var out []Setting
	for _, s := range list {
		i := slices.IndexFunc(out, func(x Setting) bool { return x.Key == s.Key })
		switch {
		case s.Gone && i >= 0:
			out = slices.Delete(out, i, i+1)
		case s.Gone:
		case i >= 0:
			out[i] = s
		default:
			out = append(out, s)
		}
	}
	return out
}

// TakeBack looks whether what a change takes back was given: kafka-configs refuses it otherwise.
func TakeBack(given, change []Setting) error {
	given = InForce(given)
	var names []string
	for _, s := range change {
		if s.Gone && !slices.ContainsFunc(given, func(x Setting) bool { return x.Key == s.Key }) {
			names = append(names, s.Key)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return &RefusedError{Code: errcode.InvalidConfig,
		Text: "Invalid config(s): " + strings.Join(names, ",")}
}

// Topic is a topic with its settings and partitions.
type Topic struct {
	Name string
	// Config is what its logs work with, Settings what it was given itself, in order.
	Config   *log.Config
	Settings []Setting
	Parts    []Partition
	// Plan has the assignments that the partitions take in turn, if some of them do not exist yet.
	Plan [][]api.NodeID
	// Denied are producers that may not write to the topic, and consumers that may not read it.
	Denied []api.NodeID
	// Mirror is the link over which the topic is copied from another cluster, Desired what an
	// operator wants of that. It keeps its name when the copy has been stopped.
	Mirror  string
	Desired mirror.Desired
	// Jitter is what each replica draws its roll jitter from, by partition and place in the
	// assignment. A broker would draw its own.
	Jitter [][]uint64
	// Gone says that the topic was deleted here. Another one of its name gets another number, as
	// Kafka gives it another id.
	Gone bool
}

// Partition is PartitionRegistration.
type Partition struct {
	// Replicas are the assignment, during a reassignment with those that leave. Adding and
	// Removing are those that come and go; after a replaced reassignment they may stand anywhere.
	Replicas, Adding, Removing []api.NodeID
	// Stays number the replicas' stays in the partition, in the order of Replicas; none: all have
	// been there from the beginning. Kafka keeps no such number.
	Stays []api.ReplicaEpoch

	ISR []api.NodeID
	// ELR are eligible leader replicas: out of the ISR, but sure to have every acknowledged record
	// (KIP-966). LastELR is the last leader, kept while the ISR is empty.
	ELR, LastELR []api.NodeID
	Leader       api.NodeID // 0 when there is none
	LeaderEpoch  int32
	// Epoch is the partition epoch: it counts every change.
	Epoch int32
	// Recovering says that the leader was elected uncleanly and the ISR has not changed since.
	Recovering bool
}

// InISR tells whether a broker is in the ISR.
func (p *Partition) InISR(id api.NodeID) bool { return slices.Contains(p.ISR, id) }

// Stay tells one stay of a replica in the partition from another: a broker that was removed and
// added again is another replica.
func (p *Partition) Stay(id api.NodeID) api.ReplicaEpoch {
	if i := slices.Index(p.Replicas, id); i >= 0 && i < len(p.Stays) {
		return p.Stays[i]
	}
	return 0
}

// stay numbers the stays of replicas that are new, and leaves those of the others.
func (p *Partition) stay(old *Partition) {
	if slices.Equal(p.Replicas, old.Replicas) {
		p.Stays = old.Stays
		return
	}
	p.Stays = make([]api.ReplicaEpoch, len(p.Replicas))
	for i, id := range p.Replicas {
		if p.Stays[i] = old.Stay(id); !slices.Contains(old.Replicas, id) {
			p.Stays[i] = api.ReplicaEpoch(p.Epoch)
		}
	}
}

// MinISR is min.insync.replicas, which since Kafka 3.7 never asks for more replicas than there are
// (KAFKA-15583, Partition.effectiveMinIsr). Those that are being added count too.
func (p *Partition) MinISR(c *log.Config) int {
	if c.Rules.OldMinISR {
		return int(c.MinInSyncReplicas)
	}
	return int(min(c.MinInSyncReplicas, int64(len(p.Replicas))))
}

// Broker finds a registration, nil if there is none.
func (m *Image) Broker(id api.NodeID) *Registration {
	for i := range m.Brokers {
		if m.Brokers[i].ID == id {
			return &m.Brokers[i]
		}
	}
	return nil
}

// TransactionState is the topic in which transaction coordinators keep their state.
const TransactionState = "__transaction_state"

// ConsumerOffsets is the topic in which group coordinators keep committed offsets.
const ConsumerOffsets = "__consumer_offsets"

// Internal tells a topic that brokers or MirrorMaker write to for themselves.
func (t *Topic) Internal() bool { return IsInternal(t.Name) }

// IsInternal is Topic.Internal for a name.
func IsInternal(name string) bool {
	return strings.HasPrefix(name, "__") || strings.HasSuffix(name, ".internal")
}

// TopicIndex finds a topic by name, -1 if there is none.
func (m *Image) TopicIndex(name string) int32 {
	for i := range m.Topics {
		if t := &m.Topics[i]; t.Name == name && t.Exists() {
			return int32(i)
		}
	}
	return -1
}

// Exists tells a topic from the place of one that only another cluster has: a number stands for the
// same topic in all clusters.
func (t *Topic) Exists() bool { return len(t.Parts) > 0 }

// Place is the number of a topic in the world: its own if any cluster has one of that name, else
// the next one. That of a topic which was deleted here is not given again.
func (m *Image) Place(name string) int32 {
	for i := len(m.Topics) - 1; i >= 0; i-- {
		if t := &m.Topics[i]; t.Name == name && !t.Gone {
			return int32(i)
		}
	}
	return int32(len(m.Topics))
}

// WithPlaces returns the image with a place for each topic that other clusters have. No record says
// that: it is how the topics of the world are numbered.
func (m *Image) WithPlaces(topics []Topic) *Image {
	if len(topics) <= len(m.Topics) {
		return m
	}
	next := *m
	next.Topics = slices.Clone(m.Topics)
	for i := range topics[len(m.Topics):] {
		t := &topics[len(m.Topics)+i]
		next.Topics = append(next.Topics, Topic{Name: t.Name, Config: t.Config})
	}
	return next.sealed()
}

// Partition finds a partition, nil if there is none.
func (m *Image) Partition(tp api.TP) *Partition {
	if tp.Topic < 0 || int(tp.Topic) >= len(m.Topics) || tp.Partition < 0 ||
		int(tp.Partition) >= len(m.Topics[tp.Topic].Parts) ||
		len(m.Topics[tp.Topic].Parts[tp.Partition].Replicas) == 0 {
		return nil
	}
	return &m.Topics[tp.Topic].Parts[tp.Partition]
}

// Before is the image before the last record; nil for one that was not made by a record.
func (m *Image) Before() *Image { return m.before }

// following is a copy for the next record to change.
func (m *Image) following() Image {
	next := *m
	next.Offset++
	next.before = m
	return next
}

// WithBroker returns the image after a record about a broker.
func (m *Image) WithBroker(r Registration) *Image {
	next := m.following()
	if i := slices.IndexFunc(m.Brokers, func(b Registration) bool { return b.ID == r.ID }); i >= 0 {
		next.Brokers = slices.Clone(m.Brokers)
		next.Brokers[i] = r
		return next.sealed()
	}
	i, _ := slices.BinarySearchFunc(m.Brokers, r.ID, func(b Registration, id api.NodeID) int {
		return int(b.ID) - int(id)
	})
	next.Brokers = slices.Insert(slices.Clip(slices.Clone(m.Brokers)), i, r)
	return next.sealed()
}

// WithoutBroker returns the image after an UnregisterBrokerRecord.
func (m *Image) WithoutBroker(id api.NodeID) *Image {
	next := m.following()
	next.Brokers = slices.DeleteFunc(slices.Clone(m.Brokers),
		func(r Registration) bool { return r.ID == id })
	return next.sealed()
}

// WithPartition returns the image after a record about a partition (PartitionRegistration.merge):
// the partition epoch goes up by one, and so does the leader epoch if the record names the leader.
func (m *Image) WithPartition(tp api.TP, p Partition, namesLeader bool) *Image {
	next := m.following()
	next.Topics = slices.Clone(m.Topics)
	t := &next.Topics[tp.Topic]
	t.Parts = slices.Clone(t.Parts)
	p.Epoch++
	if namesLeader {
		p.LeaderEpoch++
	}
	p.stay(&t.Parts[tp.Partition])
	t.Parts[tp.Partition] = p
	return next.sealed()
}

// WithTopic returns the image with a topic more, or with a topic as it is now.
func (m *Image) WithTopic(index int32, t Topic) *Image {
	next := m.following()
	next.Topics = slices.Clone(m.Topics)
	if int(index) == len(next.Topics) {
		next.Topics = append(next.Topics, t)
	} else {
		if ownMinISR(t.Settings) != ownMinISR(m.Topics[index].Settings) {
			t.clearELR()
		}
		next.Topics[index] = t
	}
	return next.sealed()
}

// WithoutTopic returns the image after a topic was deleted (RemoveTopicRecord).
func (m *Image) WithoutTopic(index int32) *Image {
	was := &m.Topics[index]
	return m.WithTopic(index, Topic{Name: was.Name, Config: was.Config, Gone: true})
}

// DeletedSince lists the topics that were deleted since an image, by name.
func (m *Image) DeletedSince(was *Image) (names []string) {
	for i := range was.Topics {
		if was.Topics[i].Exists() && m.Topics[i].Gone {
			names = append(names, was.Topics[i].Name)
		}
	}
	return names
}

// Without returns a set without a broker. It never changes the set that it is given.
func Without(ids []api.NodeID, id api.NodeID) []api.NodeID {
	return slices.DeleteFunc(slices.Clone(ids), func(x api.NodeID) bool { return x == id })
}

// Current follows a topic's name to one that was created again, or is this cluster's own.
func (m *Image) Current(topic int32) int32 {
	if t := &m.Topics[topic]; !t.Exists() && m.TopicIndex(t.Name) >= 0 {
		return m.TopicIndex(t.Name)
	}
	return topic
}
