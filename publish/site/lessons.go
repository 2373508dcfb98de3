package site

import (
	"encoding/json"
	"errors"
	"fmt"
	"html/template"
	"maps"
	"path"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"

	"highwater/book/lesson"
	"highwater/publish/cache"
)

// renderedLessons is what the site has without the WebAssembly modules. In the server, a lesson or
// a figure is played when it is first needed.
type renderedLessons struct {
	files  site                         // stills and link previews
	byLang map[string][]*renderedLesson // in reading order
	// figures are those of the site's own pages.
	figures  map[blockKey]func() (recordedFigure, error)
	scenes   sceneLibrary
	examples site // the parts that record the sandbox's examples
	studios  int  // lesson i uses studio i % studios
}

// renderedLesson is a lesson in one language.
type renderedLesson struct {
	studio *studio
	titledPage
	id      string
	folder  *lazyPart
	account account // set when folder is built
}

func (l *renderedLesson) play() (account, error) {
	if _, err := l.folder.files(); err != nil {
		return account{}, err
	}
	return l.account, nil
}

// keptFolder is what the cache has of a lesson in one language.
type keptFolder struct {
	Account account
	Files   map[string][]byte
	Forever []string // the names of those that have a hash
}

// buildOnce is build with the cache. A lesson's stills can show other lessons, so the key has all.
func (l *renderedLesson) buildOnce(folder site, src sources, page *template.Template,
	inputs string) error {
	if src.cache == nil || src.schedule.onRequest { // the server draws each still on request
		return l.build(folder, src, page)
	}
	kept, err := cache.Get(src.cache, []string{inputs, l.Href}, func() (keptFolder, error) {
		built, kept := site{}, keptFolder{Files: map[string][]byte{}}
		err := l.build(built, src, page)
		for name, f := range built {
			err = errors.Join(err, f.drawPreview())
			kept.Files[name] = f.body
			if f.forever {
				kept.Forever = append(kept.Forever, name)
			}
		}
		kept.Account = l.account
		return kept, err
	})
	l.account = kept.Account
	for name, body := range kept.Files {
		folder.page(name, body)
		folder[name].forever = slices.Contains(kept.Forever, name)
	}
	return err
}

// lessonInputs is a digest of all that the lessons' folders are made from.
func (src sources) lessonInputs() (string, error) {
	inputs, err := json.Marshal([]any{src.lessons, src.texts, src.Content, src.forArticle,
		src.published, src.address, src.pages["moment.html"]})
	return cache.Digest(inputs), err
}

// build plays the lesson, keeps the account, and adds the stills and link previews to a folder.
// Several lessons share a studio, so build holds the studio's lock.
func (l *renderedLesson) build(folder site, src sources, page *template.Template) (err error) {
	lang := l.Lang
	l.studio.mu.Lock()
	defer l.studio.mu.Unlock()
	l.account, err = folder.account(l.studio, still{lang: lang, theme: "light", lesson: l.id,
		shape: wideShape})
	if err == nil && src.address != "" && src.hasStills(lang) {
		err = folder.addPreviews(page, l.studio, src.address, lang, l.account)
	}
	folder.copyToRetired(l)
	return err
}

// renderLessons draws every stop of every lesson and records the figures, on all processors, unless
// the schedule leaves that for later.
func renderLessons(src sources) (renderedLessons, error) {
	out, err := planLessons(src)
	if err != nil || src.schedule.onRequest {
		return out, err
	}
	var group errgroup.Group
	group.SetLimit(out.studios)
	group.Go(func() error { return out.play(languages...) })
	for _, key := range slices.SortedFunc(maps.Keys(out.figures), byLesson) {
		group.Go(func() error {
			_, err := out.figures[key]()
			return err
		})
	}
	for _, name := range sorted(out.examples) {
		group.Go(func() error {
			_, err := out.examples[name].part.files()
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return out, err
	}
	out.files = builtFiles(out.files)
	return out, nil
}

// builtFiles returns the files of all folders. Every folder must have been built.
func builtFiles(folders site) site {
	files := site{}
	for _, name := range sorted(folders) {
		maps.Copy(files, *folders[name].part.built.Load())
	}
	return files
}

// planLessons parses the lessons, and makes a part for the folder of each.
func planLessons(src sources) (renderedLessons, error) {
	out := renderedLessons{files: site{}, byLang: map[string][]*renderedLesson{},
		studios: runtime.GOMAXPROCS(0)}
	page, err := template.New("moment.html").Parse(src.pages["moment.html"])
	if err != nil {
		return out, fmt.Errorf("web/moment.html: %w", err)
	}
	out.scenes = sceneLibrary{}
	for _, lang := range languages {
		out.scenes[lang], err = sceneBlocks(src, lang)
		if err != nil {
			return out, err
		}
	}
	out.figures, err = planFigures(src, out.scenes)
	if err != nil {
		return out, err
	}
	out.examples = planExamples(src)
	maps.Copy(out.files, out.examples)
	inputs, err := src.lessonInputs()
	if err != nil {
		return out, err
	}
	studios := make([]*studio, out.studios)
	for i := range studios {
		studios[i] = guide{lessons: src.lessons, texts: src.texts}.studio()
		studios[i].content, studios[i].onDemand = src.Content, src.schedule.onRequest
		studios[i].ownFiles = src.published
	}
	for i, source := range src.lessons {
		parsed, err := lesson.Parse(source.Name, []byte(source.Text))
		if err != nil {
			return out, err
		}
		studio := studios[i%out.studios]
		for _, lang := range languages {
			l := &renderedLesson{id: parsed.ID, studio: studio,
				titledPage: titledPage{Lang: lang, Title: plain(parsed.Title.In(lang)),
					Href: path.Join(lang, parsed.ID) + "/"}}
			l.folder = src.schedule.part(
				func(s site) error { return l.buildOnce(s, src, page, inputs) })
			for _, folder := range append(l.retiredFolders(), l.Href) {
				out.files[folder] = &file{part: l.folder}
			}
			out.byLang[lang] = append(out.byLang[lang], l)
		}
	}
	return out, nil
}

// play plays all lessons in some languages, with all studios at work.
func (r renderedLessons) play(langs ...string) error {
	var group errgroup.Group
	for first := range r.studios {
		group.Go(func() error {
			for i := first; i < len(r.byLang[langs[0]]); i += r.studios {
				for _, lang := range langs {
					if _, err := r.byLang[lang][i].play(); err != nil {
						return err
					}
				}
			}
			return nil
		})
	}
	return group.Wait()
}

// accounts plays all lessons in a language, and returns their accounts in reading order.
func (r renderedLessons) accounts(lang string) (list []account, err error) {
	if err := r.play(lang); err != nil {
		return nil, err
	}
	for _, l := range r.byLang[lang] {
		list = append(list, l.account)
	}
	return list, nil
}
