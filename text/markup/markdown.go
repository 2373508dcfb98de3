package markup

import (
	"regexp"
	"strings"
)

// Markdown writes a text as one line of Markdown. Only its code spans stay markup, so the text may
// hold a stranger's words.
func Markdown(text string) string {
	var b, code strings.Builder
	write := func(plain string) {
		if code.Len() > 0 { // adjacent spans become one, or their backticks would run together
			b.WriteString(CodeSpan(code.String()))
			code.Reset()
		}
		for _, r := range plain {
			if strings.ContainsRune("\\`*_[]<>&~|#$", r) {
				b.WriteByte('\\')
			}
			b.WriteRune(r)
		}
	}
	for _, piece := range Pieces(strings.Join(strings.Fields(text), " ")) {
		piece.Code = piece.Code || strings.Trim(piece.Text, "`") == "" // see Code
		for i, word := range strings.Split(piece.Text, " ") {
			if i > 0 && piece.Code {
				code.WriteByte(' ')
			} else if i > 0 {
				write(" ")
			}
			if piece.Code || rewritten.MatchString(word) {
				code.WriteString(word)
			} else if word != "" {
				write(word)
			}
		}
	}
	write("")
	return listMark.ReplaceAllString(b.String(), `$1\$2$3`)
}

var (
	// rewritten matches the words that forums turn into a mention, a link, a link to an issue or an
	// emoji, even if they are escaped.
	rewritten = regexp.MustCompile(`(?i)@|://|www\.|(#|\bgh-)\d|:[a-z_+-][\w+-]*:`)
	// listMark matches the beginning of a line that would be a list's item or a rule.
	listMark = regexp.MustCompile(`^(?:(\d+)([.)](?: |$))|([-+](?:[- ]|$)))`)
)

// CodeSpan writes a line as Markdown's code, whatever backticks it has.
func CodeSpan(text string) string {
	ticks := ticksAround(text, 1)
	if len(ticks) > 1 {
		text = " " + text + " "
	}
	return ticks + text + ticks
}

// CodeBlock writes lines as a fenced block that none of them can close.
func CodeBlock(text string) string {
	fence := ticksAround(text, len("```"))
	return fence + "\n" + text + "\n" + fence
}

func ticksAround(text string, least int) string {
	for run := range strings.FieldsFuncSeq(text, func(r rune) bool { return r != '`' }) {
		least = max(least, len(run)+1)
	}
	return strings.Repeat("`", least)
}
