package disk

import (
	"slices"
	"strings"

	"highwater/core/cleaner"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Checklist draws the directory of a partition, and under it what has to hold before the cleaner
// takes it: each condition with its number, and what is missing with the smallest change.
type Checklist struct{}

// Draw implements view.Screen.
func (Checklist) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	each(k, in, area, f, "segment.bytes", func(s *scene, b draw.Box) {
		s.log(s.dirtyRatio(s.gates(b, s.checks())))
	})
}

// gates draws the cleaner's conditions at the bottom of a box, and returns the rest of the box. A
// picture of all records has every condition and the first remedy, while there is room. Any other
// has the four usual obstacles, and whatever else blocks the cleaner now.
func (s *scene) gates(b draw.Box, list []cleaner.Check) draw.Box {
	if len(list) == 0 || !s.draws("checklist") {
		return b
	}
	columns := 1
	if b.W >= asideLeast {
		columns = 2
	}
	rowsOf := func(list []cleaner.Check) int { return (len(list) + columns - 1) / columns }
	whole := s.subject.All &&
		b.H >= float32(rowsOf(list)+1)*(s.px+8)+min(s.needed(), filesMost)
	lines := rowsOf(list) + 1
	if !whole {
		list = slices.DeleteFunc(list, func(c cleaner.Check) bool {
			return !slices.Contains(usualObstacles, c.Question) && c.Answer != cleaner.Red
		})
		lines = rowsOf(list)
	}
	s.in.Need(b.H, float32(lines)*(s.px+12)+logLeast+30)
	pitch := min((b.H-logLeast)/float32(lines), max(s.px+12, b.H/13))
	if whole {
		pitch = min(pitch, (b.H-min(s.needed(), filesMost))/float32(lines))
	}
	if pitch < s.px+6 || lines == 0 {
		return b
	}
	table, rest := b.CutBottom(pitch*float32(lines), 4)
	width := min(table.W/float32(columns), 520)
	table = table.Pad((table.W-width*float32(columns))/2, 0)
	defer func(px float32) { s.px = px }(s.px)
	if width < 440 { // room for a condition and its number
		s.px = theme.Body
	}
	for i, rows := 0, rowsOf(list); i < len(list); i++ {
		s.check(draw.B(table.X+width*float32(i/rows), table.Y+float32(i%rows)*pitch, width-4,
			pitch-3), &list[i])
	}
	blocking := slices.IndexFunc(list, func(c cleaner.Check) bool { return s.remedies(&c) != nil })
	if whole && blocking >= 0 {
		row, _ := table.CutBottom(pitch, 0)
		s.advise(row, s.remedies(&list[blocking]))
	}
	return rest
}

var usualObstacles = []cleaner.Question{cleaner.AskActive, cleaner.AskTransaction, cleaner.AskLag,
	cleaner.AskRatio}

// asideLeast is the width from which a table stands beside the files.
const asideLeast = 680

// aside cuts off the room for a table: a bounded share of the width, or a height under the files.
func aside(b draw.Box, share, least, most, height float32) (side, rest draw.Box) {
	if b.W >= asideLeast {
		return b.CutRight(min(max(b.W*share, least), most), 26)
	}
	return b.CutBottom(height, 10)
}

// checks are the conditions at this moment, without the one that only sums the others up.
func (s *scene) checks() []cleaner.Check {
	w := s.world()
	b := w.Broker(s.node)
	r := b.Replica(s.topic, s.part)
	if r == nil {
		return nil
	}
	var out []cleaner.Check
	for _, c := range b.Checklist(s.in.Clock(), r) {
		if c.Question != cleaner.AskDirty {
			out = append(out, c)
		}
	}
	return out
}

// undecided reports whether a condition does not block the cleaner, but cannot be ticked either:
// it is unknown, has nothing to apply to, or fails only in the active segment.
func (s *scene) undecided(c *cleaner.Check) bool {
	switch c.Question {
	case cleaner.AskTransaction, cleaner.AskReplicas:
		return c.Have < c.Want
	case cleaner.AskLag:
		l := s.now()
		return c.Want > 0 && s.clockMS()-l.ActiveSegment().LargestTimestamp() < c.Want
	case cleaner.AskHorizon:
		return c.Want == 0
	}
	return c.Answer == cleaner.Unknown
}

