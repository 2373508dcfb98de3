package player

import (
	"io/fs"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
)

func TestSliderAhead(t *testing.T) {
	text, err := fs.ReadFile(assets.Lessons(), "deleted-comes-back.lesson")
	require.NoError(t, err)
	library := NewLibrary()
	require.NoError(t, library.Add("deleted-comes-back.lesson", string(text), false))
	played, err := library.Play(library.Lessons[0], "", nil)
	require.NoError(t, err)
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
