package site

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// tinyBuild describes a site with one page and one preview.
type tinyBuild struct {
	text, renderer string
	background     uint32
	effort         effort
}

func (b tinyBuild) save(t *testing.T, dir string) (reused int, err error) {
	t.Helper()
	s := site{"preview.png": {frame: draw.New(8, 8, draw.Hex(b.background))}}
	s.page("index.html", []byte(strings.Repeat(b.text, 200)))
	out, err := openSiteFolder(dir)
	require.NoError(t, err)
	cache := openCache(dir, b.renderer)
	require.NoError(t, s.pack(b.effort, cache, newProgress(io.Discard)))
	return cache.reused, cache.save(s, out, io.Discard)
}

func (b tinyBuild) write(t *testing.T, dir string) (files map[string]string, reused int) {
	t.Helper()
	reused, err := b.save(t, dir)
	require.NoError(t, err)
	files = map[string]string{}
	for _, name := range writtenNames(t, dir) {
		body, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		files[name] = string(body)
	}
	return files, reused
}

func TestRebuildEqualsCleanBuild(t *testing.T) {
	for name, c := range map[string]struct {
		change  func(*tinyBuild)
		corrupt string
		reused  int // of preview.png, index.html.br and index.html.gz
	}{
		"no change":       {reused: 3},
		"new text":        {change: func(b *tinyBuild) { b.text = "two" }, reused: 1},
		"new frame":       {change: func(b *tinyBuild) { b.background = 0xff }, reused: 2},
		"new renderer":    {change: func(b *tinyBuild) { b.renderer = "v2" }, reused: 2},
		"max compression": {change: func(b *tinyBuild) { b.effort = full }, reused: 1},
		"corrupt file":    {corrupt: "index.html.br", reused: 2},
		"corrupt index":   {corrupt: cacheIndex, reused: 0},
	} {
		t.Run(name, func(t *testing.T) {
			dir, b := t.TempDir(), tinyBuild{text: "one", effort: standard}
			b.write(t, dir)
			if c.change != nil {
				c.change(&b)
			}
			if c.corrupt != "" {
				require.NoError(t, os.WriteFile(filepath.Join(dir, c.corrupt), []byte("{"), 0o644))
				reused, err := b.save(t, dir)
				assert.ErrorContains(t, err, c.corrupt+" has been edited")
				assert.Equal(t, c.reused, reused)
				require.NoError(t, os.Remove(filepath.Join(dir, c.corrupt)))
			}
			rebuilt, reused := b.write(t, dir)
			clean, _ := b.write(t, t.TempDir())
			assert.Equal(t, clean, rebuilt)
			assert.Equal(t, c.reused, reused)
		})
	}
}
