package art

import (
	"encoding/xml"
	"fmt"
	"regexp"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// The size of every symbol's view box.
const width, height = 220, 130

// Picture is one symbol. Every element of it has a class that Draw knows.
type Picture struct{ shapes []shape }

// shape is an SVG element with the attributes that the symbols use. It ignores a transform.
type shape struct {
	XMLName  xml.Name
	ID       string  `xml:"id,attr"`
	Class    string  `xml:"class,attr"`
	X        float32 `xml:"x,attr"`
	Y        float32 `xml:"y,attr"`
	Width    float32 `xml:"width,attr"`
	Height   float32 `xml:"height,attr"`
	Corner   float32 `xml:"rx,attr"`
	CentreX  float32 `xml:"cx,attr"`
	CentreY  float32 `xml:"cy,attr"`
	Radius   float32 `xml:"r,attr"`
	Path     string  `xml:"d,attr"`
	Children []shape `xml:",any"`
	outlines []outline
}

var symbolMarkup = regexp.MustCompile(`(?s)<symbol id="art-.*?</symbol>`)

// Read returns the pictures in a page's markup, by their chapters.
func Read(markup []byte) (map[string]*Picture, error) {
	pictures := map[string]*Picture{}
	for _, text := range symbolMarkup.FindAll(markup, -1) {
		var symbol shape
		if err := xml.Unmarshal(text, &symbol); err != nil {
			return nil, err
		}
		picture := &Picture{}
		if err := picture.add(symbol.Children); err != nil {
			return nil, fmt.Errorf("%s: %w", symbol.ID, err)
		}
		pictures[strings.TrimPrefix(symbol.ID, "art-")] = picture
	}
	return pictures, nil
}

func (p *Picture) add(shapes []shape) error {
	for _, s := range shapes {
		var err error
		s.outlines, err = flatten(s.Path)
		if err != nil {
			return err
		}
		if _, isKnown := styles(new(theme.Theme))[s.Class]; !isKnown {
			return fmt.Errorf("the window has no colours for the class %q", s.Class)
		}
		p.shapes = append(p.shapes, s)
		if err := p.add(s.Children); err != nil {
			return err
		}
	}
	return nil
}

// styles follow web/css/art.css.
func styles(t *theme.Theme) map[string]draw.Style {
	const stroke, lineStroke, dash = 1.6, 2, 4
	ground := func(c draw.RGBA, share float32) draw.Style { return draw.Fill(t.Card.Mix(c, share)) }
	return map[string]draw.Style{
		"":       draw.Fill(t.Ink),
		"pale":   draw.Fill(t.Card),
		"card":   draw.Fill(t.Card).Edged(t.Wood, stroke),
		"solid":  draw.Fill(t.Wood).Edged(t.Wood, stroke),
		"line":   draw.Edge(t.Ink, lineStroke),
		"dashed": draw.Edge(t.Wood, stroke).Dashed(dash, dash),
		"k0":     t.Key(0).Style(stroke, 0),
		"k1":     t.Key(1).Style(stroke, 0),
		"k2":     t.Key(2).Style(stroke, 0),

		"ground-amber":  ground(t.Key(2).Fill, 0.55),
		"ground-sand":   ground(t.Line, 0.55),
		"ground-blue":   ground(t.Key(0).Fill, 0.55),
		"ground-green":  ground(t.Flight.Fill, 0.7),
		"ground-night":  draw.Fill(draw.Hex(0x17130d)),
		"ground-violet": draw.Fill(t.State.Fill),
	}
}

// Draw fills a box with the ground, and fits the rest into its middle. The letters are left out,
// because on a card they would be too small to read.
func (p *Picture) Draw(k ui.Kit, b draw.Box, corner float32) {
	zoom, classes := min(b.W/width, b.H/height), styles(k.T)
	origin := draw.P(b.Mid().X-width*zoom/2, b.Mid().Y-height*zoom/2)
	place := func(x, y float32) draw.Pt { return draw.P(origin.X+x*zoom, origin.Y+y*zoom) }
	for _, s := range p.shapes {
		style, at := classes[s.Class].MayCross(), place(s.X, s.Y)
		switch kind := s.XMLName.Local; {
		case strings.HasPrefix(s.Class, "ground-"):
			k.Rect(b, style.Round(corner))
		case kind == "rect":
			k.Rect(draw.B(at.X, at.Y, s.Width*zoom, s.Height*zoom), style.Round(s.Corner*zoom))
		case kind == "circle":
			k.Circle(place(s.CentreX, s.CentreY), s.Radius*zoom, style)
		}
		for _, o := range s.outlines {
			o.draw(k, style, place)
		}
	}
}
