package app

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/trace"
	"highwater/text/packed"
	"highwater/viz/draw"
)

// atSandbox opens the page as its link in the header does.
func atSandbox(t testing.TB) *Session {
	s := open(t, Options{Sandbox: true, Chrome: Canvas, Lang: "en", Motion: "full"})
	require.NoError(t, s.OpenLink("#lesson=lines"))
	return s
}

func edit(t testing.TB, s *Session, text string) {
	t.Helper()
	require.NoError(t, s.OpenLesson(Source{Name: "typed", Text: text}))
}

func letRun(s *Session, seconds int) {
	for range 10 * seconds {
		s.Tick(100 * time.Millisecond)
	}
}

// pressOn presses a button that the picture has drawn.
func pressOn(t testing.TB, s *Session, label string) {
	t.Helper()
	presses := s.Status().Sandbox.Buttons
	i := slices.IndexFunc(presses, func(c Control) bool { return spaced(c.Label) == label })
	require.GreaterOrEqual(t, i, 0, "%s is not among %v", label, presses)
	for _, hit := range s.Frame(1000, 560).Hits {
		at := hit.Box.Mid()
		if hit.Line == presses[i].Line {
			s.Pointer(at.X, at.Y, PointerDown)
			require.Equal(t, hit.Line, s.Pointer(at.X, at.Y, PointerUp))
			return
		}
	}
	require.Fail(t, "the picture has no such button", label)
}

func offered(s *Session) (ids []string) {
	for _, offer := range s.Status().Sandbox.Offers {
		ids = append(ids, offer.ID)
	}
	return ids
}

func linesOf(s *Session) string { return s.Status().History.Text }

func loseARecord(t testing.TB) *Session {
	s := atSandbox(t)
	pressOn(t, s, "Broker 2: Slow down")
	pressOn(t, s, "Broker 3: Slow down")
	letRun(s, 4)
	pressOn(t, s, "Broker 1: Switch off")
	letRun(s, 15)
	return s
}

func TestTheRecordsThatTheVerdictNamesStayInThePicture(t *testing.T) {
	s := loseARecord(t)
	letRun(s, 60)
	require.Contains(t, s.Status().Sandbox.Verdict, "lost")
	for _, width := range []float32{1000, 390} {
		words := drawnWords(s.Frame(width, 560))
		isTag := func(word string) bool { return word == "lost" }
		assert.GreaterOrEqual(t, len(words)-len(slices.DeleteFunc(slices.Clone(words), isTag)), 2,
			"a record has the word, and so has the time bar: %v", words)
	}
}

func TestTheSandboxStartsRunningAndIdleTimeIsOneLine(t *testing.T) {
	s := atSandbox(t)
	require.True(t, s.Status().Playing)
	first := linesOf(s)
	require.True(t, strings.HasSuffix(first, "\nclock 8s\ngoal start"), first)
	letRun(s, 60)
	assert.Regexp(t, `\ngoal start\nclock (59s|1m)$`, linesOf(s))
	assert.Equal(t, strings.Count(first, "\n")+1, strings.Count(linesOf(s), "\n"))
}

func TestAPressAppendsALineAndUndoRemovesIt(t *testing.T) {
	s := atSandbox(t)
	before := linesOf(s)
	pressOn(t, s, "Broker 3: Switch off")
	letRun(s, 3)
	assert.Regexp(t, `\ngoal start\nkill b3\nclock [23]s$`, linesOf(s))
	assert.Equal(t, strings.Count(before, "\n")+2, s.Status().History.Line, "the press is marked")
	do(t, s, "undo")
	assert.Equal(t, before, linesOf(s))
}

func TestThreePressesLoseARecordAndTheVerdictSaysWhy(t *testing.T) {
	s := loseARecord(t)
	for s.Study(100) {
	}
	sandbox := s.Status().Sandbox
	assert.Contains(t, sandbox.Verdict, "lost")
	assert.Contains(t, sandbox.Text, "acks=1")
	assert.Equal(t, []string{"why", "replay", "records", "repair", "more"}, offered(s))
	assert.Equal(t, "again acks=all", sandbox.Offers[1].Line)
}

