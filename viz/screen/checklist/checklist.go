package checklist

import (
	"slices"
	"strings"

	"highwater/core/cleaner"
	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Diagram stands under a compacted log.
var Diagram = inset.Diagram{Name: "checklist", Rank: inset.Last, Room: room, Draw: checklist}

// room has the four usual obstacles, and whatever else blocks the cleaner now. A picture of all
// records has every condition and the first remedy, while there is room.
func room(s *inset.Canvas) stage.Room {
	if !s.Draws("checklist") {
		return stage.Room{}
	}
	list := checks(s)
	rows := float32(checkRows(s, obstacles(list)))
	switch {
	case len(list) == 0:
		return stage.Room{}
	case s.Named.All:
		return stage.Room{Height: float32(checkRows(s, list)+1) * inset.RowHeight,
			Least: rows * inset.RowLeast}
	}
	return stage.Room{Height: float32(rows*inset.RowHeight) + inset.Gap,
		Least: rows * inset.RowLeast}
}

func obstacles(list []cleaner.Check) []cleaner.Check {
	return slices.DeleteFunc(slices.Clone(list), func(c cleaner.Check) bool {
		return !slices.Contains(usualObstacles, c.Question) && c.Answer != cleaner.Red
	})
}

// checkColumns is how many conditions stand side by side.
func checkColumns(s *inset.Canvas) int {
	const twoFrom = 660
	if s.Inner.W >= twoFrom {
		return 2
	}
	return 1
}

func checkRows(s *inset.Canvas, list []cleaner.Check) int {
	return (len(list) + checkColumns(s) - 1) / checkColumns(s)
}

// checklist draws the cleaner's conditions.
func checklist(s *inset.Canvas, b draw.Box) {
	if b.Empty() || !s.Draws("checklist") {
		return
	}
	list := checks(s)
	lines := checkRows(s, list) + 1
	whole := s.Named.All && b.H >= float32(lines)*inset.RowLeast
	if !whole {
		list = obstacles(list)
		lines = checkRows(s, list)
	}
	if len(list) == 0 {
		return
	}
	pitch := min(b.H/float32(lines), inset.RowHeight)
	b, _ = b.CutBottom(pitch*float32(lines), 0)
	rows, width := checkRows(s, list), b.W/float32(checkColumns(s))
	for i := range list {
		row := draw.B(b.X+width*float32(i/rows), b.Y+float32(i%rows)*pitch, width-4, pitch-2)
		check(s, row, &list[i])
	}
	blocking := slices.IndexFunc(list, func(c cleaner.Check) bool { return remedies(s, &c) != nil })
	if whole && blocking >= 0 {
		row, _ := b.CutBottom(pitch, 0)
		logview.Note(s.Kit, "remedy", row, func() { advise(s, row, remedies(s, &list[blocking])) })
	}
}

var usualObstacles = []cleaner.Question{cleaner.AskActive, cleaner.AskTransaction, cleaner.AskLag,
	cleaner.AskRatio}

// checks are the conditions at this moment, without the one that only sums the others up.
func checks(s *inset.Canvas) []cleaner.Check {
	w := s.World()
	b := w.Broker(s.Node)
	r := b.Replica(s.Topic, s.Part)
	if r == nil {
		return nil
	}
	var out []cleaner.Check
	for _, c := range b.Checklist(s.In.Clock(), r) {
		if c.Question != cleaner.AskDirty {
			out = append(out, c)
		}
	}
	return out
}

// undecided reports whether a condition does not block the cleaner, but cannot be ticked either:
// it is unknown, has nothing to apply to, or fails only in the active segment.
func undecided(s *inset.Canvas, c *cleaner.Check) bool {
	switch c.Question {
	case cleaner.AskTransaction, cleaner.AskReplicas:
		return c.Have < c.Want
	case cleaner.AskLag:
		l := s.Now()
		return c.Want > 0 && s.ClockMS()-l.ActiveSegment().LargestTimestamp() < c.Want
	case cleaner.AskHorizon:
		return c.Want == 0
	}
	return c.Answer == cleaner.Unknown
}

// check is one condition: a mark, what has to hold and its number. Its tooltip adds the remedies.
func check(s *inset.Canvas, row draw.Box, c *cleaner.Check) {
	t := s.In.Theme
	key := "checklist." + c.Question.String()
	title, number := s.In.Say(key), numberOf(s, key+"."+c.Answer.String(), c)
	icon, ink, words := ui.Check, t.Live.Edge, t.Words(theme.Body)
	switch {
	case c.Answer == cleaner.Red && s.IsAsked(): // the reader is to say it
		icon, ink, number = ui.Minus, t.Mute, ""
	case c.Question == cleaner.AskRatio && c.Answer == cleaner.Red && len(c.Changes) == 0:
		icon, ink, words, number = ui.Minus, t.Mute, words.In(t.Mute), "" // nothing to compare yet
	case c.Answer == cleaner.Red:
		icon, ink, words = ui.Cross, t.Gone.Edge, words.Bold()
		if blocker := key + ".blocks"; s.In.Texts.Has(blocker) {
			title = s.In.Say(blocker)
		}
		s.At(draw.Boxes, func() {
			s.Rect(row, draw.Fill(t.Paper.Mix(t.Gone.Fill, 0.5)).Edged(t.Gone.Edge, 1).Round(6))
		})
	case undecided(s, c):
		icon, ink, words = ui.Minus, t.Mute, words.In(t.Mute)
		if c.Question == cleaner.AskTransaction {
			number = numberOf(s, key+".red", c)
		}
	}
	said := strings.TrimSpace(title + " · " + number + "\n" + anyOf(s, remedies(s, c)))
	s.Hit(draw.Hit{Box: row, Tip: said, Say: said})
	if c.Question == cleaner.AskActive && !s.Subject.All {
		number = ""
	}
	group := draw.Group{ID: key, Role: draw.RoleNote, Box: row,
		Names: subject.PartPrefix + "checklist"}
	if icon == ui.Cross {
		group.Say = s.In.Say("disk.unmet", "text",
			strings.TrimSuffix(s.In.Say(key)+", "+number, ", "))
	}
	s.Group(group, func() {
		s.At(draw.Labels, func() {
			s.Icon(icon, draw.P(row.X+s.Px*0.5+6, row.Mid().Y), s.Px*0.8, ink)
			in := draw.B(row.X+s.Px+12, row.Y, row.W-s.Px-20, row.H)
			w := logview.Fitting(title, in.W, words)
			width := w.Width(title) + 1
			s.TextIn(draw.B(in.X, in.Y, width, in.H), title, w)
			if number != "" {
				short, _, _ := strings.Cut(number, ", ")
				logview.Whole(s.Kit, draw.B(in.X+width+8, in.Y, in.W-width-8, in.H),
					t.Words(w.Px).In(ink).At(draw.End), number, short)
			}
		})
	})
}

func numberOf(s *inset.Canvas, key string, c *cleaner.Check) string {
	if !s.In.Texts.Has(key) {
		return ""
	}
	return s.In.Say(key, "have", c.Have, "want", c.Want)
}

// advise writes all remedies, or else the first, behind an arrow.
func advise(s *inset.Canvas, b draw.Box, remedies []string) {
	arrow, rest := b.CutLeft(s.Px+12, 0)
	if logview.Whole(s.Kit, rest, s.T.Words(s.Px), anyOf(s, remedies), remedies[0]) > 0 {
		s.At(draw.Labels, func() { s.Icon(ui.Right, arrow.Mid(), s.Px*0.6, s.T.Mute) })
	}
}

// remedies are the changes of which each would make a blocking condition hold. They are withheld
// while a question is open.
func remedies(s *inset.Canvas, c *cleaner.Check) (list []string) {
	for i := 0; c.Answer == cleaner.Red && !s.IsAsked() && i < len(c.Changes); i++ {
		list = append(list, change(s, &c.Changes[i]))
	}
	return list
}

func anyOf(s *inset.Canvas, remedies []string) string {
	return strings.Join(remedies, " "+s.In.Say("checklist.or")+" ")
}

func change(s *inset.Canvas, x *cleaner.Change) string {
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
	return s.In.Say(key, "n", n)
}
