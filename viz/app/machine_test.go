package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/bare"
	"highwater/viz/draw"
)

// wideFigure is the width of a chapter's figure on a laptop.
const wideFigure = 720

// machineScript is a way through a machine, in the notation of perform.
type machineScript struct {
	lesson string
	// setUp comes before everything else.
	setUp string
	// dares has the moves that complete each dare, after those of the one before.
	dares []string
	// wrong is a first move that does not help, and feedback a part of the answer to it.
	wrong, feedback string
}

// machineScripts are for an author's machines without cards, from tests/testdata/machines.
var machineScripts = []machineScript{
	{lesson: "plain-basics",
		dares: []string{"move seek on=0; 8s", "move off; move send-alice; move send-bob; " +
			"move send-carol; move send-alice; 5s"},
		wrong: "move send-bob; 2s", feedback: "A new order gets a new offset"},
	{lesson: "plain-replication",
		dares: []string{"move slow on=b2; move slow on=b3; 5s; move off on=b1; 15s",
			"move on on=b1; move fast on=b3; move acks-all; 20s; move off on=b2; 10s"},
		wrong: "move acks-all; 1s", feedback: "no OK until"},
	{lesson: "plain-storage",
		dares: []string{"move delete; 2s; move wind; move send-bob; 6s",
			"move wind; move send-bob; 6s"},
		wrong: "move wind; 1s", feedback: "Time alone rolls no segment"},
	{lesson: "plain-producer",
		dares: []string{"move lose-response; 20s",
			"move idempotent; 10s; move lose-response; 20s"},
		wrong: "move lose-request; 3s", feedback: "never reached the broker"},
	{lesson: "plain-compaction",
		dares: []string{"move off on=b3; 2s; move delete; 2s; " + strings.Repeat(aDay, 4) +
			"move on on=b3; 10s", "move off on=b1; 3s; move off on=b2; 3s"},
		wrong: "move delete; 3s", feedback: "Every replica has got the tombstone"},
	{lesson: "plain-compaction", setUp: "move redpanda",
		dares: []string{"move off on=b3; 2s; move delete; 2s; " + strings.Repeat(aDay, 3) + "1s",
			"move on on=b3; 5s; " + strings.Repeat(aDay, 5) + "1s"},
		wrong: "move off on=b3; 3s", feedback: "nothing to miss yet"},
	{lesson: "plain-mirroring",
		dares: []string{"move off; 1s; move shop-to-b; move billing-to-b; 5s",
			"move on; 5s; move shop-to-a; move cut; 10s; move off; 1s"},
		wrong: "move off; 1s", feedback: "still writes to site A"},
}

const aDay = "move wind; 3s; "

// openMachine opens a machine as a chapter does.
func openMachine(t testing.TB, id string) *Session {
	s := open(t, Options{Chrome: Canvas, Lang: "en", Start: id})
	require.NoError(t, s.OpenLink("#ui=bare&lesson="+id))
	require.True(t, s.run().IsMachine(), id)
	return s
}

// figureFrame draws a bare figure at its own height.
func figureFrame(s *Session, width float32) *draw.Frame {
	return s.Frame(width, s.FigureHeight(width))
}

// offeredMoves are those that the picture has a place for.
func offeredMoves(s *Session, width float32) []bare.Move {
	figureFrame(s, width)
	return s.FigureReport().Offer.Moves
}

// isOffered takes a move's command, which need not name its object.
func isOffered(s *Session, line string) bool {
	return slices.ContainsFunc(offeredMoves(s, phoneFigure),
		func(m bare.Move) bool { return m.Line == line || strings.HasPrefix(m.Line, line+" on=") })
}

// isHeld reports whether the button of a move stays pressed.
func isHeld(s *Session, line string) bool {
	return slices.ContainsFunc(offeredMoves(s, phoneFigure),
		func(m bare.Move) bool { return m.Line == line && m.Chosen })
}

