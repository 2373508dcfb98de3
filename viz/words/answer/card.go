package answer

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/configs"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/events"
	"highwater/viz/words/incident"
)

// Summary is the answer of a running cluster, with the card that its panel has for it.
type Summary struct {
	Findings []Finding
	Card     *incident.Card
	// IsHarmless says that nothing at all has gone wrong, and IsOver that nothing has been damaged
	// or waits any longer.
	IsHarmless, IsOver bool
	// Tally counts every kind of harm to records. It is empty unless there are several kinds.
	Tally string
}

// headlineMost is how many phrases a headline has.
const headlineMost = 2

// Summary has the totals of the whole run, and its findings.
func (r Run) Summary() *Summary { return r.summary(r.World.Outcome()) }

func (r Run) summary(o world.Outcome) *Summary {
	words := r.incident()
	s := &Summary{Findings: r.findings(o), Card: &incident.Card{Tone: string(subject.Good)}}
	goesOn := slices.ContainsFunc(world.Measures,
		func(m world.Measure) bool { return lasts(&m, &o) })
	isUncounted := slices.ContainsFunc(o.Mirroring,
		func(m world.Mirroring) bool { return len(m.Uncounted) > 0 })
	var phrases, harmed []string
	for _, m := range measuresByGravity(&o) {
		phrases = append(phrases, words.Measure(m, &o))
		if slices.Contains(recordHarms(&o), m.ID) {
			harmed = append(harmed, words.Measure(m, &o))
		}
	}
	if len(harmed) > 1 {
		s.Tally = events.Capital(strings.Join(harmed, "; "))
	}
	s.IsHarmless = phrases == nil && !isUncounted
	if !s.IsHarmless || o.NoQuorum || len(o.Fragile) > 0 {
		s.Card.Tone = string(subject.Warn)
	}
	lost := o.Lost + o.Deleted + o.Resurrected + o.Skipped + o.Unread + o.Dropped + o.Failed
	if lost+o.Duplicated+o.Reordered > 0 {
		s.Card.Tone = string(subject.Bad)
	}
	s.IsOver = s.Card.Tone != string(subject.Bad) && !goesOn
	noLoss := r.say("outcome.no-loss")
	if goesOn {
		noLoss = r.say("outcome.no-loss-yet")
	}
	switch {
	case s.IsHarmless:
		phrases = []string{noLoss, r.say("outcome.no-stall")}
	case isUncounted:
		phrases = append(phrases, r.say("outcome.copy-unread"))
	case lost == 0 && o.Stranded == 0 && !failoverLoses(&o):
		phrases = slices.Insert(phrases, placeOfNoLoss(&o, s.Card.Tone), noLoss)
	}
	named := min(len(phrases), headlineMost)
	s.Card.Headline = events.Capital(strings.Join(phrases[:named], "; "))
	s.Card.Totals = r.totals(&o, phrases[named:])
	r.addCauses(s, &o)
	return s
}

// Gravest is the finding of the verdict, or nil while nothing is harmed or waits.
func (s *Summary) Gravest() *Finding {
	i := slices.IndexFunc(s.Findings,
		func(f Finding) bool { return f.Damage != nil || f.Tone == fateview.Bad || !s.IsOver })
	if i < 0 {
		return nil
	}
	return &s.Findings[i]
}

// placeOfNoLoss is after all that goes on, and after a harm.
func placeOfNoLoss(o *world.Outcome, tone string) (at int) {
	for i := range world.Measures {
		if lasts(&world.Measures[i], o) {
			at++
		}
	}
	if tone == string(subject.Bad) {
		at++
	}
	return at
}

func lasts(m *world.Measure, o *world.Outcome) bool {
	return m.Of(o) > 0 && (m.Backlog || m.Stall != nil && m.Stall(o).Open)
}

// failoverLoses reports whether an offline source has records that its standby lacks.
func failoverLoses(o *world.Outcome) bool {
	return slices.ContainsFunc(o.Mirroring,
		func(m world.Mirroring) bool { return m.CanFailOver && m.OnlyInSource > 0 })
}

