package replicas

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The parts that only this screen has, by their names in show= and hide=.
const (
	partConfigs      = "configs"
	partFetches      = "fetches"
	partReports      = "reports"
	partTransactions = "transactions"
)

// How far replicas that are alike share a lane.
type merging uint8

const (
	mergeNone    merging = iota
	mergeForRun          // those that are alike at every stop
	mergeForStop         // those that are alike at both ends of the transition
)

// The sizes of a picture with a subject, in points.
const (
	subjectWideLeast = 440  // the width from which names stand beside the logs
	subjectWidthMost = 1160 // a wider stage has margins
	tallPhone        = 520  // the height from which a narrow stage has a lane for each replica
	labelRow         = 18   // a row of labels
	txnRow           = 23
)

// focused reports whether the picture has a subject.
func (s *scene) focused() bool { return s.in.Cue.Subject != nil }

// opening reports whether the transition leads to the first stop, which shows the setup.
func (s *scene) opening() bool { return s.in.Cue.From <= 0 && !s.in.Cue.Repeated }

// hasReports reports whether a picture with a subject has the replicas' reports.
func (s *scene) hasReports() bool {
	return s.in.Cue.Parts.Shows(partReports) && len(s.rails(&s.lanes[0])) > 0
}

// subjectWish is the room that a picture with a subject would like.
func (s *scene) subjectWish(area draw.Box) room {
	cue, rails := &s.in.Cue, float32(len(s.rails(&s.lanes[0])))
	r := room{text: theme.Lead, ruler: 20, box: 54, gap: 12, side: 120, readers: 22,
		rails: (labelRow + 2) * rails}
	show := func(part *float32, size float32, when bool) {
		if when {
			*part = size
		}
	}
	show(&r.flags, labelRow, cue.Shows(view.Watermarks) || rails > 0)
	show(&r.acks, 26, cue.Shows(view.AckRow) || len(s.lost()) > 0 && cue.HasOutcome)
	show(&r.epochs, labelRow+3, cue.Shows(view.EpochBars))
	show(&r.txns, txnRow, s.hasTxnRows())
	show(&r.round, 186, s.hasReports())
	show(&r.reads, 200, cue.Shows(view.ConsumerTable))
	show(&r.reads, 310, r.reads > 0 && s.isolated)
	show(&r.gap, 28, cue.Parts.Shows(partFetches) || s.hasCuts(s.in.After))
	if area.W >= 900 && area.H >= 380 {
		r.text, r.side = theme.Head, 140
	}
	if area.W-r.reads-r.round < subjectWideLeast {
		show(&r.under, rowHeight+4, r.reads > 0)
		show(&r.under, 2*rowHeight+4, r.reads > 0 && s.isolated)
		r.reads = 0
	}
	if area.W-r.round < subjectWideLeast {
		r.text, r.side, r.round, r.name, r.ruler = theme.Body, 0, 0, 22, labelRow
		r.box, r.gap, r.tight = 48, max(r.gap-4, 8), true
	}
	low := s.in.H < tallPhone || s.in.Bare || s.in.Name != ""
	if r.txns > 0 && !s.opening() || r.side == 0 && low && !s.hasReports() {
		r.merge = mergeForRun
	}
	return r
}

// subjectFit makes room for the lanes of a picture with a subject. Lanes are merged and rows are
// dropped before a cell gets too low for its value.
func (s *scene) subjectFit(area draw.Box, lanes []lane) room {
	r := s.subjectWish(area)
	if s.in.Bare {
		r.tight, r.box = true, min(r.box, 50)
		s.in.Need(area.H, r.height(s, lanes))
	}
	wire := float32(0)
	if r.gap > 20 {
		wire = 21
	}
	shrink := func(box, gap float32) func() {
		return func() { r.box, r.gap = min(r.box, box), min(r.gap, max(gap, wire)) }
	}
	drop := func(part *float32) func() { return func() { *part = 0 } }
	for _, cut := range []func(){
		shrink(46, 8), func() { r.tight = true }, shrink(40, 5),
		func() { r.merge = mergeForRun }, shrink(36, 4), func() { r.merge = mergeForStop },
		drop(&r.readers), drop(&r.under), drop(&r.ruler),
		func() { r.name, r.side = 0, max(r.side, sideLeast+8) }, drop(&r.epochs), shrink(32, 3),
		drop(&r.acks), func() { r.rails = min(r.rails, 6) }, drop(&r.txns), drop(&r.flags),
		func() { r.gap = 2 }, shrink(24, 2), drop(&r.rails),
	} {
		if r.height(s, lanes) <= area.H {
			break
		}
		cut()
	}
	n := float32(0)
	for i := range lanes {
		if s.twinOf(lanes[i].Node, r.merge) == nil {
			n++
		}
	}
	spare := max(area.H-r.height(s, lanes), 0)
	text := max(r.text, theme.Lead)
	box := min(spare/n*0.65, max(text*5.6-r.box, 0))
	gap := min((spare-box*n)/n, max(text*2.6-r.gap, 0))
	r.box, r.gap = r.box+box, r.gap+gap
	r.top = max(area.H-r.height(s, lanes), 0) / 2
	return r
}

// twinOf is the lane that stands for a replica, or nil if it has its own. That is the leader's if
// they are alike, and otherwise the first one that is.
func (s *scene) twinOf(node api.NodeID, merge merging) *lane {
	from, to := s.in.Cue.From, s.in.Cue.To
	switch {
	case merge == mergeNone || node == s.leader:
		return nil
	case merge == mergeForRun:
		from, to = 0, math.MaxInt
	}
	alike := func(l lane) bool {
		return s.copies.Outline.Alike(l.Node, node, s.topic, s.part, from, to)
	}
	if l := s.leading(); l != nil && alike(*l) {
		return l
	}
	if i := slices.IndexFunc(s.lanes, alike); i >= 0 && s.lanes[i].Node != node {
		return &s.lanes[i]
	}
	return nil
}

// hasFlags reports whether a lane has a watermark or a limit to name, in a picture with a subject.
func (s *scene) hasFlags(node api.NodeID) bool {
	i := s.laneAt(node)
	if i < 0 {
		return false
	}
	l := &s.lanes[i]
	return s.showsWatermarks(l) || node == s.leader && len(s.rails(l)) > 0
}

// showsWatermarks reports whether a lane's watermarks say something: the leader's do, and those of
// a follower that has an open transaction of its own, or whose HW the stop is about.
func (s *scene) showsWatermarks(l *lane) bool {
	cue, leader := &s.in.Cue, s.leading()
	switch {
	case !s.focused():
		return true
	case !cue.Shows(view.Watermarks):
		return false
	case leader == nil || l == leader:
		return l == leader
	}
	open := l.After.LastStableOffset() < l.After.HW
	return open && (cue.Wants(view.Watermarks) ||
		l.After.LastStableOffset() != leader.After.LastStableOffset()) ||
		cue.Parts.Shows(partFetches) && cue.Wants(view.Watermarks) && !l.state.Halted()
}
