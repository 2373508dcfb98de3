package disk

import (
	"fmt"
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/stepview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The sizes of the arrows from a record to those that it has replaced, in points.
const (
	arrowDrop, arrowPitch = 8, 5
	arrowHead             = 8
	arrowLanes            = 3
)

// replacedIn lists what the cleaner has replaced in this log in the steps from < n ≤ to.
func (s *shot) replacedIn(from, to int) (list []view.Replacement) {
	if s.in.Diary == nil {
		return nil
	}
	for _, r := range s.in.Diary.Replacements {
		isOfLog := r.Node == s.node && r.Topic == s.topic && r.Part == s.part
		if isOfLog && from < r.Step && r.Step <= to {
			list = append(list, r)
		}
	}
	return list
}

// justReplaced lists what the cleaner replaces on the way to the stop, up to a step.
func (s *shot) justReplaced(step int) []view.Replacement {
	return s.replacedIn(max(s.in.Cue.From, s.in.Cue.Scene.From), step)
}

// arrow leads from the slot of a record to that of an older one with its key.
type arrow struct {
	newer, older int
	step, lane   int
}

// arrows are those between two cells of one line. Each newer record has a lane of its own.
func (s *shot) arrows(g *grid) (list []arrow) {
	lanes := map[int][]int{} // by line
	for _, r := range s.justReplaced(s.in.Cue.To) {
		a := arrow{newer: g.cellAt(r.By), older: g.cellAt(r.Offset), step: r.Step}
		if a.newer < 0 || a.older < 0 || g.slots[a.newer].line != g.slots[a.older].line {
			continue
		}
		line := g.slots[a.newer].line
		if !slices.Contains(lanes[line], a.newer) {
			lanes[line] = append(lanes[line], a.newer)
		}
		a.lane = slices.Index(lanes[line], a.newer)
		if a.lane < arrowLanes {
			list = append(list, a)
		}
	}
	return list
}

// depth is how far under its track the arrow runs.
func (a arrow) depth() float32 { return arrowDrop + float32(a.lane)*arrowPitch }

// drawArrows shows why each record goes, from the moment at which the cleaner reaches it.
func (s *shot) drawArrows(g *grid) {
	for _, a := range s.arrows(g) {
		isBeingSwept := a.step == s.in.Step.N && s.sweep != nil
		reached := a.step <= s.in.Told() ||
			isBeingSwept && s.sweptPast(g, a.older-1) && s.sweep.line > 0
		newer, older := &g.slots[a.newer], &g.slots[a.older]
		line := &g.lines[newer.line]
		record := s.original(newer.From)
		if !reached || record == nil || line.under.H < arrowPitch || !line.pointers.Empty() {
			continue
		}
		ink := s.tint(record).Edge
		from, to := g.cellBox(newer), g.cellBox(older)
		y := line.track.Bottom() + min(a.depth(), line.under.H)
		turn, tip := draw.P(to.Mid().X, y), draw.P(to.Mid().X, to.Bottom())
		s.At(draw.Fx, func() {
			s.Line(draw.Edge(ink, 1.8), draw.P(from.Mid().X, from.Bottom()),
				draw.P(from.Mid().X, y), turn, draw.P(tip.X, tip.Y+arrowHead/2))
			logview.Arrowhead(s.Kit, turn, tip, arrowHead, draw.Fill(ink))
		})
	}
}

// drawDropped counts what each pile has lost, in a step that marks records dropped from it. Such a
// step has too many pairs to show which record replaces which, so only the dropped stay marked.
func (s *shot) drawDropped(g *grid) {
	turn := s.in.Steps
	if turn == nil {
		return
	}
	var dropped []string
	lost := make([][]string, len(g.slots))
	for _, r := range s.justReplaced(s.in.Cue.To) {
		if s.holdsRecord(r.Offset) { // the turn's world lies before that pass
			continue
		}
		name := subject.OffsetName(r.Offset)
		dropped = append(dropped, name)
		if i := slices.IndexFunc(g.slots, func(x slot) bool {
			return !x.staged && x.To > x.From+1 && x.Has(r.Offset)
		}); i >= 0 {
			lost[i] = append(lost[i], name)
		}
	}
	for i, names := range lost {
		if !slices.ContainsFunc(turn.Marks,
			func(m stepview.Mark) bool { return slices.Contains(names, m.Name) }) {
			continue
		}
		s.drawLoss(g, &g.slots[i], names)
		turn.Marks = slices.DeleteFunc(turn.Marks, func(m stepview.Mark) bool {
			return strings.HasPrefix(m.Name, subject.OffsetPrefix) &&
				!slices.Contains(dropped, m.Name)
		})
	}
}

func (s *shot) holdsRecord(offset int64) (isHeld bool) {
	if i := s.after.SegmentIndex(offset); i >= 0 {
		s.in.Cache.Each(&s.after.Segments[i], offset, offset+1,
			func(*view.Record) { isHeld = true })
	}
	return isHeld
}

// drawLoss lets a pile stand for the records that it has lost, and writes their number above it.
func (s *shot) drawLoss(g *grid, x *slot, names []string) {
	s.Group(draw.Group{ID: fmt.Sprint("dropped ", x.From), Role: draw.RoleMarker,
		Box: g.cellBox(x), Names: strings.Join(names, " ")}, func() {})
	if row := g.lines[x.line].offsets; !row.Empty() {
		logview.Whole(s.Kit, draw.B(x.box.X, row.Y, x.box.W, row.H),
			s.T.Words(theme.Body).Bold().In(s.T.Gone.Edge).At(draw.Middle),
			fmt.Sprint("−", len(names)))
	}
}

// cleanerNote says in a box that the cleaner has just removed old values, if it has.
func (s *shot) cleanerNote(b draw.Box) {
	const broom, gap, leading = 18, 6, 16
	if len(s.justReplaced(s.in.Told())) == 0 {
		return
	}
	ink := s.T.Wait.Edge
	text, words := s.in.Say("disk.old-removed"), s.T.Words(theme.Body).Bold().In(ink)
	b = b.Pad(max(b.W-words.Width(text)-broom-2*gap, 0)/2, 0)
	sign, room := b.CutLeft(broom, gap)
	height := draw.RichHeight(text, words, room.W, leading)
	if height > room.H {
		return
	}
	group := draw.Group{ID: "cleaner", Role: draw.RoleNote, Say: text, Box: b,
		Names: subject.NameCleaner}
	s.Group(group, func() {
		s.At(draw.Labels, func() {
			logview.Broom(s.Kit, sign.Pad(0, (sign.H-broom)/2), ink)
			s.Rich(room.Pad(0, (room.H-height)/2), text, words, leading, draw.RGBA{})
		})
	})
}
