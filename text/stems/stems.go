package stems

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Prefix marks a word's pair in a rename.
const Prefix = "word:"

// Pairs lists OLD=NEW in small letters, separated by spaces. Empty changes nothing.
type Pairs string

// token matches a word, or what must stay whole: a code span, a fact, or a config's name.
var token = regexp.MustCompile("`[^`]*`|" + `\{[^{}]*\}|\pL+(?:[._]\w+)*`)

// With adds the words' pairs of one rename.
func (p Pairs) With(rename string) Pairs {
	for pair := range strings.FieldsSeq(strings.ReplaceAll(rename, ",", " ")) {
		if strings.HasPrefix(pair, Prefix) {
			p += Pairs(" " + strings.ToLower(strings.ReplaceAll(pair, Prefix, "")))
		}
	}
	return p
}

// IsStem reports whether a text can begin a word.
func IsStem(text string) bool {
	return text != "" && strings.TrimFunc(text, unicode.IsLetter) == ""
}

// Respell changes the words of a text that begin with an old stem, and keeps a capital letter.
func (p Pairs) Respell(text string) string {
	for pair := range strings.FieldsSeq(string(p)) {
		from, to, _ := strings.Cut(pair, "=")
		text = replace(replace(text, from, to), capitalised(from), capitalised(to))
	}
	return text
}

func replace(text, from, to string) string {
	if !strings.Contains(text, from) {
		return text
	}
	return token.ReplaceAllStringFunc(text, func(word string) string {
		ending, hasStem := strings.CutPrefix(word, from)
		isDone := len(to) > len(from) && strings.HasPrefix(word, to) // one text may quote another
		if !hasStem || isDone || !IsStem(word) {
			return word
		}
		return to + ending
	})
}

func capitalised(word string) string {
	_, size := utf8.DecodeRuneInString(word)
	return strings.ToUpper(word[:size]) + word[size:]
}
