package sections

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// textOf takes a line with # for a heading, and one with $ for fenced code.
func textOf(lines ...string) *Text {
	var list []Line
	for _, text := range lines {
		l := Line{Text: text}
		switch {
		case text == "":
			l.Kind = Blank
		case text[0] == '#':
			l.Kind = Heading
		case text[0] == '$':
			l.Kind = Verbatim
		}
		list = append(list, l)
	}
	return New(list)
}

var longParagraph = strings.Repeat("It goes on. ", 20)

func TestAHeadingMatchesInAnyForm(t *testing.T) {
	for _, heading := range []string{
		"# Надёжный ответ", "###### НАДЕЖНЫЙ ОТВЕТ ##", "## 2.1. Надёжный ответ {#a .folded}",
		"## Часть 2: *Надёжный* `ответ`", "## IV. [Надёжный](https://a.example/b) ответ",
		"Надёжный ответ", "**3) Надёжный\u00a0ответ**", "2. Надёжный ответ", "__Надёжный ответ.__",
		"<h2>Надёжный&nbsp;ответ</h2>", "Наде\u0308жныи\u0306 от\u00adвет",
	} {
		for _, name := range []string{"надёжный ответ", `"Надёжный ответ"`, "7. Надёжный ответ"} {
			assert.Equal(t, []int{2}, textOf("Text.", "", heading, "", "Text.").Find(name), heading)
			assert.Equal(t, []int{1}, textOf("Text.", heading, longParagraph).Find(name), heading)
		}
	}
}

func TestOtherLinesWithTheWordsAreNoHeadings(t *testing.T) {
	for kind, lines := range map[string][]string{
		"sentence":          {"A lost response hurts."},
		"bullet":            {"• Lost response"},
		"numbered contents": {"1. Lost response", "", "2. Retries"},
		"link to a section": {"[Lost response](#lost)"},
		"code":              {"$ Lost response"},
		"quote":             {"> Lost response"},
		"wrapped paragraph": {"A lost response is what", "makes a producer retry."},
		"its last line":     {"A retry follows a", "lost response."},
		"longer words":      {"## Almost responses"},
	} {
		assert.Empty(t, textOf(lines...).Find("lost response"), kind)
	}
}

func TestTheBestFitWinsAndATieIsAmbiguous(t *testing.T) {
	text := textOf("## Retries and order", "", "Retries", "", "## Order of keys", "", "Keys again")
	assert.Equal(t, []int{2}, text.Find("retries"))
	assert.Equal(t, []int{4}, text.Find("keys"))
	assert.Equal(t, []int{0, 4}, text.Find("order"))
	assert.Empty(t, text.Find(`"keys"`))
	assert.Empty(t, text.Find("?"))
}

func TestASectionEndsBeforeAnythingThatMayBeginTheNext(t *testing.T) {
	for last, lines := range map[int][]string{
		4: {"## One", "", "Text.", "", "Short line", "", "---", "", "### Two", "Text."},
		2: {"One", "", "Text.", "", "Two", "", "Text."},
		1: {"One", longParagraph, "Run this:", "make all", "Text."},
		0: {"## One", "## Two"},
	} {
		assert.Equal(t, last, textOf(lines...).Section(0, nil).End(0), lines)
	}
}

func TestAFigureFollowsAParagraphWithItsListOrListing(t *testing.T) {
	for want, lines := range map[int][]string{
		3: {"## One", "The very", "words stand here.", "And more.", "", "Next."},
		6: {"## One", "The very words:", "", "- a", "", "- b", "  c", "", "Next."},
		4: {"## One", "The very words:", "", "$ a", "$ b", "Next."},
		1: {"One", "The very words.", longParagraph},
		2: {"One", "# a comment in a listing", "The very words."},
	} {
		last, found := textOf(lines...).Section(0, nil).After("very words")
		assert.True(t, found, lines)
		assert.Equal(t, want, last, lines)
	}
	_, found := textOf("One", "", "Two", "", "The words.").Section(0, []int{2}).After("words")
	assert.False(t, found, "they are in another section")
}
