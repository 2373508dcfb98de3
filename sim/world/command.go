package world

import (
	"highwater/core/api"
	"highwater/core/coordinate"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/sim/network"
)

// Verb is what a command does to the world.
type Verb uint8

// Verbs of commands.
const (
	// NoVerb is no command.
	NoVerb Verb = iota
	// MakeCluster makes the brokers. Count, Seed, Version, Span (latency), Compaction, Dropped,
	// Settings.
	MakeCluster
	// MakeTopic makes a topic. Topic, Parts, Factor, Replicas (Factor for each part; none: the
	// controller places them), Settings.
	MakeTopic
	// MakeProducer makes a producer client. Who, Settings.
	MakeProducer
	// Produce sends records and lets time run until all are answered. Who, Topic, Part, Span, and
	// what the records are.
	Produce
	// Send is one call of send after another; what follows happens in time.
	Send
	// Consume reads from the log start, or from where its Group stands, to the end. Who, Topic,
	// Part, Committed, Group, How (auto.offset.reset; earliest if empty).
	Consume
	// CommitOffset commits the position of consumer Who for its group.
	CommitOffset
	// ListOffsets asks for the earliest and the latest offset, and where the tiers of a tiered
	// topic meet. Topic, Part.
	ListOffsets
	// Lookup finds the record at Offset or, if that is -1, the first one not older than Span since
	// the beginning of the world. Topic, Part.
	Lookup
	// Alter changes a topic's settings, or how many partitions it has. Topic, Parts, Settings.
	Alter
	// DeleteTopic deletes a topic. Topic.
	DeleteTopic
	// Configure changes settings of Node, or of all brokers, while they run. Node (0: all),
	// Settings.
	Configure
	// DeleteRecords moves the log start. Topic, Part, Offset (-1: the high watermark).
	DeleteRecords
	// Clean asks the cleaner of Node for a pass at once. Node, Topic, Part.
	Clean
	// StopBroker stops Node in an orderly way, KillBroker at once, StartBroker starts it. Count of
	// KillBroker are the newest batches of each log that had not reached the disk, How says how far
	// the pass has come in which it dies.
	StopBroker
	KillBroker
	StartBroker
	// WipeLog deletes the directory of Topic, Part on Node, which must be down.
	WipeLog
	// PauseBroker takes the processor from Node (SIGSTOP), ResumeBroker gives it back.
	PauseBroker
	ResumeBroker
	// Elect elects the preferred leader of Topic, Part, with How "unclean" any replica that lives,
	// or with "next" the next one that is in sync, Count times.
	Elect
	// Reassign puts the replicas of Topic, Part into the order of Replicas; the first one is the
	// preferred leader.
	Reassign
	// WaitFor lets time pass. Wait, Span.
	WaitFor
	// DropMessage loses message Msg, DelayMessage holds it up for Span. With How, it is the request
	// or the response of attempt Count at call First of producer Who.
	DropMessage
	DelayMessage
	// CutLink parts Node and Peer, HealLink joins them again, StallLink holds a connection up.
	CutLink
	HealLink
	StallLink
	// CloseConn breaks the connection between Node and Peer once.
	CloseConn
	// CrashClient ends producer Who at once; RestartClient gives it a new life with Settings.
	CrashClient
	RestartClient
	// CallTxn is a transactional call of the application of Who: How is init, begin, offsets (those
	// of consumer Peer), commit or abort. Unless Async, time runs until it returns.
	CallTxn
	// Mirror makes a link from cluster Count to cluster On, called Who, or acts on its topics
	// (Topic, with commas): How.
	Mirror
	// AbortTxn ends the open transaction of Topic, Part by an administrator's hand.
	AbortTxn
	// MakeMaker starts MirrorMaker Who from cluster Count to cluster On. Settings.
	MakeMaker
	// CloseClient ends MirrorMaker Who in an orderly way.
	CloseClient
	// ResetOffsets lets Group go on at Offset of Topic, Part.
	ResetOffsets
	// FlushClient sends whatever producer Who holds without lingering.
	FlushClient
	// SetISR takes follower Node out of the ISR, lets it back in or lets it fall behind: How. Topic
	// ("" for all), Part.
	SetISR
	// SetACL denies or allows (How) client Who to write to Topic or to read it.
	SetACL
	// RawBatch hands Node, or else the leader, one batch that is made by hand. Topic, Part, PID,
	// Epoch, Seq, Txn, How, Count or Records.
	RawBatch
	// SetStore makes the object store fail or work, How. Span is the time to its first byte, 0 for
	// what it was, Count how many bytes follow in a second, 0 likewise.
	SetStore
	// MakeMember starts consumer Who in Group, subscribed to Topic. Span (per record), Settings.
	MakeMember
	// ControlPoll makes member Who pause, resume, hang, rewind or skip: How.
	ControlPoll
	// SetTraffic makes producer Who send to Topic, Part every Span, with Count keys, or stop: How.
	SetTraffic
	// AddBroker adds a broker to a running cluster.
	AddBroker
	// Jump advances time by Span in one step.
	Jump
	// Outage kills (How "begin") or starts (How "end") all brokers of cluster On.
	Outage
	// SplitNetwork cuts or heals (How) all links between the sides Who and Peer.
	SplitNetwork
	// AddMirror creates a second cluster that mirrors the first.
	AddMirror
	// DropResponse drops the next Produce response to producer Who, from Node or (0) any broker.
	DropResponse
	// SetZone kills (How "down") or starts (How "up") the brokers of the one rack in Racks.
	SetZone
	// RollingRestart restarts the brokers in turn; each is down for Span. Unless Async, time runs
	// until it ends.
	RollingRestart
	// RemoveBroker moves the replicas off Node, stops it and unregisters it. Async.
	RemoveBroker
	// SpreadReplicas reassigns partitions so that the brokers hold equally many replicas.
	SpreadReplicas
	// ElectPreferred holds a preferred leader election for all partitions.
	ElectPreferred
	// SlowFollower makes fetched records reach Node later by Span.
	SlowFollower
	// SplitCluster cuts the brokers in Replicas off from the other brokers and the controller. With
	// none, it ends the split.
	SplitCluster
	// SetQuorum makes the controller quorum lose (How "down") or regain (How "up") its majority.
	SetQuorum
	// SetProcessing gives member Who, or every member of Group, the time Span per record.
	SetProcessing
	// RestartGroup stops the members of Group, and starts them all with Settings.
	RestartGroup
	// SetBandwidth limits the link between clusters to Count bytes a second. On it, a record stands
	// for Scale records of Size bytes.
	SetBandwidth
	// DropRequest drops the next Produce request of producer Who, to Node or (0) any broker.
	DropRequest
)

