package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/suite"
	"highwater/viz/app/player"
	"highwater/viz/draw"
)

const (
	keyReturns   = "deleted-comes-back&scene=key-returns"
	numberedSend = "idempotence&scene=number"
)

var steppedSizes = []draw.Pt{{X: 1440, Y: 900}, {X: 390, Y: 844}, {X: 1366, Y: 650},
	{X: 760, Y: 460}}

func openSteps(t testing.TB, keys string) *Session {
	s := open(t, Options{Motion: "full"})
	require.NoError(t, s.OpenLink("#lesson="+keys+"&steps=start"))
	return s
}

// stepUntil presses "Next step" until a turn's card or test has some text.
func stepUntil(t *testing.T, s *Session, fact string) {
	for !strings.Contains(strings.Join(s.Status().Turn.Facts, " "), fact) {
		require.Less(t, s.Status().Turn.At, s.Status().Turn.Last, "no turn has %q", fact)
		do(t, s, "steps next")
	}
}

// checkEveryPress goes to the end, and opens the link of each turn, or of every fourth.
func checkEveryPress(t *testing.T, s *Session, size draw.Pt) {
	other := open(t, Options{SharesWith: s, Chrome: s.chrome})
	for shown := ""; ; do(t, s, "steps next") {
		f, view := s.Frame(size.X, size.Y), s.turnInput(size).Steps
		turn := view.Report()
		assert.Empty(t, draw.Check(f), "%v %s", size, s.Link())
		now := fmt.Sprint(f.Say, turn.Facts, view.Marks, s.steps.State().World.Hash())
		assert.NotEqual(t, shown, now, "an idle press: %s", s.Link())
		shown = now
		if suite.Full || turn.At%4 == 1 {
			require.NoError(t, other.OpenLink(s.Link()))
			assert.Equal(t, s.caption(), other.caption(), s.Link())
			assert.Equal(t, s.Link(), other.Link())
			assert.Contains(t, s.Link(), "&v=")
			other.steps.FromText = s.steps.FromText
			if other.steps.Count() == s.steps.Count() {
				other.layouts = &layouts{} // as in a page that has drawn no other step
				assert.Equal(t, f.String(), other.Frame(size.X, size.Y).String(), s.Link())
			}
		}
		if turn.At == turn.Last {
			return
		}
	}
}

func TestEverySceneCanBeSteppedThrough(t *testing.T) {
	s, count := open(t, Options{}), 0
	for _, l := range sampleLessons(t, s) {
		require.NoError(t, s.openLesson(l.ID))
		if s.run().Live() {
			continue
		}
		for _, scene := range s.run().SceneNames() {
			count++
			look := []string{"lang=en&theme=light", "lang=ru&theme=dark", "lang=ru&theme=light"}
			t.Run(l.ID+"/"+scene, func(t *testing.T) {
				require.NoError(t, s.OpenLink(
					"#lesson="+l.ID+"&scene="+scene+"&steps=start&"+look[count%len(look)]))
				checkEveryPress(t, s, steppedSizes[count%len(steppedSizes)])
				assert.Equal(t, endOfScene(s.run(), scene), s.Status().Step)
				assert.Equal(t, "panel review", s.Status().Turn.Next.Line)
			})
		}
	}
}

// endOfScene leaves out the preparation of advice or of a task, if the scene has a story before it.
func endOfScene(r *player.Run, scene string) int {
	var story []int
	for _, stop := range r.StopsOf(scene) {
		if player.InStory(&r.Stops[stop]) {
			story = append(story, r.Steps[stop])
		}
	}
	if len(slices.Compact(story)) > 1 {
		return slices.Max(story)
	}
	return r.Steps[slices.Max(r.StopsOf(scene))]
}

func TestAnAccidentCanBeSteppedThrough(t *testing.T) {
	for i, id := range gameNames(t) {
		if !isSampled(i) {
			continue
		}
		t.Run(id, func(t *testing.T) {
			s := open(t, Options{Start: id})
			if slices.Contains(builtInLevels(t), id) {
				perform(t, s, "machine attack; 40s; pause")
			} else {
				perform(t, s, "machine solve; 40s; pause")
			}
			game := s.Link()
			do(t, s, "steps on")
			require.Positive(t, s.Status().Turn.Last)
			checkEveryPress(t, s, steppedSizes[i%2])
			do(t, s, "steps off")
			assert.Equal(t, game, s.Link())
		})
	}
}

