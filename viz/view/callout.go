package view

// Callout is a countdown, a note or a highlight that is attached to an object in the picture.
type Callout struct {
	// Objects are names of click targets. The first one that is drawn gets the callout.
	Objects []string
	// Forms are its lines of text, from the fullest to the shortest. The first that fits is drawn.
	Forms [][]string
	// A Countdown has a ring, of which the part Left remains.
	Countdown bool
	Left      float32
	// Highlight, if above 0, is how far an outline around the object has spread and faded, up to 1.
	Highlight float32
}
