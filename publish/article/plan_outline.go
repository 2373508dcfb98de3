package article

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/parser"

	"highwater/publish/sections"
)

// A plan's outline names the title, the headings and the listings of a text that has no markup.

var (
	outlineLine = regexp.MustCompile(
		`^(?:(title|heading|subheading)|listing(?:[\s\pZ]+([\w+-]+))?)[\s\pZ]*:(.*)$`)
	outlineLevels = map[string]int{"title": sections.TitleLevel, "heading": sectionLevel,
		"subheading": sectionLevel + 1}
	bullet    = regexp.MustCompile(`^(\s*)•[\s\pZ]+`)
	itemWords = regexp.MustCompile(`^(\s*(?:[-+*]|\d+[.)])\s+)([^\[\]]+?)\s*$`)
	// fragile matches a code span, or a word that Markdown would hide or respell: <name>, --flag
	// and __name.
	fragile = regexp.MustCompile(
		"`[^`]*`|" + `<\w[\w-]*>(?:\.\w+)?|(^|[\s\pZ(«])(?:--|__)[a-z](?:[\w-]*\w)?`)
)

// readOutline returns the parts that a plan's blocks with the language "outline" name.
func (d *Document) readOutline() (parts []sections.Part) {
	d.eachNode(func(n ast.Node) {
		block, isFence := asFence(n)
		if !isFence || !strings.EqualFold(strings.TrimSpace(d.language(block)), "outline") {
			return
		}
		for _, segment := range linesOf(block) {
			line := strings.TrimSpace(segment.Str(d.body))
			if m := outlineLine.FindStringSubmatch(line); m != nil && sections.HasWords(m[3]) {
				parts = append(parts, sections.Part{Words: strings.TrimSpace(m[3]),
					Level: outlineLevels[m[1]], Language: m[2]})
			} else if line != "" && line[0] != '#' && !describeListing(parts, line) {
				d.problems.add(d.lineAt(segment.Start), "%.40q: expected `title: WORDS`, "+
					"`heading: WORDS`, `subheading: WORDS` or `listing: FIRST … LAST`, "+
					"which `columns: MARKS` and `fold: QUESTION` may follow", line)
			}
		}
	})
	return parts
}

// describeListing reports whether a line says more of the last part, which must be a listing.
func describeListing(parts []sections.Part, line string) bool {
	key, value, _ := strings.Cut(line, ":")
	key, value = strings.TrimSpace(key), strings.TrimSpace(value)
	switch last := len(parts) - 1; {
	case last < 0 || parts[last].Level != 0 || value == "":
		return false
	case key == "columns":
		parts[last].Columns = strings.Fields(value)
	case key == "fold" && !strings.ContainsAny(value, "\"`"):
		parts[last].Fold = value
	default:
		return false
	}
	return true
}

// marked returns the document with the parts of an outline marked, and notes those that are not.
// Markdown is left as it is. Known has the lines of the headings that an earlier attempt revealed.
func (d *Document) marked(outline []sections.Part, known map[string]int, p *placing) (*Document,
	error) {
	places, missing := d.sections().Locate(outline, known)
	isPlain := lacksMarkup(places)
	places = slices.DeleteFunc(places, func(at sections.Place) bool { return at.IsMarked })
	if !isPlain {
		for _, at := range places {
			if at.Level == 0 {
				p.noteMiss(bareListing, at.Words, at.First)
			}
		}
		return d, nil
	}
	w := markWriter{post: d}
	w.write(places)
	marked, err := parse(&Document{Name: d.Name, source: w.text, origins: w.origins})
	if err != nil {
		return nil, err
	}
	// A short line may look like a heading only once the title or the listing beside it is marked.
	for _, part := range missing {
		_, isKnown := known[part.Words]
		found := marked.sections().Find(part.Words)
		if part.Level > sections.TitleLevel && !isKnown && len(found) == 1 {
			known[part.Words] = marked.originOf(found[0]+1).line - 1
			return d.marked(outline, known, p)
		}
	}
	for _, part := range missing {
		if part.Level != sections.TitleLevel || d.title == "" {
			p.noteMiss(noPart, part.Words)
		}
	}
	return marked, nil
}

