package article

import (
	"fmt"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// translatedAttribute holds the anchors that a heading has in another language, a line for each.
const translatedAttribute = "translated anchors"

// aliasesOf returns the anchors that lead to a heading besides its id.
func aliasesOf(heading ast.Node) (aliases []string) {
	if former := attribute(heading, "was"); former != "" {
		aliases = append(aliases, former)
	}
	return append(aliases, strings.FieldsFunc(attribute(heading, translatedAttribute),
		func(r rune) bool { return r == '\n' })...)
}

func anchorsOf(heading ast.Node) []string {
	return append(aliasesOf(heading), attribute(heading, "id"))
}

func (d *Document) headingNodes() (list []ast.Node) {
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		if n.Kind() == ast.KindHeading {
			list = append(list, n)
		}
	}
	return list
}

// AdoptAnchors gives each heading the anchors that it has in a translation, so that an address
// works in either language. An anchor that the document already has keeps its place. Call it once,
// before Blocks or HTML.
func (d *Document) AdoptAnchors(translation *Document) error {
	own, translated := d.headingNodes(), translation.headingNodes()
	if len(own) != len(translated) {
		return fmt.Errorf("%s has %d headings, but %s has %d",
			d.Name, len(own), translation.Name, len(translated))
	}
	var taken []string
	for _, heading := range own {
		taken = append(taken, anchorsOf(heading)...)
	}
	for i, heading := range own {
		free := slices.DeleteFunc(anchorsOf(translated[i]),
			func(anchor string) bool { return slices.Contains(taken, anchor) })
		setAttribute(heading, translatedAttribute, strings.Join(free, "\n"))
	}
	return nil
}

// markAliases gives each of them an element inside its heading.
func (d *Document) markAliases() {
	for _, n := range d.headingNodes() {
		for _, id := range aliasesOf(n) {
			n.InsertBefore(n.FirstChild(), rawHTML(`<span id="`+escape(id)+`"></span>`))
		}
	}
}
