package secret

import (
	"regexp"
	"strings"
)

var (
	// nextSetting ends a value: the next of a command's or a tool's settings, or a comment.
	nextSetting = regexp.MustCompile(`^(,[\w-]+\.[\w.-]+=| +[\w.>-]+=\S| +--?\w| +# )`)
	blockScalar = regexp.MustCompile(`^[|>][+\d-]*[ \t]*(?:#.*)?\n([ \t]+)`)
	// lastOnLine is what may follow the quote that closes a value of several lines.
	lastOnLine = regexp.MustCompile(`^,?([ \t]*(\r?\n|$)|[ \t]+#)`)
	// joint is where a quoted value goes on: at YAML's doubled quote, or at the + of code.
	joint = regexp.MustCompile(`^(''|"\s*\+\s*")`)
)

// value is what the place of a secret's name says about where its value ends.
type value struct {
	text string
	// isAlone is set for a name at the start of its line, whose value may have spaces.
	isAlone bool
	// isJAAS is set for a login module's text, which has spaces and ends with a semicolon.
	isJAAS    bool
	isInTag   bool
	isInQuery bool
}

// at measures the value that starts at an index. Its quotes are left, so that JSON stays JSON.
func (v value) at(start int) span {
	rest := v.text[start:]
	if block := blockScalar.FindStringSubmatch(rest[:min(len(rest), reach)]); block != nil {
		return indented(v.text, start+len(block[0]), block[1])
	}
	if rest == "" || rest[0] != '"' && rest[0] != '\'' {
		return span{from: start, to: start + v.bareLength(rest)}
	}
	end := closingQuote(rest, 1)
	if v.isAlone {
		end = closingQuoteBelow(rest, end)
	}
	if end == len(rest) || rest[end] != rest[0] {
		return span{from: start, to: start + end}
	}
	after := rest[end+1:]
	endsTag := v.isInTag && strings.HasPrefix(strings.TrimPrefix(after, "/"), ">")
	if !endsTag && !endsValue(after) {
		return span{from: start, to: start + end + 1 + v.bareLength(after)}
	}
	return span{from: start + 1, to: start + end}
}

// endsValue tells from what follows a quote or a semicolon that it is not a part of the value.
func endsValue(after string) bool {
	return after == "" || strings.Contains(" \t\r\n,;)}]\\`\"'", after[:1])
}

// indented is a block of YAML, whose lines have the first one's indentation.
func indented(text string, start int, indentation string) span {
	end := start
	for line := range strings.Lines(text[start:]) {
		if end > start && !strings.HasPrefix(line, indentation) {
			break
		}
		end += len(line)
	}
	return span{from: start, to: start + len(strings.TrimRight(text[start:end], "\n"))}
}

// closingQuote is the index of the quote that closes a text's first, or else of its line's end.
// The search starts at an index.
func closingQuote(text string, from int) int {
	for i := from; i < len(text); i++ {
		switch text[i] {
		case '\\':
			i++
		case text[0]:
			length := len(joint.FindString(text[i:min(len(text), i+reach)]))
			if length == 0 {
				return i
			}
			i += length - 1
		case '\n':
			return i
		}
	}
	return len(text)
}

// closingQuoteBelow follows a quoted value of YAML from the end of its first line, over indented
// and empty lines. Unless a quote ends one of them or the next, the value was never closed.
func closingQuoteBelow(text string, lineEnd int) int {
	for end := lineEnd; end < len(text) && text[end] == '\n' && end < lineEnd+8*reach; {
		line := text[end+1:]
		end = closingQuote(text, end+1)
		if end < len(text) && text[end] == text[0] && lastOnLine.MatchString(text[end+1:]) {
			return end
		}
		if line == "" || !strings.Contains(" \t\n", line[:1]) {
			break
		}
	}
	return lineEnd
}

// bareLength measures a value without quotes around it, which may be a list in brackets.
func (v value) bareLength(text string) int {
	depth := 0
	isList := strings.HasPrefix(text, "(") || strings.HasPrefix(text, "[")
	for i := 0; i < len(text); i++ {
		rest, hasSpaces := text[i:], depth > 0 || v.isJAAS && !isList
		switch c := text[i]; {
		case strings.HasPrefix(rest, "\\\n") && (hasSpaces || v.isAlone):
			i++
		case strings.HasPrefix(rest, pemStart):
			i += len(pemStart) + len(pem.FindString(rest[len(pemStart):])) - 1
		case c == '\n', c == '\r', c == '&' && v.isInQuery:
			return lengthWithin(text[:i], isList)
		case c == '"' && hasSpaces && i > 0 && text[i-1] == '=':
			i += closingQuote(rest, 1)
			if i < len(text) && text[i] == '\n' {
				return i
			}
		case isList && (c == '(' || c == '['):
			depth++
		case depth > 0 && (c == ')' || c == ']'):
			depth--
		case c == ';' && v.isJAAS && !isList && endsValue(rest[1:]):
			return i + 1
		case hasSpaces:
		case c == ' ' || c == '\t' || c == ',':
			if c != ',' && (!v.isAlone || isList) || strings.HasPrefix(rest, " \\\n") ||
				nextSetting.MatchString(rest[:min(len(rest), reach)]) {
				return lengthWithin(text[:i], isList)
			}
		}
	}
	return lengthWithin(text, isList)
}

// lengthWithin leaves the quote or the bracket that closes what a bare value stands in.
func lengthWithin(value string, isList bool) int {
	if strings.HasPrefix(value, Hidden) && strings.Trim(value[len(Hidden):], "'\"`),;") == "" {
		return len(Hidden)
	}
	if strings.HasSuffix(value, `"`) && strings.Count(value, `"`)%2 == 0 { // the quote is its own
		return len(value)
	}
	if isList {
		return len(strings.TrimRight(value, "'\"`,;"))
	}
	return len(strings.TrimRight(value, "'\"`),;"))
}
