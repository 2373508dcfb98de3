package chapters

import (
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/assets"
	"highwater/book/course"
	"highwater/publish/article"
)

func TestEveryLessonIsReachedFromTheBook(t *testing.T) {
	reached := []string{"your-producer"} // the box opens it, with the reader's config
	for _, chapter := range course.Builtin().Chapters() {
		doc := readChapter(t, chapter.ID, "en")
		reached = append(reached, doc.Lessons()...)
		for _, link := range doc.Outline().Links {
			if page, _, _ := strings.Cut(link, "#"); strings.HasPrefix(page, "../../") {
				reached = append(reached, path.Base(page))
			}
		}
	}
	assert.Empty(t, slices.DeleteFunc(slices.Clone(assets.LessonNames()),
		func(id string) bool { return slices.Contains(reached, id) }))
}

func TestAGameHasItsOwnSectionBeforeTheQuestions(t *testing.T) {
	forEachChapter(t, func(t *testing.T, name string) {
		doc := readChapter(t, name, "en")
		isGame := func(s article.Section) bool { return s.HasGame && s.Scenes == nil }
		assert.True(t, slices.ContainsFunc(doc.Outline().Sections, isGame))
		hasAsked := false
		for _, b := range doc.Blocks() {
			hasAsked = hasAsked || b.Kind == article.QuestionBlock
			assert.False(t, hasAsked && b.Kind == article.FigureBlock, "a figure after a question")
		}
	})
}
