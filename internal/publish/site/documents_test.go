package site

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestArticlePagesShowTheSameFiguresInBothLanguages(t *testing.T) {
	element := regexp.MustCompile(`<highwater-figure [^>]*>`)
	translated := regexp.MustCompile(` (lang|recording|line-[\w-]+)="[^"]*"`)
	for _, name := range articleNames {
		en := string(madeSite(t)["en/articles/"+name+"/index.html"].body)
		ru := string(madeSite(t)["ru/articles/"+name+"/index.html"].body)
		figures := element.FindAllString(translated.ReplaceAllString(en, " $1"), -1)
		assert.GreaterOrEqual(t, len(figures), 6, name)
		assert.Equal(t, figures, element.FindAllString(translated.ReplaceAllString(ru, " $1"), -1))
		assert.Equal(t, len(figures), strings.Count(ru, "```highwater\n"), "blocks to copy")
		assert.Regexp(t, `<h2 id="[а-я]{3,}`, ru)
		assert.Contains(t, en, `property="og:image"`)
	}
}

func TestAFigureOfAMissingStopFailsTheBuild(t *testing.T) {
	src, err := readSources(theCheckout(t).files())
	require.NoError(t, err)
	src.Content = Content{Articles: []string{"storage"}, Lang: "en"}
	src.docs[articleSource("storage", "en")] = "```highwater\nlesson: segments\nat: nowhere\n```"
	src.lessons = nil // only the article is played
	_, err = renderLessons(src)
	assert.ErrorContains(t, err, "web/articles/storage.en.md:3: ")
}

func TestAnArticleBringsTheLessonsOfRelease3425614a(t *testing.T) {
	for name, lessons := range map[string]string{
		"storage": "codecs compaction configs index policies retention segments tiers " +
			"tombstone-calendar why-not-compacted",
		"producer": "beyond-idempotence first-sequence five-in-flight idempotence lost-response " +
			"reorder",
		"compaction-bug": "aborted-becomes-committed committed-becomes-aborted " +
			"deleted-comes-back in-sync-is-safe mcco-mtro mxfo-mxro new-leader new-replica " +
			"price-of-safety stuck-lso transactions",
		"mirroring": "drill epoch-ratchet failback failover first-mirror migration offsets-mm2 " +
			"pause-resume unclean-source when-it-fails wrong-address",
	} {
		src, err := readSources(theCheckout(t).files())
		require.NoError(t, err)
		require.NoError(t, src.choose(Content{Articles: []string{name}}))
		for id := range strings.FieldsSeq(lessons) {
			assert.GreaterOrEqual(t, src.lessonIndex(id), 0, "%s: %s", name, id)
		}
	}
}

func TestSeveralArticlesInOneSite(t *testing.T) {
	src, err := readSources(theCheckout(t).files())
	require.NoError(t, err)
	require.NoError(t, src.choose(Content{Articles: []string{"mirroring", "storage", "storage"}}))
	assert.Equal(t, []string{"storage", "mirroring"}, src.articles())
	assert.GreaterOrEqual(t, min(src.lessonIndex("codecs"), src.lessonIndex("drill")), 0)
}

func TestLessonsCanLinkToEachSectionOfTheDifferences(t *testing.T) {
	page := string(madeSite(t)["docs/differences.html"].body)
	for _, anchor := range []string{"apache-kafka", "redpanda", "kip-1279"} {
		assert.True(t, strings.Contains(page, `id="`+anchor+`"`), anchor)
	}
}

func TestMergedPagesKeepTheirAddressesAndAnchors(t *testing.T) {
	for name, anchors := range map[string][]string{
		"docs/mirroring.html": {"how-it-works", "choices-made-in-highwater", "limits"},
		"docs/search.html": {"method", "memory", "compaction-in-kafka", "durability",
			"cluster-mirroring", "coordinated-compaction", "random-histories"},
	} {
		page := string(madeSite(t)[name].body)
		assert.Equal(t, 1, strings.Count(page, "<h1"), name)
		for _, anchor := range anchors {
			assert.True(t, strings.Contains(page, `<h2 id="`+anchor+`"`), "%s#%s", name, anchor)
		}
	}
}

func TestEachVariantHasItsOwnStill(t *testing.T) {
	still := func(name string) string { return digest(madeSite(t)["en/lost-response/"+name].body) }
	assert.Equal(t, still("retry.svg"), still("retry.plain.svg"))
	assert.NotEqual(t, still("retry.svg"), still("retry.idempotent.svg"))
}
