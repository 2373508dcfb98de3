package app

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"highwater/explain/forecast"
	"highwater/sim/line"
	"highwater/sim/proofread"
	"highwater/sim/trace"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/viz/app/player"
)

// refusal is an error of the session itself: English for those who call it, in the console a text.
type refusal struct {
	key, english string
	args         []any
}

func (r *refusal) Error() string { return r.english }

func (s *snapshot) refuse(key string, args ...any) error {
	return &refusal{key: key, english: s.texts.Say(i18n.EN, key, args...), args: args}
}

// clockError words the limit of a history as a refusal.
func (s *Session) clockError(err error) error {
	if errors.Is(err, trace.ErrClockLimit) {
		return s.refuse("error.clock-limit")
	}
	return err
}

// noteClock says in the caption why the running clock has stopped, if it has.
func (s *Session) noteClock(err error) {
	if err != nil {
		s.menu.problem = s.words(s.clockError(err))
	}
}

// isHistoryLimit reports whether an error says that a history can grow no further.
func isHistoryLimit(err error) bool {
	if r, ok := errors.AsType[*refusal](err); ok {
		return r.key == "error.clock-limit" || r.key == "error.too-much-work"
	}
	e, ok := errors.AsType[*line.Error](err)
	return ok && slices.Contains(
		[]string{line.ErrManySteps, line.ErrManyLines, line.ErrManyChanges}, e.Key)
}

// words tells an error in the session's language.
func (s *snapshot) words(err error) string {
	if isHistoryLimit(err) && s.machine != nil { // its reader has no console and no Undo
		return s.say("error.machine-limit")
	}
	if remark, ok := err.(*proofread.Remark); ok {
		return proofread.Join(remark.Cause, s.words, s.withQuotes(remark.Text))
	}
	if r, ok := errors.AsType[*refusal](err); ok {
		return s.say(r.key, r.args...)
	}
	if e, ok := errors.AsType[*forecast.Error](err); ok {
		return e.Text.In(amount.Lang(s.lang))
	}
	var e *line.Error
	if !errors.As(err, &e) {
		return err.Error()
	}
	out := s.say("line."+e.Key, "got", visible(e.Got))
	want := e.Want
	if e.Form != "" {
		want = s.say("want."+e.Form, "low", e.Low, "high", e.High, "want", e.Want)
	}
	if want != "" {
		out += " " + s.say("line.want", "want", want)
	}
	if e.Hint != "" && e.Hint != e.Got {
		out += " " + s.say("line.hint", "hint", e.Hint)
	}
	return out
}

// withQuotes puts a text's code into quotes, because a line's note is shown as plain text.
func (s *snapshot) withQuotes(text proofread.Text) string {
	pieces := strings.Split(text.In(amount.Lang(s.lang)), "`")
	opening, closing := "“`", "`”"
	if s.lang == i18n.RU {
		opening, closing = "«`", "`»"
	}
	for i := 1; i < len(pieces); i += 2 {
		pieces[i] = opening + pieces[i] + closing
	}
	return strings.Join(pieces, "")
}

// visible writes what cannot be printed as Go does.
func visible(text string) string {
	quoted := strconv.Quote(text)
	if quoted[1:len(quoted)-1] == text || strings.ContainsAny(text, `"\\`) {
		return text
	}
	return quoted[1 : len(quoted)-1]
}

func (s *Session) unknownStop(id string) error { return player.NotAmong(id, s.run().StopIDs()) }
