package site

import (
	"cmp"
	"fmt"
	"html"
	"html/template"
	"path"
	"regexp"
	"strings"

	"highwater/book/course"
)

// OpenGraph returns the tags from which other sites build a link preview. The image shows a stop of
// a lesson, or else that of the front page, and needs the site's public URL.
func (p sheet) OpenGraph(title, description, lesson, stop string) template.HTML {
	var b strings.Builder
	tag := func(property, content string) {
		if content != "" {
			fmt.Fprintf(&b, "<meta property=%q content=\"%s\">\n", property,
				template.HTMLEscapeString(content))
		}
	}
	tag("og:type", "website")
	tag("og:site_name", "Highwater")
	tag("og:title", plain(title))
	tag("og:description", plain(description))
	hook := course.Builtin().Hook().Picture
	if stop == "" && !p.partial() {
		lesson, stop = hook.Lesson, hook.ID
	}
	if p.address != "" && p.hasStills(p.Lang) && stop != "" {
		tag("og:image", p.address+path.Join(p.Lang, lesson, stop, "preview.png"))
		tag("twitter:card", "summary_large_image")
	}
	return template.HTML(b.String())
}

var (
	firstParagraph = regexp.MustCompile(`(?s)<p>.*?</p>`)
	firstHeading   = regexp.MustCompile(`(?s)<h1.*?</h1>`)
	anyTag         = regexp.MustCompile(`<[^>]*>`)
)

// Summary is the page's first paragraph as plain text.
func (p documentPage) Summary() string { return textOf(firstParagraph, string(p.Body)) }

// textOf is the first match of an element in some markup, as plain text.
func textOf(element *regexp.Regexp, markup string) string {
	text := anyTag.ReplaceAllString(element.FindString(markup), "")
	return strings.Join(strings.Fields(html.UnescapeString(text)), " ")
}

// Previews lists the languages in which every stop has a page with a link preview.
func (p sheet) Previews() string {
	if p.address == "" || p.Lean {
		return ""
	}
	return cmp.Or(p.selection.Lang, strings.Join(languages, " "))
}
