package layout

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"highwater/core/metadata"
	"highwater/sim/line"
)

// Limits of a layout.
const (
	BytesMax      = 32 << 20
	partitionsMax = 200_000
	topicsMax     = 50_000
	brokersMax    = 300
	replicasMax   = line.BrokersMax - 1 // a trial needs one more broker
	kindsMax      = 2000
)

const noLeader = -1

// Layout is where a cluster's replicas are, and which of them are in sync.
type Layout struct {
	// Brokers are sorted by ID.
	Brokers []Broker
	Topics  []Topic
	// Controllers are the voters of the KRaft quorum, if the input names them.
	Controllers []Controller

	evidence evidence
}

// evidence is what the input shows about its own completeness.
type evidence struct {
	// simulated marks the sandbox's cluster, whose controllers are outside its brokers and zones.
	simulated bool
	// topicsMissing is set by a command that selects topics, a count that is not met, or an error.
	topicsMissing bool
	// configsMissing is set by a listing that has no configs, and minISRGiven if the user stated
	// the brokers' min.insync.replicas.
	configsMissing, minISRGiven bool
	// votersKnown means that Controllers are exactly the voters, and healthKnown that those which
	// are down are marked.
	votersKnown, healthKnown bool
	// strayRacks are IDs that were given a rack and match no node.
	strayRacks []int
	// silent are brokers that count as running, although a tool got no response or saw them fenced.
	silent []int
}

// Broker is a broker under its real ID. Rack is empty if it has none.
type Broker struct {
	ID   int
	Rack string
	Down bool
}

// Topic is a topic with the configs that decide what a failure does to it.
type Topic struct {
	Name       string
	Partitions []Partition
	MinISR     int
	Unclean    bool // unclean.leader.election.enable
	// Configs are its other configs, which only the sandbox uses. It does not get the Unmodelled
	// ones, nor those whose values the simulator has Rejected.
	Configs, Unmodelled, Rejected []metadata.Setting
	// Assumed marks a topic that the input lacks, and AssumedMinISR one whose config it lacks.
	Assumed, AssumedMinISR bool
	// Partial marks a topic that may have more partitions than were listed.
	Partial bool
}

// Partition lists brokers by ID.
type Partition struct {
	Number, Leader     int
	Replicas, ISR, ELR []int
	// Joining are the replicas that a reassignment adds, and Observers those of Confluent Platform.
	// Both run outside the ISR.
	Joining, Observers []int
}

// Say looks up a text of assets/texts in the user's language.
type Say = func(key string, args ...any) string

// withoutMarkup drops the backticks of the texts, and keeps those of the user's names.
func withoutMarkup(say Say) Say {
	const kept = "\x00"
	return func(key string, args ...any) string {
		args = slices.Clone(args)
		for i, arg := range args {
			if text, ok := arg.(string); ok {
				args[i] = strings.NewReplacer("`", kept, kept, "\ufffd").Replace(text)
			}
		}
		return strings.NewReplacer("`", "", kept, "`").Replace(say(key, args...))
	}
}

// Error is input that cannot be checked. Line is 0 if no single line is at fault.
type Error struct {
	File string
	Line int
	key  string
	args []any
}

func refuse(key string, args ...any) *Error { return &Error{key: key, args: args} }

func (e *Error) Error() string { return fmt.Sprint("line ", e.Line, ": ", e.key, " ", e.args) }

// Explain puts an error of this package into words.
func Explain(err error, say Say) string {
	e, ok := err.(*Error)
	if !ok {
		return err.Error()
	}
	say = withoutMarkup(say)
	text := say(e.key, e.args...)
	if e.Line > 0 {
		text = say("layout.at-line", "line", e.Line, "cause", text)
	}
	if e.File != "" {
		text = e.File + ": " + text
	}
	return text
}

// ReplicationFactor is that of the topic's smallest partition, since a reassignment adds replicas.
func (t *Topic) ReplicationFactor() int {
	return len(slices.MinFunc(t.Partitions, func(a, b Partition) int {
		return len(a.Replicas) - len(b.Replicas)
	}).Replicas)
}

