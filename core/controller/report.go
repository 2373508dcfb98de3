package controller

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/effect"
	"highwater/core/metadata"
	"highwater/core/why"
)

// reportISR says whether the ISR of the latest event is large enough for writes with acks=all.
func (c *Controller) reportISR(tp api.TP, p *metadata.Partition, e *effect.Effects) {
	if e.Decisions == nil {
		return
	}
	size, least := int64(len(p.ISR)), int64(p.MinISR(c.Image.Topics[tp.Topic].Config))
	d := decision.Report{Event: e.Events[len(e.Events)-1], Verdict: decision.Enough}
	switch {
	case size == 0:
		d.Verdict = decision.EmptyISR
	case size < least:
		d.Verdict = decision.BelowMinimum
		d.Test = decision.Test{Rule: decision.MinISR, Value: size, Limit: least}
	case size == least && least > 1:
		d.Test = decision.Test{Rule: decision.EnoughISR, Value: size, Limit: least}
	}
	e.Decisions.Add(d)
}

// reportElection says on what grounds the leader of the latest event was chosen.
func reportElection(old, next *metadata.Partition, how Election, e *effect.Effects) {
	if e.Decisions == nil || next.Leader == 0 {
		return
	}
	d, leader := decision.Report{Event: e.Events[len(e.Events)-1]}, int64(next.Leader.Local())
	removed := slices.IndexFunc(old.Replicas,
		func(id api.NodeID) bool { return !slices.Contains(next.Replicas, id) })
	switch {
	case d.Event.Why == why.ElectedUnclean:
		d.Test = (decision.Test{Rule: decision.Unclean, Value: leader})
		if how == Unclean {
			d.Verdict = decision.Forced
		}
	case next.Leader == old.Leader && removed >= 0:
		d.Verdict = decision.Reassigned
		d.Numbers = []decision.Number{
			{Name: "removed", Value: int64(old.Replicas[removed].Local())}}
	case d.Event.Why == why.None && old.Leader != 0 && !next.InISR(old.Leader):
		d.Verdict = decision.FromISR
		if len(next.ISR) > 1 {
			d.Test = decision.Test{Rule: decision.Elected, Value: leader}
			for _, id := range next.ISR {
				d.Test.Set = append(d.Test.Set, decision.Member{Value: int64(id.Local())})
			}
		}
	}
	e.Decisions.Add(d)
}
