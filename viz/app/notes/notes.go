package notes

import (
	"slices"
	"strings"

	"highwater/explain/interval"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/view"
)

// Moment is all that this package may read. For example, just after "kill b1" its world has the
// deadline at which the controller fences that broker, and so the picture gets a countdown. Nothing
// here changes it.
type Moment struct {
	Texts *i18n.Texts
	Lang  i18n.Lang
	Run   *player.Run
	World *world.World
	// Parts are those that the figure shows.
	Parts subject.Parts
	// IsQuestionOpen is set while the picture must not give an answer away.
	IsQuestionOpen bool
}

func (m *Moment) say(key string, args ...any) string { return m.Texts.Say(m.Lang, key, args...) }

// Callouts returns the note of the stop at which the picture rests, which may be -1, and its
// countdowns. A deadline gets none if the time strip has its interval.
func (m *Moment) Callouts(in *view.Input, stop int, inStrip []interval.Interval) []view.Callout {
	var list []view.Callout
	parts := m.Parts
	if m.IsQuestionOpen { // a countdown from an earlier stop would tell what is about to happen
		parts.Shown = parts.Wanted
	} else {
		list = m.Note(stop)
	}
	// A countdown appears once the step that starts it is complete.
	deadlines := m.Run.State(in.Told()).Deadlines()
	if parts.Names(timerParts[world.TombstoneRemoval]) { // each broker's cleaner starts its own
		deadlines = slices.DeleteFunc(slices.Clone(deadlines), func(d world.Deadline) bool {
			isRemoval := d.Kind == world.TombstoneRemoval || d.Kind == world.MarkerRemoval
			return isRemoval && !in.Cue.Scene.Cast.Brokers.Allows(d.Node.String())
		})
	}
	if parts.Names(timerParts[world.ProducerIDExpiry]) {
		deadlines = slices.Concat(deadlines, m.expiredProducers(in))
	}
	for _, d := range drawnDeadlines(deadlines, &parts) {
		if in.Strip == nil || !slices.ContainsFunc(inStrip,
			func(v interval.Interval) bool { return v.Config == d.Config }) {
			list = append(list, m.countdown(d, in.Clock()))
		}
	}
	return append(list, m.transitionCallouts(in)...)
}

// Note returns the words that a stop puts beside an object, if it has any. The stop may be -1.
func (m *Moment) Note(stop int) []view.Callout {
	if stop < 0 || slices.Contains(m.Parts.Hidden, "notes") {
		return nil
	}
	p := &m.Run.Stops[stop].Picture
	if text := p.Note.In(string(m.Lang)); text != "" {
		return []view.Callout{{Objects: m.objectsNamed(p.NoteAt), Forms: wrappings(text)}}
	}
	return nil
}

// wrappings returns a text in one line, in two and in up to four.
func wrappings(text string) [][]string {
	two := halves(text)
	var four []string
	for _, half := range two {
		four = append(four, halves(half)...)
	}
	return [][]string{{text}, two, four}
}

// halves splits a text at the space nearest to its middle.
func halves(text string) []string {
	best := -1
	for i, r := range text {
		if r == ' ' && (best < 0 || max(i, len(text)-i) < max(best, len(text)-best)) {
			best = i
		}
	}
	if best < 0 {
		return []string{text}
	}
	return []string{text[:best], strings.TrimSpace(text[best:])}
}
