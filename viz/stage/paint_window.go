package stage

import (
	"slices"

	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
)

// paintWindow draws a log that scrolls: its ground, which holds its name, and its cells. The marks
// of its rows are inside its group.
func (r *rowPainter) paintWindow(rows func()) {
	log, ground := r.log, r.logPlace.records
	switch {
	case ground.H == 0:
		return
	case log.IsVacant:
		r.paintVacancy(ground)
		return
	}
	name := r.model.Partitions[r.partition].Name
	look := logview.Log{ID: name, Partition: name, Say: log.Say, Topic: log.Topic,
		InFiles: log.InFiles}
	words := r.Kit
	if log.IsOff {
		look.Role, words.T = logview.Offline, onDark(r.T)
	} else if log.Leads && r.abreast > 1 {
		look.Edge = r.T.Ink
	}
	look.Draw(r.Kit, ground, func() {
		log.Target.Mark(r.Kit, ground)
		nodeview.Ring(r.Kit, ground.Inset(-1), log.IsSelected)
		head, rest := ground.CutLeft(r.title, 0)
		_, head = head.CutLeft(filedGap, 0)
		if log.State.Forms != nil && head.H >= 2*denseLine {
			var second draw.Box
			head, second = head.Pad(0, max(head.H/2-textRow, 0)).CutTop(min(head.H/2, textRow), 0)
			log.State.write(words, second)
		}
		if title := log.Name; title.IsData {
			title.Forms = []string{name,
				logview.ShortenPartition(title.styled(r.T).Words, name, head.W)}
			title.write(words, head)
		} else {
			title.write(words, head)
		}
		for i := range log.Cells {
			r.paintScrolled(&log.Cells[i])
		}
		r.paintTags()
		r.paintOthers(everywhere)
		_, rest = rest.CutLeft(min(r.filledTo(), r.axis.Limit)-rest.X, narrowEdge)
		log.Rest.write(words, rest)
		rows()
	})
}

// filledTo is where the log's records end, or else the free places of its last file.
func (r *rowPainter) filledTo() float32 {
	end := r.axis.After(r.log.End)
	for _, row := range r.log.Rows {
		for _, mark := range row.Marks {
			if span, isSpan := mark.(Span); isSpan && span.Look == File {
				end = max(end, r.axis.XOf(span.To))
			}
		}
	}
	return end
}

func (r *rowPainter) paintScrolled(c *Cell) {
	const trace = 0.55
	b := r.cellAt(r.logPlace, c.From)
	if c.Motion.Kind == Arrives && c.Motion.Done < 1 && r.paintArrival(c, b) {
		return
	}
	c.Draw(r.Kit, Slot{Column: b, Box: b, Px: theme.Body, IsOff: r.log.IsOff}, nil)
	if c.Trace.A > 0 {
		fill := draw.Fill(c.Trace).Round(logview.Radius(b)).MayCross()
		r.Faded(trace, func() { r.At(draw.Boxes, func() { r.Rect(b, fill) }) })
	}
}

// paintTags lets each reach as far as the tags beside it.
func (r *rowPainter) paintTags() {
	const overhang = 12 // of the log's ground
	cells, left := r.log.Cells, r.logPlace.records.X-overhang
	hasTag := func(c Cell) bool { return c.Tag.Labels != nil && c.Forms != nil }
	for i := range cells {
		if !hasTag(cells[i]) {
			continue
		}
		right := r.logPlace.records.Right()
		if next := slices.IndexFunc(cells[i+1:], hasTag); next >= 0 {
			right = r.cellAt(r.logPlace, cells[i+1+next].From).X - cellGap
		}
		free := draw.B(max(left, 0), 0, right-max(left, 0), 1)
		left = max(left, cellGap+cells[i].Tag.drawOn(r.Kit, &cells[i].Forms[0].Cell,
			r.cellAt(r.logPlace, cells[i].From), free, r.window.Lane == AttemptsLane))
	}
}

// paintHeads draws the partition's own rows, if they stand above this log.
func (r *rowPainter) paintHeads() {
	if !r.logPlace.hasShared {
		return
	}
	places, rows := r.shared[r.partition], r.model.Partitions[r.partition].Rows
	for i := range rows {
		if rows[i].Rank <= 0 {
			r.paintRow(&rows[i], r.spanning(find(places, rows[i].Name, rows[i].Index)))
		}
	}
	r.paintNumbers(find(places, rowRuler, 0))
}

