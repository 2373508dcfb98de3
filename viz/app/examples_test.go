package app

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/course"
	"highwater/book/lessonfile"
	"highwater/viz/draw"
	"highwater/web/articles"
)

// exampleWithGoal returns the lines of the example that has a goal.
func exampleWithGoal(t testing.TB, name string) string {
	examples := lessonfile.Examples("en")
	i := slices.IndexFunc(examples,
		func(e lessonfile.Example) bool { return strings.Contains(e.Text, "\ngoal "+name+"\n") })
	require.GreaterOrEqual(t, i, 0, name)
	return examples[i].Text
}

func verdictWithText(s *Session) string {
	sandbox := s.Status().Sandbox
	return spaced(sandbox.Verdict + ". " + sandbox.Text)
}

func TestAnExamplePlaysFromItsGoalToItsAnswerInTwentySeconds(t *testing.T) {
	for _, row := range []struct{ goal, drawn, answer string }{
		{"compacted", "came back", "came back on broker 3"},
		{"roll", "2.h old", "as here, finds it older than `segment.ms`"},
		{"tombstone", "compacted", "It took two passes"},
		{"retention", "deleted", "A record goes with its whole segment"},
		{"retry", "seq 1", "sent `paid` again under its old number"},
		{"replica", "from offset [2-4]", "No replica has missed the delete"},
		{"mirror", "leader epoch 18", "B has raised its epoch to 18; A has 8"},
		{"transaction", "ABORT", "2 by `audit`, and 1 by `billing`"},
		{"order", "placed", "out of order"},
	} {
		t.Run(row.goal, func(t *testing.T) {
			s, text := atSandbox(t), exampleWithGoal(t, row.goal)
			edit(t, s, text)
			assert.True(t, s.Status().Playing)
			assert.Empty(t, s.Status().Sandbox.Verdict)
			assert.Equal(t, strings.TrimSpace(text), linesOf(s))
			assert.Empty(t, s.Status().History.Notes)
			assert.Contains(t, offered(s), "records")
			letRun(s, 20)
			assert.Contains(t, verdictWithText(s), row.answer)
			assert.NotEmpty(t, labelsLike(s.Frame(1000, 520), ".*"+row.drawn+".*"))
			do(t, s, "pause")
			assert.Empty(t, draw.Check(s.Frame(1000, 520)))
			assert.Equal(t, verdictWithText(s), verdictWithText(reopened(t, s)))
		})
	}
}

func TestTheFirstExampleSaysWhatToTryAndWhyNothingWasLost(t *testing.T) {
	s := atSandbox(t)
	letRun(s, 20)
	assert.Contains(t, verdictWithText(s), "slow both followers down")
	pressOn(t, s, "Broker 2: Slow down")
	assert.Contains(t, verdictWithText(s), "Slow it down too")
	pressOn(t, s, "Broker 3: Slow down")
	assert.Contains(t, verdictWithText(s), "switch broker 1 off")
	letRun(s, 5)
	assert.Contains(t, s.Status().Sandbox.Verdict, "cannot be read")
	assert.Contains(t, s.Status().Sandbox.News, "switch broker 1 off")
	pressOn(t, s, "Broker 1: Switch off")
	letRun(s, 6)
	assert.NotContains(t, s.Status().Sandbox.Verdict, "nothing was lost")
	assert.Regexp(t, `only one broker has: [1-9]`, s.Status().Sandbox.News)

	s = atSandbox(t)
	pressOn(t, s, "Broker 1: Switch off")
	letRun(s, 20)
	assert.Contains(t, verdictWithText(s), "broker 2 had every acknowledged record")
}

func TestAnExampleHoldsItsTurningPointLongEnoughToRead(t *testing.T) {
	const leastSeconds = 5
	for goal, verdict := range map[string]string{"replica": "The tombstone waits for broker 3",
		"mirror": "A's epoch rises, and B's is still 10"} {
		s, held := atSandbox(t), 0
		edit(t, s, exampleWithGoal(t, goal))
		for range 20 {
			letRun(s, 1)
			if spaced(s.Status().Sandbox.Verdict) == verdict {
				held++
			}
		}
		assert.GreaterOrEqual(t, held, leastSeconds, goal)
	}
}

