package app

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/suite"
	"highwater/viz/bare"
	"highwater/viz/draw"
)

const (
	tickTime = 100 * time.Millisecond
	// The reader sees both widths in one language, and then in the other.
	movesPerWidth    = 15
	movesPerLanguage = 2 * movesPerWidth
)

// restlessReader presses at random what a machine offers, and checks each picture that it sees.
type restlessReader struct {
	t       testing.TB
	s       *Session
	rand    *rand.Rand
	recount *recount
	heights map[string]float32 // by language and width

	moves   int
	rests   int // on won dares
	watched time.Duration
	// costs has the allocations of each frame that follows a tick.
	costs []uint64
}

func newRestlessReader(t testing.TB, s *Session, seed uint64) *restlessReader {
	r := &restlessReader{t: t, s: s, rand: rand.New(rand.NewPCG(seed, 0)), recount: newRecount(t),
		heights: map[string]float32{}}
	r.recount.follow(s)
	return r
}

// watch lets the clock run, mostly for a moment and sometimes for long enough to see a timeout.
func (r *restlessReader) watch() {
	const hastyTicks, patientTicks, patientShare = 5, 80, 0.2
	ticks := r.rand.IntN(hastyTicks)
	if r.rand.Float64() < patientShare {
		ticks = r.rand.IntN(patientTicks)
	}
	for range ticks {
		r.s.Tick(tickTime)
		if r.s.Idle() && r.rests < daresDone(r.s) && r.s.menu.problem == "" {
			r.rests++
			perform(r.t, r.s, "play")
		}
		r.recount.follow(r.s)
		r.watched += tickTime
	}
	require.False(r.t, r.s.Idle(), "%s: the clock has stopped: %s", r.where(), r.s.menu.problem)
}

func (r *restlessReader) where() string {
	return fmt.Sprintf("after %d moves and %s", r.moves, r.watched)
}

// look checks a frame, and returns its useful moves.
func (r *restlessReader) look() []bare.Move {
	width := []float32{phoneFigure, wideFigure}[r.moves/movesPerWidth%2]
	size, height := fmt.Sprint(r.s.lang, " ", width), r.s.FigureHeight(width)
	where := r.where() + " in " + size
	if r.heights[size] == 0 {
		r.heights[size] = height
	}
	require.Equal(r.t, r.heights[size], height, where)

	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	frame := r.s.Frame(width, height)
	runtime.ReadMemStats(&after)
	r.costs = append(r.costs, after.Mallocs-before.Mallocs)
	require.Empty(r.t, draw.Check(frame), where)
	r.recount.requireCounters(r.s, drawnWords(frame), where)

	return usefulMoves(r.s, r.s.output.moves)
}

// usefulMoves leaves out those that change nothing, and those that start the machine again.
func usefulMoves(s *Session, offered []bare.Move) []bare.Move {
	return slices.DeleteFunc(slices.Clone(offered),
		func(m bare.Move) bool {
			return m.Chosen || !strings.HasPrefix(m.Line, "move ") || startsAgain(s, m)
		})
}

func startsAgain(s *Session, offered bare.Move) bool {
	for _, move := range s.run().Home().Stops[0].Moves {
		if move.ID == strings.Fields(offered.Line)[1] {
			return setsParameter(move.Commands[0])
		}
	}
	return false
}

func (r *restlessReader) play(moves int, watched time.Duration) {
	for r.moves < moves || r.watched < watched {
		r.watch()
		offered := r.look()
		require.NotEmpty(r.t, offered, r.where())
		move := offered[r.rand.IntN(len(offered))].Line
		if err := r.s.Do(move); err != nil {
			require.True(r.t, isHistoryLimit(err), "%s: %s: %v", r.where(), move, err)
			r.reset()
			continue
		}
		r.recount.follow(r.s)
		r.moves++
		if r.moves%movesPerLanguage == 0 {
			perform(r.t, r.s, "lang "+[]string{"en", "ru"}[r.moves/movesPerLanguage%2])
		}
	}
}

// reset does what the machine asks for at the limit of a history.
func (r *restlessReader) reset() {
	require.Equal(r.t, plain(r.s.say("error.machine-limit")), r.s.machineReport().Line)
	r.t.Logf("%s: the history has reached its limit", r.where())
	perform(r.t, r.s, "begin")
	r.rests = 0
	r.recount = newRecount(r.t)
	r.recount.follow(r.s)
}

func median(values []uint64) uint64 { return slices.Sorted(slices.Values(values))[len(values)/2] }

func TestAMachineTakesRandomMoves(t *testing.T) {
	const growthMax = 1.5
	eachMachineScript(t, func(t *testing.T, s *Session, script machineScript) {
		moves, watched := 60, time.Minute
		// One machine stands for all in the long game.
		if suite.Full && (script.lesson == "plain-replication" || suite.AllCombinations()) {
			moves, watched = 2000, 30*time.Minute
		} else if suite.Full {
			moves, watched = 400, 6*time.Minute
		}
		// The scripts of one machine share the moves.
		shares := len(slices.DeleteFunc(slices.Clone(machineScripts),
			func(other machineScript) bool { return other.lesson != script.lesson }))
		moves, watched = moves/shares, watched/time.Duration(shares)
		r := newRestlessReader(t, s, 1)
		r.play(moves, watched)
		perform(t, s, "pause")
		requireLinkReopens(t, s)

		tenth := len(r.costs) / 10
		early, late := median(r.costs[tenth:2*tenth]), median(r.costs[9*tenth:])
		t.Logf("%s: %d allocations a frame early on, and %d at the end; a link of %d bytes",
			r.where(), early, late, len(s.Link()))
		assert.LessOrEqual(t, float64(late), growthMax*float64(early))
	})
}
