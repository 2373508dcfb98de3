package site

import (
	"fmt"
	"strings"
	"sync"

	"highwater/ops/causescene"
	"highwater/publish/article"
	"highwater/publish/cache"
	"highwater/publish/plans"
)

// blockKey is a figure of one of the site's own pages.
type blockKey struct {
	lang, source string
	// isGame marks a chapter's machine or level, which is drawn wider than in a post.
	isGame bool
	// hasSteps marks a scene whose steps are recorded: with its own value and those of its cues.
	hasSteps bool
	// moments spells out what its cues show.
	moments string
	// isPlanned marks a figure of a plan, which the page for authors shows.
	isPlanned bool
	// isOfLibrary marks a scene as its lesson has it, which only the scene's own page shows.
	isOfLibrary bool
}

func planBlock(plan *article.Document, f *article.Figure) blockKey {
	return blockKey{lang: plan.Lang(), source: plan.Alone(f), isPlanned: true}
}

// hookBlock is the front page's.
func hookBlock(lang string) blockKey {
	return blockKey{lang: lang, source: hookSource, hasSteps: true}
}

func chapterBlock(lang string, f *article.Figure) blockKey {
	isGame := f.Scene() == ""
	return blockKey{lang: lang, source: f.Source, isGame: isGame,
		hasSteps: !isGame && f.Aside == "", moments: fmt.Sprintf("%q", f.Moments)}
}

// hookSource stands for the block of the front page, which is written when it is first needed.
const hookSource = "hook"

// planFigures returns, for each block of the site's own pages, a function that records it once.
// Each is a document of its own, so that no figure waits for another.
func planFigures(src sources,
	scenes sceneLibrary) (map[blockKey]func() (recordedFigure, error), error) {
	planned := map[blockKey]func() (recordedFigure, error){}
	sessions, texts := &article.Sessions{}, cache.Digest(src.texts)
	plan := func(name string, key blockKey, moments ...article.Moment) {
		planned[key] = sync.OnceValues(func() (recordedFigure, error) {
			inputs := []any{texts, lessonOfBlock(src, key), fmt.Sprintf("%#v", key), src.Lean}
			return cache.Get(src.cache, inputs, func() (recordedFigure, error) {
				doc, err := playBlock(src, sessions, name, key, moments)
				if err != nil {
					return recordedFigure{}, err
				}
				return recordedFigureOf(doc), nil
			})
		})
	}
	for _, lang := range languages {
		if !src.partial() {
			plan("the front page", hookBlock(lang))
			plan("the page for authors", blockKey{lang: lang, source: sampleBlock})
			for _, scene := range causescene.All {
				plan("the box's scene "+scene.Name, blockKey{lang: lang, source: scene.Block()})
			}
		}
		for id, blocks := range scenes[lang] {
			for _, block := range blocks {
				if block.key.isOfLibrary {
					plan("the scene "+id+"/"+block.scene, block.key)
				}
			}
		}
		for _, name := range src.articles() {
			doc, err := src.docs.parse(articleSource(name, lang))
			if err != nil {
				return nil, err
			}
			for i, f := range doc.Figures {
				if src.hasStills(lang) {
					plan(fmt.Sprintf("%s, figure %d", doc.Name, i+1), chapterBlock(lang, f),
						f.Moments...)
				}
			}
		}
	}
	if src.partial() {
		return planned, nil
	}
	for _, name := range plans.Names {
		doc, err := article.ReadPlan(name)
		if err != nil {
			return nil, err
		}
		for i, f := range doc.Figures {
			plan(fmt.Sprintf("%s, figure %d", doc.Name, i+1), planBlock(doc, f))
		}
	}
	return planned, nil
}

func playBlock(src sources, sessions *article.Sessions, name string,
	key blockKey, moments []article.Moment) (doc *article.Document, err error) {
	isHook := key.source == hookSource
	o := article.Options{Lessons: src.indexed, Texts: src.texts, Lang: key.lang, NoWarnings: true,
		LightStills: !isHook, OwnPage: true, RoomyGames: key.isGame, Sessions: sessions,
		NoRecordings: src.Lean && key.isPlanned, OnlyFirstTake: key.isOfLibrary,
		NoTries: key.isOfLibrary || key.isPlanned}
	if key.hasSteps {
		o.StepsWith = []string{""}
		for _, m := range moments {
			o.StepsWith = append(o.StepsWith, m.Choice)
		}
	}
	if isHook {
		key.source = article.HookBlock()
	}
	doc, err = article.Parse(name, []byte(key.source))
	if err != nil {
		return nil, err
	}
	doc.Figures[0].Moments = moments
	return doc, doc.Play(o)
}

// lessonOfBlock returns the texts of all lessons that a block names, its own among them.
func lessonOfBlock(src sources, key blockKey) (texts []string) {
	for _, l := range src.indexed {
		if strings.Contains(key.source, idOf(l)) || key.source == hookSource {
			texts = append(texts, l.Text)
		}
	}
	return texts
}

// addFigure records a block, and adds its files.
func (s site) addFigure(base sheet, block blockKey) (recordedFigure, error) {
	f, err := base.lessons.figures[block]()
	for name, content := range f.Files {
		s.page(name, content)
	}
	return f, err
}

// byLesson brings the blocks of one lesson together, so that they find its runs already played.
func byLesson(a, b blockKey) int {
	fromLesson := func(key blockKey) string {
		_, rest, _ := strings.Cut(key.source, "lesson:")
		return rest
	}
	return strings.Compare(fromLesson(a), fromLesson(b))
}
