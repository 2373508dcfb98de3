//go:build full

package story_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/sim/trace"
	"highwater/tests/support/viewtest"
	"highwater/text/i18n"
	"highwater/viz/story"
)

func TestSentencesMatchTheWorldInEveryLesson(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	seen := map[string]bool{}
	for _, name := range assets.LessonNames() {
		tapes, err := viewtest.Lesson(name)
		require.NoError(t, err)
		for _, tape := range tapes {
			t.Run(tape.Name, func(t *testing.T) {
				walk := tape.Run.(*trace.Timeline).Walk()
				for n := 1; n <= tape.Run.Len(); n++ {
					w, st := walk.World(n), tape.Run.Step(n)
					text := story.Tell(texts, i18n.EN, w, st)
					checkClaims(t, w, text, seen)
					assert.NotRegexp(t, leaked, text+story.Tell(texts, i18n.RU, w, st))
					assert.Equal(t, len(st.Events) == 0, strings.HasPrefix(text, "No visible"))
				}
			})
		}
	}
	for _, claim := range []string{"became", "remains", "joined", "left", "no leader",
		"went down", "was restored", "crashed", "shut down", "started a"} {
		assert.True(t, seen[claim], "no lesson says %q", claim)
	}
}
