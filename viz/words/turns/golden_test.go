package turns_test

import (
	"io/fs"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/course"
	"highwater/book/lesson"
	"highwater/publish/article"
	"highwater/publish/plans"
	"highwater/tests/support/golden"
	"highwater/viz/app"
	"highwater/viz/words/turns"
)

func readChapter(t *testing.T, id string) *article.Document {
	doc, err := article.Read("../../../web/articles/" + id + ".en.md")
	require.NoError(t, err)
	return doc
}

func optionsFor(t *testing.T, doc *article.Document) article.Options {
	options := article.Options{Texts: assets.Texts, TrustsTerms: true}
	ids := doc.Lessons()
	if len(ids) == 0 { // its lesson is in its block, but a session needs a library
		ids = []string{"basics"}
	}
	for _, id := range ids {
		options.Lessons = append(options.Lessons, source(t, id))
	}
	return options
}

// forReaders leaves out the names that are printed for authors.
func forReaders(lines []string) string {
	return strings.Join(slices.DeleteFunc(lines, func(line string) bool {
		return strings.HasPrefix(strings.TrimSpace(line), "[")
	}), "\n") + "\n"
}

// printedFigures has the steps that a reader gets from each figure, under that figure's block.
func printedFigures(t *testing.T, doc *article.Document) string {
	var figures []string
	options := optionsFor(t, doc)
	for i, f := range doc.Figures {
		live, err := doc.Open(i, options)
		require.NoError(t, err)
		if live.IsMachine { // it has steps only once it is played
			continue
		}
		require.NoError(t, live.Session.OpenLink(live.Link))
		if live.Session.FigureReport().Offer.HasNoSteps {
			continue
		}
		require.NoError(t, live.Session.Do("steps on"))
		figures = append(figures, "== "+f.Scene()+"\n"+forReaders(live.Session.ConversationLines()))
	}
	return strings.Join(figures, "\n")
}

// The chapters are kept in English, and the plans in the Russian of their articles.
func TestGoldenConversations(t *testing.T) {
	for _, chapter := range course.Builtin().Chapters() {
		if steps := printedFigures(t, readChapter(t, chapter.ID)); steps != "" {
			golden.File(t, "testdata/chapters/"+chapter.ID+".txt", steps)
		}
	}
	for _, name := range plans.Names {
		t.Run("plan "+name, func(t *testing.T) {
			plan, err := article.ReadPlan(name)
			require.NoError(t, err)
			golden.File(t, "testdata/plans/"+name+".txt", printedFigures(t, plan))
		})
	}
}

func TestGoldenStepsOfTheFrontPage(t *testing.T) {
	doc, err := article.Parse("hook.en.md", []byte(article.HookBlock()))
	require.NoError(t, err)
	golden.File(t, "testdata/front.txt", printedFigures(t, doc))
}

// Of a level's accidents, those are kept that end with a sentence of their own.
func TestGoldenGames(t *testing.T) {
	eachLessonsGames(t, func(t *testing.T, s *app.Session, games []game) {
		var printed, endings []string
		for i, g := range games {
			if slices.ContainsFunc(games[:i],
				func(o game) bool { return slices.Equal(o.moves, g.moves) }) {
				continue
			}
			r, told := g.play(t, s)
			ending := told.Words(told.Turns[len(told.Turns)-1]).Headline
			if r.Lesson.IsLevel() && slices.Contains(endings, ending) {
				continue
			}
			endings = append(endings, ending)
			printed = append(printed, "== "+g.link()+"\n"+forReaders(told.Lines()))
		}
		golden.File(t, "testdata/games/"+path.Base(t.Name())+".txt", strings.Join(printed, "\n"))
	})
}

func TestEveryEditOfTheBookMatchesInEachVariant(t *testing.T) {
	files, err := fs.Glob(assets.Lessons(), "*.lesson")
	require.NoError(t, err)
	for _, file := range files {
		text := source(t, strings.TrimSuffix(file, ".lesson")).Text
		if !strings.Contains(text, "\ntell ") && !strings.Contains(text, "\nfold ") {
			continue
		}
		l, err := lesson.Parse(file, []byte(text))
		require.NoError(t, err)
		variants := []string{""}
		for i := 1; i < len(l.Variants); i++ {
			variants = append(variants, l.Variants[i].ID)
		}
		for _, variant := range variants {
			played, err := l.Play(variant, nil)
			require.NoError(t, err)
			assert.NoError(t, turns.CheckEdits(texts(t), played), variant)
		}
	}
}
