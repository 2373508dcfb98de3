package svg

import (
	"strconv"

	"highwater/viz/draw"
	"highwater/viz/font"
)

type glyph struct {
	face font.Face
	char rune
}

// defineGlyphs writes the outline of each character in use, once.
func (p *printer) defineGlyphs() {
	p.glyphs = map[glyph]string{}
	p.say("<defs>\n")
	for i := range p.f.Ops {
		o := &p.f.Ops[i]
		for _, char := range o.Text {
			g := glyph{o.Face, char}
			if _, done := p.glyphs[g]; done {
				continue
			}
			p.glyphs[g] = ""
			if path, _ := font.Outline(o.Face, char); path != "" {
				p.glyphs[g] = "g" + strconv.Itoa(len(p.glyphs))
				p.say(`<path id="`, p.glyphs[g], `" d="`, path, "\"/>\n")
			}
		}
	}
	p.say("</defs>\n")
}

// outlines paints a text from the defined glyphs.
func (p *printer) outlines(o *draw.Op) {
	_, em := font.Outline(o.Face, ' ')
	p.say(`<g transform="translate(`, num(o.X), " ", num(o.Y), ")scale(",
		strconv.FormatFloat(float64(o.Px/em), 'f', 6, 32), `)"`)
	p.colour("fill", o.Fill)
	p.say(">")
	for x, char := range font.Letters(o.Face, em, o.Text) {
		if id := p.glyphs[glyph{o.Face, char}]; id != "" {
			p.say(`<use href="#`, id, `"`)
			p.attr("x", x)
			p.say("/>")
		}
	}
	p.say("</g>\n")
}
