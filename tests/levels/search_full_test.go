//go:build full

package levels

import (
	"math/rand/v2"
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/accident"
	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/explain/search"
)

// setting reads a number that tests/explore raises.
func setting(t *testing.T, name string, usual int) int {
	if os.Getenv(name) == "" {
		return usual
	}
	n, err := strconv.Atoi(os.Getenv(name))
	require.NoError(t, err, name)
	return n
}

func (c trial) isWinner() bool { return c.run != nil && c.run.Round().Holds(c.run.Round().Design) }

func (c trial) search(t testing.TB, moreSteps int) lesson.Verdict {
	s := accident.Against(c.run, c.promise, search.Options{Steps: c.promise.Steps + moreSteps})
	for !s.Work(1) {
	}
	verdict, err := s.Verdict()
	require.NoError(t, err, c.String())
	return verdict
}

func TestTheSearchFindsTheStoredVerdicts(t *testing.T) {
	deeper := setting(t, "HIGHWATER_LEVEL_DEPTH", 0)
	for _, c := range allTrials(t) {
		if c.isWinner() && deeper > 0 {
			assert.Empty(t, c.search(t, deeper).Accident, c.String())
		} else if c.run != nil && deeper == 0 {
			assert.Equal(t, c.verdict, c.search(t, 0), c.String())
		}
	}
}

// BenchmarkSearchOfAllLevels times the search for accidents in every design of each level. Run it
// with -benchtime 1x.
func BenchmarkSearchOfAllLevels(b *testing.B) {
	trials := allTrials(b)
	for b.Loop() {
		for _, c := range trials {
			if c.run != nil {
				c.search(b, 0)
			}
		}
	}
}

// randomAccident plays a game with twice the search's moves and aftermath, and any timing. It
// returns the moves if they break the promise.
func (c trial) randomAccident(t *testing.T, seed int) (items []string, isBroken bool) {
	random := rand.New(rand.NewPCG(uint64(seed), 0))
	longestPauses := []api.Span{api.Second, 4 * api.Second, 12 * api.Second}
	presses := gameplay.PressesOf(&c.run.Stops[0], c.promise)
	course := gameplay.NewCourse(&c.run.Stops[0], c.run.Timeline, gameplay.Tick)
	var script gameplay.Script
	var now api.Span
	for range 2 * c.promise.Steps {
		ticks := longestPauses[random.IntN(len(longestPauses))] / gameplay.Tick
		now += api.Span(1+random.Int64N(int64(ticks))) * gameplay.Tick
		_, err := course.At(now)
		require.NoError(t, err)
		for _, i := range random.Perm(len(presses)) {
			press := presses[i]
			press.At = now
			if c.promise.Covers(append(script.Moves(), press.Move)) && course.Offers(press) {
				script = script.With(press)
				break
			}
		}
		course.Follow(script)
	}
	_, err := course.At(max(now, script.End()+2*c.promise.Aftermath))
	require.NoError(t, err)
	return script.Items(), course.Breach(c.promise) != nil
}

func TestRandomGamesBeatALoserAndNoWinner(t *testing.T) {
	byLevel := map[string][]trial{}
	for _, c := range allTrials(t) {
		byLevel[c.level.ID] = append(byLevel[c.level.ID], c)
	}
	for level, trials := range byLevel {
		t.Run(level, func(t *testing.T) { playRandomGames(t, trials) })
	}
}

func playRandomGames(t *testing.T, trials []trial) {
	games := setting(t, "HIGHWATER_LEVEL_GAMES", 100)
	isBeaten := map[string]bool{} // for each promise of a round that has a loser
	for _, c := range trials {
		promise := c.level.ID + " " + c.name[0] + " " + c.name[1]
		for seed := 0; seed < games && c.isWinner(); seed++ {
			items, isBroken := c.randomAccident(t, seed)
			require.False(t, isBroken, "%s falls to %q", c, items)
		}
		for seed := 0; seed < games && c.verdict.Accident != nil && !isBeaten[promise]; seed++ {
			_, isBeaten[promise] = c.randomAccident(t, seed)
		}
	}
	for promise, beaten := range isBeaten {
		assert.True(t, beaten, "no random game breaks %s", promise)
	}
}