func TestTheSandboxCanBeSteppedThrough(t *testing.T) {
	for _, moves := range []string{"3s; kill b1; 15s", "90s"} {
		t.Run(moves, func(t *testing.T) {
			checkEveryPress(t, operate(t, moves+"; steps on"), steppedSizes[0])
		})
	}
}

func TestStepsOpenAPlayedSceneAtItsStartAndAPausedOneWhereItIs(t *testing.T) {
	s := openSteps(t, keyReturns)
	do(t, s, "steps to=999", "steps off", "steps on")
	assert.Zero(t, s.Status().Turn.At)

	do(t, s, "steps off", "next", "next")
	paused := s.Status().Step
	do(t, s, "steps on")
	assert.Positive(t, s.Status().Turn.At)
	assert.LessOrEqual(t, s.Status().Step, paused)

	do(t, s, "seek 3", "step")
	assert.Nil(t, s.Status().Turn)
	assert.Equal(t, 4, s.Status().Step)
}

func TestThePictureIsNotAheadOfTheWords(t *testing.T) {
	s := openSteps(t, numberedSend)
	stepUntil(t, s, "among")
	assert.Contains(t, drawnTexts(s, 1440, 900), "seen before")
	do(t, s, "steps back")
	assert.NotContains(t, drawnTexts(s, 1440, 900), "seen before")
	assert.NotContains(t, drawnTexts(s, 1440, 900), "Written once")
}

func TestStepsShowTheOffsetMapWhileItsPassIsUnderWay(t *testing.T) {
	s := openSteps(t, "compaction&scene=last-value")
	stepUntil(t, s, "0 < the key's latest 4")
	assert.Contains(t, drawnTexts(s, 1440, 900), "alice → 4")
	assert.NotContains(t, drawnTexts(s, 1440, 900), "carol → 5")
}

func TestAMessageTravelsAndOpensItsFields(t *testing.T) {
	s := openSteps(t, keyReturns)
	stepUntil(t, s, "fetchOffset")
	assert.Empty(t, s.turnInput(steppedSizes[0]).Steps.Card.Records, "a Fetch carries none")
	perform(t, s, "steps back; 2s; steps next; 500ms")
	early := s.Frame(1440, 900).String()
	perform(t, s, "200ms")
	assert.NotEqual(t, early, s.Frame(1440, 900).String())
	settle(t, s)

	assert.NotContains(t, drawnTexts(s, 390, 844), "currentLeaderEpoch")
	s.Key("Enter")
	assert.Contains(t, drawnTexts(s, 390, 844), "currentLeaderEpoch")
	for _, sheet := range []string{"list", "faults", "fields"} {
		do(t, s, "steps "+sheet)
		for _, size := range steppedSizes {
			assert.Empty(t, draw.Check(s.Frame(size.X, size.Y)), sheet)
		}
	}
}

func TestWhyGoesBackAndWhatIfBranches(t *testing.T) {
	s := openSteps(t, numberedSend)
	stepUntil(t, s, "among")
	at, link := s.Status().Turn.At, s.Link()
	do(t, s, "steps if=1", "steps next")
	assert.Contains(t, spaced(s.caption()), "Broker 1 goes down")
	checkEveryPress(t, s, steppedSizes[0])
	do(t, s, "steps to=0", "steps back")
	assert.Equal(t, link, s.Link())
	do(t, s, "steps why")
	assert.Less(t, s.Status().Turn.At, at)
}

func TestAFoldedTurnHasItsPressAndItsLink(t *testing.T) {
	s := openSteps(t, keyReturns)
	presses := s.Status().Turn.Last
	for i := presses; i > presses/2; i-- {
		do(t, s, fmt.Sprint("steps unfold to=", i))
	}
	require.Greater(t, s.Status().Turn.Last, presses)
	checkEveryPress(t, s, steppedSizes[0])
}

