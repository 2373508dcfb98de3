//go:build full

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/released"
	"highwater/tests/support/suite"
	"highwater/viz/app"
)

// Each release's own code made these links to random histories; see tests/linkmaker. Corrections
// may change what happens in them, but every command must still be played.
func TestReleasedHistoriesOpenWhole(t *testing.T) {
	s, err := newSession("", app.Canvas)
	require.NoError(t, err)
	total := 0
	for _, dir := range released.Dirs {
		text, err := os.ReadFile(filepath.Join(dir, "histories.jsonl"))
		require.NoError(t, err)
		for i, row := range strings.Split(strings.TrimSpace(string(text)), "\n") {
			total++
			t.Run(fmt.Sprint(filepath.Base(dir), "/", i+1), func(t *testing.T) {
				checkHistory(t, s, row)
				if suite.InSample(i, 5) {
					checkSharedAgain(t, s)
				}
				assert.NoError(t, s.Do("lines"), "its lines lead to the same world")
			})
		}
	}
	assert.GreaterOrEqual(t, total, 200)
}

func checkHistory(t *testing.T, s *app.Session, row string) {
	var want struct {
		Link     string
		Commands int
		AtEnd    bool
	}
	require.NoError(t, json.Unmarshal([]byte(row), &want))
	require.NoError(t, s.OpenLink(want.Link))
	timeline, step := s.History().Timeline, s.Status().Step
	commands := 0
	for _, entry := range timeline.Journal().Lines {
		if !entry.RunOn {
			commands++
		}
	}
	if want.Commands > 0 { // otherwise the link has no journal
		assert.Equal(t, want.Commands, commands)
	}
	if want.AtEnd {
		assert.Equal(t, timeline.Len(), step, "the link was made at the end")
	}
}

func checkSharedAgain(t *testing.T, s *app.Session) {
	timeline, step := s.History().Timeline, s.Status().Step
	require.NoError(t, s.OpenLink(s.Link()), "shared again in today's format")
	assert.Equal(t, timeline.World(step).Hash(), s.History().Timeline.World(s.Status().Step).Hash())
}
