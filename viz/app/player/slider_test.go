package player

import (
	"io/fs"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func playedLesson(t *testing.T) (*Library, *Run) {
	text, err := fs.ReadFile(assets.Lessons(), "deleted-comes-back.lesson")
	require.NoError(t, err)
	library := NewLibrary()
	require.NoError(t, library.Add("deleted-comes-back.lesson", string(text), false))
	played, err := library.Play(library.Lessons[0], "", nil)
	require.NoError(t, err)
	return &library, played
}

func TestTwoFilesOfALessonKeepTheirOwnRuns(t *testing.T) {
	library, current := playedLesson(t)
	kept := *current.Lesson
	kept.Name = "an earlier file"
	earlier, err := library.Play(&kept, "", nil)
	require.NoError(t, err)
	assert.True(t, earlier.Lesson == &kept)
	again, err := library.Play(current.Lesson, "", nil)
	require.NoError(t, err)
	assert.True(t, again == current, "it is not played twice")
}

func TestAControlsRunsShareTheStopsBeforeItMatters(t *testing.T) {
	library, r := playedLesson(t)
	outage := r.Lesson.Params[1]
	outage.Values = []string{"6h", outage.Default}
	runs := new(Figure).RunsOf(library, r, &outage)
	require.Len(t, runs, 2)
	assert.Same(t, r, runs[1], "in the order of the values")
	assert.True(t, r.SharesStop(runs[0], r.FindStop("deleted")))
	assert.False(t, r.SharesStop(runs[0], r.FindStop("back")))
	r.Forked = true
	assert.Len(t, new(Figure).RunsOf(library, r, &outage), 3, "an experiment is one more")
}

func TestSliderAhead(t *testing.T) {
	_, played := playedLesson(t)
	for _, c := range []struct {
		name, stop string
		forked     bool
		want       string
	}{
		{name: "at its stop", stop: "back", want: "outage"},
		{name: "from the start of its scene", stop: "setting", want: "outage"},
		{name: "in a scene without one", stop: played.Stops[len(played.Stops)-1].ID},
		{name: "during an experiment", stop: "back", forked: true},
	} {
		run, stop := *played, played.FindStop(c.stop)
		run.Forked = c.forked
		param, ahead := run.SliderAhead(run.StopBeat(stop))
		assert.Equal(t, stop, ahead, c.name)
		name := ""
		if param != nil {
			name = param.Name
		}
		assert.Equal(t, c.want, name, c.name)
	}
}
