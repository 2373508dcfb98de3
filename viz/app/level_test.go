package app

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/subject"
	"highwater/viz/draw"
)

// broadGame is the width of a machine or a level in a chapter on a laptop, and lowLevel that of
// a level on a low page.
const broadGame, lowLevel, lowLevelInWindow = 1040, 910, 840

// builtInLevels lists the built-in levels.
func builtInLevels(t testing.TB) (names []string) {
	for _, l := range allLessons(t, open(t, Options{})) {
		if l.IsLevel() {
			names = append(names, l.ID)
		}
	}
	return names
}

// eachRound opens every round of the built-in levels, without motion.
func eachRound(t *testing.T, check func(*testing.T, *Session)) {
	for _, name := range builtInLevels(t) {
		for _, round := range openMachine(t, name).run().Lesson.Variants {
			t.Run(name+"/"+round.ID, func(t *testing.T) {
				s := openMachine(t, name)
				perform(t, s, "motion none; machine round="+round.ID)
				check(t, s)
			})
		}
	}
}

func assertLevelIsWhole(t *testing.T, s *Session) {
	unspaced := func(text string) string { return strings.Join(strings.Fields(text), "") }
	for _, lang := range []string{"ru", "en"} {
		perform(t, s, "lang "+lang)
		board := boardOf(s)
		texts := []string{board.Title, board.Line, board.Level.Main.Label, board.Level.GiveUp.Label}
		for _, promise := range board.Level.Promises {
			if board.Level.Ruling.Title == "" {
				texts = append(texts, promise.Title, cmp.Or(promise.Excess, promise.Faults),
					promise.Status)
			}
		}
		texts = append(texts, board.Level.Ruling.Title, board.Level.Ruling.Text)
		if price := board.Level.Price; price.IsUrgent {
			require.NotEmpty(t, price.Rows)
			for _, row := range price.Rows {
				texts = append(texts, price.Basis, row.Note, row.Text)
			}
		}
		for _, value := range slices.Concat(board.Level.Dials...) {
			texts = append(texts, value.Setting, value.Label)
		}
		widths := []float32{phoneFigure, wideFigure, lowLevelInWindow, lowLevel, broadGame}
		for _, width := range widths {
			frame := figureFrame(s, width)
			require.Empty(t, draw.Check(frame), "%v %s", width, s.Link())
			drawn := unspaced(strings.Join(drawnWords(frame), ""))
			for _, text := range texts {
				assert.True(t, strings.Contains(drawn, unspaced(plain(text))), "cut: %s", text)
			}
		}
	}
}

func TestEveryDesignOfALevelRestsOnItsVerdict(t *testing.T) {
	eachRound(t, func(t *testing.T, s *Session) {
		round, height := s.run().Home().Played.Round(), s.FigureHeight(phoneFigure)
		var seen []string
		for _, design := range round.Designs() {
			perform(t, s, "machine design=("+strings.Join(design, ", ")+")")
			if boardOf(s).Level.Main.Line != "" { // or Kafka refuses it
				perform(t, s, "machine attack")
			}
			for i, card := range boardOf(s).Level.Promises {
				isBroken := round.Verdict(design, &round.Promises[i]).Accident != nil
				assert.Equal(t, isBroken, card.Tone == subject.Bad, s.Link())
			}
			assert.Equal(t, height, s.FigureHeight(phoneFigure), "the dials have moved")
			if line := boardOf(s).Line; !slices.Contains(seen, line) {
				seen = append(seen, line)
				assertLevelIsWhole(t, s)
			}
		}
	})
}

func TestALevelFitsAPhoneAndLeadsToItsAnswer(t *testing.T) {
	const phoneRoom = 844 - 38 - 40                      // less the bar and the controls
	const lowRoom, lowScale = 460 - 40, 714.0 / lowLevel // as in web/css/games.css
	eachRound(t, func(t *testing.T, s *Session) {
		for _, lang := range []string{"ru", "en"} {
			perform(t, s, "lang "+lang)
			assert.LessOrEqual(t, s.FigureHeight(phoneFigure), float32(phoneRoom), lang)
			assert.LessOrEqual(t, s.FigureHeight(lowLevel)*lowScale, float32(lowRoom), lang)
		}
		assert.Equal(t, "machine hint", boardOf(s).Level.Help.Line)
		for _, command := range []string{"machine by-hand", "machine hint", "machine solve"} {
			assertLevelIsWhole(t, s)
			perform(t, s, command)
		}
		assertLevelIsWhole(t, s)
		perform(t, s, "machine attack")
		assert.Contains(t, s.machineReport().Game.Level.Progress, "won=")
	})
}

