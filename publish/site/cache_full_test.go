//go:build full

package site

import (
	"io"
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/cache"
)

// edited is an origin in which a part of one file is replaced.
type edited struct {
	origin
	file fstest.MapFS
}

func (e edited) files() fs.FS { return e }

func (e edited) Open(name string) (fs.File, error) {
	if e.file[name] != nil {
		return e.file.Open(name)
	}
	return e.origin.files().Open(name)
}

func editing(t *testing.T, name, before, after string) func(*builder) {
	return func(b *builder) {
		text, err := fs.ReadFile(b.origin.files(), name)
		require.NoError(t, err)
		require.Contains(t, string(text), before)
		changed := strings.ReplaceAll(string(text), before, after)
		b.origin = edited{origin: b.origin, file: fstest.MapFS{name: {Data: []byte(changed)}}}
	}
}

// digestsOf builds a site, and tells how many parts it has had to make.
func digestsOf(t *testing.T, b builder, cacheDir string) (digests map[string]string, made int) {
	if cacheDir != "" {
		b.cache = cache.At(cacheDir, "one program", t.Output())
	}
	built, err := b.build(newProgress(io.Discard))
	require.NoError(t, err)
	digests = map[string]string{}
	for name, f := range built {
		digests[name] = digest(f.body) + f.mime
		if f.forever {
			digests[name] += " forever"
		}
	}
	_, made = b.cache.Counts()
	return digests, made
}

func TestACachedBuildSeesEachInputAndEqualsAFreshOne(t *testing.T) {
	const chapter = "web/articles/basics.en.md"
	b, dir := bundledBuilder(t, Content{Articles: []string{"basics"}, Lang: "en"}), t.TempDir()
	b.address = testAddress
	first, _ := digestsOf(t, b, dir)
	again, made := digestsOf(t, b, dir)
	assert.Equal(t, first, again)
	assert.Zero(t, made)

	for name, c := range map[string]struct {
		change func(*builder)
		isFree bool // nothing is played again
	}{
		"a sentence":  {change: editing(t, chapter, " the shop", " the store"), isFree: true},
		"a block":     {change: editing(t, chapter, "scene: log\n", "scene: log\nhide: notice\n")},
		"a cue":       {change: editing(t, chapter, "(#cue=appended)", "(#cue=record)")},
		"a lesson":    {change: editing(t, "assets/lessons/basics.lesson", "\nen: ", "\nen: So: ")},
		"a text":      {change: editing(t, "assets/texts/screens.txt", "\nen: ", "\nen: So ")},
		"a template":  {change: editing(t, "web/moment.html", "<title>", "<title>So: ")},
		"the address": {change: func(b *builder) { b.address += "book/" }},
		"a flag":      {change: func(b *builder) { b.content.Dark = true }},
	} {
		t.Run(name, func(t *testing.T) {
			changed := b
			c.change(&changed)
			fresh, _ := digestsOf(t, changed, "")
			cached, made := digestsOf(t, changed, dir)
			assert.NotEqual(t, first, fresh)
			assert.Equal(t, fresh, cached)
			assert.Equal(t, c.isFree, made == 0)
		})
	}
}
