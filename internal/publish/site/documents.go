package site

import (
	"bytes"
	"html/template"
	"io/fs"
	"path"
	"strings"
	"sync"

	"highwater/internal/course/lessonsearch"
	"highwater/internal/publish/article"
)

// articleNames are the articles of the series, in order: web/articles/NAME.LANG.md.
var articleNames = []string{"storage", "producer", "compaction-bug", "mirroring"}

// furtherLessons go with an article although none of its figures shows them. Published sites have
// them, so a name may be added here but not removed.
var furtherLessons = map[string][]string{
	"storage":  {"configs", "index", "policies", "tombstone-calendar", "why-not-compacted"},
	"producer": {"first-sequence", "five-in-flight"},
	"compaction-bug": {"in-sync-is-safe", "mxfo-mxro", "new-leader", "new-replica",
		"price-of-safety", "transactions"},
	"mirroring": {"drill", "epoch-ratchet", "first-mirror", "pause-resume", "unclean-source",
		"when-it-fails", "wrong-address"},
}

// documents are Markdown sources, by their path in the checkout.
type documents map[string]string

func articleSource(name, lang string) string { return "web/articles/" + name + "." + lang + ".md" }

func readDocuments(files fs.FS) (documents, error) {
	var names []string
	for _, name := range (Content{}).manualPages() {
		names = append(names, "docs/"+name+".md")
	}
	for _, name := range articleNames {
		for _, lang := range languages {
			names = append(names, articleSource(name, lang))
		}
	}
	docs := documents{}
	for _, name := range names {
		text, err := readDocument(files, name)
		if err != nil {
			return nil, err
		}
		docs[name] = text
	}
	return docs, nil
}

func (d documents) title(source string) string {
	first, _, _ := strings.Cut(d[source], "\n")
	return plain(strings.TrimPrefix(first, "# "))
}

func (d documents) articleLink(name, lang string) link {
	return link{lang, d.title(articleSource(name, lang)), path.Join(lang, "articles", name) + "/"}
}

// documentPage is the data of web/document.html.
type documentPage struct {
	sheet
	Title     string
	Languages []link
	Body      template.HTML
	Cover     *article.Figure // for the link preview

	// Of the preview that serve shows:
	Problems string
	Version  string
}

// playArticles returns, by source, a function that draws the figures of each article page once.
func playArticles(src sources) map[string]func() (*article.Document, error) {
	played := map[string]func() (*article.Document, error){}
	for _, name := range src.articles() {
		for _, lang := range languages {
			if !src.hasStills(lang) {
				continue
			}
			source := articleSource(name, lang)
			options := article.Options{Lessons: src.indexed, Texts: src.texts, Lang: lang}
			played[source] = sync.OnceValues(func() (*article.Document, error) {
				doc, err := src.docs.parse(source)
				if err == nil {
					err = doc.Play(options)
				}
				return doc, err
			})
		}
	}
	for _, lang := range languages {
		if !src.partial() {
			played[frontSource(lang)] = sync.OnceValues(func() (*article.Document, error) {
				return playFront(src, lang)
			})
		}
	}
	return played
}

func (d documents) parse(source string) (*article.Document, error) {
	return article.Parse(source, []byte(d[source]))
}

// addDocuments renders the article pages of one language. The manual exists only in English.
func (s site) addDocuments(t *template.Template, base sheet) error {
	for _, name := range base.articles() {
		if !base.hasStills(base.Lang) {
			continue
		}
		target := base.docs.articleLink(name, base.Lang).Href + "index.html"
		build := func(s site) error { return s.addArticle(t, base, name, target) }
		if err := base.schedule.add(s, build, target); err != nil {
			return err
		}
	}
	if base.draft != nil && base.draft.lang() == base.Lang {
		if err := s.addArticlePreview(t, base); err != nil {
			return err
		}
	}
	if base.Lang != "en" || base.omits(manual) {
		return nil
	}
	return s.addManual(t, base)
}

func (s site) addArticle(t *template.Template, base sheet, name, target string) error {
	source := articleSource(name, base.Lang)
	doc, err := base.lessons.articles[source]()
	if err != nil {
		return err
	}
	lessons, err := base.lessons.accountsOf(base.Lang, doc.Lessons())
	if err != nil {
		return err
	}
	p := documentPage{sheet: base, Title: base.docs.title(source), Cover: cover(doc, lessons)}
	for _, lang := range languages {
		if base.hasStills(lang) {
			p.Languages = append(p.Languages, base.docs.articleLink(name, lang))
		}
	}
	return s.addDocument(t, p, doc, target)
}

// addDocument adds a page and the files of its figures.
func (s site) addDocument(t *template.Template, p documentPage, doc *article.Document,
	target string) error {
	p.Up = strings.Repeat("../", strings.Count(target, "/"))
	body, err := doc.HTML(func(f *article.Figure) (string, error) {
		out := bytes.NewBufferString(f.Element(p.Up))
		err := t.ExecuteTemplate(out, "source", map[string]any{"Page": p, "Source": f.Source})
		return out.String(), err
	})
	if err != nil {
		return err
	}
	if p.Version == "" {
		body = siteLinks(body, p.manualPages())
	}
	for name, content := range doc.Files() {
		s.page(name, content)
	}
	p.Body = template.HTML(body) // it has no raw HTML of the source
	return s.render(t, p, target)
}

// cover returns the first figure whose stop has a link preview.
func cover(doc *article.Document, lessons []account) *article.Figure {
	for _, f := range doc.Figures {
		place := lessonsearch.Place{Lesson: f.Lesson, Stop: f.Still}
		if _, err := summarize("", lessons, place); err == nil {
			return f
		}
	}
	return nil
}
