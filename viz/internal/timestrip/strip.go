package timestrip

import (
	"highwater/internal/subject"
)

// Strip is lanes over one axis. Places are shares of that axis, from 0 to 1.
type Strip struct {
	// Lanes has the limits first. The last lane races them, and has the slider's handle.
	Lanes []Lane
	Ticks []Tick
	// Slider is nil if nothing can be dragged. Otherwise there is a tick for each of its values.
	Slider *Slider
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
}

// Look is what a bar stands for.
type Look uint8

// The looks.
const (
	Elapsed  Look = iota // time that has passed
	Allowed              // the same, of a limit
	Foreseen             // the rest of a limit
	Overhang             // time past a deadline
	Missing              // time that was needed and not waited for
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
	Tip     string // what happened then; may be empty
}

// Tick is a labelled place on the axis. That of a slider's value has the tone of its outcome.
type Tick struct {
	At    float32
	Label string
	Tone  subject.Tone
}

// Slider is a parameter that the reader moves. One that is not Ready only has its room and ticks.
type Slider struct {
	Label string
	At    int // the tick in effect
	Ready bool
}

// Plain returns the strip of a slider whose value is no interval: a bar up to evenly spaced values.
func Plain(slider Slider, ticks []Tick) *Strip {
	s := &Strip{Slider: &slider, Ticks: ticks, Lanes: []Lane{{Name: slider.Label}}}
	for i := range ticks {
		ticks[i].At = evenShare(i, len(ticks))
	}
	if slider.Ready {
		s.Lanes[0].Bars = []Bar{{To: ticks[slider.At].At}}
	}
	return s
}

// Listed is Plain for values with the tones of their outcomes. Without any, it only keeps its room.
func Listed(label string, values []string, tones []subject.Tone, at int) *Strip {
	ticks := make([]Tick, len(values))
	for i, value := range values {
		ticks[i] = Tick{Label: value, Tone: tones[i]}
	}
	return Plain(Slider{Label: label, At: at, Ready: len(values) > 0}, ticks)
}

func evenShare(i, count int) float32 { return (float32(i) + 0.5) / (float32(count) - 0.5) }

// Nearest is the index of the tick that is nearest to a place.
func (s *Strip) Nearest(at float32) (nearest int) {
	for i := 1; i < len(s.Ticks); i++ {
		if at > (s.Ticks[i-1].At+s.Ticks[i].At)/2 {
			nearest = i
		}
	}
	return nearest
}
