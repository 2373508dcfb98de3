package lesson

import (
	"cmp"
	"errors"
	"fmt"

	"highwater/sim/line"
)

const (
	incidentsMax      = 3 // in one variant
	buttonCommandsMax = 12
)

// Incident is a few commands that the user of a live scenario can give with one click.
type Incident struct {
	ID       string
	Title    Say
	Commands []string
}

// checkIncident validates an incident block. Whether the cluster accepts its commands depends on
// the moment of the click.
func (l *Lesson) checkIncident(b *Block, ln line.Line) error {
	if !l.declaresClock {
		return errors.New("an incident needs clock=running on the lesson line")
	}
	commands, _ := ln.Get("do")
	return cmp.Or(checkCommands("an incident", commands.Vals), l.checkShownIf(b, ln))
}

// checkCommands validates the do= of a button.
func checkCommands(kind string, commands []string) error {
	if len(commands) == 0 || len(commands) > buttonCommandsMax {
		return fmt.Errorf("%s needs 1 to %d commands, as in do=(kill b1, wait 10s)",
			kind, buttonCommandsMax)
	}
	for _, text := range commands {
		if _, err := line.ParseCommand(text); err != nil {
			return fmt.Errorf("do=: in %.60q, %w", text, err)
		}
	}
	return nil
}

// incident adds the incident of a block to the stop.
func (r *runner) incident(b *Block, ln line.Line) error {
	shownIf, err := stopConditions(ln)
	if err != nil || r.Variant.Challenge || !r.now().all(shownIf) {
		return err
	}
	stop := &r.Stops[len(r.Stops)-1]
	if len(stop.Incidents) == incidentsMax {
		return fmt.Errorf("too many incidents: at most %d in a variant; limit them with if=",
			incidentsMax)
	}
	commands, _ := ln.Get("do")
	title, err := r.expand(b.say(r.now()).Say)
	stop.Incidents = append(stop.Incidents,
		Incident{ID: ln.Value("name"), Title: title, Commands: commands.Vals})
	return err
}
