package view

import (
	"slices"
	"strings"

	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
)

// Offsets is the records from offset From up to, but not including, To.
type Offsets struct{ From, To int64 }

// Has reports whether an offset is in the range.
func (o Offsets) Has(offset int64) bool { return o.From <= offset && offset < o.To }

// SubjectKind says what a name in a caption refers to.
type SubjectKind uint8

// The kinds of subjects.
const (
	SubjectKey SubjectKind = iota
	SubjectClient
	SubjectGroup
	SubjectTopic
)

// Subject is something that a stop names, and that the picture must therefore show.
type Subject struct {
	Kind SubjectKind
	Name string
}

// Cue tells a screen what the lesson wants drawn at one stop, and which steps lead to it. For
// example, at the stop where the leader has crashed, it names the followers' logs as parts and
// Bob's record as the subject. It is not the cue of a paragraph, which only names a stop.
//
// It decides what is shown, and never a fact of Kafka. The zero Cue is a moment outside any lesson.
type Cue struct {
	// The transition plays the steps in (From, To], from the world Start to the world End.
	From, To   int
	Start, End *world.World
	// Focus is what the stop points at. Place is the latest broker and partition in focus; its
	// Topic is -1 if no stop has named one.
	Focus, Place Selection
	Subjects     []Subject
	// Acted is set if the transition ends no stop of the lesson, but the learner's own actions.
	Acted bool
	// Repeated is set if the previous caption has already described step To.
	Repeated bool
	// Question is set if the stop asks one that is still open, which the picture should not answer.
	Question bool
	// Actions is what clients do in the whole run.
	Actions []Action
	// Pinned is set if the user chose Place, so its replica is shown rather than the leader.
	Pinned bool
	// Keep is the records that must stay in view.
	Keep Offsets
	// Quoted are the code spans of the caption, in both languages.
	Quoted []string
	// Subject is what the scene is about: every record in the full picture. It is nil outside a
	// lesson, and on the cluster screen's grid.
	Subject *subject.Subject
	// Parts are the optional parts, by name.
	Parts subject.Parts
	// HasOutcome is set if the stop declares an outcome.
	HasOutcome bool
	// Owner is the consumer whose card is to hold the outcome, or empty.
	Owner string
	// Scene is what the stop's scene declares.
	Scene subject.Scene
	// Spotlight is the part of Subject that this stop is about; the rest of it is dimmed.
	Spotlight *subject.Subject
}

// Quotes reports whether the caption has a name in backticks, alone or with a value.
func (c *Cue) Quotes(name string) bool {
	return slices.ContainsFunc(c.Quoted, func(span string) bool {
		return span == name || strings.HasPrefix(span, name+"=")
	})
}

// Names reports whether the stop names a subject.
func (c *Cue) Names(kind SubjectKind, name string) bool {
	return slices.Contains(c.Subjects, Subject{kind, name})
}

// Cluster is the cluster of the selected broker, or else the one that the lesson points at.
func (c *Cue) Cluster(selected Selection) int {
	if selected.Node.IsBroker() {
		return selected.Node.Cluster()
	}
	return c.Place.Node.Cluster()
}

// Partition returns the partition that the lesson points at, if it exists in a world.
func (c *Cue) Partition(w *world.World) (topic, part int32, ok bool) {
	p := c.Place
	return p.Topic, p.Part, c.End != nil && p.Topic >= 0 &&
		cluster.PartitionIn(w, p.Node.Cluster(), p.Topic, p.Part) != nil
}

// AtStop returns the moment at which the transition ends; the input itself if it is there.
func (in *Input) AtStop() *Input {
	if in.Cue.End == nil || in.Phase >= 1 && in.Step.N == in.Cue.To {
		return in
	}
	end := *in
	end.Before, end.After, end.Phase = in.Cue.End, in.Cue.End, 1
	end.Step = event.Step{N: in.Cue.To}
	return &end
}

// Spells reports whether the ops write a name in full, as a word of its own.
func Spells(ops []draw.Op, name string) bool {
	for i := range ops {
		if !strings.Contains(ops[i].Text, name) {
			continue
		}
		for _, word := range strings.FieldsFunc(ops[i].Text, func(r rune) bool {
			return strings.ContainsRune(" ,:/=()", r)
		}) {
			if word == name || word == name+"-0" || ops[i].Text == name {
				return true
			}
		}
	}
	return false
}
