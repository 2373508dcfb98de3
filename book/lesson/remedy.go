package lesson

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Remedy is a change of configuration that prevents one kind of damage. "Run again with…"
// offers it.
type Remedy struct {
	ID                string
	Name, Explanation Say
	// The settings for the commands cluster, topic and producer.
	Cluster, Topic, Producer []Setting

	damage []taskCondition
}

// Damaged reports whether w, the world after a step of a timeline, has the damage that the remedy
// prevents. Events count after step since.
func (m *Remedy) Damaged(w *world.World, tl *trace.Timeline, since, step int) bool {
	return allHold(m.damage, w, timelinePrefix{tl, step}, since)
}

// checkRemedy validates a remedy block, except for what depends on the state at the stop.
func (l *Lesson) checkRemedy(b *Block, ln line.Line) error {
	if !l.declaresClock {
		return errors.New("a remedy needs clock=running on the lesson line")
	}
	if len(b.Says) > 0 && b.Says[0].Because == (Say{}) {
		return errors.New("a remedy needs its explanation in a because ru: or because en: line")
	}
	m, err := parseRemedy(ln)
	if err != nil {
		return err
	}
	if err := m.trySettings(); err != nil {
		return err
	}
	return l.checkShownIf(b, ln)
}

func parseRemedy(ln line.Line) (m Remedy, err error) {
	m.ID = ln.Value("name")
	for i, settings := range []*[]Setting{&m.Cluster, &m.Topic, &m.Producer} {
		verb := [...]string{"cluster", "topic", "producer"}[i]
		list, _ := ln.Get(verb)
		for _, text := range list.Vals {
			name, value, _ := strings.Cut(text, "=")
			if name == "" || value == "" || strings.Contains(text, " ") {
				return m, fmt.Errorf("%s=(%.60s): expected NAME=VALUE, separated by commas",
					verb, text)
			}
			*settings = append(*settings, Setting{name, value})
		}
	}
	if len(m.Cluster)+len(m.Topic)+len(m.Producer) == 0 {
		return m, errors.New("a remedy needs settings in cluster=, topic= or producer=")
	}
	damage, _ := ln.Get("damage")
	m.damage, err = parseConditions(damage.Vals)
	return m, err
}

// trySettings applies the settings to an empty cluster, to find those that are rejected.
func (m *Remedy) trySettings() error {
	cluster := "cluster brokers=9"
	if slices.ContainsFunc(m.Cluster, func(s Setting) bool { return s.Name == "brokers" }) {
		cluster = "cluster"
	}
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for i, settings := range [][]Setting{m.Cluster, m.Topic, m.Producer} {
		command := [...]string{cluster, "topic t", "producer p"}[i]
		verb, _, _ := strings.Cut(command, " ")
		for _, s := range settings {
			command += " " + s.Name + "=" + s.Value
		}
		steps := p.Len()
		if err := p.Do(command, trace.StepsMax); err != nil {
			if lineErr, ok := errors.AsType[*line.Error](err); ok {
				lineErr.Col = 0 // it is a column of the trial command
			}
			return fmt.Errorf("%s=: %w", verb, err)
		}
		step := p.Last(steps)[0]
		if slices.ContainsFunc(step.Events,
			func(e event.Event) bool { return e.Kind == event.ConfigRefused }) {
			return fmt.Errorf("%s=: %s", verb, step.Words)
		}
	}
	return nil
}

// remedy adds the remedy of a block to the stop.
func (r *runner) remedy(b *Block, ln line.Line) error {
	shownIf, err := stopConditions(ln)
	if err != nil || !r.now().all(shownIf) {
		return err
	}
	m, err := parseRemedy(ln)
	if err == nil {
		err = r.bind(m.damage)
	}
	if err != nil {
		return err
	}
	texts, stop := b.say(r.now()), &r.Stops[len(r.Stops)-1]
	var nameErr error
	m.Name, nameErr = r.expand(texts.Say)
	m.Explanation, err = r.expand(texts.Because)
	stop.Remedies = append(stop.Remedies, m)
	return errors.Join(nameErr, err)
}
