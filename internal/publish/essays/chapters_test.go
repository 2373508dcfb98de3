package essays

import (
	"errors"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/lesson"
	"highwater/internal/course"
	"highwater/internal/ops/advice"
	"highwater/internal/publish/article"
)

var languages = []string{"en", "ru"}

func readChapter(t *testing.T, name, lang string) *article.Document {
	doc, err := article.Read("../../../web/articles/" + name + "." + lang + ".md")
	require.NoError(t, err)
	return doc
}

func readLesson(t *testing.T, id string) []byte {
	text, err := os.ReadFile("../../../assets/lessons/" + id + ".lesson")
	require.NoError(t, err)
	return text
}

func TestAChapterOpensOnASceneAndEndsInAMachine(t *testing.T) {
	forEachEssay(t, func(t *testing.T, name string) {
		for _, lang := range languages {
			paragraphs, figures := readEssay(t, name, lang)
			assert.Equal(t, "Figure:", paragraphs[2], "one paragraph stands before the first scene")
			last := figures[len(figures)-1]
			id := strings.Fields(last)[2]
			machine, err := lesson.Parse(id, readLesson(t, id))
			require.NoError(t, err)
			assert.True(t, machine.IsMachine(), id)
			assert.Contains(t, strings.Join(paragraphs, "\n"), "\n> ", "the rule to remember")
			blocks := strings.Join(figures, "")
			count := func(key string) int { return strings.Count(blocks, "\n"+key) }
			assert.LessOrEqual(t, count("ask: "), 3)
			assert.Equal(t, count("lesson: ")-1, count("scene: "), "any other figure is a scene")
		}
	})
}

func TestEveryLessonOfAChapterIsShownOrLinked(t *testing.T) {
	forEachEssay(t, func(t *testing.T, name string) {
		doc := readChapter(t, name, "en")
		links, reached := doc.Outline().Links, doc.Lessons()
		assert.ElementsMatch(t, links, readChapter(t, name, "ru").Outline().Links)
		for _, link := range links {
			if name, ok := strings.CutPrefix(link, "../../procedures/#"); ok {
				assert.NotNil(t, advice.Find(name), link)
			} else if term, ok := strings.CutPrefix(link, "../../glossary/#"); ok {
				assert.Contains(t, assets.Texts, "\nterm."+term+"\n", link)
			} else if !strings.HasPrefix(link, "#") && !strings.HasPrefix(link, "https://") {
				reached = append(reached, checkLessonLink(t, link))
			}
		}
		for _, l := range course.Builtin().Find(name).Lessons {
			if !l.Prerequisite {
				assert.Equal(t, !l.Absorbed, slices.Contains(reached, l.ID), l.ID)
			}
		}
	})
}

// checkLessonLink requires a place in today's file, and returns its lesson.
func checkLessonLink(t *testing.T, link string) string {
	page, fragment, _ := strings.Cut(link, "#")
	id := path.Base(page)
	require.Equal(t, "../../"+id+"/", page)
	keys, err := url.ParseQuery(fragment)
	require.NoError(t, err)
	l, err := lesson.Parse(id, readLesson(t, id))
	require.NoError(t, err)
	stops, err := l.Outline(keys.Get("variant"))
	require.NoError(t, err, link)
	isLinked := func(s lesson.Section) bool { return s.Stop == keys.Get("at") }
	assert.True(t, !keys.Has("at") || slices.ContainsFunc(stops, isLinked), link)
	return id
}

func rightAnswer(q article.Question) string {
	right := slices.IndexFunc(q.Answers, func(a article.Answer) bool { return a.Right })
	return q.Answers[right].Text
}

func TestRightAnswersMatchTheSimulator(t *testing.T) {
	file, err := os.ReadFile("testdata/situations.txt")
	require.NoError(t, err)
	forEachEssay(t, func(t *testing.T, name string) {
		questions := readChapter(t, name, "en").Questions()
		require.NotEmpty(t, questions)
		for _, q := range questions {
			heading := "\n" + q.ID + ": " + oneLine(rightAnswer(q)) + "\n"
			_, script, found := strings.Cut(string(file), heading)
			require.True(t, found, "no situation %q", heading)
			script, _, _ = strings.Cut(script, "\n\n")
			require.Contains(t, script, "\nexpect ")
			l, err := lesson.ParseLines(q.ID, []byte(script))
			require.NoError(t, err)
			run, err := l.Play("", nil)
			require.NoError(t, err)
			assert.NoError(t, errors.Join(run.Failed...))
		}
	})
}

func TestTheLongestAnswerIsRightNoMoreOftenThanByChance(t *testing.T) {
	const answers = 3
	for _, lang := range languages {
		questions, longestIsRight := 0, 0
		for _, chapter := range course.Builtin().Chapters() {
			for _, q := range readChapter(t, chapter.ID, lang).Questions() {
				length := utf8.RuneCountInString(rightAnswer(q))
				questions++
				if !slices.ContainsFunc(q.Answers, func(a article.Answer) bool {
					return !a.Right && utf8.RuneCountInString(a.Text) >= length
				}) {
					longestIsRight++
				}
			}
		}
		assert.LessOrEqual(t, longestIsRight, questions/answers, lang)
	}
}
