package inspector

import (
	"fmt"
	"slices"

	"highwater/ops/compare"
	"highwater/ops/survey"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// tint is the colour of batches by what is remarkable about them.
func (p *pic) tint(t survey.Traits, plain theme.Pair) theme.Pair {
	switch {
	case t&survey.Damaged != 0:
		return p.T.Gone
	case t&(survey.Control|survey.Transactional) != 0:
		return p.T.State
	case t&survey.Horizon != 0:
		return p.T.Wait
	}
	return plain
}

// sign is a colour and what it means; without a colour it is what would be lost.
type sign struct {
	pair theme.Pair
	text string
}

// legend explains the colours of batches.
func (p *pic) legend(b *draw.Box) {
	signs := []sign{{p.T.Plain, p.say("files.plain")}, {p.T.Live, p.say("files.active")},
		{p.T.State, p.say("files.transactional")}, {p.T.Wait, p.say("files.horizon")},
		{p.T.Gone, p.say("files.damaged")}}
	if p.cleaning() != nil {
		signs = []sign{{p.T.Live, p.say("files.kept")}, {p.T.Gone, p.say("files.gone")},
			{p.T.Plain, p.say("files.untouched")}}
	}
	if p.cuts() {
		signs = append(signs, sign{text: p.say("files.lost")})
	}
	p.signs(b, signs)
}

// signs explains colours in one line, if there is room for it.
func (p *pic) signs(b *draw.Box, list []sign) {
	if p.small {
		return
	}
	row, rest := b.CutTop(18, 8)
	w := p.T.Words(theme.Small).In(p.T.Mute)
	x := row.X
	for _, c := range list {
		if x+w.Width(c.text)+19 > row.Right() {
			return
		}
		if box := draw.B(x, row.Y+3, 12, 12); c.pair == (theme.Pair{}) {
			p.Hatch(box, 3, p.T.Gone.Edge)
		} else {
			p.Rect(box, c.pair.Style(1, 3))
		}
		x += 18
		x += p.TextIn(draw.B(x, row.Y, w.Width(c.text)+1, row.H), c.text, w) + 18
	}
	*b = rest
}

// places are where the segments lie in the lane of the partition.
func (p *pic) places(lane draw.Box) (boxes []draw.Box) {
	before := int64(0)
	k := lane.W / float32(max(p.Map.Size, 1))
	for i := range p.Map.Segments {
		size := p.Map.Segments[i].File.Size
		w := float32(size) * k
		gap := min(w*0.2, 4)
		boxes = append(boxes, draw.B(lane.X+float32(before)*k, lane.Y, max(w-gap, 1), lane.H))
		before += size
	}
	return boxes
}

// file draws a segment in a box, and its batches with a padding at both ends.
func (p *pic) file(i int, b draw.Box, radius, padding float32) {
	s, plain := &p.Map.Segments[i], p.T.Plain
	if i == len(p.Map.Segments)-1 {
		plain = p.T.Live
	}
	p.At(draw.Boxes, func() {
		p.Rect(b, draw.Fill(p.T.Card).Edged(plain.Edge, 1.2).Round(radius))
		p.bars(s, b.Pad(padding, 2), plain)
		p.lost(s, b)
	})
}

// partition draws all segments, each as long as its bytes.
func (p *pic) partition(lane draw.Box) {
	for i, box := range p.places(lane) {
		p.file(i, box, min(6, box.W/3), min(2, box.W/4))
		if i == p.Look.Segment {
			p.Ring(box, 6, p.T.Focus)
		}
	}
	p.Hit(draw.Hit{Box: ui.Target(lane), Line: "segment-at", Say: p.say("files.partition"),
		Drag: draw.DragX, Lo: 0, Hi: float32(p.Map.Size)})
}

// labels names the segments over their boxes, where there is room for it.
func (p *pic) labels(b draw.Box) {
	for i, at := range p.places(b) {
		name := p.Map.Segments[i].File.Name
		size := " · " + i18n.Bytes(p.Lang, p.Map.Segments[i].File.Size)
		w := p.T.Data(theme.Small).In(p.T.Mute)
		for _, text := range []string{name + size, "…" + name[15:] + size, "…" + name[15:]} {
			if w.Width(text) < at.W {
				p.TextIn(at, text, w)
				break
			}
		}
	}
}

// barMin is the least width of a bar.
const barMin = 3

// bars paints what the map knows of a segment: a bar for each batch, or for as many of them as come
// together in the least width.
func (p *pic) bars(s *survey.Segment, b draw.Box, plain theme.Pair) {
	k := b.W / float32(max(s.File.Size, 1))
	n := len(s.Strips)
	for from := 0; from < n; {
		if s.Strips[from].At < 0 {
			from++
			continue
		}
		x, to := float32(s.Strips[from].At)*k, from+1
		for to < n && (s.Strips[to].At < 0 || float32(s.Strips[to].At)*k < x+barMin) {
			to++
		}
		end := float32(s.Read) * k
		if to < n {
			end = float32(s.Strips[to].At) * k
		}
		at := draw.B(b.X+x, b.Y, end-x, b.H)
		if at.W >= 5 {
			at = at.Pad(0.75, 0)
		}
		p.bar(s, from, to, at, plain)
		from = to
	}
}

// bar paints some strips: by their kind, or by how much of them the cleaner would leave.
func (p *pic) bar(s *survey.Segment, from, to int, at draw.Box, plain theme.Pair) {
	if before, after := p.cleaning().Left(s.Base, from, to); before > 0 {
		_, left := at.CutTop(at.H*(1-min(float32(after)/float32(before), 1)), 0)
		p.Rect(at, draw.Fill(p.T.Gone.Fill))
		p.Rect(left, draw.Fill(p.T.Live.Edge.Mix(p.T.Live.Fill, 0.6)))
		return
	}
	if p.cleaning() != nil { // the pass does not come here
		p.Rect(at, draw.Fill(p.T.Plain.Fill))
		return
	}
	var has survey.Traits
	for _, x := range s.Strips[from:to] {
		has |= x.Traits
	}
	pair := p.tint(has, plain)
	if has&survey.Damaged != 0 {
		pair.Fill = pair.Edge // one bad batch among thousands must be seen
	}
	p.Rect(at, draw.Fill(pair.Fill))
}

// cuts tells that a crash would take something away.
func (p *pic) cuts() bool {
	return p.Report != nil && p.Care.Tab == State && p.Report.Crash.Fails == "" &&
		len(p.Report.Crash.Cuts) > 0
}

// lost hatches what a broker would take away if it started after a crash: from where it cuts a
// segment, and all later ones.
func (p *pic) lost(s *survey.Segment, b draw.Box) {
	if !p.cuts() {
		return
	}
	for _, c := range p.Report.Crash.Cuts {
		if c.File == s.File.Name {
			x := b.W * float32(c.At) / float32(max(s.File.Size, 1))
			p.Hatch(draw.B(b.X+x, b.Y, b.W-x, b.H), 0, p.T.Gone.Edge)
			p.Rect(draw.B(b.X+x-1, b.Y-4, 2.5, b.H+8), draw.Fill(p.T.Gone.Edge))
		}
	}
	if slices.Contains(p.Report.Crash.Deleted, s.File.Name) {
		p.Hatch(b, 4, p.T.Gone.Edge)
	}
}

// segment draws the open segment by itself, and what of it is listed.
func (p *pic) segment(b, lane draw.Box) {
	s := &p.Map.Segments[p.Look.Segment]
	from := p.places(lane)[p.Look.Segment]
	p.At(draw.Back, func() {
		p.Poly(draw.Fill(p.T.Paper.Mix(p.T.Wait.Fill, 0.7)), draw.P(from.X, from.Bottom()),
			draw.P(from.Right(), from.Bottom()), draw.P(b.Right(), b.Y), draw.P(b.X, b.Y))
	})
	p.file(p.Look.Segment, b, 6, 2)
	k := b.W / float32(max(s.File.Size, 1))
	to, at := s.File.Size, p.Look.Top
	if n := len(p.Page); n > 0 {
		to = p.Page[n-1].Position + int64(p.Page[n-1].Size())
	}
	if p.Batch != nil {
		at, to = p.Batch.Position, p.Batch.Position+int64(p.Batch.Size())
	}
	if len(p.Page) > 0 || p.Batch != nil {
		mark := draw.B(b.X+float32(at)*k, b.Y-3, max(float32(to-at)*k, 4), b.H+6)
		p.At(draw.Fx, func() { p.Rect(mark, draw.Edge(p.T.Ink, 1.6).Round(4).MayCross()) })
	}
	p.Hit(draw.Hit{Box: ui.Target(b), Line: "scroll", Say: shown(s.File.Name), Drag: draw.DragX,
		Lo: 0, Hi: float32(s.File.Size)})
}

// way is the path from the partition to what is open, and how far the reading is.
func (p *pic) way(b draw.Box) {
	if p.Busy {
		b = p.progress(b)
	} else if len(p.overview.rows) > 0 && (!p.small || p.Look.Segment < 0) {
		p.rightChip(&b, "overview.title", "overview")
	}
	steps := []string{shown(p.Name)}
	if len(p.Copies) > 1 && !p.matching() { // which of them is open
		steps[0] = compare.Label(slices.Index(p.Copies, p.Copy)) + " " + steps[0]
	}
	lines := []string{"partition"}
	if i := p.Look.Segment; i >= 0 && !p.matching() {
		s := &p.Map.Segments[i]
		name := s.File.Name
		if p.small && len(name) > 20 {
			name = "…" + name[15:]
		}
		steps, lines = append(steps, name), append(lines, fmt.Sprint("segment ", i))
		if p.Batch != nil {
			steps = append(steps, span(p.Batch.BaseOffset, p.Batch.LastOffset()))
		} else {
			steps = append(steps, i18n.Bytes(p.Lang, s.File.Size))
		}
	}
	x := b.X
	for i, text := range steps {
		w := p.T.Data(theme.Lead)
		if p.small {
			w = p.T.Data(theme.Body)
		}
		if i < len(steps)-1 {
			w = w.In(p.T.Mute)
		} else {
			w = w.Bold()
		}
		if i > 0 {
			p.Icon(ui.Right, draw.P(x+8, b.Mid().Y), 9, p.T.Mute)
			x += 20
		}
		room := min(w.Width(text)+1, b.Right()-x)
		if b.Right()-x < 30 {
			return
		}
		at := draw.B(x, b.Y, room, b.H)
		p.TextIn(at, text, w)
		if i < len(steps)-1 {
			p.Hit(draw.Hit{Box: ui.Target(at), Line: lines[i], Say: text})
		}
		x += room + 4
	}
}

// progress tells how much has been read, and takes the word that ends it.
func (p *pic) progress(b draw.Box) draw.Box {
	read := int64(0)
	for i := range p.Map.Segments {
		read += p.Map.Segments[i].Read
	}
	stop := p.say("files.stop")
	button, rest := b.CutRight(p.ChipWidth(stop), 10)
	p.Chip(button.Pad(0, 2), stop, ui.Say{Line: "stop", Name: stop})
	share := float32(read) / float32(max(p.Map.Size, 1))
	bar, rest := rest.CutRight(min(rest.W*0.25, 120), 16)
	bar = draw.B(bar.X, bar.Mid().Y-4, bar.W, 8)
	p.Rect(bar, draw.Edge(p.T.Wood, 1).Round(4))
	p.Rect(draw.B(bar.X, bar.Y, max(bar.W*share, 8), 8), draw.Fill(p.T.Wood).Round(4))
	return rest
}
