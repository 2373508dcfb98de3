package audit

import (
	"slices"
	"sort"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

// groupReads is the records of one leader epoch that a group has received.
type groupReads struct {
	group   string
	tp      api.TP
	epoch   epochID
	offsets offsetSet
}

func (a *Audit) reads(group string, tp api.TP, epoch epochID) *offsetSet {
	for i := len(a.groups) - 1; i >= 0; i-- {
		if g := &a.groups[i]; g.tp == tp && g.epoch == epoch && g.group == group {
			return &g.offsets
		}
	}
	a.groups = append(a.groups, groupReads{group: group, tp: tp, epoch: epoch})
	return &a.groups[len(a.groups)-1].offsets
}

// Consumer is a reader of a partition. ID is 0 unless it is a member that polls continuously.
type Consumer struct {
	ID          api.NodeID
	Name, Group string
	Cluster     int
	// Config and Value say when it commits.
	Config, Value string
	// CommitsEarly is set if its auto-commit includes the records that poll has just returned.
	CommitsEarly bool
}

// reader is who last read a partition for a group, and why the group may read records again.
type reader struct {
	Consumer
	tp    api.TP
	cause Cause
}

func (a *Audit) reader(c *Consumer, tp api.TP) *reader {
	for i := range a.readers {
		if r := &a.readers[i]; r.tp == tp && r.Group == c.Group {
			return r
		}
	}
	a.readers = append(a.readers, reader{Consumer: *c, tp: tp})
	return &a.readers[len(a.readers)-1]
}

// Released notes that a member has lost a partition or, with topic -1, all of them.
func (a *Audit) Released(member api.NodeID, tp api.TP, reason Reason) {
	for i := range a.readers {
		if r := &a.readers[i]; r.ID == member && (tp.Topic < 0 || r.tp == tp) {
			r.cause = Cause{Reason: reason, Client: r.Name, Config: r.Config, Value: r.Value}
			r.ID = 0 // only the first sign of its end counts
		}
	}
}

// Rewound notes that somebody has moved a group's position or committed offset.
func (a *Audit) Rewound(group string, tp api.TP, cause Cause) {
	for i := range a.readers {
		if r := &a.readers[i]; r.Group == group && r.tp == tp {
			r.cause = cause
		}
	}
}

// CommitLost notes that a group's coordinator has an older offset than the group has committed.
func (a *Audit) CommitLost(cluster int, group string, tp api.TP) {
	for i := range a.readers {
		if r := &a.readers[i]; r.Cluster == cluster && r.Group == group && r.tp == tp {
			r.cause, r.ID = Cause{Reason: commitLost}, 0
		}
	}
}

// hasReceived reports whether a group has received the record that a log has at an offset.
func (a *Audit) hasReceived(at groupPartition, l *log.Log, offset int64) bool {
	epoch, _ := l.Epochs.EpochAt(offset)
	return a.reads(at.group, at.tp, a.epochID(at.cluster, at.tp, epoch)).has(offset)
}

// Delivered notes that a consumer got a record.
func (a *Audit) Delivered(sync SyncLookup, now api.Time, c *Consumer, tp api.TP,
	got *record.Record, epoch int32) {
	isNew := a.reads(c.Group, tp, a.epochID(c.Cluster, tp, epoch)).add(got.Offset, got.Offset+1) > 0
	var cause Cause
	if isNew {
		there, offset, isRepeated := a.receivedElsewhere(
			groupPartition{cluster: c.Cluster, group: c.Group, tp: tp},
			Origin{Offset: got.Offset, Epoch: epoch})
		if !isRepeated {
			return
		}
		cause = syncCause(sync, there, offset, got.Offset)
	}
	last := a.reader(c, tp)
	switch {
	case isNew:
		cause.Reason = translated
	case last.Cluster != c.Cluster, last.cause.Reason == otherCluster:
		from := last.Cluster
		if from == c.Cluster { // the fetch before has begun to repeat them
			from = last.cause.Broker.Cluster()
		}
		cause = syncCause(sync, Place{Cluster: from, TP: tp}, got.Offset, got.Offset)
		cause.Reason = otherCluster
		last.cause = cause
	case last.cause.Reason == "":
		cause.Reason = uncommitted
	default:
		cause = last.cause
	}
	cause.Group = c.Group
	a.report(Damage{Kind: Reread, Cluster: c.Cluster, TP: tp, Cause: cause, At: now, Count: 1,
		From: got.Offset, To: got.Offset + 1}, epoch,
		func(int64) []Record { return []Record{Describe(got, epoch)} })
}

// offsetSet is a sorted list of intervals that do not touch.
type offsetSet []interval

type interval struct{ from, to int64 }

// add inserts the offsets from one up to another, and returns how many of them are new.
func (s *offsetSet) add(from, to int64) (added int64) {
	if from >= to {
		return 0
	}
	list := *s
	first := sort.Search(len(list), func(i int) bool { return list[i].to >= from })
	last := first
	for ; last < len(list) && list[last].from <= to; last++ {
		from, to = min(from, list[last].from), max(to, list[last].to)
		added -= list[last].to - list[last].from
	}
	*s = slices.Replace(list, first, last, interval{from, to})
	return added + to - from
}

func (s offsetSet) has(offset int64) bool {
	i := sort.Search(len(s), func(i int) bool { return s[i].to > offset })
	return i < len(s) && s[i].from <= offset
}

// gaps returns the offsets from one up to another that the set lacks.
func (s offsetSet) gaps(from, to int64) (gaps []interval) {
	for _, x := range s {
		if end := min(x.from, to); from < end {
			gaps = append(gaps, interval{from, end})
		}
		from = max(from, x.to)
	}
	if from < to {
		gaps = append(gaps, interval{from, to})
	}
	return gaps
}
