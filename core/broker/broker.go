package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/key"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/tier"
	"highwater/core/txn"
)

// Broker is one broker with its log directory.
type Broker struct {
	ID     api.NodeID
	Config *metadata.Config
	// Rack is broker.rack, "" if it has none.
	Rack string
	// FetchDelay is how late the records arrive that it fetches as a follower.
	FetchDelay api.Span
	// Removed says that it has been stopped and unregistered for good.
	Removed bool
	// Up says that its process runs; Paused that it runs and does not get the processor. Clean
	// says, while it is down, that it stopped in an orderly way.
	Up, Paused, Clean bool
	// Image is what the broker has been told of the cluster; it survives a restart.
	Image *metadata.Image
	Life  Life
	// News is the fetch of __cluster_metadata, Alter the AlterPartition that is under way.
	News, Alter Call
	// Replicas are in the order of their creation. A replica is changed only by its owner.
	Replicas []*Replica
	Fetchers []Fetcher
	// Txn is the transaction coordinator; nil until the broker is asked for one or leads a
	// partition of __transaction_state. Verifies wait for what a coordinator says.
	Txn      *txn.Coordinator
	Verifies []Verifying
	// GroupShards make it the coordinator of some groups. deferred never changes in place.
	GroupShards []GroupShard
	deferred    []deferred
	// Allocate is the AllocateProducerIds that is under way.
	Allocate Call
	// HasProducerIDs says that it has got a block of them in this life.
	HasProducerIDs bool
	// Produces and Fetches wait in purgatory.
	Produces []DelayedProduce
	Fetches  []DelayedFetch
	// Deleted are logs of partitions that are not here any more, until they leave the disk.
	Deleted []Directory
	// Quota is what the copies of other clusters' partitions may still fetch.
	Quota mirror.Quota
	Tasks Tasks
	// Store is the object store of tiered storage as the broker knows it, nil if there is none.
	Store *tier.Store
	// NextRequest numbers its own requests.
	NextRequest api.RequestID

	ownsTxn bool // no clone holds the coordinator
	lineage *Lineage
	// Kept is what it gives to keys; who changes the broker forgets it.
	Kept key.Kept
}

// Role is what a broker is to a partition.
type Role uint8

// The roles. A broker that has not heard who leads has none.
const (
	NoRole Role = iota
	Leader
	Follower
)

// Replica is one partition on one broker.
type Replica struct {
	Topic, Part int32
	Log         *log.Log
	// Uncleanable says that a pass failed; the cleaner leaves it alone until a restart.
	Uncleanable bool
	Role        Role
	// Leader, LeaderEpoch and PartitionEpoch are what the broker was told last.
	Leader         api.NodeID
	LeaderEpoch    int32
	PartitionEpoch int32

	// EpochStart is where the log ended when this leader's epoch began. ISR is the set that the
	// controller knows; Books is what the leader keeps of the other replicas, in the order of the
	// assignment; Proposed is a change of the ISR that the controller has not decided yet.
	EpochStart int64
	ISR        []api.NodeID
	Books      []Book
	Proposed   Proposal

	// Away says that a follower does not fetch, because somebody asked for it. Failed says that its
	// leader fenced it or its log could not be appended to; it waits for a new leader epoch.
	// DelayedTo is when it may fetch again after an error.
	Away, Failed bool
	DelayedTo    api.Time
	// Truncating says that it has to ask an old leader where their histories part.
	Truncating bool
	// Moved says that its leader has what it asked for in the object store only. Copying is what a
	// leader copies there.
	Moved   bool
	Copying Copying

	// Coordinator is its part in what the replicas agree on before evidence may go; nil when every
	// cleaner decides alone.
	Coordinator *coordinate.Coordinator

	// Mirror is what the leader of a copy of another cluster's partition keeps of that.
	Mirror *mirror.Partition

	staleStart staleStart
	owner      *Broker
	ownsTheLog bool
	// lineage is the history that may append to the log in place.
	lineage *Lineage
	// logSum is the key of the log as it was at a moment, kept for the worlds that share it; its
	// moment is 0 when there is none.
	logSum logSum
}

// TP names the partition.
func (r *Replica) TP() api.TP { return api.TP{Topic: r.Topic, Partition: r.Part} }

// Book is what a leader knows of a follower, from its fetches (Replica, ReplicaState).
type Book struct {
	ID api.NodeID
	// LEO is the follower's end, -1 before its first fetch of this epoch; Start its log start.
	LEO, Start int64
	// FetchedAt is its last fetch, when the leader's log ended at FetchedEnd; CaughtUpAt is when it
	// last had everything.
	FetchedAt  api.Time
	FetchedEnd int64
	CaughtUpAt api.Time
	// Epoch is the broker epoch that it fetches with.
	Epoch int64
	// SentHW and SentStart are what it was told last.
	SentHW, SentStart int64
	SentLimits        coordinate.Limits
	// Barred says that somebody has put it out of the ISR: it stays out until somebody lets it in.
	Barred bool
}

