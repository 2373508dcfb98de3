package sections

import (
	"regexp"
	"slices"
	"strings"
)

// Quote is one or more whole sentences of a paragraph, or a line of a listing, as the author wrote
// them, so that an editor's search finds them.
type Quote struct {
	Line int // where it begins
	Text string
	Last int    // the last line of a Passage
	rest string // of the paragraph
}

var (
	ellipsis      = regexp.MustCompile(`…|\.{3}`)
	afterSentence = regexp.MustCompile(`[.!?…][»”")*_]*[\s\pZ]+`)
	fence         = regexp.MustCompile("^\\s*(?:```|~~~)")
	lineMark      = regexp.MustCompile(`^[\s\pZ]*(?:(?:[-+*•>]|\d+[.)])[\s\pZ]+)*`)
)

// Ends splits a name such as "first words … last words". Without an ellipsis, both are the same.
func Ends(name string) (first, last string) {
	parts := ellipsis.Split(name, 2)
	return strings.TrimSpace(parts[0]), strings.TrimSpace(parts[len(parts)-1])
}

// HasWords reports whether both ends of a name could be found in some text.
func HasWords(name string) bool {
	first, last := Ends(name)
	return len(wordsOf(first)) > 0 && len(wordsOf(last)) > 0
}

// Quote finds the sentence with the first words of a name, and goes on to the one with its last
// words if the paragraph has them. It looks below a line first, and then above it.
func (t *Text) Quote(name string, from int) (Quote, bool) {
	firstWords, lastWords := Ends(name)
	line, found := t.lineNear(firstWords, from)
	if !found {
		return Quote{}, false
	}
	whole := Quote{Line: line, Text: strings.TrimSpace(t.lines[line].Text)}
	if t.kind(line) != Prose {
		return whole, true
	}
	top, sentences := t.sentencesAround(line)
	first := sentenceWith(sentences, firstWords)
	if first < 0 { // the words span two sentences
		return whole, true
	}
	last := first + max(sentenceWith(sentences[first:], lastWords), 0)
	return Quote{Line: top + strings.Count(strings.Join(sentences[:first], ""), "\n"),
		Text: strings.ReplaceAll(strings.TrimSpace(strings.Join(sentences[first:last+1], "")),
			"\n", " "),
		rest: strings.Join(sentences[last+1:], "")}, true
}

// Passage finds the whole lines from the first words of a name to its last ones, across paragraphs
// and listings. A fence at either end belongs to its lines, but none is in its text.
func (t *Text) Passage(name string, from int) (Quote, bool) {
	firstWords, lastWords := Ends(name)
	first, hasFirst := t.lineNear(firstWords, from)
	last, hasLast := t.lineWith(lastWords, first, len(t.lines)-1)
	if !hasFirst || !hasLast {
		return Quote{}, false
	}
	isFence := func(i int) bool {
		return t.kind(i) == Verbatim && fence.MatchString(t.lines[i].Text)
	}
	var lines []string
	for i := first; i <= last; i++ {
		if !isFence(i) {
			lines = append(lines, strings.TrimSpace(t.lines[i].Text))
		}
	}
	if t.kind(first) == Verbatim && isFence(first-1) {
		first--
	}
	if t.kind(last) == Verbatim && isFence(last+1) {
		last++
	}
	return Quote{Line: first, Last: last, Text: strings.Join(lines, "\n")}, true
}

func (t *Text) lineNear(words string, from int) (line int, found bool) {
	line, found = t.lineWith(words, from, len(t.lines)-1)
	if found {
		return line, true
	}
	return t.lineWith(words, 0, from)
}

func sentenceWith(sentences []string, words string) int {
	phrase := wordsOf(words)
	return slices.IndexFunc(sentences,
		func(s string) bool { return indexOf(wordsOf(s), phrase) >= 0 })
}

// sentencesAround splits the paragraph or the list item that a line is in. Top is its first line.
func (t *Text) sentencesAround(line int) (top int, sentences []string) {
	continues := func(i int) bool {
		return t.kind(i) == Prose && t.kind(i-1) == Prose && !t.lines[i].beginsParagraph &&
			!listItem.MatchString(t.lines[i].Text)
	}
	for top = line; continues(top); {
		top--
	}
	var lines []string
	for i := top; i == top || continues(i); i++ {
		lines = append(lines, lineMark.ReplaceAllString(t.lines[i].Text, ""))
	}
	text, start := strings.Join(lines, "\n"), 0
	for _, gap := range afterSentence.FindAllStringIndex(text, -1) {
		sentences, start = append(sentences, text[start:gap[1]]), gap[1]
	}
	return top, append(sentences, text[start:])
}
