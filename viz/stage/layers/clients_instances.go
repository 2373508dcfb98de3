package layers

import (
	"slices"

	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The indexes of a producer's epoch and of its transactional.id among the lines of its card.
const (
	epochLine = iota + 1
	sharedIDLine
)

// epochOf says which epoch a transactional producer has, in red once another instance has a later
// one. It has no forms unless the stop names that part.
func (in clientsAt) epochOf(w *world.World, name string) stage.Text {
	text, p := stage.Text{IsBold: true, Tone: stage.State}, w.Producer(name)
	if p == nil || p.Client.Config.TransactionalID == "" || p.Client.ProducerID.PID < 0 ||
		!in.Cue.Parts.Names("producer-epochs") {
		return text
	}
	own := p.Client.ProducerID
	key := "clients.epoch"
	for _, other := range cluster.Producers(w) {
		if id := other.Client.ProducerID; id.PID == own.PID && id.Epoch > own.Epoch {
			key, text.Tone = "clients.epoch-outdated", stage.Bad
		}
	}
	text.Forms = []string{in.Say(key, "n", int(own.Epoch))}
	return text
}

// presentEpoch changes only as a step ends, after the marker that has caused the change.
func (in clientsAt) presentEpoch(name string) stage.Text {
	if in.Phase < 1 {
		return in.epochOf(in.Before, name)
	}
	return in.epochOf(in.After, name)
}

// includeEpoch gives a card a line for the epoch that its producer has at this stop, and one
// for a transactional.id that it shares.
func (in clientsAt) includeEpoch(c *planner.Client) {
	epoch := in.epochOf(in.Cue.End, c.Name)
	if epoch.Forms == nil {
		return
	}
	if len(c.Lines) == epochLine {
		c.Lines = append(c.Lines, planner.Line{Words: in.Theme.Words(theme.Body).Bold()})
	}
	c.Lines[epochLine].Texts = append(c.Lines[epochLine].Texts, epoch.Forms...)
	if id := in.sharedID(c.Name); id.Forms != nil && len(c.Lines) == sharedIDLine {
		c.Lines = append(c.Lines, planner.Line{Texts: id.Forms, Words: in.Theme.Words(theme.Body)})
	}
}

// sharedID is the transactional.id of a producer, if another instance has it too by the end of the
// scene. It has no forms unless the stop names the epochs, which tell those instances apart.
func (in clientsAt) sharedID(name string) stage.Text {
	stops := in.Stops()
	w := stops[len(stops)-1].After
	text, p := stage.Text{Tone: stage.Muted}, w.Producer(name)
	if p == nil || !in.Cue.Parts.Names("producer-epochs") {
		return text
	}
	id := p.Client.Config.TransactionalID
	for _, other := range cluster.Producers(w) {
		if id != "" && other.ID != p.ID && other.Client.Config.TransactionalID == id {
			text.Forms = []string{"transactional.id=" + id}
		}
	}
	return text
}

// awaitsProducer reports whether a producer is yet to be started in this scene.
func (in clientsAt) awaitsProducer(name string) bool {
	return in.Current().Producer(name) == nil && slices.ContainsFunc(in.Stops(),
		func(stop *view.Input) bool { return stop.After.Producer(name) != nil })
}
