package app

import (
	"cmp"
	"slices"
	"strings"

	"highwater/sim/world"
	"highwater/viz/app/replay"
	"highwater/viz/parts/column"
	"highwater/viz/words/incident"
)

// allSettings is the argument of why that unfolds the suggestions and all settings.
const allSettings = "settings"

// againList has the changes that suit the incident's causes and, on request, all other settings.
func (s *snapshot) againList(p *incident.Panel) *incident.Again {
	study, words := &s.incident.whatIf, s.incidentWords()
	list := &incident.Again{Title: s.say("again.title")}
	button := func(key, line string) {
		list.Buttons = append(list.Buttons, incident.Choice{Label: s.say(key), Line: line})
	}
	if s.guessing { // the choice of settings would be a hint
		list.Choices = s.settingsMenu(nil)
		button("again.show-results", "guess off")
		return list
	}
	ranked := study.adviceUnder(p.Repairs)
	for i := range ranked {
		list.Choices = append(list.Choices, words.Advice(&ranked[i]))
	}
	if s.reader.opened[allSettings] {
		list.Choices = append(list.Choices, s.settingsMenu(replay.Changes(ranked))...)
		button("again.fewer", "why "+allSettings)
	} else if foldSuggestions(p.Repairs, list.Choices, ranked) {
		button("again.others", "why "+allSettings)
	} else {
		button("again.more", "why "+allSettings)
	}
	button("again.hide-results", "guess on")
	list.Working = study.Working()
	if list.Working {
		button("again.stop", "again stop")
	}
	list.Note = s.againNote(len(ranked) + len(p.Repairs))
	return list
}

// adviceUnder is the advice to list under some repairs, without what they offer as a button.
func (w *whatIf) adviceUnder(repairs []incident.Choice) []replay.Advice {
	if len(repairs) == 0 {
		return w.Ranked(w.advice)
	}
	return slices.DeleteFunc(w.Ordered(w.advice), func(a replay.Advice) bool {
		return slices.ContainsFunc(repairs,
			func(c incident.Choice) bool { return c.Line == repairLine(a.ID) })
	})
}

// foldSuggestions leaves the first repair and the first change in view, and reports whether there
// are others. Only a promising change stands beside a repair.
func foldSuggestions(repairs, changes []incident.Choice, ranked []replay.Advice) (folded bool) {
	for i := range repairs {
		repairs[i].Folded = i > 0
	}
	for i := range changes {
		changes[i].Folded = i > 0 || len(repairs) > 0 && !ranked[i].Promising()
		folded = folded || changes[i].Folded
	}
	return folded || len(repairs) > 1
}

// againNote says how far a list of so many changes can be relied on.
func (s *snapshot) againNote(listed int) string {
	study := &s.incident.whatIf
	done, all := study.Progress()
	switch end := s.incidentWords().World.Now; {
	case study.End() == 0: // no round has begun
		return ""
	case study.tooLong:
		return s.say("again.too-long", "ms", replay.ClockedMax.MS())
	case study.Working():
		return s.say("again.trying", "n", done, "all", all)
	case done < all:
		return s.say("again.stopped")
	case listed == 0 && s.incident.answer.IsHarmless:
		return s.say("again.no-advice")
	case listed == 0:
		return s.say("again.no-setting")
	case all > 0 && study.End() < end:
		return s.say("again.as-of", "clock", incident.Clock(study.End()))
	}
	return ""
}

// settingsMenu has a button for each setting of the history that is not listed already, and one for
// the scenario's remedy.
func (s *snapshot) settingsMenu(listed []replay.Change) (choices []incident.Choice) {
	words := s.incidentWords()
	changes := replay.Menu(words.World)
	if remedy := s.finalRemedy(); remedy != nil {
		changes = append(changes, replay.Change{Remedy: remedy})
	}
	for _, c := range changes {
		if !slices.Contains(listed, c) {
			choices = append(choices,
				incident.Choice{Label: words.Change(c), Line: incident.Line(c)})
		}
	}
	return choices
}

// comparisonTable is the result of the comparison on screen.
func (s *snapshot) comparisonTable() *incident.Table {
	hidden := s.comparison.Hidden
	table := s.incidentWords().Table(&s.comparison.Replay().Effect, hidden)
	first := incident.Choice{Label: s.say("again.hide-result"), Line: "guess on"}
	if hidden {
		first = incident.Choice{Label: s.say("again.reveal"), Line: "guess reveal"}
	}
	table.Buttons = []incident.Choice{first, {Label: s.say("again.another"), Line: "again"}}
	return table
}

// replayWorlds are those of the two runs on display. The second must not be Hidden.
func (s *snapshot) replayWorlds() (own, other *world.World) {
	run, beat := s.comparison.Moment(&s.playhead)
	return s.playhead.World(), run.World(run.Complete(beat))
}

// replayVerdict is what is said of two runs of the history. Its Headline and Text describe the
// moment on display, and its News how both runs end and what the change costs.
func (s *snapshot) replayVerdict() column.Verdict {
	both, words := s.comparison.Replay(), s.incidentWords()
	if s.comparison.Hidden {
		return column.Verdict{Text: s.say("again.guess", "with", words.With(&both.Effect))}
	}
	effect := s.incident.whatIf.Effect(both.Change)
	if effect == nil || effect.Stale {
		effect = &both.Effect
	}
	own, other := s.replayNames()
	here, there := s.replayWorlds()
	result := words.Result(both, effect, &replay.Pair{Own: here.Outcome(), Other: there.Outcome()})
	verdict := column.Verdict{Headline: own + ". " + other + ".", Text: s.say("again.alike"),
		News: strings.TrimSpace(result + " " + s.priceOf(both.Change))}
	if both.Parting > 0 {
		parting := s.say("fix.part", "clock", incident.Clock(both.Original.Step(both.Parting).At))
		sentences := []string{parting}
		if here.Link.Real(1) == 1 { // or else the headline counts other records than these
			sentences = append(sentences, both.Difference(s.texts, s.lang, here, there)...)
		}
		verdict.Text = strings.Join(sentences, " ")
	}
	return verdict
}

// priceOf is what a suggested change costs every day, or what a scenario says of its remedy.
func (s *snapshot) priceOf(c replay.Change) string {
	if c.Remedy != nil {
		return c.Remedy.Explanation.In(string(s.lang))
	}
	for _, advice := range s.adviceFor(s.incidentWords().World) {
		if advice.Change == c {
			return s.incidentWords().Advice(&advice).Price
		}
	}
	return ""
}

// replayNames name the two runs at the moment on display, each with the measure in which they part,
// or else with the gravest that they share.
func (s *snapshot) replayNames() (own, other string) {
	both, words := s.comparison.Replay(), s.incidentWords()
	measure := cmp.Or(both.Measure, both.Worst())
	score := func(name string, w *world.World) string {
		return name + ": " + words.Measure(measure, new(w.Outcome()))
	}
	here, there := s.replayWorlds()
	own = s.say("again.own-at", "clock", incident.Clock(here.Now))
	return score(own, here), score(words.With(&both.Effect), there)
}
