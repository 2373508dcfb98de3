package interval

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/sim/world"
)

// activeSegments last from the first write to a segment of the first log that is written until its
// roll.
func (h history) activeSegments(Name) (all []Interval) {
	var first *event.Event
	isOpen := false
	for moment, e := range h.events() {
		if first == nil && e.Kind == event.Appended {
			first = e
		}
		if first == nil || e.Node != first.Node || e.Topic != first.Topic || e.Part != first.Part {
			continue
		}
		switch {
		case e.Kind == event.Appended && !isOpen:
			all, isOpen = append(all, Interval{From: moment, start: e}), true
		case e.Kind == event.Rolled && isOpen:
			all[len(all)-1].To, isOpen = moment, false
		}
	}
	if n := len(all); n > 0 && all[n-1].From.Step <= h.since { // the last roll is an earlier stop's
		return all[n-1:]
	}
	return all
}

// readAgeLimit ends a segment's interval at the age limit. Kafka counts that from the timestamp of
// the first batch, which need not be the time of its write.
func readAgeLimit(v *Interval, w *world.World) {
	const skewLeast = api.Second // less is the time that a batch takes to arrive
	write := v.start
	replica := w.Broker(write.Node).Replica(write.Topic, write.Part)
	if replica == nil {
		return
	}
	config := replica.Log.Config
	if later := v.last.Broker(write.Node).Replica(write.Topic, write.Part); later != nil {
		config = later.Log.Config // a new limit holds for the active segment too
	}
	v.Config, v.Configured = "segment.ms", api.Span(config.MaxSegmentMs())*api.Millisecond
	if config.MaxSegmentMs() < config.SegmentMs {
		v.Config = "max.compaction.lag.ms"
	}
	dated, jitter, base := v.From, api.Span(0), eventview.Appended(write).SegmentBase
	for _, segment := range replica.Log.Segments {
		if ms, ok := segment.FirstTimestamp(); ok && segment.BaseOffset == base {
			dated.At, jitter = api.FromMS(ms), api.Span(segment.RollJitter)*api.Millisecond
		}
	}
	switch skew := api.Span(dated.At - v.From.At); {
	case skew >= skewLeast:
		v.Timer = dated
	case skew > -skewLeast:
		dated = v.From
	}
	v.To = Moment{At: max(dated.At.Add(v.Configured-jitter), v.From.At), Step: v.From.Step}
}
