package site

import (
	"bytes"
	"html/template"
	"io/fs"
	"path"
	"strings"

	"highwater/publish/article"
)

// documents are Markdown sources, by their path in the checkout, or by docs/NAME.md for a page of
// the manual, wherever that lies.
type documents map[string]string

func articleSource(name, lang string) string { return "web/articles/" + name + "." + lang + ".md" }

func readDocuments(files fs.FS) (documents, error) {
	docs := documents{}
	for _, name := range (Content{}).manualPages() {
		text, err := readManualPage(files, name)
		if err != nil {
			return nil, err
		}
		docs["docs/"+name+".md"] = text
	}
	for _, name := range (Content{}).articles() {
		for _, lang := range languages {
			text, err := readDocument(files, articleSource(name, lang))
			if err != nil {
				return nil, err
			}
			docs[articleSource(name, lang)] = text
		}
	}
	return docs, nil
}

func (d documents) title(source string) string {
	first, _, _ := strings.Cut(d[source], "\n")
	first, _, _ = strings.Cut(first, " {#")
	return plain(strings.TrimPrefix(first, "# "))
}

func (d documents) articleLink(name, lang string) titledPage {
	return titledPage{Lang: lang, Title: d.title(articleSource(name, lang)),
		Href: path.Join(lang, "articles", name) + "/"}
}

// documentPage is the data of web/document.html.
type documentPage struct {
	sheet
	Title     string
	Languages []titledPage
	Body      template.HTML
	source    string // of a page of the manual

	// Of the preview that serve shows:
	Problems string
	Version  string
}

func (d documents) parse(source string) (*article.Document, error) {
	return article.Parse(source, []byte(d[source]))
}

// addDocuments renders an author's draft and the manual, which exists only in English.
func (s site) addDocuments(t *template.Template, base sheet) error {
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

// addDocument adds a page and the files of its figures.
func (s site) addDocument(t *template.Template, p documentPage, doc *article.Document,
	target string) error {
	p.Up = strings.Repeat("../", strings.Count(target, "/"))
	doc.StillsOf = func(f *article.Figure) ([]string, error) { return f.MomentStills(p.Up), nil }
	body, err := doc.HTML(func(f *article.Figure) (string, error) {
		return p.figureWithSource(t, f.Element(p.Up), doc.Alone(f))
	})
	if err != nil {
		return err
	}
	if p.Version == "" {
		body = siteLinks(restoreAnchors(body, p.docs[p.source]), p.manualPages(), p.Repository)
	} else {
		body = withTitle(body, doc)
	}
	for name, content := range doc.Files() {
		s.page(name, content)
	}
	p.Body = template.HTML(body) // it has no raw HTML of the source
	return s.render(t, p, target)
}

// figureWithSource is a figure's element, and its block for an author to copy.
func (p sheet) figureWithSource(t *template.Template, markup, source string) (string, error) {
	out := bytes.NewBufferString(markup)
	err := t.ExecuteTemplate(out, "source", map[string]any{"Page": p, "Source": source})
	return out.String(), err
}
