package audit

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
)

// wait is a time in which a producer could not write to a partition, in seconds.
type wait struct {
	producer    string
	partition   int32
	from, until api.Span
}

func TestWorstStall(t *testing.T) {
	const now = 100 // a wait that lasts until now is still open
	at := func(seconds api.Span) api.Time { return api.Time(seconds * api.Second) }
	for _, c := range []struct {
		name       string
		waits      []wait
		producer   string
		seconds    api.Span
		open       bool
		partitions []api.TP
	}{
		{name: "a short wait is no stall", waits: []wait{{"p", 0, 10, 13}}},
		{name: "the longest of those that have ended",
			waits:    []wait{{"p", 0, 10, 20}, {"q", 1, 10, 40}, {"r", 2, 10, 15}},
			producer: "q", seconds: 30, partitions: []api.TP{{Partition: 1}}},
		{name: "an open one, though a longer one has ended",
			waits:    []wait{{"p", 0, 10, 60}, {"q", 1, 95, now}, {"r", 2, 10, 70}},
			producer: "q", seconds: 5, open: true, partitions: []api.TP{{Partition: 1}}},
		{name: "partitions that stalled together",
			waits:    []wait{{"p", 2, 10, 40}, {"p", 0, 35, 45}},
			producer: "p", seconds: 30, partitions: []api.TP{{Partition: 0}, {Partition: 2}}},
		{name: "not those that stalled before or after",
			waits:    []wait{{"p", 0, 10, 20}, {"p", 1, 30, 60}, {"p", 2, 70, 80}},
			producer: "p", seconds: 30, partitions: []api.TP{{Partition: 1}}},
		{name: "not one that has recovered",
			waits:    []wait{{"p", 0, 50, now}, {"p", 1, 50, 70}},
			producer: "p", seconds: 50, open: true, partitions: []api.TP{{Partition: 0}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var a Audit
			for _, w := range c.waits {
				flow := Flow{Client: w.producer, TP: api.TP{Partition: w.partition}}
				a.Waiting(flow, at(w.from), at(w.until), (w.until-w.from)*api.Second, Obstacle{})
				if w.until != now {
					a.flow(flow).progress(at(w.until))
				}
			}
			hindered := func(Flow) bool { return true }
			worst := a.WorstStall(at(now), false, hindered)
			assert.Equal(t, c.producer, worst.Client)
			assert.Equal(t, c.seconds*api.Second, worst.Length)
			assert.Equal(t, c.open, worst.Open)
			assert.Equal(t, c.partitions, worst.Partitions)
			assert.Zero(t, a.WorstStall(at(now), true, hindered), "nobody reads")
		})
	}
}
