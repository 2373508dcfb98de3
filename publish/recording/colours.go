package recording

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"highwater/viz/draw"
	"highwater/viz/paint/vector"
	"highwater/viz/theme"
)

// Page is the colours around a figure, as rrggbb.
type Page struct {
	Ground string `json:"ground"`
	Text   string `json:"text"`
}

// Colour is one colour of a picture, in the light and in the dark theme.
type Colour struct {
	Themes [2]Mix `json:"themes"`
	// Accent says that the page's accent colour, if it has one, replaces this one.
	Accent bool `json:"accent,omitempty"`
}

// Mix is a colour on a theme's usual page, and how far it follows the page's own colours.
type Mix struct {
	Usual  string  `json:"usual"`
	Ground float64 `json:"ground,omitempty"`
	Text   float64 `json:"text,omitempty"`
}

// look is a theme on a page.
type look struct {
	theme string
	page  theme.Page
}

// A screen mixes colours channel by channel. So a page whose ground differs only in red, and whose
// text only in green, shows how much of each is in a colour.
const shift = 64

var (
	usualLooks   = [2]look{usualLook("light"), usualLook("dark")}
	shiftedLooks = [2]look{usualLooks[0].shifted(), usualLooks[1].shifted()}
	accentLook   = look{"light", theme.Page{Accent: draw.Hex(0x010280)}}
	// The frames are drawn in this look, in which the ground, cards and white all differ.
	recordedLook = shiftedLooks[0]
)

func usualLook(name string) look {
	t, _ := theme.Named(name)
	t = t.OnPage(theme.Page{})
	return look{name, theme.Page{Ground: t.Paper, Text: t.Ink}}
}

func (l look) shifted() look {
	l.page.Ground.R ^= shift
	l.page.Text.G ^= shift
	return l
}

func usualPages() (pages [2]Page) {
	for i, l := range usualLooks {
		pages[i] = Page{Ground: vector.Hex(l.page.Ground), Text: vector.Hex(l.page.Text)}
	}
	return pages
}

func (r *recorder) setLook(l look) error {
	command := "colours"
	for name, c := range map[string]draw.RGBA{
		"ground": l.page.Ground, "text": l.page.Text, "accent": l.page.Accent} {
		if c.A > 0 {
			command += fmt.Sprintf(" %s=#%s", name, vector.Hex(c))
		}
	}
	return errors.Join(r.session.Do("theme "+l.theme), r.session.Do(command))
}

// coloursOf lists the fill and the edge of each operation.
func coloursOf(f *draw.Frame) []draw.RGBA {
	colours := make([]draw.RGBA, 0, 2*len(f.Ops))
	for i := range f.Ops {
		colours = append(colours, f.Ops[i].Fill, f.Ops[i].Edge)
	}
	return colours
}

// learnColours draws the current frame in the other looks, if it has a colour that is new.
func (r *recorder) learnColours(recorded []draw.RGBA) error {
	isNew := func(c draw.RGBA) bool {
		if c.A == 0 {
			return false
		}
		_, known := r.Colours[opaque(c)]
		return !known
	}
	if !slices.ContainsFunc(recorded, isNew) {
		return nil
	}
	seen := map[look][]draw.RGBA{recordedLook: recorded}
	for _, l := range []look{usualLooks[0], usualLooks[1], shiftedLooks[1], accentLook} {
		if err := r.setLook(l); err != nil {
			return err
		}
		seen[l] = coloursOf(r.frame())
		if len(seen[l]) != len(recorded) {
			return errors.New("its shapes depend on the theme")
		}
	}
	for i, c := range recorded {
		if !isNew(c) {
			continue
		}
		colour := Colour{Accent: opaque(seen[accentLook][i]) == accentLook.page.Accent}
		for t, usual := range usualLooks {
			shifted := shiftedLooks[t]
			was, now := seen[usual][i], seen[shifted][i]
			colour.Themes[t] = Mix{Usual: vector.Hex(opaque(was)),
				Ground: share(was.R, now.R, usual.page.Ground.R, shifted.page.Ground.R),
				Text:   share(was.G, now.G, usual.page.Text.G, shifted.page.Text.G)}
		}
		r.Colours[opaque(c)] = colour
	}
	return r.setLook(recordedLook)
}

// share is how far a channel has followed a change of the page's, to a hundredth.
func share(was, now, pageWas, pageNow uint8) float64 {
	ratio := (float64(now) - float64(was)) / (float64(pageNow) - float64(pageWas))
	return math.Abs(math.Round(ratio*100) / 100)
}

func opaque(c draw.RGBA) draw.RGBA {
	c.A = math.MaxUint8
	return c
}
