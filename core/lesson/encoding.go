package lesson

import (
	"strings"
	"unicode"

	"highwater/internal/base/charset"
)

// Normalize converts a file to UTF-8 with LF line endings, no byte order mark and no trailing
// spaces. Line numbers do not change.
func Normalize(src []byte) string { return strings.Join(linesOf(string(src)), "\n") }

func linesOf(src string) []string {
	src = charset.Decode([]byte(src))
	separator := "\n"
	if !strings.Contains(src, separator) {
		separator = "\r"
	}
	lines := strings.Split(src, separator)
	for i, text := range lines {
		lines[i] = strings.TrimRightFunc(text, unicode.IsSpace)
	}
	return lines
}
