package site

import (
	"fmt"
	"html/template"
	"path"
	"strings"
)

// OpenGraph returns the tags from which other sites build a link preview. The image shows a stop of
// a lesson, and needs the site's public URL.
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
	if p.address != "" && p.hasStills(p.Lang) && stop != "" {
		tag("og:image", p.address+path.Join(p.Lang, lesson, stop, "preview.png"))
		tag("twitter:card", "summary_large_image")
	}
	return template.HTML(b.String())
}

// Previews lists the languages in which every stop has a page with a link preview.
func (p sheet) Previews() string {
	if p.address == "" {
		return ""
	}
	if p.selection.Lang != "" {
		return p.selection.Lang
	}
	return strings.Join(languages, " ")
}
