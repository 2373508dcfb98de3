package article

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/text"
)

// diagramLanguages are those of listings that other tools draw.
var diagramLanguages = []string{"mermaid", "plantuml", "puml", "graphviz", "dot", "d2"}

func (d *Document) isDiagram(block *ast.CodeBlock) bool {
	return slices.Contains(diagramLanguages, strings.ToLower(d.language(block)))
}

// leavesOut reports whether a listing is not published. A fold promises a picture, which neither a
// finished page nor Habr can draw.
func (d *Document) leavesOut(l foldedListing) bool {
	return (d.IsPage || d.Habr) && d.isDiagram(l.CodeBlock)
}

// diagramWarnings names each diagram that stays source text, or is left out.
func (d *Document) diagramWarnings() (list []string) {
	if !d.IsPage && !d.Habr {
		return nil
	}
	folded := d.foldedListings()
	d.eachNode(func(n ast.Node) {
		block, isFence := asFence(n)
		if !isFence || !d.isDiagram(block) {
			return
		}
		key := "author.diagram-as-text"
		isThis := func(l foldedListing) bool { return l.CodeBlock == block }
		if slices.ContainsFunc(folded, isThis) {
			key = "author.diagram-left-out"
		}
		list = append(list, d.at(d.lineAt(block.Info.Index().Start), "%s",
			d.say(key, "language", d.language(block))))
	})
	return list
}

// pageWarnings names each line of which a finished page would lose something.
func (d *Document) pageWarnings() (list []string) {
	if !d.IsPage {
		return nil
	}
	byLine := map[int]string{}
	for line, words := range d.unpublishedWords() {
		byLine[line] = d.say("author.words-left-out", "words", words)
	}
	d.eachNode(func(n ast.Node) {
		_, dropping := d.wordsOfHTML(n)
		for _, line := range dropping {
			byLine[line] = d.say("author.html-left-out")
		}
		if line := d.unclosedComment(n); line > 0 {
			byLine[line] = d.say("author.comment-unclosed")
		}
	})
	for _, line := range slices.Sorted(maps.Keys(byLine)) {
		list = append(list, d.at(line, "%s", byLine[line]))
	}
	return list
}

var (
	// silentMarkup matches what has letters or digits, and is no words: the number of an item, the
	// label of a footnote, and the start of a fence.
	silentMarkup = regexp.MustCompile("^[\\s>]*(?:(?:\\d+[.)]|[-+*])\\s+)*(?:(?:```|~~~).*)?" +
		`|\[\^[^\]\s]+\]`)
	// linkDefinition matches its label, its address and its title, which may each begin a line.
	linkDefinition = regexp.MustCompile(`(?m)^[ \t>]*\[[^\]]+\]:[\s>]*<?([^\s>]+).*` +
		`(?:\n[ \t>]*["'(].*)?`)
)

// unpublishedWords returns, by line, those that Markdown has in no node: the cells that a table's
// header lacks, a footnote or a link's definition that nothing uses, or an admonition's title.
func (d *Document) unpublishedWords() map[int]string {
	rest, addresses := bytes.Clone(d.body), map[string]bool{}
	d.eachNode(func(n ast.Node) {
		for _, s := range d.publishedBy(n) {
			copy(rest[s.Start:s.Stop], bytes.Repeat([]byte(" "), s.Stop-s.Start))
		}
		addresses[destinationOf(n).Str(d.body)] = true
	})
	for _, m := range linkDefinition.FindAllSubmatchIndex(rest, -1) {
		if addresses[string(rest[m[2]:m[3]])] {
			copy(rest[m[0]:m[1]], bytes.Repeat([]byte(" "), m[1]-m[0]))
		}
	}
	lost := map[int]string{}
	for i, start := range d.lineStarts {
		line := rest[start : start+len(d.line(i+1))]
		words := bytes.FieldsFunc(silentMarkup.ReplaceAll(line, nil),
			func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
		if len(words) > 0 {
			lost[i+1] = string(bytes.Join(words, []byte(" ")))
		}
	}
	return lost
}

// publishedBy returns the source that a node itself shows or uses.
func (d *Document) publishedBy(node ast.Node) []text.Segment {
	if tail, isLink := placeOf(node, tailAttribute); isLink {
		return []text.Segment{tail}
	}
	if braces, hasBraces := placeOf(node, bracesAttribute); hasBraces {
		return []text.Segment{braces}
	}
	switch n := node.(type) {
	case *ast.Text, *ast.CodeSpan:
		return wordsIn(n)
	case *ast.AutoLink:
		return segmentsOf(n.Label)
	case *ast.CodeBlock:
		return linesOf(n)
	}
	return rawSegments(node)
}

// wordsIn is the source of a piece of text or of code in a line.
func wordsIn(node ast.Node) []text.Segment {
	switch n := node.(type) {
	case *ast.Text:
		return segmentsOf(n.Value)
	case *ast.CodeSpan:
		return segmentsOf(n.Value)
	}
	return nil
}

func destinationOf(node ast.Node) text.SingleLineValue {
	switch n := node.(type) {
	case *ast.Link:
		return n.Destination
	case *ast.Image:
		return n.Destination
	}
	return text.SingleLineValue{}
}
