package stepview

import (
	"slices"

	"highwater/viz/theme"
)

// Stage is how far a told message has come when a press rests.
type Stage uint8

// The stages, in their order. A message that has been handled has none, and is not listed.
const (
	Unsent Stage = iota // a later press tells its departure, so nobody draws it
	Travelling
	Arrived // it waits at its receiver
	Lost
)

// Message is a message that the steps tell of. Only the steps draw it, even if its screen would
// draw it otherwise.
type Message struct {
	// ID identifies the message. Request is the ID of the request that the message is, or responds
	// to.
	ID, Request         int64
	From, To            Node
	Partition           string
	IsResponse, IsError bool
	Stage               Stage
	// Labels say what it carries, from the fullest to the briefest.
	Labels []string
	// Tint is the colour of its record, or zero.
	Tint theme.Pair
}

// Traffic is all that moves in the picture of a press.
type Traffic struct {
	// Messages are in the order of their departure.
	Messages []Message
	// Accepted are the records that enter a log. They come from the message Carrier or, if the
	// picture lacks that, from the node Source.
	Accepted []Mark
	Carrier  int64
	Source   Node
	// Segment is the segment that the accepted records would begin.
	Segment Mark
}

// SetTraffic must come before the view is drawn.
func (v *View) SetTraffic(t Traffic) { v.traffic = t }

// has reports whether any message passes a test. The View may be nil.
func (v *View) has(test func(Message) bool) bool {
	return v != nil && slices.ContainsFunc(v.traffic.Messages, test)
}

// restingShare returns the share of its way that a message has covered when the picture is at rest.
// Messages that travel between the same nodes are spaced evenly, so that their order can be seen.
func (t *Traffic) restingShare(index int) float32 {
	m := &t.Messages[index]
	switch m.Stage {
	case Arrived:
		return 1
	case Lost:
		return halfway
	}
	var behind, all float32
	for i, other := range t.Messages {
		if other.Stage == Travelling && other.From == m.From && other.To == m.To {
			all++
			if i >= index {
				behind++
			}
		}
	}
	return behind / (all + 1)
}
