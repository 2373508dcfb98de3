package assignor

import (
	"slices"
	"strings"
)

// Strategy is a classic consumer's list of assignors. Each takes two bits, and the preferred one
// the lowest. Zero stands for Kafka's default list.
type Strategy uint8

// Values of partition.assignment.strategy: the default, and the lists of one assignor.
const (
	RangeThenCooperative Strategy = iota
	Range
	CooperativeSticky
	RoundRobin
)

const (
	assignorBits = 2
	assignorMask = 1<<assignorBits - 1
	defaultList  = Range | CooperativeSticky<<assignorBits
	classPackage = "org.apache.kafka.clients.consumer."
)

// The assignors' Java classes, and their names in the protocol, which librdkafka's setting uses.
var (
	classNames = [...]string{Range: "RangeAssignor", CooperativeSticky: "CooperativeStickyAssignor",
		RoundRobin: "RoundRobinAssignor"}
	protocolNames = [...]string{Range: "range", CooperativeSticky: "cooperative-sticky",
		RoundRobin: "roundrobin"}
)

// tieOrder decides a tied vote. It is the order of the names in the coordinator's hash map.
var tieOrder = [...]Strategy{Range, RoundRobin, CooperativeSticky}

// assignors returns the list in order of preference.
func (s Strategy) assignors() (list []Strategy) {
	if s == RangeThenCooperative {
		s = defaultList
	}
	for ; s != 0; s >>= assignorBits {
		list = append(list, s&assignorMask)
	}
	return list
}

func (s Strategy) String() string {
	var names []string
	for _, assignor := range s.assignors() {
		names = append(names, classNames[assignor])
	}
	return strings.Join(names, ",")
}

// Parse reads a list of class names, with or without their package, or of protocol names.
// If it fails, it returns the entry that it does not know.
func Parse(text string) (s Strategy, unknown string, ok bool) {
	var list []Strategy
	for _, entry := range strings.Split(text, ",") {
		name := strings.TrimPrefix(strings.TrimSpace(entry), classPackage)
		index := max(slices.Index(classNames[:], name), slices.Index(protocolNames[:], name))
		if index <= 0 {
			return 0, name, false
		}
		if assignor := Strategy(index); !slices.Contains(list, assignor) {
			s |= assignor << (assignorBits * len(list))
			list = append(list, assignor)
		}
	}
	if s == defaultList {
		s = RangeThenCooperative
	}
	return s, "", true
}

// Eager reports whether a member revokes all its partitions before it rejoins, which it must if any
// of its assignors is not cooperative.
func (s Strategy) Eager() bool { return s != CooperativeSticky }

// SharesWith reports whether a list has an assignor that all the others have.
func (s Strategy) SharesWith(others []Strategy) bool { return s.firstShared(others) != 0 }

func (s Strategy) firstShared(others []Strategy) Strategy {
	for _, assignor := range s.assignors() {
		lacks := func(other Strategy) bool { return !slices.Contains(other.assignors(), assignor) }
		if !slices.ContainsFunc(others, lacks) {
			return assignor
		}
	}
	return 0
}

// Vote selects a group's assignor: each member votes for the first in its list that all have.
func Vote(lists []Strategy) Strategy {
	var votes [len(classNames)]int
	for _, list := range lists {
		votes[list.firstShared(lists)]++
	}
	return slices.MaxFunc(tieOrder[:], func(a, b Strategy) int { return votes[a] - votes[b] })
}

// ProtocolName is the name of a single assignor in the protocol.
func (s Strategy) ProtocolName() string { return protocolNames[s] }

// assignRoundRobin deals a topic's partitions to its subscribers, one at a time.
func assignRoundRobin(members []*Member, partitions int) {
	assignRanges(members, 0) // orders the members, as both assignors do, and clears their targets
	for partition := range partitions {
		members[partition%len(members)].Target |= 1 << partition
	}
}
