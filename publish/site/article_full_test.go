//go:build full

package site

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"highwater/publish/cache"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAnArticleGetsOnlyTheFilesThatItNeeds(t *testing.T) {
	o := outputIn(t.TempDir(), stubBundle(t))
	earlier := strings.Replace(draftText, "reorder", "basics", 1)
	require.NoError(t, WriteArticle(playedArticle(t, "post.md", earlier), o))
	require.NoError(t, WriteArticle(playedArticle(t, "post.md", draftText), o))

	names := writtenNames(t, o.Assets)
	written := site{}
	for _, name := range names {
		body, err := os.ReadFile(filepath.Join(o.Assets, name))
		require.NoError(t, err)
		written.page(name, body)
		assert.NotRegexp(t, `^index.html|basics|search-|reader\.|^(en|ru)/.*\.svg|articles/`+
			`|finder|exporter|docs/`, name)
	}
	checkPages(t, written)
	assert.Subset(t, names, []string{"embed.js", "en/reorder/index.html", NoticesFile})
	assert.NoFileExists(t, filepath.Join(o.Assets, "en", "basics", "index.html"))

	searching := strings.Replace(draftText, "reorder", "stuck-lso\nat: setting", 1)
	require.NoError(t, WriteArticle(playedArticle(t, "post.md", searching), o))
	assert.Regexp(t, `a/finder\..*docs/differences.html`, listed(t, o.Assets))
}

func TestThePreviewShowsTheTextAndItsMistakes(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, put(dir, "pictures/a.svg", []byte("<svg/>")))
	require.NoError(t, put(dir, "pictures/b.svg", []byte("<svg/>")))
	text := draftText + "```highwater\nlesson: <b>.lesson\n```\n"
	require.NoError(t, put(dir, "post.md", []byte(text)))
	file := filepath.Join(dir, "post.md")
	b, p := bundledBuilder(t, Content{}), &previewed{file: file}
	b.cache = cache.At(t.TempDir(), "", t.Output())
	_, _, err := b.buildPreview(p, newProgress(io.Discard))
	require.NoError(t, err)
	_, first := b.cache.Counts()
	assert.Positive(t, first)
	s, watched, err := b.buildPreview(p, newProgress(io.Discard))
	require.NoError(t, err)
	_, made := b.cache.Counts()
	assert.Equal(t, first, made, "no block has changed")
	assert.Equal(t, []string{filepath.Join(dir, "<b>.lesson"), file}, watched)
	page := string(s["index.html"].body)
	assert.Regexp(t, `(?s)post.md:9: .*&lt;b&gt;.lesson.*<h1 id="title">.*<highwater-figure`, page)
	v := &server{}
	v.current.Store(&s)
	for name, want := range map[string]int{"a.svg": http.StatusOK, "b.svg": http.StatusNotFound} {
		assert.Equal(t, want, get(t, v, http.MethodGet, "/pictures/"+name, "").StatusCode)
	}
}

func TestThePreviewAppliesAPlanAndWatchesIt(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, put(dir, "post.txt", []byte("The log\n\nIt grows.\n")))
	require.NoError(t, put(dir, "plan.md",
		[]byte("```highwater\nsection: log\nlesson: basics\n```")))
	p := &previewed{file: filepath.Join(dir, "post.txt"), plan: filepath.Join(dir, "plan.md")}
	s, watched, err := bundledBuilder(t, Content{}).buildPreview(p, newProgress(io.Discard))
	require.NoError(t, err)
	assert.Equal(t, []string{p.file, p.plan}, watched)
	assert.Regexp(t, `(?s)It grows.*<highwater-figure`, string(s["index.html"].body))
}