func TestALevelsWindowHasEachButtonOnce(t *testing.T) {
	for _, name := range builtInLevels(t) {
		s := open(t, Options{Chrome: Full, Lang: "ru", Start: name})
		perform(t, s, "motion none; machine attack")
		for _, size := range []draw.Pt{{X: 1440, Y: 900}, {X: 1366, Y: 650}, {X: 390, Y: 844}} {
			f := s.Frame(size.X, size.Y)
			assert.Empty(t, draw.Check(f), "%s %v", name, size)
			isOther := func(h draw.Hit) bool { return h.Line != "machine attack" }
			count := len(slices.DeleteFunc(slices.Clone(f.Hits), isOther))
			mayScroll := size.X < size.Y // the buttons are then in the column of words
			assert.True(t, count == 1 || count == 0 && mayScroll, "%s %v", name, size)
		}
	}
}

func TestALevelsPictureShowsWhatItsAccidentRestsOn(t *testing.T) {
	for link, words := range map[string]string{
		"level-orders&clock=3s":                            "empty disk",
		"level-orders&design=all_3_1_false&clock=20s700ms": "empty log: #1 to #8 are lost",
		"level-orders&round=crashes&clock=20s400ms":        "may lack records",
		"level-erasure&round=outage&clock=16s":             "awaits broker 2",
		"level-erasure&clock=12s":                          "has 6 h left",
		"level-erasure&design=4d&clock=12s":                "3 d 6 h left",
	} {
		s := open(t, Options{Chrome: Canvas, Lang: "en"})
		require.NoError(t, s.OpenLink("#ui=bare&by=ghost&lesson="+link))
		assert.Contains(t, spaced(strings.Join(drawnWords(figureFrame(s, wideFigure)), " ")), words)
	}
}

func TestATombstonesNoteHasRoomInEveryLayout(t *testing.T) {
	for _, keys := range []string{"round=outage&clock=16s", "design=7d&clock=20s"} {
		s := open(t, Options{Chrome: Canvas})
		require.NoError(t, s.OpenLink("#ui=bare&by=ghost&lesson=level-erasure&"+keys))
		for _, lang := range []string{"ru", "en"} {
			perform(t, s, "lang "+lang)
			for _, width := range []float32{phoneFigure, lowLevel, broadGame} {
				assert.NotEmpty(t, labelsLike(figureFrame(s, width), "(∅|ещё).+"), "%s %s %v",
					keys, lang, width)
			}
		}
	}
}

func TestAWinPinsOnlyADeadlineThatWasMet(t *testing.T) {
	for keys, want := range map[string]int{
		"design=4d":                          1,
		"round=sooner&design=1d_coordinated": 0,
		"round=sooner&design=1d_coordinated&accident=late": 1,
	} {
		s := open(t, Options{Chrome: Canvas, Lang: "en"})
		require.NoError(t, s.OpenLink("#ui=bare&by=ghost&lesson=level-erasure&"+keys))
		perform(t, s, "motion none; machine next")
		pins := labelsLike(figureFrame(s, broadGame), "Name.gone.in.+")
		assert.Len(t, pins, want, keys)
	}
}

func TestALevelStrikesOutOnlyWhatADiskHasLost(t *testing.T) {
	s := openMachine(t, "level-orders")
	perform(t, s, "lang en; motion none; machine round=crashes; machine attack")
	for _, width := range []float32{phoneFigure, wideFigure} {
		f := figureFrame(s, width)
		assert.Len(t, labelsLike(f, "lost"), 4, "broker 3 has truncated them")
		assert.Len(t, labelsLike(f, "will be cut|will go"), 3, "broker 2 still has them")
	}
}

func TestEveryGameFitsALaptop(t *testing.T) {
	const window, controls = 650, 40
	for _, l := range allLessons(t, open(t, Options{})) {
		if !l.IsMachine() {
			continue
		}
		s := openMachine(t, l.ID)
		perform(t, s, "lang ru; motion none; machine tour")
		assert.LessOrEqual(t, s.FigureHeight(broadGame), float32(window-controls), l.ID)
		for _, width := range []float32{780, lowLevel, broadGame} {
			assert.Empty(t, draw.Check(figureFrame(s, width)), "%s %v", l.ID, width)
		}
	}
}
