package sections

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"
)

// Kind is what Markdown makes of a line.
type Kind int

// The kinds of lines.
const (
	Prose    Kind = iota
	Blank         // also front matter
	Heading       // with # before it, or a rule under it
	Verbatim      // fenced code, a comment, or the rule under a heading
)

// Line is a line of an article, without its ending.
type Line struct {
	Text  string
	Kind  Kind
	Level int // of a Heading
}

// Text is an article. Its methods count lines from 0.
type Text struct {
	lines []line
}

type line struct {
	Line
	words []string
	// title has the words without the number before them, if the line could be a heading at all.
	title []string
	// isBareHeading says that the line also looks like one.
	isBareHeading bool
	// isUnwrapped says that it stands among lines that are whole paragraphs.
	isUnwrapped     bool
	beginsParagraph bool
	// isComment says that a Heading is more likely a comment in a listing that has no fence.
	isComment bool
}

// Lengths in characters.
const (
	headingMax     = 120
	wrappedLineMax = 200
)

var (
	// notHeading matches the start of a list's item, a quote, a table's row, an image or a listing.
	notHeading  = regexp.MustCompile(`^(?: {4}|\t|\s*(?:[-+*—–][\s\pZ]|[•·>|]|!\[|.*\]\(#))`)
	numbered    = regexp.MustCompile(`^\s*(\d{1,9})[.)][\s\pZ]`)
	sentenceEnd = regexp.MustCompile(`[.!?…][»”")]*$`)
	clauseEnd   = regexp.MustCompile(`[.,:;][»”")]*$`)
	capitalised = regexp.MustCompile(`^\PL*\p{Lu}`)
	// commandStart matches a program, a path, a prompt, a flag or an assignment.
	commandStart = regexp.MustCompile(`^\s*(?:[a-z./$]|--\w|\w+=)`)
)

// New prepares an article for searching.
func New(lines []Line) *Text {
	t := &Text{lines: make([]line, len(lines))}
	for i, l := range lines {
		t.lines[i] = line{Line: l, words: wordsOf(l.Text)}
		if l.Kind == Verbatim {
			t.lines[i].words = plainWords(l.Text)
		}
	}
	for i, l := range lines {
		if l.Kind == Heading || t.couldBeHeading(i) {
			t.lines[i].title = wordsOf(withoutNumber(l.Text))
		}
	}
	for first := 0; first < len(lines); first++ {
		end := first
		for t.kind(end) == Prose {
			end++
		}
		t.findBareHeadings(first, end)
		first = end
	}
	t.findComments()
	return t
}

// findComments looks for lines with a single # that touch a command.
func (t *Text) findComments() {
	isCommand := func(i int) bool {
		return t.kind(i) == Prose && commandStart.MatchString(t.lines[i].Text) &&
			!t.lines[i].endsSentence()
	}
	for first := 0; first < len(t.lines); first++ {
		end := first
		for t.kind(end) == Heading && t.lines[end].Level == TitleLevel {
			end++
		}
		for i := first; i < end; i++ {
			t.lines[i].isComment = isCommand(first-1) || isCommand(end)
		}
		first = end
	}
}

func (t *Text) kind(i int) Kind {
	if i < 0 || i >= len(t.lines) {
		return Blank
	}
	return t.lines[i].Kind
}

// neighbour returns the nearest line that is not blank, going by a step of 1 or -1.
func (t *Text) neighbour(i, step int) line {
	for i += step; i >= 0 && i < len(t.lines); i += step {
		if t.kind(i) != Blank {
			return t.lines[i]
		}
	}
	return line{Line: Line{Kind: Blank}}
}

func (l Line) length() int        { return utf8.RuneCountInString(visible(l.Text)) }
func (l Line) endsSentence() bool { return sentenceEnd.MatchString(visible(l.Text)) }

// itemNumber is that of a line such as "2. Retries".
func (l Line) itemNumber() (int, bool) {
	m := numbered.FindStringSubmatch(l.Text)
	if m == nil {
		return 0, false
	}
	n, err := strconv.Atoi(m[1])
	return n, err == nil
}

func (t *Text) couldBeHeading(i int) bool {
	l := t.lines[i]
	if l.Kind != Prose || l.length() > headingMax || notHeading.MatchString(l.Text) {
		return false
	}
	own, isNumbered := l.itemNumber()
	continuesList := func(step int) bool {
		other, isItem := t.neighbour(i, step).itemNumber()
		return isItem && other == own+step
	}
	return !isNumbered || !continuesList(-1) && !continuesList(1)
}

// findBareHeadings looks at lines of prose that have no blank line between them. In a wrapped
// paragraph every line is short, so there a heading must stand between two sentences.
func (t *Text) findBareHeadings(first, end int) {
	run := t.lines[first:end]
	hasLongLine := slices.ContainsFunc(run,
		func(l line) bool { return l.length() > wrappedLineMax })
	hasHeading := false
	for i, l := range run {
		if len(l.title) == 0 || clauseEnd.MatchString(visible(l.Text)) {
			continue
		}
		followsSentence := i == 0 || run[i-1].endsSentence()
		precedesSentence := i+1 == len(run) ||
			run[i+1].endsSentence() && capitalised.MatchString(run[i+1].Text)
		run[i].isBareHeading = hasLongLine || followsSentence && precedesSentence
		hasHeading = hasHeading || run[i].isBareHeading
	}
	for i := range run {
		run[i].isUnwrapped = hasLongLine || hasHeading
		run[i].beginsParagraph = i == 0 || run[i].isUnwrapped
	}
}

// Find returns the headings that a name fits best; more than one makes it ambiguous. A whole
// heading is a better fit than a part of one, and then a Markdown heading than a bare line. A name
// in quotes fits only a whole heading.
func (t *Text) Find(name string) []int {
	allowsPart := !quoted.MatchString(strings.TrimSpace(name))
	phrase := wordsOf(name)
	if numbered.MatchString(name) {
		phrase = wordsOf(withoutNumber(name))
	}
	isWhole := func(l line) bool {
		return len(l.title) > 0 && (slices.Equal(l.title, phrase) || slices.Equal(l.words, phrase))
	}
	isPart := func(l line) bool { return allowsPart && indexOf(l.words, phrase) >= 0 }
	for _, fits := range []func(line) bool{
		func(l line) bool { return l.Kind == Heading && isWhole(l) },
		func(l line) bool { return l.isBareHeading && isWhole(l) },
		func(l line) bool { return l.Kind == Heading && isPart(l) },
		func(l line) bool { return l.isBareHeading && isPart(l) },
		func(l line) bool { return l.beginsParagraph && isWhole(l) },
	} {
		var found []int
		for i, l := range t.lines {
			if fits(l) {
				found = append(found, i)
			}
		}
		if found != nil {
			return t.outermost(found)
		}
	}
	return nil
}

// outermost leaves only the first of some headings, if the others are its subheadings.
func (t *Text) outermost(headings []int) []int {
	first, last := headings[0], headings[len(headings)-1]
	if t.lines[first].Level > TitleLevel && last <= t.Section(first, nil).lastNested {
		return headings[:1]
	}
	return headings
}
