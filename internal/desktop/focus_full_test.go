//go:build full

package desktop

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/draw"
)

func TestAQuestionASliderAndATaskByKeyboardAlone(t *testing.T) {
	for lesson, solution := range map[string][]string{
		"deleted-comes-back": {"stop b2", "alice", "jump 1d", "jump 1d", "start b2"},
		"lost-response":      {"drop-response", "order_events"},
		"failover":           {"on=2", "init", "begin", "#1", "#2", "commit"},
	} {
		for _, size := range []draw.Pt{{X: 800, Y: 600}, {X: 1440, Y: 900}} {
			t.Run(lesson, func(t *testing.T) {
				u := launch(t, Options{Lesson: lesson, Lang: "en"})
				u.size = size
				u.nextUntil(func(s app.Status) bool { return s.Question != nil })
				u.tabTo(u.session.Status().Question.Answers[1].Line)
				u.press("Space")
				require.NotEmpty(t, u.session.Status().Verdict)
				assert.Equal(t, "next", u.ringed().Line, "the focus is not lost")

				u.nextUntil(func(s app.Status) bool { return s.Slider != nil })
				u.slideOverThreshold()

				u.nextUntil(func(s app.Status) bool { return s.InTask })
				for _, command := range solution {
					u.pressTaskButton(command)
				}
				assert.True(t, u.session.Status().Goals[0].Done, u.text())
			})
		}
	}
}
