package inspector

import (
	"highwater/core/record"
	"highwater/ops/inspect"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Scene is everything that a picture is made of.
type Scene struct {
	Theme *theme.Theme
	Lang  i18n.Lang
	Texts *i18n.Texts

	// Copies are the directories that lie open, Copy the one that is looked into.
	Copies []*Copy
	*Copy
	Match Match
	// Busy says that files are being read, Copying that text can be taken away.
	Busy, Copying bool
	// Note is an answer to what was asked last, such as that nothing was found.
	Note string

	Look  Look
	Care  Care
	Over  Light
	Page  []inspect.Entry // the batches that are listed
	Batch *Batch          // the one that is open

	overview overview
}

// Look is where the reader has gone.
type Look struct {
	// Segment is the one that is open, -1 for the whole partition; First is the first one listed.
	Segment, First int
	// Top is where the first batch begins that is listed.
	Top int64
	Light
	// Keys says that the reader goes by keys: the first row is the one that Enter opens.
	Keys bool
	// Words is how many paragraphs beside the picture are turned over.
	Words int
}

// Light is a record or a field that is lit wherever it shows, -1 for none.
type Light struct{ Record, Field int }

// nothing is lit.
func nothing() Light { return Light{-1, -1} }

// Batch is a batch with its bytes and what they mean.
type Batch struct {
	inspect.Entry
	Bytes   []byte
	Fields  []record.Field
	Records []record.Record
	// Tints are the colours of the records' keys, by first appearance in the batch; -1 without one.
	Tints []int
	// Told are the records of Kafka's own topics, field by field.
	Told []string
	// Index is the offset of the index entry that leads here, From the byte that it names, which is
	// -1 without one. Indexed says that there is an index.
	Index, From int64
	Indexed     bool
	// Why says why there are no more records.
	Why string

	// payload is the size of the keys and values of Records.
	payload int
}

// light is what is lit: under the pointer, else chosen. A field lights its record, too.
func (s *Scene) light() Light {
	l := s.Look.Light
	if s.Over != nothing() {
		l = s.Over
	}
	if s.Batch != nil && l.Field >= 0 && l.Field < len(s.Batch.Fields) {
		l.Record = s.Batch.Fields[l.Field].Record
	}
	return l
}

// pic is a picture that is being drawn.
type pic struct {
	ui.Kit
	*Scene
	// small says that there is room for little, masked that no key or value may be told.
	small, masked bool
	// wholeKeys says that long keys are not shortened, as in copied text.
	wholeKeys bool
}

func (s *Scene) say(key string, args ...any) string { return s.Texts.Say(s.Lang, key, args...) }

// Widths from which the words stand beside the picture, and below which there is room for little.
const (
	beside = 900
	narrow = 560
	panel  = 368
)

// Frame draws the scene.
func (s *Scene) Frame(w, h float32) *draw.Frame {
	f := draw.New(w, h, s.Theme.Paper)
	p := &pic{Kit: ui.Kit{Pen: draw.On(f), T: s.Theme}, Scene: s, small: w < narrow || h < 600}
	f.Title = p.say("files.title", "name", shown(s.Name))
	if s.overview.visible {
		f.Title = p.say("overview.title")
	}
	for _, x := range p.told() {
		f.Say += font.Plain(x.text) + " "
	}
	area := draw.B(0, 0, w, h)
	var words draw.Box
	switch {
	case w >= beside:
		words, area = area.CutRight(panel, 0)
	case w < narrow:
		words, area = area.CutBottom(h*0.33, 0)
	default:
		words, area = area.CutBottom(h*0.27, 0)
	}
	p.At(draw.Back, func() { p.Rect(words, draw.Fill(s.Theme.Panel)) })
	side, above := float32(24), float32(14)
	if p.small {
		side, above = 12, 6
	}
	p.At(draw.Labels, func() {
		p.words(words.Pad(side*0.85, above))
		p.stage(area.Pad(side, above))
	})
	p.Done()
	return f
}

// stage draws the way here, the files to scale, and what lies in them.
func (p *pic) stage(b draw.Box) {
	head, b := b.CutTop(30, 8)
	if p.overview.visible {
		p.directories(head, b)
		return
	}
	p.way(head)
	if p.matching() {
		p.copies(b)
		return
	}
	high := float32(58)
	if p.small {
		high = 30
	}
	if p.Look.Segment < 0 { // the fewer there are to be listed, the larger is the picture
		list := headHigh + float32(len(p.Map.Segments))*rowHigh
		high = min(max(b.H-list-80, high), 3*high)
		if !p.small {
			names, rest := b.CutTop(18, 2)
			p.labels(names)
			b = rest
		}
	}
	lane, b := b.CutTop(high, 0)
	p.partition(lane)
	if p.Look.Segment < 0 {
		_, b = b.CutTop(0, 14)
		p.legend(&b)
		p.segments(b)
		return
	}
	gap := float32(22)
	if p.small {
		gap = 12
	}
	_, b = b.CutTop(0, gap)
	strips, b := b.CutTop(high*0.8, 0)
	p.segment(strips, lane)
	_, b = b.CutTop(0, 10)
	if p.Batch == nil {
		p.legend(&b)
		p.batches(b)
		return
	}
	p.batch(b)
}
