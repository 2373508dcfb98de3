package mirror

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The sizes of a picture with a subject, in points.
const (
	labelRow   = 19 // one line of text
	boxLeast   = 40 // a cell with its key and its value
	boxMost    = 88
	boxLast    = 22 // a cell with one word
	gapLeast   = 26
	logsApart  = 72 // between two logs, with the rows of their parts
	sideWidth  = 114
	nameHeight = 44 // a name above its role
	trackEdge  = 2  // kept free under the last log
	partsApart = 8
	statesRow  = 26
	rulerRows  = 58
	retriesRow = 58
	// subjectsBesideLeast is the height in which two runs can stand above each other.
	subjectsBesideLeast = 270
)

// hasSubject reports whether the picture starts from the logs alone.
func (s *scene) hasSubject() bool { return s.in.Cue.Subject != nil }

// namedRoom has a row for each part that the lesson has named. The logs have no height yet.
func (s *scene) namedRoom(width float32) room {
	cue := &s.in.Cue
	r := room{text: theme.Lead, side: sideWidth, ruler: labelRow, gap: gapLeast, abreast: true}
	if width < subjectWideLeast {
		r.text, r.side, r.name, r.abreast = theme.Body, 0, labelRow+3, false
	}
	if cue.Shows(view.Watermarks) || cue.Parts.Shows("followers") {
		r.flags = labelRow
	}
	if len(s.troubles(&s.lanes[0])) == 0 {
		r.spared = r.flags
	}
	if cue.Shows(view.EpochBars|view.ProducerEpochs) || s.in.Select.Kind == view.SelectRecord {
		r.under = labelRow + 4
	}
	if cue.Parts.Shows("positions") {
		r.groups = labelRow + 2
	}
	if s.link == nil {
		return r
	}
	if cue.Shows(view.MirrorStates) || s.in.Select.Kind == view.SelectMirror {
		r.notes = statesRow
	}
	if cue.Shows(view.EpochRuler) {
		r.scale = rulerRows
	} else if cue.Parts.Shows("retries") {
		r.scale = retriesRow
	}
	return r
}

// subjectWideLeast is the width from which names stand beside the logs of a picture with a subject.
const subjectWideLeast = 440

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

// shrink makes a room smaller until it fits. The parts that the stop itself names go last.
func (s *scene) shrink(r *room, fits func() bool) {
	lower := func(size *float32, to float32) {
		if !fits() {
			*size = min(*size, to)
			r.spared = min(r.spared, r.flags)
		}
	}
	parts := []struct {
		name string
		size *float32
	}{{"epochs", &r.under}, {"mirror-states", &r.notes}, {"watermarks", &r.flags},
		{"epoch-ruler", &r.scale}, {"positions", &r.groups}}
	lower(&r.gap, labelRow+3)
	if !fits() && r.name > 0 { // names beside the logs take no height
		r.name, r.side = 0, sideWidth-30
	}
	lower(&r.box, boxLeast-4)
	for _, part := range parts {
		if !s.in.Cue.Parts.Wants(part.name) {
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

// arrangeSubject divides an area for a picture with a subject. The rows of parts are taken from the
// space between the logs, so that these hold still.
func (s *scene) arrangeSubject(area draw.Box) room {
	area.H -= trackEdge
	r, logs := s.namedRoom(area.W), float32(len(s.lanes))
	r.box = boxLeast + 6
	s.in.Need(area.H, r.height(logs))
	r.box = boxLeast
	s.shrink(&r, func() bool { return r.height(logs) <= area.H })
	rest := func() float32 { return max(area.H-r.height(logs), 0) }
	gaps := max(logs-1, 1)
	r.box += min(rest()/logs*0.6, boxMost-r.box)
	r.gap += min(rest()/gaps, max(logsApart-(r.lane()-r.box)-r.gap, 10))
	r.top = rest() / 2
	return r
}

// namedParts draws the parts under the logs of a picture with a subject, from the top of a box.
func (s *scene) namedParts(b draw.Box) {
	if s.room.notes > 0 {
		var row draw.Box
		row, b = b.CutTop(s.room.notes+partsApart, 0)
		_, row = row.CutTop(partsApart, 0)
		s.currentState(row)
	}
	b = draw.B(b.X, b.Y+partsApart, b.W, s.room.scale)
	if s.room.abreast {
		_, b = b.CutLeft(s.room.side, 0)
	}
	switch {
	case s.room.scale == 0:
	case s.in.Cue.Shows(view.EpochRuler):
		s.epochs(b)
	default:
		s.retries(b)
	}
}

// currentState draws the mirror's state. At a stop that names the part, it follows the state that
// the mirror has passed on the way there.
func (s *scene) currentState(b draw.Box) {
	list := slices.Clone(s.notes(s.link))
	if len(list) == 0 {
		return
	}
	first := len(list) - 1
	if first > 0 && s.in.Cue.Wants(view.MirrorStates) && list[first-1].Step > s.in.Cue.From &&
		s.in.Cue.From > 0 {
		first--
	}
	list = list[first:]
	for i := range list {
		list[i].times = 1
	}
	w := s.T.Words(theme.Body).In(s.T.Mute)
	if s.room.abreast {
		var side draw.Box
		side, b = b.CutLeft(s.room.side, 0)
		view.Whole(s.Kit, side, w, s.in.Say("mirror.state"))
	}
	_, b = b.CutLeft(s.chips(list, b, len(list)), 10)
	view.Whole(s.Kit, b, w, s.does(), sentences(s.does(), 0, w))
}
