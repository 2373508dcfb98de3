package actor

import (
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/ui"
)

// Actor is a box of the stage with the moment that it stands in, for the screens that draw their
// actors themselves. It finds its outcome by its owners.
type Actor struct {
	stage.Actor
	moment Moment
}

// Down reports whether the actor has stopped.
func (a Actor) Down() bool { return a.IsDown }

// Awaited is the same actor, drawn as an empty place until it exists.
func (a Actor) Awaited() Actor {
	a.IsDown = a.IsDown || !a.Exists()
	return a
}

// Telling adds some details to the actor's description, and leaves out the empty ones.
func (a Actor) Telling(details ...string) Actor {
	for _, detail := range details {
		if detail != "" {
			a.Say += ", " + detail
		}
	}
	return a
}

// Model is the actor with its outcome, as plain data.
func (a Actor) Model() stage.Actor {
	a.Outcome, _ = a.moment.OutcomeOf(a.Owners)
	return a.Actor
}

// Draw draws the box, and then its content.
func (a Actor) Draw(k ui.Kit, b, handle draw.Box, inside func(ui.Kit)) {
	a.Model().Draw(k, b, handle, inside)
}

// DrawCard draws a client with its outcome, in the place that the planner has given it.
func (a Actor) DrawCard(k ui.Kit, card *planner.Card, lines []nodeview.Text, held func(ui.Kit)) {
	a.Model().DrawCard(k, card, lines, func(k ui.Kit) {
		held(k)
		a.moment.DrawOutcome(k, card.Outcome, a.Owners...)
	})
}

// DrawBroker is DrawCard for a broker.
func (a Actor) DrawBroker(k ui.Kit, place *planner.Broker, label nodeview.Label, y float32,
	rows func(words ui.Kit, afterLabel draw.Box)) {
	a.Model().DrawBroker(k, place, label, y, func(words ui.Kit, afterLabel draw.Box) {
		rows(words, afterLabel)
		a.moment.DrawOutcome(words, place.Outcome, a.Owners...)
	})
}
