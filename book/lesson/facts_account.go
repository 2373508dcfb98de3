package lesson

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/producer"
	"highwater/sim/world"
)

// These facts give a machine's line what the simulator knows of the latest harm and hold-up.

// valuesFact lists the first few values of some records, and is none without any.
func valuesFact(values []string) value {
	const listedMax = 3
	text := strings.Join(values[:min(len(values), listedMax)], ", ")
	if len(values) > listedMax {
		text += "…"
	}
	return value{name: text, text: true, none: text == ""}
}

// latestDamageFact describes the damage of a kind that has grown last.
func latestDamageFact(w *world.World, kind, what string) value {
	var latest world.Damage
	var foundAt api.Time
	for _, d := range w.Damage() {
		if string(d.Kind) != kind {
			continue
		}
		if at := d.Records[len(d.Records)-1].At; at >= foundAt {
			latest, foundAt = d, at
		}
	}
	switch what {
	case "ago":
		return value{n: int64(w.Now - foundAt), time: true, none: latest.Count == 0}
	case "cause":
		return value{name: cmp.Or(string(latest.Cause.Reason), "no-damage")}
	case "leader":
		return value{n: int64(latest.Cause.Leader.Local()), none: latest.Cause.Leader == 0}
	}
	var values []string
	for _, r := range latest.Records {
		values = append(values, cmp.Or(r.Value, r.Key))
	}
	if what == "last" {
		values = values[max(len(values)-1, 0):]
	}
	return valuesFact(values)
}

// resentFact lists the records that a producer has sent in vain, and is still trying to deliver.
func resentFact(p *world.Producer) value {
	var values []string
	for i := range p.Client.Batches {
		b := &p.Client.Batches[i]
		if b.Attempts == 0 || b.Final != producer.Pending || p.Client.Closed {
			continue
		}
		for _, sent := range b.Records {
			values = append(values, recordValue(sent.Record.Value).String())
		}
	}
	return valuesFact(values)
}

// electedFact is the time since a partition's leader last changed.
func electedFact(w *world.World, tp api.TP) value {
	for _, n := range slices.Backward(w.Notables().List) {
		if n.Event.Kind == event.LeaderChanged && n.Event.Node.Cluster() == 0 &&
			slices.Contains(n.Partitions, tp) {
			return value{n: int64(w.Now - n.At), time: true}
		}
	}
	return value{none: true, time: true}
}
