package replicas

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/strip"
	"highwater/viz/theme"
)

// room is how the area is divided: the rows above the lanes, the parts of a lane from top to
// bottom, and its columns. A part of size 0 is not drawn.
type room struct {
	text               float32 // size of words
	side, reads, round float32 // widths: broker names, the consumer's table, the coordination round
	ruler, acks        float32
	name, flags, box   float32
	readers, epochs    float32
	rails, txns        float32
	under              float32 // the table, where a lane is too narrow for its column
	gap                float32
	top                float32 // the margin that centres the lanes
	merge              merging
	// tight is set if only the lanes that have a pointer or a flag at this stop keep a row for it.
	tight bool
}

// How far replicas that are alike share a lane.
type merging uint8

const (
	mergeNone    merging = iota
	mergeForRun          // those that are alike at every stop
	mergeForStop         // those that are alike at both ends of the transition
)

// The sizes of the picture, in points.
const (
	wideLeast  = 440  // the width from which names stand beside the logs
	widthMost  = 1160 // a wider stage has margins
	sideLeast  = 90   // the width of the names where a narrow stage has no height to spare
	tallPhone  = 520  // the height from which a narrow stage has a lane for each replica
	tableLeast = 300  // the height from which a stage has room for a table that no stop asks for
	laneLeast  = 84   // what the transactions of a single replica leave to its lane
	labelRow   = 18   // a row of labels
	txnRow     = 23
	wireGap    = 28 // between two lanes, with a fetch or a cut link in it
	wireLeast  = 21
)

func (r *room) lane() float32 {
	return r.name + r.flags + r.box + r.readers + r.epochs + r.rails + r.txns + r.under
}

// of is the room of one lane, as the scene at the stop sees it.
func (r room) of(end *scene, l *lane) room {
	if !end.isRead(l, r.tight) {
		r.readers = 0
	}
	if r.tight && !end.hasFlags(l.Node) {
		r.flags = 0
	}
	return r
}

// height is that of all rows and lanes.
func (r *room) height(end *scene, lanes []lane) float32 {
	sum := r.ruler + r.acks - r.gap
	for i := range lanes {
		if end.twinOf(lanes[i].Node, r.merge) == nil {
			own := r.of(end, &lanes[i])
			sum += own.lane() + r.gap
		}
	}
	return sum
}

// arrange divides an area among the lanes, as the scene at the stop needs it.
func (s *scene) arrange(end *scene, area draw.Box) {
	lanes := end.lanes
	if len(s.lanes) > len(lanes) {
		lanes = s.lanes
	}
	s.room = end.fit(area, lanes)
	for i := range s.lanes {
		l := &s.lanes[i]
		l.room = s.room.of(end, l)
		if twin := end.twinOf(l.Node, s.room.merge); twin != nil && s.laneAt(twin.Node) >= 0 {
			l.shownBy = &s.lanes[s.laneAt(twin.Node)]
		}
	}
}

// wish is the room that the picture would like.
func (s *scene) wish(area draw.Box) room {
	parts, rails := &s.in.Cue.Parts, float32(len(s.rails(&s.lanes[0])))
	r := room{text: theme.Lead, ruler: 20, box: 54, gap: 12, side: 120, readers: 22,
		rails: (labelRow + 2) * rails}
	show := func(part *float32, size float32, when bool) {
		if when {
			*part = size
		}
	}
	show(&r.flags, labelRow, parts.Shows(partWatermarks) || rails > 0)
	show(&r.acks, 26, s.hasAcks() || s.hasLosses())
	show(&r.epochs, labelRow+3, parts.Shows(partEpochs))
	show(&r.txns, txnRow, s.hasTxnRows())
	show(&r.round, 186, s.hasReports())
	show(&r.reads, 200, s.hasTable())
	show(&r.reads, 310, r.reads > 0 && s.isolated)
	show(&r.gap, wireGap, parts.Shows(partFetches) || s.hasCuts(s.in.After))
	if area.W >= 900 && area.H >= 380 {
		r.text, r.side = theme.Head, 140
	}
	if !s.in.Cue.Subject.HasAll() || r.text == theme.Head { // else the cells need the width
		r.side += nodeview.RackRoom
	}
	if area.W-r.reads-r.round < wideLeast {
		show(&r.under, rowHeight+4, r.reads > 0)
		show(&r.under, 2*rowHeight+4, r.reads > 0 && s.isolated)
		r.reads = 0
	}
	if area.W-r.round < wideLeast {
		r.text, r.side, r.round, r.name, r.ruler = theme.Body, 0, 0, 22, labelRow
		r.box, r.gap, r.tight = 48, max(r.gap-4, 8), true
	}
	low := s.in.H < tallPhone || s.in.Bare || s.in.Name != ""
	if parts.Names(partTransactions) && r.txns > 0 && !s.opening() ||
		r.side == 0 && low && !s.hasReports() {
		r.merge = mergeForRun
	}
	return r
}

