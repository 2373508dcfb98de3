package lesson

import (
	"slices"

	"highwater/sim/world"
)

var damageKinds = []string{"lost", "duplicated", "reordered", "skipped", "reread", "resurrected",
	"blocked"}

// damageFact describes the first remembered damage of a kind: its reason, its number of records and
// their first offset.
func damageFact(w *world.World, kind, fact, what string) (value, error) {
	if slices.Contains([]string{"ago", "leader", "latest", "last", "cause"}, what) {
		return latestDamageFact(w, kind, what), nil
	}
	all := w.Damage()
	i := slices.IndexFunc(all, func(d world.Damage) bool { return string(d.Kind) == kind })
	d, reason := world.Damage{From: -1}, "no-damage"
	if i >= 0 {
		d, reason = all[i], string(all[i].Cause.Reason)
	}
	if what == "reason" {
		return value{name: reason}, nil
	}
	v, err := pick(fact, what, []named{{"count", d.Count}, {"from", d.From}, {"reason", 0}})
	v.none = v.n < 0
	return v, err
}
