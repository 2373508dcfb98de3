package site

import (
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/internal/publish/article"
)

const post = "# Title\n\n![own](pictures/a.svg)\n\n```highwater\nlesson: reorder\n```\n"

func playedArticle(t testing.TB, name, text string) *article.Document {
	t.Helper()
	src, err := readSources(os.DirFS("../../.."))
	require.NoError(t, err)
	doc, err := article.Parse(name, []byte(text))
	require.NoError(t, err)
	require.NoError(t, doc.Play(article.Options{Lessons: src.indexed, Texts: src.texts}))
	return doc
}

func outputIn(dir string, bundle []byte) ArticleOutput {
	return ArticleOutput{Markdown: filepath.Join(dir, "index.md"),
		Assets: filepath.Join(dir, "highwater"), Live: true, Bundle: bundle, Log: io.Discard}
}

func TestAnArticleGetsOnlyTheFilesThatItNeeds(t *testing.T) {
	bundle, err := packBundle(os.DirFS("../../.."), stubModules, []byte("notices"))
	require.NoError(t, err)
	o := outputIn(t.TempDir(), bundle)
	earlier := strings.Replace(post, "reorder", "basics", 1)
	require.NoError(t, WriteArticle(playedArticle(t, "post.md", earlier), o))
	require.NoError(t, WriteArticle(playedArticle(t, "post.md", post), o))

	names, err := readManifest(o.Assets)
	require.NoError(t, err)
	written := site{}
	for _, name := range names {
		body, err := os.ReadFile(filepath.Join(o.Assets, name))
		require.NoError(t, err)
		written.page(name, body)
		assert.NotRegexp(t, `^index.html|basics|search-|reader\.|^(en|ru)/.*\.svg|articles/`, name)
	}
	checkPages(t, written)
	assert.Subset(t, names, []string{"embed.js", "en/reorder/index.html", NoticesFile})
	assert.NoFileExists(t, filepath.Join(o.Assets, "en", "basics", "index.html"))
}

func TestThePreviewShowsTheTextAndItsMistakes(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, put(dir, "pictures/a.svg", []byte("<svg/>")))
	require.NoError(t, put(dir, "pictures/b.svg", []byte("<svg/>")))
	require.NoError(t, put(dir, "post.md", []byte(post+"```highwater\nlesson: <b>.lesson\n```\n")))
	file := filepath.Join(dir, "post.md")
	s, watched, err := bundledBuilder(t, Content{}).buildPreview(file, "", newProgress(io.Discard))
	require.NoError(t, err)
	assert.Equal(t, []string{filepath.Join(dir, "<b>.lesson"), file}, watched)
	page := string(s["index.html"].body)
	assert.Regexp(t, `(?s)post.md:9: .*&lt;b&gt;.lesson.*<h1 id="title">.*<highwater-figure`, page)
	v := &server{}
	v.current.Store(&s)
	for name, want := range map[string]int{"a.svg": http.StatusOK, "b.svg": http.StatusNotFound} {
		assert.Equal(t, want, get(t, v, http.MethodGet, "/pictures/"+name, "").StatusCode)
	}
}

// BenchmarkArticle does what `highwater article` does in a release, for an essay.
func BenchmarkArticle(b *testing.B) {
	bundle, err := MakeBundle(nil)
	require.NoError(b, err)
	essay, err := os.ReadFile("../../../web/articles/compaction-bug.en.md")
	require.NoError(b, err)
	for b.Loop() {
		doc := playedArticle(b, "post.md", string(essay))
		require.NoError(b, WriteArticle(doc, outputIn(b.TempDir(), bundle)))
		b.ReportMetric(float64(len(doc.Figures)), "figures")
	}
}
