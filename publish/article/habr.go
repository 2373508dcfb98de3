package article

import (
	"fmt"
	"slices"

	"github.com/yuin/goldmark/v2/ast"
	extended "github.com/yuin/goldmark/v2/extension/ast"

	"highwater/text/i18n"
)

// Habr's editor shows front matter as text, and has tags of its own for folds and anchors.

const (
	spoilerEnd        = "</spoiler>"
	habrHeadingLevels = 3
)

func spoilerStart(title string) string { return `<spoiler title="` + escapeAttribute(title) + `">` }

// habrEdits turn the front matter into the title, folds into spoilers and ids into anchors.
func (d *Document) habrEdits() (edits []edit) {
	if end := d.frontMatterEnd(); end > 0 {
		title := edit{stop: end}
		if first, _ := d.root.FirstChild().(*ast.Heading); d.title != "" &&
			(first == nil || first.Level > 1) {
			title.text = "# " + escapeLine(d.title) + "\n"
		}
		edits = append(edits, title)
	}
	edits = append(edits, d.foldingEdits(func(heading *ast.Heading) string {
		spans := blockReader{Document: d}.spans(heading, Span{})
		return habrAnchors(heading) + spoilerStart(PlainText(spans))
	}, spoilerEnd)...)
	linked := d.linkedIDs()
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		_, hasBraces := placeOf(n, bracesAttribute)
		if (hasBraces || linked[attribute(n, "id")]) && !isFolded(n) {
			start := d.lineStarts[d.lineAt(n.Pos())-1]
			edits = append(edits, edit{start: start, stop: start, text: "\n" + habrAnchors(n)})
		}
	}
	return edits
}

// linkedIDs are those to which the text links within the page.
func (d *Document) linkedIDs() map[string]bool {
	linked := map[string]bool{}
	d.eachNode(func(n ast.Node) {
		for _, l := range d.fragmentLinks(n) {
			linked[l.id()] = l.id() != ""
		}
	})
	return linked
}

// habrWarnings names the Markdown that Habr is not known to take. It is passed on unchanged.
func (d *Document) habrWarnings() (list []string) {
	if !d.Habr {
		return nil
	}
	d.eachNode(func(n ast.Node) {
		switch n := n.(type) {
		case *extended.FootnoteDefinition:
			list = append(list, d.at(d.lineAt(n.Pos()), "%s", d.say("author.habr-footnote")))
		case *ast.Heading:
			if n.Level > habrHeadingLevels && !isFolded(n) {
				list = append(list, d.at(d.lineAt(n.Pos()), "%s", d.say("author.habr-heading")))
			}
		}
	})
	return list
}

func habrAnchors(heading ast.Node) (text string) {
	for _, name := range []string{"id", "was"} {
		if id := attribute(heading, name); id != "" {
			text += "<anchor>" + escapeAttribute(id) + "</anchor>\n\n"
		}
	}
	return text
}

// linksHint says, under the first image that is in plain view, that the images are links. On Habr a
// press on an image usually enlarges it, so nobody would try.
func (d *Document) linksHint(f *Figure) []string {
	isLinkInView := func(f *Figure) bool { return f.value("fold") == "" && !f.needsItsFile() }
	first := slices.IndexFunc(d.Figures, isLinkInView)
	if !d.Habr || d.Site == "" || first < 0 || d.Figures[first] != f {
		return nil
	}
	return []string{"*" + escape(f.texts.Say(i18n.Lang(f.lang), "author.images-lead-on")) + "*"}
}

// sized states the width for which an image is laid out. It has twice as many pixels, and at
// that size would be taller than a laptop's window.
func (i plainImage) sized(address string) string {
	image := fmt.Sprintf(`<img src="%s" alt="%s" width="%.0f">`,
		escapeAttribute(i.source), escapeAttribute(i.alt), i.width)
	if address == "" {
		return image
	}
	return `<a href="` + escapeAttribute(address) + `">` + image + "</a>"
}
