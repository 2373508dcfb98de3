package player

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/invite"
	"highwater/viz/scene"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The sizes of a phone, in points.
const (
	phoneWidth = 480
	// gameMost is what a screen of 664 leaves to a game above its row of controls.
	gameMost = 624
)

func isGameOnPhone(in *view.Input) bool {
	return in.W < phoneWidth && in.Machine != nil && in.Machine.Board != nil
}

// squeezed lowers a game towards a phone's screen. Its rows give up the room that they can spare,
// but only as long as every moment keeps all that it has in the usual height.
func squeezed(moments []*view.Input, usual Fit) Fit {
	if usual.Height <= gameMost {
		return usual
	}
	var whole []contents
	for _, in := range moments {
		whole = append(whole, contentsOf(in, usual))
	}
	keepsAll := func(fit Fit) bool {
		return slices.EqualFunc(moments, whole,
			func(in *view.Input, c contents) bool { return contentsOf(in, fit).equals(c) })
	}
	best, tried := usual, usual
	tried.Height = gameMost
	for low := tried.Height; low < best.Height; {
		if keepsAll(tried) {
			best = tried
		} else {
			low = tried.Height + heightStep
		}
		tried.Height = low + heightStep*float32(int((best.Height-low)/heightStep)/2)
	}
	return best
}

// contents are what a reader would miss in a picture that is too low.
type contents struct {
	words, targets []sized
	// dropped has the rows that found no room, which may stay empty until the game fills them.
	dropped []string
}

// sized is a text with the size of its type, or a command with the height of its target.
type sized struct {
	text string
	size int
}

func contentsOf(in *view.Input, fit Fit) (c contents) {
	var frame draw.Frame
	in.H, in.Room, in.Dropped = fit.Height, view.Room{LegendRows: fit.LegendRows}, nil
	scene.Build(&frame, in)
	for i := range frame.Ops {
		if op := &frame.Ops[i]; op.Kind == draw.KindText {
			c.words = append(c.words, sized{text: op.Text, size: int(min(op.Px, theme.Body))})
		}
	}
	for _, hit := range frame.Hits {
		height := min(hit.Box.H, invite.Height) // a record need not be higher than a button
		c.targets = append(c.targets, sized{text: hit.Line, size: int(height + 0.5)})
	}
	c.dropped = in.Dropped
	return c
}

func (c contents) equals(other contents) bool {
	return slices.Equal(c.words, other.words) && slices.Equal(c.targets, other.targets) &&
		slices.Equal(c.dropped, other.dropped)
}
