package site

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/publish/article"
)

const draftText = "# Title\n\n![own](pictures/a.svg)\n\n```highwater\nlesson: reorder\n```\n"

func playedArticle(t testing.TB, name, text string) *article.Document {
	t.Helper()
	src, err := readSources(os.DirFS("../.."))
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

func stubBundle(t testing.TB) []byte {
	t.Helper()
	bundle, err := packBundle(os.DirFS("../.."), stubModules, []byte("notices"))
	require.NoError(t, err)
	return bundle
}

func TestAChapterIsPreviewedByItsFirstParagraph(t *testing.T) {
	p := documentPage{Body: "<h1>A</h1>\n<p>One <em>&lt;b&gt;</em>\ntwo.</p><p>Three.</p>"}
	assert.Equal(t, "One <b> two.", p.Summary())
}

func TestOnlyAPostWithASandboxGetsTheExporter(t *testing.T) {
	for name, omits := range map[string]bool{"sandbox": false, "machine-bookmark": true,
		"level-orders": true, "basics": true} {
		text, err := os.ReadFile("../../assets/lessons/" + name + ".lesson")
		require.NoError(t, err)
		l, err := lesson.Parse(name, text)
		require.NoError(t, err)
		assert.Equal(t, omits, articleContent(nil, []*lesson.Lesson{l}).omits(exporter), name)
	}
}

// BenchmarkArticle does what `highwater article` does in a release, for a chapter.
func BenchmarkArticle(b *testing.B) {
	bundle, err := MakeBundle(nil)
	require.NoError(b, err)
	chapter, err := os.ReadFile("../../web/articles/compaction-bug.en.md")
	require.NoError(b, err)
	for b.Loop() {
		doc := playedArticle(b, "post.md", string(chapter))
		require.NoError(b, WriteArticle(doc, outputIn(b.TempDir(), bundle)))
		b.ReportMetric(float64(len(doc.Figures)), "figures")
	}
}
