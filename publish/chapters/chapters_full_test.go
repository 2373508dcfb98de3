//go:build full

package chapters

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/publish/article"
	"highwater/viz/app"
)

// The site records the figures one by one, so the links between text and figures are checked here.
// Both languages have the same blocks and links, and the Russian words take more room.
func TestAChapterIsAnArticleWithoutMistakes(t *testing.T) {
	forEachChapter(t, func(t *testing.T, name string) {
		doc := readChapter(t, name, "ru")
		options := article.Options{Texts: assets.Texts, Lang: "ru"}
		for _, id := range doc.Lessons() {
			options.Lessons = append(options.Lessons,
				app.Source{Name: id + ".lesson", Text: string(readLesson(t, id))})
		}
		require.NoError(t, doc.Check(options))
		assert.Empty(t, doc.Warnings())
	})
}
