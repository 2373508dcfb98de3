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

// Checklist draws the directory of a partition, and beside it what has to hold before the cleaner
// takes it: each condition with its number, and what is missing with the smallest change.
type Checklist struct{}

// Draw implements view.Screen.
func (Checklist) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	each(k, in, area, f, "segment.bytes", func(s *scene, b draw.Box) {
		list := s.checks()
		if s.hasSubject() || !s.draws("checklist") {
			s.log(s.dirtyRatio(s.gates(b, list), 0))
			return
		}
		if in.Cue.Parts.Wants("dirty-ratio") && b.W >= asideLeast {
			b = s.dirtyRatio(b, 0)
		}
		height := float32(len(list)+2) * (s.px + 8)
		if b.W < asideLeast {
			in.Need(b.H, height+min(s.needed(), filesMost)+11)
		}
		side, b := aside(b, 0.46, 330, 480, min(height, max(b.H-s.needed()-11, 8*lowest)))
		s.checklist(side, list)
		if in.Need(b.H, 40); b.H >= 40 {
			s.log(b)
		}
	})
}

// gates draws the four usual obstacles at the bottom of a box, and any other that blocks the
// cleaner now. It returns the rest of the box.
func (s *scene) gates(b draw.Box, list []cleaner.Check) draw.Box {
	usual := []cleaner.Question{cleaner.AskActive, cleaner.AskTransaction, cleaner.AskLag,
		cleaner.AskRatio}
	list = slices.DeleteFunc(list, func(c cleaner.Check) bool {
		return !slices.Contains(usual, c.Question) && c.Answer != cleaner.Red
	})
	if len(list) == 0 || !s.draws("checklist") {
		return b
	}
	columns := 1
	if b.W >= asideLeast {
		columns = 2
	}
	rows := (len(list) + columns - 1) / columns
	s.in.Need(b.H, float32(rows)*(s.px+12)+logLeast+30)
	pitch := min((b.H-logLeast)/float32(rows), max(s.px+12, b.H/13))
	if pitch < s.px+6 {
		return b
	}
	table, rest := b.CutBottom(pitch*float32(rows), 4)
	width := min(table.W/float32(columns), 520)
	defer func(px float32) { s.px = px }(s.px)
	if width < 440 { // room for a condition and its number
		s.px = theme.Body
	}
	for i := range list {
		x := table.Mid().X + width*(float32(i/rows)-float32(columns)/2)
		s.check(draw.B(x, table.Y+float32(i%rows)*pitch, width-4, pitch-3), &list[i], "")
	}
	return rest
}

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
	for _, c := range b.Checklist(w.Now, r) {
		if c.Question != cleaner.AskDirty {
			out = append(out, c)
		}
	}
	return out
}

// lowest is the height of the lowest row that can be read.
const lowest = 17

// worth are as many conditions as there is room for: those that do not hold, and the first others.
func worth(list []cleaner.Check, n int) []cleaner.Check {
	spare := max(n, 1)
	for i := range list {
		if list[i].Answer == cleaner.Red {
			spare--
		}
	}
	var out []cleaner.Check
	for i := range list {
		red := list[i].Answer == cleaner.Red
		if red || spare > 0 {
			out = append(out, list[i])
		}
		if !red {
			spare--
		}
	}
	return out
}

// checklist writes the conditions under each other. Where rows are low, only the first that does
// not hold says what to do, in a row of its own.
func (s *scene) checklist(b draw.Box, list []cleaner.Check) {
	if len(list) == 0 {
		return
	}
	list = worth(list, int(b.H/lowest)-1)
	pitch := min(b.H/float32(len(list)), 2*s.px+26)
	tall := pitch >= 2*s.px+14
	if !tall {
		pitch = min(b.H/float32(len(list)+1), s.px+12)
	}
	y, advised := b.Y, false
	for i := range list {
		c := &list[i]
		row := draw.B(b.X, y, b.W, pitch-min(4, pitch/6))
		y += pitch
		do := ""
		if c.Answer == cleaner.Red && !s.asked() && !advised {
			do = s.remedy(c, b.W-s.px-30)
		}
		if !tall && do != "" {
			s.todo(row.Shift(0, pitch), do)
			y, do, advised = y+pitch, "", true
		}
		s.check(row, c, do)
	}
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

// check is one condition: a mark, what has to hold, its number, and what would make it hold.
func (s *scene) check(row draw.Box, c *cleaner.Check, do string) {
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
	if s.hasSubject() && c.Question == cleaner.AskActive {
		number = ""
	}
	said := strings.TrimSpace(title + " · " + number)
	s.Hit(draw.Hit{Box: row, Tip: said, Say: said})
	head := row
	if do != "" {
		var low draw.Box
		head, low = row.CutTop(row.H/2, 0)
		s.todo(draw.B(low.X, low.Y, low.W, low.H-3), do)
	}
	s.At(draw.Labels, func() {
		s.Icon(icon, draw.P(row.X+s.px*0.5+6, head.Mid().Y), s.px*0.8, ink)
		in := draw.B(row.X+s.px+12, head.Y, row.W-s.px-20, head.H)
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

// todo writes what to do, behind an arrow.
func (s *scene) todo(b draw.Box, text string) {
	t := s.in.Theme
	x := b.X + s.px + 12
	s.At(draw.Labels, func() {
		s.Icon(ui.Right, draw.P(x+4, b.Mid().Y), s.px*0.6, t.Mute)
		room := draw.B(x+14, b.Y, b.Right()-x-18, b.H)
		s.TextIn(room, text, fitting(text, room.W, t.Words(s.px)))
	})
}

// remedy is what would make a condition hold: one change, or as many as a width takes.
func (s *scene) remedy(c *cleaner.Check, room float32) string {
	out := ""
	for i := range c.Changes {
		text := s.change(&c.Changes[i])
		if i > 0 {
			text = out + " " + s.in.Say("checklist.or") + " " + text
		}
		if i > 0 && s.in.Theme.Words(theme.Tiny).Width(text) > room {
			break
		}
		out = text
	}
	return out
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