// asked tells that a question waits for its answer, which the stage keeps to itself.
func (s *scene) asked() bool {
	p := s.in.Panel
	return p != nil && p.Question != nil && !p.Question.Answered
}

// check is one condition: a mark, what has to hold and its number. Its tooltip adds the remedies.
func (s *scene) check(row draw.Box, c *cleaner.Check) {
	t := s.in.Theme
	key := "checklist." + c.Question.String()
	title, number := s.in.Say(key), s.number(key+"."+c.Answer.String(), c)
	icon, ink, words := ui.Check, t.Live.Edge, t.Words(s.px)
	switch {
	case c.Answer == cleaner.Red && s.asked(): // the reader is to say it
		icon, ink, number = ui.Minus, t.Mute, ""
	case c.Question == cleaner.AskRatio && c.Answer == cleaner.Red && len(c.Changes) == 0:
		icon, ink, words, number = ui.Minus, t.Mute, words.In(t.Mute), "" // nothing to compare yet
	case c.Answer == cleaner.Red:
		icon, ink, words = ui.Cross, t.Gone.Edge, words.Bold()
		s.At(draw.Boxes, func() {
			s.Rect(row, draw.Fill(t.Paper.Mix(t.Gone.Fill, 0.5)).Edged(t.Gone.Edge, 1).Round(6))
		})
	case s.undecided(c):
		icon, ink, words = ui.Minus, t.Mute, words.In(t.Mute)
		if c.Question == cleaner.AskTransaction {
			number = s.number(key+".red", c)
		}
	}
	said := strings.TrimSpace(title + " · " + number + "\n" + s.anyOf(s.remedies(c)))
	s.Hit(draw.Hit{Box: row, Tip: said, Say: said})
	if c.Question == cleaner.AskActive && !s.subject.All {
		number = ""
	}
	s.At(draw.Labels, func() {
		s.Icon(icon, draw.P(row.X+s.px*0.5+6, row.Mid().Y), s.px*0.8, ink)
		in := draw.B(row.X+s.px+12, row.Y, row.W-s.px-20, row.H)
		w := fitting(title, in.W, words)
		width := w.Width(title) + 1
		s.TextIn(draw.B(in.X, in.Y, width, in.H), title, w)
		if short, _, _ := strings.Cut(number, ", "); number != "" {
			view.Whole(s.Kit, draw.B(in.X+width+8, in.Y, in.W-width-8, in.H),
				t.Words(w.Px).In(ink).At(draw.End), number, short)
		}
	})
}

func (s *scene) number(key string, c *cleaner.Check) string {
	if !s.in.Texts.Has(key) {
		return ""
	}
	return s.in.Say(key, "have", c.Have, "want", c.Want)
}

// advise writes all remedies, or else the first, behind an arrow.
func (s *scene) advise(b draw.Box, remedies []string) {
	arrow, room := b.CutLeft(s.px+12, 0)
	if view.Whole(s.Kit, room, s.T.Words(s.px), s.anyOf(remedies), remedies[0]) > 0 {
		s.At(draw.Labels, func() { s.Icon(ui.Right, arrow.Mid(), s.px*0.6, s.T.Mute) })
	}
}

// remedies are the changes of which each would make a blocking condition hold. They are withheld
// while a question is open.
func (s *scene) remedies(c *cleaner.Check) (list []string) {
	for i := 0; c.Answer == cleaner.Red && !s.asked() && i < len(c.Changes); i++ {
		list = append(list, s.change(&c.Changes[i]))
	}
	return list
}

func (s *scene) anyOf(remedies []string) string {
	return strings.Join(remedies, " "+s.in.Say("checklist.or")+" ")
}

func (s *scene) change(x *cleaner.Change) string {
	key, n := "checklist."+x.Kind.String(), x.Value
	if minute := int64(60_000); n > 10*minute && x.Kind != cleaner.WriteBytes {
		n = (n + minute - 1) / minute * minute // long waits are told in whole minutes
	}
	switch {
	case x.Kind == cleaner.SetConfig:
		return x.Setting()
	case x.Kind == cleaner.WriteRecord && x.Value > 0:
		key += ".later"
	}
	return s.in.Say(key, "n", n)
}
