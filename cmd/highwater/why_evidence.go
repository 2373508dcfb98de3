package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/ops/inspect"
	"highwater/ops/logdir"
)

// evidence is what qualifies an answer of why or clean.
type evidence struct {
	// Problems are the findings about damaged or missing files, worst first.
	Problems  []jsonFinding   `json:"problems"`
	Unchecked []jsonUnchecked `json:"unchecked"`
	// Keyless is the offset of a record without a key, or -1.
	Keyless int64 `json:"keyless"`

	unchecked []inspect.Unchecked
}

// evidence collects the problems among findings, and what the checkpoints left to assumptions.
func (c *cleaning) evidence(findings []inspect.Finding, unchecked ...inspect.Unchecked) evidence {
	e := evidence{Problems: []jsonFinding{}, Keyless: c.keyless,
		unchecked: slices.Concat(c.unchecked, unchecked)}
	e.Unchecked = uncheckedJSON(e.unchecked)
	for _, f := range slices.SortedStableFunc(slices.Values(findings),
		func(a, b inspect.Finding) int { return cmp.Compare(b.Level, a.Level) }) {
		if logdir.Damage(f) {
			e.Problems = append(e.Problems, findingJSON(&f))
		}
	}
	return e
}

// warning names the worst problem, or is empty.
func (e *evidence) warning() string {
	if len(e.Problems) == 0 {
		return ""
	}
	f := &e.Problems[0]
	return fmt.Sprintf("Warning: %s: %s. Run highwater inspect before you act on this answer.",
		f.File, strings.TrimSuffix(f.What, "."))
}

// keylessWarning says what compaction does to records without a key, or is empty.
func (e *evidence) keylessWarning() string {
	if e.Keyless < 0 {
		return ""
	}
	return fmt.Sprintf("Warning: the record at offset %d has no key, so the topic was not "+
		"compacted when it was written. Compaction removes all records without a key.", e.Keyless)
}

// endFindings compares a log end offset with the checkpoints that no flag has replaced.
func (c *cleaning) endFindings(p *partition, end int64) []inspect.Finding {
	return inspect.CheckEnd(c.surround(p).Checkpoints, end, p.Live)
}

// surround returns the options with which the partition is inspected.
func (c *cleaning) surround(p *partition) inspect.Options {
	o := new(logdir.Checker).Surround(p.Snapshot, inspect.Options{Config: c.resolved.Config,
		LogStart: c.start, ZooKeeper: c.resolved.BeforeKRaft()})
	o.InLogDir = false // the directory's name does not change the answer
	o.Checkpoints = slices.DeleteFunc(o.Checkpoints, func(x inspect.Checkpoint) bool {
		return c.given[checkpointFlags[x.File]]
	})
	return o
}
