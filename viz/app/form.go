package app

import (
	"cmp"

	"highwater/explain/forecast"
	"highwater/sim/line"
	"highwater/text/amount"
	"highwater/viz/form"
)

// form is what the reader can type now: their topic, or the value of a slider. It may be nil.
func (s *Session) form() *form.Form {
	out := cmp.Or(s.producerForm(), s.drillForm(), s.valueForm())
	if topic := s.shownTopic(); topic != nil {
		out = topic.Form(amount.Lang(s.lang))
		out.Title = s.say("topic.title")
	}
	if out != nil {
		out.Blame(s.reader.refused.Line, s.reader.refused.Error)
	}
	return out
}

func (s *snapshot) valueForm() *form.Form {
	field := form.Field{Label: s.say("ui.own-value")}
	p, stop := s.run().SliderAhead(s.playhead.Beat)
	takesNumber := p != nil && p.Range.Unit != ""
	if !takesNumber || s.playhead.StopNow() != stop || s.slider() == nil ||
		s.run().Climax(stop) != stop {
		return nil
	}
	field.Verb, field.Name, field.Hint = "set", p.Name, p.Range.String()
	field.Value = s.valueLabel(p, s.run().ValueOf(p.Name, p.Default))
	return &form.Form{Title: s.renamed(p.Title), Fields: []form.Field{field}}
}

// topicPolicy is the cleanup.policy with which the current stop takes a topic, or "" if it does
// not.
func (s *snapshot) topicPolicy() string {
	if i := s.run().StopAt(s.playhead.Beat); i >= 0 && !s.figure.IsBare() {
		return s.run().Stops[i].Forecast
	}
	return ""
}

// shownTopic is the reader's topic while its answers take the place of the picture, or else nil.
func (s *snapshot) shownTopic() *form.Topic {
	if !s.reader.topicShown || s.topicPolicy() == "" {
		return nil
	}
	return s.reader.topic
}

// forecast shows the answers for the reader's topic, with other values for some fields, or hides
// them.
func (s *Session) forecast(l line.Line) error {
	if _, off := l.Get("off"); off {
		s.reader.topicShown = false
		return nil
	}
	entries := form.Entries(l.Extra())
	if s.reader.topic != nil {
		return s.showTopic(s.reader.topic, entries)
	}
	policy := forecast.Entry{Name: forecast.CleanupPolicy, Text: s.topicPolicy()}
	return s.showTopic(&form.Topic{}, append([]forecast.Entry{policy}, entries...))
}

// showLinkedTopic shows the topic that a link holds.
func (s *Session) showLinkedTopic(text string) error {
	return s.showTopic(&form.Topic{}, forecast.Entries(text))
}

func (s *Session) showTopic(before *form.Topic, entries []forecast.Entry) error {
	if s.topicPolicy() == "" {
		return s.refuse("error.no-topic-here")
	}
	topic, err := form.Edit(before, entries)
	if err != nil {
		return err
	}
	s.playhead.Settle()
	s.reader.topic, s.reader.topicShown, s.selectedName = topic, true, ""
	return nil
}

// topicControl opens or closes the reader's topic.
func (s *snapshot) topicControl() *Control {
	switch {
	case s.shownTopic() != nil:
		return &Control{ID: "topic", Label: s.say("topic.close"), Line: "forecast off", On: true}
	case s.tunedProducer() != nil:
		return &Control{ID: "topic", Label: s.say("delivery.tune-close"), Line: "tune", On: true}
	case s.topicPolicy() != "":
		return &Control{ID: "topic", Label: s.say("topic.open"), Line: "forecast"}
	}
	return s.workloadControl()
}

// topicCaption stands under the answers.
func (s *snapshot) topicCaption() string {
	topic := s.shownTopic()
	if topic == nil {
		return cmp.Or(s.producerCaption(), s.drillCaption())
	}
	lang := amount.Lang(s.lang)
	if s.chrome == Canvas { // the page has the form, with its question, under the caption
		return form.Caption(topic, lang)
	}
	return form.Warnings(topic, lang) + form.Caption(topic, lang)
}
