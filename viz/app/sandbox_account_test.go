package app

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestANewHarmJoinsTheVerdictAndTheBarNamesTheMoves(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=drill", "do outage begin on=1", "wait 8s",
		"do restart shop on=2", "wait 8s")
	const dropped = "records lost in a producer’s buffer"
	assert.Regexp(t, "records are only in cluster B; .*"+dropped, s.Status().Sandbox.Verdict)
	do(t, s, "do restart billing on=2", "wait 8s")
	assert.Regexp(t, "records skipped; .*"+dropped, s.Status().Sandbox.Verdict)
	assert.Contains(t, s.Status().Sandbox.Text, "auto.offset.reset=latest")
	var pins []string
	for _, pin := range s.timeBar().Bar(s.say).Moves {
		pins = append(pins, spaced(pin.Verb))
	}
	assert.Subset(t, pins, []string{"Take A down", "Move shop to B", "Move billing to B"})
}

func TestAStoppedMirrorAcceptsWritesInTheWordsWhenItDoesInThePicture(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=challenge-failover", "do traffic shop orders stop",
		"wait 3s", "do mirror a-to-b stop")
	s.playhead.Playing = true
	said := false
	for range 100 {
		s.Tick(100 * time.Millisecond)
		if strings.Contains(s.Status().Sandbox.Text, "and accepts writes") {
			said = true
			require.False(t, slices.Contains(drawnWords(s.Frame(1000, 560)), "read-only"))
		}
	}
	assert.True(t, said)
}

func TestAReplayRestsWhereTheRecordsAreSaved(t *testing.T) {
	s := loseARecord(t)
	do(t, s, "again acks=all")
	letRun(s, 60)
	sandbox := s.Status().Sandbox
	assert.Contains(t, sandbox.Text, "the leader has `bob=#5`, `carol=#6`")
	assert.Regexp(t, "2 records lost. With .*: nothing lost", spaced(sandbox.Verdict))
	assert.Regexp(t, `writes waited .* instead of 9 s`, spaced(sandbox.News))
	assert.NotContains(t, sandbox.News, "In your run", "both scores have been said")
	assert.NotContains(t, sandbox.News, "cknowledged", "that score is the same in both runs")

	perform(t, s, "rewind 15s")
	require.NotContains(t, s.Status().Sandbox.Verdict, "records lost")
	assert.Contains(t, spaced(s.Status().Sandbox.News),
		"In your run, by 0:34: 2 records lost. In the replay: nothing lost.")
}

const stallWrites = "do alter orders min.insync.replicas=3; do stop b3; 35s"

func TestAReplaySaysHowLongAStallHasGoneOnInTheEnd(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=challenge-quorum")
	perform(t, s, stallWrites+"; again min.insync.replicas=2; 60s")
	assert.Regexp(t, `In your run, .*writes stopped for 2 min`, spaced(s.Status().Sandbox.News))
}

func TestWhyPassesOverARereadThatWasAskedFor(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=challenge-quorum")
	perform(t, s, "do close billing-1; 3s; do reset-offsets billing orders to=0; "+
		"do restart billing-1; 10s; "+stallWrites)
	_, story := storyOfHarm(t, s)
	assert.Contains(t, story, "NOT_ENOUGH_REPLICAS")
}

func TestEscapeLeadsFromTheTableBackToThePicture(t *testing.T) {
	s := loseARecord(t)
	lines := linesOf(s)
	do(t, s, s.Status().Sandbox.Offers[slices.Index(offered(s), "records")].Line)
	require.True(t, s.steps.IsTable())
	assert.True(t, s.Key("Escape"))
	assert.Contains(t, offered(s), "records")
	assert.Equal(t, lines, linesOf(s))
}

func TestTheOfferOfAReplaySaysATimeAsPeopleDo(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, exampleWithGoal(t, "compacted"))
	do(t, s, "end")
	for s.Study(100) {
	}
	replay := slices.Index(offered(s), "replay")
	require.GreaterOrEqual(t, replay, 0)
	assert.Regexp(t, "`delete.retention.ms=\\d+` \\(\\d+ [a-z]+\\)$",
		spaced(s.Status().Sandbox.Offers[replay].Label))
}

func TestTwoSitesTellOfGroupOffsetsOnlyWithAConsumer(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=challenge-failover")
	assert.Empty(t, labelsLike(s.Frame(1000, 560), "bookmarks"))
	do(t, s, "do consumer billing orders group=billing")
	letRun(s, 2)
	assert.NotEmpty(t, labelsLike(s.Frame(1000, 560), "bookmarks"))
}

func TestANarrowTileOfTwoSitesKeepsItsNumber(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=challenge-failover", "wait 2s",
		"do traffic shop orders stop", "wait 3s")
	frame := s.Frame(1000, 560)
	require.NotEmpty(t, labelsLike(frame, "#9"))
	assert.Len(t, labelsLike(frame, "#?10"), 4, "a tile and an offset in each site")
}
