package article

import (
	"regexp"
	"slices"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// A block of a plan with the key "under" stands right under one sentence, so the paragraph is split
// there. No word changes.

// sentenceGap is the white space before a sentence that would also begin a paragraph. Any other
// could turn into a list, a quote or a heading at the start of a line.
var sentenceGap = regexp.MustCompile("^([\\s\\pZ]+)(?:[\\pL«\"(_]|`[^`]|\\*+\\pL|\\d+[^\\d.)])")

// splitFor returns the document with a paragraph's end after each sentence that a plan names.
func (d *Document) splitFor(plan *Document) (*Document, error) {
	var edits []edit
	for _, f := range d.lacking(plan.entries()) {
		if gap, found := d.gapUnder(f); found && !slices.Contains(edits, gap) {
			edits = append(edits, gap)
		}
	}
	if edits == nil {
		return d, nil
	}
	source, origins := d.edited(edits)
	split := &Document{Name: d.Name, source: source, origins: origins}
	// Each part of a line that an outline has marked is such a line too.
	wasMarked := map[int]bool{}
	for _, o := range d.origins {
		wasMarked[o.line] = wasMarked[o.line] || o.written != ""
	}
	lines := strings.Split(string(source), d.newline())
	for i, o := range origins[:min(len(origins), len(lines))] {
		if wasMarked[o.line] && o.written == "" {
			origins[i].written = lines[i]
		}
	}
	return parse(split)
}

// gapUnder finds the space after a block's sentence, if its paragraph goes on and can be split.
func (d *Document) gapUnder(f *Figure) (gap edit, found bool) {
	text := d.sections()
	headings := text.Find(f.Section())
	if f.value("under") == "" || len(headings) != 1 {
		return gap, false
	}
	quote, found := text.Quote(f.value("under"), headings[0]+1)
	if !found || !text.Section(headings[0], nil).Holds(quote.Line) {
		return gap, false
	}
	place := d.placeOf(quote)
	if place == nil || !d.isInPlainText(place[1]) {
		return gap, false
	}
	space := sentenceGap.FindSubmatch(d.source[place[1]:])
	if space == nil {
		return gap, false
	}
	return edit{start: place[1], stop: place[1] + len(space[1]),
		text: d.newline() + d.newline()}, true
}

// isInPlainText reports whether an offset is inside a paragraph, and outside any list, quote, link,
// emphasis, code or element of HTML.
func (d *Document) isInPlainText(offset int) bool {
	for block := d.root.FirstChild(); block != nil; block = block.NextSibling() {
		if block.Kind() != ast.KindParagraph {
			continue
		}
		open := 0 // elements of raw HTML
		for n := block.FirstChild(); n != nil; n = n.NextSibling() {
			if tag, isTag := n.(*ast.RawHTML); isTag {
				open += 1 - 2*strings.Count(tag.Value.Str(d.body), "</")
			}
			words, isText := n.(*ast.Text)
			if isText && words.Value.Index().Start <= offset && offset <= words.Value.Index().Stop {
				return open == 0 && (offset < words.Value.Index().Stop || n.NextSibling() != nil)
			}
		}
	}
	return false
}
