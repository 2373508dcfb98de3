package timestrip

import (
	"cmp"
	"math"
	"slices"

	"highwater/explain/subject"
	"highwater/sim/quantity"
	"highwater/text/sorting"
	"highwater/viz/draw"
)

// Strip is lanes over one axis. Places are shares of that axis, from 0 to 1.
type Strip struct {
	// Lanes has the limits first. The last lane races them, and has the slider's handle.
	Lanes []Lane
	Ticks []Tick
	// Slider is nil if nothing can be dragged. Otherwise there is a tick for each of its values.
	Slider *Slider
	// Above has the intervals, on their own axis, of a slider that does not lengthen them.
	Above *Strip

	// bends are the slider's values between its ticks at which the scale of the axis changes.
	bends []Tick
	// unsigned leaves out the signs of the outcomes at the ticks.
	unsigned bool
	// waitOutside puts the label of a limit's first part above that part, which may be a sliver.
	waitOutside bool
	hint        string // for the handle
	// followsClock keeps the handle at the end of the only bar, on the way to its value.
	followsClock bool
}

// Lane is one row.
type Lane struct {
	Name string
	// Details are ways to tell its length and what decides it, from the fullest to the shortest.
	Details []string
	Bars    []Bar
	Marks   []Mark
	// Limit is where a line crosses the lanes below; 0 if there is none.
	Limit float32
	// Parts label the two parts of a limit. Where they do not fit, Details stand in for them.
	Parts []Part
	// Late labels a bar that has missed its limit, on either side, and InTime one that has not.
	Late, InTime string
	// Origin labels the start of the axis.
	Origin string

	limitLabel string // names the line at Limit; it may be empty
	room       room
	tall       bool // its parts are never widened, so their labels may need two lines
	milestones []milestone
}

// room is what a lane keeps space for, even before it has anything to show.
type room uint8

const (
	forLength room = iota
	forSetting
	forParts
	forValue // of a slider that measures no time
)

// Part is a stretch of a limit. Its label has a line break where it may be wrapped.
type Part struct {
	Bar
	Label string
}

// Look is what a bar stands for.
type Look uint8

// The looks.
const (
	Elapsed    Look = iota // time that has passed
	Allowed                // the same, of a limit
	Foreseen               // the rest of a limit
	Overhang               // time past a deadline
	Missing                // time that was needed and not waited for
	Configured             // the part of a limit that a setting fixes
)

// Bar is a stretch of a lane.
type Bar struct {
	From, To float32
	Look     Look
}

// Mark is a moment in a lane. One that is not Reached is foreseen.
type Mark struct {
	At      float32
	Reached bool
}

// Tick is a labelled place on the axis. That of a slider has a value, and the tone of its outcome.
type Tick struct {
	At    float32
	Label string
	Value int64
	Tone  subject.Tone
}

// Slider is a parameter that the reader moves. One that is not Ready only has its room and ticks.
type Slider struct {
	Label string
	// Handle is the value in effect, and Thresholds are those at which a limit changes the outcome.
	// Their places follow from the ticks.
	Handle     Tick
	Thresholds []Tick
	Ready      bool
	// OnBar is nil unless the picture can carry the handle.
	OnBar *OnBar
	// Form is a handle if empty.
	Form subject.Form
	// Pending is set while no button is pressed: the choice has made no difference yet.
	Pending bool
	// Urges is set while a figure waits for a press.
	Urges bool
	// Ahead is set before the stop at which the value is reached.
	Ahead bool
	// HasFindings is set in a figure, whose player hides what the values lead to at first.
	HasFindings bool
	// Cards, if set, replace its switch or its buttons.
	Cards *Cards
}

// Plain returns the strip of a slider whose value is no interval: a bar up to evenly spaced values.
func Plain(slider Slider, ticks []Tick) *Strip {
	s := &Strip{Slider: &slider, Ticks: ticks, Lanes: []Lane{{Name: slider.Label, room: forValue}}}
	for i := range ticks {
		ticks[i].At = evenShare(i, len(ticks))
	}
	if slider.Ready {
		s.Lanes[0].Bars = []Bar{{To: s.place(slider.Handle.Value)}}
	}
	return s
}

// Listed is Plain for values that are only a list, with the handle at one of them.
func Listed(label string, values []string, tones []subject.Tone, at int) *Strip {
	if len(values) == 0 { // it only keeps its room
		return Plain(Slider{Label: label}, nil)
	}
	ticks := make([]Tick, len(values))
	for i, value := range values {
		ticks[i] = Tick{Label: value, Value: int64(i), Tone: tones[i]}
	}
	return Plain(Slider{Label: label, Handle: ticks[at], Ready: true}, ticks)
}

func evenShare(i, count int) float32 { return (float32(i) + 0.5) / (float32(count) - 0.5) }

// scale has the places between which a slider's values lie in proportion.
func (s *Strip) scale() []Tick {
	scale := slices.Concat(s.Ticks, s.bends)
	sorting.Stable(scale, func(a, b Tick) int { return cmp.Compare(a.At, b.At) })
	return scale
}

// place is where a slider's value lies.
func (s *Strip) place(value int64) float32 {
	scale := s.scale()
	for i := 1; i < len(scale); i++ {
		if left, right := scale[i-1], scale[i]; value < right.Value {
			part := float32(value-left.Value) / float32(right.Value-left.Value)
			return draw.Lerp(left.At, right.At, max(part, 0))
		}
	}
	return scale[len(scale)-1].At
}

// HandleShare is where on the axis the slider's value lies.
func (s *Strip) HandleShare() float32 { return s.place(s.Slider.Handle.Value) }

func (s *Strip) handlePlace() float32 {
	if s.followsClock {
		return s.Lanes[0].Bars[0].To
	}
	return s.place(s.Slider.Handle.Value)
}

// valueAt is the inverse of place.
func (s *Strip) valueAt(at float32) int64 {
	scale := s.scale()
	for i := 1; i < len(scale); i++ {
		if left, right := scale[i-1], scale[i]; at < right.At {
			part := max(at-left.At, 0) / (right.At - left.At)
			return left.Value + int64(math.Round(float64(part)*float64(right.Value-left.Value)))
		}
	}
	return scale[len(scale)-1].Value
}

// Nearest is the index of the tick that is nearest to a place.
func (s *Strip) Nearest(at float32) (nearest int) {
	for i := 1; i < len(s.Ticks); i++ {
		if at > (s.Ticks[i-1].At+s.Ticks[i].At)/2 {
			nearest = i
		}
	}
	return nearest
}

// Dragged is the roundest value near a place. It reports false if a tick is as near, or the value
// is not in the range.
func (s *Strip) Dragged(at float32, values quantity.Range) (int64, bool) {
	const reach = 0.01 // of the axis
	tick := s.Ticks[s.Nearest(at)].At
	value := values.Unit.Round(max(s.valueAt(at-reach), 0), max(s.valueAt(at+reach), 0))
	return value, max(at-tick, tick-at) > reach && values.Has(value)
}
