package article

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"highwater/publish/sections"
)

// change is a correction that has been made in a document's text. Its sentence had not been edited
// since the correction was written, and no other change overlaps it.
type change struct {
	subject          subjectKey
	kind             string // one of correctionKinds
	written, instead string
	line             int // where it now begins
	edits            []edit
}

// obstacle is why a correction whose sentence is still in the text has not been made. It is the key
// of the words that tell the author so.
type obstacle string

const (
	inAnotherSection obstacle = "author.left-elsewhere"
	amongMarkup      obstacle = "author.left-markup"
	overlapsAnother  obstacle = "author.left-overlap"
)

// Corrected returns the document with its corrections made. One whose sentence is gone, has been
// edited or cannot be replaced safely is left alone, and keeps its note. Lang, if set, overrides
// the document's language in a translator's note.
func (d *Document) Corrected(lang string) (*Document, error) {
	d.notesLang = cmp.Or(lang, d.lang, "en")
	var changes []change
	var edits []edit
	obstacles := map[subjectKey]obstacle{}
	for _, f := range d.declarations {
		quote, isDue := d.dueSentence(f)
		if !isDue {
			continue
		}
		c, why := d.changeFor(f, quote)
		overlaps := func(e edit) bool {
			return slices.ContainsFunc(edits,
				func(made edit) bool { return e.start < made.stop && made.start < e.stop })
		}
		switch {
		case why != "":
			obstacles[c.subject] = why
		case slices.ContainsFunc(c.edits, overlaps):
			obstacles[c.subject] = overlapsAnother
		default:
			changes, edits = append(changes, c), append(edits, c.edits...)
		}
	}
	corrected := &Document{Name: d.Name, changes: changes, obstacles: obstacles, misses: d.misses}
	corrected.source, corrected.origins = d.edited(edits)
	for i, c := range changes {
		changes[i].line = d.lineAfter(edits, c.edits[0].start)
	}
	corrected, err := parse(corrected)
	if err != nil {
		return nil, err
	}
	corrected.planWarnings = d.planWarnings
	return corrected, nil
}

// dueSentence finds the sentence of a correction, if it stands as it did when that was written.
func (d *Document) dueSentence(f *Figure) (quote sections.Quote, isDue bool) {
	if f.wrongWords() == "" || len(f.problems) > 0 {
		return quote, false
	}
	quote, found := d.wrongSentence(f)
	return quote, found && !f.isAnnotated(quote) && !f.isReworded(quote)
}

func (d *Document) changeFor(f *Figure, quote sections.Quote) (change, obstacle) {
	c := change{subject: f.subject(), kind: correctionKinds[0], written: quote.Abridged()}
	if !d.isMeant(f, quote) {
		return c, inAnotherSection
	}
	if f.value(c.kind) == "" {
		c.kind = correctionKinds[1]
	}
	if f.replacesPassage() {
		c.instead = f.value("instead")
		c.edits = d.passageEdits(quote, c.instead)
		return c, ""
	}
	instead, fits := d.correctedSentence(f, quote)
	place := d.placeOf(quote)
	if !fits || place == nil || breaksMarkup(quote.Text, instead) {
		return c, amongMarkup
	}
	c.instead = instead
	c.edits = []edit{{start: place[0], stop: place[1], text: d.markedAs(quote.Line+1, instead)}}
	return c, ""
}

// isMeant reports whether a quote is surely the one that a correction was written for. Its few
// words may also occur in another section, and only a checksum tells that it has moved there.
func (d *Document) isMeant(f *Figure, quote sections.Quote) bool {
	if f.value("checksum") != "" || f.Section() == "" {
		return true
	}
	return slices.ContainsFunc(d.sections().Find(f.Section()),
		func(heading int) bool { return d.sections().Section(heading, nil).Holds(quote.Line) })
}

// headingOrTable matches the start of a quote that is one of those, and no sentence.
var headingOrTable = regexp.MustCompile(`^#+\s|^\||\|\s*:?-{3,}`)

