package stage

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"highwater/text/sorting"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// statusWidth is the most that a span takes if it stands for no offsets, in points.
const statusWidth = 340

// Flag has the fullest label that fits a width.
func (l *Line) Flag(t *theme.Theme, x, width float32) logview.Flag {
	marker := logview.Marker{ID: l.ID, Names: l.Names, Say: l.Say, Tint: l.Tone.Pair(t),
		Hollow: l.IsHollow}
	for _, marker.Label = range l.Labels {
		if marker.Width(t) <= width {
			break
		}
	}
	return logview.Flag{Marker: marker, X: x}
}

// paintLines draws flags that make way for each other, with their poles.
func (r *rowPainter) paintLines(lines []Line) {
	if lines == nil || r.log == nil && len(r.axis.Cols) == 0 {
		return
	}
	area := r.box
	if r.log == nil {
		area.H = r.firstLogTop() - area.Y
	} else {
		records := r.records()
		area.Y = min(area.Y, records.Y-logview.MarkerHeight)
		area.H = max(records.Bottom(), find(r.logPlace.rows, lines[0].Through, 0).Bottom()) - area.Y
	}
	var flags []logview.Flag
	for i := range lines {
		line := &lines[i]
		if r.log != nil && r.axis.Elides && r.axis.XOf(line.At) > r.end()+1 {
			continue
		}
		flags = append(flags, line.Flag(r.T, r.x(line.At), area.W))
		if r.log == nil {
			r.explain(line, flags[len(flags)-1])
			r.Group(draw.Group{ID: line.ID + " pole", Role: draw.RoleMarker},
				func() { r.paintPole(line) })
		}
	}
	sorting.Stable(flags, func(a, b logview.Flag) int { return cmp.Compare(a.X, b.X) })
	logview.Flags(r.Kit, flags, area)
}

// firstLogTop is where a pole from the partition's row ends its thin part.
func (r *rowPainter) firstLogTop() float32 {
	for i := range r.model.Hosts {
		if log := r.logOn(r.model.Hosts[i].ID, r.partition); log != nil && len(r.Axes) > 1 {
			return log.rows[0].box.Y
		}
	}
	return r.hosts[0].Box.Y
}

// explain writes the words around a flag above the logs.
func (r *rowPainter) explain(l *Line, flag logview.Flag) {
	const bandLeast = 130
	row := r.box
	row.H = logview.MarkerHeight
	left := min(flag.X, row.Right()-flag.Width(r.T))
	before, _ := row.CutLeft(max(left-sideGap-row.X, 0), 0)
	_, after := row.CutLeft(left+flag.Width(r.T)-row.X, 0)
	words := r.T.Words(theme.Body).In(l.Tone.Pair(r.words.T).Edge)
	if l.Before != "" && logview.Whole(r.words, before, words.At(draw.End), l.Before) == 0 {
		_, rest := after.CutLeft(sideGap, 0)
		logview.Whole(r.words, rest, words, l.After)
	}
	band := draw.B(after.X+2, row.Y, r.end()-after.X-2, row.H)
	if l.Band != nil && band.W >= bandLeast {
		bar := logview.Bar{ID: "protected", Names: PartName("protected"), Tint: l.Tone.Pair(r.T),
			Labels: l.Band}
		bar.Draw(r.Kit, band)
	}
}

// paintPole continues a line behind the hosts' spans, and leaves out their words.
func (r *rowPainter) paintPole(l *Line) {
	const width, halo = 6, 8
	x, tint := r.x(l.At), l.Tone.Pair(r.T)
	for i := range r.model.Hosts {
		h := &r.model.Hosts[i]
		j := slices.IndexFunc(h.Logs, func(log Log) bool { return log.Partition == r.partition })
		if j < 0 || h.Logs[j].Absent.Forms != nil {
			continue
		}
		top, bottom := r.poleIn(i, j, x)
		pen := draw.Edge(tint.Edge, width).MayCross()
		if slices.Contains(l.Untold, h.ID) {
			pen = pen.Dashed(4, 5)
		}
		r.At(draw.Links, func() {
			if h.Logs[j].IsOff {
				r.Line(draw.Edge(tint.Fill, halo).MayCross(), draw.P(x, top), draw.P(x, bottom))
			}
			r.Line(pen, draw.P(x, top), draw.P(x, bottom))
		})
	}
}

