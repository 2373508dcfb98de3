package main

import (
	"fmt"
	"slices"
	"strings"

	"highwater/ops/clusteraudit"
	"highwater/ops/inspect"
	"highwater/text/amount"
)

// namesListed is how many runs of partitions a group lists.
const namesListed = 12

type partitionRun struct {
	topic       string
	first, last int32
}

// partitionGroup is the partitions that have one cause in common.
type partitionGroup struct {
	cause string
	runs  []partitionRun
	// replicas is nil unless all the partitions have the same.
	replicas []int32
	// agreeing counts the partitions whose remaining replicas agree.
	count, agreeing int
}

// partitionGroups keeps the groups in the order of their first partitions.
type partitionGroups struct {
	list    []*partitionGroup
	byCause map[string]*partitionGroup
}

// add expects the partitions in order.
func (all *partitionGroups) add(cause, topic string, index int32) *partitionGroup {
	g := all.byCause[cause]
	if g == nil {
		if all.byCause == nil {
			all.byCause = map[string]*partitionGroup{}
		}
		g = &partitionGroup{cause: cause}
		all.list, all.byCause[cause] = append(all.list, g), g
	}
	if n := len(g.runs) - 1; n >= 0 && g.runs[n].topic == topic && g.runs[n].last == index-1 {
		g.runs[n].last = index
	} else {
		g.runs = append(g.runs, partitionRun{topic, index, index})
	}
	g.count++
	return g
}

func (all *partitionGroups) addResult(cause string, p *auditPartition) {
	g := all.add(cause, p.Topic, p.Partition)
	if g.count == 1 {
		g.replicas = p.Replicas
	} else if !slices.Equal(g.replicas, p.Replicas) {
		g.replicas = nil
	}
	if len(p.Agreeing) > 0 {
		g.agreeing++
	}
}

func (g *partitionGroup) headline(status string) []string {
	if len(g.replicas) > 0 {
		status += " (" + brokerList(g.replicas) + ")"
	}
	return inspect.Fold("", g.names()+": "+status)
}

// names lists the partitions as in "orders-0..49, users-2".
func (g *partitionGroup) names() string {
	var names []string
	rest := g.count
	for _, run := range g.runs[:min(len(g.runs), namesListed)] {
		name := fmt.Sprintf("%s-%d", run.topic, run.first)
		if run.last > run.first {
			name += fmt.Sprint("..", run.last)
		}
		names, rest = append(names, name), rest-int(run.last-run.first+1)
	}
	if rest > 0 {
		return fmt.Sprintf("%s and %d more (-json lists all)", strings.Join(names, ", "), rest)
	}
	return strings.Join(names, ", ")
}

func (r *auditResult) consistentLines() (out []string) {
	var groups partitionGroups
	for _, p := range r.Partitions {
		if p.Status == clusteraudit.Consistent {
			groups.addResult("consistent", &p)
		}
	}
	for _, g := range groups.list {
		out = slices.Concat(out, g.headline(g.cause), inspect.Fold("  ",
			"The replicas agree on each key's latest committed value, and on aborted and open "+
				"transactions. Not checked: faults that all replicas share, older values of a "+
				"key that a replica has compacted away, and the brokers' other files."))
	}
	return out
}

func (r *auditResult) notCheckedLines() (out []string) {
	var groups partitionGroups
	for _, p := range r.Partitions {
		if p.Status != clusteraudit.NotChecked {
			continue
		}
		for _, problem := range p.Problems {
			groups.addResult(problem.Error(), &p)
		}
	}
	for _, g := range groups.list {
		out = slices.Concat(out, g.headline("not checked"), inspect.Fold("  ", g.cause))
		if g.agreeing == g.count {
			out = append(out, "  The remaining replicas agree.")
		} else if g.agreeing > 0 {
			out = append(out, fmt.Sprintf("  The remaining replicas agree in %d of these %d "+
				"partitions.", g.agreeing, g.count))
		}
	}
	return out
}

// noteLines has the notes of the partitions that are not listed one by one.
func (r *auditResult) noteLines() (out []string) {
	var groups partitionGroups
	for _, p := range r.Partitions {
		for _, note := range p.Notes {
			if p.Status != clusteraudit.Diverged {
				groups.add(note, p.Topic, p.Partition)
			}
		}
	}
	for _, g := range groups.list {
		out = append(out, inspect.Fold("", g.names()+": "+g.cause)...)
	}
	return out
}

func (r *auditResult) exposureLines() []string {
	if len(r.Exposure) == 0 {
		return nil
	}
	var groups partitionGroups
	for _, e := range r.Exposure {
		cause := ""
		if len(e.Offline) > 0 {
			cause += brokerList(e.Offline) + " offline; "
		}
		if len(e.OutOfSync) > 0 {
			cause += brokerList(e.OutOfSync) + " out of sync; "
		}
		retention := " is unknown"
		if ms := e.DeleteRetentionMs; ms >= 0 {
			retention = fmt.Sprintf("=%d (%s)", ms, amount.Duration(amount.EN, ms))
		}
		groups.add(cause+"delete.retention.ms"+retention, e.Topic, e.Partition)
	}
	out := []string{"Exposed: a replica that stays behind for longer than delete.retention.ms " +
		"can diverge."}
	for _, g := range groups.list {
		out = append(out, inspect.Fold("  ", g.names()+": "+g.cause)...)
	}
	return out
}