// Fill says what a value of a given size is made of.
type Fill uint8

// Fills.
const (
	// FillLetter repeats one letter, which every codec squeezes to almost nothing.
	FillLetter Fill = iota
	// FillJSON is a JSON-like text with a number of the record in it.
	FillJSON
	// FillNoise is drawn by the cluster's seed and does not compress.
	FillNoise
	// FillUniform is a JSON-like text in which only the number of the record varies.
	FillUniform
)

// Command is one thing to do. It is plain data; sim/line parses and prints it.
type Command struct {
	Verb  Verb
	Who   string // a client by name, or one side of a link
	Peer  string // the other side of a link
	Topic string
	Part  int32 // -1: whichever
	// On is the cluster that is meant, counted from 0, where neither a broker nor a client says it.
	On   int
	Node api.NodeID
	// Count is the number of brokers or of records, Parts and Factor the shape of a topic.
	Count         int64
	Parts, Factor int32
	Seed          uint64
	Version       string
	// Compaction is the profile of a cluster, Dropped the rules that it does without.
	Compaction coordinate.Profile
	Dropped    coordinate.Rules
	// Lax are the rules that its mirrors do without.
	Lax    mirror.Rules
	Offset int64
	Msg    int64
	// Span is the length of a wait or a delay, or the time from one record to the next.
	Span api.Span
	Wait WaitKind
	// Records are named one by one, or else generated: Count of them, numbered from First.
	Records []KeyValue
	First   int64
	// Times are the timestamps of Records, in ms since the beginning of the world; without them a
	// record has the time at which it is sent.
	Times []int64
	// Key and Value are patterns: %d and %03d stand for the record's number.
	Key, Value string
	HasKey     bool
	// Size is the length of generated values, -1 if Value is the pattern; Null makes tombstones.
	Size int64
	Fill Fill
	Null bool
	// Committed is isolation.level=read_committed.
	Committed bool
	// HotPercent is the share of background records that have one and the same key.
	HotPercent int64
	// Customers says that background records are the orders of the book's customers.
	Customers bool
	// KeyNames replace the first keys of background records, or are the customers of a Send.
	KeyNames []string
	// Group is a consumer's group.id.
	Group string
	// Replicas are brokers in the order of an assignment.
	Replicas []api.NodeID
	// How says what SetISR and SetACL do: out, in, slow; deny, allow.
	How string
	// PID, Epoch and Seq are what a batch made by hand carries.
	PID   int64
	Epoch int16
	Seq   int32
	// Txn makes it a part of a transaction; with How commit or abort it is a marker.
	Txn      bool
	Settings []metadata.Setting
	// Torn leaves the newest batch of each log half written.
	Torn bool
	// OnePartition and OneReplica say that a new topic's Parts or Factor of 1 was asked for.
	// Otherwise 1 stands for num.partitions or default.replication.factor.
	OnePartition, OneReplica bool
	// Async says that a call is only made, and what follows happens in time.
	Async bool
	// Racks are the values of broker.rack that new brokers get in turn.
	Racks []string
	// Shown are the numbers that new brokers or partitions are shown with, ascending.
	Shown []int
	// Scale is how many real records a simulated one stands for.
	Scale int64
	// PeakEvery is the time from one background record to the next, for the first PeakFor.
	PeakEvery, PeakFor api.Span
	// Thin is the least time between background records in a Jump. Without it they are suspended.
	Thin api.Span
	// Keep is what a new client's application keeps: memory or outbox; results, ids or table.
	// Commit is when a member's application commits a batch: first or after.
	Keep, Commit string
	// API is the kind of a member's message that a drop or a delay waits for.
	API api.RequestKind
}

// FirstMessage and LastMessage stand for the oldest and the newest message on the way.
const (
	FirstMessage = network.First
	LastMessage  = network.Last
)

// KeyValue is a record that a command names. Null says that it is a tombstone, NoKey that its key
// is null.
type KeyValue struct {
	Key, Value  string
	NoKey, Null bool
}

// WaitKind says what ends a wait.
type WaitKind uint8

// Waits.
const (
	// WaitNone means that the world stands still.
	WaitNone WaitKind = iota
	// WaitTime ends at a moment.
	WaitTime
	// WaitQuiet ends when no message of a client is on the way and no client wants to act.
	WaitQuiet
	// WaitChange ends after one step.
	WaitChange
)
