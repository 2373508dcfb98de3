package article

import (
	"bytes"
	"fmt"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
)

// A cue becomes an element at the end of its paragraph, which web/embed/cues.js follows. Its still
// is inside that element, so that the paragraph's neighbours stay what the author has written.

// element holds a still. A cue that shares one is marked too, and stays empty.
func (c *cueLink) element(still string) string {
	tag := "<span"
	for _, a := range []struct{ name, value string }{{"highwater-cue", c.Stop}, {"from", c.From},
		{"choice", c.Choice}, {"figure", c.query().Get("figure")}} {
		if a.value != "" {
			tag += fmt.Sprintf(` data-%s="%s"`, a.name, escape(a.value))
		}
	}
	switch {
	case still == "":
		return tag + "></span>"
	case c.SharesStill:
		return tag + ` data-highwater-still="shared"></span>`
	}
	return tag + ` data-highwater-still="own">` + still + "</span>"
}

// MomentStills returns the markup of each of the figure's Moments, for Document.StillsOf.
func (f *Figure) MomentStills(root string) (list []string) {
	for i := range f.DrawnMoments {
		list = append(list, f.momentStill(i, page{root: root}))
	}
	return list
}

func (f *Figure) momentStill(index int, p page) (markup string) {
	m, line := f.DrawnMoments[index], f.lineOfMoment(index)
	if m.Value != "" {
		markup = "<b>" + escape(m.Value) + "</b>"
	}
	clip := ""
	if m.Clip != "" {
		clip = attributeMarkup("data-clip", p.root+m.Clip)
	}
	markup += "<picture" + clip + ">" + p.sources(m.Stills, momentAlt(m.Value, line)) + "</picture>"
	if f.repeatsLine(index) {
		line = ""
	}
	return markup + "<small>" + escape(line) + "</small>"
}

// lineOfMoment prefers a fixed line of the author, which no drawing holds.
func (f *Figure) lineOfMoment(index int) string {
	key := linePrefix + f.Moments[index].Stop
	if f.value(key) != "" && f.isFixed(key) {
		return f.value(key)
	}
	return f.DrawnMoments[index].Line
}

func momentAlt(value, line string) string {
	if value == "" {
		return line
	}
	return asSentence(value) + " " + line
}

// asSentence ends a value with a full stop, unless it has a mark of its own, as "вкл." does.
func asSentence(value string) string {
	if strings.TrimRight(value, ".?!") != value {
		return value
	}
	return value + "."
}

// momentImageName sorts right after the name of the figure's own image.
func (f *Figure) momentImageName(index int) string {
	return fmt.Sprintf("%02d-%s_%02d.png", f.number, fileName(f.Lesson), index+1)
}

// replaceCues puts their elements into the document's tree.
func (d *Document) replaceCues() error {
	isPlayed := d.texts != nil
	for _, c := range d.cues {
		if c.move != "" && !isPlayed {
			return fmt.Errorf("%s", d.at(c.line, "cue %.80q: a page that plays its figures "+
				"later cannot look a move up; name its value with set.NAME=VALUE", c.fragment))
		}
		still, err := d.stillInPage(c)
		if err != nil {
			return err
		}
		c.unwrap("", "")
		c.paragraph.AppendChild(rawHTML(c.element(still)))
	}
	return nil
}

// stillInPage is empty if the page has none, or the figure has mistakes.
func (d *Document) stillInPage(c *cueLink) (string, error) {
	if d.StillsOf == nil || c.Figure < 0 {
		return "", nil
	}
	stills, err := d.StillsOf(d.Figures[c.Figure])
	if err != nil || c.Moment >= len(stills) {
		return "", err
	}
	return stills[c.Moment], nil
}

// cueEdits is replaceCues for a site generator. With plain images, anchorEdits removes the links,
// and each still is a paragraph of its own.
func (d *Document) cueEdits(root string) (edits []edit) {
	for _, c := range d.cues {
		f, end := d.Figures[c.Figure], d.endOfParagraph(c.paragraph)
		isDrawn := c.Moment < len(f.DrawnMoments)
		if d.images != "" {
			if isDrawn && !c.SharesStill {
				text := d.paragraphsAfter(c.paragraph, d.plainMoment(f, c.Moment, root))
				edits = append(edits, edit{start: end, stop: end, text: text})
			}
			continue
		}
		still := ""
		if isDrawn {
			still = f.momentStill(c.Moment, page{root: root, jsx: d.MDX})
		}
		edits = append(edits, d.unlinkEdits(c.stopLink)...)
		edits = append(edits, edit{start: end, stop: end, text: c.element(still)})
	}
	return edits
}

// plainMoment returns the image, and under it its value and its line, if it has any.
func (d *Document) plainMoment(f *Figure, index int, root string) []string {
	m := f.DrawnMoments[index]
	image := plainImage{source: root + f.momentImageName(index), width: m.Width,
		alt: momentAlt(m.Value, m.Line)}
	var words []string
	if m.Value != "" {
		words = append(words, "**"+escape(asSentence(m.Value))+"**")
	}
	if m.Line != "" && !f.repeatsLine(index) {
		words = append(words, "*"+escape(m.Line)+"*")
	}
	if words == nil {
		return []string{d.imageMarkup(f, image)}
	}
	return []string{d.imageMarkup(f, image), strings.Join(words, " ")}
}

// endOfParagraph is the offset after its last word.
func (d *Document) endOfParagraph(paragraph ast.Node) int {
	lines := linesOf(paragraph)
	last := lines[len(lines)-1]
	return last.Start + len(bytes.TrimRight(d.body[last.Start:last.Stop], " \t\r\n"))
}

// paragraphsAfter is the text that adds some at the end of a paragraph, in its quotes and lists.
func (d *Document) paragraphsAfter(paragraph ast.Node, added []string) string {
	start := linesOf(paragraph)[0].Start
	first := d.lineAt(start)
	marks := strings.TrimPrefix(string(d.source[d.lineStarts[first-1]:start]), byteOrderMark)
	indent := strings.Map(func(r rune) rune {
		if r == '>' || r == '\t' {
			return r
		}
		return ' ' // a list's bullet or number
	}, marks)
	newline := d.newline()
	gap := newline + strings.TrimRight(indent, " \t") + newline + indent
	text := gap + strings.Join(added, gap)
	next := d.lineAt(d.endOfParagraph(paragraph)) + 1
	if !isBlank(d.line(next)) && !precedesListItem(paragraph) {
		text += newline + strings.TrimRight(indent, " \t")
	}
	return text
}
