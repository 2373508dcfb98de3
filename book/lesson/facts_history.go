package lesson

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/sim/outage"
	"highwater/sim/world"
)

// replayable is a run that still has the world after each of its steps.
type replayable interface {
	outage.Source
	World(step int) *world.World
}

// storageHistoryFact is a fact about what happened to a log earlier in a run. It reports whether
// the name is such a fact.
func storageHistoryFact(w *world.World, source outage.Source, name string) (value, bool, error) {
	run, ok := source.(replayable)
	if !ok {
		return value{}, false, nil
	}
	who, what, _ := strings.Cut(name, ".")
	key, ofTable := strings.CutPrefix(what, "table.value.")
	switch {
	case ofTable && w.Consumer(who) != nil:
		v, err := tableValue(run, w.Consumer(who), key)
		return v, true, err
	case name == "expired.age", name == "expired.limit":
		return expiryFact(run, what), true, nil
	case name == "remote.time":
		return remoteReadTime(run), true, nil
	case name == "lookup.batches":
		return scannedBatches(run), true, nil
	}
	return value{}, false, nil
}

// eventsOf yields the events of some kinds in order, each with its step.
func eventsOf(run outage.Source, kinds ...event.Kind) func(func(int, event.Event) bool) {
	return func(yield func(int, event.Event) bool) {
		for step := 1; step <= run.Len(); step++ {
			for _, e := range run.Step(step).Events {
				if slices.Contains(kinds, e.Kind) && !yield(step, e) {
					return
				}
			}
		}
	}
}

// segmentOf finds a segment of the partition that an event names, or returns nil.
func segmentOf(w *world.World, e event.Event, base int64) *log.Segment {
	r := w.Broker(e.Node).Replica(e.Topic, e.Part)
	for i := 0; r != nil && i < len(r.Log.Segments); i++ {
		if r.Log.Segments[i].BaseOffset == base {
			return &r.Log.Segments[i]
		}
	}
	return nil
}

// expiryFact describes the first segment that retention.ms deleted: the age of its first batch at
// that moment, or the limit.
func expiryFact(run outage.Source, what string) value {
	for _, e := range eventsOf(run, event.SegmentRemoved) {
		if e.Why != why.RetentionMs {
			continue
		}
		expiry := eventview.RetentionTime(&e)
		newestAge, limit, newest := expiry.AgeMS, expiry.LimitMS, expiry.NewestTimestamp
		if what == "limit" {
			return value{n: limit * int64(api.Millisecond), time: true}
		}
		if e.Time == 0 { // compaction had emptied the segment
			break
		}
		age := api.Span(api.FromMS(newest+newestAge) - e.Time)
		unit := api.Second
		if age >= 10*api.Minute {
			unit = api.Minute
		}
		expired := min(age, api.Span(limit)*api.Millisecond) // rounding must not undo the expiry
		return value{n: int64(max(age-age%unit, expired)), time: true}
	}
	return value{none: true, time: true}
}

// remoteReadTime is how long the latest read from remote storage took, or would have taken.
func remoteReadTime(run outage.Source) value {
	latest := value{none: true, time: true}
	for _, e := range eventsOf(run, event.RemoteRead, event.RemoteUnread) {
		ms := eventview.RemoteRead(&e).TookMS
		if e.Kind == event.RemoteUnread {
			ms = eventview.RemoteUnread(&e).RequestMS
		}
		latest = value{n: ms * int64(api.Millisecond), time: true}
	}
	return latest
}

// scannedBatches is the number of batches that the latest lookup read.
func scannedBatches(run replayable) value {
	var lookup event.Event
	lookupStep := 0
	for step, e := range eventsOf(run, event.LookedUp) {
		lookup, lookupStep = e, step
	}
	if lookupStep == 0 {
		return value{none: true}
	}
	scan := eventview.LookedUp(&lookup)
	bytes, from, base := scan.ScannedBytes, scan.Position, scan.SegmentBase
	segment := segmentOf(run.World(lookupStep), lookup, base)
	if segment == nil {
		return value{none: true}
	}
	var batches value
	for _, position := range segment.Positions {
		if from <= int64(position) && int64(position) < from+bytes {
			batches.n++
		}
	}
	return batches
}

// tableValue is a consumer's value for a key after all its reads. A consumer in a group keeps its
// table from one read to the next; any other builds it anew.
func tableValue(run replayable, c *world.Consumer, key string) (value, error) {
	if c.Group == "" {
		return keyValue(&c.Reading, key)
	}
	held := value{none: true, text: true}
	for step, e := range eventsOf(run, event.ConsumerRead) {
		if e.Node != c.ID {
			continue
		}
		r := run.World(step).Broker(e.Peer).Replica(e.Topic, e.Part)
		if r == nil {
			return value{}, fmt.Errorf("%s has read a replica that no longer exists", c.Name)
		}
		world.Poll(r.Log, c.Committed, e.From, func(read *record.Record) bool {
			if read.Offset < e.To && string(read.Key) == key {
				held = recordValue(read.Value)
			}
			return read.Offset < e.To
		})
	}
	return held, nil
}

// recordValue is the start of a record's value, or none for a tombstone.
func recordValue(bytes []byte) value {
	const lengthMax = 48
	if bytes == nil {
		return value{none: true, text: true}
	}
	start := strings.ToValidUTF8(string(bytes[:min(len(bytes), lengthMax)]), "")
	return value{name: cmp.Or(start, `""`), text: true}
}
