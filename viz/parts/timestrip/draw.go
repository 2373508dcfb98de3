package timestrip

import (
	"cmp"
	"slices"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The sizes of a strip, in points.
const (
	widthMost = 860
	margin    = 14
	// From this width on, a lane's name stands beside it, in a share of the width.
	besideFrom, nameShare = 600, 0.3
	barHeight, barThin    = logview.BarHeight, 10 // beside its name, and under it
	laneGap               = 4
	nextNameGap           = 6
	textRow, tickRow      = 17, 20
	handleRadius          = 12
	railHeight            = 4
	signSize              = 4
	labelGap              = 8
	thresholdGap          = 20
	// Below this width, the labels of a limit's parts take two lines, in a taller bar.
	oneLineFrom, barTall = 720, 31
	leading              = 14
)

// SlideLine is the command of the handle, which a share of the axis completes.
const SlideLine = "slide share="

// Height is the room that a strip needs in a width.
func (s *Strip) Height(width float32) (height float32) {
	if s.Above != nil {
		height = s.Above.Height(width) + laneGap
	}
	if s.Slider.isPressed() {
		return height + s.pressedHeight(width)
	}
	for i := range s.Lanes {
		height += s.laneHeight(i, width)
	}
	return height + tickRow
}

// Shortened is the strip without the lanes of its limits.
func (s *Strip) Shortened() *Strip {
	return &Strip{Lanes: s.Lanes[len(s.Lanes)-1:], Ticks: s.Ticks, Slider: s.Slider,
		bends: s.bends, unsigned: s.unsigned, followsClock: s.followsClock}
}

func (s *Strip) hasHandle(lane int) bool { return s.Slider != nil && lane == len(s.Lanes)-1 }

func (s *Strip) laneHeight(lane int, width float32) float32 {
	bar := s.Lanes[lane].barHeight(width) + s.Lanes[lane].waitRow()
	switch beside := width >= besideFrom; {
	case s.hasHandle(lane) && beside:
		return 2*handleRadius + laneGap
	case s.hasHandle(lane):
		return 2*handleRadius + textRow - 2
	case beside:
		return bar + laneGap
	case s.Lanes[lane].room == forSetting:
		bar += textRow
	}
	return bar + textRow + laneGap + s.gapUnder(lane)
}

// gapUnder keeps a bar nearer to its own name, above it, than to that of the next lane.
func (s *Strip) gapUnder(lane int) float32 {
	if lane == len(s.Lanes)-1 || s.Lanes[lane].room == forParts { // that bar has its own labels
		return 0
	}
	return nextNameGap
}

// waitRow is the room above a limit for the label of its first part, which may be a sliver.
func (l *Lane) waitRow() float32 {
	if l.room == forParts {
		return textRow
	}
	return 0
}

func (l *Lane) barHeight(width float32) float32 {
	switch {
	case l.room == forParts && (l.tall || width < oneLineFrom):
		return barTall
	case width < besideFrom, l.room == forValue:
		return barThin
	}
	return barHeight
}

type painter struct {
	ui.Kit
	*Strip
	axis   draw.Box // has the left end and the width
	words  draw.Words
	width  float32 // of the whole box
	beside bool
	labels []label // those of the axis so far
}

type label struct {
	Tick
	box   draw.Box
	words draw.Words
	// signAfter puts the sign of a threshold on the side of the values that have its tone.
	signAfter bool
}

// Draw paints the strip at the top of a box, in the middle of its width. It returns the place of a
// slider's axis.
func (s *Strip) Draw(k ui.Kit, b draw.Box) (rail draw.Box) {
	if s.Above != nil {
		var above draw.Box
		above, b = b.CutTop(s.Above.Height(b.W), laneGap)
		s.Above.Draw(k, above)
	}
	if s.Slider.isPressed() {
		return s.drawPressed(k, b)
	}
	p := painter{Kit: k, Strip: s, words: k.T.Words(theme.Body), width: b.W,
		beside: b.W >= besideFrom}
	b = b.Pad(max((b.W-widthMost)/2, margin), 0)
	p.axis = b
	if p.beside {
		_, p.axis = b.CutLeft(b.W*nameShare, 0)
	}
	if s.Slider != nil {
		p.axis = p.axis.Pad(handleRadius, 0)
	}
	var tracks []draw.Box
	for i := range s.Lanes {
		var row draw.Box
		row, b = b.CutTop(s.laneHeight(i, p.width), 0)
		group := draw.Group{ID: s.Lanes[i].Name, Role: draw.RoleBar, Say: s.sentence(i), Box: row,
			Names: subject.PartPrefix + "strip"}
		k.Group(group, func() {
			p.untilFound(i, row, func() { tracks = append(tracks, p.lane(i, row)) })
		})
	}
	for i, lane := range s.Lanes {
		if lane.Limit > 0 {
			p.untilFound(i, tracks[i], func() { p.limit(lane.Limit, tracks[i:]) })
		}
	}
	b.H = tickRow
	if len(tracks) > 0 {
		p.milestones(tracks[len(tracks)-1], b)
	}
	p.ticks(b)
	if s.Slider != nil {
		p.drawHint(tracks[0])
		rail = p.handle(tracks[len(tracks)-1])
	}
	return rail
}

// untilFound makes the lane of a limit a finding while an outage ends before it. Its bar would give
// away the threshold that the reader is looking for.
func (p *painter) untilFound(lane int, b draw.Box, paint func()) {
	limit := p.Lanes[lane].Limit
	mayGiveAway := p.Slider != nil && p.unsigned && !p.hasHandle(lane)
	if !mayGiveAway || limit <= p.HandleShare() || limit >= p.Ticks[len(p.Ticks)-1].At {
		paint()
		return
	}
	p.finding(p.Kit, limit, b, paint)
}

func (p *painter) x(share float32) float32 { return p.axis.X + float32(share*p.axis.W) }

// lane draws a lane in a row, and returns the box of its bars.
func (p *painter) lane(i int, row draw.Box) draw.Box {
	lane := &p.Lanes[i]
	height := lane.barHeight(p.width)
	var name, settingRow draw.Box
	if p.beside {
		_, row = row.CutTop(lane.waitRow(), 0)
		name = draw.B(row.X, row.Y, row.W*nameShare-labelGap, row.H)
	} else {
		row.H -= p.gapUnder(i)
		name, row = row.CutTop(textRow, lane.waitRow())
		if lane.room == forSetting {
			settingRow, row = row.CutTop(textRow, 0)
		}
	}
	track := draw.B(p.axis.X, row.Mid().Y-height/2, p.axis.W, height)
	rule := float32(1)
	if p.hasHandle(i) {
		rule = railHeight
	}
	if !p.waitOutside || len(lane.Parts) == 0 {
		p.At(draw.Links, func() {
			p.Rect(track.Pad(0, (height-rule)/2), draw.Fill(p.T.Line).Round(rule/2).MayCross())
		})
	}
	end := track.X
	for _, bar := range lane.Bars {
		verdict := ""
		if p.hasHandle(i) { // any other lane has its length there
			verdict = lane.verdictOn(bar)
		}
		p.bar(bar, track, verdict)
		end = max(end, p.x(bar.To))
	}
	p.marks(lane, track)
	words := p.words
	if p.hasHandle(i) {
		words = words.Bold()
	} else if len(lane.Bars)+len(lane.Marks) == 0 { // it has not happened
		words = words.In(p.T.Mute)
	}
	if p.beside {
		words = words.At(draw.End)
	}
	p.At(draw.Labels, func() {
		p.labelLimit(lane, track)
		_, rest := name.CutLeft(p.name(lane.Name, name, words), labelGap)
		switch {
		case !p.beside && p.hasHandle(i) && cmp.Or(lane.Late, lane.InTime) != "":
			p.verdictInRow(lane, rest)
		case !p.waitOutside && p.parts(lane.Parts, track):
		case p.partsWithWaitOutside(lane.Parts, track):
		case p.beside || lane.room == forParts:
			p.detailsOnTrack(lane, track, end)
		case lane.room == forSetting:
			p.detailsInRow(lane, settingRow)
		default:
			p.detailsInRow(lane, rest)
		}
	})
	p.Hit(draw.Hit{Box: ui.Target(name), Say: cmp.Or(p.sentence(i), lane.Name)})
	return track
}

// sentence tells a lane with its length, or is empty if that has not begun.
func (s *Strip) sentence(i int) string {
	switch lane := &s.Lanes[i]; {
	case len(lane.milestones) > 0:
		return lane.Name
	case s.hasHandle(i):
		return lane.Name + ": " + s.Slider.Handle.Label
	case len(lane.Details) > 0:
		return lane.Name + ": " + oneLine(lane.Details[0])
	}
	return ""
}

// name writes a lane's name, in two lines if it must and can, and returns its width.
func (p *painter) name(text string, b draw.Box, words draw.Words) float32 {
	words = logview.Fitting(text, b.W, words)
	if words.Width(text) > b.W && draw.RichHeight(text, words, b.W, leading) <= b.H {
		b.H += 2 // for the letters that reach below the line
		p.Rich(b, text, words, leading, draw.RGBA{})
		return b.W
	}
	return p.TextIn(b, text, words)
}

// verdictInRow follows the name of a lane whose bar is too thin for words. It keeps to its
// own side of the limit, or it would seem to label the other.
func (p *painter) verdictInRow(lane *Lane, row draw.Box) {
	words := p.words.Bold()
	if lane.Late != "" {
		logview.Whole(p.Kit, row, words.At(draw.End).In(p.T.Gone.Edge), lane.Late)
		return
	}
	logview.Whole(p.Kit, row, words.In(p.T.Live.Edge), "("+lane.InTime+")", lane.InTime)
}

func (l *Lane) verdictOn(bar Bar) string {
	switch bar.Look {
	case Overhang:
		return l.Late
	case Elapsed:
		return l.InTime
	}
	return ""
}

func (p *painter) bar(bar Bar, track draw.Box, verdict string) {
	const widthLeast = 3
	if bar.Look == Foreseen && bar.To <= bar.From {
		return
	}
	b := draw.B(p.x(bar.From), track.Y, max(p.x(bar.To)-p.x(bar.From), widthLeast), track.H)
	t := p.T
	part := [...]logview.Bar{
		Elapsed:    {ID: "elapsed", Tint: theme.Pair{Edge: t.Wood}, Solid: true},
		Allowed:    {ID: "allowed"},
		Foreseen:   {ID: "foreseen", Foreseen: true},
		Overhang:   {ID: "overhang", Tint: t.Gone},
		Missing:    {ID: "missing", Tint: t.Gone, Foreseen: true},
		Configured: {ID: "configured", Solid: true},
	}[bar.Look]
	if verdict != "" && p.words.Bold().Width(verdict)+labelGap+handleRadius <= b.W {
		part.Labels = []string{verdict}
	}
	part.Draw(p.Kit, b)
}

// limit draws a line down the tracks. Where names stand between them, it passes behind those.
func (p *painter) limit(share float32, tracks []draw.Box) {
	if p.beside {
		tracks = []draw.Box{tracks[0].Join(tracks[len(tracks)-1])}
	}
	p.At(draw.Boxes, func() {
		for _, track := range tracks {
			p.Rect(draw.B(p.x(share)-1, track.Y-2, 2, track.H+6), draw.Fill(p.T.Ink).MayCross())
		}
	})
}

// ticks marks the axis, and labels as much as fits: the value in effect, the thresholds, the ends,
// the ticks at which the outcome changes, and then the rest.
func (p *painter) ticks(row draw.Box) {
	if len(p.Ticks) == 0 {
		return
	}
	if p.Slider != nil && !p.followsClock {
		p.label(p.Slider.Handle, p.place(p.Slider.Handle.Value), row, p.words.Bold(), 0.5)
		for _, t := range p.Slider.Thresholds { // they may stand aside
			placed := len(p.labels)
			p.label(t, p.place(t.Value), row, p.words, 0.5, 0, 1, -0.5)
			if len(p.labels) > placed {
				p.labels[placed].signAfter = true
			}
		}
	}
	order := []Tick{p.Ticks[0], p.Ticks[len(p.Ticks)-1]}
	if origin := p.Lanes[len(p.Lanes)-1].Origin; origin != "" {
		order = append(order, Tick{Label: origin})
	}
	for _, tick := range append(order, p.innerTicks()...) {
		p.label(tick, tick.At, row, p.words.In(p.T.Mute), 0.5)
	}
	p.At(draw.Labels, func() {
		for _, l := range p.labels {
			p.drawLabel(l)
		}
	})
	p.At(draw.Boxes, func() {
		for _, tick := range p.Ticks {
			labelled := slices.ContainsFunc(p.labels,
				func(l label) bool { return l.Label == tick.Label })
			if labelled || !p.waitOutside { // a true scale needs no other marks
				p.Rect(draw.B(p.x(tick.At)-0.5, row.Y-2, 1, 4), draw.Fill(p.T.Mute))
			}
		}
	})
}

func (p *painter) drawLabel(l label) {
	y := l.box.Mid().Y
	if l.signAfter {
		p.finding(p.Kit, l.At, l.box, func() {
			p.sign(l.Tone, draw.P(l.box.Right()-signSize, y))
			p.TextIn(l.box, l.Label, l.words)
		})
		return
	}
	if l.Tone != subject.Plain {
		p.finding(p.Kit, l.At, l.box, func() { p.sign(l.Tone, draw.P(l.box.X+signSize, y)) })
	}
	p.TextIn(l.box, l.Label, l.words.At(draw.End))
}

// innerTicks are those to label after the ends, a change of tone first. Where several thresholds
// divide the axis, they tell every tone already.
func (p *painter) innerTicks() (order []Tick) {
	if p.Slider != nil && len(p.Slider.Thresholds) > 1 {
		return nil
	}
	for i := 1; i < len(p.Ticks); i++ {
		if p.Ticks[i].Tone != p.Ticks[i-1].Tone {
			order = append(order, p.Ticks[i-1:i+1]...)
		}
	}
	return append(order, p.Ticks...)
}

// label places a tick, with the first share of its width to the left that leaves it free.
func (p *painter) label(tick Tick, at float32, row draw.Box, words draw.Words, lefts ...float32) {
	tick.At = at
	if p.unsigned {
		tick.Tone = subject.Plain
	}
	width := words.Width(tick.Label) + 1
	if tick.Tone != subject.Plain {
		width += 2*signSize + 4
	}
	for _, left := range lefts {
		x := min(max(p.x(at)-float32(left*width), row.X), row.Right()-width)
		b := draw.B(x, row.Y+3, width, row.H-3)
		near := func(l label) bool {
			if l.signAfter || len(lefts) > 1 { // "24 h" and "≥ 26 h" would read as one
				l.box = l.box.Pad(-thresholdGap, 0)
			}
			return !l.box.Pad(-labelGap/2, 0).Meet(b).Empty()
		}
		if !slices.ContainsFunc(p.labels, near) {
			p.labels = append(p.labels, label{Tick: tick, box: b, words: words})
			return
		}
	}
}

// sign tells a tone by its shape: a tick, a triangle or a cross.
func (p *painter) sign(tone subject.Tone, c draw.Pt) {
	const r, stroke = signSize, 2
	switch tone {
	case subject.Good:
		p.Line(draw.Edge(p.T.Live.Edge, stroke), draw.P(c.X-r, c.Y), draw.P(c.X-1, c.Y+r-1),
			draw.P(c.X+r, c.Y-r))
	case subject.Warn:
		p.Triangle(draw.P(c.X, c.Y-r), draw.Up, 2*r, draw.Fill(p.T.Wait.Edge))
	case subject.Bad:
		cross := draw.Edge(p.T.Gone.Edge, stroke)
		p.Line(cross, draw.P(c.X-r, c.Y-r), draw.P(c.X+r, c.Y+r))
		p.Line(cross, draw.P(c.X-r, c.Y+r), draw.P(c.X+r, c.Y-r))
	}
}

func (p *painter) handle(track draw.Box) (rail draw.Box) {
	const reach, arrow = 44, 4 // the height that takes a finger; the size of the two arrows
	const haloShare = 0.25
	rail = draw.B(track.X, track.Mid().Y-reach/2, track.W, reach)
	if !p.Slider.Ready {
		return rail
	}
	for _, t := range p.Slider.Thresholds {
		at := p.place(t.Value)
		p.finding(p.Kit, at, track, func() { p.limit(at, []draw.Box{track}) })
	}
	c, ink := draw.P(p.x(p.handlePlace()), track.Mid().Y), draw.Edge(p.T.Ink, 1.6)
	beyond := 2 * handleRadius / track.W // the handle stands out at both ends
	knob := draw.B(c.X, c.Y, 0, 0).Inset(-handleRadius)
	ring := draw.Fill(p.T.Card).Edged(p.T.Ink, 2.2)
	paint := func() {
		if p.beside {
			p.Circle(c, handleRadius+2, draw.Fill(p.T.Wait.Fill.Mix(p.T.Wait.Edge, haloShare)))
		}
		p.Circle(c, handleRadius-1, ring)
		for _, side := range []float32{-1, 1} {
			base := c.X + float32(side*2)
			p.Line(ink, draw.P(base, c.Y-arrow), draw.P(base+float32(side*arrow), c.Y),
				draw.P(base, c.Y+arrow))
		}
		p.Hit(draw.Hit{Box: rail.Pad(-handleRadius, 0), Line: SlideLine, Say: p.Slider.Label,
			Drag: draw.DragX, Lo: -beyond / 2, Hi: 1 + beyond/2})
	}
	p.Group(draw.Group{ID: "handle", Role: draw.RoleHandle, Names: subject.NameHandle, Box: knob},
		func() { p.At(draw.UI, paint) })
	return rail
}
