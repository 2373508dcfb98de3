package picture

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/app"
	"highwater/viz/draw"
)

func machine(t *testing.T, name string) *app.Session {
	s := plate(t, "machine-acks")
	if strings.HasPrefix(name, "plain-") { // an author's machine without cards
		text, err := os.ReadFile("../../tests/testdata/machines/" + name + ".lesson")
		require.NoError(t, err)
		require.NoError(t, s.OpenLesson(app.Source{Name: name, Text: string(text)}))
	} else {
		s = plate(t, name)
	}
	require.NoError(t, s.OpenLink("#ui=bare&motion=full&lesson="+name))
	require.NoError(t, s.Do("play"))
	return s
}

func run(s *app.Session, span time.Duration) {
	const tick = 50 * time.Millisecond
	for range span / tick {
		s.Tick(tick)
	}
}

// pressedButtons plays a session's history again, and lists the buttons that the pointer presses.
func pressedButtons(t *testing.T, s *app.Session) (buttons []string, frames int) {
	var hand pointer
	var aimedAt string
	for m, err := range performanceOf(s).play(s) {
		require.NoError(t, err)
		hand.over(s.Frame(720, s.FigureHeight(720)), m, coloursOf(s))
		frames++
		if hand.lingers == lingerFrames {
			buttons = append(buttons, aimedAt)
		}
		if m.next != nil {
			aimedAt = m.next.button
		}
	}
	return buttons, frames
}

func TestAMachineIsPlayedAgainWithEachPressInView(t *testing.T) {
	for name, moves := range map[string][]string{
		"plain-replication": {"move slow on=b2", "move acks-all", "move off on=b1"},
		"plain-compaction":  {"move off on=b3", "move wind", "move on on=b3"},
		"plain-producer":    {"move lose-response"},
	} {
		s := machine(t, name)
		for _, move := range moves {
			run(s, time.Second)
			isMove := func(h draw.Hit) bool { return h.Line == move }
			for i := 0; !slices.ContainsFunc(s.Frame(720, s.FigureHeight(720)).Hits, isMove); i++ {
				require.Less(t, i, 100, move)
				run(s, 100*time.Millisecond)
			}
			run(s, 200*time.Millisecond)
			require.NoError(t, s.Do(move))
		}
		run(s, time.Second)
		presses, state := performanceOf(s).presses, s.FigureReport().Offer.Machine.State
		buttons, _ := pressedButtons(t, s)
		assert.Equal(t, moves, buttons, name)
		assert.Equal(t, presses, performanceOf(s).presses, name)
		assert.Equal(t, state, s.FigureReport().Offer.Machine.State, name)
	}
}

func TestALongPauseOfAMachineIsShortened(t *testing.T) {
	s := machine(t, "plain-replication")
	for _, command := range []string{"wait 1m", "move off on=b1"} {
		require.NoError(t, s.Do(command))
	}
	presses := performanceOf(s).presses
	buttons, frames := pressedButtons(t, s)
	assert.Equal(t, []string{"move off on=b1"}, buttons)
	assert.Equal(t, presses, performanceOf(s).presses)
	assert.InDelta(t, 120, frames, 5)
}

func TestAnUntouchedMachineWithCardsPlaysItsSolutionInBothWorlds(t *testing.T) {
	buttons, _ := pressedButtons(t, machine(t, "machine-acks"))
	assert.Equal(t, []string{"move slow on=b2", "move slow on=b3", "move off on=b1",
		"machine world=2", "move slow on=b2", "move slow on=b3", "move off on=b1"}, buttons)
}

func TestAMachineThatIsOnlyWatchedAsksForNothing(t *testing.T) {
	s := machine(t, "machine-retries")
	require.NoError(t, s.Do("lang en"))
	words := func(isWatched bool) (text string) {
		o := Options{Width: 720, Height: s.FigureHeight(720), OnlyWatched: isWatched}
		for _, op := range o.frame(s).Ops {
			text += op.Text + "\n"
		}
		return text
	}
	for _, invitation := range []string{"written twice", "Send an order", "Show me"} {
		assert.Contains(t, words(false), invitation)
		assert.NotContains(t, words(true), invitation)
	}
	assert.Contains(t, words(true), "Duplicates")
}