// poleIn is the part of a pole that belongs to a log of a host.
func (r *rowPainter) poleIn(host, log int, x float32) (top, bottom float32) {
	place, isJudged := &r.hosts[host], r.model.Hosts[host].Outcome.Text != ""
	if len(r.Axes) > 1 {
		rows := place.logs[log].rows
		return rows[0].box.Y, rows[len(rows)-1].box.Bottom()
	}
	top, bottom = place.Box.Y, place.Box.Bottom()
	isFree := !place.NameInLine && x > place.Aside.X && !isJudged && !r.hasChips
	if r.Name == 0 && !isFree {
		top = place.Name.Bottom()
	}
	if host < len(r.hosts)-1 {
		bottom = r.hosts[host+1].Box.Y
	}
	if r.Name == 0 && isJudged && place.Outcome.Y > top { // it would cross the words
		bottom = place.Outcome.Y
	}
	return top, bottom
}

// crossings are the places of the lines in some rows that go Through a row, from the left.
func (r *rowPainter) crossings(rows []Row, through string) (list []float32) {
	for i := range rows {
		for _, mark := range rows[i].Marks {
			if line, isLine := mark.(Line); isLine && line.Through == through {
				list = append(list, r.x(line.At))
			}
		}
	}
	slices.Sort(list)
	return list
}

// sharedPoles are the places of the lines that run through all logs of the partition.
func (r *rowPainter) sharedPoles() []float32 {
	if r.window != nil { // there they pass behind the rows
		return nil
	}
	return r.crossings(r.model.Partitions[r.partition].Rows, "")
}

// barBox is the place of a bar in the row, from one x to another.
func (r *rowPainter) barBox(from, to float32) draw.Box {
	above := min(r.box.H-barRowLeast+3, 4)
	return draw.B(from, r.box.Y+above, max(to-from, 0), r.box.H-above)
}

func (s Span) paint(r *rowPainter) {
	const capMargin = 4
	from, to := r.x(s.From), r.x(s.To)
	if s.Look != Rail && s.Look != File { // it covers whole columns
		from, to = r.axis.Along(0, s.From), r.axis.Along(0, s.To)
	}
	bar := logview.Bar{ID: s.ID, Say: s.Say, Names: s.Names, Labels: s.Labels,
		Tint: s.Tone.Pair(r.T), Solid: s.IsSolid, Foreseen: s.IsFaint}
	switch s.Look {
	case Band:
		s.DrawBand(r.Kit, draw.B(from, r.box.Y, to-from, r.box.H).Inset(1),
			r.crossings(r.log.Rows, r.row))
	case File:
		s.paintFile(r, from, to)
	case Status:
		bar.Draw(r.Kit, r.barBox(r.box.X, r.box.X+min(r.box.W, statusWidth)))
	case Cap:
		box := draw.B(from, r.box.Y, to-from, cleanerHeight-2).Pad(capMargin, 0)
		if s.IsSolid || box.W >= cleanerWidth { // or it would be an empty outline
			bar.Draw(r.Kit, box)
		}
	case Rail:
		s.paintBar(r, bar, r.barBox(from, to))
	default:
		for _, hole := range s.Holes {
			gap := r.barBox(r.axis.Left(hole), r.axis.Left(hole+1))
			if from < gap.X {
				bar.Draw(r.Kit, r.barBox(from+1, gap.X-1))
			}
			r.At(draw.Links, func() {
				r.Line(draw.Edge(bar.Tint.Edge, 1).Dashed(2, 3), draw.P(gap.X, gap.Mid().Y),
					draw.P(gap.Right(), gap.Mid().Y))
			})
			from, bar.ID = gap.Right(), fmt.Sprint(strings.TrimRight(s.ID, "0123456789"), hole+1)
		}
		s.paintBar(r, bar, r.barBox(from+1, to-1))
	}
}

