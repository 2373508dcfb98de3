package picture

import (
	"math"
	"slices"
	"strings"

	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
)

// Illustration turns the frames of a bare figure into a picture that nobody operates, such as the
// still under a paragraph. All its frames have one size, so a motion can be laid over the still.
type Illustration struct {
	Width, Height float32
	// Premise is the note at the picture's top, if it has one. OmitsPremise leaves its room empty.
	Premise      string
	OmitsPremise bool
	// wholeHeight is that of the figure with its controls, for which the frames are laid out.
	wholeHeight float32
	// top is the empty room that is cut off above the picture.
	top float32
	// keepsControl is set for a control that is dragged, whose axis is a part of the story.
	keepsControl bool
}

// The ring around a term, which has the colour of web/embed/figure.css, and the room above and
// under all marks, in points.
const termRingWidth, termRingRadius, margin = 2.5, 9, 5

var termColour = draw.Hex(0xe8930c)

// Illustrate measures the session's present moment.
func Illustrate(s *app.Session, width float32) Illustration {
	i := Illustration{Width: width, wholeHeight: roundUp(s.FigureHeight(width))}
	f := s.Frame(width, i.wholeHeight)
	report := s.FigureReport()
	if control := report.Control; control != nil && control.Handle != nil {
		i.keepsControl = control.Handle.Form == ""
	}
	if at := slices.IndexFunc(f.Groups, func(g draw.Group) bool { return g.IsPremise }); at >= 0 {
		i.Premise = f.Groups[at].Say
	}
	var ink draw.Box
	for _, op := range i.shownOps(f) {
		if op.Fill.A > 0 || op.Edge.A > 0 {
			ink = ink.Join(op.Box().Meet(f.Boxes[op.Clip]))
		}
	}
	i.top = max(roundUp(ink.Y-margin), 0)
	i.Height = min(roundUp(max(ink.Bottom()+margin, report.ControlsFrom)), i.wholeHeight) - i.top
	return i
}

// FromTop keeps the room above the picture, so that the figure can take its place without a shift.
func (i Illustration) FromTop() Illustration {
	i.Height, i.top = i.Height+i.top, 0
	return i
}

func roundUp(length float32) float32 { return float32(math.Ceil(float64(length))) }

// Frame draws the session's present moment, with a ring around each part that has one of the names.
func (i Illustration) Frame(s *app.Session, names ...string) *draw.Frame {
	whole := *s.Frame(i.Width, i.wholeHeight)
	whole.Ops = i.shownOps(&whole)
	ring(&whole, names)
	f := stack(blank(i.Width, -i.top), &whole)
	f.H, f.Boxes[0].H = i.Height, i.Height
	f.Title, f.Say, f.Transparent = whole.Title, whole.Say, whole.Transparent
	return f
}

func ring(f *draw.Frame, names []string) {
	if len(names) == 0 {
		return
	}
	isWanted := func(name string) bool { return slices.Contains(names, name) }
	pen, picture := draw.On(f), slices.Clip(f.Ops)
	for _, part := range vector.AppendNames(nil, f) {
		if slices.ContainsFunc(strings.Fields(part.Names), isWanted) {
			box := draw.B(part.X.Points(), part.Y.Points(), part.W.Points(), part.H.Points())
			edge := draw.Edge(termColour, termRingWidth).Round(termRingRadius)
			badges := badgesAcross(box, picture)
			pen.Rect(underLabels(box, picture, badges), edge)
			f.Ops = append(f.Ops, badges...)
		}
	}
}

// badgesAcross returns what draws the badges on a ring's edge, such as a record's timer. They are
// drawn again, so that the ring passes behind them.
func badgesAcross(ring draw.Box, picture []draw.Op) (ops []draw.Op) {
	const badgeHighest = 24
	for i, plate := range picture {
		b := plate.Box()
		isPlate := plate.Kind == draw.KindRect && plate.Fill.A == math.MaxUint8 &&
			b.H <= badgeHighest
		isAcross := !b.Meet(ring).Empty() && !ring.Holds(b, termRingWidth) &&
			!b.Holds(ring, termRingWidth)
		if !isPlate || !isAcross {
			continue
		}
		badge := slices.DeleteFunc(slices.Clone(picture[i:]),
			func(op draw.Op) bool { return !b.Holds(op.Box(), 1) })
		if slices.ContainsFunc(badge, func(op draw.Op) bool { return op.Kind == draw.KindText }) {
			ops = append(ops, badge...)
		}
	}
	return ops
}

// underLabels lowers the top of a ring that would strike through a bare label on that edge.
func underLabels(ring draw.Box, picture, badges []draw.Op) draw.Box {
	for _, op := range picture {
		label := op.Box()
		isOnEdge := label.Mid().Y < ring.Y && !label.Meet(ring.Inset(-termRingWidth/2)).Empty()
		if op.Kind == draw.KindText && isOnEdge && !slices.Contains(badges, op) {
			_, ring = ring.CutTop(label.Bottom()+termRingWidth/2-ring.Y, 0)
		}
	}
	return ring
}

func (i Illustration) shownOps(f *draw.Frame) []draw.Op {
	return slices.DeleteFunc(slices.Clone(f.Ops), func(op draw.Op) bool {
		for g := op.Group; g > 0; g = f.Groups[g].Parent {
			if i.isOperated(&f.Groups[g]) || i.OmitsPremise && f.Groups[g].IsPremise {
				return true
			}
		}
		return false
	})
}

func (i Illustration) isOperated(g *draw.Group) bool {
	return g.Invites || g.IsMove || g.Role == draw.RoleHandle ||
		g.Role == draw.RoleControl && !i.keepsControl
}