// measuresByGravity lists those above zero in the order of the findings. But beside a harm to
// records stands something that still goes on, and beside that the sends that it has cost.
func measuresByGravity(o *world.Outcome) (list []*world.Measure) {
	for i := range world.Measures {
		if m := &world.Measures[i]; m.Of(o) > 0 && (!m.Seconds || o.Reads.Length == 0) {
			list = append(list, m)
		}
	}
	rankOf := func(m *world.Measure) int {
		return rank(&Finding{Harm: m.ID, GoesOn: lasts(m, o)}, o)
	}
	sorting.Stable(list, func(a, b *world.Measure) int {
		if a.Stall != nil && b.Stall != nil && rankOf(a) == rankOf(b) && a.Of(o) > 2*b.Of(o) {
			return -1 // a much longer stall
		}
		return rankOf(a) - rankOf(b)
	})
	second := slices.IndexFunc(list, func(m *world.Measure) bool {
		if slices.ContainsFunc(o.Mirroring, func(m world.Mirroring) bool { return m.Loops }) {
			return m.ID == "duplicated"
		} else if lasts(list[0], o) {
			return m != list[0] && (m.ID == "failed" || slices.Contains(recordHarms(o), m.ID))
		}
		return lasts(m, o)
	})
	if second > 1 {
		m := list[second]
		list = slices.Insert(slices.Delete(list, second, second+1), 1, m)
	}
	return list
}

// totals has what the headline leaves out, and says whether the outcome is final.
func (r Run) totals(o *world.Outcome, phrases []string) string {
	totals := append([]string{r.say("outcome.acknowledged", "n",
		r.World.Link.Real(o.Acknowledged))},
		phrases...)
	add := func(key string, n int64) {
		if n > 0 {
			totals = append(totals, r.say(key, "n", r.World.Link.Real(n)))
		}
	}
	if o.Writes.Open {
		add("outcome.pending", o.Pending)
	}
	add("outcome.failed-written", o.FailedYetWritten)
	add("outcome.abandoned", o.Abandoned-o.Dropped)
	status := r.say("outcome.not-final")
	if o.Final {
		status = r.say("outcome.final")
	}
	if scale := r.World.Link.Real(1); scale > 1 {
		status += " " + r.say("acted.bandwidth-scale", "n", scale)
	}
	return events.Capital(strings.Join(totals, "; ")) + ". " + status
}

// addCauses gives the card the findings that the panel's list of damage lacks, and the risks. In
// view are the gravest finding, and a last remaining copy.
func (r Run) addCauses(s *Summary, o *world.Outcome) {
	card, hasDamage := s.Card, false
	for _, f := range s.Findings {
		if f.Damage == nil {
			card.Causes = append(card.Causes, sentences(f.Text, f.Cause))
		}
		hasDamage = hasDamage || f.Damage != nil
	}
	if len(s.Findings) > 0 && s.Findings[0].Damage == nil {
		card.InView = 1
	}
	if hasDamage {
		card.AboveDamage = card.InView
	}
	parts := r.incident().Partitions
	if len(o.SingleCopy) > 0 {
		card.Causes = slices.Insert(card.Causes, card.InView,
			r.say("outcome.single-copy", "parts", parts(o.SingleCopy)))
		card.InView++
	}
	if o.NoQuorum {
		card.Causes = append(card.Causes, r.say("outcome.risk-quorum"))
	}
	fragile := slices.DeleteFunc(slices.Clone(o.Fragile),
		func(tp api.TP) bool { return slices.Contains(o.SingleCopy, tp) })
	if len(fragile) > 0 {
		card.Causes = append(card.Causes, r.say("outcome.risk-isr", "parts", parts(fragile)))
	}
	if !hasDamage { // a risk may be all that there is to say
		card.InView = max(card.InView, min(len(card.Causes), 1))
	}
}

// Causes are those of some findings, for advice. A failover that is due comes first. Last come the
// records that are read again, and the few that any restart can catch in a buffer.
func Causes(findings []Finding) (causes []configs.Cause) {
	const lingering = 2
	var last []configs.Cause
	for _, f := range findings {
		c := configs.Cause{Harm: f.Harm, Reason: f.Reason}
		switch {
		case f.Harm == "" || f.Reason == "":
		case f.Reason == standbyReady:
			causes = slices.Insert(causes, 0, c)
		case f.Harm == "reread", f.Harm == "dropped" && 0 < f.count && f.count <= lingering:
			last = append(last, c)
		default:
			causes = append(causes, c)
		}
	}
	return append(causes, last...)
}
