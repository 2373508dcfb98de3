package layout

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/sim/trace"
)

// powerLoss kills a broker before its last write has reached the disk.
const powerLoss = "kill %s losing=1"

// script builds a small layout in the simulator, whose commands count brokers from 1 and partitions
// from 0. Each entry makes one step, so the entries are also the journal of a link.
type script struct {
	layout  *Layout
	entries []trace.Entry
	// setup is how many entries a link does not list among the user's actions.
	setup int
	// noELR makes a cluster without eligible leader replicas.
	noELR bool
}

func newScript(l *Layout) *script { return &script{layout: l, noELR: l.lacksELR()} }

func (s *script) add(format string, args ...any) {
	s.entries = append(s.entries,
		trace.Entry{At: len(s.entries), Text: fmt.Sprintf(format, args...)})
}

func (s *script) wait(span string) {
	s.entries = append(s.entries, trace.Entry{At: len(s.entries), Text: span, RunOn: true})
}

func (s *script) each(format string, brokers []int) {
	for _, id := range brokers {
		s.add(format, s.node(id))
	}
}

func (s *script) write(producer, topic string) {
	s.add("send %s %s brief count=1", producer, topic)
	s.wait("2s")
}

func (s *script) node(id int) string {
	return fmt.Sprint("b", 1+slices.IndexFunc(s.layout.Brokers, func(b Broker) bool {
		return b.ID == id
	}))
}

func (s *script) nodes(ids []int, separator string) string {
	var names []string
	for _, id := range ids {
		names = append(names, s.node(id))
	}
	return strings.Join(names, separator)
}

// create makes the cluster and its topics, with the layout's leaders and every replica in sync.
func (s *script) create(latency string) {
	l, options := s.layout, ""
	var racks []string
	for _, b := range l.Brokers {
		racks = append(racks, b.Rack)
	}
	if l.hasRacks() {
		options = " racks=(" + strings.Join(racks, ", ") + ")"
	}
	if s.noELR {
		options += " eligible.leader.replicas.version=0"
	}
	if l.usesTieredStorage() {
		options += " remote.log.storage.system.enable=true"
	}
	options += shown(l.brokerIDs(func(Broker) bool { return true }), 1)
	s.add("cluster brokers=%d latency=%s%s", len(l.Brokers), latency, options)
	for i := range l.Topics {
		s.createTopic(&l.Topics[i])
	}
}

// shown is the argument that keeps some ascending numbers, unless they just count from first.
func shown(numbers []int, first int) string {
	if numbers[0] == first && numbers[len(numbers)-1] == first+len(numbers)-1 {
		return ""
	}
	var list []string
	for _, n := range numbers {
		list = append(list, strconv.Itoa(n))
	}
	return " shown=(" + strings.Join(list, ", ") + ")"
}

// hasRacks reports whether every broker has a rack.
func (l *Layout) hasRacks() bool {
	return !slices.ContainsFunc(l.Brokers, func(b Broker) bool { return b.Rack == "" })
}

// lacksELR reports whether a partition is below min.insync.replicas and yet has no eligible
// leader replicas, as before Kafka 4.1.
func (l *Layout) lacksELR() bool {
	return slices.ContainsFunc(l.Topics, func(t Topic) bool {
		return slices.ContainsFunc(t.Partitions, func(p Partition) bool {
			return len(p.ELR) == 0 && len(p.ISR) < min(t.MinISR, len(p.Replicas))
		})
	})
}

// lastLeader is a partition's leader or, if it has none, a stopped broker that may have been it.
func (l *Layout) lastLeader(p *Partition) int {
	if p.Leader != noLeader {
		return p.Leader
	}
	for _, id := range slices.Concat(p.ISR, p.ELR, p.Replicas) {
		if l.broker(id).Down {
			return id
		}
	}
	return p.Replicas[0]
}

func (s *script) createTopic(t *Topic) {
	var assignment []string
	var numbers []int
	for _, p := range t.Partitions {
		numbers = append(numbers, p.Number)
		first := max(slices.Index(p.Replicas, s.layout.lastLeader(&p)), 0)
		assignment = append(assignment,
			s.nodes(slices.Concat(p.Replicas[first:], p.Replicas[:first]), ":"))
	}
	configs := shown(numbers, 0)
	if t.Unclean {
		configs += " unclean.leader.election.enable=true"
	}
	configs += t.configArguments()
	s.add("topic %s assignment=(%s) min.insync.replicas=%d%s", t.Name,
		strings.Join(assignment, ", "), t.MinISR, configs)
	for n, p := range t.Partitions {
		if slices.Index(p.Replicas, s.layout.lastLeader(&p)) > 0 { // restores the preferred leader
			s.add("reassign %s partition=%d replicas=(%s)", t.Name, n, s.nodes(p.Replicas, ", "))
		}
	}
}

// degrade takes replicas out of the ISR and brokers down, as the layout has them. It calls before
// ahead of each removal from an ISR. Replicas leave in the order of their rank under the failure of
// some brokers. The eligible ones are last, which puts them in the ELR.
func (s *script) degrade(failing []int, before func(*Partition)) {
	l := s.layout
	for _, t := range l.Topics {
		for n := range t.Partitions {
			p := &t.Partitions[n]
			rank := func(id int) int {
				r := replica{state: l.stateOf(p, id), lost: slices.Contains(failing, id)}
				if slices.Contains(p.ELR, id) { // even if it is down
					r.state = eligible
				}
				return r.rank()
			}
			followers := without(p.Replicas, []int{l.lastLeader(p)})
			slices.SortStableFunc(followers, func(a, b int) int { return rank(a) - rank(b) })
			for _, id := range followers {
				if l.stateOf(p, id) > inSync {
					before(p)
					s.add("isr %s out %s partition=%d", s.node(id), t.Name, n)
				}
			}
		}
	}
	if stopped := l.brokerIDs(func(b Broker) bool { return b.Down }); len(stopped) > 0 {
		s.each("kill %s", stopped)
		s.wait("12s")
	}
}

// holdBack cuts a partition's failing leader off from the followers that survive it. They stay in
// the ISR, as a follower that is a few milliseconds behind does. It returns the way to undo that.
func (s *script) holdBack(p *Partition, failing []int) (release func()) {
	var followers []int
	for _, id := range p.ISR {
		if slices.Contains(failing, p.Leader) && !slices.Contains(failing, id) {
			followers = append(followers, id)
		}
	}
	s.each("cut %s "+s.node(p.Leader), followers)
	return func() { s.each("heal %s "+s.node(p.Leader), followers) }
}
