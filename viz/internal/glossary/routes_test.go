package glossary

import (
	"io/fs"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/core/lesson"
	"highwater/internal/course"
	"highwater/viz/i18n"
)

// defines reports whether a text defines a term where it uses it: the term is set in bold, is
// followed by an explanation in parentheses, or stands in parentheses after its explanation.
func defines(text string, m Match) bool {
	before, after := text[:m.Start], text[m.End:]
	return strings.Count(before, "*")%2 == 1 || strings.HasPrefix(after, " (") ||
		strings.HasSuffix(before, "(")
}

// readTexts returns what a learner reads on a lesson's default path, in order.
func readTexts(t *testing.T, id string, lang i18n.Lang) (texts []string) {
	source, err := fs.ReadFile(assets.Lessons(), id+".lesson")
	require.NoError(t, err)
	l, err := lesson.Parse(id, source)
	require.NoError(t, err)
	_, stops, err := l.Run("")
	require.NoError(t, err)
	for _, stop := range stops {
		texts = append(texts, stop.Say.In(string(lang)))
	}
	return texts
}

// learn adds the terms that a lesson defines to the known ones, and returns those that it uses
// without a definition before they are known.
func learn(g Glossary, texts []string, known map[string]bool) (unknown []string) {
	for _, text := range texts {
		matches := g.Find(text)
		for _, m := range matches {
			known[m.Entry.ID] = known[m.Entry.ID] || defines(text, m)
		}
		for _, m := range matches {
			if !known[m.Entry.ID] {
				known[m.Entry.ID] = true
				unknown = append(unknown, m.Entry.ID+": "+text)
			}
		}
	}
	return unknown
}

func TestRoutesIntroduceTheirTerms(t *testing.T) {
	routes := course.Builtin()
	for _, lang := range i18n.Langs() {
		g, texts, reported := load(t, lang), map[string][]string{}, map[string]bool{}
		var follow func(*course.Route, map[string]bool)
		follow = func(r *course.Route, known map[string]bool) {
			for _, id := range r.Assumes {
				follow(routes.Find(id), known)
			}
			for _, l := range r.Lessons {
				if texts[l.ID] == nil {
					texts[l.ID] = readTexts(t, l.ID, lang)
				}
				learned := known
				if l.Optional && !l.Prerequisite { // later lessons cannot rely on it
					learned = maps.Clone(known)
				}
				for _, use := range learn(g, texts[l.ID], learned) {
					if !reported[l.ID+use] {
						reported[l.ID+use] = true
						t.Errorf("route %s, lesson %s, undefined %s", r.ID, l.ID, use)
					}
				}
			}
		}
		for _, r := range routes {
			follow(r, map[string]bool{})
		}
	}
}
