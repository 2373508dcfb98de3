package inspect

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Visible gives a text in which every character can be seen. Names of files, keys and values come
// from elsewhere: what steers a terminal, turns the direction of writing or ends a line is escaped
// in them as a Go string has it.
func Visible(s string) string {
	if visible(s) {
		return s
	}
	var b strings.Builder
	for len(s) > 0 {
		_, n := utf8.DecodeRuneInString(s)
		if visible(s[:n]) {
			b.WriteString(s[:n])
		} else {
			quoted := strconv.QuoteToASCII(s[:n])
			b.WriteString(quoted[1 : len(quoted)-1])
		}
		s = s[n:]
	}
	return b.String()
}

// visible tells that nothing in a text has to be escaped.
func visible(s string) bool {
	return utf8.ValidString(s) &&
		strings.IndexFunc(s, func(r rune) bool { return !VisibleRune(r) }) < 0
}

// VisibleRune tells letters, signs and spaces of any width from what steers and is not seen.
func VisibleRune(r rune) bool { return unicode.IsPrint(r) || unicode.Is(unicode.Zs, r) }

// seen hands lines on with every character visible.
func seen(line func(string) error) func(string) error {
	return func(s string) error { return line(Visible(s)) }
}
