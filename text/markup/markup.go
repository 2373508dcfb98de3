package markup

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Piece is a stretch of text in one style, without its signs.
type Piece struct {
	Text           string
	Code, Emphasis bool
}

// Plain returns a text without the signs of code and emphasis.
func Plain(text string) string {
	if !strings.ContainsAny(text, "`*") {
		return text
	}
	var b strings.Builder
	for _, p := range Pieces(text) {
		b.WriteString(p.Text)
	}
	return b.String()
}

// Escape marks up a plain text so that it is drawn as it is.
func Escape(text string) string { return strings.NewReplacer("`", "\\`", "*", `\*`).Replace(text) }

// Code marks up a plain text as code. A backtick, which no span can hold, stands between two.
func Code(text string) string {
	spans := strings.Split(text, "`")
	for i, span := range spans {
		if span != "" {
			spans[i] = "`" + span + "`"
		}
	}
	return strings.Join(spans, "\\`")
}

// Pieces splits a text at its signs. A sign without a partner, or after a backslash, is text.
func Pieces(text string) []Piece { return appendPieces(nil, text, false) }

func appendPieces(list []Piece, s string, emphasis bool) []Piece {
	var plain strings.Builder
	flush := func() {
		if plain.Len() > 0 {
			list = append(list, Piece{Text: plain.String(), Emphasis: emphasis})
			plain.Reset()
		}
	}
	for i := 0; i < len(s); i++ {
		if escapes(s, i) {
			i++
			plain.WriteByte(s[i])
		} else if end := codeEnd(s, i); end > 0 {
			flush()
			list, i = append(list, Piece{s[i+1 : end], true, emphasis}), end
		} else if end := emphasisEnd(s, i); end > 0 {
			flush()
			list, i = appendPieces(list, s[i+1:end], true), end
		} else {
			plain.WriteByte(s[i])
		}
	}
	flush()
	return list
}

func escapes(s string, i int) bool {
	return s[i] == '\\' && i+1 < len(s) && (s[i+1] == '`' || s[i+1] == '*')
}

// codeEnd returns the index of the backtick that closes one at i, or 0.
func codeEnd(s string, i int) int {
	if s[i] != '`' {
		return 0
	}
	if n := strings.IndexByte(s[i+1:], '`'); n > 0 {
		return i + 1 + n
	}
	return 0
}

// emphasisEnd returns the index of the asterisk that closes one at i, or 0.
func emphasisEnd(s string, i int) int {
	if s[i] != '*' {
		return 0
	}
	before, after := neighbours(s, i)
	if !unicode.IsSpace(before) && !strings.ContainsRune(`([«“"'—–`, before) ||
		!inWord(after) && !strings.ContainsRune("(«“\"`", after) {
		return 0
	}
	for i++; i < len(s); i++ {
		if escapes(s, i) {
			i++
		} else if s[i] != '*' {
			i = max(i, codeEnd(s, i))
		} else if before, after := neighbours(s, i); unicode.IsSpace(before) || inWord(after) {
			return 0
		} else {
			return i
		}
	}
	return 0
}

// neighbours returns the characters around the byte at i; the ends of the text count as spaces.
func neighbours(s string, i int) (before, after rune) {
	before, after = ' ', ' '
	if i > 0 {
		before, _ = utf8.DecodeLastRuneInString(s[:i])
	}
	if i+1 < len(s) {
		after, _ = utf8.DecodeRuneInString(s[i+1:])
	}
	return before, after
}

func inWord(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
