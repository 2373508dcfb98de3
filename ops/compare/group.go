package compare

import (
	"fmt"
	"slices"
	"strconv"

	"highwater/ops/inspect"
)

// Label names the replica with an index: A to Z, then 27, 28 and so on.
func Label(i int) string {
	if i < 26 {
		return string(rune('A' + i))
	}
	return strconv.Itoa(i + 1)
}

// Label names side 0 or 1 of the report.
func (r *Report) Label(side int) string { return Label(side + r.labelShift[side]) }

// Pair is the comparison of the replicas with indexes A and B, which are its sides 0 and 1.
type Pair struct {
	A, B int
	*Report
}

// Group is the comparison of any number of replicas.
type Group struct {
	// Pairs holds every pair, ordered by A and then B. Agreement is not transitive: a replica that
	// lags or starts late can agree with two that differ from each other.
	Pairs []Pair
}

// All compares two or more replicas of one partition.
func All(replicas []Replica, opt Options) *Group {
	g := &Group{}
	for a := range replicas {
		for b := a + 1; b < len(replicas); b++ {
			r := Replicas(replicas[a], replicas[b], opt)
			r.labelShift = [2]int{a, b - 1}
			g.Pairs = append(g.Pairs, Pair{a, b, r})
		}
	}
	contested := g.contested()
	for _, p := range g.Pairs {
		p.contested, p.grouped = contested, len(replicas) > 2
	}
	return g
}

// contested reports whether the pairs' repair steps conflict: a replica that one pair would rebuild
// is the source, or has to be kept, in another.
func (g *Group) contested() bool {
	var rebuilt, kept []int
	for _, p := range g.Pairs {
		if p.Agree() {
			continue
		}
		for side, replica := range []int{p.A, p.B} {
			if slices.Contains(p.Advice(), Step{Rebuild, side}) {
				rebuilt = append(rebuilt, replica)
			} else {
				kept = append(kept, replica)
			}
		}
	}
	return slices.ContainsFunc(rebuilt, func(i int) bool { return slices.Contains(kept, i) })
}

// Agree reports whether every pair agrees.
func (g *Group) Agree() bool {
	return !slices.ContainsFunc(g.Pairs, func(p Pair) bool { return !p.Agree() })
}

// Worst returns the first pair with a difference, else with another problem, else the first pair.
func (g *Group) Worst() Pair {
	i := slices.IndexFunc(g.Pairs, func(p Pair) bool { return !p.Same() })
	if i < 0 {
		i = slices.IndexFunc(g.Pairs, func(p Pair) bool { return !p.Agree() })
	}
	return g.Pairs[max(i, 0)]
}

// Lines lists the replicas and each pair's verdict, then the reports of the pairs that disagree.
func (g *Group) Lines() []string {
	if len(g.Pairs) == 1 {
		return g.Pairs[0].Lines()
	}
	replicas := []string{g.Pairs[0].sideLine(0)}
	verdicts := []string{""}
	var details, lastAdvice []string
	for _, p := range g.Pairs {
		if p.A == 0 {
			replicas = append(replicas, p.sideLine(1))
		}
		name := p.Label(0) + " and " + p.Label(1)
		verdicts = append(verdicts, name+": "+p.Verdict())
		if !p.Agree() {
			lines := p.lines()[2:]
			advice := p.adviceLines()
			if !p.Same() {
				if slices.Equal(advice, lastAdvice) {
					lines = append(lines[:len(lines)-len(advice)], "Causes and steps: as above.")
				}
				lastAdvice = advice
			}
			details = slices.Concat(details, []string{"", "REPLICAS " + name}, lines)
			continue
		}
		for _, note := range p.harmless() {
			verdicts = append(verdicts, inspect.Fold("  ", note)...)
		}
	}
	if g.Agree() {
		details = g.agreement(len(replicas))
	}
	return slices.Concat(replicas, verdicts, details)
}

func (g *Group) agreement(replicas int) []string {
	lines := []string{"", fmt.Sprintf("All %d replicas agree.", replicas)}
	var reports []*Report
	for _, p := range g.Pairs {
		reports = append(reports, p.Report)
		if p.Disjoint() {
			lines[1] = "No differences where the logs have offsets in common."
		}
	}
	if g.Pairs[0].PolicyAssumed() {
		lines = append(lines, policyAssumedText)
	}
	return append(lines, notChecked(reports...)...)
}

// Verdict sums the report up in a few words.
func (r *Report) Verdict() string {
	a, b := &r.Sides[0], &r.Sides[1]
	switch {
	case !r.Same():
		return count(int64(len(r.Found))+r.More, "difference", "differences")
	case r.damaged():
		return "some data could not be read"
	case !r.Complete():
		return "some batches are too large to compare"
	case a.LostBelow+b.LostBelow > 0:
		return "one replica seems to have lost its first segments"
	case r.lost():
		return "a log ends before its checkpoints say"
	case a.Exposed+b.Exposed > 0:
		return "some records are committed on one replica and aborted on the other"
	case a.Batches+b.Batches == 0:
		return "no replica has records"
	case r.Disjoint():
		return "no offsets in common, so nothing was compared"
	case a.Keyless+b.Keyless > 0:
		return "one replica lacks records without a key, which is a loss unless it is compacted"
	case !r.SameRecords():
		return "same latest values, but consumers see different records"
	case a.Misindexed+b.Misindexed > 0:
		return "same records, but .txnindex files contradict the markers"
	case a.Start != b.Start || a.End != b.End:
		return "same records where the logs overlap"
	}
	return "same records"
}
