package interval

import (
	"highwater/core/api"
	"highwater/core/event"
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
			all, isOpen = append(all, Interval{From: moment}), true
		case e.Kind == event.Rolled && isOpen:
			all[len(all)-1].To, isOpen = moment, false
		}
	}
	if n := len(all); n > 0 && all[n-1].From.Step <= h.since { // the last roll is an earlier stop's
		return all[n-1:]
	}
	return all
}

// rollTimes last for segment.ms from the first write to a segment.
func (h history) rollTimes(name Name) (all []Interval) {
	for _, e := range h.events() {
		if e.Kind != event.Appended || int(e.Topic) >= len(h.world.Topics()) {
			continue
		}
		length := api.Span(h.world.Topics()[e.Topic].Config.SegmentMs) * api.Millisecond
		for _, v := range h.activeSegments(name) {
			all = append(all, Interval{From: v.From, Config: "segment.ms",
				To: Moment{v.From.At.Add(length), v.From.Step}})
		}
		break
	}
	return all
}
