package app

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/machine"
)

// accident loses orders in machine-acks.
const accident = "1500ms; move slow on=b2; 1s; move slow on=b3; 5500ms; move off on=b1; 10s"

// gameNames lists the built-in machines with cards, which a level lacks.
func gameNames(t testing.TB) (names []string) {
	for _, name := range machineNames(t) {
		if r := openMachine(t, name).run(); r.HasCards() && !r.Lesson.IsLevel() {
			names = append(names, name)
		}
	}
	return names
}

func boardOf(s *Session) machine.Board { return *s.machineView().Panel.Board }

func clocked(s *Session) api.Span { return s.run().Clocked(s.playhead.Told()) }

// playOn is perform for a reader who does not let the clock wait on a won dare.
func playOn(t testing.TB, s *Session, moves string) {
	for move := range strings.SplitSeq(moves, "; ") {
		left, notTime := time.ParseDuration(move)
		if notTime != nil {
			perform(t, s, move)
		}
		for ; left > 0; left -= tickTime {
			s.Tick(left)
			s.playhead.Playing = true
		}
	}
}

// countOn is the number in a row of a card.
func countOn(card machine.Card, row int) int64 { return numberIn(card.Rows[row].Text) }

func requireTones(t *testing.T, s *Session, want ...subject.Tone) {
	t.Helper()
	for i, card := range boardOf(s).Cards {
		require.False(t, card.Closed)
		require.Equal(t, want[i], card.Tone(), card.Press.Name)
	}
}

func TestATalkSolvesEveryDareAndEachFrameIsSound(t *testing.T) {
	for _, name := range gameNames(t) {
		s := openMachine(t, name)
		perform(t, s, "1m")
		require.Zero(t, daresDone(s), "time alone wins nothing")
		for presses := 0; s.machineReport().Game.HasNext; presses++ {
			require.Less(t, presses, 5, name)
			perform(t, s, "machine next")
			for boardOf(s).Action.Line == "machine next" {
				perform(t, s, "2s")
				requireSoundFrames(t, s)
			}
		}
		assert.True(t, s.solved(), name)
	}
}

// requireSoundFrames looks at a moment in both languages and widths, with and without its steps.
func requireSoundFrames(t *testing.T, s *Session) {
	for _, command := range []string{"lang ru", "machine why", "lang en", "machine why"} {
		perform(t, s, command)
		for _, width := range []float32{phoneFigure, wideFigure} {
			require.Empty(t, draw.Check(figureFrame(s, width)), s.Link())
			if s.steps == nil {
				assertBoardIsWhole(t, s, width)
			}
		}
	}
}

// assertBoardIsWhole looks for the cards' rows and the line among the drawn words.
func assertBoardIsWhole(t *testing.T, s *Session, width float32) {
	board := boardOf(s)
	texts := []string{board.Line}
	for _, card := range board.Cards {
		for _, row := range card.Rows {
			if !card.Closed {
				texts = append(texts, card.Title, row.Note, row.Text)
			}
		}
	}
	unspaced := func(text string) string { return strings.Join(strings.Fields(text), "") }
	drawn := unspaced(strings.Join(drawnWords(figureFrame(s, width)), ""))
	for _, text := range texts {
		assert.True(t, strings.Contains(drawn, unspaced(plain(text))), "cut: %s", text)
	}
}

func TestAReplayRestsWithTheSavedRecordsMarked(t *testing.T) {
	s := openMachine(t, "machine-acks")
	perform(t, s, accident)
	assert.Regexp(t, "Broker 1, offline.*alice.*Broker 2, leader", describedPicture(s, wideFigure))
	perform(t, s, "machine world=2; 20s")
	require.True(t, s.Idle())
	assert.Greater(t, clocked(s), 25*api.Second, "the pauses are shortened")
	requireTones(t, s, subject.Bad, subject.Good)
	assert.Regexp(t, "#5: saved.*#6: saved", describedPicture(s, phoneFigure))
	assert.Equal(t, s.machineReport(), requireLinkReopens(t, s).machineReport())

	perform(t, s, "move off on=b3; 10s; machine world=1")
	assert.False(t, cluster.Up(s.playhead.World(), 3), "a move acts in both")
	assert.True(t, s.solved())
	perform(t, s, "machine world=2; begin")
	assert.Equal(t, openMachine(t, "machine-acks").Link(), s.Link())
	assert.True(t, isOffered(s, "machine restore"))
}

