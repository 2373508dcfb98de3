package view

import "highwater/viz/draw"

// Room is how a picture that takes its height from its content negotiates it. A screen that is
// drawn with too little raises the fields, and is then drawn again.
type Room struct {
	LegendRows int     // kept free under a picture with the Plate chrome
	Lacking    float32 // height, in points
	Crowded    bool    // a note or a countdown found no room for its words
	// Placement is found by drawing, and is the same throughout a scene.
	Placement Placement
	// Outcome is the place that the owner's card keeps for the outcome; empty if there is none.
	Outcome draw.Box
	// Rail is where the axis of a slider was drawn; empty if there is none.
	Rail draw.Box
	// ControlsFrom is the height under which the stage has only buttons and strips, or 0.
	ControlsFrom float32
}

// Placement is where a picture stands on its stage.
type Placement struct {
	// Shift is how far it is moved to stand in the middle.
	Shift draw.Pt
	// Above and Below are the heights of the lanes that are kept free for a note.
	Above, Below float32
}

// Need records that a part of the picture has one height and needs another to be whole.
func (in *Input) Need(have, want float32) {
	if want-have > 0.01 {
		in.Room.Lacking = max(in.Room.Lacking, want-have)
	}
}
