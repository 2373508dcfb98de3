package main

import (
	"fmt"
	"slices"
	"strings"

	"highwater/ops/layout"
)

// layoutConditions are the names of the assumptions that fail the run, from -fail-on. A layout
// that does not survive always does.
type layoutConditions []string

func (c *layoutConditions) parse(list string) error {
	var names []string
	for _, name := range layout.AssumptionNames() {
		names = append(names, string(name))
	}
	for word := range strings.SplitSeq(list, ",") {
		word = strings.TrimSpace(word)
		switch {
		case word == string(layout.Fails):
		case word == string(layout.Conditional):
			*c = append(*c, names...)
		case slices.Contains(names, word):
			*c = append(*c, word)
		default:
			return fmt.Errorf("expected fails, conditional or one of %s", strings.Join(names, ", "))
		}
	}
	return nil
}

func (c layoutConditions) status(table *layout.Table) int {
	listed := func(a layout.Assumption) bool { return slices.Contains(c, string(a.Name)) }
	switch {
	case table.Judgement == layout.Fails:
		return exitFailed
	case slices.ContainsFunc(table.Assumptions, listed):
		return exitNotChecked
	}
	return exitOK
}
