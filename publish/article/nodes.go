package article

import (
	"io"
	"slices"

	"github.com/yuin/goldmark/v2/ast"
	extended "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/renderer"
	"github.com/yuin/goldmark/v2/text"
)

var kindMarkup, kindFootnotes = ast.NewNodeKind("Markup"), ast.NewNodeKind("Footnotes")

// ownNode is what this package adds to the tree: finished markup, which the renderer must not treat
// as an author's raw HTML, or the list of the footnotes.
type ownNode struct {
	ast.BaseBlock
	kind   ast.NodeKind
	markup string
}

func newNode(kind ast.NodeKind, markup string) ast.Node {
	n := &ownNode{kind: kind, markup: markup}
	n.Init(n)
	return n
}

// Kind is kindMarkup or kindFootnotes.
func (n *ownNode) Kind() ast.NodeKind { return n.kind }

// Dump is for the library's debugging.
func (n *ownNode) Dump([]byte) *ast.NodeDump { return ast.NewNodeDump(n, nil) }

// rawHTML is a node that is written as it is.
func rawHTML(html string) ast.Node { return newNode(kindMarkup, html) }

func writeMarkup(w io.Writer, _ []byte, n ast.Node, entering bool, _ renderer.Context,
) (status ast.WalkStatus, err error) {
	if entering {
		_, err = io.WriteString(w, n.(*ownNode).markup)
	}
	return ast.WalkContinue, err
}

// gatherFootnotes moves those that are used to the end, where a reader meets them, and drops the
// others.
func (d *Document) gatherFootnotes() {
	var notes []*extended.FootnoteDefinition
	numbers := map[string]int{}
	d.eachNode(func(n ast.Node) {
		switch n := n.(type) {
		case *extended.FootnoteDefinition:
			notes = append(notes, n)
		case *extended.FootnoteReference:
			numbers[n.Label.Str(d.body)] = n.Index
		}
	})
	number := func(n *extended.FootnoteDefinition) int { return numbers[n.Label.Str(d.body)] }
	slices.SortStableFunc(notes,
		func(a, b *extended.FootnoteDefinition) int { return number(a) - number(b) })
	list := newNode(kindFootnotes, "")
	for _, note := range notes {
		note.Parent().RemoveChild(note)
		if number(note) > list.ChildCount() { // a label's first definition counts
			list.AppendChild(note)
		}
	}
	if list.HasChildren() {
		d.root.AppendChild(list)
	}
}

func isBlock(n ast.Node) bool {
	_, is := n.(ast.BlockNode)
	return is
}

// linesOf is the source of a block, without its marks and fences.
func linesOf(n ast.Node) []text.Segment {
	switch n := n.(type) {
	case *ast.CodeBlock:
		return n.Value.Segments()
	case *ast.HTMLBlock:
		return n.Value.Segments()
	case ast.BlockNode:
		return n.Source()
	}
	return nil
}

func (d *Document) sourceOf(n ast.Node) string {
	return text.NewLinesFromSegments(linesOf(n)).Str(d.body)
}

func asFence(n ast.Node) (block *ast.CodeBlock, isFence bool) {
	block, isCode := n.(*ast.CodeBlock)
	return block, isCode && block.CodeBlockKind == ast.CodeBlockKindFenced
}

// language is the first word after a fence.
func (d *Document) language(block *ast.CodeBlock) string {
	language, _ := block.Language(d.body)
	return language
}

func segmentsOf(value text.Value) (segments []text.Segment) {
	for _, index := range value.Indices() {
		segments = append(segments, text.NewSegment(index.Start, index.Stop))
	}
	return segments
}

// attribute is a value that setAttribute has set.
func attribute(n ast.Node, name string) string {
	value, _ := n.Attribute(name)
	return value.Str(nil)
}

func setAttribute(n ast.Node, name, value string) {
	n.SetAttribute(name, text.NewMultiLineValueFromString(value, text.IdentityDecoder))
}

// placeOf is the part of the source that setPlace has noted under a name.
func placeOf(n ast.Node, name string) (place text.Segment, found bool) {
	value, found := n.Attribute(name)
	return text.NewSegment(value.Index().Start, value.Index().Stop), found
}

func setPlace(n ast.Node, name string, start, stop int) {
	n.SetAttribute(name,
		text.NewMultiLineValueFromIndex(text.NewIndex(start, stop), text.IdentityDecoder))
}
