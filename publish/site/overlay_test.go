//go:build full

package site

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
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
		packages = carriedLesson.ReplaceAll(packages, nil)
		for _, unwanted := range []string{"esbuild", ".lesson", ".zip"} {
			assert.NotContains(t, string(packages), unwanted, name)
		}
	}
}

// carriedLesson matches the only lesson files that a module carries. No page downloads these. Any
// history may name an example in its goal line, and an old game needs its former machine's setup.
var carriedLesson = regexp.MustCompile(`\b(examples|machines)/[\w.-]+\.lesson`)

func TestTheLessonFilesInTheModulesStaySmall(t *testing.T) {
	const bytesMost = 32_000
	names, err := filepath.Glob("../../book/*/*/*.lesson")
	require.NoError(t, err)
	require.NotEmpty(t, names)
	size := 0
	for _, name := range names {
		if !carriedLesson.MatchString(filepath.ToSlash(name)) {
			continue
		}
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		size += len(text)
	}
	assert.LessOrEqual(t, size, bytesMost, "beyond this, let the page download them")
}
