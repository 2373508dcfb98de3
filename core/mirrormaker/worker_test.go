package mirrormaker

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/tests/support/tally"
)

// rig is a worker between two clusters that are no more than lists of records.
type rig struct {
	t       require.TestingT
	now     api.Time
	config  Config
	w       *Worker
	topics  [2]map[string][]Record
	groups  [2]map[string][]Position
	waiting []Request
}

func newRig(t require.TestingT, properties ...Property) *rig {
	c, err := NewConfig("A", "B", append(properties,
		Property{"sync.group.offsets.enabled", "true"},
		Property{"sync.group.offsets.interval.seconds", "1"},
		Property{"emit.checkpoints.interval.seconds", "1"}))
	require.NoError(t, err)
	r := &rig{t: t, now: api.Start, config: c}
	for side := range r.topics {
		r.topics[side], r.groups[side] = map[string][]Record{}, map[string][]Position{}
	}
	r.topics[Source]["orders"] = nil
	return r
}

// produce appends a record at the source; skip leaves offsets out, as markers and compaction do.
func (r *rig) produce(skip int64) int64 {
	log := r.topics[Source]["orders"]
	offset := skip
	if n := len(log); n > 0 {
		offset += log[n-1].Offset + 1
	}
	r.topics[Source]["orders"] = append(log, Record{Partition: orders, Offset: offset,
		Value: fmt.Append(nil, offset)})
	return offset
}

func (r *rig) start() {
	w, asked := Start(r.now, r.config)
	r.w, r.waiting = &w, asked
}

// pass lets time pass and answers everything.
func (r *rig) pass(s api.Span) {
	for until := r.now.Add(s); r.now < until; r.now = r.now.Add(100 * api.Millisecond) {
		if r.w.Wake() <= r.now {
			r.waiting = append(r.waiting, r.w.Tick(r.now)...)
		}
		r.answer()
	}
}

func (r *rig) answer() {
	var waiting []Request
	for len(r.waiting) > 0 {
		q := r.waiting[0]
		r.waiting = r.waiting[1:]
		if body, ok := r.do(&q); ok {
			r.waiting = append(r.waiting, r.w.Answer(r.now, q.ID, body)...)
		} else {
			waiting = append(waiting, q)
		}
	}
	r.waiting = waiting
}

func (r *rig) do(q *Request) (Body, bool) {
	topics, groups := r.topics[q.Side], r.groups[q.Side]
	switch b := q.Body.(type) {
	case *Fetch:
		got := &Fetched{AtEnd: true, Next: append([]Position(nil), b.From...)}
		for i, from := range b.From {
			for _, x := range topics[from.Topic] {
				if x.Offset >= from.Offset {
					got.Records = append(got.Records, x)
					got.Next[i].Offset = x.Offset + 1
				}
			}
		}
		return got, b.AtOnce || len(got.Records) > 0
	case *Produce:
		got := &Produced{}
		for _, x := range b.Records {
			x.Offset = int64(len(topics[x.Topic]))
			topics[x.Topic] = append(topics[x.Topic], x)
			got.Offsets = append(got.Offsets, x.Offset)
		}
		return got, true
	case *ListTopics:
		return &Topics{[]Topic{{Name: "orders", Partitions: 1}}}, true
	case *ListGroups:
		got := &Groups{}
		for name, committed := range groups {
			got.Groups = append(got.Groups, Group{name, committed})
		}
		return got, true
	case *FetchOffsets:
		return &Group{b.Group, groups[b.Group]}, true
	case *CommitOffsets:
		groups[b.Name] = b.Committed
		r.w.Stir(r.now, q.Side)
	}
	return nil, true
}

// copied are the values at the target.
func (r *rig) copied() (out []string) {
	for _, x := range r.topics[Target]["A.orders"] {
		out = append(out, string(x.Value))
	}
	return out
}

// TestAKillCopiesAgainAStopDoesNot: what was not flushed is copied again.
func TestAKillCopiesAgainAStopDoesNot(t *testing.T) {
	r := newRig(t)
	r.produce(0)
	r.produce(0)
	r.start()
	r.pass(10 * api.Second)
	r.start() // as after kill -9, before the first flush
	r.pass(10 * api.Second)
	require.Equal(t, []string{"0", "1", "0", "1"}, r.copied())

	r.waiting = append(r.waiting, r.w.Stop(r.now)...)
	r.answer()
	require.True(t, r.w.Stopped())
	r.produce(0)
	r.start()
	r.pass(10 * api.Second)
	require.Equal(t, []string{"0", "1", "0", "1", "2"}, r.copied())
}

// TestExactlyOnceKnowsItsOffsets: records and offsets are one transaction, so that a kill copies
// nothing twice.
func TestExactlyOnceKnowsItsOffsets(t *testing.T) {
	r := newRig(t, Property{"B.exactly.once.source.support", "enabled"})
	r.produce(0)
	r.start()
	r.pass(api.Second)
	r.produce(0)
	r.pass(api.Second)
	r.start()
	r.pass(api.Second)
	require.Equal(t, []string{"0", "1"}, r.copied())
}

// TestNoGroupSkipsARecord: whatever is missing at the source and however often MirrorMaker is
// killed, a group that goes on at the target gets every record that it had not read at the source.
func TestNoGroupSkipsARecord(t *testing.T) {
	groups := tally.AtLeast(t, 30, "translated offsets")
	rapid.Check(t, func(t *rapid.T) {
		r := newRig(t, Property{"offset.lag.max", itoa(rapid.Int64Range(0, 5).Draw(t, "lag"))},
			Property{"B.offset.flush.interval.ms", "3000"})
		for range rapid.IntRange(1, 20).Draw(t, "records") {
			r.produce(rapid.Int64Range(0, 3).Draw(t, "hole"))
		}
		read := r.produce(0) // the group has read everything before this one
		r.groups[Source]["g"] = []Position{{orders, read}}
		r.start()
		for range rapid.IntRange(1, 6).Draw(t, "rounds") {
			r.pass(api.Span(rapid.IntRange(1, 50).Draw(t, "wait")) * 100 * api.Millisecond)
			r.produce(rapid.Int64Range(0, 3).Draw(t, "hole"))
			if rapid.Bool().Draw(t, "kill") {
				r.start()
			}
		}
		r.pass(5 * api.Second)
		for _, p := range r.groups[Target]["g"] {
			groups.Add(1)
			var rest []string
			for _, x := range r.topics[Target]["A.orders"][p.Offset:] {
				rest = append(rest, string(x.Value))
			}
			for _, x := range r.topics[Source]["orders"] {
				if x.Offset >= read {
					require.Contains(t, rest, string(x.Value))
				}
			}
		}
	})
}

func TestTheNextGroupSyncIsWithinItsInterval(t *testing.T) {
	r := newRig(t)
	r.produce(0)
	r.groups[Source]["g"] = []Position{{orders, 1}}
	r.start()
	require.Equal(t, api.Never, r.w.NextGroupSync(r.now), "it knows no group yet")
	r.pass(10 * api.Second)
	require.InDelta(t, 500, api.Span(r.w.NextGroupSync(r.now)-r.now).MS(), 500)
	require.Equal(t, []Sync{{Partition: orders}}, r.w.Syncs(orders),
		"the first record is synced once")
}
