package turns_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/tests/support/golden"
	"highwater/tests/support/suite"
	"highwater/text/markup"
	"highwater/viz/app"
)

// wins has the keys of links to won rounds and second worlds, by their lessons. A level's ghost
// attacks with the accident that a link names, which is how it has beaten another design.
var wins = map[string][]string{
	"level-orders": {
		"round=stops&design=all_3_2_false&by=ghost&accident=lost_1_3_1_false",
		"round=stops&design=all_3_2_false&by=ghost&accident=lost_all_2_1_false",
		"round=stops&design=all_3_2_false&by=ghost&accident=lost_all_2_1_true",
		"round=stops&design=all_3_2_false&by=ghost&accident=lost_all_3_1_false",
		"round=stops&design=all_3_2_false&by=ghost&accident=lost_all_3_2_true",
		"round=stops&design=all_3_2_false&by=ghost&accident=stopped_all_3_3_false",
		"round=crashes&design=all_3_2_false&by=claim",
	},
	"level-bills": {
		"round=network&design=true_2147483647_5&by=ghost",
		"round=network&design=true_2147483647_5&by=ghost&accident=slow",
		"round=shop&design=true_2147483647_5&by=claim",
		"round=both&design=outbox_after_ids&by=ghost",
		"round=both&design=outbox_after_ids&by=ghost&accident=unbilled",
	},
	"level-erasure": {
		"round=timer&design=4d&by=ghost",
		"round=timer&design=4d&by=ghost&accident=late",
		"round=sooner&design=1d_coordinated&by=ghost",
		"round=sooner&design=1d_coordinated&by=ghost&accident=late",
		"round=outage&design=1d_coordinated&by=claim",
	},
	"machine-acks": {"moves=1500ms_slow~b2_1s_slow~b3_5500ms_off~b1_7s&world=2&tour=done"},
	"machine-retries": {
		"moves=1s_send_1300ms_lose-response_8s&world=2&tour=done",
		"moves=1s_send_500ms_lose-request_3s_send_12s&world=2&tour=done",
	},
	"machine-cleanup":   {"moves=1s_alice_2s_bob_4s_wait_2500ms_wait_4s&world=2&tour=done"},
	"machine-two-sites": {"moves=4s_off_2s_fail-over_7s&world=2&tour=done"},
	"machine-deleted-key": {"moves=1s_off~b2_1500ms_delete_3s_wait_4500ms_wait_4500ms_on~b2_8s_" +
		"off~b1_5s_rebuild_3s&world=2&tour=done"},
}

var headline = regexp.MustCompile(`(?m)^\d\S* +(.*)$`)

// openGame plays a link to the end of its attack.
func openGame(t *testing.T, lesson app.Source, keys string) *app.Session {
	s, err := app.New(app.Options{Lessons: []app.Source{lesson}, Texts: assets.Texts})
	require.NoError(t, err)
	require.NoError(t, s.OpenLink("#v=15&lang=en&lesson="+
		strings.TrimSuffix(lesson.Name, ".lesson")+"&"+keys))
	if s.History().Lesson.IsLevel() {
		require.NoError(t, s.Do("machine next"))
	}
	return s
}

func stepsOf(s *app.Session) string {
	return strings.ReplaceAll(forReaders(s.ConversationLines()), "\u00a0", " ")
}

func TestGoldenWins(t *testing.T) {
	const pressesMax = 10
	for id, links := range wins {
		t.Run(id, func(t *testing.T) {
			var printed []string
			for _, keys := range links {
				s := openGame(t, source(t, id), keys)
				steps := stepsOf(s)
				presses := headline.FindAllStringSubmatch(steps, -1)
				if round := s.History().Round(); round != nil {
					reason := strings.ReplaceAll(markup.Plain(round.Conclusion.EN), "\u00a0", " ")
					assert.Equal(t, reason, presses[len(presses)-1][1], keys)
				}
				if !strings.Contains(keys, "by=claim") { // that tells a whole accident
					assert.LessOrEqual(t, len(presses), pressesMax, keys)
				}
				printed = append(printed, "== #lesson="+id+"&"+keys+"\n"+steps)
			}
			golden.File(t, "testdata/wins/"+id+".txt", strings.Join(printed, "\n"))
		})
	}
}

