package svg

import (
	"bytes"
	"fmt"
	"io"
	"strconv"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/paint/vector"
)

// Options say what is written beside the picture.
type Options struct {
	Lang string // language of the texts: ru, en
	Bare bool   // leave out the styles: the document around it has them
	// Glyphs paints text from the outlines of the characters in use, so that the file needs no
	// font. The text itself stays in the file, unpainted, for search and selection.
	Glyphs bool
}

// Write writes the frame.
func Write(w io.Writer, f *draw.Frame, o Options) error {
	p := &printer{f: f}
	if buffer, ok := w.(*bytes.Buffer); ok {
		p.out = buffer.AvailableBuffer() // a reused buffer saves an allocation per frame
	}
	p.head(o)
	for i := range f.Ops {
		p.clip(f.Ops[i].Clip)
		p.op(&f.Ops[i])
	}
	p.clip(0)
	p.say("</svg>\n")
	_, err := w.Write(p.out)
	return err
}

// String returns the frame as SVG.
func String(f *draw.Frame) string {
	var b strings.Builder
	if err := Write(&b, f, Options{}); err != nil {
		return "" // cannot happen: a strings.Builder takes everything
	}
	return b.String()
}

type printer struct {
	out  []byte
	f    *draw.Frame
	open uint16 // the clip that what is written now is in

	shapes []vector.Shape
	glyphs map[glyph]string // their ids, empty for blanks; nil unless text is outlined
}

func (p *printer) say(s ...string) {
	for _, t := range s {
		p.out = append(p.out, t...)
	}
}

// num writes a number rounded to a tenth.
func num(v float32) string { return string(vector.Round(v).Append(nil)) }

func (p *printer) attr(name string, v float32) { p.length(name, vector.Round(v)) }

func (p *printer) length(name string, v vector.Tenths) {
	p.say(" ", name, `="`)
	p.out = append(v.Append(p.out), '"')
}

func (p *printer) head(o Options) {
	f := p.f
	size := num(f.W) + " " + num(f.H)
	p.say(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 `, size, `"`)
	p.attr("width", f.W)
	p.attr("height", f.H)
	if o.Lang != "" {
		p.say(` xml:lang="`, escape(o.Lang), `"`)
	}
	p.say(` xml:space="preserve" role="img"`)
	if f.Title != "" {
		p.say(` aria-labelledby="title"`)
	}
	p.say(">\n")
	if f.Title != "" {
		p.say(`<title id="title">`, escape(f.Title), "</title>\n")
	}
	if f.Say != "" {
		p.say("<desc>", escape(f.Say), "</desc>\n")
	}
	if !o.Bare {
		p.style()
	}
	if o.Glyphs {
		p.defineGlyphs()
	}
	if p.clips(); f.Transparent {
		return
	}
	p.say("<rect")
	p.attr("width", f.W)
	p.attr("height", f.H)
	p.colour("fill", f.Ground)
	p.say("/>\n")
}

// style gives the four faces short names.
func (p *printer) style() {
	used := map[font.Face]bool{}
	for i := range p.f.Ops {
		if p.f.Ops[i].Kind == draw.KindText {
			used[p.f.Ops[i].Face] = true
		}
	}
	if len(used) == 0 {
		return
	}
	p.say("<style>\n")
	p.say("text{font-kerning:none;font-variant-ligatures:none;" +
		"font-feature-settings:\"tnum\",\"calt\" 0}\n")
	for face := font.Sans; face <= font.MonoBold; face++ {
		if used[face] {
			rest := "sans-serif"
			if face.IsMono() {
				rest = "monospace"
			}
			p.say(fmt.Sprintf(".%s{font-family:'%s',%s;font-weight:%d}\n", vector.Class(face),
				face.Family(), rest, face.Weight()))
		}
	}
	p.say("</style>\n")
}

// clips defines the clips in use.
func (p *printer) clips() {
	done := map[uint16]bool{0: true}
	for i := range p.f.Ops {
		c := p.f.Ops[i].Clip
		if done[c] {
			continue
		}
		done[c] = true
		b := p.f.Boxes[c]
		p.say(`<clipPath id="c`, strconv.Itoa(int(c)), `"><rect`)
		p.box(vector.Box(vector.Clip, b))
		p.say("/></clipPath>\n")
	}
}

func (p *printer) clip(c uint16) {
	if c == p.open {
		return
	}
	if p.open != 0 {
		p.say("</g>\n")
	}
	if c != 0 {
		p.say(`<g clip-path="url(#c`, strconv.Itoa(int(c)), ")\">\n")
	}
	p.open = c
}

func (p *printer) box(s vector.Shape) {
	p.length("x", s.X)
	p.length("y", s.Y)
	p.length("width", s.W)
	p.length("height", s.H)
}

func (p *printer) colour(name string, c draw.RGBA) {
	if c.A == 0 {
		p.say(" ", name, `="none"`)
		return
	}
	p.say(" ", name, `="#`)
	const digits = "0123456789ABCDEF"
	for _, channel := range [...]uint8{c.R, c.G, c.B} {
		p.out = append(p.out, digits[channel>>4], digits[channel&15])
	}
	p.say(`"`)
	if a := c.A; a < 255 {
		p.say(" ", name, `-opacity="`, vector.Opacity(a), `"`)
	}
}

func (p *printer) op(o *draw.Op) {
	outlined := p.glyphs != nil && o.Kind == draw.KindText
	p.shapes = vector.AppendOp(p.shapes[:0], p.f, o)
	if outlined {
		p.outlines(o)
		p.shapes[0].Fill = draw.RGBA{}
	}
	for _, s := range p.shapes {
		p.shape(s)
	}
}

func (p *printer) shape(s vector.Shape) {
	p.say("<", string(s.Kind))
	switch s.Kind {
	case vector.Text:
		p.say(` class="`, s.Face, `"`)
		p.length("x", s.X)
		p.length("y", s.Y)
		p.length("font-size", s.Size)
		p.length("textLength", s.Length)
		p.colour("fill", s.Fill)
		p.say(">", escape(s.Text), "</text>\n")
		return
	case vector.Path:
		p.say(` d="`, s.Outline, `"`)
	default:
		p.box(s)
	}
	if s.Radius > 0 {
		p.length("rx", s.Radius)
	}
	p.colour("fill", s.Fill)
	p.stroke(s)
	p.say("/>\n")
}

func (p *printer) stroke(s vector.Shape) {
	if s.Stroke.A == 0 {
		return
	}
	p.colour("stroke", s.Stroke)
	p.length("stroke-width", s.StrokeWidth)
	if s.Kind == vector.Path {
		p.say(` stroke-linejoin="round"`)
	}
	if s.Dashes != "" {
		p.say(` stroke-dasharray="`, s.Dashes, `"`)
	}
}

var escaper = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;")

// escape makes text safe for XML: signs are named, control characters become �.
func escape(s string) string {
	s = strings.Map(func(r rune) rune {
		if r < 0x20 && r != '\t' && r != '\n' || r == 0x7F || r == 0xFFFE || r == 0xFFFF {
			return '\uFFFD'
		}
		return r
	}, s)
	return escaper.Replace(s)
}