func TestWhyFollowsTheLostRecordAndLeadsBack(t *testing.T) {
	s := loseARecord(t)
	do(t, s, "pause")
	lines, verdict := linesOf(s), s.Status().Sandbox.Verdict
	do(t, s, "steps harm")
	s.steps.Finish()
	assert.Contains(t, s.steps.Fates().Find(s.steps.Followed(), nil).Harms, "lost")
	assert.Equal(t, lines, linesOf(s))

	do(t, s, s.Status().Turn.Leave.Line)
	assert.Equal(t, verdict, s.Status().Sandbox.Verdict)
	do(t, s, "undo")
	assert.NotContains(t, linesOf(s), "kill b1", "the steps have kept Undo")
}

func TestOneLostResponseDuplicatesARecord(t *testing.T) {
	s := atSandbox(t)
	pressOn(t, s, "shop: Lose a response")
	letRun(s, 10)
	assert.Contains(t, s.Status().Sandbox.Verdict, "duplicates")
}

// storyOfHarm presses "Why?", and reads on.
func storyOfHarm(t *testing.T, s *Session) (heading, story string) {
	do(t, s, "steps harm")
	heading = s.Status().Caption
	for range 15 {
		perform(t, s, "steps next; 5s")
		story += s.Status().Caption
	}
	return heading, spaced(story)
}

// The retries are reversed, so the first copy in the log is that of another record.
func TestWhyFollowsTheRecordWhoseResponseWasLost(t *testing.T) {
	const challenge = "link #lesson=sandbox&variant=challenge-duplicate"
	const lose = "; do drop-response shop; 2s"
	for _, row := range []struct{ moves, told string }{
		{moves: "link #lesson=lines" + lose, told: "for another attempt"},
		{moves: challenge + lose, told: "The duplicate has an offset of its own"},
		{moves: challenge + lose + "; do send shop orders count=20", told: "for another attempt"},
	} {
		s := atSandbox(t)
		perform(t, s, row.moves+"; 20s")
		heading, story := storyOfHarm(t, s)
		unanswered := regexp.MustCompile("response for (`[^`]*`) is lost. Producer").
			FindStringSubmatch(story)
		require.NotNil(t, unanswered, story)
		assert.Contains(t, heading, unanswered[1], row.moves)
		assert.Contains(t, story, row.told, row.moves)
	}
}

func TestADeletedKeyComesBackInFourPresses(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, s.Status().History.Examples[1].Text)
	pressOn(t, s, "Broker 3: Switch off")
	pressOn(t, s, "shop: Delete carol")
	letRun(s, 45)
	pressOn(t, s, "Broker 3: Switch on")
	letRun(s, 10)
	assert.Contains(t, s.Status().Sandbox.Verdict, "carol")
	assert.Contains(t, pictureText(s), "came back")
}

func TestAnEditPlaysAgainAndSkipsWhatItHasMadeImpossible(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "kill b1", "wait 20s", "start b1", "wait 5s", "kill b2", "pause")
	pressed := linesOf(s)
	edited := strings.Replace(pressed, "kill b1\n", "", 1)
	edit(t, s, edited)

	editor := s.Status().History
	assert.Equal(t, edited, editor.Text, "the reader loses nothing")
	require.Len(t, editor.Notes, 1)
	assert.True(t, editor.Notes[0].IsSkipped)
	assert.Equal(t, "start b1", strings.Split(edited, "\n")[editor.Notes[0].Line-1])
	assert.Contains(t, fmt.Sprint(s.Status().Sandbox.Buttons), "start b2", "later lines have run")

	assert.ErrorContains(t, open(t, Options{}).OpenLesson(Source{Text: edited}), "running",
		"only the sandbox skips")
	do(t, s, "undo")
	assert.Equal(t, pressed, linesOf(s))
}

