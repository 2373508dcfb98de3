package site

import (
	"encoding/json"
	"fmt"

	"highwater/core/lesson"
	"highwater/internal/course/lessonsearch"
	"highwater/viz/app"
)

// entryPoints are the ways into the lessons that the front page offers before the full list.
type entryPoints struct {
	Routes      []routeCard
	Symptoms    []summary
	Articles    []link
	SearchIndex string // hashed file name
}

func (s site) addEntryPoints(base sheet, lessons []account) (e entryPoints, err error) {
	if e.Routes, err = routeCards(base, lessons); err != nil {
		return e, err
	}
	for _, id := range lessonsearch.Symptoms {
		about, err := summarize(base.Lang, lessons, lessonsearch.Place{Lesson: id})
		if err == nil {
			about.Caption, err = base.T("symptom-" + id)
		}
		if err != nil {
			return e, fmt.Errorf("symptoms: %w", err)
		}
		e.Symptoms = append(e.Symptoms, about)
	}
	for _, name := range articleNames {
		e.Articles = append(e.Articles, base.docs.articleLink(name, base.Lang))
	}
	e.SearchIndex, err = s.addSearchIndex(base, lessons)
	return e, err
}

func (s site) addSearchIndex(base sheet, lessons []account) (string, error) {
	index, err := base.index()
	if err != nil {
		return "", err
	}
	summaries := make([]summary, len(index.Places))
	for i, place := range index.Places {
		if summaries[i], err = summarize(base.Lang, lessons, place); err != nil {
			return "", fmt.Errorf("search index: %w", err)
		}
	}
	body, err := json.Marshal(map[string]any{"index": index, "summaries": summaries})
	return s.asset("search-"+base.Lang+".json", body), err
}

func (g guide) searchIndex() (*lessonsearch.Index, error) {
	var lessons []*lesson.Lesson
	for _, src := range g.lessons {
		l, err := lesson.Parse(src.Name, []byte(src.Text))
		if err != nil {
			return nil, err
		}
		lessons = append(lessons, l)
	}
	return lessonsearch.Build(lessons)
}

func glossaryTerms(entries []app.Term) []term {
	var list []term
	for _, e := range entries {
		list = append(list, term{e.ID, rich(e.Name), rich(e.Definition)})
	}
	return list
}
