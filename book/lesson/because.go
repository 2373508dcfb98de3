package lesson

import (
	"slices"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/chain"
	"highwater/sim/line"
	"highwater/sim/shown"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// because prints the chain behind the latest event that is of a kind or has a reason, both by their
// keys; without either the latest that has a reason at all.
func because(w *world.World, t *trace.Timeline, n int, key string) ([]shown.Line, error) {
	for ; n > 0; n-- {
		events := t.Step(n).Events
		for i := len(events) - 1; i >= 0; i-- {
			e := &events[i]
			if e.Why == why.None || key != "" && e.Kind.String() != key && e.Why.Key() != key {
				continue
			}
			return links(w, chain.Of(t, n, i)), nil
		}
	}
	known := askable()
	if slices.Contains(known, key) {
		return shown.Plain(key + ": no event has this reason yet"), nil
	}
	return nil, &line.Error{Key: line.ErrChoice, Got: clip(key), Want: "refuse, roll, segment-full",
		Hint: line.Nearest(key, known)}
}

// askable are the keys of everything that can have a reason, and of the reasons.
func askable() []string {
	var keys []string
	for _, k := range event.Kinds() {
		keys = append(keys, k.String())
	}
	for _, r := range why.All() {
		keys = append(keys, r.Key())
	}
	return keys
}

func links(w *world.World, list []chain.Link) []shown.Line {
	var out []shown.Line
	for i := range list {
		l := &list[i]
		out = append(out, shown.Event(w.Lines([]event.Event{l.Event})[0], &l.Event))
		switch s := &l.Setting; {
		case s.Key != "" && s.Line != "":
			out = append(out, shown.Line{Codes: "  " + s.Key + "=" + s.Value + " by: " + s.Line})
		case s.Key != "":
			out = append(out, shown.Line{Codes: "  " + s.Key + "=" + s.Value + " by default"})
		}
		if l.Line != "" {
			out = append(out, shown.Line{Codes: "  done by: " + l.Line})
		}
	}
	return out
}
