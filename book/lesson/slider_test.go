//go:build full

package lesson

import (
	"math/rand/v2"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
)

// randomValue lies between two listed values, or anywhere in the range, each half of the time.
func randomValue(random *rand.Rand, p *Param) string {
	low, high := p.Range.Low, p.Range.High
	if i := random.IntN(2 * len(p.Values)); i+1 < len(p.Values) {
		low, high = p.Number(p.Values[i]), min(p.Number(p.Values[i+1]), high)
	}
	return p.Range.Unit.Text(low + random.Int64N(high-low+1))
}

var quantities = regexp.MustCompile(`(\d[\d\x{202f}.]*(\x{a0}\pL+\x{a0}?)?)+`)

// wordings has the tones with which each caption of each stop was seen, without its numbers.
type wordings map[string]map[string]map[string]bool

func (seen wordings) add(s *Stop) {
	caption := quantities.ReplaceAllString(s.Say.EN, "N")
	if seen[s.ID] == nil {
		seen[s.ID] = map[string]map[string]bool{}
	}
	if seen[s.ID][caption] == nil {
		seen[s.ID][caption] = map[string]bool{}
	}
	seen[s.ID][caption][s.tone] = true
}

// A stop that has several captions must not tell a good and a bad outcome in the same words.
func (seen wordings) check(t *testing.T) {
	for stop, captions := range seen {
		for caption, tones := range captions {
			assert.False(t, len(captions) > 1 && tones[string(subject.Good)] &&
				tones[string(subject.Bad)], "%s: %s", stop, caption)
		}
	}
}

func TestAnyValueOfARangePlaysToTheEnd(t *testing.T) {
	const tries = 20
	for _, file := range lessonFiles(t) {
		l := parseFile(t, file)
		for i, p := range l.Params {
			if p.Range.Unit == "" || l.IsLevel() { // a dial takes only its listed values
				continue
			}
			t.Run(l.ID+"/"+p.Name, func(t *testing.T) {
				random, seen := rand.New(rand.NewPCG(1, uint64(i))), wordings{}
				values := map[string]bool{p.Range.Unit.Text(p.Range.Low): true,
					p.Range.Unit.Text(p.Range.High): true}
				for range tries {
					values[randomValue(random, &p)] = true
				}
				for value := range values {
					playValue(t, l, Setting{p.Name, value}, seen)
				}
				seen.check(t)
			})
		}
	}
}

func playValue(t *testing.T, l *Lesson, own Setting, seen wordings) {
	r, err := l.Play("", []Setting{own})
	require.NoError(t, err, own)
	assert.Empty(t, r.Failed, own)
	assert.Empty(t, r.Warnings, own)
	for _, s := range r.Stops {
		seen.add(&s)
		if s.Slider == "" {
			continue
		}
		judged := s
		if s.Scene.Control != "" {
			judged = r.Stops[Climax(r.Stops, s.Scene.Name)]
		}
		assert.NotEqual(t, noOutcome, judged.tone, "%v at %s", own, judged.ID)
		if s.Scene.Form != subject.Switch && s.Scene.Form != subject.Buttons &&
			s.Scene.Form != subject.Arrows {
			assert.NotEmpty(t, l.param(s.Slider).Range.Unit, "a handle takes any value")
		}
	}
}
