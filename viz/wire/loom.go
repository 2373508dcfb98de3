package wire

import (
	"slices"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/internal/logview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// loom joins the records as they were sent with the records as they are read. Straight threads are
// as it should be; a crossing is a changed order, a fork a copy, a loose end a loss.
type loom struct {
	*scene
	weaves []weave
	px     float32
	row    float32 // the height of records
	gap    float32 // of threads
	word   float32 // the height of the judgement
	box    draw.Box
}

// weave is the order of one partition.
type weave struct {
	part       partID
	sent, read []knot
	ties       []tie
	places     []int // of what is read: under its send, where the order allows it
	word       string
	tone       view.Tone
}

// knot is a record in a row, or a run of n that nobody needs to tell apart.
type knot struct {
	rec   view.SentRecord
	state cellState
	n     int
}

// tie is a thread from a knot that was sent to one that is read; to is -1 where there is none.
type tie struct {
	from, to int
	state    cellState
	waits    bool // its client still tries
}

func (s *scene) newLoom() *loom {
	l := &loom{scene: s}
	for _, id := range s.parts {
		l.weaves = append(l.weaves, s.weave(id))
	}
	return l
}

// loomLeast is the least height in which threads can be told apart.
const loomLeast = 72

// least is the height that threads get beside clients with many batches.
func (l *loom) least(height float32) float32 {
	switch {
	case height >= 560:
		return 146
	case height >= 330:
		return 104
	}
	return 82
}

// take shares a height out between rows, threads and the judgement, and returns what is used of it.
func (l *loom) take(height float32) float32 {
	switch {
	case height >= 146:
		l.px, l.row = theme.Lead, min(max(height*0.23, 40), 56)
		l.gap, l.word = min(max(height*0.25, 36), 84), min(max(height*0.2, 27), 66)
	case height >= 104:
		l.px, l.row, l.gap, l.word = theme.Body, 32, 20, 20
	case height >= 82:
		l.px, l.row, l.gap, l.word = theme.Small, 28, min(height-73, 24), 17
	case height >= loomLeast:
		l.px, l.row, l.gap, l.word = theme.Tiny, 20, 12, 20
	default: // only what is read
		l.px, l.row, l.gap, l.word = theme.Tiny, 20, -20, max(min(height-20, 20), 0)
	}
	return 2*l.row + l.gap + l.word
}

// weave compares what was sent to a partition with what is read there.
func (s *scene) weave(id partID) weave {
	sent, read := sentIn(s.in, id), recordsOnly(readIn(s.in, id))
	v := compareOrder(sent, read)
	w := weave{part: id}
	if !s.in.Cue.Question { // the verdict waits for the answer
		w.word, w.tone = v.word(s.in)
	}
	var first, second []knot
	for i := range sent {
		k := knot{rec: sent[i].Record, n: 1}
		if !v.there[i] {
			k.state = cellMissing
		}
		first = append(first, k)
	}
	for _, c := range v.cells {
		second = append(second, knot{rec: c.rec, state: c.state, n: 1})
	}
	var from, to []int
	w.sent, from = s.foldKnots(first)
	w.read, to = s.foldKnots(second)
	step, _ := shownStep(s.in)
	for i, c := range v.cells {
		if c.send >= 0 {
			w.tie(tie{from: from[c.send], to: to[i], state: c.state})
		}
	}
	for i := range sent {
		if !v.there[i] {
			w.tie(tie{from: from[i], to: -1, state: cellMissing,
				waits: s.in.Overview.Deliveries.Pending(&sent[i], step)})
		}
	}
	w.settle()
	slices.SortStableFunc(w.ties, func(a, b tie) int { // what is wrong lies on top
		return int(a.state) - int(b.state)
	})
	return w
}

// settle puts every knot that is read under the one that was sent, as far as the order allows it:
// what is missing then leaves a gap.
func (w *weave) settle() {
	next := 0
	for j := range w.read {
		at := next
		for _, t := range w.ties {
			if t.to == j && (t.state == cellThere || t.state == cellAgain) {
				at = max(at, t.from)
			}
		}
		w.places = append(w.places, at)
		next = at + 1
	}
}

func (w *weave) tie(t tie) {
	for _, old := range w.ties {
		if old == t {
			return
		}
	}
	w.ties = append(w.ties, t)
}

// foldKnots joins three or more records in a row whose keys have no colour, and says where each has
// gone.
func (s *scene) foldKnots(list []knot) (out []knot, to []int) {
	for i := 0; i < len(list); {
		j := i
		for j < len(list) && list[j].state == cellThere && !list[j].rec.NoKey &&
			s.in.Overview.Tint(list[j].rec.Key) < 0 {
			j++
		}
		if j-i < 3 {
			j = i + 1
		}
		k := list[i]
		k.n = j - i
		for range k.n {
			to = append(to, len(out))
		}
		out = append(out, k)
		i = j
	}
	return out, to
}

// draw fills a box with the rows, those of two partitions beside each other.
func (l *loom) draw(b draw.Box) {
	l.take(b.H)
	n := float32(len(l.weaves))
	const gap = 26
	var knots float32
	for i := range l.weaves {
		knots += float32(len(l.weaves[i].sent) + 1)
	}
	room := b.W - gap*(n-1)
	base := min(room/n, 150) // the rest is shared by the number of records
	for i := range l.weaves {
		b.W = base + (room-n*base)*float32(len(l.weaves[i].sent)+1)/knots
		l.weaveIn(&l.weaves[i], b)
		b.X += b.W + gap
	}
}

func (l *loom) weaveIn(w *weave, b draw.Box) {
	names := [2]string{l.in.Say("order.sent"), l.in.Say("order.read")}
	label := l.T.Words(l.px).In(l.T.Mute)
	side := max(label.Width(names[0]), label.Bold().Width(names[1])) + 12
	if len(l.weaves) > 1 {
		names[0] = l.in.Say("order.part", "n", int(w.part.part))
		side = max(label.Width(names[0]), label.Bold().Width(names[1])) + 12
	}
	top, bottom := draw.B(b.X, b.Y, side, l.row), draw.B(b.X, b.Y+l.row+l.gap, side, l.row)
	l.At(draw.Labels, func() {
		if l.gap > 0 {
			l.TextIn(top, names[0], label)
		}
		l.TextIn(bottom, names[1], label.Bold().In(l.T.Ink))
	})
	most := max(len(w.sent), 1)
	if n := len(w.places); n > 0 {
		most = max(most, w.places[n-1]+1)
	}
	room := b.W - side
	least := float32(32)
	for i := range w.sent { // the value may be all that tells two records apart
		cell := logview.Cell{Key: w.sent[i].rec.Key, Value: w.sent[i].rec.Value}
		least = max(least, min(cell.Width(l.T, theme.Tiny)-4, 68))
	}
	if l.px >= projectorText && l.in.W >= projectorWidth {
		least = 68
	}
	pitch, cut := min(room/float32(most), 120), 0 // the oldest may have no room
	if fits := max(int(room/least), 1); most > fits {
		cut, pitch = most-max(int((room-10)/least), 1), least
		view.Whole(l.Kit, draw.B(b.X+side-4, bottom.Y, 14, l.row), label, "…")
		side, room = side+10, room-10
	}
	at := func(i int) float32 { return b.X + side + float32(i-cut)*pitch }
	for _, t := range w.ties {
		if l.gap > 0 && t.from >= cut && (t.to < 0 || w.places[t.to] >= cut) {
			l.thread(w, t, at, pitch, top.Bottom(), bottom.Y)
		}
	}
	for i := cut; i < len(w.sent) && l.gap > 0; i++ {
		l.knot(w, &w.sent[i], draw.B(at(i), top.Y, pitch, l.row).Pad(2, 1))
	}
	for i, p := range w.places {
		if p >= cut {
			l.knot(w, &w.read[i], draw.B(at(p), bottom.Y, pitch, l.row).Pad(2, 1))
		}
	}
	word := draw.B(b.X+side+2, bottom.Bottom()+2, room-2, l.word-2)
	if l.T.Words(l.px+2).Bold().Width(w.word) > word.W { // a long one begins under the names
		word.X, word.W = b.X, b.W
	}
	l.judgement(w, word)
}

// thread draws one thread.
func (l *loom) thread(w *weave, t tie, at func(int) float32, pitch, y0, y1 float32) {
	pair := l.tint(&w.sent[t.from].rec)
	from := draw.P(at(t.from)+pitch/2, y0)
	ink := draw.Edge(pair.Edge, 2.4)
	if t.state == cellTwice || t.state == cellDisplaced {
		ink = draw.Edge(l.T.Gone.Edge, 3.4)
	}
	if t.to >= 0 {
		to := draw.P(at(w.places[t.to])+pitch/2, y1)
		l.At(draw.Links, func() { l.Line(ink, bend(from, to)...) })
		return
	}
	end := draw.P(from.X, draw.Lerp(y0, y1, 0.5))
	l.At(draw.Links, func() {
		if t.waits {
			l.Line(ink.Dashed(3, 4), from, end)
			return
		}
		r := min((y1-y0)*0.3, 6)
		cross := draw.Edge(l.T.Gone.Edge, r/2)
		l.Line(ink, from, end)
		l.Line(cross, draw.P(end.X-r, end.Y-r), draw.P(end.X+r, end.Y+r))
		l.Line(cross, draw.P(end.X+r, end.Y-r), draw.P(end.X-r, end.Y+r))
	})
}

// bend is a way down that leaves and arrives upright.
func bend(from, to draw.Pt) []draw.Pt {
	if from.X == to.X {
		return []draw.Pt{from, to}
	}
	var out []draw.Pt
	for i := range 13 {
		t := float32(i) / 12
		x := draw.Lerp(from.X, to.X, theme.InOut(t))
		out = append(out, draw.P(x, draw.Lerp(from.Y, to.Y, t)))
	}
	return out
}

// knot draws a record of a row.
func (l *loom) knot(w *weave, k *knot, b draw.Box) {
	if k.n > 1 {
		logview.Pile(l.Kit, b, k.n, l.T.Plain.Style(1, 5), l.px)
		return
	}
	c := logview.Cell{Key: k.rec.Key, Value: k.rec.Value, Tint: l.tint(&k.rec), Px: l.px,
		Prefix: l.in.Overview.Prefix[w.part.topic], Marks: l.markOf(k.state)}
	if k.rec.Null {
		c.Kind = logview.Tombstone
	}
	if k.state == cellMissing {
		c.Marks = logview.Unreadable
	}
	c.Draw(l.Kit, b)
}

// judgement writes the verdict on an order, over as many lines as it has room for.
func (l *loom) judgement(w *weave, b draw.Box) {
	words := l.T.Words(l.px + 2).Bold().In(l.in.Pair(w.tone).Edge)
	if w.tone == view.TonePlain {
		words = words.In(l.T.Mute)
	}
	smallest := float32(theme.Tiny)
	if l.px >= projectorText && l.in.W >= projectorWidth {
		smallest = projectorText
	}
	for {
		lead := words.Px + 4
		h := draw.RichHeight(w.word, words, b.W, lead)
		if h <= b.H {
			l.At(draw.Labels, func() {
				l.Rich(draw.B(b.X, b.Y, b.W, h), w.word, words, lead, draw.RGBA{})
			})
			return
		}
		if words.Px--; words.Px < smallest {
			break
		}
	}
	words.Px = max(smallest, theme.Small)
	// Keep one finding: the one whose record the caption names, or else the most serious.
	findings := strings.Split(w.word, "; ")
	text := findings[0]
	for _, finding := range findings {
		if name, _, _ := strings.Cut(finding, ":"); l.in.Cue.Quotes(name) {
			text = finding
		}
	}
	if h := words.Px + 3; b.H >= h {
		view.Whole(l.Kit, draw.B(b.X, b.Y, b.W, h), words, text)
	}
}