func TestAMoveAfterARewindReplacesTheLaterOnes(t *testing.T) {
	s := openMachine(t, "machine-acks")
	playOn(t, s, accident)
	end := s.playhead.World().Hash()
	perform(t, s, "machine share=0; machine later; play; 17s")
	assert.Equal(t, end, s.playhead.World().Hash())
	perform(t, s, "machine share=0.25; move fast on=b2; 20s")
	assert.True(t, cluster.Up(s.playhead.World(), 1))
	perform(t, s, "undo; play; 13500ms")
	assert.Equal(t, end, s.playhead.World().Hash())
}

func TestWhyHoldsTheClockAndOpensTheStepsWithTheLessonsReason(t *testing.T) {
	s := openMachine(t, "machine-acks")
	playOn(t, s, accident+"; machine why")
	assert.True(t, s.Idle())
	assert.Contains(t, s.FigureReport().Caption, "never sends")
	assert.Regexp(t, "late.*OK.*leader", s.FigureReport().Stops)
	assert.Equal(t, s.playhead.World().Hash(), s.steps.State().World.Hash(), "the reason's picture")
	perform(t, s, s.turnInput(describedSize).Steps.Return.Line)
	assert.Zero(t, s.Status().Turn.At)
	assert.NotContains(t, s.FigureReport().Caption, "never sends")
	perform(t, s, "machine why")
	assert.False(t, s.Idle())
	assert.Nil(t, s.FigureReport().Offer.Steps)
}

func TestASharedAccidentPlaysFromTheFirstMoveToBothCards(t *testing.T) {
	s := openMachine(t, "machine-acks")
	perform(t, s, "30s; "+accident+"; 1m")
	link := s.machineReport().Game.Tour
	require.NoError(t, s.OpenLink(link))
	assert.Equal(t, 30500*api.Millisecond, clocked(s))
	assert.Zero(t, daresDone(s))
	perform(t, s, "50s")
	assert.True(t, s.Idle())
	requireTones(t, s, subject.Bad, subject.Good)

	require.NoError(t, s.OpenLink(link+"&motion=none"))
	assert.True(t, s.Idle())
	requireTones(t, s, subject.Bad, subject.Good)
}

func TestATypedCommandActsInBothWorlds(t *testing.T) {
	s := openMachine(t, "machine-acks")
	perform(t, s, "1s; send shop orders records=(a_b=1); kill b3; wait 2s; machine world=2; 5s; pause")
	assert.False(t, cluster.Up(s.playhead.World(), 3))
	requireLinkReopens(t, s)
}

func TestAGamesLinkNamesWhatIsWrongWithIt(t *testing.T) {
	s := openMachine(t, "machine-acks")
	for keys, want := range map[string]string{
		"moves=1s_explode~b1": `no move "explode"`,
		"moves=3h":            "between 0 and 2h",
		"moves=1s&clock=2s":   "from 0s to 1s",
		"world=3":             "from 1 to 2",
		"won=all":             `no dare "all"`,
		"dare=all":            `no dare "all"`,
		"tour=done":           "with moves= and world=",
		"tour=yes":            "tour=on",
	} {
		assert.ErrorContains(t, s.OpenLink("#lesson=machine-acks&"+keys), want)
		assert.Empty(t, draw.Check(figureFrame(s, wideFigure)), keys)
	}
}

// ownGame has a second world whose messages come later, and which lacks a move.
const ownGame = `lesson id=own screen=cluster clock=running
en: Retries

param safe is=false values=(false, true)
en: Idempotence

cluster latency=500ms
topic orders
producer shop enable.idempotence=$safe linger.ms=0 request.timeout.ms=3000
clock 5s
traffic shop orders every=4s keys=3 customers
clock 9s
clock 6s
when safe=false

outcome harm
en: {total.duplicated} twice

sandbox at=free subject=all worlds=safe card=harm
en: Lose a response.

move lose on=response do=(drop @)
en: Lose it

move off on=b1 do=(kill @) if=(safe=false)
en: Switch off

task twice until=(total.duplicated>0) solution=(lose, 15s)
en: Get a duplicate.
`

func openOwnGame(t *testing.T, text string) (*Session, error) {
	s := open(t, Options{Chrome: Canvas, Lang: "en", UI: "bare"})
	return s, s.OpenLesson(Source{Name: "own.lesson", Text: text})
}

