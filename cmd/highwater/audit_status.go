package main

import (
	"errors"
	"slices"
	"strings"

	"highwater/ops/clusteraudit"
)

const (
	exitNotChecked = 3
	exitExposed    = 4
)

// auditConditions are the conditions that -fail-on lists. A divergence always fails the run.
type auditConditions struct{ given, exposed, notChecked, singleReplica bool }

func (c *auditConditions) parse(list string) error {
	c.given = true
	for word := range strings.SplitSeq(list, ",") {
		switch strings.TrimSpace(word) {
		case "diverged":
		case "exposed":
			c.exposed = true
		case "not-checked":
			c.notChecked = true
		case "single-replica":
			c.singleReplica = true
		default:
			return errors.New("expected diverged, exposed, not-checked or single-replica")
		}
	}
	return nil
}

func (c auditConditions) status(r *clusteraudit.Report, interrupted bool) int {
	switch {
	case r.Count(clusteraudit.Diverged) > 0:
		return exitFailed
	case !c.given && r.Count(clusteraudit.NotChecked) > 0:
		return exitNotChecked
	case !c.given:
		return exitOK
	case c.exposed && len(r.Exposure) > 0:
		return exitExposed
	case interrupted, len(r.Unmatched) > 0, slices.ContainsFunc(r.Partitions, c.unchecked):
		return exitNotChecked
	}
	return exitOK
}

// unchecked reports whether a partition was left out for a reason that fails the run.
func (c auditConditions) unchecked(p *clusteraudit.Partition) bool {
	if c.singleReplica && len(p.Replicas) == 1 || c.exposed && p.ExposureUnknown() {
		return true
	}
	return c.notChecked && slices.ContainsFunc(p.Problems, func(p *clusteraudit.Problem) bool {
		return !p.SingleReplica() && !p.MetadataOnly()
	})
}
