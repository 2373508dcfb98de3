package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/lesson"
	"highwater/core/line"
	"highwater/viz/draw"
	"highwater/viz/internal/actions"
	"highwater/viz/internal/actionstest"
	"highwater/viz/scene"
)

// clicksMax is how often a learner may have to repeat one entry for one command of a hint.
const clicksMax = 12

func checkTaskTexts(t *testing.T, tasks []lesson.Task) {
	for _, task := range tasks {
		require.Empty(t, commandsIn(task.Text.EN+task.Text.RU), "%s dictates commands", task.ID)
		require.GreaterOrEqual(t, len(task.Hints), 2, "%s: hints", task.ID)
		for i, hint := range task.Hints {
			assert.Equal(t, commandsIn(hint.EN), commandsIn(hint.RU), "%s: languages", task.ID)
			assert.Equal(t, i == len(task.Hints)-1, len(commandsIn(hint.EN)) > 0,
				"%s, hint %d: the last hint has the commands, and no other", task.ID, i+1)
		}
	}
}

// solve performs the last hint of each task, and then takes everything back.
func solve(t *testing.T, s *Session, tasks []lesson.Task, perform func(task int, command string)) {
	for i, task := range tasks {
		require.False(t, s.goals()[i].Done, "%s is done before its commands", task.ID)
		for _, command := range commandsIn(task.Hints[len(task.Hints)-1].EN) {
			perform(i, command)
		}
		require.True(t, s.goals()[i].Done, "%s is not done: %s", task.ID, s.goals()[i].Feedback)
		stop := s.taskStop()
		result := stop.Tasks[i].Result(s.run().Timeline, s.progress.DoneAt[i])
		require.NotEmpty(t, result.EN, "%s needs a because text", task.ID)
		t.Log(task.ID, "→", result.EN)
	}
	assert.True(t, reopenLink(t, s).solved(), "in a shared link")
	for range len(tasks) * clicksMax * clicksMax {
		if !s.goals()[0].Done {
			return
		}
		do(t, s, "undo")
	}
	t.Error("Undo does not untick the tasks")
}

// useHint opens all hints of a task, and clicks a command where the desktop app draws it.
func useHint(t *testing.T, s *Session, task int, command string) {
	if s.goals()[task].Done { // an earlier command was enough, and the hints are gone
		do(t, s, "do "+command)
		return
	}
	for s.goals()[task].HintLabel != s.say("ui.hint-hide") {
		do(t, s, s.goals()[task].HintLine)
	}
	click(s, hitOf(t, s, "do "+command))
	require.Empty(t, s.notices.console.Error, command)
}

// useMenus clicks the entries that amount to a command.
func useMenus(t *testing.T, s *Session, command string) {
	want, err := line.Parse(command)
	require.NoError(t, err)
	span, err := api.ParseSpan(strings.Fields(command)[1])
	_, until := want.Get("until")
	if (want.Verb == "wait" || want.Verb == "jump") && !until && err == nil {
		useTimeButtons(t, s, span)
		return
	}
	clicks := 1
	if _, found := s.entryThatDoes(want, s.clickableObjects()); !found {
		want, clicks = actionstest.OneClick(want)
	}
	require.LessOrEqual(t, clicks, clicksMax, "too many clicks for `%s`", command)
	for range clicks {
		entry, found := s.entryThatDoes(want, s.clickableObjects())
		require.True(t, found, "no enabled menu entry does `%s`", command)
		t.Log("click:", entry.Line)
		do(t, s, entry.Line)
	}
}

// useTimeButtons lets at least a span pass with the buttons of the action bar.
func useTimeButtons(t *testing.T, s *Session, left api.Span) {
	clicks := 0
	buttons := s.jumpControls()
	for i, button := range slices.Backward(buttons) {
		span, err := api.ParseSpan(strings.TrimPrefix(button.ID, "wait-"))
		require.NoError(t, err)
		for ; left >= span || i == 0 && left > 0; left -= span {
			clicks++
			require.LessOrEqual(t, clicks, clicksMax, "too many clicks on +10 s, +1 h and +1 day")
			require.Empty(t, s.jumpControls()[i].Reason)
			t.Log("click:", button.Line)
			do(t, s, button.Line)
		}
	}
}

// clickableObjects lists what a large picture of the moment shows, and then the index.
func (s *Session) clickableObjects() (objects []string) {
	const width, height = 1440, 900
	in := s.input(s.run(), s.playhead.Beat, shot{size: draw.P(width, height)})
	in.Chrome = Canvas
	var frame draw.Frame
	scene.Build(&frame, in)
	for _, hit := range frame.Hits {
		if name, ok := strings.CutPrefix(hit.Line, "select "); ok &&
			!slices.Contains(objects, name) {
			objects = append(objects, name)
		}
	}
	return append(objects, indexMenu)
}

// entryThatDoes searches the menus of some objects, and those that they lead to, for the enabled
// entry that does what is wanted with the fewest other arguments.
func (s *Session) entryThatDoes(wanted line.Line, objects []string) (best MenuItem, found bool) {
	fewest := line.ArgsMax
	var search func(entries []actions.Action)
	search = func(entries []actions.Action) {
		for _, a := range entries {
			if a.Object != "" && !slices.Contains(objects, a.Object) {
				objects = append(objects, a.Object)
			}
			if a.ID != "task" { // that submenu repeats the hints
				search(actionstest.Expand(s.playhead.World(), a))
			}
			l, err := line.Parse(a.Command)
			if err != nil || a.Current {
				continue
			}
			if others, does := actionstest.Does(l, wanted); does && others < fewest {
				if item := s.menuItem(menuPage{}, a); item.Reason == "" {
					best, fewest = item, others
				}
			}
		}
	}
	for i := 0; i < len(objects); i++ {
		_, entries := s.menuTree(objects[i])
		search(entries)
	}
	return best, best.Line != ""
}