func TestEveryGameOpensOnAQuestionOfItsOwn(t *testing.T) {
	eachLessonsGames(t, func(t *testing.T, s *app.Session, games []game) {
		for _, g := range append(suite.Sample(games, 0, 2), game{games[0].keys, []string{"4s"}}) {
			_, told := g.play(t, s)
			assert.NotEmpty(t, told.Opening()+told.Heading(), g.link())
		}
	})
}

func TestAGamesQuestionFitsItsEnding(t *testing.T) {
	for keys, question := range map[string]string{
		"round=shop&design=true_2147483647_5":    "The shop crashes. Why is an order left without",
		"round=network&design=true_2147483647_1": "Why does an order wait more than 3 s",
		"round=network&design=false_0_5":         "What happened to bob=#2?",
	} {
		steps := stepsOf(openGame(t, source(t, "level-bills"), keys+"&by=ghost"))
		assert.Contains(t, steps, "-- "+question, keys)
	}
}

func TestALossFollowsTheOrderThatHadTooFewCopies(t *testing.T) {
	steps := stepsOf(openGame(t, source(t, "level-orders"),
		"round=stops&design=all_3_1_false&by=ghost"))
	assert.Contains(t, steps, "OK for alice=#7, which is on one disk only")
	assert.Contains(t, steps, "loses its disk, and with it alice=#7.")
	assert.NotContains(t, steps, "#1")
}

func TestWhyAfterAWinSaysSomethingNew(t *testing.T) {
	for _, id := range []string{"level-orders", "level-bills", "level-erasure"} {
		for _, keys := range wins[id] {
			if strings.Contains(keys, "by=claim") {
				continue
			}
			s := openGame(t, source(t, id), keys)
			require.NoError(t, s.Do("machine why"))
			assert.NotContains(t, markup.Plain(s.Status().Caption),
				markup.Plain(s.History().Round().Conclusion.EN), keys)
		}
	}
	s := openGame(t, source(t, "level-orders"), wins["level-orders"][0])
	require.NoError(t, s.Do("machine why"))
	assert.Contains(t, s.Status().Caption, "loses its disk")
}

func TestWhyKeepsTheReasonOfARoundWithoutAWinner(t *testing.T) {
	const keys, reason = "round=shop&design=true_2147483647_5&by=", "outside the process"
	s := openGame(t, source(t, "level-bills"), keys+"claim")
	require.NoError(t, s.Do("machine why"))
	assert.Contains(t, s.Status().Caption, reason)
	assert.NotContains(t, stepsOf(openGame(t, source(t, "level-bills"), keys+"ghost")), reason,
		"the reader has yet to find that out")
}

func TestAnEditWithSavesAppliesOnlyWhereThatHarmIsAvoided(t *testing.T) {
	const moves, words = "moves=1s_send_1300ms_lose-response_8s", "Silence after alice=#2."
	edited := func(row string) app.Source {
		lesson := source(t, "machine-retries")
		lesson.Text += "\ntell kind=lost record=@ saves=" + row +
			"\nru: Тишина после {step.records}.\nen: Silence after {step.records}.\n"
		return lesson
	}
	assert.Contains(t, stepsOf(openGame(t, edited("twice"), moves+"&world=2")), words)
	assert.NotContains(t, stepsOf(openGame(t, edited("twice"), moves+"&world=1")), words)
	assert.NotContains(t, stepsOf(openGame(t, edited("late"), moves+"&world=2")), words)

	s := openGame(t, edited("twice"), moves)
	assert.ErrorContains(t, s.OpenLesson(edited("twise")), `card= has no row "twise"`)
}
