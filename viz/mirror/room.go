package mirror

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/internal/parts/logrow"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// room is how the area is divided: the parts of a log from top to bottom, and what is under all of
// them.
type room struct {
	text             float32 // size of words
	side             float32 // width of the names at the left, 0: they stand above
	ruler            float32
	name, flags, box float32
	groups           float32 // the consumers' positions
	under            float32 // the epochs of the records
	gap              float32 // between two logs
	notes, scale     float32 // the mirror's state; the leader epochs
	top, spared      float32 // free above it all; of flags, which the first log does without
	abreast          bool    // the parts under the logs are indented like them
}

// The sizes of the picture, in points.
const (
	wideLeast      = 620 // the width from which diagrams and comparisons have their wide form
	sideNamesLeast = 440 // the width from which names stand beside the logs
	labelRow       = 19  // one line of text
	boxLeast       = 40  // a cell with its key and its value
	boxMost        = 88
	boxLast        = 22 // a cell with one word
	gapLeast       = 26
	logsApart      = 72 // between two logs, with the rows of their parts
	sideWidth      = 114 + nodeview.RackRoom
	sideLeast      = 84
	nameHeight     = 44 // a name above its role
	trackEdge      = 2  // kept free under the last log
	partsApart     = 8
	statesRow      = 26
	scaleRows      = 58
	scaleLarge     = 80 // the ruler of epochs at a stop that is about it
)

func (r *room) lane() float32 { return r.name + r.flags + r.box + r.under + r.groups }

// height is that of so many logs and of the parts under them.
func (r *room) height(logs float32) float32 {
	height := r.ruler + logs*r.lane() - r.spared + (logs-1)*r.gap
	for _, part := range []float32{r.notes, r.scale} {
		if part > 0 {
			height += part + partsApart
		}
	}
	return height
}

// wish has a row for each part that is shown. The logs have no height yet.
func (s *scene) wish(width float32) room {
	cue := &s.in.Cue
	r := room{text: theme.Lead, side: sideWidth, ruler: labelRow, gap: gapLeast, abreast: true}
	if width < sideNamesLeast {
		r.text, r.side, r.name, r.abreast = theme.Body, 0, labelRow+3, false
	}
	if cue.Shows(view.Watermarks) || cue.Parts.Shows("followers") || s.hasTroubles() {
		r.flags = labelRow
	}
	if len(s.troubles(&s.lanes[0])) == 0 {
		r.spared = r.flags
	}
	if cue.Shows(view.EpochBars|view.ProducerEpochs) || s.in.Select.Kind == view.SelectRecord {
		r.under = labelRow + 4
	}
	if cue.Parts.ShowsIf("positions", s.isRead()) {
		r.groups = labelRow + 2
	}
	if s.link == nil {
		return r
	}
	if cue.Shows(view.MirrorStates) || s.in.Select.Kind == view.SelectMirror {
		r.notes = statesRow
	}
	if cue.Shows(view.EpochRuler) {
		r.scale = scaleRows
	}
	return r
}

// hasTroubles reports whether some lane has a broker's state to name.
func (s *scene) hasTroubles() bool {
	return slices.ContainsFunc(s.lanes, func(l lane) bool { return len(s.troubles(&l)) > 0 })
}

// hasLosses reports whether some lane has lost records to count.
func (s *scene) hasLosses() bool {
	return slices.ContainsFunc(s.lanes, func(l lane) bool {
		text, _, _ := s.lossLabel(&l)
		return text != ""
	})
}

// isRead reports whether the partition has a consumer at any time in the run.
func (s *scene) isRead() bool {
	return slices.ContainsFunc(s.lanes, func(l lane) bool { return len(l.readers) > 0 }) ||
		logrow.IsRead(s.in, s.topic, s.part, true, logrow.Anywhere)
}

// shrink makes a room smaller until it fits. The parts that no stop has named go first, and those
// that this stop names last.
func (s *scene) shrink(r *room, fits func() bool) {
	lower := func(size *float32, to float32) {
		if !fits() {
			*size = min(*size, to)
			r.spared = min(r.spared, r.flags)
		}
	}
	declared, selected := &s.in.Cue.Parts, s.in.Select.Kind
	type part struct {
		name   string
		size   *float32
		needed bool // for something other than the part of that name
	}
	epochs := part{"epochs", &r.under,
		declared.Names("producer-epochs") || selected == view.SelectRecord || s.hasLosses()}
	states := part{"mirror-states", &r.notes, selected == view.SelectMirror}
	flags := part{"watermarks", &r.flags, declared.Names("followers") || s.hasTroubles()}
	ruler := part{name: "epoch-ruler", size: &r.scale}
	parts := []part{epochs, states, flags, ruler, {name: "positions", size: &r.groups}}
	lower(&r.gap, labelRow+3)
	for _, part := range []part{ruler, epochs, flags, states} {
		if !part.needed && !declared.Names(part.name) {
			lower(part.size, 0)
		}
	}
	if !fits() && r.name > 0 { // names beside the logs take no height
		r.name, r.side = 0, sideLeast
	}
	lower(&r.box, boxLeast-4)
	for _, part := range parts {
		countsLosses := part == epochs && s.hasLosses()
		if !declared.Wants(part.name) && !countsLosses {
			lower(part.size, 0)
		}
	}
	lower(&r.box, boxLast+8)
	for _, part := range parts {
		lower(part.size, 0)
	}
	lower(&r.ruler, 0)
	lower(&r.gap, 4)
	lower(&r.box, boxLast)
}

// arrange divides an area. The rows of parts are taken from the space between the logs, so that
// these hold still.
func (s *scene) arrange(area draw.Box) room {
	area.H -= trackEdge
	r, logs := s.wish(area.W), float32(len(s.lanes))
	r.box = boxLeast + 6
	s.in.Need(area.H, r.height(logs))
	r.box = boxLeast
	s.shrink(&r, func() bool { return r.height(logs) <= area.H })
	rest := func() float32 { return max(area.H-r.height(logs), 0) }
	gaps := max(logs-1, 1)
	if r.scale > 0 && s.aboutEpochs() && rest() >= scaleLarge-r.scale {
		r.scale = scaleLarge
	}
	r.box += min(rest()/logs*0.6, boxMost-r.box)
	r.gap += min(rest()/gaps, max(logsApart-(r.lane()-r.box)-r.gap, 10))
	r.top = rest() / 2
	return r
}
