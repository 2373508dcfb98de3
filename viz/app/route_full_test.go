//go:build full

package app

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/course"
)

func TestAChapterOpensWithItsFailure(t *testing.T) {
	for _, route := range course.Builtin() {
		if route.Article == "" {
			continue
		}
		s := openOnRoute(t, "#route="+route.ID)
		st := s.Status()
		require.Equal(t, route.Opening, course.Stop{Lesson: st.Lesson, ID: st.Stop})
		require.NotNil(t, st.Slider, route.ID)
		assert.Contains(t, []string{"warn", "bad"}, st.Slider.Positions[st.Slider.At].Tone,
			route.ID)
		assert.Empty(t, st.Visit.Visited)

		do(t, s, "slide less")
		assert.Equal(t, s.say(route.OpeningKey()), reopenLink(t, s).Status().Caption)

		do(t, s, "next")
		st = s.Status()
		assert.Equal(t, []any{route.Opening.Lesson, 0, route.ID, false},
			[]any{st.Lesson, st.StopIndex, st.Route.ID, st.Route.Opening}, "the same story")

		read := []string{st.Lesson}
		for next := st.Route.Next; next.Lesson != ""; next = s.Status().Route.Next {
			do(t, s, next.Line)
			read = append(read, next.Lesson)
		}
		assert.ElementsMatch(t, route.Required(), read, "and then each of the others, once")
	}
}