func TestADrillKeepsItsTaskAndEndsOnItsCost(t *testing.T) {
	const stepsMax = 20
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=drill")
	do(t, s, s.drillControls()[0].Line) // a peak
	assert.Contains(t, spaced(s.Status().Sandbox.Text), "One simulated record stands for 1000")
	assert.Contains(t, s.Status().Sandbox.News, "bring them home")
	assert.Contains(t, offered(s), "more", "the task names it")
	for range stepsMax {
		next := slices.Index(offered(s), "repair")
		if next < 0 {
			break
		}
		offer := s.Status().Sandbox.Offers[next]
		assert.Contains(t, offer.Label, "Next step: ")
		assert.NotContains(t, s.Status().Sandbox.News, "The drill is over")
		do(t, s, offer.Line, "wait 2s")
	}
	assert.Regexp(t, `The drill is over.*From A to B: .*From B to A: .*\d reread`,
		spaced(s.Status().Sandbox.News))
	assert.NotContains(t, s.Status().Sandbox.News, "bring them home")
	assert.Contains(t, verdictWithText(s), "process ended", "a harm keeps its cause")
}

func TestAnExamplesAnswerFollowsAnEdit(t *testing.T) {
	for _, row := range []struct{ goal, old, new, answer string }{
		{"compacted", "start b3 async\n", "", "The tombstone is gone"},
		{"compacted", "jump 1m thin=6s\nclock 3s\nstart b3 async\n", "", "has missed the delete"},
		{"roll", "jump 2h", "jump 30m", "One segment so far"},
		{"roll", "segment.ms=3600000", "internal.segment.bytes=100", "as here, does not fit"},
		{"tombstone", "retention.ms=4000", "retention.ms=60000", "The first pass keeps"},
		{"tombstone", "segment.ms=3000", "segment.ms=60000", "waits for a first pass"},
		{"retry", "idempotence=true", "idempotence=false", "has 1 duplicate"},
		{"replica", "start b3 async\n", "", "The tombstone waits for broker 3"},
		{"replica", " compaction=coordinated", "", "came back on broker 3"},
		{"mirror", "count=4", "count=1", "B's is still 10"},
		{"transaction", "=read_uncommitted", "=read_committed", "1 by `audit`"},
		{"order", "idempotence=false", "idempotence=true", "the order has held"},
	} {
		s := atSandbox(t)
		edit(t, s, strings.Replace(exampleWithGoal(t, row.goal), row.old, row.new, 1))
		assert.Contains(t, verdictWithText(s), row.answer, row.new)
	}
}

func TestRedpandasExampleNamesTheBrokerThatIsOff(t *testing.T) {
	s, text := atSandbox(t), exampleWithGoal(t, "replica")
	edit(t, s, strings.NewReplacer("stop b3", "stop b2", "start b3 async\n", "").Replace(text))
	assert.Contains(t, verdictWithText(s), "The tombstone waits for broker 2")
	edit(t, s, strings.NewReplacer("stop b3\n", "", "start b3 async\n", "").Replace(text))
	assert.Contains(t, verdictWithText(s), "No replica has missed the delete")
}

func TestRedpandasRuleIsNotToldOfKafkasCleaner(t *testing.T) {
	const rule = "Every replica has got the tombstone"
	s := atSandbox(t)
	kept := strings.Replace(exampleWithGoal(t, "replica"), "ms=2000", "ms=600000", 1)
	edit(t, s, kept)
	assert.Contains(t, verdictWithText(s), rule)
	edit(t, s, strings.Replace(kept, " compaction=coordinated", "", 1))
	assert.NotContains(t, verdictWithText(s), rule)
}

func TestAReplayOfAnExampleHasThePartsOfItsPicture(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, exampleWithGoal(t, "order"))
	do(t, s, "end", "again enable.idempotence=true", "end")
	assert.Len(t, labelsLike(s.Frame(1200, 700), "remembers .*"), 2)
}

func TestAChallengeKeepsItsGoalThroughAnEditOfItsSceneADraftAndALink(t *testing.T) {
	s, start := inChallenge(t)
	goals, caption := s.Status().Goals, s.Status().Sandbox.Text
	edit(t, s, start+"\n# a note")
	assert.Equal(t, caption, s.Status().Sandbox.Text)

	draft := strings.Replace(start, "every=1s", "every=2s", 1)
	edit(t, s, draft)
	assert.Equal(t, goals, s.Status().Goals)
	assert.NotEqual(t, caption, s.Status().Sandbox.Text, "it describes the unchanged scene")
	assert.Equal(t, goals, reopened(t, s).Status().Goals)

	other := atSandbox(t)
	edit(t, other, draft)
	assert.Equal(t, goals, other.Status().Goals)
	do(t, other, "do split brokers=(b1)", "wait 20s")
	assert.True(t, other.Status().Solved)
	assert.True(t, reopened(t, other).Status().Solved)
	assert.Contains(t, offered(other), "next")
	do(t, other, "variant challenge-duplicate")
	assert.Equal(t, "duplicate", other.Status().Goals[0].ID)
}

