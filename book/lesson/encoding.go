package lesson

import (
	"strings"
	"unicode"

	"highwater/text/charset"
	"highwater/text/secret"
)

// Normalize converts a file to UTF-8 with LF line endings, no byte order mark, no trailing spaces
// and no secrets. Every history and lesson enters through it. Line numbers do not change.
func Normalize(text []byte) string { return WithoutSecrets(decode(text)) }

// NormalizePaste is Normalize for a text that is read and then dropped, such as a config or a
// tool's output. It hides only the secrets that it recognises, so that its reader sees all else.
func NormalizePaste(text []byte) string { return secret.Remove(decode(text)) }

func decode(text []byte) string {
	src := charset.Decode(text)
	separator := "\n"
	if !strings.Contains(src, separator) {
		separator = "\r"
	}
	lines := strings.Split(src, separator)
	for i, text := range lines {
		lines[i] = strings.TrimRightFunc(text, unicode.IsSpace)
	}
	return strings.Join(lines, "\n")
}

func linesOf(src string) []string { return strings.Split(Normalize([]byte(src)), "\n") }
