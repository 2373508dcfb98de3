package sections

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

var (
	// unseen matches the address of a link, a tag, a heading's attributes and invisible characters.
	unseen = regexp.MustCompile(`\]\([^)]*\)|</?[a-zA-Z][^<>]*>|\{[:\s\pZ]*[#.][^{}]*\}|\p{Cf}`)
	// number matches "2.", "2.1", "IV." and "Part 2:" at the start of a heading.
	number = regexp.MustCompile(
		`^[^\pL\d]*(?:\d+(?:\.\d+)*|(?:\pL+[\s\pZ]+)?(?:\d+|[IVX]+)\\?[.):])[^\pL\d]+`)
	quoted = regexp.MustCompile(`^["«“](.*)["»”]$`)
)

// visible returns a line without its invisible parts, and without the emphasis around it.
func visible(line string) string {
	line = html.UnescapeString(unseen.ReplaceAllString(line, ""))
	return strings.TrimFunc(line, func(r rune) bool {
		return unicode.IsSpace(r) || r == '*' || r == '_'
	})
}

// wordsOf leaves out letter case, punctuation and markup.
func wordsOf(line string) []string { return plainWords(visible(line)) }

// plainWords is wordsOf for a listing, in which nothing is markup.
func plainWords(line string) []string {
	line = strings.ToLower(norm.NFC.String(line))
	return strings.FieldsFunc(strings.ReplaceAll(line, "ё", "е"), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

func withoutNumber(heading string) string { return number.ReplaceAllString(visible(heading), "") }

// indexOf returns where a phrase begins among words, or -1.
func indexOf(words, phrase []string) int {
	for i := 0; len(phrase) > 0 && i+len(phrase) <= len(words); i++ {
		if slices.Equal(words[i:i+len(phrase)], phrase) {
			return i
		}
	}
	return -1
}
