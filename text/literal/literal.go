package literal

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// The limits keep a search at every position of a line quick.
const (
	bytesMax = 4096
	depthMax = 32
)

// At is the length of the literal that begins at an index, or 0. A literal is a whole key, value or
// item of a list, so the apostrophe of "it's" and the brackets of "[a-z]+" begin none.
func At(command string, i int) int {
	n := length(command[i:min(len(command), i+bytesMax)])
	if n == 0 {
		return 0
	}
	before, after := strings.TrimRight(command[:i], " "), command[i+n:]
	if before == "" || !strings.Contains("(,=", before[len(before)-1:]) ||
		after != "" && !strings.Contains(" ),=", after[:1]) {
		return 0
	}
	return n
}

// Is reports whether a text is one literal.
func Is(text string) bool { return text != "" && length(text) == len(text) }

// IsOpen reports whether a text begins like a literal, and does not close it.
func IsOpen(text string) bool {
	first, _ := utf8.DecodeRuneInString(text)
	return (first == '{' || first == '[' || closingQuote(first) != 0) && length(text) == 0
}

// Unquote returns a quoted text without its quotes, and any other as it is.
func Unquote(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if end := closingQuote(first); end != 0 && Is(text) {
		return text[size : len(text)-utf8.RuneLen(end)]
	}
	return text
}

// closingQuote is 0 for a character that opens no quotation.
func closingQuote(opening rune) rune {
	switch opening {
	case '"', '\'':
		return opening
	case '“':
		return '”'
	case '‘':
		return '’'
	case '«':
		return '»'
	}
	return 0
}

// Closing returns the quote and the brackets that an open literal lacks, the innermost first.
func Closing(text string) string {
	var open stack
	if open.scan(text) > 0 {
		return ""
	}
	closing := slices.Clone(open.brackets[:open.depth])
	if open.quote != 0 {
		closing = append(closing, open.quote)
	}
	slices.Reverse(closing)
	return string(closing)
}

// length measures the brackets or quotes with which a text begins. It is 0 if they stay open.
func length(text string) int { return new(stack).scan(text) }

// stack is what a scan has yet to see closed. Nothing opens within a quote.
type stack struct {
	brackets [depthMax + 1]rune
	depth    int
	quote    rune
}

// scan reads a text until nothing is open, and returns that length, or 0.
func (s *stack) scan(text string) int {
	isEscaped, previous := false, ','
	for i, r := range text {
		switch {
		case isEscaped:
			isEscaped = false
		case s.quote != 0 && r == '\\':
			isEscaped = true
		case s.quote != 0:
			if r == s.quote {
				s.quote = 0
			}
		case closingQuote(r) != 0 && strings.ContainsRune("{[,:=", previous):
			s.quote = closingQuote(r)
		case s.depth > depthMax:
			return 0
		case r == '{':
			s.brackets[s.depth], s.depth = '}', s.depth+1
		case r == '[':
			s.brackets[s.depth], s.depth = ']', s.depth+1
		case s.depth == 0:
			return 0
		case r == '}' || r == ']':
			s.depth--
		}
		if s.depth == 0 && s.quote == 0 {
			return i + utf8.RuneLen(r)
		}
		if r != ' ' {
			previous = r
		}
	}
	return 0
}

// Fields cuts a command at the spaces outside its lists and literals, even if it does not parse.
// The last field is empty after a space. isOpen says that it ends within a list or a literal.
func Fields(command string) (fields []string, isOpen bool) {
	depth, start := 0, 0
	for i := 0; i < len(command); i++ {
		switch c := command[i]; {
		case (c == ' ' || c == '\t') && depth == 0:
			if i > start {
				fields = append(fields, command[start:i])
			}
			start = i + 1
		case c == '(':
			depth++
		case c == ')':
			depth = max(depth-1, 0)
		case i == start: // its author may have forgotten the key
			i += max(length(command[i:min(len(command), i+bytesMax)])-1, 0)
		case depth == 0 && command[i-1] == '=' && IsOpen(command[i:min(len(command), i+bytesMax)]):
			return append(fields, command[start:]), true
		default:
			i += max(At(command, i)-1, 0)
		}
	}
	return append(fields, command[start:]), depth > 0
}
