package lesson

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestLessonStory holds the built-in lessons to the structure described in
// docs/reference/scenes.md.
func TestLessonStory(t *testing.T) {
	for _, file := range lessonFiles(t) {
		l := parseFile(t, file)
		t.Run(l.ID, func(t *testing.T) {
			assert.Zero(t, l.translations.russianOnly+l.translations.englishOnly, "untranslated")
			checkLength(t, l.Title, 60)
			checkLength(t, l.Claim, 220)
			for i, variant := range variants(l) {
				_, stops, err := l.Run(variant)
				require.NoError(t, err)
				if l.ClockRuns { // free play: it tells no story
					checkLength(t, stops[0].Say, 200)
					continue
				}
				checkStory(t, stops)
				if i == 0 {
					assert.True(t, slices.ContainsFunc(stops,
						func(s Stop) bool { return s.WhyQuestion.EN != "" }), "no why text")
				}
			}
		})
	}
}

var (
	abbreviation = regexp.MustCompile(`\b(HW|LSO|LEO|ISR|ELR|PID|MCCO|MTRO|MXFO|MXRO|LME|RPO)\b`)
	codeSpan     = regexp.MustCompile("`[^`]*`")
	brokerID     = regexp.MustCompile(`\b\d?b\d\b`)
)

func checkStory(t *testing.T, stops []Stop) {
	assert.NotEmpty(t, stops[0].Scene.Name, "the first stop is in no scene")
	assert.Equal(t, "production", stops[len(stops)-2].ID)
	for i, stop := range stops {
		checkLength(t, stop.Say, 280)
		checkLength(t, stop.Watch, 110)
		checkLength(t, stop.WhyQuestion, 50)
		if i > 0 && stop.Step > stops[i-1].Step && stop.Watch.EN == "" {
			t.Errorf("%s: the transition has no watch text", stop.ID)
		}
	}
	for _, lang := range []string{"ru", "en"} {
		defined := map[string]bool{}
		for _, stop := range stops {
			text := codeSpan.ReplaceAllString(stop.Say.In(lang), "")
			assert.NotRegexp(t, brokerID, text, "write 'broker 2' in prose")
			for _, term := range abbreviation.FindAllString(text, -1) {
				if !defined[term] && !strings.Contains(text, "("+term) &&
					!strings.Contains(text, term+")") && !strings.Contains(text, term+" (") {
					t.Errorf("%s, %s: %s is not spelled out at first use", stop.ID, lang, term)
				}
				defined[term] = true
			}
		}
	}
}

func checkLength(t *testing.T, s Say, limit int) {
	for _, text := range []string{s.RU, s.EN} {
		if n := utf8.RuneCountInString(text); n > limit {
			t.Errorf("%d characters, limit %d: %s", n, limit, text)
		}
	}
}
