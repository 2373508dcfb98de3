package app

import (
	"cmp"
	"slices"

	"highwater/explain/delivery"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/amount"
	"highwater/viz/app/actions"
	"highwater/viz/form"
)

// tunedProducer is the one whose form is open, or nil.
func (s *snapshot) tunedProducer() *world.Producer {
	if s.reader.tuned == "" || s.replaying() || s.shownTopic() != nil {
		return nil
	}
	return s.playhead.World().Producer(s.reader.tuned)
}

// tune opens the form of a producer, restarts that with other values, or closes the form.
func (s *Session) tune(l line.Line) error {
	name, entries := l.Value("client"), form.Entries(l.Extra())
	if name == "" && entries == nil {
		s.reader.tuned = ""
		return nil
	}
	name = cmp.Or(name, s.reader.tuned)
	s.playhead.Settle()
	p := s.playhead.World().Producer(name)
	if p == nil {
		return s.refuse("error.no-tuned-producer")
	}
	typed, err := delivery.Settings{}.With(entries)
	if err != nil {
		return err
	}
	if entries != nil {
		var changes []actions.Change
		for _, e := range entries {
			changes = append(changes, actions.Change{Key: e.Name, Value: typed.Given(e.Name)})
		}
		restart := actions.Restart(p, changes...)
		if err := s.perform(restart, restart); err != nil {
			return err
		}
		s.playhead.Settle()
	}
	s.reader.tuned, s.reader.drill.formShown, s.selectedName = name, false, ""
	return nil
}

// producerForm has the configs of the tuned producer, and what they guarantee. It may be nil.
func (s *snapshot) producerForm() *form.Form {
	p := s.tunedProducer()
	if p == nil {
		return nil
	}
	answer := form.Producer{Settings: delivery.Of(p.Client.Config)}.Answer(amount.Lang(s.lang))
	out := &form.Form{Title: s.say("delivery.tune-title", "name", p.Client.Name), Producer: true}
	out.Fields = slices.DeleteFunc(answer.Fields,
		func(f form.Field) bool { return !delivery.Field{Name: f.Name}.IsConfig() })
	out.Answers = []form.Section{{Title: answer.Title,
		Lines: []string{answer.Headline + " " + answer.Conditions}}}
	for _, part := range answer.Parts {
		out.Answers = append(out.Answers,
			form.Section{Title: part.Title + ": " + part.Value, Lines: part.Lines})
	}
	out.Answers = append(out.Answers, answer.Details...)
	return out
}

// producerCaption is the headline of that form, or "".
func (s *snapshot) producerCaption() string {
	f := s.producerForm()
	if f == nil {
		return ""
	}
	return s.say("delivery.tune-restarts", "name", s.reader.tuned) + " " + f.Answers[0].Lines[0]
}
