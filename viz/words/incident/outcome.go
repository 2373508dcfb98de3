package incident

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
)

// Card is the outcome of an incident. The causes of damaged records are in Panel.Damage.
type Card struct {
	Headline string `json:"headline"`
	Tone     string `json:"tone"`   // "good", "warn" or "bad"
	Totals   string `json:"totals"` // what the headline leaves out, and whether the result is final
	// Causes say where records did not move, and why. The first InView of them are not folded, and
	// the first AboveDamage stand before the damage, because they explain something graver.
	Causes      []string `json:"causes"`
	InView      int      `json:"inView"`
	AboveDamage int      `json:"aboveDamage"`
}

// Measure is a phrase such as "6 records lost" or "writes waited 9 s".
func (w Words) Measure(m *world.Measure, o *world.Outcome) string {
	n := m.Of(o)
	switch {
	case n == 0:
		return w.say("outcome." + m.ID + "-none")
	case m.Seconds:
	case m.ID == "skipped" && o.Skipped == 0:
		return w.say("outcome.unread", "n", w.real(n))
	case m.ID == "duplicated" && loops(o):
		return w.say("outcome.duplicated-loop", "n", w.real(n))
	case m.ID == "stranded" && len(o.Mirroring) == 1 && o.Mirroring[0].StrandedInTarget == n:
		return w.say("outcome.stranded-in-target", "n", w.real(n),
			"cluster", cluster.Letter(o.Mirroring[0].Target))
	case m.Stall == nil:
		return w.say("outcome."+m.ID, "n", w.real(n))
	case m.Stall(o).Open && w.hasSeveralClients(m.Stall(o) == &o.Reads):
		return w.say("outcome."+m.ID+"-open-of", "time", w.seconds(n), "client", m.Stall(o).Client)
	case m.Stall(o).Open:
		return w.say("outcome."+m.ID+"-open", "time", w.seconds(n))
	case m.Stall(o).Times > 1:
		return w.say("outcome."+m.ID+"-often", "time", w.seconds(n))
	}
	return w.say("outcome."+m.ID, "time", w.seconds(n))
}

// hasSeveralClients reports whether a stall must name its group, or else its producer, because
// another one may have gone on.
func (w Words) hasSeveralClients(reads bool) bool {
	switch {
	case w.World == nil:
		return false
	case reads:
		return slices.ContainsFunc(w.World.Members,
			func(m world.Member) bool { return m.Group != w.World.Members[0].Group })
	}
	return len(w.World.Producers) > 1
}

func (w Words) seconds(n int64) string {
	return i18n.Duration(w.Lang, (api.Span(n) * api.Second).MS())
}

// loops reports whether MirrorMaker 2 keeps copying the same records back and forth.
func loops(o *world.Outcome) bool {
	return slices.ContainsFunc(o.Mirroring, func(m world.Mirroring) bool { return m.Loops })
}

// real converts simulated records to those that they stand for.
func (w Words) real(records int64) int64 {
	if w.World == nil {
		return records
	}
	return w.World.Link.Real(records)
}
