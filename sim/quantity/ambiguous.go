package quantity

import (
	"strings"
	"unicode"
)

// OtherReading spells out what a text may mean besides what Parse reads, or returns "". A dot may
// group thousands, as in 60.000, and the capital in 6M may stand for months.
func (u Unit) OtherReading(text string) string {
	number, rest := cutWhile(strings.TrimSpace(text),
		func(r rune) bool { return unicode.IsDigit(r) || r == '.' || r == ',' })
	whole, fraction, _ := strings.Cut(number, ".")
	// People do not end a fraction with a zero, or begin a group of thousands with one.
	mayBeLastGroup := len(fraction) == 3 && fraction[2] == '0'
	mayBeFirstGroup := whole != "" && len(whole) <= 3 && whole[0] != '0'
	if mayBeFirstGroup && mayBeLastGroup {
		return whole + fraction + rest
	}
	if word := strings.TrimSpace(rest); u.IsTime() && (word == "M" || word == "М") {
		return number + " months"
	}
	return ""
}
