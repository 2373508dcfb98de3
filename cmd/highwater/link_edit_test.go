//go:build full

package main

import (
	"io/fs"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/tests/support/released"
	"highwater/viz/app"
)

func TestReleasedSandboxLinksSurviveEditedPresets(t *testing.T) {
	text, err := fs.ReadFile(assets.Lessons(), "sandbox.lesson")
	require.NoError(t, err)
	unedited, err := newSession("", app.Full)
	require.NoError(t, err)
	for name, edit := range map[string][2]string{
		"first command":   {`(?m)^(cluster .*latency)=\w+`, "$1=100ms"},
		"other traffic":   {`(?m)^(traffic .*every)=\w+`, "$1=700ms"},
		"command added":   {`(?m)^sandbox at=`, "wait 3s\n\n$0"},
		"command removed": {`(?m)^wait .*\n(when .*\n)*`, ""},
	} {
		edited := regexp.MustCompile(edit[0]).ReplaceAllString(string(text), edit[1])
		require.NotEqual(t, string(text), edited, name)
		s, err := app.New(app.Options{Texts: assets.Texts,
			Lessons: []app.Source{{Name: "sandbox.lesson", Text: edited}}})
		require.NoError(t, err)
		checked := 0
		for _, link := range released.Links(t) {
			if !regexp.MustCompile(`#lesson=sandbox&.*&j=`).MatchString(link.Link) {
				continue
			}
			checked++
			t.Run(name+"/"+link.Name, func(t *testing.T) {
				require.NoError(t, s.OpenLink(link.Link))
				again, isSolved := s.Link(), s.Status().Solved
				link.CheckSession(t, s)
				require.NoError(t, unedited.OpenLink(link.Link))
				assert.Equal(t, unedited.Status().Solved, isSolved, "solved")
				require.NoError(t, s.OpenLink(again), "shared again")
				link.CheckSession(t, s)
			})
		}
		assert.GreaterOrEqual(t, checked, 7)
	}
}
