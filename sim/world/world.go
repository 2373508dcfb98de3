package world

import (
	"strconv"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/event"
	"highwater/core/key"
	"highwater/core/ledger"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/sim/chronicle"
	"highwater/sim/maintenance"
	"highwater/sim/network"
)

// World is everything at one moment.
type World struct {
	Now  api.Time
	Seed uint64
	// Rand draws whatever the clusters have to draw; clients have their own.
	Rand api.Rand

	Clusters  []Cluster
	Producers []*Producer
	Consumers []Consumer
	Makers    []*MirrorMaker
	Net       network.Net
	// Alarms are when nodes have something to do by themselves, one for each that has, by node.
	Alarms []Alarm

	NextClient api.NodeID

	// Members poll continuously, unlike Consumers. Groups follow their coordinators.
	Members []Member
	Groups  []Group
	Traffic []Traffic
	Link    Link

	observed observed
	notables chronicle.Events
	samples  chronicle.Samples
	shown    shownNumbers

	// owned are the nodes that no clone shares, so that they may be changed in place.
	owned owned
	// lineage stays with this world; a clone starts its own.
	lineage *broker.Lineage
}

// Cluster is one Kafka cluster. Its nodes are changed by their owner only: see World.Edit.
type Cluster struct {
	Config     *metadata.Config
	Controller *controller.Controller
	Brokers    []*broker.Broker
	// Maintenance is the rolling restart or removal in progress.
	Maintenance maintenance.Task
	// Split are the brokers that a network split parts from the others and from the controller.
	Split []api.NodeID
}

// Producer is a producer client and the application that uses it.
type Producer struct {
	ID api.NodeID
	// Cluster is the cluster that it sends to.
	Cluster int
	Client  producer.Client
	// Acked and Failed count the sends that the application has heard of.
	Sent, Acked, Failed int64
	// Sends follows each record, if the producer was made with keep=.
	Sends ledger.Sends

	// kept is what it gives to keys, until it is edited.
	kept key.Kept
}

// Consumer is a consumer that reads one topic.
type Consumer struct {
	ID   api.NodeID
	Name string
	// Cluster is the cluster that it reads from.
	Cluster int
	// Group is its group.id; "" reads from the beginning each time.
	Group string
	// Gone says that it has left its group.
	Gone bool
	// Topic and Part are what it read last, Reading what that showed.
	Topic, Part int32
	Committed   bool // isolation.level=read_committed
	Reading     Reading
}

// Alarm is when a node has something to do by itself. Ties are broken by Seq.
type Alarm struct {
	At   api.Time
	Seq  uint64
	Node api.NodeID
	Kind event.TimerKind
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
