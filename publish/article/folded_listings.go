package article

import (
	"bytes"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// foldMark ends the first line of a fence that is published under a question.
var foldMark = regexp.MustCompile(`\s*\{fold="([^"]+)"\}$`)

// foldedListing is such a fence. It stands at the top level, and has at least one line.
type foldedListing struct {
	*ast.CodeBlock
	question  string
	markStart int // in the source
}

func (d *Document) foldedListings() (list []foldedListing) {
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		block, isFence := asFence(n)
		if !isFence || block.Info.IsEmpty() || len(linesOf(block)) == 0 {
			continue
		}
		if m := foldMark.FindSubmatch(block.Info.Bytes(d.body)); m != nil &&
			!strings.EqualFold(d.language(block), "highwater") {
			list = append(list, foldedListing{CodeBlock: block, question: string(m[1]),
				markStart: block.Info.Index().Stop - len(m[0])})
		}
	}
	return list
}

func (d *Document) tagsOf(l foldedListing) (start, end string) {
	attributes := `class="` + asideClass + `" markdown="1"`
	if d.Habr {
		return spoilerStart(l.question), spoilerEnd
	} else if d.MDX {
		attributes = `className="` + asideClass + `"`
	}
	return "<details " + attributes + ">\n<summary>" + escape(l.question) + "</summary>",
		"</details>"
}

func (d *Document) foldListings() {
	for _, l := range d.foldedListings() {
		if d.leavesOut(l) {
			d.root.ReplaceChild(l.CodeBlock, rawHTML(""))
			continue
		}
		start, end := d.tagsOf(l)
		d.root.InsertBefore(l.CodeBlock, rawHTML(start))
		d.root.InsertAfter(l.CodeBlock, rawHTML(end))
	}
}

// listingEdits is foldListings for a site generator, which does not get the mark.
func (d *Document) listingEdits() (edits []edit) {
	for _, l := range d.foldedListings() {
		start, end := d.tagsOf(l)
		first := d.lineAt(l.markStart)
		last := min(first+len(linesOf(l.CodeBlock))+1, len(d.lineStarts))
		from := d.lineStarts[first-1]
		to := d.lineStarts[last-1] + len(bytes.TrimRight(d.line(last), "\r\n"))
		if d.leavesOut(l) {
			edits = append(edits, edit{start: from, stop: to})
			continue
		}
		edits = append(edits, edit{start: from, stop: l.Info.Index().Stop,
			text: start + "\n\n" + string(d.source[from:l.markStart])},
			edit{start: to, stop: to, text: "\n\n" + end + "\n"})
	}
	return edits
}
