package view

// Room is how a picture that takes its height from its content negotiates it. A screen that is
// drawn with too little raises the fields, and is then drawn again.
type Room struct {
	LegendRows int     // kept free under a picture with the Plate chrome
	Lacking    float32 // height, in points
	Crowded    bool    // a note or a countdown found no room for its words
	// Shift is how far the picture is moved to stand in the middle. Unless Settled is set, drawing
	// measures it. A transition settles on that of its stop, so that the picture holds still.
	Shift   float32
	Settled bool
}

// Need records that a part of the picture has one height and needs another to be whole.
func (in *Input) Need(have, want float32) {
	if want-have > 0.01 {
		in.Room.Lacking = max(in.Room.Lacking, want-have)
	}
}
