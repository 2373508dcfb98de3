package article

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/yuin/goldmark/v2/ast"

	"highwater/book/link"
)

// elementKeys become attributes of the element as they are written.
var elementKeys = []string{"id", "variant", "set", "rename", "scene", "from", "to", "at", "show",
	"hide", "control", "theme", "steps", "follow", "plays", "still"}

// Markdown returns the source with the figures in place of their blocks. Root is the address of
// the directory with Files, and ends in a slash. Call it only if Play succeeded.
func (d *Document) Markdown(root string) []byte {
	edits := d.foldingEdits(d.foldStart, "</details>")
	if d.images != "" {
		edits = d.anchorEdits()
	}
	if d.Habr {
		edits = append(d.habrEdits(), edits...)
	}
	edits = append(edits, d.listingEdits()...)
	styledFirst := d.styledBeforeFigures()
	// styled puts the style sheet into that node's element, after its start tag. At the start of a
	// line, a <link> would turn the whole paragraph into HTML.
	styled := func(n ast.Node, element string) string {
		if n != styledFirst {
			return element
		}
		return strings.Replace(element, ">", ">"+page{root: root, jsx: d.MDX}.styleSheet(), 1)
	}
	for i, f := range d.Figures {
		paragraphs := []string{f.figure(page{root: root, site: d.Site, jsx: d.MDX, first: i == 0})}
		if d.images != "" {
			image := slices.Concat(d.plainImage(f, root), d.linksHint(f), f.plainExercise())
			paragraphs = d.imageUnderQuestion(f, image)
		}
		edits = append(edits, d.replaceBlock(f, paragraphs))
	}
	for _, f := range d.declarations {
		edits = append(edits, d.replaceBlock(f, nil))
	}
	for _, f := range d.questions {
		paragraphs := []string{styled(f.node, f.questionMarkup())}
		if d.images != "" {
			paragraphs = f.plainExercise()
		}
		edits = append(edits, d.replaceBlock(f, paragraphs))
	}
	for _, l := range d.links {
		if l.isLed && d.images == "" && !l.isTerm() {
			edits = append(edits, l.addressEdit())
		}
		for i, part := range l.markup {
			if d.images == "" && l.isTerm() {
				tags := []string{styled(l.node, d.termStart(l)), termEnd}
				edits = append(edits, edit{start: part.Start, stop: part.Stop, text: tags[i]})
			}
		}
	}
	edits = append(edits, d.cueEdits(root)...)
	slices.SortStableFunc(edits, func(a, b edit) int { return a.start - b.start })
	var out []byte
	copied := 0
	for _, e := range edits {
		if e.start < copied { // a link in the heading of an aside
			continue
		}
		out = append(append(out, d.source[copied:e.start]...), e.text...)
		copied = e.stop
	}
	return append(out, d.source[copied:]...)
}

// styledBeforeFigures returns the first term or question, if it comes before the first figure. A
// browser may paint it before it reaches that figure's style sheet, and the text would then move.
func (d *Document) styledBeforeFigures() (first ast.Node) {
	if len(d.Figures) == 0 {
		return nil
	}
	line := d.Figures[0].line
	for _, l := range d.links {
		if l.isTerm() && l.line < line {
			first, line = l.node, l.line
		}
	}
	if len(d.questions) > 0 && d.questions[0].line < line {
		return d.questions[0].node
	}
	return first
}

// edit replaces the source between two offsets.
type edit struct {
	start, stop int
	text        string
}

func (d *Document) replaceBlock(f *Figure, paragraphs []string) edit {
	first, last := d.line(f.line), d.line(f.last)
	indent := string(fenceLine.FindSubmatch(last)[1])
	newline := string(first[len(bytes.TrimRight(first, "\r\n")):])
	blank := newline + strings.TrimRight(indent, " \t")
	text := strings.Join(paragraphs, blank+newline+indent)

	// A fence needs no blank lines around it, but its replacement does.
	if f.node.PreviousSibling() != nil && !isBlank(d.line(f.line-1)) {
		text = newline + indent + text
	}
	if !isBlank(d.line(f.last+1)) && !precedesListItem(f.node) {
		text += blank
	}
	return edit{start: d.lineStarts[f.line-1] + len(fenceLine.FindSubmatch(first)[1]),
		stop: d.lineStarts[f.last-1] + len(bytes.TrimRight(last, "\r\n")), text: text}
}

// plainImage is a picture for a page without scripts. Its width is in points.
type plainImage struct {
	source, alt string
	width       float32
}

