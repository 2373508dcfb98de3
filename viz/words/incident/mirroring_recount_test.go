package incident_test

import (
	"fmt"
	"slices"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/world"
)

// stored is a record in a log. No two records of a history have the same value and timestamp.
type stored struct {
	id      string
	offset  int64
	at      api.Time
	aborted bool
}

// recount follows two clusters by the contents of their records. It shares nothing with the
// simulator's account, which follows offsets and leader epochs.
type recount struct {
	t require.TestingT
	w *world.World
	// received has where the group got each record.
	received     map[string][]position
	skipped      map[string]bool
	reread       int64
	acknowledged []stored
}

type position struct {
	cluster int
	offset  int64
}

func (r *recount) decode(l *log.Log, from, to int64) (list []stored) {
	open := 0 // only one transaction is open at a time
	for _, segment := range l.Segments {
		for _, b := range segment.Batches {
			if b.LastOffset() < from || b.BaseOffset >= to {
				continue
			}
			if b.Control() {
				marker, err := record.ParseControl(b)
				for ; open > 0; open-- {
					list[len(list)-open].aborted = err == nil && marker.Type == record.ControlAbort
				}
				continue
			}
			records, err := b.Records()
			require.NoError(r.t, err)
			for _, x := range records {
				if x.Offset < from || x.Offset >= to {
					continue
				}
				list = append(list, stored{id: fmt.Sprint(string(x.Value), "@", x.Timestamp),
					offset: x.Offset, at: api.FromMS(x.Timestamp)})
				if b.Transactional() {
					open++
				}
			}
		}
	}
	return slices.DeleteFunc(list, func(x stored) bool { return x.aborted })
}

// logOf is the leader's log, or the longest one of an offline partition.
func logOf(c *world.Cluster, topic, partition int32) *log.Log {
	if leader := c.LeaderReplica(topic, partition); leader != nil {
		return leader.Log
	}
	l := &log.Log{}
	for _, b := range c.Brokers {
		if x := b.Replica(topic, partition); x != nil && x.Log.EndOffset > l.EndOffset {
			l = x.Log
		}
	}
	return l
}

func (r *recount) topic(cluster int, name string) (list []stored) {
	c := &r.w.Clusters[cluster]
	topic := c.Image().TopicIndex(name)
	for n := int32(0); c.Partition(topic, n) != nil; n++ {
		l := logOf(c, topic, n)
		list = append(list, r.decode(l, 0, l.EndOffset)...)
	}
	return list
}

// observe follows the producer, and the group, which began at the start of the topic.
func (r *recount) observe(step event.Step) {
	for _, e := range step.Events {
		if e.Kind == event.SendDone && e.Code == errcode.None {
			l := logOf(r.w.Of(e.Node), e.Topic, e.Part)
			offset := eventview.SendDone(&e).Offset
			r.acknowledged = append(r.acknowledged, r.decode(l, offset, offset+1)...)
		}
		if e.Kind != event.MemberFetched && e.Kind != event.PositionReset {
			continue
		}
		l := r.w.Broker(e.Peer).Replica(e.Topic, e.Part).Log
		if e.Kind == event.PositionReset {
			r.pass(l, e.To)
			continue
		}
		r.pass(l, e.From)
		for _, x := range r.decode(l, e.From, e.To) {
			here := position{cluster: e.Peer.Cluster(), offset: x.offset}
			if slices.ContainsFunc(r.received[x.id],
				func(p position) bool { return p == here || p.cluster != here.cluster }) {
				r.reread++ // a second copy in the same log is a duplicate instead
			}
			r.received[x.id] = append(r.received[x.id], here)
		}
	}
}

// pass notes that the group is at an offset.
func (r *recount) pass(l *log.Log, offset int64) {
	for _, x := range r.decode(l, 0, min(offset, l.HW)) {
		if r.received[x.id] == nil {
			r.skipped[x.id] = true
		}
	}
}

func idsOf(list []stored) map[string]bool {
	ids := map[string]bool{}
	for _, x := range list {
		ids[x.id] = true
	}
	return ids
}

func without(list, others []stored) []stored {
	known := idsOf(others)
	return slices.DeleteFunc(slices.Clone(list), func(x stored) bool { return known[x.id] })
}

func (r *recount) promised(list []stored) []stored {
	return without(list, without(list, r.acknowledged))
}
