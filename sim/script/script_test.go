package script_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim/script"
	"highwater/sim/trace"
)

// play gives commands with semicolons between them. It also takes the line that runs the clock.
func play(t *testing.T, journal trace.Journal, commands string) *trace.Timeline {
	t.Helper()
	p := trace.NewPlayer(trace.Empty(journal), 0)
	for command := range strings.SplitSeq(commands, "; ") {
		if span := script.ClockSpan(command); span > 0 {
			require.NoError(t, p.RunClock(span))
		} else {
			require.NoError(t, p.Do(command, trace.StepsMax), command)
		}
	}
	return p.Timeline()
}

func between(w *script.Writer, timeline *trace.Timeline, from, to int) string {
	return strings.Join(w.Between(timeline, from, to), "; ")
}

func TestAWholeTimelineIsWrittenAsItsLines(t *testing.T) {
	const (
		sent = "cluster; topic t; producer p linger.ms=0; produce p t key=a; send p t key=b; "
		two  = sent + "send p t key=c; "
	)
	for _, row := range []struct{ rule, commands, want string }{
		{rule: "Commands keep their order.",
			commands: "cluster; topic t; wait 1s", want: "cluster; topic t; wait 1s"},
		{rule: "The clock's steps between two commands, or after the last, are one line.",
			commands: "cluster; clock 1s; clock 2s; topic t; clock 4s; clock 1s",
			want:     "cluster; clock 3s; topic t; clock 5s"},
		{rule: "The time that a command takes is not the clock's.",
			commands: "cluster; wait 5s; clock 1s; topic t",
			want:     "cluster; wait 5s; clock 1s; topic t"},
		{rule: "Only a wait loses the word brief.",
			commands: "cluster; topic brief; wait 1s brief", want: "cluster; topic brief; wait 1s"},
		{rule: "A dollar sign is doubled, because a file would take it for a parameter.",
			commands: sent + "send p t key=$a", want: sent + "send p t key=$$a"},
		{rule: "The oldest message on a link is named by that link.",
			commands: two + "drop m3", want: two + "drop p>b1"},
		{rule: "A name that is no number stays.",
			commands: two + "drop first", want: two + "drop first"},
		{rule: "A later message keeps its number.",
			commands: two + "drop m4", want: two + "drop m4"},
	} {
		timeline := play(t, trace.Journal{}, row.commands)
		assert.Equal(t, row.want, between(&script.Writer{}, timeline, 0, timeline.Len()), row.rule)
	}
}

func TestARangeHasTheLinesAfterItsFirstStepUpToItsLast(t *testing.T) {
	timeline := play(t, trace.Journal{}, "cluster; topic a; topic b; clock 2s; topic c")
	for _, row := range []struct {
		rule     string
		from, to int
		want     string
	}{
		{rule: "An empty range has no line.", from: 2, to: 2},
		{rule: "One step is one command.", from: 1, to: 2, want: "topic a"},
		{rule: "A range can end with the clock.", from: 2, to: 4, want: "topic b; clock 2s"},
		{rule: "It can begin with the clock.", from: 3, to: 5, want: "clock 2s; topic c"},
		{rule: "Earlier time is left out.", from: 4, to: 5, want: "topic c"},
	} {
		assert.Equal(t, row.want, between(&script.Writer{}, timeline, row.from, row.to), row.rule)
	}
}

func TestAWaitThatIsCutShortSaysAfterHowManySteps(t *testing.T) {
	const before = "cluster; topic t; producer p; send p t key=a"
	from := play(t, trace.Journal{}, before).Len()
	timeline := play(t, trace.Journal{}, before+"; wait 1s")
	var w script.Writer // it must not take one length of the wait for another
	assert.Equal(t, "interrupt steps=2; wait 1s", between(&w, timeline, from, from+2))
	assert.Equal(t, "interrupt steps=3; wait 1s", between(&w, timeline, from, from+3))
	assert.Equal(t, "wait 1s", between(&w, timeline, from, timeline.Len()))
	assert.Equal(t, "interrupt steps=2; wait 1s", between(&w, timeline, from, from+2))
}

func TestACommandThatIsWrittenAgainIsNotPlayedAgain(t *testing.T) {
	timeline := play(t, trace.Journal{}, "cluster; topic t; producer p; produce p t count=5")
	var kept script.Writer
	write := func(w *script.Writer) { w.Between(timeline, 0, timeline.Len()) }
	first := testing.AllocsPerRun(1, func() { write(&script.Writer{}) })
	again := testing.AllocsPerRun(1, func() { write(&kept) })
	assert.Less(t, 10*again, first)
}

func TestOnlyAClockLineHasASpan(t *testing.T) {
	assert.Equal(t, "clock 1m30s", script.Clock(90*api.Second))
	for text, want := range map[string]api.Span{
		"clock 1m30s": 90 * api.Second, "clock soon": 0, "5s": 0, "wait 5s": 0,
	} {
		assert.Equal(t, want, script.ClockSpan(text), text)
	}
}
