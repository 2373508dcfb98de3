package ladder

import (
	"strings"

	"highwater/viz/draw"
	"highwater/viz/parts/inset"
	"highwater/viz/parts/logview"
	"highwater/viz/stage"
	"highwater/viz/theme"
)

// Rung is a place where a value may stand. A ladder has them in the order in which they count.
type Rung struct {
	Name string
	// Given is what stands there, as key=value where it has another name; "" if nothing does. Never
	// says that nothing can.
	Given, Never string
	Advice       string // stands in for a value that can only be given here
	Counts       bool
	IsBeaten     bool // by a place that counts before it
	HasChanged   bool // in the step that is playing
}

// Room is that of a title, some rungs, and notes that may be left out.
func Room(rungs, notes int) stage.Room {
	const air, width = 4, 380
	return stage.Room{Height: float32((rungs+1)*(inset.RowHeight+air) + notes*inset.RowHeight),
		Least: float32(rungs * inset.RowLeast), Width: width}
}

// Draw writes rungs under each other, with a title above them and, where there is room, what is
// said over some of them.
func Draw(s *inset.Canvas, b draw.Box, title string, list []Rung, over map[int]string) {
	t := s.In.Theme
	leastRung, line := max(16, s.T.Least+6), s.Px+12
	if b.H < float32(len(list))*leastRung {
		return
	}
	lines := float32(len(over) + 1)
	if b.H < (float32(len(list))+lines)*(line-4) {
		lines, over = 1, nil
	}
	if over != nil {
		line = min(line, b.H/(float32(len(list))+lines)-1)
	}
	rest := b
	if b.H-lines*line < float32(len(list))*leastRung {
		lines = 0 // The title gives way to the rows.
	} else {
		var head draw.Box
		head, rest = b.CutTop(line, 0)
		s.Write(head, title, logview.Fitting(title, b.W, t.Data(theme.Lead).Bold()))
	}
	pitch := min((b.H-lines*line)/float32(len(list)), inset.RowHeight+8)
	for i := range list {
		var row draw.Box
		if text := over[i]; text != "" {
			row, rest = rest.CutTop(line, 0)
			_, short, _ := strings.Cut(text, " · ")
			logview.Whole(s.Kit, row, t.Words(theme.Body).In(t.Mute), text, short)
		}
		row, rest = rest.CutTop(pitch, 0)
		row.H -= min(5, pitch/6)
		drawRung(s, row, &list[i])
	}
}

// drawRung draws where a value stands, and the value. That which counts is lit, those below it
// are struck out; while a question waits, the picture does not say.
func drawRung(s *inset.Canvas, row draw.Box, p *Rung) {
	t := s.In.Theme
	words, data := t.Words(s.Px).In(t.Mute), t.Data(s.Px).In(t.Mute)
	style := draw.Fill(t.Card).Edged(t.Line, 1).Round(6)
	text := p.Given
	switch {
	case p.Counts:
		words, data = t.Words(s.Px).Bold(), t.Data(s.Px).Bold()
		style = t.Flight.Style(1.6, 6)
	case p.Never != "":
		text, data, style = p.Never, words, style.Dashed(4, 5)
	case text == "" && p.Advice != "":
		words = words.In(t.Wait.Edge)
		text, data, style = p.Advice, words.Bold(), t.Wait.Style(1.6, 6)
	case text == "":
		text, style = "–", style.Dashed(4, 5)
	}
	s.At(draw.Boxes, func() { s.Rect(row, style) })
	if p.HasChanged && !s.In.Reduced {
		logview.Flash(s.Kit, row, s.Done)
	}
	said := p.Name + ": " + text
	s.Hit(draw.Hit{Box: row, Tip: said, Say: said})
	in := row.Pad(10, 0)
	name := logview.Fitting(p.Name, in.W*0.42, words)
	left := name.Width(p.Name) + 12
	right := draw.B(in.X+left, in.Y, in.W-left, in.H)
	if _, bare, named := strings.Cut(text, "="); named &&
		logview.Fitting(text, right.W, data).Width(text) > right.W {
		text = shortSetting(text, bare)
	}
	data = logview.Fitting(text, right.W, data).At(draw.End)
	s.Write(in, p.Name, name)
	logview.Whole(s.Kit, right, data, text)
	if p.IsBeaten {
		width := data.Width(text)
		y := row.Mid().Y
		s.At(draw.Labels, func() {
			s.Line(draw.Edge(t.Mute, 1).MayCross(), draw.P(right.Right()-width, y),
				draw.P(right.Right(), y))
		})
	}
}

// shortSetting shortens key=value to the value, and keeps the unit that only the key names.
func shortSetting(setting, value string) string {
	if strings.HasSuffix(strings.TrimSuffix(setting, "="+value), ".ms") {
		return value
	}
	return "…" + setting[max(strings.LastIndex(strings.TrimSuffix(setting, value), "."), 0):]
}
