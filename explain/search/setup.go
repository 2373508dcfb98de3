package search

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/coordinate"
	"highwater/core/mirror"
	"highwater/sim/check"
)

// Setup is a small world in which something may happen: the lines that make a cluster, a topic and
// clients. They cost a schedule nothing.
type Setup []string

// SetupFor is a set-up in which invariants have a chance to break: three replicas, and a producer
// that writes one key, with transactions if one of them is about that.
func SetupFor(invariants ...string) Setup {
	if slices.Contains(invariants, check.SameCopy) {
		return slices.Clone(mirroredTable)
	}
	if slices.ContainsFunc(invariants, ofCopies) {
		return slices.Clone(mirrored)
	}
	s := Setup{"cluster brokers=3"}
	compacted, transactions := false, false
	for _, name := range invariants {
		switch name {
		case check.SameLSO, check.AbortedStays, check.CommittedStays, check.MarkerStays:
			compacted, transactions = true, true
		case check.SameTable, check.NewestSurvives, check.NothingBelowTombstone,
			check.OnlyRemoves:
			compacted = true
		}
	}
	if !compacted {
		return append(s, "topic t replicas=3 min.insync.replicas=2", "producer app")
	}
	s = append(s, "topic t replicas=3 cleanup.policy=compact segment.ms=600000 "+
		"min.cleanable.dirty.ratio=0.01", "producer app")
	if transactions {
		s = append(s, "producer bank transactional.id=bank", "txn bank init")
	}
	return s
}

// small lets more worlds be equal: messages take whole milliseconds, producers do not linger, and
// nothing is drawn by chance.
func (s Setup) small() Setup {
	s = s.each("cluster", "latency=1ms")
	s = s.each("producer", "linger.ms=0")
	return s.each("producer", "highwater.jitter=false")
}

// each adds an argument to the lines with a verb, unless they have it.
func (s Setup) each(verb, arg string) Setup {
	s = slices.Clone(s)
	name, _, _ := strings.Cut(arg, "=")
	for i, line := range s {
		if strings.HasPrefix(line, verb+" ") && !strings.Contains(line, " "+name+"=") {
			s[i] += " " + arg
		}
	}
	return s
}

// Coordinated lets the replicas agree before a cleaner removes evidence.
func (s Setup) Coordinated() Setup {
	s = slices.Clone(s)
	for i := range s {
		s[i] = strings.Replace(s[i], " compaction=kafka", "", 1)
	}
	return s.each("cluster", "compaction=coordinated")
}

// Rules of Kafka that can be taken away. Those of coordinated compaction and of mirrors have their
// names there.
const (
	// FromEpochStart: a follower joins the ISR only when it has reached the offset at which the
	// leader's epoch began (KAFKA-7128).
	FromEpochStart = "from-epoch-start"
	// AcksAll: a record counts as acknowledged when every in-sync replica has it.
	AcksAll = "acks-all"
)

// RuleNames lists the rules that can be taken away.
func RuleNames() []string {
	return slices.Concat([]string{FromEpochStart, AcksAll}, coordinate.RuleNames(),
		mirror.RuleNames())
}

// Without takes rules away.
func (s Setup) Without(rules ...string) (Setup, error) {
	var dropped []string
	for _, rule := range rules {
		switch {
		case rule == FromEpochStart:
			s = s.each("cluster", "highwater.join.from.epoch.start=0")
		case rule == AcksAll:
			s = s.each("producer", "acks=1")
			s = s.each("producer", "enable.idempotence=false")
		case slices.Contains(coordinate.RuleNames(), rule):
			s, dropped = s.Coordinated(), append(dropped, rule)
		case slices.Contains(mirror.RuleNames(), rule):
			dropped = append(dropped, rule)
		default:
			return nil, fmt.Errorf("there is no rule %q; choose from %s", rule,
				strings.Join(RuleNames(), ", "))
		}
	}
	if len(dropped) > 0 {
		s = s.each("cluster", "without=("+strings.Join(dropped, ", ")+")")
	}
	return s, nil
}