func TestTheLinkOfTheSandboxHasItsLinesAndItsMoment(t *testing.T) {
	s := loseARecord(t)
	for _, command := range []string{"pause", "rewind 10s", "again acks=all", "steps harm"} {
		do(t, s, command)
		other := atSandbox(t)
		require.NoError(t, other.OpenLink(s.Link()), command)
		assert.Equal(t, linesOf(s), linesOf(other), command)
		assert.Equal(t, s.Link(), other.Link(), command)
		s.playhead.Finish()
		other.playhead.Finish()
		assert.Equal(t, s.playhead.World().Now, other.playhead.World().Now, command)
	}
}

func TestAReleasedLinkToAHistoryStillOpensItsTable(t *testing.T) {
	s := atSandbox(t)
	require.NoError(t, s.OpenLink("#lesson=lines&history="+
		packed.Pack("cluster\ntopic t\nproducer p\nproduce p t records=(a=1)")))
	require.NotNil(t, s.Status().Turn.Fates)
	do(t, s, "steps off", "kill b1")
	assert.True(t, strings.HasSuffix(linesOf(s), "records=(a=1)\nkill b1"), linesOf(s))
}

func TestAPressPastTheLimitIsRefusedAndTheLinesStay(t *testing.T) {
	s := atSandbox(t)
	full := "cluster brokers=2\ntopic t" + strings.Repeat("\n#", trace.LinesMax-2)
	edit(t, s, full)
	require.Error(t, s.Do("do kill b1"))
	assert.Contains(t, s.Status().Sandbox.Text, "no more will fit")
	assert.Equal(t, full, linesOf(s))
}

func TestSeededPressesOnTheSandboxAreTheirLines(t *testing.T) {
	const games, presses = 8, 10
	for seed := range uint64(games) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			s, dice := atSandbox(t), rand.New(rand.NewPCG(seed, 1))
			edit(t, s, s.Status().History.Examples[seed%4].Text)
			u := randomUser{t, s, dice}
			for range presses {
				buttons := s.Status().Sandbox.Buttons
				choices := []string{"undo", fmt.Sprint("rewind share=", dice.Float32()),
					u.pickAction(), u.pickAction()}
				for range min(len(buttons), 3) {
					choices = append(choices, buttons[dice.IntN(len(buttons))].Line)
				}
				_ = s.Do(choices[dice.IntN(len(choices))]) // a refused press makes no line
				for range dice.IntN(30) {
					s.Tick(70 * time.Millisecond)
				}
				s.Frame(800, 500)
			}
			do(t, s, "pause", "end")

			copied := open(t, Options{})
			require.NoError(t, copied.OpenLesson(Source{Text: linesOf(s)}), linesOf(s))
			assert.Equal(t, s.playhead.World().Hash(),
				copied.run().World(copied.Timeline().Len()).Hash(), linesOf(s))
		})
	}
}

func TestExactlyTheLinesThatHaveNotRunAreMarked(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, "# T\ncluster brokers=2 auto.create.topics.enable=false\ntopic t replicas=5\n"+
		"producer p\nproduce p t key=a")
	var marked []int
	for _, note := range s.Status().History.Notes {
		if note.IsSkipped {
			marked = append(marked, note.Line)
		}
	}
	assert.ElementsMatch(t, []int{3, 5}, marked)
}

func TestTheOfferedReplayIsAlwaysForTheVerdictsHarm(t *testing.T) {
	s := atSandbox(t)
	pressOn(t, s, "Broker 2: Slow down")
	pressOn(t, s, "Broker 3: Slow down")
	letRun(s, 4)
	pressOn(t, s, "Broker 1: Switch off")
	var labels []string
	for range 200 {
		s.Tick(100 * time.Millisecond)
		s.Study(4)
		sandbox := s.Status().Sandbox
		for _, offer := range sandbox.Offers {
			if offer.ID == "replay" && strings.Contains(sandbox.Verdict, "lost") {
				labels = append(labels, plain(offer.Label))
			}
		}
	}
	assert.Equal(t, []string{"Replay with acks=all"}, slices.Compact(labels))
}

