package interval

import (
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
)

func (h history) outages(name Name) []Interval {
	return h.pair(pairing{perNode: true, starts: h.at(name, event.BrokerDown, event.BrokerPaused),
		ends: h.at(name, event.BrokerUp, event.BrokerResumed)})
}

func (h history) fencings(name Name) []Interval {
	return h.pair(pairing{perNode: true, config: "broker.session.timeout.ms",
		starts:  h.at(name, event.BrokerDown, event.BrokerPaused),
		ends:    h.at(name, event.Fenced),
		cancels: h.at(name, event.BrokerUp, event.BrokerResumed)})
}

// deletion is the life of a tombstone or a marker, on the replica that is first to act on it.
type deletion struct {
	Interval
	tp               api.TP
	offset           int64
	horizon, removed Moment
}

// deletions follows the record at an offset or, if none is named, all that get a delete horizon.
func (h history) deletions(name Name) (all []deletion) {
	named, _ := strconv.ParseInt(name.Of, 10, 64) // Parse has checked it
	index := func(e *event.Event, offset int64) int {
		return slices.IndexFunc(all, func(d deletion) bool {
			return d.tp == api.TP{Topic: e.Topic, Partition: e.Part} && d.offset == offset
		})
	}
	for _, e := range h.events() {
		getsHorizon := e.Why == why.TombstoneGetsHorizon || e.Why == why.MarkerGetsHorizon
		wanted, offset := e.Kind == event.RecordKept && getsHorizon, e.From
		if name.Of != "" {
			wanted, offset = e.Kind == event.Appended && e.From <= named && named <= e.To, named
		}
		if wanted && index(e, offset) < 0 {
			all = append(all, deletion{tp: api.TP{Topic: e.Topic, Partition: e.Part},
				offset: offset})
		}
	}
	for moment, e := range h.events() {
		for i := range all {
			all[i].note(moment, e)
		}
	}
	return all
}

func (d *deletion) note(moment Moment, e *event.Event) {
	if d.tp != (api.TP{Topic: e.Topic, Partition: e.Part}) || d.offset < e.From || d.offset > e.To {
		return
	}
	switch {
	case e.Kind == event.Appended && d.From.Step == 0:
		d.From, d.Marker = moment, !e.Peer.IsClient()
	case e.Kind == event.HorizonSet && d.horizon.Step == 0:
		d.horizon = Moment{api.FromMS(e.A), moment.Step}
		d.Marks = []Moment{{api.FromMS(e.A - e.B), moment.Step}}
		d.Config, d.Configured = "delete.retention.ms", api.Span(e.B)*api.Millisecond
	case e.Kind == event.RecordRemoved && e.From == d.offset && d.removed.Step == 0:
		d.removed = moment
	}
}

func (h history) tombstones(name Name) (all []Interval) {
	for _, d := range h.deletions(name) {
		all = append(all, Interval{From: d.From, To: d.removed, Marker: d.Marker})
	}
	return all
}

func (h history) horizons(name Name) (all []Interval) {
	for _, d := range h.deletions(name) {
		if d.To = d.horizon; d.To.Step == 0 {
			d.Cancelled = d.removed // a later record has replaced it
		}
		all = append(all, d.Interval)
	}
	return all
}
