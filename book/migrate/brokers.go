package migrate

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/sim/line"
)

// brokerCounts follows the sizes of a history's clusters from command to command, because
// MirrorMaker's former replication factor was two only where there were two brokers.
type brokerCounts struct {
	counts []int64
	// isLumped says that one count, the least, stands for all clusters. Which of a lesson's
	// commands are played depends on its parameters, so its clusters cannot be numbered.
	isLumped bool
}

// brokersOf is for the commands that go on from a lesson, which may be nil.
func brokersOf(l *lesson.Lesson) brokerCounts {
	b := brokerCounts{isLumped: true}
	if l != nil {
		for _, block := range l.Blocks {
			b.note(block.Text)
		}
	}
	return b
}

// note takes the next command into account.
func (b *brokerCounts) note(command string) {
	switch verb, _, _ := strings.Cut(command, " "); {
	case verb == "cluster":
		b.add(number(command, "brokers", 1))
	case verb == "add-mirror" && len(b.counts) > 0:
		b.add(b.counts[0])
	case verb == "add-broker" && !b.isLumped:
		b.change(number(command, "on", 1), +1)
	case verb == "remove-broker":
		b.change(clusterOfBroker(command), -1)
	}
}

// clusterOfBroker is the number of the cluster whose broker a command names, or 0 for a wrong one.
func clusterOfBroker(command string) int64 {
	c, err := line.ParseCommand(command)
	if err != nil {
		return 0
	}
	return int64(c.Node.Cluster()) + 1
}

func (b *brokerCounts) add(brokers int64) {
	b.counts = append(b.counts, brokers)
	if b.isLumped {
		b.counts = []int64{slices.Min(b.counts)}
	}
}

func (b *brokerCounts) change(cluster, by int64) {
	if count := b.of(cluster); count != nil {
		*count += by
	}
}

// of takes a cluster's number, from 1. It returns nil for an unknown one.
func (b *brokerCounts) of(cluster int64) *int64 {
	if b.isLumped {
		cluster = 1
	}
	if cluster < 1 || cluster > int64(len(b.counts)) {
		return nil
	}
	return &b.counts[cluster-1]
}

// holdsTwo reports whether a cluster is known to have the brokers for two replicas.
func (b *brokerCounts) holdsTwo(cluster int64) bool {
	count := b.of(cluster)
	return count != nil && *count >= 2
}

// number is the value of a command's argument, unless that is missing or a lesson's parameter.
func number(command, name string, otherwise int64) int64 {
	for word := range strings.FieldsSeq(command) {
		value, isIt := strings.CutPrefix(word, name+"=")
		if n, err := strconv.ParseInt(value, 10, 64); isIt && err == nil {
			return n
		}
	}
	return otherwise
}

var aliases = regexp.MustCompile(` clusters=\(?[^,]*, *([^ )]+)`)

// targetAlias is the name of a MirrorMaker's target in its settings.
func targetAlias(command string) string {
	if found := aliases.FindStringSubmatch(command); found != nil {
		return found[1]
	}
	return string(rune('A' + number(command, "on", 1) - 1))
}

// asMirrorMaker gives add-mirror the arguments of the line that it runs, and keeps other commands.
func asMirrorMaker(command string) string {
	if settings, isIt := strings.CutPrefix(command, "add-mirror mirrormaker"); isIt {
		return "mirrormaker a-to-b from=1 on=2" + settings
	}
	return command
}

var factorOfCopies = regexp.MustCompile(`^mirrormaker .*[ .]replication\.factor=(\d+)`)

// lacksBrokersForCopies reports whether a MirrorMaker of a history sets more replicas than its
// target has brokers. Up to version 15 that was ignored.
func (b brokerCounts) lacksBrokersForCopies(commands []string) bool {
	b.counts = slices.Clone(b.counts)
	for _, command := range commands {
		b.note(command)
		found, brokers := factorOfCopies.FindStringSubmatch(command), b.of(number(command, "on", 1))
		if found != nil && brokers != nil && number("n="+found[1], "n", 0) > *brokers {
			return true
		}
	}
	return false
}
