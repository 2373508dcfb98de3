package try_test

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/text/markup"
	"highwater/viz/app"
	"highwater/viz/bare"
)

func source(t testing.TB, id string) app.Source {
	text, err := fs.ReadFile(assets.Lessons(), id+".lesson")
	require.NoError(t, err)
	return app.Source{Name: id + ".lesson", Text: string(text)}
}

func session(t testing.TB, lesson app.Source) *app.Session {
	s, err := app.New(app.Options{Texts: assets.Texts, Lessons: []app.Source{lesson}})
	require.NoError(t, err)
	return s
}

// figure opens a scene of the book, as LESSON/SCENE, with more keys of a link.
func figure(t testing.TB, scene, keys string) *app.Session {
	id, name, _ := strings.Cut(scene, "/")
	s := session(t, source(t, id))
	require.NoError(t, s.OpenLink("#ui=bare&lesson="+id+"&scene="+name+keys))
	return s
}

// tried gives a command, and waits for all that is said of it.
func tried(t testing.TB, s *app.Session, line string) *bare.TryResult {
	require.NoError(t, s.Do(line))
	for s.Study(1) {
	}
	return s.FigureReport().Try.Result
}

// printed is a result as plain lines, with ordinary spaces.
func printed(r *bare.TryResult) string {
	var lines []string
	for _, card := range r.Cards {
		lines = append(lines, strings.TrimSpace(card.Tone+" ["+card.Heading+"] ")+" "+
			strings.Join(card.Sentences, " "))
	}
	lines = slices.Concat(lines, []string{r.Verdict, r.Parting.Label}, r.Notes)
	lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
	return strings.ReplaceAll(markup.Plain(strings.Join(lines, "\n")), "\u00a0", " ")
}
