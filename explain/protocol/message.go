package protocol

import (
	"cmp"
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/record"
	"highwater/sim/network"
	"highwater/sim/world"
)

// Origin says whose an API is, so that a reader does not look for it in Kafka in vain.
type Origin string

// The origins.
const (
	Kafka    Origin = "kafka"
	Redpanda Origin = "redpanda" // a model of its coordinated compaction, under the model's names
	KIP1279  Origin = "kip-1279"
	StandIn  Origin = "stand-in" // one message in place of several of Kafka's
)

// Message is all that may be shown of a request or a response.
type Message struct {
	API    string
	Origin Origin
	// StandsFor lists the APIs that a StandIn replaces.
	StandsFor  []string
	Response   bool
	Fields     []Field
	Partitions []Partition
	// Idle says that the message only repeats what its receiver knows. It may still have an
	// effect: a repeated Fetch can let a follower join the ISR.
	Idle bool
}

// Partition is the part of a message about one partition.
type Partition struct {
	api.TP
	Fields []Field
	// Batches are shared with the world, and must not be changed. In a Produce request they have no
	// offsets yet.
	Batches []record.Batch
	// Idle says that Kafka's fetch session would leave this partition out.
	Idle bool
}

// Field is a name and a printed value, neither of which is translated. An error code has its name
// as its value, and is absent if there is no error.
type Field struct {
	Name, Value string
	// Deciding marks the few fields that explain what the receiver does.
	Deciding bool
}

// unlikeKafka lists the kinds whose name or origin is not simply Kafka's.
var unlikeKafka = map[api.RequestKind]Message{
	api.FetchMetadataLog:         {API: "Fetch"},
	api.CollectCleanOffsets:      {Origin: Redpanda},
	api.AnnounceRemovableOffsets: {Origin: Redpanda},
	api.ReadMirrorStates:         {Origin: KIP1279},
	api.WriteMirrorStates:        {Origin: KIP1279},
	api.DescribeClusterMirrors:   {Origin: KIP1279},
	api.BumpLeaderEpochs:         {Origin: KIP1279},

	api.OffsetFetch:     {Origin: StandIn, StandsFor: []string{"ListGroups", "OffsetFetch"}},
	api.DescribeConfigs: {Origin: StandIn, StandsFor: []string{"Metadata", "DescribeConfigs"}},
	api.IncrementalAlterConfigs: {Origin: StandIn,
		StandsFor: []string{"CreateTopics", "CreatePartitions", "IncrementalAlterConfigs"}},
}

// Describe reads a message. Idle is right only if w is the world just before its delivery; for
// the rest, any world that has its nodes and partitions will do.
func Describe(w *world.World, m *network.Message) Message {
	kind := m.Request.Kind
	d := describer{Message: unlikeKafka[kind], w: w, m: m}
	if m.OfConsumer() { // it sends only what Kafka's client does
		d.Message = Message{}
	}
	d.API, d.Origin, d.Response = cmp.Or(d.API, kind.String()), cmp.Or(d.Origin, Kafka), m.Answer
	if m.Answer {
		d.response(m.Response)
	} else {
		d.request(m.Request)
	}
	d.Idle = d.idle()
	return d.Message
}

// describer is a Message that is being filled in.
type describer struct {
	Message
	w *world.World
	m *network.Message
}

func (d *describer) add(fields ...Field) { d.Fields = append(d.Fields, present(fields)...) }

// partition adds a partition. The result is valid until the next one is added.
func (d *describer) partition(tp api.TP, fields ...Field) *Partition {
	d.Partitions = append(d.Partitions, Partition{TP: tp, Fields: present(fields)})
	return &d.Partitions[len(d.Partitions)-1]
}

// present drops the absent fields.
func present(fields []Field) (kept []Field) {
	for _, f := range fields {
		if f.Name != "" {
			kept = append(kept, f)
		}
	}
	return kept
}

func field(name string, value any) Field { return Field{Name: name, Value: fmt.Sprint(value)} }

func deciding(name string, value any) Field { return field(name, value).decidesIf(true) }

func failure(code errcode.Code) Field {
	return deciding("errorCode", code).onlyIf(code != errcode.None)
}

func (f Field) decidesIf(decides bool) Field {
	f.Deciding = decides
	return f
}

func (f Field) onlyIf(present bool) Field {
	if !present {
		return Field{}
	}
	return f
}

// nodeID is the node.id that the reader knows a broker by, or -1 for none.
func (d *describer) nodeID(id api.NodeID) int {
	if id <= 0 {
		return int(api.NoNode)
	}
	return d.w.BrokerNumber(id)
}

// localID is nodeID for a broker that a response names by its number in the sender's cluster.
func (d *describer) localID(id int32) int {
	if id <= 0 {
		return int(api.NoNode)
	}
	return d.nodeID(api.Broker(d.m.From.Cluster(), id))
}

// members prints an ISR as 1,2 or, with broker epochs, as 1:7,2:9.
func (d *describer) members(isr []api.NodeID, epochs []int64) string {
	list := make([]string, len(isr))
	for i, id := range isr {
		list[i] = fmt.Sprint(d.nodeID(id))
		if i < len(epochs) {
			list[i] += fmt.Sprint(":", epochs[i])
		}
	}
	return strings.Join(list, ",")
}
