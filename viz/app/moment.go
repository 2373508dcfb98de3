package app

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/sim/line"
	"highwater/text/amount"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/app/player"
)

// caption says what has happened. Of two runs beside each other each has its own sentence, unless
// the same is true of both.
func (s *snapshot) caption() string {
	if s.steps != nil {
		return s.steps.Caption(s.lang)
	}
	if s.menu.problem != "" {
		return s.menu.problem
	}
	if text := cmp.Or(s.topicCaption(), s.runningCaption(), s.cureCaption(), s.resultCaption(),
		s.moveCaption()); text != "" {
		return text + s.menu.note
	}
	one := s.captionOf(s.run(), s.playhead.Beat)
	beside := s.comparison.Beside()
	if beside == nil {
		return one + s.ignoredNote()
	}
	other := s.captionOf(s.comparison.Moment(&s.playhead))
	if one == other {
		return one
	}
	return "*" + plain(s.variantName(s.run())) + ".* " + one + "\n*" +
		plain(s.variantName(beside)) + ".* " + other
}

// captionOf returns the stop's caption at a stop, and the author's transition sentence between
// stops. Only steps that the lesson has no words for are described from their events.
func (s *snapshot) captionOf(r *player.Run, beat float32) string {
	lang, at := string(s.lang), r.StopAt(beat)
	shown, _ := r.Plan.At(beat)
	if next := at + 1; next < len(r.Stops) && (at < 0 || shown > r.Steps[at]) {
		if text := r.Stops[next].Watch.In(lang); text != "" {
			return text
		}
		first := &r.Stops[0]
		if at < 0 && (first.ID == player.SettingStop || first.Scene.Name != "") {
			return first.Say.In(lang)
		}
	}
	// A question keeps the words that led up to it, as long as they describe the same step.
	told := r.Complete(beat)
	for i := at; i >= 0 && r.Steps[i] == told; i-- {
		if r.Aside(i) && s.playhead.Moving() {
			continue
		}
		text := r.Stops[i].Say
		if r.Stops[i].Ask != nil {
			text = r.Stops[i].Watch
		}
		if text.In(lang) != "" {
			return text.In(lang)
		}
	}
	if r.Forked && !r.Live() && told > 0 && told == r.Timeline.Len() {
		return r.Outcome(s.narrator(r))
	}
	if r.Forked && !r.Live() && told > r.ForkStep {
		return cmp.Or(s.narrator(r).Caption(told), s.tell(r, told))
	}
	return s.tell(r, told)
}

func (s *snapshot) stopOf() string {
	r := s.run()
	path := r.Path()
	reached, _ := slices.BinarySearch(path, r.StopAt(s.playhead.Beat)+1)
	if reached == 0 {
		return s.say("ui.before-stops")
	}
	return s.say("ui.stop-of", "n", reached, "of", len(path))
}

// plain takes the signs of code and emphasis out of a text.
func plain(text string) string { return markup.Plain(text) }

// checks are the invariants that are broken at this moment.
func (s *snapshot) checks() []Check {
	var out []Check
	if n := s.playhead.Shown(); n > 0 && !s.questionOpen() {
		for _, v := range s.run().Timeline.Step(n).Broken {
			out = append(out, Check{Name: v.Name, Text: s.say("invariant." + v.Name)})
		}
	}
	return out
}

func (s *snapshot) forkInfo() *Fork {
	if !s.run().Forked {
		return nil
	}
	return &Fork{Step: s.run().ForkStep, Lines: s.run().Lines, Back: "future"}
}

// left says what a new value left behind, "" if that is nothing.
func (s *snapshot) left() string {
	p := s.run()
	if p.Forked || p.Live() {
		return ""
	}
	for p != nil && !p.Forked {
		p = p.Before
	}
	if p == nil {
		return ""
	}
	return s.say("fork.left", "n", len(p.Lines))
}

// tryControls are the values of the lesson's parameters that the reader may choose.
func (s *Session) tryControls() (out []Control) {
	for _, p := range s.obeyedParams() {
		if !p.Unlisted {
			out = append(out, s.valueControls(&p)...)
		}
	}
	return out
}

// valueControls are those of one parameter.
func (s *snapshot) valueControls(p *lesson.Param) (out []Control) {
	for _, v := range s.figure.Values(s.run(), p) {
		out = append(out, s.valueControl(p, v))
	}
	return out
}

func (s *snapshot) valueControl(p *lesson.Param, v string) Control {
	return Control{ID: p.Name + "=" + v, Line: "set " + p.Name + "=" + v, Label: s.valueLabel(p, v),
		On: v == s.run().ValueOf(p.Name, p.Default)}
}

// renamed is a text of a parameter as plain text, with the names that the run has.
func (s *snapshot) renamed(text lesson.Say) string {
	if played := s.run().Home().Played; played != nil {
		return plain(played.Rename(text.In(string(s.lang))))
	}
	return plain(text.In(string(s.lang)))
}

// valueLabel is a value as a person says it: 1 day, not 86400000, for a setting in milliseconds.
func (s *snapshot) valueLabel(p *lesson.Param, v string) string {
	if i := slices.Index(p.Values, v); i >= 0 && p.Labels[i] != (lesson.Say{}) {
		return s.renamed(p.Labels[i])
	}
	if p.Range.Unit != "" {
		return p.Range.Unit.Words(amount.Lang(s.lang), p.Number(v))
	}
	if ms, err := strconv.ParseInt(v, 10, 64); err == nil &&
		strings.HasSuffix(plain(p.Title.In("en")), ".ms") {
		return i18n.Duration(s.lang, ms)
	}
	if n, err := strconv.ParseInt(v, 10, 64); err == nil && n > 0 && n%(1<<20) == 0 {
		return i18n.Number(n>>20) + i18n.NBSP + s.say("ui.mib")
	}
	if c, err := line.ParseCommand("wait " + v); err == nil && c.Span > 0 {
		return i18n.Duration(s.lang, c.Span.MS())
	}
	if span, err := api.ParseSpan(v); err == nil && span == 0 {
		return "0" // in any unit
	}
	return v
}
