package chapters

import (
	"cmp"
	"errors"
	"net/url"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/ops/advice"
	"highwater/publish/article"
)

var languages = []string{"en", "ru"}

func readChapter(t *testing.T, name, lang string) *article.Document {
	doc, err := article.Read("../../web/articles/" + name + "." + lang + ".md")
	require.NoError(t, err)
	return doc
}

func readLesson(t *testing.T, id string) []byte {
	text, err := os.ReadFile("../../assets/lessons/" + id + ".lesson")
	require.NoError(t, err)
	return text
}

func TestAChapterOpensOnASceneAndEndsInAMachine(t *testing.T) {
	forEachChapter(t, func(t *testing.T, name string) {
		for _, lang := range languages {
			paragraphs, figures := paragraphsOf(t, name, lang)
			assert.Equal(t, "Figure:", paragraphs[2], "one paragraph stands before the first scene")
			assert.Contains(t, strings.Join(paragraphs, "\n"), "\n> ", "the rule to remember")
			if course.Builtin().After(course.Builtin().Find(name)) == nil {
				checkEveryLevel(t, readChapter(t, name, lang))
				continue
			}
			shown := readChapter(t, name, lang).Figures
			id := strings.Fields(shown[len(shown)-1].Source)[2]
			machine, err := lesson.Parse(id, readLesson(t, id))
			require.NoError(t, err)
			assert.True(t, machine.IsMachine(), id)
			blocks := strings.Join(figures, "")
			count := func(key string) int { return strings.Count(blocks, "\n"+key) }
			unasked := func(f *article.Figure) bool {
				return f.Aside != "" || !strings.Contains(f.Source, "\nask: ")
			}
			asked := slices.DeleteFunc(readChapter(t, name, lang).Figures, unasked)
			assert.LessOrEqual(t, len(asked), 3)
			assert.Equal(t, count("lesson: ")-1, count("scene: "), "any other figure is a scene")
		}
	})
}

// checkEveryLevel requires the last chapter to show every level. Any other figure is a scene.
func checkEveryLevel(t *testing.T, doc *article.Document) {
	levels := slices.DeleteFunc(slices.Clone(assets.LessonNames()), func(id string) bool {
		return !strings.Contains(string(readLesson(t, id)), "\nround ")
	})
	var withoutScene []string
	for _, f := range doc.Figures {
		id, isFigure := strings.CutPrefix(strings.Split(f.Source, "\n")[1], "lesson: ")
		if isFigure && !strings.Contains(f.Source, "\nscene: ") {
			withoutScene = append(withoutScene, id)
		}
	}
	assert.ElementsMatch(t, levels, withoutScene)
}

func TestAsidesAreFewAndHaveOneSceneAndOneAddress(t *testing.T) {
	const inSection, inBook = 3, 39
	total := 0
	forEachChapter(t, func(t *testing.T, name string) {
		ids := map[string][]string{}
		for _, lang := range languages {
			for _, section := range readChapter(t, name, lang).Outline().Sections {
				assert.LessOrEqual(t, len(section.Asides), inSection, section.Title)
				for _, aside := range section.Asides {
					if isEvidence(aside.ID) { // a recording stands in for the scene
						continue
					}
					assert.Len(t, aside.Scenes, 1, aside.Title)
					assert.Regexp(t, `\?$`, aside.Title)
					assert.NotContains(t, ids[lang], aside.ID)
					ids[lang] = append(ids[lang], aside.ID)
				}
			}
		}
		assert.Equal(t, ids["en"], ids["ru"])
		total += len(ids["en"])
	})
	assert.LessOrEqual(t, total, inBook)
}

func TestLinksLeadSomewhereAndNeverIntoTheMiddleOfAScene(t *testing.T) {
	forEachChapter(t, func(t *testing.T, name string) {
		var shared [2][]string
		for i, lang := range languages {
			for _, link := range readChapter(t, name, lang).Outline().Links {
				switch page, anchor, _ := strings.Cut(link, "#"); {
				case page == "../../procedures/":
					assert.NotNil(t, advice.Find(anchor), link)
				case page == "../../glossary/":
					assert.Contains(t, assets.Texts, "\nterm."+anchor+"\n", link)
				case strings.HasPrefix(page, "../../"):
					checkLessonLink(t, link)
				case strings.HasPrefix(page, "source:"):
					assert.FileExists(t, "../../"+strings.TrimPrefix(page, "source:"))
				case strings.HasPrefix(page, "https://"), strings.Contains(anchor, "="):
				default:
					blocks := readChapter(t, path.Base(cmp.Or(page, name)), lang).Blocks()
					assert.True(t, slices.ContainsFunc(blocks,
						func(b article.Block) bool { return b.ID == anchor }), link)
					link = page // a section's anchor is in its language
				}
				shared[i] = append(shared[i], link)
			}
		}
		assert.ElementsMatch(t, shared[0], shared[1])
	})
}

// checkLessonLink requires the start of a variant or of a scene of today's file.
func checkLessonLink(t *testing.T, link string) {
	page, fragment, _ := strings.Cut(link, "#")
	id := path.Base(page)
	require.Equal(t, "../../"+id+"/", page)
	keys, err := url.ParseQuery(fragment)
	require.NoError(t, err)
	l, err := lesson.Parse(id, readLesson(t, id))
	require.NoError(t, err)
	stops, err := l.Outline(keys.Get("variant"))
	require.NoError(t, err, link)
	assert.False(t, keys.Has("at"), "%s opens the middle of a scene", link)
	isNamed := func(stop lesson.Section) bool { return stop.Scene == keys.Get("scene") }
	assert.True(t, !keys.Has("scene") || slices.ContainsFunc(stops, isNamed), link)
}

func rightAnswer(q article.Question) string {
	right := slices.IndexFunc(q.Answers, func(a article.Answer) bool { return a.Right })
	return q.Answers[right].Text
}

func TestRightAnswersMatchTheSimulator(t *testing.T) {
	file, err := os.ReadFile("testdata/situations.txt")
	require.NoError(t, err)
	forEachChapter(t, func(t *testing.T, name string) {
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

func TestAReaderOfAnEarlierBookKeepsEveryMark(t *testing.T) {
	// These stood in sections, and have no successor in the book.
	dropped := []string{"take-a-rule-away/no-exceptions"}
	var scenes []string
	for _, chapter := range course.Builtin().Chapters() {
		for _, f := range readChapter(t, chapter.ID, "en").Figures {
			scenes = append(scenes, f.Scene())
		}
	}
	released, err := filepath.Glob("../../tests/testdata/released/*/chapters/*.md")
	require.NoError(t, err)
	require.NotEmpty(t, released)
	for _, file := range released {
		doc, err := article.Read(file)
		require.NoError(t, err)
		for _, scene := range scenesOfSections(doc) {
			progress := course.Progress{Scenes: []string{scene}}
			assert.True(t, progress.CountRead(scenes) > 0 || slices.Contains(dropped, scene),
				"the migrations' names.txt needs a successor of %s", scene)
		}
	}
}

// scenesOfSections leaves out the asides of a released chapter, which show no mark.
func scenesOfSections(doc *article.Document) (scenes []string) {
	const asideLevel = 3
	inAside := false
	for _, b := range doc.Blocks() {
		if b.Kind == article.Heading {
			inAside = b.Level == asideLevel
		}
		if b.Kind == article.FigureBlock && !inAside && doc.Figures[b.Figure].Scene() != "" {
			scenes = append(scenes, doc.Figures[b.Figure].Scene())
		}
	}
	return scenes
}
