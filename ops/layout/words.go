package layout

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/metadata"
)

func (t tabulator) scope() string {
	given, partitions := t.Layout.givenTopics(), 0
	for _, topic := range given {
		partitions += len(t.Layout.Topics[topic].Partitions)
	}
	return t.say("layout.scope", "brokers", len(t.Layout.Brokers), "topics", len(given),
		"partitions", partitions, "n", t.cases)
}

// countOf is the number of failures of a type.
func (r *Result) countOf(family FailureType) (n int) {
	for _, f := range r.Failures {
		if f.Type == family {
			n++
		}
	}
	return n
}

func (t tabulator) heading(c column) string {
	f := t.Failures[c.failures[0]]
	all := t.countOf(f.Type)
	switch {
	case f.Type == NoFailure:
		return t.say("layout.column-now")
	case f.Type == RollingRestart:
		return t.say("layout.column-rolling")
	case len(c.failures) < all || all == 1:
		return t.say("layout.column-some", "names", t.failureNames(c.failures))
	case f.Type == ZoneLoss:
		return t.say("layout.column-zones")
	}
	return t.say("layout.column-brokers")
}

// share names a few of a column's failures, and counts more.
func (t tabulator) share(failures []int, c column) string {
	switch {
	case len(failures) <= 3:
		return t.failureNames(failures)
	case t.Failures[failures[0]].Type == ZoneLoss:
		return t.say("layout.share-zones", "n", len(failures), "all", len(c.failures))
	}
	return t.say("layout.share-brokers", "n", len(failures), "all", len(c.failures))
}

// failureNames is "broker 3" or "zone a, b", for failures of one type.
func (t tabulator) failureNames(failures []int) string {
	if t.Failures[failures[0]].Type == ZoneLoss {
		return t.say("layout.zones", "names", t.names(failures))
	}
	return t.say("layout.brokers", "names", t.names(failures))
}

// names lists the lost zones or brokers as alternatives.
func (t tabulator) names(failures []int) string {
	var names []string
	var brokers []int
	for _, i := range failures {
		if f := t.Failures[i]; f.Type == ZoneLoss {
			names = append(names, f.Zone)
		} else {
			brokers = append(brokers, f.Brokers...)
		}
	}
	if len(brokers) > spelledMax {
		names = ranges(brokers)
	} else {
		for _, id := range brokers {
			names = append(names, strconv.Itoa(id))
		}
	}
	if last := len(names) - 1; last > 0 && last < listMax {
		return t.say("layout.or", "others", t.list(names[:last]), "last", names[last])
	}
	return t.list(names)
}

const (
	// listMax is how many names a text lists.
	listMax = 6
	// spelledMax is how many alternative brokers are named without ranges.
	spelledMax = 3
)

func (t tabulator) list(names []string) string {
	if len(names) > listMax {
		return strings.Join(names[:listMax], ", ") + ", …"
	}
	return strings.Join(names, ", ")
}

// all lists names, of which there is at least one, with "and".
func (t tabulator) all(names []string) string {
	last := len(names) - 1
	if last == 0 || last >= listMax {
		return t.list(names)
	}
	return t.say("layout.and", "others", t.list(names[:last]), "last", names[last])
}

// sayNodes says a text whose {names} are some node IDs, and whose {n} chooses singular or plural.
func (t tabulator) sayNodes(key string, ids []int, args ...any) string {
	names := t.all(ranges(slices.Sorted(slices.Values(ids))))
	return t.say(key, append(args, "names", names, "n", min(len(ids), 2))...)
}

// ranges writes sorted IDs, with three or more consecutive ones as a range.
func ranges(ids []int) (list []string) {
	for i := 0; i < len(ids); i++ {
		end := i
		for end+1 < len(ids) && ids[end+1] == ids[end]+1 {
			end++
		}
		text := strconv.Itoa(ids[i])
		if end-i >= 2 {
			text, i = text+"–"+strconv.Itoa(ids[end]), end
		}
		list = append(list, text)
	}
	return list
}

func (t tabulator) configs(topic int) string {
	c := &t.Layout.Topics[topic]
	text := t.say("layout.configs", "n", c.ReplicationFactor(), "min", c.MinISR)
	if c.Assumed {
		text = t.say("layout.assumed-topic", "configs", text)
	} else if c.AssumedMinISR {
		text = t.say("layout.assumed-config", "configs", text)
	}
	if c.Partial {
		text += ", " + t.say("layout.partial")
	}
	if c.Unclean {
		text += ", unclean.leader.election.enable=true"
	}
	return text
}

func hasObservers(p Partition) bool { return len(p.Observers) > 0 }

// notes explain the table, and how it was made.
func (t tabulator) notes() []string {
	l, notes := t.Layout, []string{t.say("layout.note-cells")}
	note := func(applies bool, key string, args ...any) {
		if applies {
			notes = append(notes, t.say(key, args...))
		}
	}
	anyTopic := func(match func(Topic) bool) bool { return slices.ContainsFunc(l.Topics, match) }
	all := indexes(len(t.Failures))
	harm := t.union(indexes(len(l.Topics)), all)
	note(harm&RecordsLost != 0, "layout.note-loss")
	note(harm&ConsumersStall != 0, "layout.note-stall")
	note(t.Acks == "all" && anyTopic(func(t Topic) bool {
		return !t.Assumed && t.MinISR == 1 && t.ReplicationFactor() > 1
	}), "layout.note-min-isr-1")
	note(t.union([]int{t.offsets}, all)&(SomeGroupsStop|ConsumersStop) != 0, "layout.note-groups")
	transactions := l.topicIndex(metadata.TransactionState)
	note(transactions >= 0 && t.union([]int{transactions}, all) != 0, "layout.note-transactions")
	note(anyTopic(func(t Topic) bool { return t.Assumed }), "layout.note-assumed")
	note(anyTopic(func(t Topic) bool { return t.MinISR > t.ReplicationFactor() }),
		"layout.note-capped")
	stopped := l.brokerIDs(func(b Broker) bool { return b.Down })
	note(len(stopped) > 0, "layout.note-down", "names", t.list(ranges(stopped)))
	note(l.anyPartition(func(p Partition) bool { return len(p.ISR) < len(p.Replicas) }),
		"layout.note-lagging")
	note(l.anyPartition(hasObservers), "layout.note-observers")
	note(len(l.zones()) == 0, "layout.note-no-racks")
	note(t.zonesAreBrokers(), "layout.note-zones-are-brokers")
	return notes
}

func (t tabulator) reduced(shown *Layout) string {
	l := t.Layout
	if len(shown.Brokers) == len(l.Brokers) &&
		shown.applicationPartitions() == l.applicationPartitions() {
		return ""
	}
	return t.say("layout.reduced", "partitions", shown.applicationPartitions(),
		"allpartitions", l.applicationPartitions(), "brokers", len(shown.Brokers),
		"allbrokers", len(l.Brokers))
}
