//go:build full

package tests

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/assets"
	"highwater/internal/course"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// TestPicturesShowOneSubject follows Next through every lesson, and measures the stage of a 760×460
// figure without its words.
func TestPicturesShowOneSubject(t *testing.T) {
	t.Parallel()
	s := session(t, app.Options{Chrome: app.Canvas, UI: "figure", Lang: "en", Motion: "none"})
	var labels []int
	var presses, unchanged, sliders, centredWide, centredPhone int
	colours := keyColours{}
	for _, name := range assets.LessonNames() {
		if name == course.Sandbox {
			continue
		}
		say(t, s, "lesson "+name)
		previous := ""
		for i, stop := range s.History().Stops {
			if s.Status().Stops[i].Aside {
				continue
			}
			where := name + "/" + stop.ID
			say(t, s, "seek stop="+stop.ID)
			assert.NotNil(t, stop.Picture.Subject, "%s has no subject", where)
			frame := s.Frame(760, 460)
			labels = append(labels, len(textsOf(frame)))
			picture := fmt.Sprint(frame.Ops)
			if i > 0 {
				presses++
			}
			if picture == previous {
				unchanged++
			}
			previous = picture
			if isCentred(s.Frame(1440, 644)) {
				centredWide++
			}
			if isCentred(s.Frame(390, 520)) {
				centredPhone++
			}
			checkPhone(t, s, where)
			colours.check(t, name, s.Status().KeyColours)
			if slider := s.Status().Slider; slider != nil {
				sliders++
				checkSlider(t, slider, where)
			}
		}
	}
	slices.Sort(labels)
	median, high := labels[len(labels)/2], labels[len(labels)*95/100]
	t.Logf("%d stops: median %d labels, 95th percentile %d; %d of %d presses change nothing; "+
		"%d sliders", len(labels), median, high, unchanged, presses, sliders)
	t.Logf("centred: %d on a wide stage, %d on a phone", centredWide, centredPhone)
	assert.GreaterOrEqual(t, 10*min(centredWide, centredPhone), 9*len(labels), "centred stops")
	assert.LessOrEqual(t, median, 25, "median number of labels")
	assert.LessOrEqual(t, high, 50, "95th percentile")
	assert.Less(t, 100*unchanged, 15*presses, "presses of Next that change nothing")
	assert.GreaterOrEqual(t, sliders, 12)
}

// isCentred reports whether the middle of all that is drawn is within 5 % of the stage's middle.
func isCentred(frame *draw.Frame) bool {
	left, right := frame.W, float32(0)
	for _, op := range frame.Ops {
		if b := op.Box().Inset(-1).Meet(frame.Boxes[op.Clip]); !b.Empty() {
			left, right = min(left, b.X), max(right, b.Right())
		}
	}
	off := (left+right)/2 - frame.W/2
	return max(off, -off) <= frame.W/20
}

func textsOf(frame *draw.Frame) (texts []draw.Op) {
	for _, op := range frame.Ops {
		if op.Kind == draw.KindText {
			texts = append(texts, op)
		}
	}
	return texts
}

// checkPhone requires legible text, of which a declared outcome is the largest.
func checkPhone(t *testing.T, s *app.Session, where string) {
	st := s.Status()
	stop := s.History().Stops[st.StopIndex]
	if stop.Outcome != "" && !stop.Sandbox {
		assert.NotEmpty(t, st.Outcome, "%s: no case of its outcome holds", where)
	}
	texts := textsOf(s.Frame(390, 520))
	for _, op := range texts {
		assert.GreaterOrEqual(t, op.Px, float32(13), "%s: %q", where, op.Text)
	}
	if st.Outcome != "" {
		largest := slices.MaxFunc(texts, func(a, b draw.Op) int { return int(a.Px - b.Px) })
		assert.Contains(t, st.Outcome, largest.Text, "%s: the largest text", where)
	}
}

func checkSlider(t *testing.T, slider *app.Slider, where string) {
	var outcomes []string
	for _, position := range slider.Positions {
		assert.NotEmpty(t, position.Outcome, "%s: %s", where, position.Line)
		outcomes = append(outcomes, position.Outcome)
	}
	assert.Greater(t, len(slices.Compact(outcomes)), 1, "%s: the slider changes nothing", where)
}

// keyColours has the colour that each chapter has given each key so far.
type keyColours map[[2]string]string

func (known keyColours) check(t *testing.T, lesson string, colours [][2]string) {
	for _, route := range course.Builtin() {
		for _, pair := range colours {
			key := [2]string{route.ID, pair[0]}
			if route.Index(lesson) < 0 {
				continue
			}
			if known[key] == "" {
				known[key] = pair[1]
			}
			assert.Equal(t, known[key], pair[1], "%s in %s, on route %s", pair[0], lesson, route.ID)
		}
	}
}
