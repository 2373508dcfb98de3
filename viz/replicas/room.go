package replicas

import (
	"slices"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/strip"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// room is how the area is divided: the rows above the lanes, the parts of a lane from top to
// bottom, and its columns. A part of size 0 is not drawn.
type room struct {
	text               float32 // size of words
	side, reads, round float32 // widths: broker names, the consumer's table, the coordination round
	ruler, acks, lost  float32
	name, flags, box   float32
	readers, epochs    float32
	rails, txns        float32
	roundRow, under    float32 // the round and the table, where a lane is too narrow for columns
	gap                float32
	top                float32 // the margin that centres the lanes
	merge              merging
	// slim is set if followers that are identical to the leader are thin lines.
	slim bool
	// tight is set if only the lanes that have a pointer at this stop keep a row for it.
	tight bool
	// values are the widths of the table's value columns, where they exceed their headings.
	values [2]float32
}

func (r *room) lane() float32 {
	return r.name + r.flags + r.box + r.readers + r.epochs + r.rails + r.txns + r.roundRow + r.under
}

// slimBox is the height of a follower that has given up its room.
const slimBox = 14

// of is the room of one lane, as the scene at the stop sees it.
func (r room) of(end *scene, l *lane) room {
	if !end.isRead(l, r.tight) {
		r.readers = 0
	}
	if end.focused() && r.tight && !end.hasFlags(l.Node) {
		r.flags = 0
	}
	if r.slim && end.identical(l.Node) {
		r.flags, r.box, r.readers, r.epochs, r.under = 0, slimBox, 0, 0, 0
		if r.name == 0 {
			r.flags = 2
		}
	}
	return r
}

// height is that of all rows and lanes.
func (r *room) height(end *scene, lanes []lane) float32 {
	sum := r.ruler + r.acks + r.lost - r.gap
	for i := range lanes {
		if end.twinOf(lanes[i].Node, r.merge) == nil {
			own := r.of(end, &lanes[i])
			sum += own.lane() + r.gap
		}
	}
	return sum
}

// identical reports whether a follower that the stop does not point at is in sync and has the
// leader's records.
func (s *scene) identical(node api.NodeID) bool {
	i, leader := s.laneAt(node), s.leading()
	return i >= 0 && leader != nil && s.in.Cue.Focus.Node != node && s.forgot < 0 &&
		s.lanes[i].state == inSync && len(s.rails(leader)) == 0 &&
		slices.EqualFunc(s.lanes[i].Has, leader.Has, strip.Same)
}

// wideLeast is the width from which names and tables stand beside the logs.
const wideLeast = 620

// sideLeast is the width of the broker names where a narrow stage has no height to spare.
const sideLeast = 82

// wish is the room that the scene would like in a width.
func (s *scene) wish(width float32) room {
	r := room{text: theme.Lead, ruler: 24, readers: 26, box: 84, gap: 40, side: 138}
	rails := len(s.rails(&s.lanes[0]))
	needs, _ := s.copies.Outline.Of(0, s.topic, s.part)
	if needs&view.NeedsWatermarks != 0 || s.in.Cue.Shows(view.Watermarks) || rails > 0 {
		r.flags, r.gap = 22, 24
	}
	isolated := s.isolated || needs&view.NeedsIsolation != 0
	r.rails = 22 * float32(rails)
	if s.in.Overview.Deliveries.Told() && s.in.Cue.Off&view.AckRow == 0 ||
		s.in.Cue.Shows(view.AckRow) {
		r.acks = 28
	}
	if len(s.lost()) > 0 {
		r.lost = 26
	}
	if s.in.Cue.Shows(view.EpochBars) {
		r.epochs = 22
	}
	if s.hasTxnRows() {
		r.txns = txnRow
	}
	r.reads = 160
	if isolated {
		r.reads = 246
	}
	if s.in.Bare && isolated && !s.isolated { // the room is not kept for later stops
		r.reads = 200
	}
	switch {
	case width < wideLeast:
		r.text, r.side, r.reads = theme.Small, 0, 0
		r.name, r.flags, r.readers = 20, min(r.flags, 16), 18
		r.box, r.gap, r.under = 50, 18, rowHeight+2
		if s.isolated {
			r.under += rowHeight
		}
		if rails > 0 {
			r.roundRow = 22
		}
	case rails > 0 && width >= 1000:
		r.round = 190
	case rails > 0 && s.roundFirst():
		r.round, r.reads = 170, 0
	case width >= 1000:
		r.reads = max(r.reads, 214)
	}
	if !s.in.Cue.Parts.Shows(partReports) {
		r.round, r.roundRow = 0, 0
	}
	if !s.hasTable(isolated) {
		r.reads, r.under = 0, 0
	}
	if r.side > 0 && width < 900 {
		r.side, r.text = 104, theme.Body
	}
	if r.reads > 0 && s.isolated && len(s.keys) > 0 { // a short log leaves room for long names
		lo, hi := s.span()
		spare := width - r.side - r.round - max(float32(hi-lo)*70+110, 220)
		if whole, values := s.wholeTable(); whole > r.reads && whole <= spare {
			r.reads, r.values = whole, values
		}
	}
	return r
}

// hasTable reports whether the consumer's table is drawn. Unasked, it appears only where
// compaction or transactions make it differ from what the log shows.
func (s *scene) hasTable(isolated bool) bool {
	cue := &s.in.Cue
	return cue.Off&view.ConsumerTable == 0 &&
		(isolated || s.lanes[0].After.Config.Compact || cue.Shows(view.ConsumerTable))
}

// roundFirst reports whether the coordination round matters more than the consumer's table.
func (s *scene) roundFirst() bool {
	return s.in.Cue.Wants(view.TombstoneRound|view.MarkerRound) ||
		!s.in.Cue.Wants(view.ConsumerTable) &&
			!slices.ContainsFunc(s.keys, func(key string) bool { return s.disputed[key] })
}

// arrange divides an area among the lanes, as the scene at the stop needs it.
func (s *scene) arrange(end *scene, area draw.Box) {
	lanes := end.lanes
	if len(s.lanes) > len(lanes) {
		lanes = s.lanes
	}
	if s.focused() {
		s.room = end.subjectFit(area, lanes)
	} else {
		s.room = end.fit(area, lanes)
	}
	for i := range s.lanes {
		l := &s.lanes[i]
		l.room = s.room.of(end, l)
		if twin := end.twinOf(l.Node, s.room.merge); twin != nil && s.laneAt(twin.Node) >= 0 {
			l.shownBy = &s.lanes[s.laneAt(twin.Node)]
		}
	}
}

// fit makes room for the lanes. What matters least shrinks first, then goes.
func (s *scene) fit(area draw.Box, lanes []lane) room {
	r, cue := s.wish(area.W), &s.in.Cue
	wire := float32(0) // the gap that a cut link or a fetch in flight needs
	if s.hasCuts(s.in.After) || s.hasCuts(cue.Start) {
		wire = 16
	}
	if slices.ContainsFunc(lanes, func(l lane) bool { return len(s.fetches(s.in.After, &l)) > 0 }) {
		wire = 17
	}
	rails := float32(len(s.rails(&s.lanes[0])))
	shrink := func(text, row, box, gap float32) func() {
		return func() {
			r.text, r.box, r.gap = min(r.text, text), min(r.box, box), max(min(r.gap, gap), wire)
			r.flags, r.ruler = min(r.flags, row-3), min(r.ruler, row-2)
			r.readers = min(r.readers, row)
			r.acks, r.lost = min(r.acks, row+2), min(r.lost, row+2)
			r.epochs, r.rails = min(r.epochs, row-2), min(r.rails, (row-2)*rails)
		}
	}
	drop := func(part *float32, when bool) func() {
		return func() {
			if when {
				*part = 0
			}
		}
	}
	if s.in.Bare {
		shrink(theme.Body, 22, 46, 17)()
		drop(&r.roundRow, !s.roundFirst())() // as a wide stage, which has one column for both
		drop(&r.under, rails > 0 && s.roundFirst())()
		s.in.Need(area.H, r.height(s, lanes))
	}
	for _, cut := range []func(){
		shrink(theme.Lead, 24, 58, 28), shrink(theme.Body, 22, 48, 22),
		shrink(theme.Small, 18, 40, 17), shrink(theme.Small, 18, 34, 4),
		drop(&r.txns, true), drop(&r.epochs, !cue.Wants(view.EpochBars)),
		shrink(theme.Small, 18, 32, 3),
		func() { r.tight = true },
		func() { r.slim = true },
		drop(&r.roundRow, !s.roundFirst()), drop(&r.under, rails > 0 && s.roundFirst()),
		func() { r.rails = min(r.rails, 5*rails) },
		drop(&r.acks, r.lost > 0),
		func() { r.name, r.side = 0, max(r.side, sideLeast) },
		drop(&r.acks, true), drop(&r.flags, rails > 0 || r.epochs > 0), drop(&r.under, true),
		shrink(theme.Tiny, 18, 26, 2), drop(&r.readers, true), drop(&r.flags, true),
		drop(&r.epochs, true), drop(&r.roundRow, true), drop(&r.rails, true), drop(&r.lost, true),
		drop(&r.gap, true),
	} {
		if r.height(s, lanes) <= area.H {
			break
		}
		cut()
	}
	r.grow(area.H-r.height(s, lanes), float32(len(lanes)))
	return r
}

// grow gives what is left to the boxes and the wires between them.
func (r *room) grow(rest, n float32) {
	if rest <= 0 {
		return
	}
	box := min(rest/n*0.7, max(140-r.box, 0))
	r.box += box
	if n > 1 { // there is a wire between two
		r.gap += min((rest-box*n)/n, max(72-r.gap, 0))
	}
}
