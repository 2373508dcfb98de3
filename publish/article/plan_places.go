package article

import (
	"bytes"
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/v2/ast"

	"highwater/publish/sections"
)

// placement is a block of a plan, and the line of the post after which it goes.
type placement struct {
	block *Figure
	after int
}

// miss is something that a plan names, and the post lacks or has twice.
type miss struct {
	text  string // the key of its message
	words string
	lines []int // of the post
}

// The texts of misses.
const (
	noSection    = "author.no-section"
	manySections = "author.many-sections"
	noParagraph  = "author.no-paragraph"
	noPart       = "author.no-part"
	bareListing  = "author.bare-listing"
)

// placing is the result of looking for a plan's sections in a post.
type placing struct {
	placements []placement
	misses     []miss
	present    int // the number of blocks that the post has already
}

// place decides where each block of a plan goes.
func (d *Document) place(plan *Document) (p placing) {
	text := d.sections()
	headings := map[string]int{}
	var found, lost []*Figure
	for _, f := range plan.entries() {
		if lines := text.Find(f.Section()); len(lines) == 1 {
			headings[f.Section()] = lines[0]
			found = append(found, f)
		} else {
			lost = append(lost, f)
		}
	}
	lacking := d.lacking(slices.Concat(found, lost))
	p.present = len(found) + len(lost) - len(lacking)
	reached := map[int]int{} // by a heading, the line after which its latest block stands
	for _, f := range lacking {
		heading, isFound := headings[f.Section()]
		switch {
		case isFound:
			section := text.Section(heading, slices.Collect(maps.Values(headings)))
			sentence, _ := sections.Ends(f.wrongWords())
			last, hasParagraph := section.After(cmp.Or(f.placeWords(), sentence))
			if !hasParagraph {
				last = section.End(max(heading, reached[heading]))
				p.noteMiss(noParagraph, f.placeWords(), heading)
			}
			reached[heading] = last
			p.placements = append(p.placements, placement{block: f, after: last + 1})
		case text.Find(f.Section()) == nil:
			p.noteMiss(noSection, f.Section())
		default:
			p.noteMiss(manySections, f.Section(), text.Find(f.Section())...)
		}
	}
	slices.SortStableFunc(p.placements, func(a, b placement) int { return a.after - b.after })
	return p
}

// placeWords are those of the paragraph or the sentence that the block follows, if it names one.
func (f *Figure) placeWords() string {
	sentence, _ := sections.Ends(f.value("under"))
	return cmp.Or(sentence, f.value("after"))
}

// lacking returns those blocks of a plan that the document does not have. Each of its own stands
// for one with the same subject, and preferably for one that names the same section. The blocks of
// one story count as one.
func (d *Document) lacking(all []*Figure) []*Figure {
	isSequel := func(f *Figure) bool { return f.follows != nil }
	own, planned := slices.DeleteFunc(d.entries(), isSequel), slices.Clone(all)
	planned = slices.DeleteFunc(planned, isSequel)
	for _, inAnySection := range []bool{false, true} {
		planned = slices.DeleteFunc(planned, func(f *Figure) bool {
			at := slices.IndexFunc(own, func(other *Figure) bool {
				return other.subject() == f.subject() &&
					(inAnySection || other.Section() == f.Section())
			})
			if at >= 0 {
				own = slices.Delete(own, at, at+1)
			}
			return at >= 0
		})
	}
	return slices.DeleteFunc(slices.Clone(all), func(f *Figure) bool {
		for f.follows != nil {
			f = f.follows
		}
		return !slices.Contains(planned, f)
	})
}

// noteMiss takes lines that are counted from 0.
func (p *placing) noteMiss(text, words string, lines ...int) {
	const linesMax = 10
	isSame := func(m miss) bool { return m.text == text && m.words == words }
	if words == "" || slices.ContainsFunc(p.misses, isSame) {
		return
	}
	m := miss{text: text, words: words}
	for _, line := range lines[:min(len(lines), linesMax)] {
		m.lines = append(m.lines, line+1)
	}
	p.misses = append(p.misses, m)
}

// tellMisses returns the messages that have some texts, in the document's language.
func (d *Document) tellMisses(texts ...string) (messages []string) {
	for _, m := range d.misses {
		if !slices.Contains(texts, m.text) {
			continue
		}
		where := d.Name
		var lines []string
		for _, line := range m.lines {
			lines = append(lines, strconv.Itoa(line))
			where = d.Name + ":" + lines[0]
		}
		messages = append(messages, where+": "+d.say(m.text, "words", strings.Trim(m.words, `"`),
			"lines", strings.Join(lines, ", ")))
	}
	return messages
}

// subjectKey is what a block shows. It stays the same when an author moves the block, rewords it or
// changes its settings.
type subjectKey struct{ lesson, variant, part, steps, sentence string }

func (f *Figure) subject() subjectKey {
	if f.isDeclaration() {
		return subjectKey{part: f.Section(), sentence: f.wrongWords()}
	}
	heldLesson, _, _ := strings.Cut(f.inline, "\n")
	stops := strings.Join([]string{f.value("from"), f.value("to"), f.value("at")}, " ")
	return subjectKey{
		lesson:  cmp.Or(heldLesson, filepath.Base(strings.ReplaceAll(f.value("lesson"), `\`, "/"))),
		variant: f.value("variant"),
		steps:   f.value("steps") + f.value("follow"),
		part:    cmp.Or(f.value("scene"), f.value("task"), f.value("question"), stops),
	}
}

// readSections tells package sections what Markdown makes of each line.
func (d *Document) readSections() *sections.Text {
	inFence, inComment := d.quotedLines()
	lines := make([]sections.Line, len(d.lineStarts))
	for i, start := range d.lineStarts {
		n := i + 1
		text := bytes.Trim(d.body[start:start+len(d.line(n))], "\r\n")
		lines[i].Text = cmp.Or(d.originOf(n).written, string(text))
		isFence := (inFence[n-1] != nil || inFence[n+1] != nil) && fenceLine.Match(text)
		if inFence[n] != nil || isFence {
			lines[i].Kind = sections.Verbatim
		} else if inComment[n] || inComment[n-1] && bytes.ContainsRune(text, '>') {
			lines[i].Kind = sections.Verbatim
		} else if len(bytes.TrimSpace(text)) == 0 {
			lines[i].Kind = sections.Blank
		}
	}
	for n := d.root.FirstChild(); n != nil; n = n.NextSibling() {
		if n.Kind() != ast.KindHeading || len(linesOf(n)) == 0 {
			continue
		}
		last := d.lineAt(linesOf(n)[len(linesOf(n))-1].Start) - 1
		lines[last].Kind, lines[last].Level = sections.Heading, n.(*ast.Heading).Level
		isUnderlined := !strings.HasPrefix(strings.TrimSpace(lines[last].Text), "#")
		if isUnderlined && last+1 < len(lines) {
			lines[last+1].Kind = sections.Verbatim
		}
	}
	for _, f := range d.blocks() { // their words are not the author's
		for i := f.line - 1; i < min(f.last, len(lines)); i++ {
			lines[i].Text = ""
		}
	}
	return sections.New(lines)
}
