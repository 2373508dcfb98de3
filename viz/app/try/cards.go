package try

import (
	"cmp"
	"slices"
	"strings"

	"highwater/viz/app/replay"
	"highwater/viz/bare"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/answer"
	"highwater/viz/words/events"
)

// cards has the two answers in a few words, and the verdict that says why they differ or do not.
func (s *Scene) cards(c *comparison, change replay.Change, name string) bare.TryResult {
	var present string
	if change.Setting != nil {
		values, _ := s.script.Present(change) // it has been played
		present = strings.Join(values, ", ")
	}
	was, is := c.told.decision(change, present), c.changed.decision(change, change.Value)
	told, changed := phrases(c.told, c.changed), phrases(c.changed, c.told)
	result := bare.TryResult{IsSame: len(c.Differing) == 0 && slices.Equal(told, changed)}
	if slices.Equal(told, changed) {
		if before, now := s.lesserDifference(c, was, is, result.IsSame); before != now {
			told, changed = append(told, before), append(changed, now)
		}
	}
	if len(told)+len(changed) == 0 && !is.IsRoutine && is.Short == was.Short {
		told, changed = []string{was.Short}, []string{is.Short}
	}
	result.Verdict = s.verdict(c, was, is)
	if result.IsSame {
		result.Verdict = s.whySame(change, was, is, slices.Equal(told, changed))
	}
	result.Cards = [2]bare.TryCard{s.card(s.say("try.as-told"), told, c.told),
		s.card(s.say("try.with-change", "change", name), changed, c.changed)}
	return result
}

// phrases name a run's harms. If the other run has one that this lacks, they say so.
func phrases(own, other *ending) (list []string) {
	for _, f := range own.harms() {
		list = append(list, f.Short)
	}
	only := other.onlyIn(own)
	if only == nil || !answer.IsHarm(*only) || only.Without == "" {
		return list
	}
	if len(list) == 0 {
		return []string{only.Without}
	}
	if own.harms()[0].Tone == fateview.Warn && only.Tone == fateview.Bad {
		return []string{only.Without, list[0]}
	}
	return list
}

// lesserDifference has a phrase for each of two runs with the same harms: what the setting has
// decided in each, or else the first finding or record in which they differ. Both are empty if
// there is none.
func (s *Scene) lesserDifference(c *comparison, was, is answer.Finding,
	isSame bool) (before, now string) {
	hasActed := !was.IsRoutine || !is.IsRoutine || isSame && was.Reason+is.Reason != ""
	if hasActed && was.Short != is.Short && was.Short != "" && is.Short != "" {
		return was.Short, is.Short
	}
	for _, f := range slices.Concat(c.told.findings, c.changed.findings) {
		before, now = c.told.phraseOn(f), c.changed.phraseOn(f)
		if before != now && before != "" && now != "" {
			return before, now
		}
	}
	if len(c.Differing) > 0 && c.told.harms() == nil {
		changed, told := c.changed.Words.Endings(c.Differing)
		return strings.TrimSuffix(told.Sentences[0], "."),
			strings.TrimSuffix(changed.Sentences[0], ".")
	}
	return "", ""
}

// phraseOn says how an ending stands on the subject of a finding. It is empty if there are no words
// for that.
func (e *ending) phraseOn(f answer.Finding) string {
	for _, own := range e.findings {
		if f.Without != "" && own.Without == f.Without {
			return own.Short
		}
	}
	return f.Without
}

// card falls back on the first thing that its answer says.
func (s *Scene) card(heading string, phrases []string, e *ending) bare.TryCard {
	card := bare.TryCard{Heading: heading}
	if harms := e.harms(); harms != nil {
		card.Tone = string(harms[0].Tone)
	}
	if len(phrases) == 0 {
		phrases = []string{s.say("answer.short-fine")}
		if i := slices.IndexFunc(e.findings,
			func(f answer.Finding) bool { return !f.IsRoutine }); i >= 0 {
			phrases[0] = e.findings[i].Short
		}
	}
	for _, phrase := range phrases {
		card.Sentences = append(card.Sentences, events.Capital(phrase)+".")
	}
	return card
}

// verdict names the decision that has made a difference.
func (s *Scene) verdict(c *comparison, was, is answer.Finding) string {
	added, gone := c.changed.onlyIn(c.told), c.told.onlyIn(c.changed)
	switch {
	case added != nil && added.Damage != nil:
		return added.Cause
	case added != nil && answer.IsHarm(*added):
		return added.Note().Sentences()
	case !is.IsRoutine && is.Short != was.Short:
		return is.Text
	case !was.IsRoutine && is.Short != was.Short && is.Short != "":
		return s.say("try.no-longer", "was", was.Short, "is", is.Short)
	case gone != nil && answer.IsHarm(*gone) && gone.Cause != "":
		return s.say("try.cured", "cause", gone.Cause)
	case is.Reason != "" && is.Short != was.Short:
		return is.Text
	case added != nil:
		return added.Note().Sentences()
	}
	return c.Headline(s.Texts, s.Lang)
}

// whySame says what a setting has done instead, or which test has kept it from deciding.
func (s *Scene) whySame(change replay.Change, was, is answer.Finding, looksSame bool) string {
	said := []string{s.say("ending.same")}
	switch {
	case !looksSame && is.Reason == "" && was.Reason != "" && is.Short != "":
		said = []string{s.say("try.same-records"),
			s.say("try.no-longer", "was", was.Short, "is", is.Short), is.Rule}
	case !looksSame:
		said = []string{s.say("try.same-records"), cmp.Or(is.Rule, is.Cause, is.Text)}
	case change.Setting == nil:
		said = append(said, s.say("ending.same-says"))
	case s.hasAlready(change):
		said = append(said, s.say("try.same-value"), is.Rule)
	case is.Text == "" && is.Rule == "":
		said = append(said, s.say("try.same-steps"))
	default:
		said = append(said, is.Text, cmp.Or(is.Rule, is.Cause))
	}
	return strings.Join(slices.DeleteFunc(said, func(text string) bool { return text == "" }), " ")
}

func (s *Scene) hasAlready(change replay.Change) bool {
	present, _ := s.script.Present(change) // it has been played
	return slices.Equal(present, []string{change.Value})
}