// paintNumbers writes the offsets of the records that have arrived, except under a flag.
func (r *rowPainter) paintNumbers(row draw.Box) {
	const nameWithState = 40
	partition := &r.model.Partitions[r.partition]
	if row.Empty() || partition.Ruler == nil {
		return
	}
	var flag draw.Box
	for _, own := range r.log.Rows {
		for i := 0; own.InRuler && i < len(own.Marks); i++ {
			line := own.Marks[i].(Line)
			width := line.Flag(r.T, 0, r.ground(row).W).Width(r.T)
			flag = draw.B(min(r.x(line.At), row.Right()-width), row.Y, width, row.H).Pad(-2, 0)
		}
	}
	title := draw.B(r.place.Box.X+filedGap, row.Y, 0, row.H)
	if r.columns[r.partition]%r.abreast > 0 {
		title.X = row.X
	}
	title.W = r.axis.X - title.X
	if !flag.Empty() {
		title.W = min(title.W, flag.X-title.X)
	}
	// In a low host, the name reaches up into this row.
	if partition.End > 0 && (r.window.IsOneBox || r.logPlace.records.H >= nameWithState) {
		Text{Forms: partition.Ruler, Tone: Muted, Anchor: draw.End}.write(r.words, title)
	}
	for _, c := range r.axis.Cols {
		b := r.cellAt(r.logPlace, c.From)
		b.Y, b.H = row.Y, row.H
		if c.Single() && c.From < partition.Numbered && b.Meet(flag).Empty() {
			logview.Offset(r.words, b, c.From, c.To, nodeview.NameSize)
		}
	}
}

// ground is a row from the left edge of the log's ground to its right.
func (r *rowPainter) ground(row draw.Box) draw.Box {
	return draw.B(r.logPlace.records.X, row.Y, r.logPlace.records.W, row.H)
}

// paintUnlabelled draws the lines and the files of a row that has no room for their words.
func (r *rowPainter) paintUnlabelled(row *Row) {
	for _, mark := range row.Marks {
		if span, isSpan := mark.(Span); isSpan && span.Look == File {
			r.box = draw.Box{}
			span.paint(r)
		}
		if line, isLine := mark.(Line); isLine {
			r.box = draw.Box{}
			r.paintBare(&line)
		}
	}
}

// paintBare draws a line through the records, and writes its label as near to that as the rest of
// the row allows.
func (r *rowPainter) paintBare(l *Line) {
	b, x := r.logPlace.records, r.x(l.At)
	group := draw.Group{ID: l.ID, Role: draw.RoleMarker, Names: l.Names,
		Box: draw.B(x-poleWidth/2.0, b.Y, poleWidth, b.H)}
	r.Group(group, func() {
		r.paintPoleIn(l, group.Box)
		text := Text{Forms: l.Labels, Tone: l.Tone, IsBold: true}
		words := text.styled(r.T).Words
		width := words.Width(logview.FirstFitting(words, r.box.W-1, l.Labels...)) + 1
		_, r.box = r.box.CutLeft(max(min(x-width/2, r.box.Right()-width)-r.box.X, 0), 0)
		_, r.box = r.box.CutLeft(text.write(r.words, r.box), narrowEdge)
	})
}

const poleWidth = 3

func (r *rowPainter) paintPoleIn(l *Line, pole draw.Box) {
	r.At(draw.Fx, func() { r.Rect(pole, draw.Fill(l.Tone.Pair(r.T).Edge).MayCross()) })
}

func (r *rowPainter) paintHangingRow(row *Row) {
	box := r.Row(row.Name)
	if r.abreast > 1 {
		box.X, box.W = r.rowsBox.X, r.rowsBox.W
		box = columnOf(box, r.columns[r.partition], r.abreast)
	}
	for _, mark := range row.Marks {
		line := mark.(Line)
		r.paintHanging(&line, box)
	}
}

// paintHanging draws a line through all logs of the partition, down to its flag in a row under the
// hosts. It passes behind the rows of the last log.
func (r *rowPainter) paintHanging(l *Line, row draw.Box) {
	x := r.x(l.At)
	pole := func(top, bottom float32) {
		r.paintPoleIn(l, draw.B(x-poleWidth/2.0, top, poleWidth, bottom-top))
	}
	hasFlag := l.Labels != nil && !row.Empty()
	group := draw.Group{ID: l.ID + "-line", Role: draw.RoleMarker, Box: draw.B(x, r.Body.Y, 1, 1)}
	r.Group(group, func() {
		var end float32
		for i := range r.model.Hosts {
			j := slices.IndexFunc(r.model.Hosts[i].Logs,
				func(log Log) bool { return log.Partition == r.partition && !log.IsVacant })
			if j < 0 {
				continue
			}
			log, place := &r.model.Hosts[i].Logs[j], &r.hosts[i].logs[j]
			top := place.records.Y
			if log.Rest.Forms != nil && x > r.axis.After(log.End)+1 { // it would cross the words
				top = place.records.Bottom() - gapLeast
			}
			pole(top, place.records.Bottom())
			end = place.records.Bottom()
			for _, own := range place.rows {
				if own.Shape == Bars {
					end = max(end, own.box.Bottom())
				}
			}
		}
		if hasFlag && end > 0 {
			pole(end, row.Mid().Y)
		}
	})
	if hasFlag {
		flag := l.Flag(r.T, x, row.W)
		width := flag.Width(r.T)
		flag.Hang(r.Kit, draw.P(min(max(x, row.X+width/2), row.Right()-width/2),
			row.Bottom()-logview.MarkerHeight/2))
	}
}
