package site

import (
	"fmt"
	"html/template"
	"maps"
	"runtime"

	"golang.org/x/sync/errgroup"

	"highwater/core/lesson"
	"highwater/internal/publish/article"
)

// renderedLessons is the part of the site that does not depend on the WebAssembly modules.
type renderedLessons struct {
	files    site                         // figures and link previews
	accounts map[string][]account         // by language, in reading order
	articles map[string]*article.Document // by source
}

// renderLessons draws every stop of every lesson, on all processors.
func renderLessons(src sources) (renderedLessons, error) {
	out := renderedLessons{files: site{}, accounts: map[string][]account{}}
	page, err := template.New("moment.html").Parse(src.pages["moment.html"])
	if err != nil {
		return out, fmt.Errorf("web/moment.html: %w", err)
	}
	for _, lang := range languages {
		out.accounts[lang] = make([]account, len(src.lessons))
	}
	queue := make(chan int, len(src.lessons))
	for i := range src.lessons {
		queue <- i
	}
	close(queue)
	parts := make([]site, runtime.GOMAXPROCS(0))
	var group errgroup.Group
	for worker := range parts {
		files := site{}
		parts[worker] = files
		group.Go(func() error {
			studio := guide{lessons: src.lessons, texts: src.texts}.studio()
			studio.content, studio.onDemand = src.Content, src.delivery == served
			for i := range queue {
				parsed, err := lesson.Parse(src.lessons[i].Name, []byte(src.lessons[i].Text))
				if err != nil {
					return err
				}
				for _, lang := range languages {
					a, err := files.account(studio, still{lang: lang, theme: "light",
						lesson: parsed.ID, shape: wideShape})
					if err == nil && src.address != "" && src.hasStills(lang) {
						err = files.addPreviews(page, studio, src.address, lang, a)
					}
					if err != nil {
						return err
					}
					out.accounts[lang][i] = a
				}
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return out, err
	}
	for _, files := range parts {
		maps.Copy(out.files, files)
	}
	out.articles, err = playArticles(src)
	return out, err
}
