package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim"
	"highwater/tests/support/scenario"
)

func parseBlocks(t *testing.T, lines string) *Lesson {
	l, err := Parse("x", []byte(blocks(lines)))
	require.NoError(t, err, lines)
	return l
}

func TestWhichBlocksAreCommands(t *testing.T) {
	for verb, want := range map[string]bool{
		"kill": true, "clock": true, "interrupt": true, "drill": true, "$verb": true,
		"kafka-topics.sh": true, "say": false, "expect": false,
	} {
		b := Block{Verb: verb, Text: verb + " --list"}
		assert.Equal(t, want, b.isCommand(), verb)
	}
}

func TestARunningClockTakesNoCommandAfterItsStop(t *testing.T) {
	const live = "lesson id=x screen=cluster clock=running.|cluster|sandbox at=s.|"
	for _, command := range []string{"kill b1", "clock 1s"} {
		_, err := Parse("x", []byte(blocks(live+command)))
		assert.ErrorContains(t, err, "go before the sandbox stop", command)
	}
}

func TestOnlyAPartOfAnotherArrangementIsMissing(t *testing.T) {
	l := parseBlocks(t, "lesson id=x screen=replicas.|cluster|say at=x.")
	assert.Empty(t, l.MissingParts([]string{"epochs", "file-names", "no-such-part"}))
	assert.Len(t, l.MissingParts([]string{"hash"}), 1)
}

func TestADrillNamesTheCastOfItsSetup(t *testing.T) {
	l := parseBlocks(t, "lesson id=x screen=mirror.|drill|say at=x.")
	assert.Contains(t, l.renamable(l.worldCommands(nil), nil).topics, "orders")
	assert.NotContains(t, l.worldCommands(nil), "say at=x")
}

func TestAStopWithoutACaseThatHoldsHasNoOutcome(t *testing.T) {
	for _, lines := range []string{"say at=end.",
		"outcome o given=(b1.leo=9).|say at=end outcome=o."} {
		run, err := playScene(blocks(lines))
		require.NoError(t, err)
		stop := &run.Stops[0]
		assert.Zero(t, stop.OutcomeAt(run.Timeline.World(stop.Step), run.Timeline, stop.Step, "en"))
	}
}

func TestOnlyAClientHasASiteAndOnlyAWriterAThroughput(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(), scenario.TwoSites+"consumer c orders group=g; "+
		"acl shop deny orders; wait 1s")
	for who, what := range map[string]string{"c": "risk", "nobody": "site"} {
		_, ok := siteFact(w, who, what)
		assert.False(t, ok, who)
	}
	throughput, err := throughputFact(w, w.Producer("shop"))
	require.NoError(t, err)
	assert.True(t, throughput.none, "its requests fail")
}
