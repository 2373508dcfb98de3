package disk

import (
	"slices"
	"strings"

	"highwater/core/cleaner"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Checklist draws the directory of a partition, and under it what has to hold before the cleaner
// takes it: each condition with its number, and what is missing with the smallest change.
type Checklist struct{}

// Draw implements view.Screen.
func (Checklist) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	screen{panel: (*shot).checklistPart}.draw(k, in, area)
}

// The heights of a row of a panel, in points.
const panelRow, panelRowLeast = 28, 20

// checklistPart has the four usual obstacles, and whatever else blocks the cleaner now. A picture
// of all records has every condition and the first remedy, while there is room.
func (s *shot) checklistPart() part {
	list := s.checks()
	if len(list) == 0 || !s.draws("checklist") {
		return part{}
	}
	rows := s.checkRows(obstacles(list))
	p := part{Name: "checklist", Size: float32(rows)*panelRow + lineGap,
		Least: float32(rows) * panelRowLeast, Priority: panelPriority, Named: true,
		Draw: (*shot).checklist}
	if s.named.All {
		p.Size = float32(s.checkRows(list)+1) * panelRow
	}
	return p
}

func obstacles(list []cleaner.Check) []cleaner.Check {
	return slices.DeleteFunc(slices.Clone(list), func(c cleaner.Check) bool {
		return !slices.Contains(usualObstacles, c.Question) && c.Answer != cleaner.Red
	})
}

// checkColumns is how many conditions stand side by side.
func (s *shot) checkColumns() int {
	const twoFrom = 660
	if s.layout.innerWidth() >= twoFrom {
		return 2
	}
	return 1
}

func (s *shot) checkRows(list []cleaner.Check) int {
	return (len(list) + s.checkColumns() - 1) / s.checkColumns()
}

// checklist draws the cleaner's conditions.
func (s *shot) checklist(b draw.Box) {
	list := s.checks()
	lines := s.checkRows(list) + 1
	whole := s.named.All && b.H >= float32(lines)*panelRowLeast
	if !whole {
		list = obstacles(list)
		lines = s.checkRows(list)
	}
	if len(list) == 0 || !s.draws("checklist") {
		return
	}
	pitch := min(b.H/float32(lines), panelRow)
	b, _ = b.CutBottom(pitch*float32(lines), 0)
	rows, width := s.checkRows(list), b.W/float32(s.checkColumns())
	for i := range list {
		row := draw.B(b.X+width*float32(i/rows), b.Y+float32(i%rows)*pitch, width-4, pitch-2)
		s.check(row, &list[i])
	}
	blocking := slices.IndexFunc(list, func(c cleaner.Check) bool { return s.remedies(&c) != nil })
	if whole && blocking >= 0 {
		row, _ := b.CutBottom(pitch, 0)
		logview.Note(s.Kit, "remedy", row, func() { s.advise(row, s.remedies(&list[blocking])) })
	}
}

var usualObstacles = []cleaner.Question{cleaner.AskActive, cleaner.AskTransaction, cleaner.AskLag,
	cleaner.AskRatio}

// checks are the conditions at this moment, without the one that only sums the others up.
func (s *shot) checks() []cleaner.Check {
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
func (s *shot) undecided(c *cleaner.Check) bool {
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
func (s *shot) asked() bool {
	p := s.in.Panel
	return p != nil && p.Question != nil && !p.Question.Answered
}

// check is one condition: a mark, what has to hold and its number. Its tooltip adds the remedies.
func (s *shot) check(row draw.Box, c *cleaner.Check) {
	t := s.in.Theme
	key := "checklist." + c.Question.String()
	title, number := s.in.Say(key), s.number(key+"."+c.Answer.String(), c)
	icon, ink, words := ui.Check, t.Live.Edge, t.Words(theme.Body)
	switch {
	case c.Answer == cleaner.Red && s.asked(): // the reader is to say it
		icon, ink, number = ui.Minus, t.Mute, ""
	case c.Question == cleaner.AskRatio && c.Answer == cleaner.Red && len(c.Changes) == 0:
		icon, ink, words, number = ui.Minus, t.Mute, words.In(t.Mute), "" // nothing to compare yet
	case c.Answer == cleaner.Red:
		icon, ink, words = ui.Cross, t.Gone.Edge, words.Bold()
		if blocker := key + ".blocks"; s.in.Texts.Has(blocker) {
			title = s.in.Say(blocker)
		}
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
	group := draw.Group{ID: key, Role: draw.RoleNote, Box: row,
		Names: subject.PartPrefix + "checklist"}
	if icon == ui.Cross {
		group.Say = s.in.Say("disk.unmet", "text",
			sentence([]word{{text: s.in.Say(key)}, {text: number}}))
	}
	s.Group(group, func() {
		s.At(draw.Labels, func() {
			s.Icon(icon, draw.P(row.X+s.px*0.5+6, row.Mid().Y), s.px*0.8, ink)
			in := draw.B(row.X+s.px+12, row.Y, row.W-s.px-20, row.H)
			w := fitting(title, in.W, words)
			width := w.Width(title) + 1
			s.TextIn(draw.B(in.X, in.Y, width, in.H), title, w)
			if short, _, _ := strings.Cut(number, ", "); number != "" {
				logview.Whole(s.Kit, draw.B(in.X+width+8, in.Y, in.W-width-8, in.H),
					t.Words(w.Px).In(ink).At(draw.End), number, short)
			}
		})
	})
}

func (s *shot) number(key string, c *cleaner.Check) string {
	if !s.in.Texts.Has(key) {
		return ""
	}
	return s.in.Say(key, "have", c.Have, "want", c.Want)
}

// advise writes all remedies, or else the first, behind an arrow.
func (s *shot) advise(b draw.Box, remedies []string) {
	arrow, room := b.CutLeft(s.px+12, 0)
	if logview.Whole(s.Kit, room, s.T.Words(s.px), s.anyOf(remedies), remedies[0]) > 0 {
		s.At(draw.Labels, func() { s.Icon(ui.Right, arrow.Mid(), s.px*0.6, s.T.Mute) })
	}
}

// remedies are the changes of which each would make a blocking condition hold. They are withheld
// while a question is open.
func (s *shot) remedies(c *cleaner.Check) (list []string) {
	for i := 0; c.Answer == cleaner.Red && !s.asked() && i < len(c.Changes); i++ {
		list = append(list, s.change(&c.Changes[i]))
	}
	return list
}

func (s *shot) anyOf(remedies []string) string {
	return strings.Join(remedies, " "+s.in.Say("checklist.or")+" ")
}

func (s *shot) change(x *cleaner.Change) string {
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
