package stage

import (
	"strconv"

	"highwater/explain/subject"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Gauge compares some amounts, end to end, with their limit.
type Gauge struct {
	// Name is that of its part.
	Name    string
	Amounts []int64
	// Most is the amount that fills it.
	Limit, Most int64
	// Labels and LimitLabels are its words, the fullest first.
	Labels, LimitLabels []string
}

func (g Gauge) paint(r *rowPainter) {
	const limitWidth, wordsApart = 3, 8
	b, _ := r.box.CutBottom(draw.Lerp(heights[Gauges][1], r.box.H, 0.5), 0)
	logview.Part(r.Kit, g.Name, b, func() {
		text, bar := b.CutTop(labelRow, 3)
		bar.H -= 2
		scale := (bar.W - limitWidth) / float32(max(g.Most, 1))
		r.At(draw.Back, func() { r.Rect(bar, draw.Fill(r.T.Card).Edged(r.T.Line, 1).Round(4)) })
		x := bar.X
		for i, amount := range g.Amounts {
			width := min(float32(float32(amount)*scale), bar.Right()-x)
			if amount > 0 {
				logview.Bar{ID: strconv.Itoa(i)}.Draw(r.Kit,
					draw.B(x, bar.Y, max(width-1, 2), bar.H))
			}
			x += width
		}
		limit := draw.B(bar.X+float32(float32(g.Limit)*scale), bar.Y-2, limitWidth, bar.H+4)
		r.At(draw.Boxes, func() { r.Rect(limit, draw.Fill(r.words.T.Ink)) })
		words := r.words.T.Words(r.px)
		_, text = text.CutLeft(logview.Whole(r.Kit, text, words, g.Labels...), wordsApart)
		if label := logview.FirstFitting(words.Bold(), text.W, g.LimitLabels...); label != "" {
			width := words.Bold().Width(label) + 1
			_, text = text.CutLeft(max(min(limit.X-width/2-text.X, text.W-width), 0), 0)
			logview.Whole(r.Kit, text, words.Bold(), label)
		}
	})
}

// paintGauges draws small ones side by side, each with its label on it.
func (p *painter) paintGauges(gauges []Gauge, row draw.Box) {
	for i, g := range gauges {
		bar := columnOf(row, i, len(gauges))
		p.At(draw.Boxes, func() {
			p.Rect(bar, draw.Fill(p.T.Panel))
			share := float32(g.Amounts[0]) / float32(max(g.Most, 1))
			if width := bar.W * min(share, 1); width >= 1 {
				p.Rect(draw.B(bar.X, bar.Y, width, bar.H), draw.Fill(p.T.Gone.Fill).MayCross())
			}
		})
		nodeview.Text{Forms: g.Labels, Words: p.T.Words(theme.Tiny).At(draw.Middle)}.
			Write(p.Kit, bar)
	}
}

// paint leaves out the entries that have no room.
func (m Map) paint(r *rowPainter) {
	const broom, margin, radius = 18, 8, 6
	b, words := r.box.Pad(0, 2), r.T.Words(r.px).Bold().At(draw.Middle)
	r.Group(draw.Group{ID: m.ID, Role: draw.RoleNote, Box: b, Names: m.Names}, func() {
		sign, rest := b.CutLeft(broom, linesApart)
		r.At(draw.Labels,
			func() { logview.Broom(r.Kit, sign.Pad(0, (sign.H-broom)/2), r.T.State.Edge) })
		title, _ := rest.CutLeft(rest.W/3, 0)
		_, rest = rest.CutLeft(m.Title.sized(r.T, r.px).Write(r.Kit, title), margin)
		m.Instead.write(r.Kit, rest)
		for _, e := range m.Entries {
			width := words.Width(e.Key) + 2*margin
			if width > rest.W {
				return
			}
			var entry draw.Box
			entry, rest = rest.CutLeft(width, linesApart)
			r.At(draw.Boxes, func() { r.Rect(entry, e.Tint.Style(1.2, radius)) })
			logview.Whole(r.Kit, entry, words, e.Key)
		}
	})
}

// paintInterim says with the cleaner's sign what has happened, in the room of an outcome.
func paintInterim(k ui.Kit, text string, b draw.Box) {
	const broom, gap, leading = 18, 6, 16
	ink := k.T.Wait.Edge
	words := k.T.Words(theme.Body).Bold().In(ink)
	b = b.Pad(max(b.W-words.Width(text)-broom-2*gap, 0)/2, 0)
	sign, room := b.CutLeft(broom, gap)
	height := draw.RichHeight(text, words, room.W, leading)
	if text == "" || b.Empty() || height > room.H {
		return
	}
	k.Group(draw.Group{ID: "cleaner", Role: draw.RoleNote, Say: text, Box: b,
		Names: subject.NameCleaner}, func() {
		k.At(draw.Labels, func() {
			logview.Broom(k, sign.Pad(0, (sign.H-broom)/2), ink)
			k.Rich(room.Pad(0, (room.H-height)/2), text, words, leading, draw.RGBA{})
		})
	})
}

// paintBridge draws that of a host in the gap above it.
func (p *painter) paintBridge(host int) {
	const indent, margins, stroke = 8, 25, 2.5
	bridge, place := &p.model.Hosts[host].Bridge, &p.hosts[host]
	if bridge.Label.Forms == nil || place.GapAbove < logview.MarkerHeight {
		return
	}
	gap := draw.B(place.Box.X, place.Box.Y-place.GapAbove, place.Box.W, place.GapAbove)
	label, pair := bridge.Label.styled(p.T), bridge.Label.Tone.Pair(p.T)
	text := logview.FirstFitting(label.Words, gap.W-2*indent-margins, label.Forms...)
	words := logview.Fitting(text, gap.W-2*indent-margins, label.Words)
	height, log := min(flagRow+2, gap.H-2), &place.logs[0]
	chip := draw.B(gap.X+indent, gap.Mid().Y-height/2, words.Width(text)+margins, height)
	line, axis := draw.Edge(pair.Edge, stroke).MayCross(), &p.Axes[log.partition]
	p.Group(draw.Group{ID: bridge.ID, Role: draw.RoleMessage, Say: text, Box: gap,
		Names: bridge.Names}, func() {
		faded(p.Kit, bridge.Fade, func() {
			for _, c := range bridge.Columns {
				x := (axis.Left(c.From) + axis.Left(c.To-1) + axis.Width(c.To-1)) / 2
				p.At(draw.Links, func() {
					p.Line(line, draw.P(x, gap.Bottom()), draw.P(x, gap.Y))
					p.Line(line, draw.P(x, chip.Mid().Y), chip.Mid())
				})
			}
			p.At(draw.Fx, func() {
				p.Rect(chip, pair.Style(1.6, height/2).MayCross())
				p.TextIn(chip.Pad((margins-1)/2, 0), text, words)
			})
			nodeview.Ring(p.Kit, chip.Inset(-2), bridge.Label.IsSelected)
			p.Hit(draw.Hit{Box: ui.Target(chip), Line: bridge.Select, Tip: text, Say: text})
		})
	})
}
