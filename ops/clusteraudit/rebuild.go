package clusteraudit

import (
	"errors"
	"fmt"
	"slices"
)

// RebuildPlan replaces the replicas that disagree with one that the operator has chosen.
type RebuildPlan struct {
	// Assignment is the current one, with the preferred leader first.
	Assignment []int32
	// Rounds lists the brokers to remove and add back together, in order.
	Rounds   [][]int32
	Warnings []string
}

// PlanRebuild plans a rebuild from the replica on a broker, or says why that is not safe.
func (p *Partition) PlanRebuild(source int32) (plan RebuildPlan, err error) {
	_, read := p.starts[source]
	switch {
	case p.Status == Consistent:
		return plan, errors.New("it has not diverged")
	case !slices.Contains(p.Replicas, source):
		return plan, fmt.Errorf("broker %d has no replica of it", source)
	case !slices.Contains(p.assigned.inSync, source):
		return plan, fmt.Errorf("broker %d is offline or out of sync", source)
	case p.Status == NotChecked:
		return plan, errors.New("it was not checked")
	case !read:
		return plan, fmt.Errorf("broker %d could not be read", source)
	case len(p.Problems) > 0:
		return plan, fmt.Errorf("not everything was checked (%w)", p.Problems[0])
	case len(p.assigned.inSync) < len(p.Replicas):
		return plan, errors.New("a replica has left the ISR")
	case p.Truncated:
		return plan, errors.New("some differences are not listed; raise -limit")
	}
	replaced := p.disagreeingWith(source)
	if len(replaced) == 0 {
		return plan, fmt.Errorf("no replica differs from broker %d's", source)
	}
	plan = RebuildPlan{Assignment: p.assigned.order, Warnings: p.doubts(source, replaced)}
	spare := int64(len(p.Replicas)) - p.config.minInSync
	if p.config.minInSync < 0 {
		spare = 1
		plan.Warnings = append(plan.Warnings, "min.insync.replicas is unknown: producers with "+
			"acks=all may be rejected while a replica is rebuilt.")
	} else if spare < 1 {
		plan.Warnings = append(plan.Warnings, fmt.Sprintf("min.insync.replicas=%d leaves no "+
			"replica to spare: during the rebuild, writes with acks=all are rejected or stored "+
			"on fewer replicas. Pause the producers.", p.config.minInSync))
	}
	plan.Rounds = slices.Collect(slices.Chunk(replaced, int(max(spare, 1))))
	return plan, nil
}

func (p *Partition) disagreeingWith(source int32) (brokers []int32) {
	for _, f := range p.Findings {
		for _, pair := range f.disagreeing {
			if side := slices.Index(pair[:], source); side >= 0 {
				brokers = append(brokers, pair[1-side])
			}
		}
	}
	slices.Sort(brokers)
	return slices.Compact(brokers)
}

// doubts lists what speaks against the operator's choice.
func (p *Partition) doubts(source int32, replaced []int32) (warnings []string) {
	faulty, doubtful := false, false
	for _, f := range p.Findings {
		_, alternative := f.Alternatives[source]
		faulty = faulty || f.Broker == source && !f.Ambiguous
		doubtful = doubtful || f.Broker == source || alternative
	}
	if faulty {
		warnings = append(warnings, fmt.Sprintf("The findings name broker %d as the faulty "+
			"replica. This plan copies its faults to the others.", source))
	} else if doubtful {
		warnings = append(warnings, fmt.Sprintf("The records also fit a fault on broker %d. "+
			"Only the source system can confirm this choice.", source))
	}
	for _, broker := range replaced {
		if p.starts[broker] < p.starts[source] {
			warnings = append(warnings, fmt.Sprintf("Broker %d has offsets below %d, which "+
				"broker %d lacks. They were not compared or saved, and this plan deletes them.",
				broker, p.starts[source], source))
		}
	}
	return warnings
}
