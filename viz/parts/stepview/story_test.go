package stepview

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/tests/support/golden"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

var _ = flag.Bool("rewrite", false, "write the results of the stories to testdata")

// story is a rule, and the drawing that shows it.
type story struct {
	rule  string
	paint func(k ui.Kit)
	// kinds, if there are any, are the first words of the groups that are listed.
	kinds string
}

// tell compares the shapes of some stories with a file in testdata.
func tell(t *testing.T, file string, stories []story) {
	var all []string
	for _, s := range stories {
		k := newKit()
		s.paint(k)
		all = append(all, "# "+s.rule+"\n"+sketch(k.Frame, s.kinds))
		k.Done()
		for _, fault := range draw.Check(k.Frame) {
			assert.NotContains(t, []draw.FaultKind{draw.Broken, draw.Small, draw.Overlap},
				fault.Kind, "%s %v", s.rule, fault)
		}
	}
	golden.File(t, "testdata/"+file+".txt", strings.Join(all, "\n"))
}

// sketch lists a frame's shapes under their groups, and then what can be pressed.
func sketch(f *draw.Frame, kinds string) string {
	isWanted := func(id string) bool {
		kind, _, _ := strings.Cut(strings.TrimPrefix(id, "steps "), " ")
		return kinds == "" || slices.Contains(strings.Fields(kinds), kind)
	}
	var out strings.Builder
	for i, g := range f.Groups {
		if i > 0 && !strings.HasPrefix(g.ID, "steps ") || !isWanted(g.ID) {
			continue
		}
		var shapes []string
		for _, op := range f.Ops {
			if int(op.Group) == i {
				shapes = append(shapes, shapeText(f, &op))
			}
		}
		if i > 0 {
			fmt.Fprintf(&out, "%s at %v\n", strings.TrimSpace(g.ID[len("steps "):]), g.Box)
		}
		for _, shape := range shapes {
			fmt.Fprintln(&out, " ", shape)
		}
	}
	for _, h := range f.Hits {
		if isWanted("press") {
			fmt.Fprintf(&out, "press %q at %v\n", h.Line, h.Box)
		}
	}
	return out.String()
}

func pointText(p draw.Pt) string {
	text, _, _ := strings.Cut(draw.B(p.X, p.Y, 0, 0).String(), " ")
	return text
}

func shapeText(f *draw.Frame, op *draw.Op) string {
	words := []string{op.Kind.String()}
	switch op.Kind {
	case draw.KindText:
		words = []string{fmt.Sprintf("%q %vpx at %s in %v", op.Text, op.Px,
			pointText(draw.P(op.X, op.Y)), f.Boxes[op.In])}
		if op.Face == theme.Light().Words(op.Px).Bold().Face {
			words = append(words, "bold")
		}
	case draw.KindRect:
		words = append(words, op.Box().String())
	case draw.KindPoly:
		words = []string{"arrowhead", op.Box().String()}
	default:
		for _, p := range f.Points(op) {
			words = append(words, pointText(p))
		}
	}
	if op.Dash > 0 {
		words = append(words, "dashed")
	}
	return strings.Join(slices.Concat(words, colourName(op.Fill), colourName(op.Edge)), " ")
}

// colourName is empty for no colour, and for those of plain text and cards.
func colourName(c draw.RGBA) (name []string) {
	look, opaque := theme.Light(), c
	opaque.A = 255
	names := map[draw.RGBA]string{look.Flight.Edge: "flight", look.Flight.Fill: "light",
		look.Gone.Edge: "gone", look.Mute: "mute", look.Key(1).Edge: "record", look.Paper: "paper"}
	if c.A > 0 && names[opaque] != "" {
		name = append(name, names[opaque])
	}
	if 0 < c.A && c.A < 255 {
		name = append(name, fmt.Sprint(int(c.A)*100/255, "%"))
	}
	return name
}

// textsOf lists a frame's texts with their sizes.
func textsOf(f *draw.Frame) string {
	var texts []string
	for _, op := range f.Ops {
		if op.Kind == draw.KindText {
			texts = append(texts, fmt.Sprint(op.Text, " ", op.Px))
		}
	}
	return strings.Join(texts, ", ")
}

func painted(paint func(k ui.Kit)) *draw.Frame {
	k := newKit()
	paint(k)
	return k.Frame
}

// kindsOf lists the first words of the names of a frame's groups, each once.
func kindsOf(f *draw.Frame) string {
	var kinds []string
	for _, g := range f.Groups[1:] {
		kind, _, _ := strings.Cut(strings.TrimPrefix(g.ID, "steps "), " ")
		if !slices.Contains(kinds, kind) {
			kinds = append(kinds, kind)
		}
	}
	return strings.Join(kinds, " ")
}

// pictureOn is a screen that only marks its box.
func pictureOn(k ui.Kit) func(draw.Box) {
	return func(b draw.Box) {
		k.Group(draw.Group{ID: "steps picture", Box: b}, func() {})
		k.Hit(draw.Hit{Box: b, Line: "the screen's own"})
	}
}

func bodyWidth(text string) float32 {
	return font.Measure(theme.Light().Words(theme.Body).Face, theme.Body, text)
}

// linesOf is a text of some short lines.
func linesOf(count int) string { return strings.TrimSpace(strings.Repeat("line\n", count)) }

func button(name string) ui.Say { return ui.Say{Name: name, Line: name} }
