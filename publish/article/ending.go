package article

import (
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// endingMark stands in the book where the reader's designs are summed up. In an author's article it
// is a comment like any other.
const endingMark = "<!-- highwater: ending -->"

// EndingID is its anchor, as in web/chapter.html.
const EndingID = "ending"

// ending is nil if the document has no such mark.
func (d *Document) ending() ast.Node {
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		if d.isEnding(n) {
			return n
		}
	}
	return nil
}

func (d *Document) isEnding(n ast.Node) bool {
	return n.Kind() == ast.KindHTMLBlock &&
		strings.TrimSpace(d.sourceOf(n)) == endingMark
}

// FillEnding replaces that mark, if there is one. It must be called before HTML.
func (d *Document) FillEnding(markup func() (string, error)) error {
	mark := d.ending()
	if mark == nil {
		return nil
	}
	html, err := markup()
	d.root.ReplaceChild(mark, rawHTML(html+"\n"))
	return err
}
