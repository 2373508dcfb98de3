//go:build full

package lesson

import (
	"errors"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAnswersHoldAndHaveReplies(t *testing.T) {
	eachLesson(t, func(t *testing.T, l *Lesson) {
		eachChoice(t, l, func(r *Run, choice string) {
			for _, err := range r.Failed {
				if errors.Is(err, errAnswer) {
					t.Errorf("%s: %v", choice, err)
				}
			}
			for _, stop := range r.Stops {
				for i := 0; stop.Ask != nil && i < len(stop.Ask.Answers); i++ {
					if reply := stop.Ask.Replies[i]; !stop.Ask.Answers[i].Right &&
						(reply.EN == "" || reply.EN == reply.RU) {
						t.Errorf("%s: answer %d needs a reply in both languages", choice, i+1)
					}
					checkLength(t, stop.Ask.Replies[i], 280)
				}
			}
		})
	})
}

func TestCuresSayWhatDiffers(t *testing.T) {
	eachLesson(t, func(t *testing.T, l *Lesson) {
		if !slices.ContainsFunc(l.Blocks, func(b Block) bool { return b.hasCure() }) {
			return
		}
		eachChoice(t, l, func(r *Run, choice string) {
			for _, stop := range r.Stops {
				if stop.Cure == nil {
					continue
				}
				cured, err := l.Play(stop.Cure.Variant, stop.Cure.Set)
				require.NoError(t, err, choice)
				i := slices.IndexFunc(cured.Cured, func(s Stop) bool { return s.ID == stop.ID })
				require.GreaterOrEqual(t, i, 0, choice)
				assert.NotEmpty(t, cured.Cured[i].Say.EN, "%s needs a cured text", stop.ID)
				checkLength(t, cured.Cured[i].Say, 280)
			}
		})
	})
}
