package incident

import (
	"slices"

	"highwater/sim/world"
	"highwater/viz/app/replay"
)

// recordHarms are the measures that count harmed records, the gravest first. Stranded records may
// yet arrive, so only a greater number of them outweighs skipped ones.
func recordHarms(o *world.Outcome) []string {
	unseen := []string{"skipped", "stranded"}
	if o.Stranded > o.Skipped+o.Unread {
		slices.Reverse(unseen)
	}
	return slices.Concat([]string{"lost", "deleted", "resurrected"}, unseen,
		[]string{"dropped", "duplicated", "reordered"})
}

// byGravity orders the measures for a headline. The gravest harm to records leads. Beside it
// stands something that still goes on, or else the gravest of what is over.
func byGravity(o *world.Outcome, ongoing, past []*replay.Measure) []*replay.Measure {
	rest := slices.Concat(ongoing, past)
	var first []*replay.Measure
	takeOne := func(ids ...string) bool {
		for _, id := range ids {
			i := slices.IndexFunc(rest, func(m *replay.Measure) bool { return m.ID == id })
			if i >= 0 {
				first = append(first, rest[i])
				rest = slices.Delete(rest, i, i+1)
				return true
			}
		}
		return false
	}
	if !takeOne(recordHarms(o)...) && len(ongoing) > 0 {
		takeOne(ongoing[0].ID)
	}
	if loops(o) {
		takeOne("duplicated")
	}
	if len(first) == 1 && slices.Contains(ongoing, first[0]) {
		takeOne(append(recordHarms(o), "failed")...)
	}
	return append(first, rest...)
}

// paragraph is a cause, with the IDs of the measures that it explains.
type paragraph struct {
	text     string
	measures []string
}

// addCauses gives a card its causes. In view are those of the headline's measures that no damage
// explains, and a last remaining copy.
func (w Words) addCauses(card *Card, o *world.Outcome, folded []paragraph, actions []Action,
	named []*replay.Measure) {
	show := func(i int) {
		card.Causes = append(card.Causes, folded[i].text)
		folded = slices.Delete(folded, i, i+1)
	}
	hasDamage := w.World != nil && len(w.World.Damage()) > 0
	for place, m := range named {
		i := slices.IndexFunc(folded,
			func(p paragraph) bool { return slices.Contains(p.measures, m.ID) })
		if i < 0 || place > 0 && !slices.Contains(recordHarms(o), m.ID) {
			continue
		}
		show(i)
		if place == 0 && hasDamage {
			card.AboveDamage = 1
		}
	}
	if len(card.Causes) == 0 && len(folded) > 0 && !hasDamage {
		show(0)
	}
	if len(o.SingleCopy) > 0 {
		card.Causes = append(card.Causes,
			w.say("outcome.single-copy", "parts", w.partitions(o.SingleCopy)))
	}
	card.InView = len(card.Causes)
	for _, p := range folded {
		card.Causes = append(card.Causes, p.text)
	}
	card.Causes = slices.Concat(card.Causes, w.lastAction(o, actions), w.risks(o))
	if !hasDamage { // a risk may be all that there is to say
		card.InView = max(card.InView, min(len(card.Causes), 1))
	}
}
