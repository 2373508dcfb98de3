package markup

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// numbered are the beginnings of the nouns that a number follows as a name: «брокера 3».
var numbered = []string{"брокер", "offset", "эпох", "сегмент", "партици", "номер", "шаг", "батч",
	"консьюмер", "реплик", "процесс", "байт", "заказ", "mcco", "mtro", "mxfo", "mxro"}

// shortestNoun is longer than the Russian conjunctions and prepositions that follow numbers.
const shortestNoun = 4

// Tied reports whether a word belongs on the line of the word before it. That holds for a number
// and its Russian noun, and for both sides of an equals sign. earlier precedes before, or is empty.
func Tied(earlier, before, word string) bool {
	switch {
	case before == "=" || word == "=":
		return true
	case isNumber(word):
		return namesByNumber(before)
	}
	isCount := isNumber(before) && !endsPhrase(before) && !namesByNumber(earlier)
	return isCount && isRussianNoun(word)
}

func isNumber(word string) bool {
	first, _ := utf8.DecodeRuneInString(strings.TrimLeft(word, "#№"))
	return unicode.IsDigit(first)
}

func endsPhrase(word string) bool {
	last, _ := utf8.DecodeLastRuneInString(word)
	return unicode.IsPunct(last)
}

func namesByNumber(word string) bool {
	word = strings.TrimLeft(strings.ToLower(word), "(«")
	beginsWith := func(stem string) bool { return strings.HasPrefix(word, stem) }
	return !endsPhrase(word) && slices.ContainsFunc(numbered, beginsWith)
}

func isRussianNoun(word string) bool {
	first, _ := utf8.DecodeRuneInString(word)
	return unicode.Is(unicode.Cyrillic, first) && utf8.RuneCountInString(word) >= shortestNoun
}
