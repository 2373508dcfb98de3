package sections

import (
	"regexp"
	"slices"
)

// Section is the text under one heading.
type Section struct {
	text          *Text
	heading, last int // without its subsections
	lastNested    int // with them
}

var (
	// continuation matches a line that belongs with the paragraph above it: a list or its content.
	continuation = regexp.MustCompile(`^(?:[ \t]|[-+*][ \t]|•|\d+[.)][ \t])`)
	rule         = regexp.MustCompile(`^(?:\s*[-*_]){3,}\s*$`)
)

// Section returns the one under a heading. Known has the other headings that were found. Only they
// end a section whose heading is a bare line: in such a text, # may begin a comment of a listing.
func (t *Text) Section(heading int, known []int) Section {
	s := Section{text: t, heading: heading, last: heading, lastNested: heading}
	isNested := false
	for i := heading + 1; i < len(t.lines); i++ {
		l := t.lines[i]
		isHeading := l.Kind == Heading && (!l.isComment || t.lines[heading].Level == TitleLevel)
		if slices.Contains(known, i) || isHeading && t.kind(heading) == Heading {
			if t.kind(heading) != Heading || l.Level <= t.lines[heading].Level {
				break
			}
			isNested = true
		}
		if l.Kind != Blank && (l.Kind != Prose || !rule.MatchString(l.Text)) {
			s.lastNested = i
		}
		if !isNested {
			s.last = s.lastNested
		}
	}
	return s
}

// Holds reports whether a line is under the heading, subsections included.
func (s Section) Holds(line int) bool { return s.heading < line && line <= s.lastNested }

// After returns the last line of the first paragraph or listing that has some words. A list or a
// listing right under the paragraph counts as its part. Subsections are searched too.
func (s Section) After(words string) (last int, found bool) {
	last, found = s.text.lineWith(words, s.heading+1, s.lastNested)
	if found && s.text.kind(last) == Heading && !s.text.lines[last].isComment {
		last = min(last+1, s.lastNested) // a paragraph's first words have become its heading
	}
	for found && last < s.lastNested && !s.text.endsParagraph(last) {
		last++
	}
	return last, found
}

// lineWith returns the first line of a range in which some words begin.
func (t *Text) lineWith(words string, first, last int) (line int, found bool) {
	var all []string
	var lineOf []int
	for i := first; i <= min(last, len(t.lines)-1); i++ {
		l := t.lines[i]
		all = append(all, l.words...)
		lineOf = append(lineOf, slices.Repeat([]int{i}, len(l.words))...)
	}
	at := indexOf(all, wordsOf(words))
	if at < 0 {
		return 0, false
	}
	return lineOf[at], true
}

// End returns the last line that surely belongs to the section, given one that does. Under a bare
// heading, that is the end of the last paragraph before anything that may be the next heading.
func (s Section) End(sure int) int {
	t := s.text
	if t.kind(s.heading) == Heading {
		return s.last
	}
	for i := sure + 1; i <= s.last; i++ {
		l := t.lines[i]
		if l.Kind == Heading || l.isBareHeading {
			return sure
		}
		if t.endsParagraph(i) && (l.Kind == Verbatim || l.endsSentence()) {
			sure = i
		}
	}
	return s.last
}

func (t *Text) endsParagraph(i int) bool {
	l := t.lines[i]
	if l.Kind == Blank || t.kind(i+1) == Heading && t.lines[i+1].isComment {
		return false
	}
	next := t.neighbour(i, 1)
	if next.Kind == Verbatim || continuation.MatchString(next.Text) && !next.isBareHeading {
		return false
	}
	return l.Kind == Verbatim || t.kind(i+1) != Prose || l.isUnwrapped && l.endsSentence()
}
