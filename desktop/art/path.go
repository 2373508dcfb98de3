package art

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"

	"highwater/viz/draw"
	"highwater/viz/ui"
)

// outline is a part of a path between two moves, with its curves cut into straight lines.
type outline struct {
	points   []draw.Pt
	isClosed bool
}

func (o outline) draw(k ui.Kit, style draw.Style, place func(x, y float32) draw.Pt) {
	var points []draw.Pt
	for _, p := range o.points {
		points = append(points, place(p.X, p.Y))
	}
	if o.isClosed {
		k.Poly(style, points...)
		return
	}
	if style.Fill.A > 0 {
		k.Poly(draw.Fill(style.Fill).MayCross(), points...)
	}
	style.Fill = draw.RGBA{}
	k.Line(style, points...)
}

// piecesPerCurve is enough for curves as small as these.
const piecesPerCurve = 12

var (
	pathCommand = regexp.MustCompile(`[A-Za-z][^A-Za-z]*`)
	pathNumber  = regexp.MustCompile(`-?[0-9]*\.?[0-9]+`)
	// argumentCounts has the commands that flatten knows.
	argumentCounts = map[string]int{"m": 2, "l": 2, "h": 1, "v": 1, "q": 4, "t": 2, "a": 7}
)

// tracer follows a path. control is that of the last curve, which the command t mirrors.
type tracer struct {
	outlines    []outline
	at, control draw.Pt
}

// flatten reads the attribute d of a path.
func flatten(path string) ([]outline, error) {
	var t tracer
	for _, command := range pathCommand.FindAllString(path, -1) {
		letter := strings.ToLower(command[:1])
		isRelative, count := letter == command[:1], argumentCounts[letter]
		var numbers []float32
		for _, text := range pathNumber.FindAllString(command, -1) {
			number, _ := strconv.ParseFloat(text, 32) // the pattern has checked it
			numbers = append(numbers, float32(number))
		}
		hasBegun := letter == "m" || len(t.outlines) > 0
		if letter == "z" && hasBegun {
			last := &t.outlines[len(t.outlines)-1]
			last.isClosed, t.at = true, last.points[0]
			continue
		}
		if !hasBegun || count == 0 || len(numbers)%count != 0 {
			return nil, fmt.Errorf("the window cannot draw %q of a path", command)
		}
		for ; len(numbers) > 0; numbers = numbers[count:] {
			t.follow(letter, isRelative, numbers)
			if letter == "m" { // further pairs are lines
				letter = "l"
			}
		}
	}
	return t.outlines, nil
}

func (t *tracer) follow(letter string, isRelative bool, n []float32) {
	var origin draw.Pt
	if isRelative {
		origin = t.at
	}
	point := func(i int) draw.Pt { return draw.P(origin.X+n[i], origin.Y+n[i+1]) }
	switch letter {
	case "m":
		t.outlines = append(t.outlines, outline{})
		t.lineTo(point(0))
	case "l":
		t.lineTo(point(0))
	case "h":
		t.lineTo(draw.P(origin.X+n[0], t.at.Y))
	case "v":
		t.lineTo(draw.P(t.at.X, origin.Y+n[0]))
	case "q":
		t.curveTo(point(0), point(2))
	case "t":
		t.curveTo(draw.P(2*t.at.X-t.control.X, 2*t.at.Y-t.control.Y), point(0))
	case "a":
		const radius, sweep, end = 0, 4, 5
		t.arcTo(float64(n[radius]), n[sweep] != 0, point(end))
	}
}

func (t *tracer) lineTo(p draw.Pt) {
	last := &t.outlines[len(t.outlines)-1]
	last.points, t.at, t.control = append(last.points, p), p, p
}

func (t *tracer) curveTo(control, end draw.Pt) {
	from := t.at
	for i := range piecesPerCurve {
		share := float32(i+1) / piecesPerCurve
		along := func(from, control, end float32) float32 {
			return draw.Lerp(draw.Lerp(from, control, share), draw.Lerp(control, end, share), share)
		}
		t.lineTo(draw.P(along(from.X, control.X, end.X), along(from.Y, control.Y, end.Y)))
	}
	t.control = control
}

// arcTo takes the shorter way along a circle.
func (t *tracer) arcTo(radius float64, isClockwise bool, end draw.Pt) {
	dx, dy := float64(end.X-t.at.X), float64(end.Y-t.at.Y)
	angle := 2 * math.Asin(min(math.Hypot(dx, dy)/2/radius, 1))
	piece := 2 * radius * math.Sin(angle/piecesPerCurve/2)
	if !isClockwise {
		angle = -angle
	}
	for i := range piecesPerCurve - 1 {
		heading := math.Atan2(dy, dx) + angle*((float64(i)+0.5)/piecesPerCurve-0.5)
		t.lineTo(draw.P(t.at.X+float32(piece*math.Cos(heading)),
			t.at.Y+float32(piece*math.Sin(heading))))
	}
	t.lineTo(end)
}
