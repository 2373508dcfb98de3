package site

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAFigureOfAMissingStopFailsTheBuild(t *testing.T) {
	src, err := readSources(theCheckout(t).files())
	require.NoError(t, err)
	src.Content = Content{Articles: []string{"storage"}, Lang: "en"}
	src.docs[articleSource("storage", "en")] = "```highwater\nlesson: segments\nat: nowhere\n```"
	src.lessons = nil // only the article is played
	_, err = renderLessons(src)
	assert.ErrorContains(t, err, "web/articles/storage.en.md, figure 1:3: ")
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
