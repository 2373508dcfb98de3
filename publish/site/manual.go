package site

import (
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// The sources of the manual. The site has all its pages in one directory, as docs/NAME.html.
const (
	guidesDir       = "docs"
	referenceDir    = "docs/reference"
	changelogSource = "CHANGELOG.md"
	searchSource    = "docs/search/README.md"
	mirroringSource = "core/mirror/README.md" // follows the section of the known differences
)

const redirectPage = `<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<title>Moved · Highwater</title>
<link rel="icon" href="data:,">
<meta http-equiv="refresh" content="0; url=%[1]s">
<p><a href="%[1]s">This page has moved.</a></p>
</html>
`

// manualPages returns the names of the pages that are published as docs/NAME.html. Every site has
// the pages that lessons link to. The whole site also has the guides, the references, and the pages
// that the accuracy page links to.
func (c Content) manualPages() []string {
	names := []string{"differences", "mirroring", "search"}
	if !c.partial() {
		names = append(names, "reproduce", "lesson-reference", "scenes", "machines", "levels",
			"screens", "commands", "facts", "publishing", "sandbox", "sandbox-reference", "files",
			"figures", "on-call", "cli", "measurements", "changelog")
	}
	return slices.Sorted(slices.Values(names))
}

func (s site) addManual(t *template.Template, base sheet) error {
	for _, name := range base.manualPages() {
		source, target := "docs/"+name+".md", "docs/"+name+".html"
		build := func(s site) error {
			doc, err := base.docs.parse(source)
			if err != nil {
				return err
			}
			page := documentPage{sheet: base, Title: base.docs.title(source), source: source}
			return s.addDocument(t, page, doc, target)
		}
		if err := base.schedule.add(s, build, target); err != nil {
			return err
		}
	}
	return nil
}

// readManualPage returns the Markdown of a page, with its links relative to guidesDir.
func readManualPage(files fs.FS, name string) (string, error) {
	source := path.Join(referenceDir, name+".md")
	_, err := fs.Stat(files, source)
	switch {
	case name == "mirroring":
		return readMirroring(files)
	case name == "changelog":
		text, err := readDocument(files, changelogSource)
		return strings.ReplaceAll(text, "]("+guidesDir+"/", "]("), err
	case name == "search":
		source = searchSource
	case err != nil:
		source = path.Join(guidesDir, name+".md")
	}
	text, err := readDocument(files, source)
	dir, _ := strings.CutPrefix(path.Dir(source)+"/", guidesDir+"/")
	return linkTarget.ReplaceAllStringFunc(text, func(link string) string {
		return "](" + path.Join(dir, strings.TrimPrefix(link, "]("))
	}), err
}

// linkTarget matches the path of a relative link to a file, up to its extension.
var linkTarget = regexp.MustCompile(`\]\([\w./-]*[/.][\w-]+`)

// readDocument returns a file's Markdown, with Unix line endings and no byte order mark.
func readDocument(files fs.FS, name string) (string, error) {
	text, err := fs.ReadFile(files, name)
	return strings.NewReplacer("\r\n", "\n", "\ufeff", "").Replace(string(text)), err
}

// readMirroring assembles the page about mirroring. The section on KIP-1279 of the known
// differences comes first, with every heading raised by one level. The sections of mirroringSource
// follow, without the title and the introduction of that file.
func readMirroring(files fs.FS) (string, error) {
	const source, heading = "differences", "KIP-1279"
	page, err := readManualPage(files, source)
	if err != nil {
		return "", err
	}
	_, section, found := strings.Cut(page, "\n## "+heading+"\n")
	if !found {
		return "", fmt.Errorf("%s.md has no section %q", source, heading)
	}
	section, _, _ = strings.Cut(section, "\n## ")
	notes, err := readDocument(files, mirroringSource)
	if err != nil {
		return "", err
	}
	_, tables, _ := strings.Cut(notes, "\n## ")
	section = strings.ReplaceAll(section, "\n##", "\n#")
	return "# " + heading + "\n" + section + "\n## " + tables, nil
}

// anchoredLink is a link that holds the anchor of a section which has moved to another page.
var anchoredLink = regexp.MustCompile(`<a id="([\w-]+)"></a>\[[^]]*]\(([^)]+)\)`)

// restoreAnchors puts the anchors of such links back, because rendering drops all raw HTML.
func restoreAnchors(html, markdown string) string {
	for _, match := range anchoredLink.FindAllStringSubmatch(markdown, -1) {
		anchor, link := `<span id="`+match[1]+`"></span>`, `<a href="`+match[2]+`">`
		html = strings.Replace(html, link, anchor+link, 1)
	}
	return html
}

var relativeLink = regexp.MustCompile(`(?s)<a href="([^":#]+)(#[^":]*)?">(.*?)</a>`)

// siteLinks rewrites each relative link in one of three ways:
//   - A link to a published page of the manual leads to that page's HTML file.
//   - Any other link leads to the file in the source repository, if a repository is given.
//   - Without a repository, the link becomes plain text.
func siteLinks(html string, published []string, source repository) string {
	return relativeLink.ReplaceAllStringFunc(html, func(a string) string {
		match := relativeLink.FindStringSubmatch(a)
		target, fragment, text := match[1], match[2], match[3]
		name := strings.TrimPrefix(strings.TrimSuffix(target, ".md"), "reference/")
		if target == "../"+changelogSource {
			name = "changelog"
		}
		switch {
		case slices.Contains(published, name):
			return `<a href="` + name + ".html" + fragment + `">` + text + "</a>"
		case source != "":
			return `<a href="` + source.file("docs/"+target) + fragment + `">` + text + "</a>"
		}
		return text
	})
}