func TestAnHourUnderWaitExpiresAScenariosTombstoneAsItsHintSays(t *testing.T) {
	for variant, presses := range map[string][]string{"compaction-bug": nil,
		"challenge-deleted-key": {"Broker 3: Switch off", "shop: Delete carol"}} {
		s := atSandbox(t)
		do(t, s, "link #lesson=sandbox&variant="+variant)
		for _, label := range presses {
			pressOn(t, s, label)
		}
		waits := s.timeControls()
		isHour := func(c Control) bool { return spaced(c.Label) == "+1 hour" }
		do(t, s, waits[slices.IndexFunc(waits, isHour)].Line)
		pressOn(t, s, "Broker 3: Switch on")
		letRun(s, 10)
		assert.Contains(t, verdictWithText(s), "came back", variant)
	}
}

func TestAnEditedDrillKeepsItsWorkloadAndItsForm(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=drill", "drill rate=500 bandwidth=1Gbit", "drill off",
		"pause")
	workload := s.drill().Workload
	edit(t, s, linesOf(s)+"\n# a note")
	assert.Equal(t, workload, reopened(t, s).drill().Workload)
	do(t, s, "drill rate=700")
	assert.NotEqual(t, workload, s.drill().Workload)
}

func TestAGoalThatNamesNothingGetsANoteAndASecondOneIsRefused(t *testing.T) {
	s := atSandbox(t)
	for line, want := range map[string]string{"goal challenge-los": "challenge-loss",
		"goal lesson=segments": "segments", "goal drill pace=5": "pace",
		"goal retry pace=5": "pace"} {
		edit(t, s, "cluster\n"+line)
		notes := s.Status().History.Notes
		require.Len(t, notes, 1, line)
		assert.Equal(t, 2, notes[0].Line)
		assert.Contains(t, notes[0].Text, want)
	}
	edit(t, s, "goal retry\ncluster")
	assert.Empty(t, s.Status().History.Notes)
	assert.ErrorContains(t, s.OpenLesson(Source{Text: "cluster\ngoal retry\ngoal roll"}),
		"one at most")
}

func TestTheListHasEveryScenarioThatAChapterLinksTo(t *testing.T) {
	var listed []string
	for _, scenario := range atSandbox(t).Status().Sandbox.Scenarios {
		listed = append(listed, scenario.ID)
	}
	link := regexp.MustCompile(course.Sandbox + `/#\S*variant=([a-z-]+)`)
	chapters, err := fs.Glob(articles.Chapters, "*.md")
	require.NoError(t, err)
	history := regexp.MustCompile(course.Sandbox + `/(#\S*example=[^)]+)`)
	var linked []string
	for _, name := range chapters {
		text, err := articles.Chapters.ReadFile(name)
		require.NoError(t, err)
		for _, match := range link.FindAllSubmatch(text, -1) {
			linked = append(linked, string(match[1]))
		}
		for _, match := range history.FindAllSubmatch(text, -1) {
			s := atSandbox(t)
			require.NoError(t, s.OpenLink(string(match[1])))
			assert.True(t, isExample(linesOf(s)), name)
			assert.NotContains(t, linesOf(s), "goal start", name)
			assert.True(t, s.Status().Playing, name)
			assert.ErrorContains(t, s.OpenLink("#lesson=lines&example=nosuch"), "nosuch")
		}
	}
	require.NotEmpty(t, linked)
	assert.Subset(t, listed, linked)
}

func TestTheListHasEveryChallenge(t *testing.T) {
	s := atSandbox(t)
	l, err := s.library.Find(course.Sandbox)
	require.NoError(t, err)
	for _, v := range l.Variants {
		isListed := slices.ContainsFunc(s.Status().Sandbox.Scenarios,
			func(c Control) bool { return c.ID == v.ID })
		assert.True(t, isListed || !v.Challenge, v.ID)
	}
}

func TestAHistorysMenuHasTheListedScenarios(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "menu * scenarios")
	isFailover := func(i MenuItem) bool { return strings.Contains(i.Line, "challenge-failover") }
	assert.True(t, slices.ContainsFunc(s.Status().Menu.Items, isFailover))
}