// coordinated reports whether a coordinator writes the topic, which it does with acks=all.
func (t *Topic) coordinated() bool {
	return t.Name == metadata.ConsumerOffsets || t.Name == metadata.TransactionState ||
		t.Name == "__share_group_state"
}

func (l *Layout) topicIndex(name string) int {
	return slices.IndexFunc(l.Topics, func(t Topic) bool { return t.Name == name })
}

func compareID(b Broker, id int) int { return cmp.Compare(b.ID, id) }

func (l *Layout) broker(id int) *Broker {
	i, _ := slices.BinarySearchFunc(l.Brokers, id, compareID)
	return &l.Brokers[i]
}

func (l *Layout) isBroker(id int) bool {
	_, found := slices.BinarySearchFunc(l.Brokers, id, compareID)
	return found
}

// zones lists the racks of the brokers and the controllers, in order.
func (l *Layout) zones() []string {
	names, _ := l.racks()
	for _, c := range l.Controllers {
		names = append(names, c.Rack)
	}
	slices.Sort(names)
	return without(slices.Compact(names), []string{""})
}

// without returns the items that are not among some others.
func without[T comparable](items, others []T) []T {
	return slices.DeleteFunc(slices.Clone(items), func(item T) bool {
		return slices.Contains(others, item)
	})
}

// brokerIDs lists the brokers that match.
func (l *Layout) brokerIDs(match func(Broker) bool) (ids []int) {
	for _, b := range l.Brokers {
		if match(b) {
			ids = append(ids, b.ID)
		}
	}
	return ids
}

// racks returns the names of the racks in order, and the brokers of each. Brokers without a rack
// are under the empty name.
func (l *Layout) racks() ([]string, map[string][]int) {
	members := map[string][]int{}
	for _, b := range l.Brokers {
		members[b.Rack] = append(members[b.Rack], b.ID)
	}
	return slices.Sorted(maps.Keys(members)), members
}

// givenTopics lists the indexes of the topics that are not assumed. Only they decide the verdict.
func (l *Layout) givenTopics() []int {
	return slices.DeleteFunc(indexes(len(l.Topics)), func(i int) bool {
		return l.Topics[i].Assumed
	})
}

func (l *Layout) anyPartition(match func(Partition) bool) bool {
	return slices.ContainsFunc(l.Topics, func(t Topic) bool {
		return slices.ContainsFunc(t.Partitions, match)
	})
}

// place spreads partitions over the brokers, taking the racks in turn. Every running replica is
// in sync.
func (l *Layout) place(count, factor int) []Partition {
	names, members := l.racks()
	partitions := make([]Partition, count)
	for n := range partitions {
		p := Partition{Number: n, Leader: noLeader}
		for i := 0; len(p.Replicas) < factor; i++ {
			rack, round := members[names[(n+i)%len(names)]], i/len(names)
			if round >= len(rack) {
				continue
			}
			id := rack[(n/len(names)+round)%len(rack)]
			p.Replicas = append(p.Replicas, id)
			if !l.broker(id).Down {
				p.ISR = append(p.ISR, id)
				p.Leader = p.ISR[0]
			}
		}
		partitions[n] = p
	}
	return partitions
}

// assumeInternalTopics adds the internal topics with Kafka's defaults. A layout that has
// __consumer_offsets is taken to list all its internal topics.
func (l *Layout) assumeInternalTopics(brokerMinISR int) {
	if l.topicIndex(metadata.ConsumerOffsets) >= 0 {
		return
	}
	const partitions = 50
	factor := min(3, len(l.Brokers))
	assume := func(name string, minISR int) {
		if l.topicIndex(name) < 0 {
			l.Topics = append(l.Topics, Topic{Name: name, MinISR: minISR, Assumed: true,
				AssumedMinISR: true, Partitions: l.place(partitions, factor)})
		}
	}
	assume(metadata.ConsumerOffsets, brokerMinISR)
	assume(metadata.TransactionState, min(2, factor))
}
