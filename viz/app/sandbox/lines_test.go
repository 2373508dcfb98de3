package sandbox

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/app/player"
)

func TestTheLinesKeepWhatWasTypedAndAddWhatWasPressed(t *testing.T) {
	const typed = "# Mine; cluster  brokers=2; # two; topic  orders; # last"
	var lines Lines
	for _, row := range []struct {
		rule, history, buttons, want string
		undone                       int // steps
	}{
		{rule: "Spaces and comments stay to the letter.", history: typed, want: typed},
		{rule: "A press adds its line.", history: typed, buttons: "kill b2",
			want: typed + "; kill b2"},
		{rule: "A comment goes with the command above it.", history: typed, undone: 1,
			want: "# Mine; cluster  brokers=2; # two"},
		{rule: "Before the first command, only the title is left.", history: typed, undone: 2,
			want: "# Mine"},
		{rule: "The time between two presses is one line.", history: typed,
			buttons: "clock 1s; clock 2s; kill b2; clock 1s",
			want:    typed + "; clock 3s; kill b2; clock 1s"},
		{rule: "A typed clock line grows while the clock runs on.", history: typed + "; clock 2s",
			buttons: "clock 1s; clock 1s", want: typed + "; clock 4s"},
		{rule: "It stays as it is before a press.", history: typed + "; clock 2000ms",
			buttons: "kill b2", want: typed + "; clock 2000ms; kill b2"},
		{rule: "A typed wait stays, and the clock gets its own line.",
			history: typed + "; wait  2s; # then", buttons: "clock 1s; clock 1s",
			want: typed + "; wait  2s; # then; clock 2s"},
		{rule: "A comment under a typed clock line stays too.",
			history: typed + "; clock 2s; # then", buttons: "clock 1s; clock 1s",
			want: typed + "; clock 2s; # then; clock 2s"},
	} {
		r := pressed(t, running(t, row.history), row.buttons)
		got := lines.Text(r, "Unused", r.Timeline.Len()-row.undone)
		assert.Equal(t, row.want, inOneLine(got), row.rule)
	}
}

func TestLinesThatNobodyHasTypedComeFromTheTimeline(t *testing.T) {
	r := *running(t, "# Mine; cluster brokers=2; # two; topic orders")
	r.Written = nil
	assert.Equal(t, "# Title; cluster brokers=2; topic orders",
		inOneLine(new(Lines).Text(&r, "Title", 2)))
}

func TestARunningClockIsWrittenInWholeSeconds(t *testing.T) {
	for _, row := range []struct{ rule, text, want string }{
		{rule: "The time is rounded down.", text: "kill b1; clock 2900ms",
			want: "kill b1; clock 2s"},
		{rule: "One second has its line.", text: "kill b1; clock 1s", want: "kill b1; clock 1s"},
		{rule: "Less has none.", text: "kill b1; clock 999ms", want: "kill b1"},
		{rule: "Only the last line is rounded.", text: "clock 1500ms; kill b1",
			want: "clock 1500ms; kill b1"},
		{rule: "A text of one line stays.", text: "clock 1500ms", want: "clock 1500ms"},
		{rule: "An empty line is a line.", text: "; clock 1500ms", want: "; clock 1s"},
	} {
		assert.Equal(t, row.want, inOneLine(WithWholeSeconds(asLines(row.text))), row.rule)
	}
}

func TestThePressedLineIsTheLastCommand(t *testing.T) {
	opened := running(t, oneBroker)
	killed := pressed(t, opened, "kill b1")
	edited, waited := *killed, *opened
	edited.Before, waited.Before = running(t, twoBrokers), opened
	for _, row := range []struct {
		rule, text string
		run        *player.Run
		want       int
	}{
		{rule: "A press writes the last line.", text: "a; b; c", run: killed, want: 3},
		{rule: "The clock may run after it.", text: "a; b; clock 1s", run: killed, want: 2},
		{rule: "A scene has no press.", text: "a", run: opened},
		{rule: "Time alone is no press.", text: "a", run: &waited},
		{rule: "Opened lines are no press.", text: "a", run: running(t, oneBroker+"; kill b1")},
		{rule: "An edit is no press.", text: "a", run: &edited},
		{rule: "Only a running cluster has presses.", text: "a",
			run: pressed(t, played(t, oneBroker), "kill b1")},
	} {
		assert.Equal(t, row.want, PressedLine(asLines(row.text), row.run), row.rule)
	}
}

func TestTwoTextsShareTheLinesBeforeTheirFirstDifference(t *testing.T) {
	for other, want := range map[string]int{"a; b; c": 3, "a; b": 2, "a; b; c; d": 3, "a; x; c": 1,
		"x": 0} {
		assert.Equal(t, want, SharedLines("a\nb\nc", asLines(other)), other)
	}
}
