//go:build full

package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/course"
)

func openOnRoute(t *testing.T, link string) *Session {
	s := open(t, Options{Motion: "none", DeferParsing: true})
	require.NoError(t, s.OpenLink(link))
	return s
}

func TestNextFollowsTheRouteOfTheLink(t *testing.T) {
	s := openOnRoute(t, "#route=tour")
	var way []string
	for range 5 {
		st := s.Status()
		way = append(way, st.Lesson+" "+st.Route.Position)
		assert.Contains(t, st.Link, "&route=tour")
		require.NoError(t, s.Do(st.Route.Next.Line))
	}
	assert.Equal(t, []string{"segments 1 of 5", "compaction 2 of 5", "lost-response 3 of 5",
		"high-watermark 4 of 5", "deleted-comes-back 5 of 5"}, way)
	assert.Equal(t, course.Sandbox, s.Status().Lesson)
	assert.Nil(t, s.Status().After)

	require.NoError(t, s.Do("lesson index"))
	assert.NotContains(t, s.Link(), "route=", "the tour does not have this lesson")
	assert.Equal(t, "go deeper", s.Status().Route.Position)
}

func TestWithoutARouteNextFollowsTheChapter(t *testing.T) {
	st := openOnRoute(t, "#lesson=segments").Status()
	assert.NotContains(t, st.Link, "route=")
	assert.Equal(t, []string{"storage", "retention", "retention", "rolling", "index"},
		[]string{st.Route.ID, st.After.ID, st.Route.Next.Lesson, st.Route.Optional[0].Lesson,
			st.Route.Optional[1].Lesson})

	s := openOnRoute(t, "#lesson=in-sync-is-safe")
	require.NoError(t, s.Do(s.Status().Before.Line))
	assert.Equal(t, "deleted-comes-back", s.Status().Lesson)
	assert.Equal(t, "aborted-becomes-committed", s.Status().After.ID,
		"going back keeps the chapter")
}

func TestAnUnknownRouteIsNamed(t *testing.T) {
	s := openOnRoute(t, "#route=tour")
	assert.ErrorContains(t, s.OpenLink("#lesson=compaction&route=tuor&at=pass"),
		"unknown route, `tuor`. The routes are: basics, replication")
	assert.Equal(t, "pass", s.Status().Stop)
	assert.Equal(t, "storage", s.Status().Route.ID)
}

func TestASelectionOfLessonsHasNoRoutes(t *testing.T) {
	s, err := New(Options{Lessons: sources(t)[:2], Texts: assets.Texts})
	require.NoError(t, err)
	assert.Nil(t, s.Status().Route)
	assert.Equal(t, s.Status().Lessons[1].ID, s.Status().After.ID)
}

func TestALessonIsCompletedByVisitingItsStops(t *testing.T) {
	completed := func(s *Session) bool {
		v := s.Status().Visit
		return !slices.ContainsFunc(v.Stops,
			func(stop string) bool { return !slices.Contains(v.Visited, stop) })
	}
	s := openOnRoute(t, "#lesson=segments")
	require.NoError(t, s.Do("end"))
	assert.False(t, completed(s), "skipping to the end")
	stops := s.Status().Stops
	for i := range stops {
		require.NoError(t, s.Do(stops[len(stops)-1-i].Line))
	}
	assert.False(t, completed(s), "the question is still open")
	require.NoError(t, s.Do("seek stop=guess"))
	require.NoError(t, s.Do(s.Status().Question.Skip))
	assert.True(t, completed(s))

	for _, motion := range []string{"none", "full"} {
		s = openOnRoute(t, "#lesson=basics&motion="+motion)
		for range s.Status().Stops {
			require.NoError(t, s.Do("next"))
		}
		assert.True(t, completed(s), "Next skips the question; motion %s", motion)
	}
}

func TestAReleasedLinkToAnOpeningShowsItsFailure(t *testing.T) {
	for _, id := range []string{"storage", "producer", "compaction-bug", "mirroring"} {
		route := course.Builtin().Find(id)
		st := openOnRoute(t, "#opening=on&route="+route.ID).Status()
		require.Equal(t, route.Opening, course.Stop{Lesson: st.Lesson, ID: st.Stop})
		require.NotNil(t, st.Slider, route.ID)
		shown := st.Slider.Positions[st.Slider.At]
		assert.NotEmpty(t, shown.Outcome, route.ID)
		assert.NotEqual(t, "good", shown.Tone, route.ID)
	}
}