// fit makes room for the lanes. Lanes are merged and rows are dropped before a cell gets too low
// for its value, and the parts that no stop has asked for go first.
func (s *scene) fit(area draw.Box, lanes []lane) room {
	r, parts := s.wish(area), &s.in.Cue.Parts
	if s.in.Bare {
		r.tight, r.box = true, min(r.box, 50)
		s.in.Need(area.H, r.height(s, lanes))
	}
	wire := float32(0)
	if parts.Names(partFetches) || s.hasCuts(s.in.After) {
		wire = wireLeast
	}
	shrink := func(box, gap float32) func() {
		return func() { r.box, r.gap = min(r.box, box), min(r.gap, max(gap, wire)) }
	}
	dropIf := func(part *float32, when bool) func() {
		return func() {
			if when {
				*part = 0
			}
		}
	}
	drop := func(part *float32) func() { return dropIf(part, true) }
	for _, cut := range []func(){
		dropIf(&r.epochs, !parts.Names(partEpochs)),
		shrink(46, 8), func() { r.tight = true },
		dropIf(&r.txns, !parts.Names(partTransactions)),
		dropIf(&r.acks, !parts.Names(partAcks) && !s.hasLosses()),
		shrink(40, 5), func() { r.merge = mergeForRun },
		shrink(36, 4), func() { r.merge = mergeForStop },
		drop(&r.readers), drop(&r.under), drop(&r.ruler),
		func() { r.name, r.side = 0, max(r.side, sideLeast) }, drop(&r.epochs), shrink(32, 3),
		drop(&r.acks), func() { r.rails = min(r.rails, 6) }, drop(&r.txns), drop(&r.flags),
		func() { r.gap = 2 }, shrink(24, 2), drop(&r.rails),
	} {
		if r.height(s, lanes) <= area.H {
			break
		}
		cut()
	}
	s.grow(&r, area.H, lanes)
	return r
}

// grow gives the height that is left to the cells, then to the gaps, and centres the lanes.
func (s *scene) grow(r *room, height float32, lanes []lane) {
	n := float32(0)
	for i := range lanes {
		if s.twinOf(lanes[i].Node, r.merge) == nil {
			n++
		}
	}
	spare := max(height-r.height(s, lanes), 0)
	text := max(r.text, theme.Lead)
	box := min(spare/n*0.65, max(text*5.6-r.box, 0))
	gap := min((spare-box*n)/n, max(text*2.6-r.gap, 0))
	r.box, r.gap = r.box+box, r.gap+gap
	r.top = max(height-r.height(s, lanes), 0) / 2
}

// twinOf is the lane that stands for a replica, or nil if it has its own. That is the leader's if
// they are alike, and otherwise the first one that is.
func (s *scene) twinOf(node api.NodeID, merge merging) *lane {
	from, to, own := s.in.Cue.From, s.in.Cue.To, s.laneAt(node)
	switch {
	case merge == mergeNone || node == s.leader || own < 0:
		return nil
	case merge == mergeForRun:
		from, to = 0, math.MaxInt
	}
	alike := func(l lane) bool {
		return l.looksLike(&s.lanes[own]) &&
			s.copies.Outline.Alike(l.Node, node, s.topic, s.part, from, to)
	}
	if l := s.leading(); l != nil && alike(*l) {
		return l
	}
	if i := slices.IndexFunc(s.lanes, alike); i >= 0 && s.lanes[i].Node != node {
		return &s.lanes[i]
	}
	return nil
}

// looksLike reports whether two lanes have the same records, and their brokers the same state.
func (l *lane) looksLike(other *lane) bool {
	return l.status.Condition == other.status.Condition && l.deposed == other.deposed &&
		slices.EqualFunc(l.Has, other.Has, strip.Same)
}
