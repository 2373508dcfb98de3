package zoom

import (
	"encoding/hex"
	"fmt"
	"strconv"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/viz/draw"
	"highwater/viz/parts/nodeview"
	"highwater/viz/stage/layers"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Bytes draws a batch as it is stored in its segment file, field by field.
type Bytes struct {
	Batch    *record.Batch // nil if the log is empty
	File     string
	Position int32
}

// BytesAt finds the first batch that ends at or after an offset, or else the last batch.
func BytesAt(l *log.Log, offset int64) (found Bytes) {
	for i := 0; l != nil && i < len(l.Segments); i++ {
		segment := &l.Segments[i]
		if n := min(view.BatchAt(segment, offset), len(segment.Batches)-1); n >= 0 {
			found = Bytes{&segment.Batches[n], log.FilePrefix(segment.BaseOffset) + ".log",
				segment.Positions[n]}
			if found.Batch.LastOffset() >= offset {
				break
			}
		}
	}
	return found
}

// Field is a part of a batch: its name in Kafka's documentation, its first bytes and its value.
type Field struct {
	Name, Hex, Value string
	record           int // -1 in the header
}

// Fields takes the header and the first records of the batch apart.
func (b Bytes) Fields() (fields []Field) {
	const recordsMax, bytesMax = 8, 12
	if b.Batch == nil {
		return nil
	}
	for _, f := range b.Batch.Anatomy(recordsMax) {
		raw, digits := b.Batch.Bytes[f.From:f.To], ""
		for i := range min(len(raw), bytesMax) {
			digits += " " + hex.EncodeToString(raw[i:i+1])
		}
		if len(raw) > bytesMax {
			digits += "…"
		}
		if len(raw) > 0 {
			fields = append(fields,
				Field{f.Part.String(), digits[1:], decode(f.Part, raw), f.Record})
		}
	}
	return fields
}

func decode(part record.Part, raw []byte) string {
	const textMax = 20
	switch {
	case part == record.PartCRC || part == record.PartAttributes:
		return "0x" + hex.EncodeToString(raw)
	case part <= record.PartCount: // big-endian and signed
		n := int64(int8(raw[0]))
		for _, c := range raw[1:] {
			n = n<<8 | int64(c)
		}
		return fmt.Sprint(n)
	case (part == record.PartKey || part == record.PartValue) && len(raw) <= textMax:
		return strconv.Quote(string(raw))
	case part == record.PartKey || part == record.PartValue || part == record.PartCompressed ||
		part >= record.PartHeaders:
		return fmt.Sprint(len(raw)) + " B"
	}
	return fmt.Sprint(record.Varint(raw))
}

// Draw implements view.Screen.
func (b Bytes) Draw(k ui.Kit, in *view.Input, area draw.Box, _ view.Form) {
	s := &sheet{Kit: k}
	title, area := area.Pad(layers.Margin(area), 0).CutTop(min(area.H/12, 30), 4)
	if b.Batch == nil {
		s.label(area, s.muted(theme.Lead).At(draw.Middle), in.Say("cluster.no-batch"))
		return
	}
	name := in.Say("cluster.batch", "offset", b.Batch.BaseOffset, "size", len(b.Batch.Bytes))
	s.label(title, s.T.Words(theme.Lead).Bold(),
		name+" · "+in.Say("cluster.batch-place", "file", b.File, "n", int(b.Position)), name)
	fields, px := b.Fields(), float32(theme.Title)
	for px > theme.Tiny && len(s.placeFields(area, fields, px)) < len(fields) {
		px--
	}
	boxes := s.placeFields(area, fields, px)
	for i, box := range boxes {
		s.field(box, fields[i], px)
	}
	if hidden := len(fields) - len(boxes); hidden > 0 {
		note, _ := area.CutBottom(14, 0)
		s.label(note, s.muted(theme.Tiny), in.Say("cluster.more-fields", "n", hidden))
	}
}

func noteSize(px float32) float32 { return max(px-6, theme.Tiny) }

// placeFields lays out as many fields as fit. Each record starts a new line.
func (s *sheet) placeFields(area draw.Box, fields []Field, px float32) (boxes []draw.Box) {
	height, gap, note := px*4, px-8, s.T.Data(noteSize(px))
	x, y := area.X, area.Y
	for i, f := range fields {
		width := max(s.T.Data(px).Width(f.Hex), note.Width(f.Name), note.Width(f.Value)) + 2*gap + 2
		if i > 0 && (x+width > area.Right() || f.record != fields[i-1].record) {
			x, y = area.X, y+height+gap
		}
		if y+height > area.Bottom()-14 {
			break
		}
		boxes = append(boxes, draw.B(x, y, min(width, area.W), height))
		x += width + gap
	}
	return boxes
}

func (s *sheet) field(b draw.Box, f Field, px float32) {
	tint := s.T.Flight
	if f.record >= 0 {
		tint = s.T.State
	}
	name, rest := b.CutTop(b.H*0.3, 0)
	value, digits := rest.CutBottom(b.H*0.3, 0)
	s.At(draw.Boxes, func() { s.Rect(digits, tint.Style(1, 5)) })
	s.label(name, s.muted(noteSize(px)).At(draw.Middle), f.Name)
	s.label(digits, s.T.Data(px).At(draw.Middle), f.Hex)
	s.label(value, s.T.Data(noteSize(px)).Bold().At(draw.Middle), f.Value)
}

// sheet writes the fields.
type sheet struct{ ui.Kit }

func (s *sheet) label(b draw.Box, w draw.Words, texts ...string) {
	nodeview.Text{Forms: texts, Words: w}.Write(s.Kit, b)
}

func (s *sheet) muted(px float32) draw.Words { return s.T.Words(px).In(s.T.Mute) }
