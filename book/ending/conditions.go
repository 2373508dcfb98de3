package ending

import (
	"slices"
	"strings"

	"highwater/book/lesson"
)

// warnings are the reasons not to use a design's settings.
func (w *writer) warnings() (sentences []string) {
	if w.heldIn(w.design) < 0 {
		sentences = append(sentences, w.say("ending.config-beaten"))
	}
	for i, dial := range w.dials() {
		if dial.Config.Lacked == w.design[i] {
			sentences = append(sentences, w.label(i))
		}
	}
	return sentences
}

// needs are what a client's application must do itself.
func (w *writer) needs(c *lesson.Configs) (advice []lesson.Advice) {
	add := func(key string, settings ...lesson.Setting) {
		reason := lesson.Say{RU: w.say(key), EN: w.say(key)}
		advice = append(advice, lesson.Advice{Reason: reason, Settings: settings})
	}
	if c.Commit != "" {
		add("ending.commit-"+c.Commit, lesson.Setting{Name: "enable.auto.commit", Value: "false"})
	}
	if c.Keep == "outbox" || c.Keep == "ids" {
		add("ending.keep-" + c.Keep)
	}
	return advice
}

// applicationChoices go into every block, since one client's choice may rely on another's.
func (w *writer) applicationChoices() []string {
	var labels []string
	for i, dial := range w.dials() {
		if dial.Config == (lesson.DialConfig{}) {
			labels = append(labels, w.label(i))
		}
	}
	if labels == nil {
		return nil
	}
	return []string{w.say("ending.config-application", "choice", strings.Join(labels, ". "))}
}

// faults tells each promise that was searched, with its faults and its verdict.
func (w *writer) faults() (sentences []string) {
	var held, broken []string
	for _, r := range w.rounds {
		for _, p := range r.Promises {
			promise := w.say("ending.config-promise", "promise", p.Title.In(w.lang),
				"faults", p.Faults.In(w.lang))
			switch verdict := r.Verdict(w.design, &p); {
			case verdict.Accident != nil && !slices.Contains(broken, promise):
				broken = append(broken, promise)
			case verdict.Attacks > 0 && !slices.Contains(held, promise):
				held = append(held, promise)
			}
		}
	}
	tell := func(key string, promises []string) {
		if promises != nil {
			sentences = append(sentences, w.say(key, "promises", strings.Join(promises, ", ")))
		}
	}
	tell("ending.config-held", held)
	tell("ending.config-broken", broken)
	return sentences
}
