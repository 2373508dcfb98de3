package stepper

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/parts/historyview"
)

// Source is the step of the run in which the told turn happens, or 0 for the start and the result.
func (s *Stepper) Source() int {
	if s.at == 0 || s.current().Kind == conversation.Result {
		return 0
	}
	p := s.current()
	// A wait has the address of the turn after it, so its step is found by its middle time.
	if p.Kind == conversation.Time {
		return min(s.Head.Run.Timeline.StepAt((s.toldTurns[s.at-1].At+p.At)/2), p.Address.Step)
	}
	return p.Address.Step
}

// Worded describes the told turns in words, for a reader who has no picture. If there are more than
// most, it keeps the last told turn, and prefers failures and what has not been told before.
func (s *Stepper) Worded(lang i18n.Lang, most int) (steps []historyview.Step) {
	s.Finish()
	toldTurns, shownTime := s.toldTurns[1:], int64(0)
	for _, i := range historyview.Choose(len(toldTurns), most, s.weightAfterStart) {
		p := toldTurns[i]
		words := s.wordsOf(p, lang)
		step := historyview.Step{Number: i + 1, Headline: words.Headline, Numbers: words.Formula,
			Detail: s.sentencesOf(p, lang).Detail, IsFailure: p.isFailure()}
		if code := p.errorCode(); step.Numbers == "" && code != "" &&
			!strings.Contains(step.Text(), code) {
			step.Numbers = markup.Escape(code)
		}
		if now := p.At.Since() / api.Second * api.Second; now.MS() != shownTime {
			shownTime = now.MS()
			step.Time = s.texts.Say(lang, "summary.at", "time", shownTime)
		}
		steps = append(steps, step)
	}
	return steps
}

func (s *Stepper) weightAfterStart(index int) (weight int) {
	const failure, news, last = 1, 2, 4
	p := s.toldTurns[index+1]
	if index+1 == s.Count() {
		return last
	}
	if p.isFailure() {
		weight += failure
	}
	if p.Repeats == 0 {
		weight += news
	}
	return weight
}

// errorCode returns the error code of a response, or "" if the told turn has none.
func (p *toldTurn) errorCode() string {
	if p.Message == nil || !p.Message.Response {
		return ""
	}
	return p.Field("errorCode")
}

func (p *toldTurn) isFailure() bool { return p.Name == conversation.Lost || p.errorCode() != "" }

// Question returns the heading of a followed record's steps, and the number of the record's row in
// the table of fates. It returns "" and 0 if the steps tell of more than one record.
func (s *Stepper) Question(lang i18n.Lang) (heading string, row int) {
	s.Finish()
	s.told.Lang = lang
	if s.told.Heading() == "" {
		return "", 0
	}
	isFollowed := func(r *fate.Row) bool { return r.ID == s.told.Followed.ID }
	for _, section := range s.Fates().Sections {
		for _, line := range section.Lines {
			row++
			if slices.ContainsFunc(line, isFollowed) {
				return s.told.Heading(), row
			}
		}
	}
	return s.told.Heading(), 0
}
