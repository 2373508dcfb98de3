package app

import (
	"strings"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/answer"
	"highwater/viz/words/turns"
)

// typedAnswer keeps the answer of a typed history, because that takes a replay.
type typedAnswer struct {
	hash     uint64
	lang     i18n.Lang
	findings []answer.Finding
}

// addTypedAnswer adds what only the table of fates knows, from the end of a typed history until the
// first press: a harm as the verdict, or else the first remark as news. One that may
// be over by now is left out.
func (s *snapshot) addTypedAnswer(sandbox *Sandbox) (isAdded bool) {
	r := s.run()
	if r.Written == nil || r.GoalLine() != "" || countCommands(r) != countCommands(r.Written) {
		return false
	}
	typed := r.Written
	last := typed.Timeline.Len()
	since := api.Span(s.playhead.World().Now - typed.TimeAfter(last))
	if last == 0 || since < 0 {
		return false
	}
	known, hash := &s.incident.typed, typed.Timeline.Step(last).Hash
	if known.hash != hash || known.lang != s.lang {
		table := turns.ReadFates(s.texts, typed, turns.Range{First: 1, Last: last, IsWhole: true},
			nil)
		*known = typedAnswer{hash: hash, lang: s.lang, findings: table.Answer(s.lang)}
	}
	hasNews := s.account().rolled+s.account().kept != ""
	switch found := known.findings; {
	case len(found) == 0:
		return false
	case found[0].Tone == fateview.Bad:
		sandbox.Verdict, sandbox.Text = found[0].Text, found[0].Cause
		sandbox.Tone = string(subject.Bad)
	case (found[0].GoesOn || hasNews) && since > api.Minute, found[0].IsRoutine && hasNews:
		return false
	case sandbox.News == "" || found[0].IsRemark:
		sandbox.News = found[0].Note().Sentences()
	}
	return true
}

// countCommands counts those that do more than let time pass.
func countCommands(r *player.Run) (n int) {
	for _, entry := range r.Timeline.Journal().Lines {
		if !entry.IsClock() && !entry.RunOn && !strings.HasPrefix(entry.Text, "wait ") {
			n++
		}
	}
	return n
}
