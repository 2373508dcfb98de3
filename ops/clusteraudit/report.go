package clusteraudit

import (
	"fmt"
	"slices"

	"highwater/ops/compare"
)

// Status is the verdict on a partition.
type Status string

// The verdicts.
const (
	Consistent Status = "consistent"
	Diverged   Status = "diverged"
	NotChecked Status = "not-checked"
)

// Report holds the plan of an audit and, after Run, its results.
type Report struct {
	Partitions []*Partition
	Exposure   []Exposure
	// EstimatedBytes is the size of the replicas to read, or -1 if it is unknown.
	EstimatedBytes int64
	Warnings       []string
	// Unmatched lists the patterns that select no topic.
	Unmatched []string
}

// Count returns the number of partitions with a status.
func (r *Report) Count(status Status) (n int) {
	for _, p := range r.Partitions {
		if p.Status == status {
			n++
		}
	}
	return n
}

// Exposure is a compacted partition with replicas that may be missing tombstones or markers now.
type Exposure struct {
	Topic             string  `json:"topic"`
	Partition         int32   `json:"partition"`
	Offline           []int32 `json:"offline"`
	OutOfSync         []int32 `json:"outOfSync"`
	DeleteRetentionMs int64   `json:"deleteRetentionMs"`
}

// Partition is the result for one partition.
type Partition struct {
	Topic string
	Index int32
	// Internal says that only brokers can write to the topic.
	Internal bool
	Status   Status
	Leader   int32
	Replicas []int32
	// From and To bound the offsets that were read from all compared replicas; To is exclusive.
	From, To int64
	Scans    int
	Findings []Finding
	// Truncated says that there were more differences than Options.Limit.
	Truncated bool
	Problems  []*Problem
	Notes     []string
	Saved     []string
	// Agreeing lists the replicas that were compared in full, if they have no difference.
	Agreeing []int32

	config   topicConfig
	assigned assignment
	// starts holds the log start offset of each compared replica.
	starts map[int32]int64
}

// Name is the name of the partition's directory.
func (p *Partition) Name() string { return fmt.Sprintf("%s-%d", p.Topic, p.Index) }

// ExposureUnknown reports that the topic's settings or partitions could not be read.
func (p *Partition) ExposureUnknown() bool { return p.config.err != nil }

// Finding is one divergence.
type Finding struct {
	Kind compare.Kind
	// Broker holds the suspected replica. It is inferred from the records, never by a vote.
	Broker           int32
	Offset, Producer int64
	Key              []byte
	// Ambiguous says that the suspected replica may be the correct one. Alternatives then holds
	// the fault of each broker that disagrees with it.
	Ambiguous    bool
	Alternatives map[int32]compare.Kind
	// Returns is what a read_committed consumer gets, by broker.
	Returns map[int32]compare.Reading
	// Unconfirmed says that a batch that could not be read may explain the difference.
	Unconfirmed bool
	// Overwritten says that Returns describes the record at Offset, and not the key's latest.
	Overwritten bool
	// WrongIndex says that the broker's aborted list contradicts its own marker.
	WrongIndex bool

	// disagreeing lists the pairs of brokers that show the difference.
	disagreeing [][2]int32
}

type findingID struct {
	kind   compare.Kind
	broker int32
	offset int64
}

func (f *Finding) id() findingID { return findingID{f.Kind, f.Broker, f.Offset} }

// LeaderSuspected reports whether rebuilding a replica now could spread the divergence.
func (p *Partition) LeaderSuspected() bool {
	return slices.ContainsFunc(p.Findings, func(f Finding) bool { return f.Broker == p.Leader })
}

// Rebuild returns the brokers whose replicas may be rebuilt from any other replica. There are none
// unless every replica was compared in full, no finding is ambiguous, some replica has none, and
// no such replica starts later than one that it would replace.
func (p *Partition) Rebuild() []int32 {
	var brokers []int32
	for _, f := range p.Findings {
		if f.Ambiguous {
			return nil
		}
		brokers = append(brokers, f.Broker)
	}
	slices.Sort(brokers)
	brokers = slices.Compact(brokers)
	if p.Truncated || len(p.Problems) > 0 || len(brokers) == len(p.Replicas) {
		return nil
	}
	for source, start := range p.starts {
		startsEarlier := func(broker int32) bool { return p.starts[broker] < start }
		if !slices.Contains(brokers, source) && slices.ContainsFunc(brokers, startsEarlier) {
			return nil
		}
	}
	return brokers
}
