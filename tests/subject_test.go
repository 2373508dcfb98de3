//go:build full

package tests

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/assets"
	"highwater/book/course"
	"highwater/viz/app"
	"highwater/viz/draw"
)

// TestPicturesShowOneSubject follows Next through every lesson, and measures the stage of a 760×460
// figure without its words.
func TestPicturesShowOneSubject(t *testing.T) {
	t.Parallel()
	s := session(t, app.Options{Chrome: app.Canvas, UI: "figure", Lang: "en", Motion: "none"})
	var presses, unchanged, sliders int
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
			picture := fmt.Sprint(frame.Ops)
			if i > 0 {
				presses++
			}
			if picture == previous {
				unchanged++
			}
			previous = picture
			checkPhone(t, s, where)
			colours.check(t, name, s.Status().KeyColours)
			if slider := s.Status().Slider; slider != nil && s.Status().Outcome != "" &&
				slider.Positions[slider.At].Outcome != "" {
				sliders++
				checkSlider(t, slider, where)
			}
		}
	}
	t.Logf("%d of %d presses change nothing; %d sliders", unchanged, presses, sliders)
	assert.Less(t, 100*unchanged, 15*presses, "presses of Next that change nothing")
	assert.GreaterOrEqual(t, sliders, 12)
}

func textsOf(frame *draw.Frame) (texts []draw.Op) {
	for _, op := range frame.Ops {
		if op.Kind == draw.KindText {
			texts = append(texts, op)
		}
	}
	return texts
}

// checkPhone requires legible text, and that the story's outcome stands inside its owner.
func checkPhone(t *testing.T, s *app.Session, where string) {
	st := s.Status()
	stop := s.History().Stops[st.StopIndex]
	if stop.Outcome != "" && !stop.Sandbox {
		assert.NotEmpty(t, st.Outcome, "%s: no case of its outcome holds", where)
	}
	frame := s.Frame(390, 520)
	for _, op := range textsOf(frame) {
		assert.GreaterOrEqual(t, op.Px, float32(13), "%s: %q", where, op.Text)
	}
	if st.Outcome != "" && !slices.Contains(stop.Picture.Hide, "outcome") {
		assert.True(t, slices.ContainsFunc(frame.Groups, func(g draw.Group) bool {
			return g.Role == draw.RoleOutcome && (g.Parent != 0 || stop.Sandbox)
		}), "%s: the outcome is not inside its owner", where)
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
