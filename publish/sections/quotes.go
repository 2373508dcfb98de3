package sections

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"strings"
)

// Checksum tells whether a quote is still the one that a plan was written for, though the plan does
// not hold it. Markup, punctuation, letter case and wrapping do not count.
func (q Quote) Checksum() string {
	return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(strings.Join(wordsOf(q.Text), " "))))
}

// IsFollowedBy reports whether the quote's paragraph goes on with some words.
func (q Quote) IsFollowedBy(words string) bool {
	return indexOf(wordsOf(q.rest), wordsOf(words)) == 0
}

// Abridged is the quote on one line: of a passage, the first sentence and the last line.
func (q Quote) Abridged() string {
	lines := strings.Split(q.Text, "\n")
	if len(lines) == 1 {
		return q.Text
	}
	opening := lines[0]
	if gap := afterSentence.FindStringIndex(opening); gap != nil {
		opening = strings.TrimSpace(opening[:gap[1]])
	}
	return opening + " … " + lines[len(lines)-1]
}

// writtenWord matches a word as it is written, or markup that only seems to have words.
var writtenWord = regexp.MustCompile(unseen.String() + `|&#?\w+;|[\pL\d][\pL\pM\d\p{Cf}]*`)

// WithClause returns the quote with a clause in place of a name's first words, its last words, and
// all between them. It fails if the quote lacks either.
func (q Quote) WithClause(name, clause string) (string, bool) {
	var words []string
	var starts, stops []int
	for _, span := range writtenWord.FindAllStringIndex(q.Text, -1) {
		for _, word := range wordsOf(q.Text[span[0]:span[1]]) {
			words = append(words, word)
			starts, stops = append(starts, span[0]), append(stops, span[1])
		}
	}
	opening, closing := Ends(name)
	first := indexOf(words, wordsOf(opening))
	distance := indexOf(words[max(first, 0):], wordsOf(closing))
	if first < 0 || distance < 0 {
		return "", false
	}
	last := first + distance + len(wordsOf(closing)) - 1
	return splice(q.Text, starts[first], stops[last], clause), true
}

// splice replaces a part of a text, and leaves no code span or bold text half open.
func splice(text string, start, stop int, clause string) string {
	before, after := text[:start], text[stop:]
	for _, mark := range []string{"`", "**"} {
		if !strings.Contains(text[start:stop], mark) {
			continue
		}
		if strings.Count(before, mark)%2 == 1 {
			at := strings.LastIndex(before, mark)
			before = before[:at] + before[at+len(mark):]
		}
		if strings.Count(after, mark)%2 == 1 {
			after = strings.Replace(after, mark, "", 1)
		}
	}
	return before + clause + after
}
