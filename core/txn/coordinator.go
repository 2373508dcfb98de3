package txn

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf16"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/record"
	"highwater/core/why"
)

// millisecond is the unit of Kafka's own timestamps and timeouts.
const millisecond api.Time = 1000

// Config is the part of a broker's configuration that concerns the coordinator.
type Config struct {
	MaxTimeoutMS      int32 // transaction.max.timeout.ms
	AbortIntervalMS   int64 // transaction.abort.timed.out.transaction.cleanup.interval.ms
	IDExpirationMS    int64 // transactional.id.expiration.ms
	ExpireIntervalMS  int64 // transaction.remove.expired.transaction.cleanup.interval.ms
	LogPartitions     int32 // transaction.state.log.num.partitions
	OffsetsTopic      int32 // index of __consumer_offsets
	OffsetsPartitions int32 // offsets.topic.num.partitions
	// PersistProducerIDs writes the previous and the next producer id to the log (Kafka 4.3).
	PersistProducerIDs bool
}

// retryMarkersMS is how long markers wait that a leader could not take.
const retryMarkersMS = 100

// AppendID names a record that was given out to be written.
type AppendID int64

// FirstMarker is the id of a coordinator's first WriteTxnMarkers request: they are counted apart
// from the other requests of its broker.
const FirstMarker api.RequestID = 1 << 40

// ReplyID is the caller's own name for a request: the answer comes back under it. 0 is nobody.
type ReplyID int64

// Coordinator is the role of one broker: everything it holds and waits for.
type Coordinator struct {
	Config  Config
	Topics  []string // names by index, as the log writes them
	Shards  []Shard  // partitions of __transaction_state led here, ordered
	Leaders []api.Leader

	NextPID, EndPID int64     // producer ids of the block from the controller that are left
	Appends         []pending // records given out, oldest first
	Ends            []ending  // transactions whose markers are not all written, by start
	Out             []sent    // WriteTxnMarkers requests without an answer
	RetryAt         api.Time  // when markers without a willing leader are tried again

	AbortAt, ExpireAt api.Time // when the scheduler looks for timed out and forgotten ids
	NextAppend        AppendID
	NextMarker        api.RequestID
}

// Shard is a partition of __transaction_state and the transactional ids that hash to it.
type Shard struct {
	Partition int32
	Epoch     int32 // coordinator epoch: the leader epoch of the partition
	Loading   bool
	Txns      []Metadata // ordered by id
}

// New is a coordinator that leads nothing yet.
func New(now api.Time, config Config, topics []string) Coordinator {
	return Coordinator{Config: config, Topics: topics, NextAppend: 1, NextMarker: FirstMarker,
		RetryAt:  api.Never,
		AbortAt:  now + api.Time(config.AbortIntervalMS)*millisecond,
		ExpireAt: now + api.Time(config.ExpireIntervalMS)*millisecond}
}

// Effects is everything a call asks of the broker, in order.
type Effects struct {
	Appends []Append
	Markers []Markers
	Answers []Answer
	Notes   []Note
	// WantPIDs asks the controller for a block of producer ids (AllocateProducerIds).
	WantPIDs bool
}

// Append is a record to write to __transaction_state with acks=all; OnAppended tells the outcome.
type Append struct {
	ID        AppendID
	Partition int32
	Epoch     int32 // coordinator epoch: a log with another leader epoch must refuse it
	Key       []byte
	Value     []byte // nil is a tombstone
	Entry     Entry  // what Value says
}

// Batch is the record as it stands in the log: a plain batch without producer id.
func (a *Append) Batch(nowMS int64) record.Batch {
	return record.Build(record.NewSpec(record.None),
		[]record.Record{{Timestamp: nowMS, Key: a.Key, Value: a.Value}})
}

// Markers is a WriteTxnMarkers request to a broker; OnMarkers tells the answer.
type Markers struct {
	ID   api.RequestID
	Node int32
	Body *api.WriteTxnMarkersRequest
}

// Answer goes back to whoever asked.
type Answer struct {
	Reply      ReplyID
	Code       errcode.Code
	ProducerID api.PIDEpoch // of InitProducerId
	Body       api.Body     // nil for InitProducerId
	Why        why.Why
}

