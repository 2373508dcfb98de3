package app

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/tests/support/suite"
	"highwater/viz/draw"
	"highwater/viz/scene"
)

// usualHeight is the one in which no row of a phone's picture has to shrink.
func usualHeight(s *Session) float32 {
	in := s.frameInput(shot{size: draw.P(phoneFigure, s.FigureHeight(phoneFigure))})
	scene.Build(new(draw.Frame), in)
	return in.H + in.Room.Lacking
}

// wordsAtRest leaves out the messages in flight, since a shorter way holds fewer of them at once.
func wordsAtRest(f *draw.Frame) (words []string) {
	for _, op := range f.Ops {
		isInFlight := op.Layer == draw.UI && !f.Groups[op.Group].IsMove
		if op.Text != "" && !isInFlight {
			words = append(words, op.Text)
		}
	}
	return words
}

func assertPhoneLosesNothing(t *testing.T, s *Session) {
	t.Helper()
	for _, lang := range []string{"ru", "en"} {
		perform(t, s, "lang "+lang)
		whole := wordsAtRest(s.Frame(phoneFigure, usualHeight(s)))
		f := figureFrame(s, phoneFigure)
		assert.ElementsMatch(t, whole, wordsAtRest(f), s.Link())
		assert.Empty(t, draw.Check(f), s.Link())
	}
}

func TestAMachineThatIsSqueezedForAPhoneLosesNoWordInPlay(t *testing.T) {
	games := uint64(3)
	if suite.Full {
		games = 20
	}
	for _, name := range gameNames(t) {
		s := openMachine(t, name)
		for seed := range games {
			playSeededGame(t, s, seed)
			for i := range boardOf(s).Cards {
				for _, share := range []float32{1, 0.8, 0.6, 0.4, 0.2} {
					perform(t, s, fmt.Sprintf("machine world=%d; machine share=%v", i+1, share))
					assertPhoneLosesNothing(t, s)
				}
			}
		}
	}
}

func TestALevelThatIsSqueezedForAPhoneLosesNoWordInItsAccident(t *testing.T) {
	eachRound(t, func(t *testing.T, s *Session) {
		perform(t, s, "motion none; machine attack")
		for _, share := range []float32{1, 0.8, 0.6, 0.4, 0.2} {
			perform(t, s, fmt.Sprint("machine share=", share))
			assertPhoneLosesNothing(t, s)
		}
	})
}