// imageMarkup leads to the figure on a site, if one can open it.
func (d *Document) imageMarkup(f *Figure, image plainImage) string {
	address := ""
	if d.Site != "" && !f.needsItsFile() {
		back, _ := d.ownAddress() // the lesson's page leads there; see web/js/post.js
		address = f.lessonAddress(d.Site, back)
	}
	if d.Habr {
		return image.sized(address)
	}
	markup := fmt.Sprintf("![%s](%s)", escapeAlt(image.alt), image.source)
	if address == "" {
		return markup
	}
	return fmt.Sprintf("[%s](%s)", markup, address)
}

// plainImage returns the block's moments, the image, its line unless that is drawn in it, and the
// caption.
func (d *Document) plainImage(f *Figure, root string) (paragraphs []string) {
	for i := range f.ownMoments {
		paragraphs = append(paragraphs, d.plainMoment(f, i, root)...)
	}
	line := ""
	if !f.isOnlyMoments(d.images) {
		image := plainImage{source: root + f.imageName(), alt: f.Alt, width: f.ImageWidth}
		paragraphs = append(paragraphs, d.imageMarkup(f, image))
		if f.hasLines() && !f.DrawsLines {
			line = f.stillLine
		}
	}
	for _, text := range []string{line, f.value("caption")} {
		if text != "" {
			paragraphs = append(paragraphs, "*"+escape(text)+"*")
		}
	}
	if label, last := f.captionLabel(), len(paragraphs)-1; label != "" {
		paragraphs[last] = "**" + label + "** " + paragraphs[last]
	}
	return paragraphs
}

// needsItsFile reports whether no site can open the figure. A history travels in its link.
func (f *Figure) needsItsFile() bool { return f.isOwn() && !f.isHistory() }

// lessonAddress opens the whole lesson on a site, in the figure's run and at its still. A history
// opens on its table, or at the start of the followed record's steps.
func (f *Figure) lessonAddress(site, back string) string {
	page, keys := f.Lesson, link.Link{}.WithOptional("at", f.Still)
	if f.isHistory() {
		page, keys = "open", link.To(f.Lesson).With("history", f.played.History.Link)
		if f.value("follow") != "" {
			keys = keys.With("steps", "start")
		}
	} else if f.IsStepped() {
		keys = keys.With("at", f.lastStop).With("steps", "start")
	}
	keys = keys.Merge(f.link.Filter(func(key string) bool {
		return key == "variant" || key == "rename" || key == "follow" ||
			strings.HasPrefix(key, settingPrefix)
	}))
	site = strings.NewReplacer("(", "%28", ")", "%29", " ", "%20").Replace(site)
	return keys.With("back", back).On(site + f.lang + "/" + page + "/").String()
}

func isBlank(line []byte) bool { return len(bytes.Trim(line, "> \t\r\n")) == 0 }

func precedesListItem(n ast.Node) bool {
	for ; n != nil; n = n.Parent() {
		if next := n.NextSibling(); next != nil {
			return next.Kind() == ast.KindListItem
		}
	}
	return false
}

// Element returns the figure for a page that loads embed.js and figure.css itself.
func (f *Figure) Element(root string) string { return f.HostedElement(root, "") }

// HostedElement is Element for a page whose lessons and simulator are on another site.
func (f *Figure) HostedElement(root, site string) string {
	return f.figure(page{root: root, site: site})
}

// page is what a figure's markup depends on.
type page struct {
	root, site string
	jsx        bool
	first      bool // the figure brings the style sheet and the script
}

// voidEnd closes an element that has no content.
func (p page) voidEnd() string {
	if p.jsx {
		return " />"
	}
	return ">"
}

func (p page) styleSheet() string {
	return `<link rel="stylesheet" href="` + escapeAttribute(p.root) + `figure.css"` + p.voidEnd()
}

// attributeMarkup is empty for an empty value, and otherwise begins with a space.
func attributeMarkup(name, value string) string {
	if value == "" {
		return ""
	}
	return fmt.Sprintf(` %s="%s"`, name, escapeAttribute(value))
}

// blankStill only holds the place of a picture.
const blankStill = "data:image/svg+xml,%3Csvg%20xmlns='http://www.w3.org/2000/svg'/%3E"

// sources is the content of a <picture>.
func (p page) sources(stills []still, alt string) (markup string) {
	srcset := "srcset"
	if p.jsx {
		srcset = "srcSet"
	}
	for _, s := range stills {
		address := p.root + s.Name
		if s.Name == "" {
			address = blankStill
		}
		if s.Media != "" {
			markup += "<source" + attributeMarkup("media", s.Media) +
				attributeMarkup(srcset, address)
		} else {
			markup += `<img loading="lazy"` + attributeMarkup("src", address) +
				attributeMarkup("alt", alt)
		}
		markup += fmt.Sprintf(` width="%.0f" height="%.0f"%s`, s.Width, s.Height, p.voidEnd())
	}
	return markup
}

