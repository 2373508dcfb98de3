package screens

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/view"
)

// consumerTables lists the latest value of each key that each consumer has read by a step.
func (d Moment) consumerTables(w *world.World, readings []view.Reading, diary *view.Diary,
	step int) (tables []Table) {
	for i := range readings {
		r := &readings[i]
		readsAgain := slices.ContainsFunc(readings[i+1:], func(later view.Reading) bool {
			return later.Step <= step && later.Client == r.Client && later.Topic == r.Topic &&
				later.Part == r.Part
		})
		if r.Step > step || readsAgain || !r.Keyed() {
			continue
		}
		t := Table{Title: d.say("clients.consumer", "name", w.Name(r.Client)) + " · " +
			w.PartName(r.Topic, r.Part) + " · " + d.say("disk.read", "n", r.To),
			Columns: []string{d.say("table.key"), d.say("table.value"), d.say("table.offset")}}
		rows := r.Table(r.To)
		for _, row := range rows[:min(len(rows), rowsMax)] {
			isMissed := diary.Of(r.Topic, r.Part).Missed(&row, step)
			t.Rows = append(t.Rows, d.objectRow(w.Name(r.Client), row.Key,
				d.heldValue(&row, isMissed), fmt.Sprint(row.Offset)))
		}
		if len(rows) > rowsMax {
			t.More = d.say("replicas.more", "n", len(rows)-rowsMax)
		}
		tables = append(tables, t)
	}
	return tables
}

// heldValue is a value in a consumer's table. It is stale if the consumer has missed its deletion.
func (d Moment) heldValue(r *view.Record, stale bool) string {
	const spelledMax = 60 // bytes
	value := r.Value
	switch {
	case r.Kind == view.KindTombstone:
		value = d.say("table.tombstone")
	case r.Size > spelledMax:
		value = i18n.Bytes(d.Lang, int64(r.Size))
	}
	if stale {
		return d.say("storage.stale", "value", value)
	}
	return value
}

// compactionTable lists the latest passes of the cleaner by a step, what became of the tombstones,
// and the last write. It is absent while there is neither a pass nor a tombstone.
func (d Moment) compactionTable(w *world.World, diary *view.Diary, step int) []Table {
	type happening struct {
		view.Entry
		text string
	}
	var list []happening
	add := func(e view.Entry, text string) {
		if e.Known(step) {
			list = append(list, happening{e, text})
		}
	}
	for _, pass := range diary.Passes {
		add(pass, d.say("track.pass"))
	}
	for _, t := range diary.Tombstones {
		at := func(m view.Moment) view.Entry {
			return view.Entry{Moment: m, Node: t.Node, Topic: t.Topic, Part: t.Part}
		}
		add(at(t.Written), d.say("storage.written", "key", t.Key))
		add(at(t.Seen), d.say("storage.horizon", "key", t.Key, "ms", t.Horizon-api.Start.MS()))
		add(at(t.Gone), d.say("storage.removed", "key", t.Key))
	}
	if len(list) == 0 {
		return nil
	}
	for _, write := range slices.Backward(diary.Writes) {
		if write.Known(step) {
			add(write, d.say("storage.last-write"))
			break
		}
	}
	sorting.Stable(list, func(a, b happening) int { return a.Step - b.Step })
	t := Table{Title: d.say("storage.history"),
		Columns: []string{d.say("index.when"), d.say("storage.log"), d.say("storage.event")}}
	for _, h := range list[max(len(list)-rowsMax, 0):] {
		where := d.say("stage.broker", "n", cluster.Number(h.Node)) + " · " +
			w.PartName(h.Topic, h.Part)
		t.Rows = append(t.Rows,
			d.objectRow(h.Node.String(), i18n.Duration(d.Lang, h.At-api.Start.MS()), where, h.text))
	}
	return []Table{t}
}

// segmentAges adds the ages of the first and the newest record of a segment, unless they are ahead
// of the clock.
func (d Moment) segmentAges(l *log.Log, base int64, out *Selected) {
	i := l.SegmentIndex(base)
	if i < 0 || l.Segments[i].BaseOffset != base || len(l.Segments[i].Batches) == 0 {
		return
	}
	add := func(key string, timestamp int64) {
		if age := d.World.Now.MS() - timestamp; age >= 0 {
			addFact(out, d.say(key), i18n.Duration(d.Lang, age))
		}
	}
	add("storage.first-age", l.Segments[i].Batches[0].MaxTimestamp)
	add("storage.newest-age", l.Segments[i].LargestTimestamp())
}
