package layout

import (
	"slices"
	"strings"
)

// topicsCommand is what the latest prompt says about the output of kafka-topics below it.
type topicsCommand struct{ running, underMinISR, atMinISR bool }

// selectors are the options and piped programs that leave topics out of the output.
var selectors = []string{"--topic", "--topic-id", "--exclude-internal", "--topics-with-overrides",
	"grep", "egrep", "head", "tail", "awk", "sed", "findstr", "Select-String"}

// shellLine reads a prompt, or the continuation of its command.
func (r *reader) shellLine(text string, continued bool) {
	if !continued {
		r.command = topicsCommand{}
	}
	r.command.running = r.command.running || strings.Contains(text, "kafka-topics")
	if !r.command.running {
		return
	}
	separator := func(r rune) bool { return strings.ContainsRune(" \t\u00a0=|\"'", r) }
	for word := range strings.FieldsFuncSeq(text, separator) {
		switch {
		case word == "--under-min-isr-partitions":
			r.command.underMinISR = true
		case word == "--at-min-isr-partitions":
			r.command.atMinISR = true
		case word == "--under-replicated-partitions", word == "--unavailable-partitions":
		case !slices.Contains(selectors, word):
			continue
		}
		r.topicsMissing = true
	}
}

// leastMinISR is the lowest min.insync.replicas with which the command would print a partition.
// A partition has an ELR only while its ISR is below that minimum.
func (c topicsCommand) leastMinISR(p *Partition) int {
	switch {
	case p.Leader == noLeader:
		return 1
	case len(p.ELR) > 0, c.underMinISR && !c.atMinISR:
		return len(p.ISR) + 1
	case c.atMinISR:
		return len(p.ISR)
	}
	return 1
}