// lacksMarkup reports whether most headings are bare lines. Without any, the listings decide.
func lacksMarkup(places []sections.Place) bool {
	isHeading := func(at sections.Place) bool { return at.Level > sections.TitleLevel }
	hasHeadings, balance := slices.ContainsFunc(places, isHeading), 0
	for _, at := range places {
		switch {
		case hasHeadings && !isHeading(at):
		case at.IsMarked:
			balance--
		default:
			balance++
		}
	}
	return balance > 0
}

// markWriter copies a text line by line. It adds only marks and white space, and no word to read.
type markWriter struct {
	post    *Document
	text    []byte
	origins []origin
	// anchors has the id of each heading, by its words.
	anchors map[string]string
	// needsGap says that the next line must not follow the last one directly.
	needsGap, isAfterText bool
}

func (w *markWriter) write(places []sections.Place) {
	if bytes.HasPrefix(w.post.source, []byte(byteOrderMark)) {
		w.text = []byte(byteOrderMark)
	}
	w.anchors = map[string]string{}
	ids := parser.NewIDs(parser.WithIDGenerator(headingIDs{}))
	for _, at := range places {
		if at.Level > sections.TitleLevel {
			heading := strings.TrimSpace(w.written(at.First))
			w.anchors[heading] = string(ids.Generate([]byte(heading), ast.KindHeading))
		}
	}
	for i := 0; i < len(w.post.lineStarts); i++ {
		at := slices.IndexFunc(places, func(at sections.Place) bool { return at.First == i })
		if at < 0 {
			w.addOther(i)
			continue
		}
		w.needsGap = true
		w.addPart(places[at])
		w.needsGap, i = true, places[at].Last
	}
}

// written is a line of the text, counted from 0.
func (w *markWriter) written(i int) string {
	return strings.TrimPrefix(strings.TrimRight(string(w.post.line(i+1)), "\r\n"), byteOrderMark)
}

func (w *markWriter) add(i int, lines ...string) {
	if w.needsGap && w.isAfterText && strings.TrimSpace(lines[0]) != "" {
		lines = slices.Insert(lines, 0, "")
	}
	for _, line := range lines {
		w.text = append(w.text, line+w.post.newline()...)
		w.origins = append(w.origins, origin{file: w.post.Name, line: i + 1})
		w.needsGap, w.isAfterText = false, strings.TrimSpace(line) != ""
	}
}

func (w *markWriter) addOther(i int) {
	line, text := w.written(i), w.post.sections()
	if text.Kind(i) != sections.Prose {
		w.add(i, line)
		return
	}
	w.add(i, w.linkedToItsSection(protected(bullet.ReplaceAllString(line, "$1- "))))
	w.origins[len(w.origins)-1].written = line
	w.needsGap = text.RunsOn(i)
}

// linkedToItsSection makes a link of a list's item that repeats a heading, as one of contents does.
func (w *markWriter) linkedToItsSection(line string) string {
	m := itemWords.FindStringSubmatch(line)
	if m == nil || w.anchors[m[2]] == "" {
		return line
	}
	return m[1] + "[" + m[2] + "](#" + w.anchors[m[2]] + ")"
}

func (w *markWriter) addPart(at sections.Place) {
	line := strings.TrimSpace(w.written(at.First))
	switch {
	case at.Level == sections.TitleLevel && w.post.frontMatterEnd() == 0:
		w.add(at.First, "---", "title: "+strconv.Quote(strings.Trim(line, "*")), "---")
	case at.Level > 0:
		w.add(at.First, strings.Repeat("#", at.Level)+" "+protected(line))
	default:
		info := at.Language
		if at.Fold != "" {
			info = cmp.Or(info, "text") + ` {fold="` + at.Fold + `"}`
		}
		w.add(at.First, "```"+info)
		var lines []string
		for i := at.First; i <= at.Last; i++ {
			lines = append(lines, w.written(i))
		}
		for i, line := range inColumns(lines, at.Columns) {
			w.add(at.First+i, line)
			w.origins[len(w.origins)-1].written = lines[i]
		}
		w.add(at.Last, "```")
	}
}

// protected puts the fragile words of a line into code spans.
func protected(line string) string {
	return fragile.ReplaceAllStringFunc(line, func(match string) string {
		if match[0] == '`' || strings.HasSuffix(match, "__") {
			return match
		}
		start := strings.IndexAny(match, "<-_")
		return match[:start] + "`" + match[start:] + "`"
	})
}