// CaughtUp tells whether a follower counts as in sync (Replica.isCaughtUp).
func (f *Book) CaughtUp(leaderEnd int64, now api.Time, lagMS int64) bool {
	return f.LEO == leaderEnd || (now-f.CaughtUpAt).MS() <= lagMS
}

// Call is a request of which one at a time is under way.
type Call struct {
	// ID is the request that is out; 0 if none is. Deadline is when it is given up.
	ID       api.RequestID
	Deadline api.Time
	// RetryAt is when it may be tried again after a failure.
	RetryAt api.Time
}

// Out tells whether the request is under way.
func (c *Call) Out() bool { return c.ID != 0 }

// New is a broker that has never run.
func New(id api.NodeID, c *metadata.Config) Broker {
	return Broker{ID: id, Config: c, Image: &metadata.Image{}, NextRequest: 1,
		Life: Life{Epoch: -1, NextAt: api.Never}, Tasks: idleTasks()}
}

// Clone is a copy; replicas are shared until either side changes one.
func (b *Broker) Clone() *Broker {
	c := *b
	c.ownsTxn, c.lineage = false, nil
	c.Verifies = slices.Clone(b.Verifies)
	c.GroupShards = slices.Clone(b.GroupShards)
	c.Replicas = slices.Clone(b.Replicas)
	c.Fetchers = slices.Clone(b.Fetchers)
	c.Produces = slices.Clone(b.Produces)
	for i := range c.Produces {
		c.Produces[i].Needs = slices.Clone(c.Produces[i].Needs)
	}
	c.Fetches = slices.Clone(b.Fetches)
	c.Deleted = slices.Clone(b.Deleted)
	return &c
}

// Lineage identifies a history that does not branch: each version of a broker replaces the last.
type Lineage struct{ _ byte }

// CloneIn is Clone for the next version in a lineage, which copies a log's batches only once.
func (b *Broker) CloneIn(lineage *Lineage) *Broker {
	c := b.Clone()
	c.lineage = lineage
	return c
}

// Replica finds a partition, to be read only.
func (b *Broker) Replica(topic, part int32) *Replica {
	for _, r := range b.Replicas {
		if r.Topic == topic && r.Part == part {
			return r
		}
	}
	return nil
}

// Own returns replica i so that it may be changed.
func (b *Broker) Own(i int) *Replica {
	r := b.Replicas[i]
	if r.owner == b {
		return r
	}
	c := *r
	c.owner, c.ownsTheLog = b, false
	c.Books = slices.Clone(r.Books)
	if r.Coordinator != nil {
		own := r.Coordinator.Clone()
		c.Coordinator = &own
	}
	if r.Mirror != nil {
		own := *r.Mirror
		c.Mirror = &own
	}
	b.Replicas[i] = &c
	return &c
}

// own finds a partition so that it may be changed; nil if the broker does not have it.
func (b *Broker) own(tp api.TP) *Replica {
	for i, r := range b.Replicas {
		if r.Topic == tp.Topic && r.Part == tp.Partition {
			return b.Own(i)
		}
	}
	return nil
}

// log returns the replica's log so that it may be changed.
func (r *Replica) log() *log.Log {
	r.logSum = logSum{}
	switch {
	case r.ownsTheLog:
	case r.lineage != nil && r.lineage == r.owner.lineage:
		r.Log = r.Log.Successor()
	default:
		r.Log, r.lineage = r.Log.Clone(), r.owner.lineage
	}
	r.ownsTheLog = true
	return r.Log
}

// book finds what a leader knows of a follower.
func (r *Replica) book(id api.NodeID) *Book {
	for i := range r.Books {
		if r.Books[i].ID == id {
			return &r.Books[i]
		}
	}
	return nil
}

// Leads tells whether the broker leads a partition, as far as it knows.
func (b *Broker) Leads(tp api.TP) bool {
	r := b.Replica(tp.Topic, tp.Partition)
	return b.Up && r != nil && r.Role == Leader
}

// config is the topic's configuration as the broker knows it.
func (r *Replica) config() *log.Config { return r.Log.Config }

func (b *Broker) request() api.RequestID {
	b.NextRequest++
	return b.NextRequest - 1
}

func (b *Broker) after(now api.Time, ms int64) api.Time {
	return now.Add(api.Span(ms) * api.Millisecond)
}
