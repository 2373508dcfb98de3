//go:build full

package lesson

import (
	"regexp"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
	"highwater/text/markup"
)

// lineMax characters fit in two rows under a figure on a phone.
const lineMax = 90

var (
	wholeSentence = regexp.MustCompile(`^[^…]+[.?]$`)
	sentenceBreak = regexp.MustCompile(`[.?] \p{Lu}`)
	pointsAway    = regexp.MustCompile(`(?i)\bwatch\b|keep an eye|следите|посмотрите`)
)

// everyRun plays each variant, and each listed value under the first.
func everyRun(t *testing.T, l *Lesson) (runs []*Run) {
	play := func(variant string, own ...Setting) {
		r, err := l.Play(variant, own)
		require.NoError(t, err)
		runs = append(runs, r)
	}
	for _, v := range variants(l) {
		play(v)
	}
	for _, p := range l.Params {
		for _, value := range p.Values {
			play("", Setting{p.Name, value})
		}
	}
	return runs
}

func TestEveryStopHasAShortLineThatFollowsItsOutcome(t *testing.T) {
	for _, file := range lessonFiles(t) {
		l := parseFile(t, file)
		if l.ClockRuns {
			continue
		}
		t.Run(l.ID, func(t *testing.T) {
			tones := map[[2]string]map[string]bool{} // by stop and line
			for _, r := range everyRun(t, l) {
				for _, s := range r.Stops {
					key := [2]string{s.ID, s.Line.EN}
					if tones[key] == nil {
						tones[key] = map[string]bool{}
						checkLine(t, s.ID, s.Line)
					}
					tones[key][s.tone] = true
				}
			}
			for key, seen := range tones {
				assert.False(t, seen[string(subject.Good)] && seen[string(subject.Bad)],
					"%s has one line for a good and a bad outcome: %s", key[0], key[1])
			}
		})
	}
}

func checkLine(t *testing.T, stop string, line Say) {
	assert.NotEqual(t, line.EN, line.RU, "%s needs a line in each language", stop)
	for _, text := range []string{markup.Plain(line.EN), markup.Plain(line.RU)} {
		isOneSentence := wholeSentence.MatchString(text) && !sentenceBreak.MatchString(text)
		assert.True(t, isOneSentence, "%s: not one whole sentence: %s", stop, text)
		assert.LessOrEqual(t, utf8.RuneCountInString(text), lineMax, "%s: %s", stop, text)
		assert.NotRegexp(t, pointsAway, text, "%s: a line tells what happens", stop)
	}
}
