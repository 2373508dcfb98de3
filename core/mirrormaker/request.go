package mirrormaker

import (
	"highwater/core/key"
	"highwater/core/metadata"
)

// Side is the cluster that a request goes to.
type Side uint8

// The two clusters of a flow.
const (
	Source Side = iota
	Target
)

// Request is something to be carried out at a cluster. Its body is one of the types below, and
// Worker.Answer takes what each of them is answered with.
type Request struct {
	ID   int64
	Side Side
	Body Body
}

// Body is what a request or an answer says. It does not change once it is said.
type Body interface{ Mix(k *key.Key) }

// Fetch reads on in partitions. It is answered by Fetched as soon as there is something, or after
// fetch.max.wait.ms with nothing; with AtOnce it does not wait.
type Fetch struct {
	From []Position
	// Marks has one for each position, or none if the consumer has only sought them.
	Marks         []Mark
	Most          int // records; 0: any number
	ReadCommitted bool
	AtOnce        bool
}

// Position is an offset in a partition.
type Position struct {
	Partition
	Offset int64
}

// Mark is what a consumer remembers of the log in which it has come to a position, so that it can
// tell a truncated log from a new one (KIP-320). The zero value says that it has read nothing.
type Mark struct {
	HasRead            bool
	Topic, LeaderEpoch int32
}

// Fetched holds records in the order of each partition, and where to read on. AtEnd says that there
// was nothing more.
type Fetched struct {
	Records []Record
	Next    []Position
	Marks   []Mark
	AtEnd   bool
}

// Produce appends records, in one transaction if TransactionalID is given. It is answered by
// Produced when each of them is in the log, or never will be.
type Produce struct {
	Records         []Record
	TransactionalID string
}

// Produced holds the offset of each record, or NotWritten.
type Produced struct{ Offsets []int64 }

// NotWritten stands for the offset of a record that was refused, aborted or never sent.
const NotWritten = -2

// InitTransactions begins a new life of a transactional producer and fences the one before. It is
// answered without a body.
type InitTransactions struct{ TransactionalID string }

// ListTopics is answered by Topics.
type ListTopics struct{}

// Topics are the topics of a cluster.
type Topics struct{ Topics []Topic }

// Topic is a topic with the settings that it was given.
type Topic struct {
	Name       string
	Partitions int32
	Settings   []metadata.Setting
}

// CreateTopic makes a topic unless there is one of that name. Nobody waits for it.
type CreateTopic struct{ Topic }

// AlterTopic changes the configs of a topic, if there is one of that name. Nobody waits for it.
type AlterTopic struct{ Topic }

// ListGroups is answered by Groups.
type ListGroups struct{}

// Groups are consumer groups with what they have committed.
type Groups struct{ Groups []Group }

// Group is a consumer group.
type Group struct {
	Name      string
	Committed []Position
}

// FetchOffsets asks what a group has committed; it is answered by Group.
type FetchOffsets struct{ Group string }

// CommitOffsets commits offsets for a group that has no members. Nobody waits for it.
type CommitOffsets struct{ Group }

// Mix hands what is said to a key.
func (b *Fetch) Mix(k *key.Key) {
	mixPositions(k, b.From)
	mixMarks(k, b.Marks)
	k.Two(int64(b.Most), key.Flag(b.ReadCommitted)|key.Flag(b.AtOnce)<<1)
}

// Mix hands what is said to a key.
func (b *Fetched) Mix(k *key.Key) {
	mixRecords(k, b.Records)
	mixPositions(k, b.Next)
	mixMarks(k, b.Marks)
	k.Bool(b.AtEnd)
}

// Mix hands what is said to a key.
func (b *Produce) Mix(k *key.Key) {
	mixRecords(k, b.Records)
	k.Text(b.TransactionalID)
}

// Mix hands what is said to a key.
func (b *Produced) Mix(k *key.Key) {
	k.Int(int64(len(b.Offsets)))
	for _, offset := range b.Offsets {
		k.Int(offset)
	}
}

// Mix hands what is said to a key.
func (b *InitTransactions) Mix(k *key.Key) { k.Text(b.TransactionalID) }

// Mix hands what is said to a key.
func (b *ListTopics) Mix(*key.Key) {}

// Mix hands what is said to a key.
func (b *Topics) Mix(k *key.Key) {
	k.Int(int64(len(b.Topics)))
	for i := range b.Topics {
		b.Topics[i].Mix(k)
	}
}

// Mix hands what is said to a key.
func (t *Topic) Mix(k *key.Key) {
	k.Text(t.Name)
	k.Two(int64(t.Partitions), int64(len(t.Settings)))
	for _, s := range t.Settings {
		k.Text(s.Key)
		k.Text(s.Value)
		k.Bool(s.Gone)
	}
}

// Mix hands what is said to a key.
func (b *ListGroups) Mix(*key.Key) {}

// Mix hands what is said to a key.
func (b *Groups) Mix(k *key.Key) {
	k.Int(int64(len(b.Groups)))
	for i := range b.Groups {
		b.Groups[i].Mix(k)
	}
}

// Mix hands what is said to a key.
func (g *Group) Mix(k *key.Key) {
	k.Text(g.Name)
	mixPositions(k, g.Committed)
}

// Mix hands what is said to a key.
func (b *FetchOffsets) Mix(k *key.Key) { k.Text(b.Group) }
