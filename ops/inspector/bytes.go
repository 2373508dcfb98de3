package inspector

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"slices"

	"highwater/core/record"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// batch draws the records of the open batch, its bytes, and the names of its fields.
func (p *pic) batch(b draw.Box) {
	n := max(len(p.Batch.Records), 1)
	high := min(headHigh+float32(n)*rowHigh, max(b.H*0.4, headHigh+rowHigh))
	list, b := b.CutTop(high, 12)
	p.records(list)
	if b.H < 60 {
		return
	}
	grid := p.gridOf(b)
	if p.small {
		p.grid(b, grid)
		return
	}
	head, b := b.CutTop(20, 4)
	text := p.say("files.bytes-of", "n", p.Batch.Size(), "at", p.Batch.Position)
	p.TextIn(head, text, p.T.Words(theme.Body).Bold().In(p.T.Mute))
	names := p.named()
	room := b.H - float32((len(names)+2)/3)*nameHigh - 10
	lines := float32((len(p.Batch.Bytes) + grid.cols - 1) / grid.cols)
	cells, b := b.CutTop(min(lines*grid.h, max(room, 3*grid.h)), 10)
	p.grid(cells, grid)
	p.names(b, names)
}

// nameHigh is the height of a field's name under the bytes.
const nameHigh = 24

// grid measures the cells in which the bytes stand.
type grid struct {
	w, h, px float32
	cols     int
}

func (p *pic) gridOf(b draw.Box) grid {
	var g grid
	for _, g = range [...]grid{{w: 38, h: 34, px: theme.Lead}, {w: 32, h: 29, px: theme.Body},
		{w: 27, h: 25, px: theme.Small}, {w: 24, h: 24, px: theme.Tiny}} {
		g.cols = min(max(int(b.W/g.w)/4*4, 4), 32)
		if float32(len(p.Batch.Bytes)/g.cols+1)*g.h <= b.H*0.6 {
			break
		}
	}
	return g
}

// grid draws the bytes: those of the header and of the lit record in the colours of their fields.
func (p *pic) grid(b draw.Box, g grid) {
	rows := int(b.H / g.h)
	all := (len(p.Batch.Bytes) + g.cols - 1) / g.cols
	first := 0
	if at := p.chosen(); at >= 0 && at/g.cols >= rows {
		first = min(at/g.cols-1, max(all-rows, 0))
	}
	from, to := first*g.cols, min((first+rows)*g.cols, len(p.Batch.Bytes))
	lit := p.light()
	w := p.T.Data(g.px).At(draw.Middle)
	for i, f := range p.Batch.Fields {
		if f.To <= from || f.From >= to {
			continue
		}
		style := p.fieldTint(&f, lit).Style(0.8, 4)
		for at := max(f.From, from); at < min(f.To, to); {
			end := min((at/g.cols+1)*g.cols, f.To, to)
			box := draw.B(b.X+float32(at%g.cols)*g.w, b.Y+float32(at/g.cols-first)*g.h,
				float32(end-at)*g.w, g.h).Pad(1, 1)
			if lit.Field == i {
				style = style.Edged(p.T.Ink, 1.8)
			}
			p.At(draw.Boxes, func() { p.Rect(box, style) })
			p.Hit(draw.Hit{Box: box.Pad(-1, -1), Line: fmt.Sprint("field ", i),
				Say: f.Part.String()})
			for ; at < end; at++ {
				cell := draw.B(b.X+float32(at%g.cols)*g.w, box.Y, g.w, box.H)
				p.TextIn(cell, hex.EncodeToString(p.Batch.Bytes[at:at+1]), w)
			}
		}
	}
}

// chosen is the first byte of what is chosen, -1 without it.
func (p *pic) chosen() int {
	for i, f := range p.Batch.Fields {
		of := p.Look.Field < 0 && p.Look.Record >= 0 && f.Record == p.Look.Record
		if i == p.Look.Field || of {
			return f.From
		}
	}
	return -1
}

// fieldTint is the colour of a field: records that are not lit stay quiet.
func (p *pic) fieldTint(f *record.Field, lit Light) theme.Pair {
	quiet := theme.Pair{Fill: p.T.Card, Edge: p.T.Line}
	switch {
	case f.Record >= 0 && f.Record != lit.Record, f.Part == record.PartOther:
		return quiet
	case f.Part == record.PartCompressed:
		return p.T.Flight
	}
	return p.T.Key(int(f.Part) % 8)
}

// named are the fields whose names stand under the bytes: those of the lit record, else of the
// header.
func (p *pic) named() []int {
	fields, lit := p.Batch.Fields, p.light().Record
	if !slices.ContainsFunc(fields, func(f record.Field) bool { return f.Record == lit }) {
		lit = -1 // a record of a compressed batch has no bytes of its own
	}
	var list []int
	for i, f := range fields {
		if f.Record == lit {
			list = append(list, i)
		}
	}
	return list
}

// names lists fields in three columns.
func (p *pic) names(b draw.Box, list []int) {
	const cols, high = 3, nameHigh
	lit := p.light()
	w := b.W / cols
	for n, i := range list {
		at := draw.B(b.X+float32(n%cols)*w, b.Y+float32(n/cols)*high, w-12, high)
		if at.Bottom() > b.Bottom()+1 {
			return
		}
		f := &p.Batch.Fields[i]
		p.Rect(draw.B(at.X, at.Y+6, 12, 12), p.fieldTint(f, lit).Style(1, 3))
		words := p.T.Data(theme.Small)
		if i == lit.Field {
			words = words.Bold()
		}
		p.TextIn(draw.B(at.X+18, at.Y, at.W-18, high), f.Part.String()+" "+p.meaning(f), words)
		p.Hit(draw.Hit{Box: ui.Target(at), Line: fmt.Sprint("field ", i), Say: f.Part.String()})
	}
}

// meaning is the value of a field as a number, a time or a text.
func (p *pic) meaning(f *record.Field) string {
	h := &p.Batch.Header
	raw := p.Batch.Bytes[f.From:f.To]
	switch f.Part {
	case record.PartBaseOffset:
		return i18n.Number(h.BaseOffset)
	case record.PartCRC, record.PartAttributes:
		return "0x" + hex.EncodeToString(raw)
	case record.PartBaseTimestamp:
		return clock(h.BaseTimestamp)
	case record.PartMaxTimestamp:
		return clock(h.MaxTimestamp)
	case record.PartProducerID:
		return fmt.Sprint(h.ProducerID)
	case record.PartBatchLength, record.PartLeaderEpoch, record.PartLastOffsetDelta,
		record.PartBaseSequence, record.PartCount:
		return fmt.Sprint(int32(binary.BigEndian.Uint32(raw)))
	case record.PartProducerEpoch:
		return fmt.Sprint(h.ProducerEpoch)
	case record.PartMagic, record.PartRecordAttributes:
		return fmt.Sprint(int8(raw[0]))
	case record.PartKey, record.PartValue:
		return p.secret(raw, -1)
	case record.PartCompressed, record.PartOther, record.PartHeaders:
		return i18n.Bytes(p.Lang, int64(len(raw)))
	}
	return fmt.Sprint(record.Varint(raw))
}
