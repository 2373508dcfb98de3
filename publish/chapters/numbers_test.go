package chapters

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
)

var (
	figureBlock = regexp.MustCompile("(?s)```highwater\n(.*?)```")
	// figureWords matches the keys of a block whose values are prose.
	figureWords   = regexp.MustCompile(`(?m)^(alt|caption|line [^:\n]+): (.*)\n`)
	questionWords = regexp.MustCompile(`(?m)^(question|answer\d|reply\d): .*\n`)
	linkTarget    = regexp.MustCompile(`\]\([^)]*\)| \{#[^}]*\}`)
	// numberOrName takes names with digits whole, such as lz4, #42 and KIP-405, to skip them.
	numberOrName = regexp.MustCompile(`[\pL#][\pL\d#-]*|\d{1,3}(?: \d{3})+\b|\d+(?:[.,]\d+)*`)
	anySpace     = regexp.MustCompile(`[\s\p{Zs}]+`)
)

// spelled are the English words that count as numbers.
var spelled = map[string]string{"three": "3", "four": "4", "five": "5", "six": "6", "seven": "7",
	"eight": "8", "nine": "9", "ten": "10", "eleven": "11", "twelve": "12", "twenty": "20",
	"hundred": "100", "thousand": "1000", "tenth": "10", "twentieth": "20"}

// number is a number in a text, without digit grouping.
type number struct {
	value  string
	at     int
	isWord bool
}

func numbersIn(text string) (list []number) {
	for _, span := range numberOrName.FindAllStringIndex(text, -1) {
		token := text[span[0]:span[1]]
		if value, ok := spelled[strings.ToLower(token)]; ok {
			list = append(list, number{value: value, at: span[0], isWord: true})
		} else if token[0] >= '0' && token[0] <= '9' {
			value := strings.NewReplacer(" ", "", ",", ".").Replace(token)
			list = append(list, number{value: value, at: span[0]})
		}
	}
	return list
}

func oneLine(text string) string { return strings.TrimSpace(anySpace.ReplaceAllString(text, " ")) }

// paragraphsOf returns the paragraphs, with the words of each figure as one, and the figures
// without their words.
func paragraphsOf(t *testing.T, name, lang string) (paragraphs, figures []string) {
	source, err := os.ReadFile("../../web/articles/" + name + "." + lang + ".md")
	require.NoError(t, err)
	source = recordedPassage.ReplaceAll(source, nil) // evidence_test.go checks those
	text := figureBlock.ReplaceAllStringFunc(string(source), func(block string) string {
		block = questionWords.ReplaceAllString(block, "$1\n") // situations.txt checks those
		figures = append(figures, figureWords.ReplaceAllString(block, "$1\n"))
		words := "Figure:"
		for _, m := range figureWords.FindAllStringSubmatch(block, -1) {
			words += " " + m[2]
		}
		return words
	})
	text = strings.ReplaceAll(linkTarget.ReplaceAllString(text, ""), "[", "")
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		paragraphs = append(paragraphs, oneLine(paragraph))
	}
	return paragraphs, figures
}

func forEachChapter(t *testing.T, test func(t *testing.T, name string)) {
	for _, route := range course.Builtin().Chapters() {
		t.Run(route.ID, func(t *testing.T) { test(t, route.ID) })
	}
}

func TestChaptersAgreeInBothLanguages(t *testing.T) {
	digits := func(paragraph string) (list []string) {
		for _, n := range numbersIn(paragraph) {
			if !n.isWord {
				list = append(list, n.value)
			}
		}
		slices.Sort(list)
		return slices.Compact(list)
	}
	forEachChapter(t, func(t *testing.T, name string) {
		english, englishFigures := paragraphsOf(t, name, "en")
		russian, russianFigures := paragraphsOf(t, name, "ru")
		assert.Equal(t, englishFigures, russianFigures)
		require.Equal(t, len(english), len(russian), "paragraphs")
		for i := range english {
			assert.Equal(t, digits(english[i]), digits(russian[i]), english[i])
		}
	})
}

// withoutPhrase removes the numbers that stand in any occurrence of a phrase.
func withoutPhrase(list []number, chapter, phrase string) []number {
	pattern := regexp.MustCompile("(?i)" + regexp.QuoteMeta(phrase))
	for _, span := range pattern.FindAllStringIndex(chapter, -1) {
		for _, claimed := range numbersIn(phrase) {
			list = slices.DeleteFunc(list, func(n number) bool {
				return n.at == span[0]+claimed.at && n.value == claimed.value
			})
		}
	}
	return list
}
