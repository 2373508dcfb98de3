package site

import (
	"bytes"
	"fmt"
	"html/template"
	"path"
	"strings"

	"highwater/book/lessonsearch"
	"highwater/text/cast"
	"highwater/text/i18n"
	"highwater/text/markup"
)

// sheet is what every page has: its language, its way to the root, the files and its words.
type sheet struct {
	hashed
	Lang  string
	Up    string // from this page to the root of the site: "", "../" or "../../"
	Watch bool   // the page loads itself again when a source changes
	selection
	Delivery   delivery
	Repository repository
	address    string // the public URL, if known
	words      map[string]string
	texts      *i18n.Texts
	guide      guide
	docs       documents
	lessons    renderedLessons
	schedule   schedule
	draft      *articleDraft
	index      func() (*lessonsearch.Index, error)
}

// T is a text of the page, for the template. One that is missing stops the build.
func (p sheet) T(key string) (string, error) {
	if s, ok := p.words[key]; ok {
		return s, nil
	}
	return "", fmt.Errorf("assets/texts has no text %q for this page", key)
}

// Text is any text by its full key, with its placeholders filled in.
func (p sheet) Text(key string, args ...any) (string, error) {
	if !p.texts.Has(key) {
		return "", fmt.Errorf("assets/texts has no text %q", key)
	}
	return p.texts.Say(i18n.Lang(p.Lang), key, args...), nil
}

// Say is a text in which `code` and *emphasis* are marked.
func (p sheet) Say(key string) (template.HTML, error) {
	s, err := p.T(key)
	return rich(s), err
}

// File is the address of a file of the checkout, seen from this page.
func (p sheet) File(name string) (string, error) {
	if found, ok := p.names[name]; ok {
		return p.A(found), nil
	}
	return "", fmt.Errorf("file %s does not exist", name)
}

// Box is the address of the box's worker, or empty on a site that has none.
func (p sheet) Box() (string, error) {
	if p.omitsDownload(boxProgram) {
		return "", nil
	}
	return p.File(boxProgram)
}

// A is the address of a file by its hashed name, seen from this page.
func (p sheet) A(name string) string { return p.Up + path.Join(assetDir, name) }

// Size is the uncompressed size of a download.
func (p sheet) Size(name string) int { return p.sizes[name] }

// Build is the name of this build.
func (p sheet) Build() string { return p.build }

// Partial reports whether the site has only selected lessons.
func (p sheet) Partial() bool { return p.partial() }

// Customers lists the keys that own a colour, in the order of those colours.
func (sheet) Customers() string { return strings.Join(cast.Customers[:], " ") }

// Fonts lists the addresses of the fonts.
func (p sheet) Fonts() string {
	var list []string
	for _, name := range sorted(p.names) {
		if path.Ext(name) == ".ttf" {
			list = append(list, p.A(p.names[name]))
		}
	}
	return strings.Join(list, " ")
}

// Policy is the same rule that the server sends, for hosts that send none.
func (p sheet) Policy() string { return policy }

// rich turns `code` and *emphasis* into elements; everything else stays text.
func rich(s string) template.HTML {
	var b strings.Builder
	for _, p := range markup.Pieces(s) {
		html := template.HTMLEscapeString(p.Text)
		if p.Code {
			html = "<code>" + html + "</code>"
		}
		if p.Emphasis {
			html = "<em>" + html + "</em>"
		}
		b.WriteString(html)
	}
	return template.HTML(b.String()) //nolint:gosec // every piece is escaped above
}

// plain leaves the marks out.
func plain(s string) string { return markup.Plain(s) }

// render fills a template and adds the page.
func (s site) render(t *template.Template, data any, name string) error {
	var out bytes.Buffer
	if err := t.Execute(&out, data); err != nil {
		return fmt.Errorf("web/%s: %w", t.Name(), err)
	}
	s.page(name, out.Bytes())
	return nil
}
