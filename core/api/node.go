package api

import (
	"math"
	"strconv"
)

// NodeID names a broker, a controller or a client in the whole world; 0 is nobody. Brokers of the
// first cluster are 1, 2, 3, as their node.id, and its controller is 100; each further cluster
// counts from its own thousand on. Clients belong to no cluster, a MirrorMaker runs beside one.
type NodeID int32

const (
	// clusterSpan is the room of ids that one cluster has.
	clusterSpan NodeID = 1000
	// controllerID is the node.id of a cluster's controller.
	controllerID NodeID = 100
	// FirstClient is the id of the first client in the world.
	FirstClient NodeID = 101
	// makerID is the id of the first MirrorMaker beside a cluster, makerSpan the room that each has
	// for itself and its clients.
	makerID, makerSpan NodeID = 200, 10
)

// Broker is the broker with a node.id in a cluster, counted from 0.
func Broker(cluster int, id int32) NodeID { return NodeID(cluster)*clusterSpan + NodeID(id) }

// Controller is the controller of a cluster.
func Controller(cluster int) NodeID { return NodeID(cluster)*clusterSpan + controllerID }

// MirrorMaker is the n-th MirrorMaker beside a cluster, both counted from 0.
func MirrorMaker(cluster, n int) NodeID {
	return NodeID(cluster)*clusterSpan + makerID + NodeID(n)*makerSpan
}

// Cluster is the cluster that a broker or a controller belongs to, or beside which a MirrorMaker
// runs.
func (n NodeID) Cluster() int { return int(n / clusterSpan) }

// Local is the node.id in its cluster.
func (n NodeID) Local() int32 { return int32(n % clusterSpan) }

// IsClient tells a producer or a consumer of an application.
func (n NodeID) IsClient() bool { return n >= FirstClient && n < makerID }

// IsController tells the controller of a cluster.
func (n NodeID) IsController() bool { return n%clusterSpan == controllerID }

// IsBroker tells a broker.
func (n NodeID) IsBroker() bool { return n > 0 && n%clusterSpan < controllerID }

// IsMaker tells a MirrorMaker or one of its clients.
func (n NodeID) IsMaker() bool { return n%clusterSpan >= makerID }

// Process is the MirrorMaker that a client of it runs in; any other node runs by itself.
func (n NodeID) Process() NodeID {
	if n.IsMaker() {
		return n - n%makerSpan
	}
	return n
}

// String prints b1 for a broker of the first cluster, 2b1 for one of the second, ctl for a
// controller, mm1 for a MirrorMaker and c101 for a client.
func (n NodeID) String() string {
	if n.IsClient() {
		return "c" + strconv.FormatInt(int64(n), 10)
	}
	in := ""
	if c := n.Cluster(); c > 0 {
		in = strconv.Itoa(c + 1)
	}
	switch {
	case n.IsController():
		return in + "ctl"
	case n.IsMaker():
		return in + "mm" + strconv.Itoa(int((n.Process()%clusterSpan-makerID)/makerSpan)+1)
	}
	return in + "b" + strconv.Itoa(int(n.Local()))
}

// bootstrapFirst is below every node.id.
const bootstrapFirst = math.MinInt32

// Bootstrap is what a client calls a broker of which it knows nothing but the address.
func Bootstrap(id int32) int32 { return bootstrapFirst + id }

// Coordinator is what a consumer calls a broker as its group's coordinator, so that heartbeats have
// a connection on which no fetch waits.
func Coordinator(id int32) int32 { return math.MaxInt32 - id }

// Address is the broker that a client means by a node id, and over which channel it speaks to it.
func Address(node int32) (id int32, c Channel) {
	if node < NoNode {
		return node - bootstrapFirst, BootstrapChannel
	}
	if node > math.MaxInt32/2 {
		return math.MaxInt32 - node, CoordinatorChannel
	}
	return node, ClientChannel
}

// Channel tells the connections between two nodes apart: a broker talks to another over one for
// each thing that it does there.
type Channel uint8

// The channels. Clients have one to each broker.
const (
	ClientChannel Channel = iota
	// BootstrapChannel is a client's to an address of bootstrap.servers, when it does not know yet
	// which broker that is.
	BootstrapChannel
	// FetchChannel is a ReplicaFetcherThread's.
	FetchChannel
	// HeartbeatChannel is BrokerLifecycleManager's, to the controller.
	HeartbeatChannel
	// MetadataChannel is the raft client's, to the controller.
	MetadataChannel
	// PartitionChannel is AlterPartitionManager's, to the controller.
	PartitionChannel
	// VerifyChannel is AddPartitionsToTxnManager's, to the coordinators of transactions.
	VerifyChannel
	// MarkerChannel is TransactionMarkerChannelManager's, to the leaders of partitions.
	MarkerChannel
	// ProducerIDChannel is RPCProducerIdManager's, to the controller.
	ProducerIDChannel
	// CompactionChannel is a leader's to the other replicas, where they agree on compaction.
	CompactionChannel
	// MirrorChannel is MirrorMetadataManager's: to the coordinator of mirrors, to the controller,
	// and to brokers of the source.
	MirrorChannel
	// CoordinatorChannel is a consumer's to its group's coordinator.
	CoordinatorChannel
)

var channelNames = [...]string{"client", "bootstrap", "fetch", "heartbeat", "metadata", "partition",
	"verify", "markers", "producer-ids", "compaction", "mirror", "coordinator"}

// String is the channel's name.
func (c Channel) String() string {
	if int(c) < len(channelNames) {
		return channelNames[c]
	}
	return "channel-" + strconv.Itoa(int(c))
}

// Number tells the node from all others of a world in a small space: whose ids are meant.
func (n NodeID) Number() int {
	switch {
	case n.IsClient():
		return int(n - FirstClient)
	case n.IsMaker():
		return 128 + 32*n.Cluster() + int(n%clusterSpan-makerID)
	}
	return 64 + 16*n.Cluster() + int(n.Local()%16)
}
