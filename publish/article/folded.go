package article

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// A heading with the class "folded" hides the text up to the next heading. Below the level of a
// section, it begins an aside.

const (
	sectionLevel = 2
	foldedClass  = "folded"
	asideClass   = "highwater-aside" // as in web/embed
)

func isFolded(n ast.Node) bool {
	return n.Kind() == ast.KindHeading && slices.ContainsFunc(classesOf(n), folds)
}

func classesOf(n ast.Node) []string { return strings.Fields(attribute(n, "class")) }

func folds(class string) bool { return strings.EqualFold(class, foldedClass) }

func isAside(n ast.Node) bool { return isFolded(n) && n.(*ast.Heading).Level > sectionLevel }

// IsAside reports whether the block is the heading of an aside.
func (b *Block) IsAside() bool { return b.Folded && b.Level > sectionLevel }

// lastUnder returns the last node before the next heading or the footnotes.
func lastUnder(heading ast.Node) ast.Node {
	last := heading
	for n := heading.NextSibling(); n != nil; n = n.NextSibling() {
		if n.Kind() == ast.KindHeading || n.Kind() == kindFootnotes {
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
		class := foldedClass
		if isAside(n) {
			class, heading.Level = asideClass, min(heading.Level, level+1) // no level is skipped
		}
		d.root.InsertAfter(lastUnder(n), rawHTML("</details>\n"))
		d.root.InsertBefore(n, rawHTML(`<details class="`+class+`"><summary>`))
		d.root.InsertAfter(n, rawHTML("</summary>"))
	}
}

// foldingEdits is foldSections for a site generator, with the tags that it takes.
func (d *Document) foldingEdits(startTag func(*ast.Heading) string, endTag string) (edits []edit) {
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		if !isFolded(n) {
			continue
		}
		first, last := d.linesOfFolded(n)
		opening := edit{start: d.lineStarts[first-1],
			stop: d.lineStarts[last-1] + len(bytes.TrimRight(d.line(last), "\r\n")),
			text: "\n" + startTag(n.(*ast.Heading)) + "\n"}
		end := len(d.source)
		if next, isHeading := lastUnder(n).NextSibling().(*ast.Heading); isHeading {
			end = d.lineStarts[d.lineAt(next.Pos())-1]
		}
		edits = append(edits, opening, edit{start: end, stop: end, text: "\n\n" + endTag + "\n\n"})
	}
	return edits
}

// linesOfFolded includes the line under a heading that is written without #.
func (d *Document) linesOfFolded(heading ast.Node) (first, last int) {
	braces, _ := placeOf(heading, bracesAttribute)
	first, last = d.lineAt(heading.Pos()), d.lineAt(braces.Start)
	if isUnderlined := heading.Pos() == linesOf(heading)[0].Start; isUnderlined {
		last++
	}
	return first, last
}

func (d *Document) foldStart(heading *ast.Heading) string {
	var question strings.Builder
	for _, span := range (blockReader{Document: d}).spans(heading, Span{}) {
		if span.Code {
			question.WriteString("<code>" + escape(span.Text) + "</code>")
		} else {
			question.WriteString(escape(span.Text))
		}
	}
	class, classKey, inside := foldedClass, "class", ` markdown="1"` // for MkDocs and Jekyll
	if isAside(heading) {
		class = asideClass
	}
	if d.MDX {
		classKey, inside = "className", ""
	}
	own := fmt.Sprintf(`id="%s"`, escapeAttribute(attribute(heading, "id")))
	if others := slices.DeleteFunc(classesOf(heading), folds); len(others) > 0 {
		own += fmt.Sprintf(` %s="%s"`, classKey, escapeAttribute(strings.Join(others, " ")))
	}
	return fmt.Sprintf("<details %s=\"%s\"%s>\n<summary><h%d %s>%s</h%[4]d></summary>", classKey,
		class, inside, heading.Level, own, question.String())
}

// isFolded reports whether a reader must open something to see the figure.
func (f *Figure) isFolded() bool { return f.Aside != "" || f.value("fold") != "" }

// underQuestion makes an aside of a figure with the key fold. Unlike a folded heading, it hides
// none of the text after it, and adds nothing to a table of contents.
func (f *Figure) underQuestion(figure, classKey string) string {
	if f.value("fold") == "" {
		return figure
	}
	return fmt.Sprintf(`<details %s="%s"><summary>%s</summary>%s</details>`, classKey, asideClass,
		escape(f.value("fold")), figure)
}

// imageUnderQuestion is underQuestion for the paragraphs of a plain image.
func (d *Document) imageUnderQuestion(f *Figure, paragraphs []string) []string {
	question := f.value("fold")
	if question == "" {
		return paragraphs
	}
	start, end := "<details><summary>"+escape(question)+"</summary>", "</details>"
	if d.Habr {
		start, end = spoilerStart(question), spoilerEnd
	}
	return slices.Concat([]string{start}, paragraphs, []string{end})
}

// figuresAround returns those of an aside, or else those outside all asides, or else all.
func (d *Document) figuresAround(aside string) (figures []*Figure) {
	for _, wanted := range []string{aside, ""} {
		for _, f := range d.Figures {
			if f.Aside == wanted && f.value("fold") == "" {
				figures = append(figures, f)
			}
		}
		if figures != nil {
			return figures
		}
	}
	return d.Figures
}
