package rank

import (
	"cmp"
	"regexp"
	"strings"
	"unicode/utf8"
)

var javaPackage = regexp.MustCompile(`\borg\.apache\.(?:[a-z]+\.)+`)

var wordPattern = regexp.MustCompile(`[\p{L}\p{N}]+(?:[._][\p{L}\p{N}]+)*`)

var numberedName = regexp.MustCompile(`\p{L}+(?:[._]\p{L}+)*[-=]\d+\b`)

// IsNumber reports whether a word has only digits. A version such as 3.9.1 is a name.
func IsNumber(word string) bool { return strings.Trim(word, "0123456789") == "" }

func isJoiner(r rune) bool { return r == '.' || r == '_' }

// Words splits a text into words in lower case. A name such as retention.ms is one.
func Words(text string) []string {
	text = strings.ToLower(javaPackage.ReplaceAllString(text, ""))
	return wordPattern.FindAllString(strings.ReplaceAll(text, "ё", "е"), -1)
}

// stemMin is how many letters a stem keeps.
const stemMin = 4

// Term returns what a word is indexed under: its stem, or that of its synonym.
func (x *Index) Term(word string) string {
	stem := x.stem(word)
	return cmp.Or(x.Synonyms[stem], stem)
}

// stem removes endings for as long as there is one. A name such as retention.ms stays whole.
func (x *Index) stem(word string) string {
	if strings.ContainsAny(word, "._") {
		return word
	}
	for _, ending := range x.Endings {
		rest, ok := strings.CutSuffix(word, ending)
		if ok && utf8.RuneCountInString(rest) >= stemMin {
			return x.stem(rest)
		}
	}
	return word
}

// pairs joins each stem with the next one.
func pairs(stems []string) (list []string) {
	for i := 1; i < len(stems); i++ {
		list = append(list, stems[i-1]+" "+stems[i])
	}
	return list
}