func TestAConsumerHoldsWhatItReadAndNotWhatHasTheOffsetNow(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, `cluster brokers=2
topic orders replicas=2 unclean.leader.election.enable=true
consumer billing orders group.id=billing auto.offset.reset=earliest group.protocol=consumer
producer shop
stop b2
produce shop orders records=(bob=2)
wait 10s
kill b1
start b2
wait 1min
produce shop orders records=(dave=4)
wait 10s`)
	count := map[string]int{}
	for _, word := range drawnWords(s.Frame(1000, 640)) {
		count[word]++
	}
	assert.Equal(t, []int{2, 2}, []int{count["bob"], count["dave"]}, "in a log, and in billing")
}

func TestOnlyWhatABrokerHasAcknowledgedBearsAnOK(t *testing.T) {
	for acks, isAcknowledged := range map[string]bool{"0": false, "1": true} {
		s := atSandbox(t)
		edit(t, s, "cluster brokers=2\ntopic orders replicas=2\nproducer shop acks="+acks+
			"\nproduce shop orders records=(bob=2)\nwait 5s")
		words := drawnWords(s.Frame(1000, 640))
		assert.Equal(t, isAcknowledged, slices.Contains(words, "OK"), acks)
		assert.Equal(t, isAcknowledged, slices.Contains(words, "Acknowledged"), acks)
	}
}

func TestOfTwoConsumersInAGroupOnlyTheSecondReadsAgain(t *testing.T) {
	s := atSandbox(t)
	const member = " orders group.id=billing group.protocol=classic auto.offset.reset=earliest"
	edit(t, s, `cluster brokers=1
topic orders
producer shop
consumer first`+member+` max.poll.interval.ms=10000 processing=15s commit=after
produce shop orders records=(alice=1)
wait 6s
consumer second`+member+` commit=after
wait 30s`)
	words := drawnWords(s.Frame(1000, 640))
	count := func(word string) int {
		return len(slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w != word }))
	}
	assert.Equal(t, []int{3, 1}, []int{count("alice"), count("again")})
}

func TestARowOfTheGridSaysWhereItBeginsIfItLeavesRecordsOut(t *testing.T) {
	for count, first := range map[string]string{"2": "0", "60": "58"} {
		s := atSandbox(t)
		edit(t, s, "cluster brokers=1\ntopic orders partitions=3\nproducer shop\n"+
			"produce shop orders count="+count+" partition=0\nwait 5s")
		assert.Contains(t, stageText(s, draw.P(600, 640)), "|offset|"+first+"|", count)
	}
}

func TestTheNoteOnTheEndGoesWhenALineFollows(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, "cluster brokers=2\ntopic orders replicas=2\nkill b1")
	notes := func() string { return fmt.Sprint(s.Status().History.Notes) }
	assert.Contains(t, notes(), "The history ends here")
	do(t, s, "do start b1 async")
	assert.NotContains(t, notes(), "The history ends here")
	do(t, s, "undo")
	assert.Contains(t, notes(), "The history ends here")
}

func TestAClickThatWasAimedEarlierGivesTheLineThatWasSeen(t *testing.T) {
	s := atSandbox(t)
	var clicks []func()
	for _, hit := range slices.Clone(s.Frame(1000, 560).Hits) {
		if hit.Line == "do kill b3" {
			for range 2 {
				clicks = append(clicks, s.Aim(hit.Box.Mid().X, hit.Box.Mid().Y))
			}
		}
	}
	require.NotEmpty(t, clicks)
	for _, click := range clicks {
		click()
		s.Frame(1000, 560) // the button now switches the broker on
	}
	assert.Equal(t, 1, strings.Count(linesOf(s), "kill b3"))
	assert.NotContains(t, linesOf(s), "start b3")
}
