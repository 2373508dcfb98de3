package replay

import (
	"slices"

	"highwater/sim/world"
)

// Verdict sums up an Effect.
type Verdict uint8

// The verdicts.
const (
	// Better: the most severe difference is a gain.
	Better Verdict = iota
	// TradeOff: there is a gain, at a more severe price or with a weaker guarantee.
	TradeOff
	// Worse: there is no gain, or some run loses or skips records, or stops a flow for good.
	Worse
	Same
	// Impossible: Kafka refuses the change in this history.
	Impossible
)

// Pair is the outcomes of one timing without a change and with it, once the retries have settled.
type Pair struct{ Own, Other world.Outcome }

// Difference is a gain or a price.
type Difference struct {
	Measure *world.Measure
	// Runs is in how many of the effect's runs it holds, and Pair is one of those.
	Runs int
	Pair
}

// Effect is the difference that a change makes.
type Effect struct {
	Change  Change
	Verdict Verdict
	// Runs is at how many start times it was measured. Pair has the user's own.
	Runs int
	Pair
	// Unsettled is the user's outcome at the end of the history, as the card has it.
	Unsettled world.Outcome
	// Gains and Prices are in order of severity. One measure can be both, in different runs.
	Gains, Prices []Difference
	// Weakens is set if the change gives up a guarantee.
	Weakens bool
	// Implied are the other configs that the change alters, as key=value.
	Implied []string
	// Skipped are the user's commands that cannot be given with the change.
	Skipped []string
	// Stale is set if the history has gone on since it was measured.
	Stale bool
}

// effectOf compares the results without and with a change, of which the first have the user's own
// timing.
func effectOf(c Change, own, other []*result) Effect {
	var pairs []Pair
	for i := range own {
		pairs = append(pairs, Pair{Own: own[i].outcome, Other: other[i].outcome})
	}
	e := judge(pairs, c.weakens(own[0].end))
	e.Change, e.Skipped = c, other[0].skipped
	e.Unsettled = *own[0].last
	e.Implied = c.Implied(own[0].end, other[0].end)
	return e
}

// judge finds the differences in the runs of a change, and gives the verdict.
func judge(pairs []Pair, weakens bool) Effect {
	e := Effect{Runs: len(pairs), Pair: pairs[0], Weakens: weakens}
	for i := range world.Measures {
		if gain, found := gainIn(&world.Measures[i], pairs); found {
			e.Gains = append(e.Gains, gain)
		}
		if price, found := priceIn(&world.Measures[i], pairs); found {
			e.Prices = append(e.Prices, price)
		}
	}
	switch {
	case len(e.Gains)+len(e.Prices) == 0:
		e.Verdict = Same
	case len(e.Gains) == 0 || e.Harms():
		e.Verdict = Worse
	case weakens, len(e.Prices) > 0 && e.Prices[0].severity() <= e.Gains[0].severity():
		e.Verdict = TradeOff
	}
	return e
}

// gainIn reports a gain if some run has it. It also holds in a run that has nothing to cure.
func gainIn(m *world.Measure, pairs []Pair) (gain Difference, found bool) {
	gain.Measure = m
	for _, p := range pairs {
		better := p.Compare(m) < 0
		if better || m.Of(&p.Own)+m.Of(&p.Other) == 0 {
			gain.Runs++
		}
		// "Nothing lost" must not stand for a run that only loses less.
		if better && (!found || m.Of(&gain.Other) == 0 && m.Of(&p.Other) > 0) {
			gain.Pair, found = p, true
		}
	}
	return gain, found
}

// priceIn reports a price if some run has it. A stall that does not end stands for the others.
func priceIn(m *world.Measure, pairs []Pair) (price Difference, found bool) {
	price.Measure = m
	for _, p := range pairs {
		if p.Compare(m) <= 0 {
			continue
		}
		switch open := m.Stall != nil && m.Stall(&p.Other).Open; {
		case !found || open && !price.lasts():
			price.Pair, price.Runs, found = p, 1, true
		case open == price.lasts():
			price.Runs++
		}
	}
	return price, found
}

// Compare is negative if the change clearly improves a measure, and positive if it worsens it.
func (p Pair) Compare(m *world.Measure) int {
	// A record that outlasts the settling has not failed yet, and is no success either.
	p.Own.Failed += p.Own.Pending
	p.Other.Failed += p.Other.Pending
	sign := compare(m, &p.Other, &p.Own)
	switch {
	case m.Irreversible && m.Of(&p.Other) > m.Of(&p.Own): // no such record is noise
		return 1
	case m.ID == "dropped" && m.Of(&p.Own) <= noise:
		return 0 // any restart can catch a lingering record
	case m.ID == "reads" && sign < 0 && p.Compare(world.MeasureOf("writes")) > 0:
		return 0 // the consumers merely have nothing to read
	}
	return sign
}

func (d *Difference) severity() int {
	return slices.IndexFunc(world.Measures,
		func(m world.Measure) bool { return m.ID == d.Measure.ID })
}

// lasts reports whether it is a stall that does not end.
func (d *Difference) lasts() bool {
	return d.Measure.Stall != nil && d.Measure.Stall(&d.Other).Open
}

// Harm reports whether a price is lost or skipped records, or a flow that stops for good.
func (d *Difference) Harm() bool { return d.Measure.Irreversible || d.lasts() }

// Harms reports whether any price is a Harm.
func (e *Effect) Harms() bool {
	return slices.ContainsFunc(e.Prices, func(d Difference) bool { return d.Harm() })
}

// gain returns the gain in a measure, or nil.
func (e *Effect) gain(m *world.Measure) *Difference {
	if i := slices.IndexFunc(e.Gains, func(d Difference) bool { return d.Measure == m }); i >= 0 {
		return &e.Gains[i]
	}
	return nil
}

// Leading returns the effect with its gain in a measure first.
func (e Effect) Leading(m *world.Measure) *Effect {
	if gain := e.gain(m); gain != nil {
		rest := slices.DeleteFunc(slices.Clone(e.Gains), func(d Difference) bool {
			return d.Measure == m
		})
		e.Gains = append([]Difference{*gain}, rest...)
	}
	return &e
}

// Cures reports whether the change is better, and improves a measure in every run.
func (e *Effect) Cures(m *world.Measure) bool {
	gain := e.gain(m)
	return e.Verdict == Better && gain != nil && gain.Runs == e.Runs
}

// Worst is the most severe measure that is above zero in the user's run.
func (e *Effect) Worst() *world.Measure {
	at := slices.IndexFunc(world.Measures, func(m world.Measure) bool { return m.Of(&e.Own) > 0 })
	return &world.Measures[max(at, 0)]
}
