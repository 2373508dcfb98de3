//go:build full

package site

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestModulesHaveGosOwnLibraryAndNeitherLessonsNorTheBundler(t *testing.T) {
	place, err := findCheckout()
	require.NoError(t, err)
	overlay, err := place.overlay(t.TempDir())
	require.NoError(t, err)
	replaced, err := os.ReadFile(overlay)
	require.NoError(t, err)
	assert.NotContains(t, string(replaced), place.goroot)

	for name, build := range builds {
		cmd := exec.Command(place.tool, "list", "-overlay", overlay, "-tags="+build.tags, "-deps",
			"-f", "{{.ImportPath}} {{.EmbedFiles}}", build.command)
		cmd.Dir, cmd.Env = place.root, append(os.Environ(), "GOOS=js", "GOARCH=wasm")
		packages, err := cmd.Output()
		require.NoError(t, err, name)
		require.Contains(t, string(packages), "highwater/core/record", name)
		for _, unwanted := range []string{"esbuild", ".lesson", ".zip"} {
			assert.NotContains(t, string(packages), unwanted, name)
		}
	}
}
