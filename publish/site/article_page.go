package site

import (
	"bytes"
	"cmp"
	"fmt"
	"html/template"
	"io/fs"
	"net/url"
	"path"
	"path/filepath"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"highwater/publish/article"
	"highwater/text/i18n"
	"highwater/viz/paint/soft"
	"highwater/web"
)

// postPage is the data of web/post.html: an author's article as a page that needs no generator.
type postPage struct {
	Lang, Title, Summary string
	// Root is the address of the assets, and StyleSheet a path in them.
	Root, StyleSheet string
	// Script keeps the scenes in view. It is a path too, or empty for a post without cues.
	Script string
	// Preview is absolute, as other sites need it, or empty.
	Preview    string
	HasFigures bool
	// Book is nil unless a hosted site has the lessons.
	Book *bookLink
	Body template.HTML
}

// addPage returns the page of a document that has been played, and adds its style sheet, its fonts
// and its link preview to the document's files. root is their address.
func (s site) addPage(doc *article.Document, o ArticleOutput, root string) ([]byte, error) {
	p := postPage{Lang: cmp.Or(o.Figures.Lang, doc.TextLang()), Root: root,
		HasFigures: len(doc.Figures) > 0}
	markup, err := fs.ReadFile(web.Scripts, "post.html")
	if err == nil {
		p.StyleSheet, err = s.addPageStyles()
	}
	if err != nil {
		return nil, err
	}
	if u, _ := url.Parse(root); u.IsAbs() && p.HasFigures { // locate has checked it
		preview, err := drawPreview(doc, o.Figures)
		if err != nil {
			return nil, err
		}
		p.Preview = root + path.Join(assetDir, s.asset("preview.png", preview))
	} else if p.HasFigures {
		fmt.Fprintln(o.Log, "note: the link preview has no picture; for one, give -url the "+
			"whole address of the assets, such as https://example.org/post/highwater/")
	}
	beside, err := filepath.Rel(filepath.Dir(o.Markdown), o.Assets)
	if err == nil { // otherwise one of them is absolute, so they were named apart
		p.Root, doc.Site = relativeAddresses(root, filepath.ToSlash(beside)+"/", doc.Site)
	}
	if doc.Site != "" {
		words, err := i18n.Parse(o.Figures.Texts)
		if err != nil {
			return nil, err
		}
		p.Book = linkToBook(doc, p.Lang, words)
	}
	doc.PinsScenes = doc.HasCues()
	if doc.PinsScenes {
		if err := s.addPinning(&p); err != nil {
			return nil, err
		}
	}
	doc.StillsOf = func(f *article.Figure) ([]string, error) { return f.MomentStills(p.Root), nil }
	body, err := doc.HTML(func(f *article.Figure) (string, error) {
		return `<div class="scene">` + f.HostedElement(p.Root, doc.Site) + "</div>", nil
	})
	if err != nil {
		return nil, err
	}
	body = withTitle(body, doc)
	p.Title = cmp.Or(doc.Title(), textOf(firstHeading, body), filepath.Base(doc.Name))
	p.Summary = doc.Summary()
	p.Body = template.HTML(body) // it has no raw HTML of the source
	t, err := template.New("post.html").Parse(string(markup))
	if err != nil {
		return nil, err
	}
	var page bytes.Buffer
	err = t.Execute(&page, p)
	return page.Bytes(), err
}

// withTitle gives a body the title of the front matter, unless it begins with its own.
func withTitle(body string, doc *article.Document) string {
	if doc.Title() == "" || strings.HasPrefix(body, "<h1") {
		return body
	}
	return "<h1>" + template.HTMLEscapeString(doc.Title()) + "</h1>\n" + body
}

// addPageStyles adds those that serve shows an article with, and returns their path.
func (s site) addPageStyles() (string, error) {
	fonts := map[string]string{}
	for name, body := range builtinFonts() {
		fonts[name] = s.asset(name, body)
	}
	r := fileReader{FS: web.Scripts}
	css := texts(r.glob("css/*.css"))
	if r.err != nil {
		return "", r.err
	}
	css["tokens.css"] = tokensCSS()
	files := webFiles{}
	files.add("css", css)
	styles, err := files.join("css/post.css", fonts, api.CharsetUTF8)
	return path.Join(assetDir, s.asset("post.css", styles)), err
}

// addPinning adds the script with which a chapter keeps its scenes in view.
func (s site) addPinning(p *postPage) error {
	r, files := fileReader{FS: web.Scripts}, webFiles{}
	files.add("js", texts(r.glob("js/*.js")))
	if r.err != nil {
		return r.err
	}
	script, err := files.join("js/post-page.js", nil, api.CharsetASCII)
	p.Script = path.Join(assetDir, s.asset("post-page.js", script))
	return err
}

// drawPreview draws a document's first figure in the shape of a link preview.
func drawPreview(doc *article.Document, o article.Options) ([]byte, error) {
	const scale = 1.5 // a figure is laid out for a column of text
	live, err := doc.Open(0, o)
	if err != nil {
		return nil, err
	}
	frame := live.Session.Frame(previewShape.w/scale, previewShape.h/scale)
	frame.Transparent = false
	var image bytes.Buffer
	err = soft.PNG(&image, frame, scale)
	return image.Bytes(), err
}
