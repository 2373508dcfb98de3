package article

import (
	"maps"
	"regexp"
	"slices"

	"github.com/yuin/goldmark/v2/ast"
)

var (
	looksFolded = regexp.MustCompile(`(?i)\{[^{}]*\b(?:fold|folded)(?:[^\w-]|$)|\.folded\s*\}`)
	looksLikeID = regexp.MustCompile(`\{:?` + anySpace + `*#\pL`)
	// foldedInName matches an id and classes with a space missing, or with the verb as a class.
	foldedInName = regexp.MustCompile(`(?i)\.folded\b| fold(?: |$)`)
)

const foldingAdvice = "nothing is folded here; write a heading such as " +
	"`### Why? {#why .folded}` on one line, outside lists and quotes"

// headingWarnings names the lines whose braces do not do what they were probably meant to.
func (d *Document) headingWarnings() (list []string) {
	prose, warnings := map[int][]byte{}, map[int]string{}
	d.eachNode(func(n ast.Node) {
		if words, isText := n.(*ast.Text); isText {
			line := d.lineAt(words.Value.Index().Start)
			prose[line] = append(prose[line], words.Value.Bytes(d.body)...)
		}
		if d.images == "" && d.failsToFold(n) {
			warnings[d.lineAt(n.Pos())] = foldingAdvice
		}
	})
	for line, words := range prose {
		if looksFolded.Match(words) {
			warnings[line] = foldingAdvice
		} else if d.images != "" && looksLikeID.Match(words) {
			warnings[line] = "these braces are published as text; an anchor such as `{#why}` " +
				"belongs at the end of a heading"
		}
	}
	for _, line := range slices.Sorted(maps.Keys(warnings)) {
		list = append(list, d.at(line, "%s", warnings[line]))
	}
	return list
}

func (d *Document) failsToFold(n ast.Node) bool {
	if isFolded(n) {
		return n.Parent() != d.root
	}
	return n.Kind() == ast.KindHeading &&
		foldedInName.MatchString(attribute(n, "id")+" "+attribute(n, "class"))
}
