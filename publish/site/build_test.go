//go:build full

package site

import (
	"image/png"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestExport writes a site with the real modules and link previews. One lesson is enough: madeSite
// has the pages of the others.
func TestExport(t *testing.T) {
	dir := t.TempDir()
	var log strings.Builder
	b := builder{origin: theCheckout(t), effort: standard, address: testAddress, log: &log,
		content: Content{Lessons: []string{"compaction"}}}
	require.NoError(t, b.export(dir))
	assert.Regexp(t, `(?s)compiling.*rendering.*compressing.*writing.*done`, log.String())
	find := func(pattern string) []string {
		names, err := filepath.Glob(filepath.Join(dir, pattern))
		require.NoError(t, err)
		require.NotEmpty(t, names, pattern)
		return names
	}
	read := func(name string) []byte {
		body, err := os.ReadFile(name)
		require.NoError(t, err)
		return body
	}
	for _, card := range find("*/*/*/oembed.json") {
		body := read(filepath.Join(filepath.Dir(card), "preview.png"))
		_, err := png.DecodeConfig(strings.NewReader(string(body)))
		require.NoError(t, err, card)
	}

	name := find("a/highwater.*.wasm")[0]
	assert.Less(t, len(read(name+".br")), len(read(name+".gz")))
}
