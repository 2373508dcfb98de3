package lesson

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"highwater/sim/kafkacli"
	"highwater/sim/line"
	"highwater/sim/proofread"
	"highwater/text/literal"
)

var (
	// margin matches the marks of a quotation, of the trace and of a shell's prompt.
	margin = regexp.MustCompile(`^( *>)+ *(\$ +)?|^ *\$ +`)
	// fence matches a line that only opens or closes a block of code.
	fence = regexp.MustCompile("^ *(```+|~~~+) *[\\w-]*$")
	// opening matches the commands that need no cluster before them, and no sentence.
	opening = regexp.MustCompile(`^((cluster|drill|scene|scene +\S+) +[\w.-]+=|cluster$|drill$)`)
)

// cleanLines removes what a post or a chat adds to commands. Line numbers do not change.
func cleanLines(src []byte) []string {
	lines := linesOf(string(src))
	for i, text := range lines {
		lines[i] = strings.TrimRight(margin.ReplaceAllString(withPlainSpaces(text), ""), " ")
	}
	first := slices.IndexFunc(lines, fence.MatchString)
	isPost := first >= 0 && slices.ContainsFunc(lines[first+1:], fence.MatchString)
	inCode := false
	for i, text := range lines {
		isOutsideCode := isPost && !inCode
		switch bare := strings.TrimSpace(text); {
		case fence.MatchString(text):
			lines[i], inCode = "", !inCode
		case isOutsideCode && isProse(bare) && (i == 0 || !continues(lines[i-1])):
			lines[i] = ""
		case strings.HasPrefix(bare, "`"), strings.HasSuffix(bare, "```") && bare[0] != '#':
			lines[i] = strings.Trim(bare, "` ")
		}
	}
	return lines
}

// withPlainSpaces keeps bytes that are not UTF-8, so that the parser can refuse them.
var withPlainSpaces = strings.NewReplacer("\t", " ", "\u00a0", " ", "\u2002", " ", "\u2003", " ",
	"\u2007", " ", "\u2009", " ", "\u202f", " ", "\u3000", " ", "\u00ad", "", "\u200b", "",
	"\u200e", "", "\u200f", "", "\u2060", "", "\ufeff", "").Replace

// isProse reports whether a line outside a post's code can be left out without losing a command.
func isProse(text string) bool {
	word, _, _ := strings.Cut(text, " ")
	verb, isVerb := line.Find(word)
	return (!isVerb || verb.Group != line.OnWorld) && !kafkacli.Is(text)
}

// withoutComment cuts a comment off a command.
func withoutComment(text string) string { return strings.TrimSpace(text[:commentAt(text)]) }

// commentAt is where a command's comment starts, or its length. A # in a list, in quotes or in
// JSON, or before a digit, is part of a key.
func commentAt(text string) int {
	depth, quote, isTool, literalEnd := 0, rune(0), kafkacli.Is(text), 0
	for i, r := range text {
		if i >= literalEnd && quote == 0 {
			literalEnd = i + literal.At(text, i)
		}
		switch {
		case i < literalEnd:
		case quote != 0:
			if r == quote {
				quote = 0
			}
		case isTool && (r == '"' || r == '\''):
			quote = r
		case r == '(':
			depth++
		case r == ')':
			depth--
		case depth <= 0 && strings.HasPrefix(text[i:], " #") &&
			strings.IndexFunc(text[i+2:], unicode.IsDigit) != 0:
			return i
		}
	}
	return len(text)
}

// commandsIn returns the commands of clean lines, up to a number.
func commandsIn(lines []string, most int) (blocks []Block) {
	for i := 0; i < len(lines) && len(blocks) < most; {
		b, next := lineAt(lines, i)
		i, b.Text = next, withoutComment(b.Text)
		if pasted, end := propertiesAt(lines, b.At-1); end > 0 {
			i, b.Text, b.more = end, pasted, end-b.At
		}
		if b.Text != "" {
			blocks = append(blocks, b)
		}
	}
	return blocks
}

// propertiesAt joins the lines of a pasted properties file into arguments, so that it gets one
// error and one offer. end is the index after its last property, or 0 if none is Kafka's.
func propertiesAt(lines []string, from int) (arguments string, end int) {
	var list []string
	isKafkas := false
	// Each of these lines may be asked in turn, so the look ahead for one of Kafka's is short.
	for i := from; i < len(lines) && (isKafkas || i < from+10); {
		b, next := lineAt(lines, i)
		argument, isKnown := proofread.AsArgument(withoutComment(b.Text))
		if b.Text != "" && argument == "" || i == from && argument == "" {
			break
		} else if argument != "" {
			list, end, isKafkas = append(list, argument), next, isKafkas || isKnown
		}
		i = next
	}
	if !isKafkas {
		return "", 0
	}
	return strings.Join(list, " "), end
}

// Commands splits a pasted text into its commands, without checking them.
func Commands(src []byte) []Block { return commandsIn(cleanLines(src), len(src)) }

// IsHistory reports whether a text of unknown kind is several commands that begin by making a
// cluster. They may still have errors.
func IsHistory(src []byte) bool {
	first := commandsIn(cleanLines(src[:min(len(src), BytesMax)]), 2)
	return len(first) == 2 && (opening.MatchString(first[0].Text) ||
		first[0].Verb == "scene" && opening.MatchString(first[1].Text))
}
