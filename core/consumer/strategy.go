package consumer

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

// parseStrategy reads a list of class names, with or without their package, or of protocol names.
// If it fails, it returns the entry that it does not know.
func parseStrategy(text string) (s Strategy, unknown string, ok bool) {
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

// supports reports whether every session has an assignor.
func (g *Group) supports(assignor Strategy) bool {
	for i := range g.Sessions {
		if !slices.Contains(g.Sessions[i].Config.Strategy.assignors(), assignor) {
			return false
		}
	}
	return true
}

// selectAssignor holds the vote: each member votes for the first of its assignors that all have.
func (g *Group) selectAssignor() Strategy {
	var votes [len(classNames)]int
	for i := range g.Sessions {
		list := g.Sessions[i].Config.Strategy.assignors()
		if first := slices.IndexFunc(list, g.supports); first >= 0 {
			votes[list[first]]++
		}
	}
	return slices.MaxFunc(tieOrder[:], func(a, b Strategy) int { return votes[a] - votes[b] })
}

// Assignor returns the name of a classic group's assignor, or "" while it has no members.
func (g *Group) Assignor() string {
	if len(g.Sessions) == 0 {
		return ""
	}
	return protocolNames[g.selectAssignor()]
}

// assignRoundRobin deals a topic's partitions to its subscribers, one at a time.
func assignRoundRobin(sessions []*Session, partitions int) {
	assignRanges(sessions, 0) // orders the members, as both assignors do, and clears their targets
	for partition := range partitions {
		sessions[partition%len(sessions)].Target |= 1 << partition
	}
}