// NoteKind says what a note is about.
type NoteKind uint8

// The notes.
const (
	NotePrepared NoteKind = iota // From State to To is being written
	NoteState                    // From State to To holds: the record is in the log
	NoteLoaded                   // the partition A of __transaction_state is loaded; B ids
)

// Note is something that happened inside the coordinator.
type Note struct {
	Kind     NoteKind
	From, To State
	A, B     int64
	Why      why.Why
}

func (e *Effects) note(n Note) { e.Notes = append(e.Notes, n) }

// PartitionFor is TransactionStateManager.partitionFor: abs(hashCode) modulo partitions, with
// the absolute value of the smallest integer being 0 (Utils.abs).
func PartitionFor(transactionalID string, partitions int32) int32 {
	var h int32
	for _, unit := range utf16.Encode([]rune(transactionalID)) {
		h = 31*h + int32(unit)
	}
	switch {
	case h == -1<<31:
		h = 0
	case h < 0:
		h = -h
	}
	return h % partitions
}

// Shard is a partition of __transaction_state that this broker leads.
func (c *Coordinator) Shard(partition int32) *Shard {
	i, ok := slices.BinarySearchFunc(c.Shards, partition, func(s Shard, p int32) int {
		return cmp.Compare(s.Partition, p)
	})
	if !ok {
		return nil
	}
	return &c.Shards[i]
}

// Txn is what is held for a transactional id.
func (c *Coordinator) Txn(id string) *Metadata {
	s := c.Shard(PartitionFor(id, c.Config.LogPartitions))
	if s == nil {
		return nil
	}
	return s.txn(id)
}

func (s *Shard) txn(id string) *Metadata {
	i, ok := s.find(id)
	if !ok {
		return nil
	}
	return &s.Txns[i]
}

func (s *Shard) find(id string) (int, bool) {
	return slices.BinarySearchFunc(s.Txns, id, func(m Metadata, id string) int {
		return strings.Compare(m.ID, id)
	})
}

func (s *Shard) put(m Metadata) *Metadata {
	i, ok := s.find(m.ID)
	if ok {
		s.Txns[i] = m
	} else {
		s.Txns = slices.Insert(s.Txns, i, m)
	}
	return &s.Txns[i]
}

func (s *Shard) drop(id string) {
	if i, ok := s.find(id); ok {
		s.Txns = slices.Delete(s.Txns, i, i+1)
	}
}

// lookup is TransactionStateManager.getTransactionState: the shard of an id, or why there is none.
func (c *Coordinator) lookup(id string) (*Shard, errcode.Code, why.Why) {
	s := c.Shard(PartitionFor(id, c.Config.LogPartitions))
	switch {
	case s == nil:
		return nil, errcode.NotCoordinator, why.TxnNotCoordinator
	case s.Loading:
		return nil, errcode.CoordinatorLoadInProgress, why.TxnLoading
	}
	return s, errcode.None, why.None
}

// GivePIDs gives the block of producer ids that the controller has allocated.
func (c *Coordinator) GivePIDs(first int64, count int32) {
	c.NextPID, c.EndPID = first, first+int64(count)
}

// HasPIDs tells whether there is a producer id left to give.
func (c *Coordinator) HasPIDs() bool { return c.NextPID < c.EndPID }

// pid is ProducerIdManager.generateProducerId.
func (c *Coordinator) pid(e *Effects) (int64, bool) {
	if c.NextPID >= c.EndPID {
		e.WantPIDs = true
		return api.NoProducerID, false
	}
	c.NextPID++
	return c.NextPID - 1, true
}

// Clone is a deep copy: nothing done to one is seen in the other.
func (c *Coordinator) Clone() Coordinator {
	d := *c
	d.Shards = slices.Clone(c.Shards)
	for i := range d.Shards {
		d.Shards[i].Txns = slices.Clone(c.Shards[i].Txns)
	}
	d.Leaders = slices.Clone(c.Leaders)
	d.Appends = slices.Clone(c.Appends)
	d.Ends = slices.Clone(c.Ends)
	for i := range d.Ends {
		d.Ends[i].Todo = slices.Clone(c.Ends[i].Todo)
	}
	d.Out = slices.Clone(c.Out)
	return d
}
