package incident

import (
	"strings"

	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/app/replay"
)

// Tone colours an effect. It is green only if it cures a measure in every run.
func Tone(e *replay.Effect, m *world.Measure) string {
	switch {
	case e.Cures(m):
		return string(subject.Good)
	case e.Verdict == replay.TradeOff:
		return string(subject.Warn)
	case e.Verdict == replay.Worse:
		return string(subject.Bad)
	}
	return ""
}

// effectMost is how many gains, and how many prices, a phrase names. Harm is always named.
const effectMost = 2

// Effect is a phrase such as "nothing lost, but writes wait 30 s".
func (w Words) Effect(e *replay.Effect) string {
	if e.Verdict == replay.Impossible {
		return w.say("again.impossible")
	}
	gains, prices := w.differences(e, e.Gains, false), w.differences(e, e.Prices, true)
	if e.Weakens {
		prices = append(prices, w.say("again.weaker"))
	}
	if e.Verdict == replay.Same {
		gains = []string{w.say("again.same")}
	}
	switch gain, price := strings.Join(gains, ", "), strings.Join(prices, ", "); {
	case e.Verdict == replay.Worse && gain != "":
		return w.say("again.worse-though", "prices", price, "gains", gain)
	case e.Verdict == replay.Worse:
		return w.say("again.worse", "prices", price)
	case price != "":
		return w.say("again.but", "gains", gain, "prices", price)
	default:
		return gain
	}
}

// differences words the most severe gains or prices, and says which of them depend on the timing.
func (w Words) differences(e *replay.Effect, list []replay.Difference,
	prices bool) (phrases []string) {
	for _, d := range list {
		minor := d.Measure.Seconds || d.Measure.ID == "reads" && !d.Other.Reads.Open
		isDispensable := len(phrases) > 0 && (minor || len(phrases) >= effectMost)
		if isDispensable && !(prices && d.Harm()) {
			continue
		}
		phrase := w.changed(e, &d)
		if d.Runs < e.Runs {
			phrase = w.say("again.sometimes", "what", phrase, "n", d.Runs, "runs", e.Runs)
		}
		phrases = append(phrases, phrase)
	}
	return phrases
}

// changed is a measure in the run with a change, beside the user's own if neither is zero. A
// baseline that is not the number on the card is named as such.
func (w Words) changed(e *replay.Effect, d *replay.Difference) string {
	m := d.Measure
	own, other := m.Of(&d.Own), m.Of(&d.Other)
	switch {
	case m.ID == "failed" && d.Other.Pending > 0:
		return w.say("again.unacknowledged", "n", w.real(other+d.Other.Pending))
	case m.Stall != nil && m.Stall(&d.Other).Open:
		key, stalled := "again."+m.ID+"-open", m.Stall(&d.Other).Partitions
		if before := m.Stall(&d.Own); before.Open && len(before.Partitions) > len(stalled) {
			key = "again." + m.ID + "-fewer"
		}
		return w.say(key, "parts", w.Partitions(stalled))
	case own == 0 || other == 0 || m.Stall != nil && m.Stall(&d.Own).Open:
		return w.Measure(m, &d.Other)
	}
	key, baseline := "again.instead", &e.Own
	switch against := (replay.Pair{Own: e.Own, Other: d.Other}); {
	case m.Of(&e.Own) == 0 || against.Compare(m) != d.Compare(m) ||
		m.Stall != nil && m.Stall(&e.Own).Open:
		key, baseline = "again.instead-shifted", &d.Own
	case m.Of(&e.Own) != m.Of(&e.Unsettled):
		key = "again.instead-settled"
	}
	return w.say(key, "other", w.Measure(m, &d.Other), "own", w.cell(m, baseline))
}

// cell is a measure of a settled run, without its name.
func (w Words) cell(m *world.Measure, o *world.Outcome) string {
	switch {
	case m.Seconds:
	case m.Stall == nil:
		return i18n.Number(w.real(m.Of(o)))
	case m.Stall(o).Open:
		return w.say("again.cell-open")
	case m.Of(o) == 0:
		return w.say("again.cell-none")
	}
	return w.seconds(m.Of(o))
}