// press is perform for a reader, who waits until the picture offers each move.
func press(t testing.TB, s *Session, moves string) {
	const patience = 200 // ticks
	for move := range strings.SplitSeq(moves, "; ") {
		for n := 0; strings.HasPrefix(move, "move ") && !isOffered(s, move); n++ {
			require.Less(t, n, patience, "%s is never offered", move)
			perform(t, s, "100ms")
		}
		perform(t, s, move)
	}
}

func daresDone(s *Session) (count int) {
	for _, goal := range s.goals() {
		if goal.Done {
			count++
		}
	}
	return count
}

func machineLine(s *Session) string { return spaced(s.FigureReport().Offer.Machine.Line) }

func eachMachineScript(t *testing.T, check func(*testing.T, *Session, machineScript)) {
	for _, script := range machineScripts {
		t.Run(strings.TrimSpace(script.lesson+" "+script.setUp), func(t *testing.T) {
			s := openMachine(t, script.lesson)
			if script.setUp != "" {
				press(t, s, script.setUp)
			}
			check(t, s, script)
		})
	}
}

// machineNames lists the built-in machines.
func machineNames(t testing.TB) (names []string) {
	for _, l := range allLessons(t, open(t, Options{})) {
		if l.IsMachine() {
			names = append(names, l.ID)
		}
	}
	return names
}

func TestEveryMachineHasAScript(t *testing.T) {
	scripted := append(gameNames(t), builtInLevels(t)...) // their files have the solutions
	assert.ElementsMatch(t, machineNames(t), scripted)
}

func TestEachDareTakesMovesAndNotOnlyTime(t *testing.T) {
	eachMachineScript(t, func(t *testing.T, s *Session, script machineScript) {
		require.Len(t, s.goals(), len(script.dares))
		for i, moves := range script.dares {
			perform(t, s, "1m")
			require.Equal(t, i, daresDone(s), "after a minute of waiting")
			press(t, s, moves)
			require.Equal(t, i+1, daresDone(s), "after %s: %s", moves, machineLine(s))
			assert.Equal(t, spaced(plain(s.goals()[i].Result)), machineLine(s))
		}
	})
}

func TestAWrongMoveInAMachineIsExplained(t *testing.T) {
	eachMachineScript(t, func(t *testing.T, s *Session, script machineScript) {
		assert.NotContains(t, machineLine(s), script.feedback)
		press(t, s, script.wrong)
		assert.Contains(t, machineLine(s), script.feedback)
		assert.Zero(t, daresDone(s))
	})
}

func TestResetReturnsAMachineToItsStart(t *testing.T) {
	eachMachineScript(t, func(t *testing.T, s *Session, script machineScript) {
		offeredMoves(s, wideFigure)
		start, world := s.FigureReport(), s.playhead.World().Hash()
		press(t, s, script.dares[0]+"; begin")
		offeredMoves(s, wideFigure)
		assert.Equal(t, start, s.FigureReport())
		assert.Equal(t, world, s.playhead.World().Hash())
		press(t, s, script.dares[0])
		assert.Equal(t, 1, daresDone(s), "the dare can be done again")
	})
}

func TestAMachinesLinkReopensItsState(t *testing.T) {
	eachMachineScript(t, func(t *testing.T, s *Session, script machineScript) {
		for _, moves := range script.dares {
			press(t, s, moves+"; 2s; pause")
			other := requireLinkReopens(t, s)
			assert.Equal(t, s.FigureReport().Offer.Machine, other.FigureReport().Offer.Machine)
			perform(t, s, "play")
		}
	})
}