func TestStepsRefuseWhatNamesNoTurn(t *testing.T) {
	s := openSteps(t, numberedSend)
	link := s.Link()
	for _, command := range []string{"steps to=x", "steps to=NaN", "steps to=-1", "steps if=9"} {
		assert.Error(t, s.Do(command), command)
		assert.Equal(t, link, s.Link())
	}
	for _, place := range []string{"x", "1.2", "1s~-1", "~", "x&ui=bare"} {
		assert.Error(t, s.OpenLink("#lesson="+numberedSend+"&steps="+place), place)
	}
}

func benchmarkPresses(b *testing.B, s *Session) {
	for b.Loop() {
		if turn := s.Status().Turn; turn.At == turn.Last {
			do(b, s, "steps to=0")
		}
		require.NoError(b, s.Do("steps next"))
		s.Frame(1440, 900)
	}
}

func BenchmarkSteps(b *testing.B) {
	b.Run("scene/press", func(b *testing.B) { benchmarkPresses(b, openSteps(b, keyReturns)) })
	for _, age := range []string{"3m", "30m"} {
		s := operate(b, age+"; kill b1; 15s; steps on")
		b.Run(age+"/open", func(b *testing.B) {
			for b.Loop() {
				do(b, s, "steps off", "steps on")
			}
		})
		b.Run(age+"/press", func(b *testing.B) { benchmarkPresses(b, s) })
	}
}

func TestWithoutHarmTheSandboxStepsThroughItsMoves(t *testing.T) {
	s := operate(t, "stop b3; 10s; start b3; 8s; steps on")
	told := spaced(strings.Join(s.ConversationLines(), " "))
	assert.Regexp(t, "Broker 3 shuts down.*Broker 3 starts", told)
	assert.NotContains(t, told, "gets its OK")
}

func TestWhyOffersTheWayBack(t *testing.T) {
	s := openSteps(t, numberedSend)
	do(t, s, "steps to=6", "steps why")
	back := s.turnInput(steppedSizes[1]).Steps.Return.Line
	click(s, hitOf(t, s, back))
	assert.Equal(t, 6, s.Status().Turn.At)
	assert.Empty(t, s.turnInput(steppedSizes[1]).Steps.Return.Line)
}

func TestDisksFollowTheSteps(t *testing.T) {
	s := openSteps(t, "price-of-safety&scene=full-disk")
	do(t, s, "lang en")
	stepUntil(t, s, "54 < MTRO 55")
	assert.Len(t, labelsLike(s.Frame(1440, 900), `MTRO 55 · 20 tombstones`), 1)
}

func TestALevelsStepsEndWithItsAccident(t *testing.T) {
	s := open(t, Options{Lang: "en"})
	require.NoError(t, s.OpenLink("#lesson=level-bills"))
	do(t, s, "machine attack", "machine next", "steps on", "steps to=99")
	assert.Contains(t, s.caption(), "second bill")
}

func TestARecordIsFollowedByItsNameAPressOrAKey(t *testing.T) {
	s := openSteps(t, keyReturns+"&lang=en")
	link := s.Link()
	assert.ErrorContains(t, s.Do("steps follow=nobody"), "alice=100@0")
	assert.Equal(t, link, s.Link())
	assert.Error(t, open(t, Options{}).OpenLink(link+"&follow=nobody"))

	do(t, s, "steps follow=alice=null")
	checkEveryPress(t, s, steppedSizes[1])
	assert.Contains(t, spaced(s.caption()), "no broker has the tombstone of `alice`")
	click(s, hitOf(t, s, "steps follow=b1/accounts-0/1"))
	assert.Contains(t, s.caption(), "`bob=250`")

	s.Key("KeyR")
	s.Key("Digit0")
	assert.Equal(t, link, s.Link())
}

func TestALongSandboxShowsItsProgressWhileARecordIsFollowed(t *testing.T) {
	s := operate(t, "wait 6m")
	require.NoError(t, s.Do("steps follow=@10"))
	assert.Regexp(t, `\d+%`, s.caption())
	settle(t, s)
	do(t, s, "steps to=99")
	assert.Contains(t, spaced(s.caption()), "Now broker")
}
