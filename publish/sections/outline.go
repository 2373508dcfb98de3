package sections

import (
	"regexp"
	"slices"
	"strings"
)

// Part is the title, a heading or a listing of a text without markup, which a plan names by a few
// words. Nothing that is not named so is ever taken for one.
type Part struct {
	Words    string
	Level    int    // 1 for the title, more for a heading, and 0 for a listing
	Language string // of a listing
	// Columns are what begins a column in a listing whose spaces were lost in copying.
	Columns []string
	Fold    string // the question under which a listing is folded
}

// TitleLevel is that of an article's title.
const TitleLevel = 1

// Place is where a part stands in a text.
type Place struct {
	Part
	First, Last int
	IsMarked    bool // Markdown already takes it for what it is
}

var (
	listItem = regexp.MustCompile(`^\s*(?:[-+*•]|\d+[.)])[\s\pZ]`)
	indented = regexp.MustCompile(`^(?: {4}|\t)`)
)

// Locate finds the parts of an outline. A listing is looked for after the part before it, and
// before the next heading, so no two places overlap. Known has the lines of headings that were
// found in another way, by their words.
func (t *Text) Locate(outline []Part, known map[string]int) (places []Place, missing []Part) {
	headings := make([]int, len(outline))
	for i, part := range outline {
		headings[i] = -1
		line, isKnown := known[part.Words]
		if !isKnown || part.Level <= TitleLevel {
			line = t.headingOf(part)
		}
		if !slices.Contains(headings[:i], line) {
			headings[i] = line
		}
	}
	from := 0
	for i, part := range outline {
		first, last := headings[i], headings[i]
		if part.Level == 0 {
			first, last = t.listing(part.Words, from, headings)
		}
		if first < 0 {
			missing = append(missing, part)
			continue
		}
		isMarked := t.kind(first) == Heading
		if part.Level == 0 {
			isMarked = t.kind(first) == Verbatim || indented.MatchString(t.lines[first].Text)
		}
		places = append(places, Place{Part: part, First: first, Last: last, IsMarked: isMarked})
		from = last + 1
	}
	return places, missing
}

// headingOf returns the line of the title or of a heading, or -1.
func (t *Text) headingOf(part Part) int {
	if part.Level == TitleLevel {
		first := slices.IndexFunc(t.lines, func(l line) bool { return l.Kind != Blank })
		if first >= 0 && indexOf(t.lines[first].title, wordsOf(part.Words)) >= 0 {
			return first
		}
	} else if found := t.Find(part.Words); part.Level > 0 && len(found) == 1 {
		return found[0]
	}
	return -1
}

// listing finds the line that begins with the first words of a name, and the next that has its
// last words. Lines without words after that, such as a closing brace, belong to it. Both are -1 if
// a heading or a fence comes first.
func (t *Text) listing(name string, from int, headings []int) (first, last int) {
	opening, closing := Ends(name)
	openingWords, closingWords := wordsOf(opening), wordsOf(closing)
	first = -1
	for last = from; last < len(t.lines) && !slices.Contains(headings, last); last++ {
		words := wordsOf(t.lines[last].Text)
		if first < 0 && indexOf(words, openingWords) == 0 {
			first = last
		}
		if first >= 0 && t.kind(first) != Verbatim && t.kind(last) == Verbatim {
			break
		}
		if first >= 0 && indexOf(words, closingWords) >= 0 {
			for t.kind(last+1) == Prose && len(t.lines[last+1].words) == 0 {
				last++
			}
			return first, last
		}
	}
	return -1, -1
}

// RunsOn reports whether a line is a whole paragraph that Markdown would join with the next.
func (t *Text) RunsOn(i int) bool {
	l := t.lines[i]
	if !l.isUnwrapped || t.kind(i+1) != Prose {
		return false
	}
	if listItem.MatchString(l.Text) {
		return !continuation.MatchString(t.lines[i+1].Text)
	}
	return l.endsSentence() || strings.HasSuffix(visible(l.Text), ":")
}

// Kind returns what Markdown makes of a line.
func (t *Text) Kind(i int) Kind { return t.kind(i) }
