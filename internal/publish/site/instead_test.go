//go:build full

package site

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestOnlyTheEngineGoesWithout: a package of ours, or of another library, that came to need one of
// those that are stood in for would get the stand-in, too, and find out when a reader runs it.
func TestOnlyTheEngineGoesWithout(t *testing.T) {
	place, err := findCheckout()
	require.NoError(t, err)
	require.False(t, place.borrowed(), "install the Go version that go.mod names")
	overlay, err := place.overlay(t.TempDir())
	require.NoError(t, err)
	replace := map[string]string{}
	require.NoError(t, place.standIns(replace))
	stood := map[string]bool{}
	for original := range replace {
		in, err := filepath.Rel(filepath.Join(place.goroot, "src"), filepath.Dir(original))
		require.NoError(t, err)
		stood[filepath.ToSlash(in)] = false
	}
	cmd := exec.Command(place.tool, "list", "-overlay", overlay, "-deps", "-f",
		`{{.ImportPath}} {{join .Imports " "}}`, "./cmd/wasm", "./cmd/wasm/finder",
		"./cmd/wasm/reader", "./cmd/wasm/internal/exporter")
	cmd.Dir, cmd.Env = place.root, append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := cmd.Output()
	require.NoError(t, err)
	for line := range strings.Lines(string(out)) {
		words := strings.Fields(line)
		assert.NotContains(t, words[0], "esbuild", "the bundler is no part of a module")
		for _, used := range words[1:] {
			if _, ok := stood[used]; !ok {
				continue
			}
			stood[used] = true
			assert.True(t, strings.HasPrefix(words[0], "github.com/hajimehoshi/ebiten/"),
				"%s needs the whole %s: take it out of %s", words[0], used, insteadDir)
		}
	}
	for name, used := range stood {
		assert.True(t, used, "nobody imports %s any more: it needs no stand-in", name)
	}
}

// TestABorrowedToolchainStaysWhole: the go command refuses a list that replaces files of modules.
func TestABorrowedToolchainStaysWhole(t *testing.T) {
	place, err := findCheckout()
	require.NoError(t, err)
	place.cache = filepath.Dir(place.goroot)
	require.True(t, place.borrowed())
	overlay, err := place.overlay(t.TempDir())
	require.NoError(t, err)
	text, err := os.ReadFile(overlay)
	require.NoError(t, err)
	assert.Contains(t, string(text), "segments.lesson")
	assert.NotContains(t, string(text), place.goroot)
}
