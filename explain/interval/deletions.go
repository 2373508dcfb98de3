package interval

import (
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
)

// Deletion is the life of a tombstone or a transaction marker.
type Deletion struct {
	// Replica is the broker whose copy is followed, or 0 for whichever is first to act on it.
	Replica api.NodeID
	TP      api.TP
	Offset  int64
	// Pass is the compaction that set the Horizon, delete.retention.ms later.
	Written, Pass, Horizon, Removed Moment

	marker, postponed, coordinated bool
}

// Note follows the record through the next event of its trace.
func (d *Deletion) Note(moment Moment, e *event.Event) {
	if d.TP != (api.TP{Topic: e.Topic, Partition: e.Part}) ||
		d.Replica != 0 && d.Replica != e.Node {
		return
	}
	inBatch := e.From <= d.Offset && d.Offset <= e.To
	switch {
	case e.Kind == event.Appended && inBatch && d.Written.Step == 0:
		d.Written, d.marker = moment, !e.Peer.IsClient()
	case e.Kind == event.HorizonSet && inBatch && d.Horizon.Step == 0:
		set := eventview.NewHorizon(e)
		d.Pass = Moment{At: api.FromMS(set.HorizonMS - set.DeleteRetentionMS), Step: moment.Step}
		d.Horizon = Moment{At: api.FromMS(set.HorizonMS), Step: moment.Step}
	case e.Kind == event.CleanDone && d.Offset < e.To && d.Horizon.Step == 0:
		d.postponed = true
	case e.Kind == event.RecordRemoved && e.From == d.Offset && d.Removed.Step == 0:
		d.Removed = moment
	}
}

// deletions follows the record at an offset or, if none is named, all that get a delete horizon.
func (h history) deletions(name Name) (all []Deletion) {
	named, _ := strconv.ParseInt(name.Of, 10, 64) // Parse has checked it
	for _, e := range h.events() {
		getsHorizon := e.Why == why.TombstoneGetsHorizon || e.Why == why.MarkerGetsHorizon
		wanted, offset := e.Kind == event.RecordKept && getsHorizon, e.From
		if name.Of != "" {
			wanted, offset = e.Kind == event.Appended && e.From <= named && named <= e.To, named
		}
		d := Deletion{TP: api.TP{Topic: e.Topic, Partition: e.Part}, Offset: offset}
		if wanted && !slices.Contains(all, d) {
			all = append(all, d)
		}
	}
	for moment, e := range h.events() {
		for i := range all {
			h.noteCoordinatedPass(&all[i], moment, e)
			all[i].Note(moment, e)
		}
	}
	return all
}

// noteCoordinatedPass asks the cleaner whether a pass has started the record's timer. Coordinated
// compaction keeps that with the segment, and so writes no delete horizon.
func (h history) noteCoordinatedPass(d *Deletion, moment Moment, e *event.Event) {
	awaitsTimer := d.Written.Step != 0 && d.Horizon.Step <= 0 && d.Removed.Step <= 0
	if e.Kind != event.CleanDone || !awaitsTimer ||
		d.TP != (api.TP{Topic: e.Topic, Partition: e.Part}) {
		return
	}
	r := h.trace.World(moment.Step).Broker(e.Node).Replica(e.Topic, e.Part)
	if r == nil || r.Cleaning().Coordinated == nil {
		return
	}
	if expiry, started := r.Cleaning().Expiry(r.Log, d.Offset, d.marker); started {
		d.Pass = Moment{At: api.FromMS(expiry - r.Log.Config.DeleteRetentionMs), Step: moment.Step}
		d.Horizon, d.coordinated = Moment{At: api.FromMS(expiry), Step: moment.Step}, true
	}
}

func (h history) tombstones(name Name) (all []Interval) {
	for _, d := range h.deletions(name) {
		all = append(all, Interval{From: d.Written, To: d.Removed, Marker: d.marker})
	}
	return all
}

func (h history) horizons(name Name) (all []Interval) {
	for _, d := range h.deletions(name) {
		v := Interval{From: d.Written, Timer: d.Pass, To: d.Horizon, Marker: d.marker,
			Postponed: d.postponed, Coordinated: d.coordinated, Removed: d.Removed}
		if d.Horizon.Step == 0 {
			v.Cancelled = d.Removed // a later record has replaced it
		} else {
			v.Config, v.Configured = "delete.retention.ms", api.Span(d.Horizon.At-d.Pass.At)
		}
		all = append(all, v)
	}
	return all
}