// figure is one line of HTML. It has no inline style or script, which a page's policy may forbid.
func (f *Figure) figure(p page) string {
	var b strings.Builder
	attribute := func(name, value string) { b.WriteString(attributeMarkup(name, value)) }
	root, class := p.root, "class"
	if p.jsx {
		class = "className"
	}
	stills := f.ownMomentsMarkup(p)
	fmt.Fprintf(&b, `<figure %s="highwater"`, class)
	if stills != "" {
		attribute("data-highwater-stills", strconv.Itoa(len(f.ownMoments)))
	}
	// The caption says what to look for in the stills, so it comes before them.
	head, foot := "", f.captionMarkup()
	if stills != "" {
		head, foot = foot, ""
	}
	b.WriteString(">" + head)
	if p.first {
		fmt.Fprintf(&b, `%s<script defer src="%sembed.js"></script>`, p.styleSheet(),
			escapeAttribute(root))
	}
	if prompt := f.value("prompt"); prompt != "" && stills == "" {
		b.WriteString("<p>" + rich(prompt) + "</p>")
	}
	before, after := "", f.exerciseMarkup()
	if f.asksFirst() {
		before, after = after, ""
	}
	b.WriteString(before + stills + `<highwater-figure ui="bare"`)
	if f.file != "" {
		attribute("src", root+f.file)
	} else {
		attribute("lesson", f.Lesson)
	}
	for _, key := range elementKeys {
		attribute(key, f.published(key))
	}
	attribute("lang", f.lang)
	attribute("stops", strings.Join(f.stops, " "))
	attribute("recording", f.Recording)
	attribute("site", p.site)
	attribute("hold", f.hold)
	attribute("waits", strings.Join(f.waits, " "))
	attribute("typed", f.typed)
	if f.canBeTried {
		b.WriteString(" try")
	}
	b.WriteString(f.rowAttributes())
	for _, key := range f.lineKeys() {
		stop, _ := splitLineKey(key)
		if f.isFixed(key) {
			attribute("line-"+stop, f.value(key))
		}
	}
	b.WriteString("><picture>" + p.sources(f.Stills, f.Alt) + "</picture>")
	if f.hasLines() && f.stillLine != "" {
		b.WriteString("<noscript>" + escape(f.stillLine) + "</noscript>")
	}
	b.WriteString("</highwater-figure>" + after + foot)
	return f.underQuestion(b.String()+"</figure>", class)
}

func (f *Figure) captionMarkup() string {
	caption := escape(f.value("caption"))
	if caption == "" {
		return ""
	}
	if label := f.captionLabel(); label != "" {
		caption = "<strong>" + label + "</strong> " + caption
	}
	return "<figcaption>" + caption + "</figcaption>"
}

// rowAttributes tell which rows stand under the picture.
func (f *Figure) rowAttributes() (text string) {
	if f.hasCards {
		text = ` machine="cards"`
	} else if f.machine {
		text = ` machine=""`
	}
	if f.hasLines() {
		text += ` lines=""`
	}
	return text
}

// escape writes text with character references, which mean the same in HTML and in every dialect
// of Markdown. Braces start the shortcodes and templates of site generators.
func escape(text string) string { return references(text, "&<>\"{}\\`*_[]~$|^@") }

var innerUnderscore = regexp.MustCompile(`([A-Za-z\d])&#95;\b`)

// escapeAlt keeps an underscore inside a word, which is no markup. Hugo would show its reference.
func escapeAlt(text string) string {
	return innerUnderscore.ReplaceAllString(escape(text), "${1}_")
}

// lineMark is what begins a heading, a list or a rule in Markdown, or what closes a heading.
var lineMark = regexp.MustCompile(`^(?:[#+-]|\d+[.)](?: |$))|#$`)

// escapeLine is for a text that begins a line of Markdown, or is a heading.
func escapeLine(text string) string {
	return lineMark.ReplaceAllStringFunc(escapeAlt(strings.TrimSpace(text)),
		func(mark string) string { return references(mark, "#+-.)") })
}

func escapeAttribute(text string) string { return references(text, "&<>\"{}\\`*[]") }

func references(text, special string) string {
	var b strings.Builder
	for _, r := range text {
		switch {
		case unicode.IsControl(r):
			b.WriteByte(' ')
		case strings.ContainsRune(special, r):
			fmt.Fprintf(&b, "&#%d;", r)
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}
