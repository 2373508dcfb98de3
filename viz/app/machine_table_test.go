package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/parts/machine"
	"highwater/viz/theme"
)

// billingIn is the end of a picture's description, which is about that consumer.
func billingIn(t *testing.T, s *Session) string {
	_, rest, found := strings.Cut(spaced(describedPicture(s, phoneFigure)), "Consumer billing")
	require.True(t, found)
	return rest
}

func TestADeletedKeyReachesOnlyAConsumerThatReadsFromTheStart(t *testing.T) {
	s := machineAfter(t, "machine-deleted-key", tombstoneMoves)
	for _, c := range []struct {
		moves  string
		isBack bool
	}{
		{"1m", false},
		{"move wait; 8s", false},
		{"move rebuild; 3s", true},
		{"move on on=b1; 9s; move off on=b2; 5s", true},
		{"move rebuild; 3s", false},
	} {
		playOn(t, s, c.moves)
		assert.Contains(t, billingIn(t, s), "bob", c.moves)
		assert.Equal(t, c.isBack, strings.Contains(billingIn(t, s), "alice"), c.moves)
		assert.Equal(t, c.isBack, countOn(boardOf(s).Cards[0], 0) == 1, c.moves)
	}
}

func TestATableThatNoReadHasFilledSaysSo(t *testing.T) {
	for _, link := range []string{"machine-cleanup", "level-erasure"} {
		s := open(t, Options{Chrome: Canvas, Lang: "en"})
		require.NoError(t, s.OpenLink("#ui=bare&lesson="+link))
		assert.Contains(t, billingIn(t, s), "alice", link)
		for _, width := range []float32{phoneFigure, wideFigure} {
			assert.Contains(t, strings.Join(drawnWords(figureFrame(s, width)), " "),
				"would get, if it read from the start", link)
		}
	}
}

func TestTheDeletedKeyIsToldInPlainAndWholeWordsOnAPhone(t *testing.T) {
	for _, view := range []string{"lang=en", "lang=ru", "lang=en&world=2", "lang=ru&world=2"} {
		s := machineAfter(t, "machine-deleted-key", "0s&"+view)
		for moves := range strings.SplitSeq("1s; move off on=b2; 2s; move delete; 3s; move wait; "+
			"5s; move wait; 5s; move on on=b2; 4s; 4s; move off on=b1; 5s; move rebuild; "+
			"500ms; 3s; move on on=b1; 9s; move off on=b2; 5s", "; ") {
			playOn(t, s, moves)
			f := figureFrame(s, phoneFigure)
			assert.Empty(t, draw.Check(f), s.Link())
			assert.NotRegexp(t, "MTRO|MCCO", writtenIn(f))
			var size float32
			for _, op := range f.Ops {
				if f.Groups[op.Group].ID == machine.LineID {
					size = max(size, op.Px)
				}
			}
			assert.Greater(t, size, float32(theme.Body), machineLine(s))
		}
	}
	s := machineAfter(t, "machine-deleted-key", tombstoneMoves+"_4s&lang=ru")
	assert.Subset(t, drawnWords(figureFrame(s, phoneFigure)),
		[]string{"устарел", "пропустил удаление"})
}