// breaksMarkup reports whether a sentence would replace a heading or a table, or would leave bold
// text half open.
func breaksMarkup(written, instead string) bool {
	return headingOrTable.MatchString(written) && !headingOrTable.MatchString(instead) ||
		strings.Count(written, "**")%2 != strings.Count(instead, "**")%2
}

// markedAs gives new words the code spans that an outline has given the line of prose they go into.
func (d *Document) markedAs(line int, words string) string {
	if d.originOf(line).written != "" && d.sections().Kind(line-1) == sections.Prose {
		return protected(words)
	}
	return words
}

// placeOf finds a quote in the source, where it may be wrapped, quoted, aligned in columns, or have
// the code spans of an outline. It returns two offsets, or nil.
func (d *Document) placeOf(quote sections.Quote) []int {
	var letters []string
	for _, r := range quote.Text {
		if !unicode.IsSpace(r) {
			letters = append(letters, regexp.QuoteMeta(string(r)))
		}
	}
	pattern := strings.Join(letters, "[\\s\\pZ`>]*")
	if d.originOf(quote.Line+1).written != "" {
		pattern = "`?" + pattern + "`?"
	}
	from := d.lineStarts[quote.Line]
	place := regexp.MustCompile(pattern).FindIndex(d.source[from:])
	if place == nil || d.lineAt(from+place[0]) != quote.Line+1 {
		return nil
	}
	return []int{from + place[0], from + place[1]}
}

// passageEdits replace the author's lines of a passage, and keep the blocks among them.
func (d *Document) passageEdits(quote sections.Quote, instead string) (edits []edit) {
	isInBlock := func(line int) bool {
		holds := func(f *Figure) bool { return f.line-1 <= line && line <= f.last }
		return slices.ContainsFunc(d.blocks(), holds) // with the blank line before it
	}
	for line := quote.Line + 1; line <= quote.Last+1; line++ {
		if line == quote.Line+1 || !isInBlock(line) {
			start := d.lineStarts[line-1]
			edits = append(edits, edit{start: start, stop: start + len(d.line(line))})
		}
	}
	edits[0].text = strings.ReplaceAll(instead+"\n", "\n", d.newline())
	return edits
}

// edited returns the source after some edits that do not overlap, and the origin of each line.
func (d *Document) edited(edits []edit) (source []byte, origins []origin) {
	source = bytes.Clone(d.source)
	for line := range len(d.lineStarts) {
		origins = append(origins, d.originOf(line+1))
	}
	lastFirst := func(a, b edit) int { return b.start - a.start }
	for _, e := range slices.SortedFunc(slices.Values(edits), lastFirst) {
		source = slices.Replace(source, e.start, e.stop, []byte(e.text)...)
		first, last := d.lineAt(e.start)-1, d.lineAt(e.stop)-1
		o := origins[first]
		o.written = ""
		added := slices.Repeat([]origin{o}, strings.Count(e.text, d.newline()))
		origins = slices.Replace(origins, first, last, added...)
		if e.stop > d.lineStarts[last] { // the edit ends within that line
			origins[first+len(added)] = o
		}
	}
	return source, origins
}

// lineAfter is the line that an offset has once some edits are made.
func (d *Document) lineAfter(edits []edit, offset int) int {
	line := d.lineAt(offset)
	for _, e := range edits {
		if e.start < offset {
			line += strings.Count(e.text, d.newline()) - (d.lineAt(e.stop) - d.lineAt(e.start))
		}
	}
	return line
}

// hasMade reports whether a block is a correction that Corrected has made.
func (d *Document) hasMade(f *Figure) bool {
	return slices.ContainsFunc(d.changes, func(c change) bool { return c.subject == f.subject() })
}

// notesOnChanges tell each, in the order of the text, so that the author can review it.
func (d *Document) notesOnChanges() (notes []string) {
	byLine := func(a, b change) int { return a.line - b.line }
	for _, c := range slices.SortedStableFunc(slices.Values(d.changes), byLine) {
		notes = append(notes, d.at(c.line, "%s\n%s\n%s", d.say("author.made-"+c.kind),
			d.say("author.was", "text", c.written), d.say("author.now", "text", c.instead)))
	}
	return notes
}
