package try

import (
	"slices"

	"highwater/core/api"
	"highwater/explain/fate"
	"highwater/sim/rerun"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/app/replay"
	"highwater/viz/words/answer"
	"highwater/viz/words/fates"
	"highwater/viz/words/turns"
)

// ending is how one run of the scene ends, from the scene's first step on.
type ending struct {
	answer.Run
	findings []answer.Finding
	// passing has the short forms of those that were only a state on the way, and are over.
	passing []string
}

// comparison sets the ending of a try beside that of the scene as told.
type comparison struct {
	*rerun.Tried
	*turns.Endings
	told, changed *ending
}

// begins is the last step before the scene.
func (s *Scene) begins() int { return min(s.steps.First-1, s.declared().From) }

// endingOf reads a run after a step. stepOf finds the scene's own steps in it.
func (s *Scene) endingOf(tl *trace.Timeline, after, last int, stepOf func(int) int) *ending {
	run := answer.Run{Timeline: tl, Last: last, Cast: s.stage, Before: tl.World(after),
		Words: fates.Words{Table: fate.Read(tl, after+1, last, nil), Texts: s.Texts, Lang: s.Lang}}
	e := &ending{Run: run, findings: run.Findings()}
	// A scene may go on to repair what an outcome has shown.
	for _, stop := range s.stops {
		run.Last = max(stepOf(s.Run.Steps[stop]), after)
		if s.Run.Stops[stop].Outcome == "" || run.Last >= last {
			continue
		}
		run.Table, run.Timeline = fate.Read(tl, after+1, run.Last, nil), nil
		repaired := slices.DeleteFunc(run.Findings(), func(f answer.Finding) bool {
			isWait := f.Harm == "writes" || f.Harm == "reads" // the end has its whole length
			return !answer.IsHarm(f) || isWait || hasLike(e.findings, f)
		})
		for _, f := range repaired {
			if f.GoesOn && f.Damage == nil {
				e.passing = append(e.passing, f.Short)
			}
		}
		e.findings = slices.Concat(repaired, e.findings)
		sorting.Stable(e.findings, answer.ByTone)
	}
	return e
}

// beside keeps a passing state only if the scene as told is about it. Another setting may only
// have moved the moment of the scene's outcome into it.
func (e *ending) beside(told *ending) *ending {
	e.findings = slices.DeleteFunc(e.findings, func(f answer.Finding) bool {
		return slices.Contains(e.passing, f.Short) && !hasLike(told.findings, f)
	})
	return e
}

func sameStep(step int) int { return step }

// Answer is that of the scene as told.
func (s *Scene) Answer() []answer.Finding {
	if s.told == nil {
		s.told = s.endingOf(s.Run.Timeline, s.begins(), s.steps.Last, sameStep)
	}
	return s.told.findings
}

func (s *Scene) compare(tried *rerun.Tried) *comparison {
	s.Answer()
	after, end := tried.StepOf(s.begins()), tried.Timeline.Len()
	c := &comparison{Tried: tried, told: s.told}
	if tried.RanOn > 0 {
		c.told = s.endingOf(tried.Original, s.begins(), tried.Original.Len(), sameStep)
	}
	if !startsOtherwise(tried.Timeline.World(after), c.told.Before) {
		c.changed = s.endingOf(tried.Timeline, after, end, tried.StepOf).beside(c.told)
		c.Endings = s.compareTables(c.changed.Table, c.told.Table)
		return c
	}
	// What the change has done before the scene counts too, but not what happens there anyway.
	whole := s.endingOf(tried.Original, 0, tried.Original.Len(), sameStep)
	c.changed = s.endingOf(tried.Timeline, 0, end, tried.StepOf).beside(c.told)
	c.changed.findings = slices.DeleteFunc(c.changed.findings, func(f answer.Finding) bool {
		isSame := func(other answer.Finding) bool { return other.Short == f.Short }
		return slices.ContainsFunc(whole.findings, isSame) &&
			!slices.ContainsFunc(c.told.findings, isSame)
	})
	c.Endings = s.compareTables(c.changed.Table, whole.Table)
	return c
}

// startsOtherwise reports whether a change has harmed, saved or rejected records before the scene.
func startsOtherwise(changed, told *world.World) bool {
	a, b := changed.Outcome(), told.Outcome()
	return a.Acknowledged != b.Acknowledged || slices.ContainsFunc(world.Measures,
		func(m world.Measure) bool { return m.Stall == nil && !m.Seconds && m.Of(&a) != m.Of(&b) })
}

// compareTables leaves out the last records of a background traffic, which have no fate yet.
func (s *Scene) compareTables(changed, original *fate.Table) *turns.Endings {
	until := api.Never
	if len(changed.World.Traffic) > 0 {
		until = min(changed.World.Now, original.World.Now).Add(-api.Second)
	}
	return turns.CompareTables(changed, original, s.stage, until)
}

// harms are the findings that a card names.
func (e *ending) harms() []answer.Finding {
	const namedMax = 2
	var list []answer.Finding
	for _, f := range e.findings {
		if answer.IsHarm(f) && len(list) < namedMax && !hasLike(list, f) {
			list = append(list, f)
		}
	}
	return list
}

// hasLike reports whether some findings have the same kind of harm as one.
func hasLike(list []answer.Finding, f answer.Finding) bool {
	return slices.ContainsFunc(list, func(other answer.Finding) bool {
		return answer.IsHarm(other) == answer.IsHarm(f) && other.Harm == f.Harm &&
			other.Without == f.Without && (f.Without != "" || other.Short == f.Short)
	})
}

// onlyIn is the gravest finding, harm or not, that an ending has and another lacks. It may be nil.
func (e *ending) onlyIn(other *ending) *answer.Finding {
	for i, f := range e.findings {
		isSame := func(own answer.Finding) bool { return own.Short == f.Short }
		if answer.IsHarm(f) && !hasLike(other.findings, f) ||
			!answer.IsHarm(f) && !f.IsRoutine && !slices.ContainsFunc(other.findings, isSame) {
			return &e.findings[i]
		}
	}
	return nil
}

// decision is what a setting has decided in an ending. It is empty for a fault.
func (e *ending) decision(c replay.Change, value string) answer.Finding {
	if c.Setting == nil {
		return answer.Finding{IsRoutine: true}
	}
	return e.Decision(answer.Setting{Config: c.Setting, Name: c.Setting.Key, Value: value})
}
