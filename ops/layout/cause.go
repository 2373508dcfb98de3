package layout

import (
	"fmt"
	"slices"
	"strings"
)

// Cause is one reason why a cell fails.
type Cause struct {
	// Subject is a partition such as orders-1, or the controllers.
	Subject string
	// Why and Cure are sentences.
	Why, Cure string
}

func (t tabulator) causes(faults cellFaults) (causes []Cause) {
	if faults.quorum != nil {
		causes = append(causes, t.quorumCause(faults.quorum))
	}
	for _, fault := range faults.partitions {
		topic := &t.Layout.Topics[fault.topic]
		name := fmt.Sprint(topic.Name, "-", t.Layout.partition(fault.partitionRef).Number)
		why := t.why(fault, name)
		if fault.others > 0 {
			why += " " + t.say("layout.why-others", "n", fault.others)
		}
		causes = append(causes, Cause{Subject: name, Why: why, Cure: t.cure(fault.cure)})
	}
	return causes
}

// why says what is weak about a partition, and what the failure leaves of it.
func (t tabulator) why(fault *partitionFault, name string) string {
	l, f := t.Layout, &t.Failures[fault.failure]
	p := l.partition(fault.partitionRef)
	if p.Leader == noLeader {
		why := t.sayNodes("layout.why-no-leader", p.Replicas, "partition", name)
		if eligible := slices.Concat(p.ISR, p.ELR); len(eligible) > 0 {
			why += " " + t.sayNodes("layout.why-start-first", eligible)
		}
		if len(p.Replicas) > len(p.ISR)+len(p.ELR) {
			why += " " + t.say("layout.why-unclean")
		}
		return why
	}
	missing := l.missing(p)
	inSync := without(p.ISR, missing)
	left := len(without(inSync, f.Brokers))
	if f.Type == RollingRestart {
		left--
	}
	minISR := min(l.Topics[fault.topic].MinISR, len(p.Replicas))
	if left >= minISR {
		return t.say("layout.why-acks", "partition", name, "acks", t.Acks, "leader", p.Leader)
	}
	weakness := t.sayNodes("layout.why-replicas", inSync, "partition", name, "count", len(inSync))
	switch lost := len(inSync) - left; {
	case len(missing) > 0:
		weakness = t.sayNodes("layout.why-missing", missing, "partition", name)
	case lost > 1:
		weakness = t.say("layout.why-crowded", "partition", name, "n", lost, "all", len(inSync),
			"zone", f.Zone)
	}
	if left == 0 {
		return weakness + " " + t.say("layout.why-none-left", "when", t.when(f))
	}
	return weakness + " " + t.say("layout.why-too-few", "when", t.when(f), "n", left,
		"min", l.Topics[fault.topic].MinISR)
}

// when starts a sentence about the time of a failure.
func (t tabulator) when(f *Failure) string {
	switch f.Type {
	case BrokerLoss:
		return t.say("layout.when-broker", "broker", f.Brokers[0])
	case ZoneLoss:
		return t.say("layout.when-zone", "zone", f.Zone)
	case RollingRestart:
		return t.say("layout.when-rolling")
	}
	return t.say("layout.when-now")
}

func (t tabulator) cure(c *change) string {
	if c == nil {
		return t.say("layout.cure-none")
	}
	var steps []string
	if len(c.rejoin) > 0 {
		steps = append(steps, t.sayNodes("layout.cure-rejoin", c.rejoin))
	}
	fresh := c.newBrokers(t.Layout)
	for _, move := range c.moved {
		if slices.Contains(fresh, move.to) {
			steps = append(steps,
				t.say("layout.cure-move-new", "from", move.from, "where", t.where("", 1)))
		} else {
			steps = append(steps, t.say("layout.cure-move", "from", move.from, "to", move.to))
		}
	}
	existing := without(c.added, fresh)
	if len(existing) > 0 {
		steps = append(steps, t.sayNodes("layout.cure-add", existing))
	}
	if count := len(c.added) - len(existing); count > 0 {
		steps = append(steps, t.say("layout.cure-add-new", "n", count, "where", t.where("", count)))
	}
	if c.acksAll {
		steps = append(steps, t.say("layout.cure-acks"))
	}
	if c.minISR > 0 {
		steps = append(steps, t.say("layout.cure-min-isr", "min", c.minISR))
	}
	return t.say("layout.cure", "steps", strings.Join(steps, "; "))
}

func (t tabulator) quorumCause(fault *quorumFault) Cause {
	f, controllers := &t.Failures[fault.failure], t.Layout.Controllers
	why := t.say("layout.why-quorum", "when", t.when(f), "n", votersLeft(controllers, f),
		"all", len(controllers))
	if t.Layout.evidence.simulated { // it has no single controllers to count
		why = t.say("layout.why-quorum-lost")
	}
	var steps []string
	if fault.start {
		steps = append(steps, t.say("layout.cure-start-controllers"))
	}
	for _, zone := range slices.Compact(slices.Clone(fault.added)) {
		count := len(fault.added) - len(without(fault.added, []string{zone}))
		steps = append(steps,
			t.say("layout.cure-add-controllers", "n", count, "where", t.where(zone, count)))
	}
	for _, move := range fault.moved {
		steps = append(steps,
			t.say("layout.cure-move-controller", "id", move.id, "where", t.where(move.zone, 1)))
	}
	return Cause{Subject: t.say("layout.controllers"), Why: why,
		Cure: t.say("layout.cure", "steps", strings.Join(steps, "; "))}
}

// where names the place for some new nodes. An empty zone is a new one for each.
func (t tabulator) where(zone string, count int) string {
	switch {
	case zone != "":
		return t.say("layout.where-zone", "zone", zone)
	case len(t.Layout.zones()) == 0:
		return t.say("layout.where-machine", "n", count)
	}
	return t.say("layout.where-new-zone", "n", count)
}
