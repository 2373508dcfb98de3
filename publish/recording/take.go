package recording

import (
	"encoding/json"
	"unicode"

	"highwater/viz/bare"
	"highwater/viz/paint/vector"
)

// Version is that of the format. A player refuses a later one.
const Version = 1

// FrameRate is in frames per second.
const FrameRate = 30

// Take is a figure's range at one width, with one value of its control. That of a machine has its
// first seconds, between its stop and one without a name.
type Take struct {
	Version int    `json:"version"`
	Rate    int    `json:"rate"`
	Lesson  string `json:"lesson"`
	Title   string `json:"title"`
	Still   string `json:"still"`
	// Attributes are those of the element that was recorded. With others it needs the simulator.
	Attributes map[string]string `json:"attributes,omitempty"`
	Control    *Control          `json:"control,omitempty"`
	// Tries is the file with the Tries of the figure. Only the first take has it.
	Tries string `json:"tries,omitempty"`
	// Steps is the file with the take of "Step by step", if that was recorded. Only such a take has
	// a Height, because it differs from that of the figure's still.
	Steps  string  `json:"steps,omitempty"`
	Height float32 `json:"height,omitempty"`

	Stops   []Stop   `json:"stops"`
	Moments []Moment `json:"moments"`
	// Pages has the usual ground and text colours of the light and the dark theme.
	Pages [2]Page `json:"pages"`
	// Colours tells what each colour in Frames stands for.
	Colours map[string]Colour `json:"colours"`
	// Frames are changes as package vector writes them.
	Frames []json.RawMessage `json:"frames"`
}

// Stop is a frame at which the figure rests.
type Stop struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	Frame int    `json:"frame"`
	Rest  int    `json:"rest"` // in frames, on the way through the range
	// Action is the line on the way to it.
	Action string `json:"action,omitempty"`
	// Waits is set if the figure goes on only when the reader has decided.
	Waits bool `json:"waits,omitempty"`
	// Forks is set if the reader has several moves to choose from.
	Forks bool `json:"forks,omitempty"`
	// Concludes is that of bare.Stop.
	Concludes bool `json:"concludes,omitempty"`
}

// Moment is what the element's events say from a frame on.
type Moment struct {
	Frame   int    `json:"frame"`
	Stop    string `json:"stop"`
	Step    int    `json:"step"`
	Caption string `json:"caption"`
	Link    string `json:"link"`
	// Offer is what the reader can do in the picture.
	Offer bare.Offer `json:"offer,omitzero"`
}

// Control is the parameter that the reader can change. Only the first take has it.
type Control struct {
	Label     string     `json:"label"`
	Positions []Position `json:"positions"`
	// Handle is where the frames draw the control. Without it, the player adds a track, unless the
	// value is chosen ByMoves.
	Handle  *bare.Handle `json:"handle,omitempty"`
	ByMoves bool         `json:"byMoves,omitempty"`
	// Stills is the file with the Stills of a control that is dragged.
	Stills string `json:"stills,omitempty"`
}

// Position is a value of the control.
type Position struct {
	Label   string `json:"label"`
	Line    string `json:"line"`
	Outcome string `json:"outcome"`
	Tone    string `json:"tone"`
	// File is the take with this value, beside the first one. It is empty for that one itself.
	File string `json:"file"`
	// IsUnrecorded is set if only the simulator can show this value.
	IsUnrecorded bool `json:"isUnrecorded,omitempty"`
}

// Stills has the takes of a control's other values, by their Line, with only the frames of their
// stops: all that dragging the control needs. They are alike, so together they compress well.
type Stills struct {
	Version int              `json:"version"`
	Takes   map[string]*Take `json:"takes"`
}

const scriptPrefix = "document.currentScript.recording="

func scriptOf(value any) ([]byte, error) {
	text, err := json.Marshal(value)
	out := []byte(scriptPrefix)
	for _, char := range string(text) {
		if char > unicode.MaxASCII {
			out = vector.AppendEscaped(out, char)
		} else {
			out = append(out, byte(char))
		}
	}
	return append(out, '\n'), err
}
