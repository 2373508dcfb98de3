package article

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/yuin/goldmark/ast"
	extended "github.com/yuin/goldmark/extension/ast"
)

// A heading with the class "folded" hides the text up to the next heading. Below the level of a
// section, it begins an aside.

const (
	sectionLevel = 2
	asideClass   = "highwater-aside" // as in web/embed
)

func isFolded(n ast.Node) bool {
	return n.Kind() == ast.KindHeading && attribute(n, "class") == "folded"
}

func isAside(n ast.Node) bool { return isFolded(n) && n.(*ast.Heading).Level > sectionLevel }

// IsAside reports whether the block is the heading of an aside.
func (b *Block) IsAside() bool { return b.Folded && b.Level > sectionLevel }

// lastUnder returns the last node before the next heading or the footnotes.
func lastUnder(heading ast.Node) ast.Node {
	last := heading
	for n := heading.NextSibling(); n != nil; n = n.NextSibling() {
		if n.Kind() == ast.KindHeading || n.Kind() == extended.KindFootnoteList {
			break
		}
		last = n
	}
	return last
}

// foldSections puts each folded heading and its text into a <details>.
func (d *Document) foldSections() {
	level := 1 // of the last heading that is not folded
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		heading, isHeading := n.(*ast.Heading)
		if !isHeading {
			continue
		}
		if !isFolded(n) {
			level = heading.Level
			continue
		}
		class := "folded"
		if isAside(n) {
			class, heading.Level = asideClass, min(heading.Level, level+1) // no level is skipped
		}
		d.root.InsertAfter(d.root, lastUnder(n), rawHTML("</details>\n"))
		d.root.InsertBefore(d.root, n, rawHTML(`<details class="`+class+`"><summary>`))
		d.root.InsertAfter(d.root, n, rawHTML("</summary>"))
	}
}

// asideEdits folds the asides for a site generator. With plain images they become plain sections.
func (d *Document) asideEdits() (edits []edit) {
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		if !isAside(n) {
			continue
		}
		heading, line := n.(*ast.Heading), d.lineAt(n.Pos())
		opening := edit{start: d.lineStarts[line-1]}
		opening.stop = opening.start + len(bytes.TrimRight(d.line(line), "\r\n"))
		if d.images != "" {
			opening.text = strings.Repeat("#", heading.Level) + " " +
				string(n.Lines().Value(d.body))
			edits = append(edits, opening)
			continue
		}
		opening.text = "\n" + d.asideStart(heading) + "\n"
		end := len(d.source)
		if next, isHeading := lastUnder(n).NextSibling().(*ast.Heading); isHeading {
			end = d.lineStarts[d.lineAt(next.Pos())-1]
		}
		edits = append(edits, opening, edit{start: end, stop: end, text: "\n\n</details>\n\n"})
	}
	return edits
}

func (d *Document) asideStart(heading *ast.Heading) string {
	var question strings.Builder
	for _, span := range (blockReader{Document: d}).spans(heading, Span{}) {
		if span.Code {
			question.WriteString("<code>" + escape(span.Text) + "</code>")
		} else {
			question.WriteString(escape(span.Text))
		}
	}
	attributes := `class="` + asideClass + `" markdown="1"` // for MkDocs and Jekyll
	if d.MDX {
		attributes = `className="` + asideClass + `"`
	}
	return fmt.Sprintf("<details %s>\n"+`<summary><h%d id="%s">%s</h%[2]d></summary>`, attributes,
		heading.Level, escapeAttribute(attribute(heading, "id")), question.String())
}

// figuresAround returns those of an aside, or else those outside all asides, or else all.
func (d *Document) figuresAround(aside string) (figures []*Figure) {
	for _, wanted := range []string{aside, ""} {
		for _, f := range d.Figures {
			if f.Aside == wanted {
				figures = append(figures, f)
			}
		}
		if figures != nil {
			return figures
		}
	}
	return d.Figures
}