func TestWithoutMotionAMachineAdvancesOnlyOnRequest(t *testing.T) {
	eachMachineScript(t, func(t *testing.T, s *Session, script machineScript) {
		requireStill := func(why string) {
			before := s.playhead.World().Now
			perform(t, s, "3s")
			require.True(t, s.Idle(), why)
			require.Equal(t, before, s.playhead.World().Now, why)
		}
		link := s.Link()
		s.System(false, true)
		require.NoError(t, s.OpenLink(link))
		requireStill("when it opens")
		perform(t, s, offeredMoves(s, wideFigure)[0].Line)
		requireStill("after a move")

		before := s.playhead.World().Now
		perform(t, s, "wait 2s")
		assert.Greater(t, s.playhead.World().Now, before)
		requireStill("after a step")
		perform(t, s, "begin")
		requireStill("after a reset")
	})
}

func TestAMachineRefusesAMoveThatItDoesNotOffer(t *testing.T) {
	s := openMachine(t, "plain-replication")
	for move, want := range map[string]string{
		"move on on=b1":   "cannot be made now",
		"move slow on=b1": "cannot be made now",
		"move off on=b7":  "cannot be made now",
		"move explode":    "acks-all",
	} {
		assert.Error(t, s.Do(move), move)
		assert.Contains(t, machineLine(s), want, move)
	}
	perform(t, s, "6s")
	assert.Contains(t, machineLine(s), "Orders keep coming", "the refusal has been read")
	perform(t, s, "move acks-one")
	assert.False(t, s.run().Forked, "the value that a setting has changes nothing")
}

func TestAMachineAtTheLimitOfItsCommandsAsksForAReset(t *testing.T) {
	s := openMachine(t, "plain-storage")
	press(t, s, "move wind")
	s.run().Spent = linkWork + 1
	require.Error(t, s.Do("move wind"))
	assert.Contains(t, machineLine(s), "Start again")
	assert.False(t, s.Idle(), "its clock runs on")
	press(t, s, "begin; move wind")
	assert.NotContains(t, machineLine(s), "Start again")
}

func TestADareCountsWheneverItIsMet(t *testing.T) {
	s := openMachine(t, "plain-basics")
	press(t, s, machineScripts[0].dares[1]+"; move on; 20s; pause")
	for _, session := range []*Session{s, requireLinkReopens(t, s)} {
		assert.False(t, session.goals()[0].Done)
		assert.True(t, session.goals()[1].Done)
	}
}

func TestADaresResultDoesNotOutliveItsTruth(t *testing.T) {
	undoing := map[string]string{"plain-basics": "move on; 20s",
		"plain-replication": "move acks-one", "plain-storage": "move send-alice",
		"plain-producer": "move plain", "plain-compaction": "move delete; 5s; move off on=b3",
		"plain-mirroring": "move on"}
	eachMachineScript(t, func(t *testing.T, s *Session, script machineScript) {
		press(t, s, strings.Join(script.dares, "; "))
		require.True(t, s.solved())
		result := machineLine(s)
		press(t, s, undoing[script.lesson]+"; 10s")
		assert.NotEqual(t, result, machineLine(s))
	})
}

func TestAReorderedRecordIsNotSaidToHaveComeBack(t *testing.T) {
	s := openMachine(t, "plain-producer")
	for i := 0; s.playhead.World().Counters().Reordered == 0; i++ {
		require.Less(t, i, 2000)
		if i%400 < 250 && isOffered(s, "move lose-request") {
			perform(t, s, "move lose-request")
		}
		perform(t, s, "100ms")
	}
	perform(t, s, "pause")
	assert.Regexp(t, "out of order|swapped", describedPicture(s, wideFigure))
}

func describedPicture(s *Session, width float32) string {
	figureFrame(s, width)
	return s.FigureReport().Offer.Picture
}

func TestRecordsWithoutRoomDoNotLookCompacted(t *testing.T) {
	s := openMachine(t, "plain-storage")
	assert.NotContains(t, drawnWords(figureFrame(s, phoneFigure)), "×3")
	press(t, s, strings.Repeat("move send-bob; 2s; ", 4)+"pause")
	assert.Contains(t, drawnWords(figureFrame(s, phoneFigure)), "+3")
}
