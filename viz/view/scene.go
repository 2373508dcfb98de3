package view

import (
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/verdict"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// layoutsMax is how many results of Once a scene keeps.
const layoutsMax = 512

// Scene is the moments that share one layout.
type Scene struct {
	// Stops has each stop of the scene at rest, for each value of its control. After the learner
	// has acted, it also has the end of that history.
	Stops []*Input
	// Asks is set if one of them has a question or a task.
	Asks bool
	// Feet is the room that actors keep for their buttons. It is set while a stage draws a screen.
	Feet *fit.Feet

	layouts map[any]any
}

// Stops are the moments that the picture must have room for, in the size and theme of this one. A
// layout that depends only on them holds still.
func (in *Input) Stops() []*Input {
	if in.Scene == nil {
		return []*Input{in.AtStop()}
	}
	for _, stop := range in.Scene.Stops {
		stop.W, stop.H, stop.Theme = in.W, in.H, in.Theme
		stop.Chrome, stop.Bare, stop.Compact, stop.View = in.Chrome, in.Bare, in.Compact, in.View
		if stop.Beside != nil {
			stop.Beside.W, stop.Beside.H, stop.Beside.Theme = in.W, in.H, in.Theme
		}
	}
	return in.Scene.Stops
}

type layoutKey[K comparable, V any] struct {
	key     K
	size    draw.Pt
	theme   theme.Theme
	chrome  Chrome
	bare    bool
	compact bool
	feet    *fit.Feet
}

// colourless is the key of a layout that holds no colour, and so serves light and dark pages alike.
type colourless interface{ Colourless() }

// Once returns what layOut has returned for the same scene, viewport, theme, key and type. layOut
// must read only Stops, and its result must not be changed.
func Once[K comparable, V any](in *Input, key K, layOut func() V) V {
	scene := in.Scene
	if scene == nil {
		return layOut()
	}
	full := layoutKey[K, V]{key, draw.P(in.W, in.H), *in.Theme, in.Chrome, in.Bare,
		in.Compact, scene.Feet}
	if _, isShared := any(key).(colourless); isShared {
		full.theme = theme.Theme{Least: in.Theme.Least, High: in.Theme.High}
	}
	if known, ok := scene.layouts[full]; ok {
		return known.(V)
	}
	layout := layOut()
	if scene.layouts == nil || len(scene.layouts) >= layoutsMax {
		scene.layouts = map[any]any{}
	}
	scene.layouts[full] = layout
	return layout
}

// Demands are what the scene asks of a screen's table of parts.
func (in *Input) Demands() fit.Demands {
	demands := fit.Demands{Large: in.Cue.Scene.Large}
	if in.Scene != nil {
		demands.Feet = in.Scene.Feet
	}
	for _, stop := range in.Stops() {
		demands.Named = append(demands.Named, stop.Cue.Parts.Wanted...)
	}
	return demands
}

// Report passes on what a height was too small for: a figure grows, or its author is warned.
func (in *Input) Report(s fit.Shortage) {
	in.Need(0, s.Lacking)
	in.Dropped = append(in.Dropped, s.Dropped...)
}

// OutcomeOf returns the outcome of the first owner that has one at this moment.
func (in *Input) OutcomeOf(owners []string) (subject.Outcome, bool) {
	for _, o := range in.Outcomes {
		if o.Owner != "" && slices.Contains(owners, o.Owner) {
			return o, true
		}
	}
	return subject.Outcome{}, false
}

// OutcomeRoom is the size that an actor must keep for its outcomes throughout the scene, if they
// may be of some width. It is zero if it owns none. An actor may go by several names.
func (in *Input) OutcomeRoom(width float32, names ...string) (room draw.Pt) {
	for _, stop := range in.Stops() {
		if o, owns := stop.OutcomeOf(names); owns {
			size := verdict.Size(in.Theme, o, width)
			room = draw.P(max(room.X, size.X), max(room.Y, size.Y))
		}
	}
	return room
}

// DrawOutcome draws an actor's outcome, if it has one now, in the room that it keeps. An outcome
// that no actor draws stands under the picture.
func (in *Input) DrawOutcome(k ui.Kit, room draw.Box, names ...string) {
	if o, owns := in.OutcomeOf(names); owns && !room.Empty() {
		verdict.Draw(k, o, room)
		in.Room.Outcome = room
	}
}

// OutcomeTone is the tone of an actor's outcome, and whether it has one now.
func (in *Input) OutcomeTone(names ...string) (tone subject.Tone, known bool) {
	o, _ := in.OutcomeOf(names)
	return o.Tone, o.Text != ""
}
