package view

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/form"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/machine"
	"highwater/viz/parts/stepview"
	"highwater/viz/parts/timestrip"
	"highwater/viz/story"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Chrome says how much of the page a frame draws.
type Chrome uint8

// Full draws everything; Canvas draws the stage only and leaves the rest to a page; Plate is the
// figure of a text that cannot be touched: the stage, its title and a sentence.
const (
	Full Chrome = iota
	Canvas
	Plate
)

// Input is everything that a frame depends on.
type Input struct {
	W, H   float32
	Theme  *theme.Theme
	Texts  *i18n.Texts
	Lang   i18n.Lang
	Chrome Chrome
	Figure bool // the form of an article, whatever the size
	// NoHeader leaves the title and the tools to the toolbar of a window.
	NoHeader bool
	// Bare draws only the picture, with the Plate chrome.
	Bare bool
	// Compact asks a screen to spend little height on air, and to keep the size of every label.
	Compact bool
	// Premise stands over the picture, and says what it rests on.
	Premise string
	// Badge, if set, is drawn in place of Premise: it names the system, and BadgeNote follows it.
	Badge, BadgeNote string
	Room             Room

	Cache    *Cache
	Overview *Overview
	// Before and After are the worlds around the step that plays; Phase goes from 0 to 1, and at 1
	// nothing of Before is looked at.
	Before, After *world.World
	Step          event.Step
	Beat          story.Beat
	Phase         float32
	// Cleanings are what the cleaner says of the logs, in Before and in After.
	Cleanings [2][]Cleaning
	// Setting is the one that was changed last, where a screen asks for it.
	Setting string
	// Copies are what replicas have held in the run; nil where a screen does not ask for it.
	Copies *Copies
	// Mirrors are what the run tells of copies between clusters; nil where a screen does not ask.
	Mirrors *Mirrors
	// Readings are what consumers have read in the run, Diary when things happened to compacted
	// logs; both are empty where a screen does not ask for them.
	Readings []Reading
	Diary    *Diary
	Reduced  bool // no flights, no sweeps: states cross-fade

	// Odds take the stage instead of the worlds; nil while those are shown.
	Odds *Odds

	Screen Screen
	View   View
	Select Selection
	Lit    []string // the things, by their names in lines, that the sentence speaks of
	Panel  *Panel
	Track  *Track
	// Beside is a second run at the same stop, drawn under the first one; nil if there is none.
	Beside *Input
	Name   string // of the variant, when two are shown
	// Twin is a second run of a running cluster, or nil. Unlike Beside, no screen knows of it: each
	// run has a whole picture, under its Name.
	Twin *Input
	// Hover is where the pointer rests, and Tip what is said there; no tip if empty.
	Hover  draw.Pt
	Tip    string
	Dialog *Dialog
	Menu   *Menu

	// Callouts are drawn over the screen.
	Callouts []Callout

	// Moves are those that the reader can make on the picture's objects.
	Moves invite.Moves
	// Machine is what stands under the picture of a machine, or nil.
	Machine *machine.Panel
	// TimeBar stands under the picture of the sandbox. It is nil elsewhere.
	TimeBar *machine.Bar

	// Steps is what stands around the picture of a turn of "Step by step", or nil.
	Steps *stepview.View
	// InSteps is also set for the stops from which the picture of a turn is laid out.
	InSteps bool
	// Cleaned are the records that the cleaner has dropped by the turn on display. Their log has
	// them until its pass ends.
	Cleaned []Selection

	// Outcome is what has come of the subject so far.
	Outcome subject.Outcome
	// Outcomes has it for each owner. Until it is known, one has no text.
	Outcomes []subject.Outcome
	// Scene is nil outside a lesson.
	Scene *Scene
	// Dropped is filled by drawing: the parts that a stop names, and that found no room.
	Dropped []string
	// Topic is the reader's own, whose answers take the place of the picture; it may be nil.
	Topic *form.Topic
	// Strip is the time strip under the picture, or nil.
	Strip *timestrip.Strip

	// Cue is the stop that the moment belongs to.
	Cue   Cue
	drawn [symbolCount]bool // for the legend
}

// Screen draws what a lesson is about. Where Input.Beside is a second run, it is drawn as well.
type Screen interface {
	Draw(k ui.Kit, in *Input, area draw.Box, f Form)
}

// View is how the learner looks at the offsets: Zoom 1 shows all of them, Pan is the offset in
// points from there.
type View struct{ Zoom, Pan float32 }

// SelectKind is a kind of thing that can be pointed at.
type SelectKind uint8

// What can be selected.
const (
	SelectNothing SelectKind = iota
	SelectRecord
	SelectSegment
	SelectBroker
	SelectMessage
	SelectEvent
	SelectClient      // Node
	SelectLink        // of client Node to broker ID
	SelectBatch       // ID of client Node
	SelectMirror      // of the partition that Node leads
	SelectPartition   // Topic and Part, in the cluster of Node
	SelectTopic       // Topic, in the cluster of Node
	SelectGroup       // the consumer group Name, in the cluster of Node
	SelectCluster     // the cluster of Node
	SelectRoute       // the network link between Node and the node ID
	SelectClusterLink // all links between the clusters of Node and of the node ID
	SelectZone        // the rack Name, in the cluster of Node
	SelectQuorum      // the controller quorum of the cluster of Node
	SelectSplit       // the network split of the cluster of Node
)

// Selection is the thing that the learner points at.
type Selection struct {
	Kind        SelectKind
	Node        api.NodeID
	Topic, Part int32
	ID          int64  // offset, base offset, message or index of the event
	Name        string // of a consumer group or a rack
}

// Selects reports whether the learner has selected the broker, client, group or cluster that
// commands call by a name.
func (in *Input) Selects(object string) bool {
	switch q := &in.Select; q.Kind {
	case SelectBroker:
		return object == q.Node.String()
	case SelectClient:
		return object == in.After.Name(q.Node)
	case SelectGroup:
		return object == "group:"+q.Name
	case SelectCluster:
		return object == fmt.Sprint("cluster:", q.Node.Cluster()+1)
	case SelectQuorum:
		return object == fmt.Sprint("quorum:", q.Node.Cluster()+1)
	}
	return false
}

// Clock is the time on display, which runs while only time passes in a step.
func (in *Input) Clock() api.Time {
	if in.Phase >= 1 {
		return in.After.Now
	}
	passed := float64(in.After.Now-in.Before.Now) * float64(in.Beat.Passed(in.Phase))
	return in.Before.Now + api.Time(passed)
}

// Told is the last step that is complete. A mark of what a step has done appears only then.
func (in *Input) Told() int {
	if in.Phase < 1 {
		return in.Step.N - 1
	}
	return in.Step.N
}

// Current is the world whose states are shown: the earlier one until the step's events have begun.
func (in *Input) Current() *world.World {
	const begun = 0.1 // of the events' time
	if still := in.Beat.Still(); in.Phase < still+float32(begun*(1-still)) {
		return in.Before
	}
	return in.After
}

// Say looks up a text: a key, then names and values of its placeholders.
func (in *Input) Say(key string, args ...any) string { return in.Texts.Say(in.Lang, key, args...) }