// paintBar draws a bar, and the words after it.
func (s *Span) paintBar(r *rowPainter, bar logview.Bar, box draw.Box) {
	if s.Handle.To > s.Handle.From {
		left := r.axis.Left(s.Handle.From)
		r.Handle = draw.B(left, box.Y, r.axis.Left(s.Handle.To)-left, box.H)
		bar.Draw(r.Kit, box)
		return
	}
	plain, pointing := r.T.Words(theme.Body), "← "+s.Meaning
	after := r.barBox(box.Right()+sideGap, r.widened().Right())
	explainsAfter := s.Meaning != "" && s.After.Forms == nil && plain.Width(pointing) <= after.W
	if s.Meaning != "" && !explainsAfter {
		bar.Labels = []string{s.Labels[0] + ": " + s.Meaning, s.Labels[0]}
	}
	if s.Tip != "" {
		r.Hit(draw.Hit{Box: ui.Target(box), Tip: s.Tip, Say: s.Tip})
	}
	if s.Sweeper != "" && !box.Empty() {
		bar.Say, bar.Labels = bar.Labels[0], nil
		bar.Draw(r.Kit, box)
		box.W *= s.Swept
		logview.Cleaner(r.Kit, box, s.Sweeper)
		return
	}
	isLabelled := (!s.Points || !box.Empty()) && bar.Draw(r.Kit, box)
	if !isLabelled && s.Legend != 0 {
		r.Legend = append(r.Legend, s.Legend)
	}
	if !isLabelled && s.Spills {
		label := Text{Forms: s.Labels, Tone: s.Tone}
		if s.Points {
			label = Text{ID: s.ID + " label", Tone: Muted}
			for _, form := range s.Labels {
				label.Forms = append(label.Forms, strings.Repeat("← ", min(int(box.W), 1))+form)
			}
		} else if s.Look == Rail {
			label.Tone = Plain
		} else {
			after = r.barBox(box.Right()+narrowEdge, r.box.Right())
		}
		for _, x := range r.sharedPoles() {
			if x > after.X && x < after.X+plain.Width(s.Labels[0]) {
				_, after = after.CutLeft(x-after.X, sideGap)
			}
		}
		_, after = after.CutLeft(label.write(r.words, after), narrowEdge)
	} else if isLabelled && explainsAfter {
		Text{Forms: []string{pointing}, Tone: Traffic}.write(r.words, after)
	}
	if s.After.Forms != nil {
		s.After.write(r.words, r.besidePoles(after))
	}
}

// besidePoles is the side of a pole on which a row has more room.
func (r *rowPainter) besidePoles(row draw.Box) draw.Box {
	for _, x := range r.sharedPoles() {
		if x > row.X {
			before, after := row.CutLeft(min(x-row.X, row.W), sideGap)
			row = after
			if before.W > after.W {
				row = before.Pad(sideGap, 0)
			}
		}
	}
	return row
}

// DrawBand draws a band, and names it on both sides of each pole that crosses it.
func (s *Span) DrawBand(k ui.Kit, band draw.Box, poles []float32) {
	const radius = 4
	if band.Empty() {
		return
	}
	tint := Shade(k.T, s.Shade)
	group := draw.Group{ID: s.ID, Role: draw.RoleBar, Say: s.Labels[0], Names: s.Names, Box: band}
	k.Group(group, func() {
		k.At(draw.Boxes, func() { k.Rect(band, draw.Fill(tint.Fill).Round(radius)) })
		words := k.T.Words(theme.Body).In(tint.Edge).At(draw.Middle)
		for _, x := range poles {
			if x > band.X && x < band.Right() {
				var side draw.Box
				side, band = band.CutLeft(x-band.X, 0)
				logview.Whole(k, side, words, s.Labels...)
			}
		}
		logview.Whole(k, band, words, s.Labels...)
	})
}

// paintFile gives some records a ground, and names them in the row. An active segment without
// records has a narrow one.
func (s *Span) paintFile(r *rowPainter, from, to float32) {
	const apart = 1.5
	records := r.logPlace.records
	box := draw.B(from, records.Y, to-from, records.H)
	row := draw.B(from, r.box.Y, to-from, r.box.H)
	label := Text{Forms: s.Labels, Tone: s.Tone, IsBold: s.IsSolid, Anchor: draw.Middle}
	if box.Empty() {
		box.W = max(min(cleanerLeast, r.place.Box.Right()-box.X-apart), 2*apart+1)
		width := label.styled(r.T).Words.Width(s.Labels[len(s.Labels)-1]) + apart
		row = draw.B(from, row.Y, max(min(width, r.place.Box.Right()-from), 0), row.H)
	}
	file := logview.Log{ID: s.ID, Say: s.Labels[0], Closed: true, Expired: s.Base == Deleted,
		Segment: s.Base != Deleted, Base: s.Base}
	if r.log.IsOff {
		file.Role = logview.Offline
	} else if s.IsSolid {
		file.Edge = r.T.Ink
	}
	file.Draw(r.Kit, box.Pad(apart, 0), func() { label.write(r.words, row.Pad(0.5, 0)) })
}