func TestAMoveKeepsItsMeaningInTheOtherWorldOrIsReported(t *testing.T) {
	s, err := openOwnGame(t, ownGame)
	require.NoError(t, err)
	press(t, s, "3s; move lose; 9s")
	order := s.playhead.World().Damage()[0].Records[0].Value
	assert.Contains(t, machineLine(s), order, "without an account, the simulator tells")

	perform(t, s, "machine world=2; 20s")
	assert.Regexp(t, "safe=false: 1 twice. safe=true: 0 twice\\.", spaced(s.machineReport().State))
	drop, _ := s.run().LastCommand()
	log := cluster.Log(s.run().World(drop.At), 1, 0, 0)
	assert.Equal(t, order, lastValue(newRecount(t).all(log)), "the response to the same order")

	perform(t, s, "machine world=1; move off")
	assert.Contains(t, machineLine(s), "safe=true: the move “Switch off 1” was not possible")
	assert.Equal(t, "1 move skipped", spaced(boardOf(s).Cards[1].Remark))
}

func TestAMistakeInAGameIsNamed(t *testing.T) {
	for _, c := range []struct{ old, mistake, want string }{
		{"worlds=safe", "worlds=sane", "a param with two values="},
		{"card=harm", "card=hurt", `no outcome "hurt"`},
		{" card=harm", "", "expected card="},
		{" worlds=safe card=harm", "", "solution= needs a machine with card="},
		{"(lose, 15s)", "(off b2)", `"off b2" is neither`},
		{"(lose, 15s)", "(lose, 2m)", "at most 1m"},
		{"(lose, 15s)", "(lose, 1s)", "does not meet its until="},
		{"(kill @)", "(set safe=true)", "use worlds="},
		{"outcome harm", "outcome harm cause=luck", `no event "luck"`},
		{"card=harm", "card=(harm, harm, harm, harm, harm, harm)", "up to 5 outcomes"},
		{"sandbox at", "outcome line saves=hurt\nen: {b1.leo}\n\nsandbox account=line at",
			"saves=hurt"},
		{"(kill @)", "(2s, kill @)", `in "2s"`},
		{"(false, true)", "(false, maybe)", "maybe"},
	} {
		s, err := openOwnGame(t, strings.Replace(ownGame, c.old, c.mistake, 1))
		if err == nil {
			err = s.Do("machine solve")
		}
		assert.ErrorContains(t, err, c.want)
	}
}

func TestAGamesPictureAgreesWithItsWorld(t *testing.T) {
	for _, c := range []struct{ name, world, moves, want, wrong string }{
		{name: "orders without room", world: "2", want: "+3",
			moves: "4000ms_off~b1_4000ms_on~b1_2000ms_off~b3_2000ms_off~b1_10000ms"},
		{name: "an unaware leader", world: "1", want: "has not heard yet",
			moves: "6500ms_slow~b2_10000ms_off~b3_6500ms_off~b1_4000ms"},
		{name: "its badge", world: "1", want: "Broker 2 elected", wrong: "no Shop stopped",
			moves: "6500ms_slow~b2_10000ms_off~b3_6500ms_off~b1_4000ms"},
		{name: "a leader's short log", world: "2", want: "log end offset: 7",
			moves: "3000ms_slow~b3_8000ms_off~b1_2000ms_on~b1_6500ms_slow~b1" +
				"_12000ms_off~b2_3000ms_on~b2_500ms"},
		{name: "two brokers off", world: "1", want: "goes on saying OK", wrong: "enough",
			moves: "1000ms_off~b1_4000ms_off~b2_12000ms_on~b1_5000ms_off~b1_2000ms"},
		{name: "two countdowns", world: "2", want: "offline fenced", wrong: "timeout.ms",
			moves: "5000ms_slow~b3_2000ms_off~b2_1000ms_off~b3_1500ms"},
		{name: "a duplicate in one world", world: "1", want: "acks=all", wrong: "same result",
			moves: "6500ms_slow~b3_8000ms_off~b2_8000ms_off~b3_8000ms_on~b3" +
				"_500ms_off~b1_6500ms_on~b1_10000ms"},
	} {
		s := openMachine(t, "machine-acks")
		link := "#lesson=machine-acks&ui=bare&moves=" + c.moves + "&world=" + c.world
		require.NoError(t, s.OpenLink(link))
		words := spaced(strings.Join(drawnWords(figureFrame(s, phoneFigure)), " "))
		assert.Contains(t, words, c.want, c.name)
		if c.wrong != "" {
			assert.NotContains(t, words, c.wrong, c.name)
		}
	}
}
