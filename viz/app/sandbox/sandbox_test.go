package sandbox

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/sim/script"
	"highwater/sim/trace"
	"highwater/text/packed"
	"highwater/viz/app/player"
)

// Beginnings of a history. In these tests, a semicolon stands for the end of a line.
const (
	oneBroker  = "cluster brokers=1; topic orders; producer shop linger.ms=0"
	twoBrokers = "cluster brokers=2; topic orders replicas=2; producer shop linger.ms=0"
	compacted  = "cluster brokers=1; topic orders cleanup.policy=compact; producer shop linger.ms=0"
)

func asLines(text string) string { return strings.ReplaceAll(text, "; ", "\n") }

func inOneLine(text string) string { return strings.ReplaceAll(text, "\n", "; ") }

func played(t *testing.T, history string) *player.Run {
	t.Helper()
	l, err := lesson.LoadHistory("test", []byte(asLines(history)))
	require.NoError(t, err, history)
	run, err := l.Play("", nil)
	require.NoError(t, err, history)
	return player.RunOf(run)
}

func running(t *testing.T, history string) *player.Run { return played(t, history).Running() }

// pressed gives commands at the end of a run, and lets its clock run for a line such as "clock 1s".
func pressed(t *testing.T, r *player.Run, commands string) *player.Run {
	t.Helper()
	head := player.NewPlayhead(new(player.Figure))
	head.Run = r
	for command := range strings.SplitSeq(commands, "; ") {
		if span := script.ClockSpan(command); span > 0 {
			require.NoError(t, head.SkipAhead(span))
		} else if command != "" {
			end := head.Run.Timeline.Len()
			p := trace.NewPlayer(head.Run.Timeline, end)
			require.NoError(t, p.Do(command, trace.StepsMax), command)
			head.Fork(p.Timeline(), end, command)
		}
	}
	return head.Run
}

// sayKey words a text by the end of its key, and the values of its arguments.
func sayKey(key string, args ...any) string {
	text := key[strings.LastIndexByte(key, '.')+1:]
	for i := 1; i < len(args); i += 2 {
		text += fmt.Sprint("-", args[i])
	}
	return text
}

func TestALinkIsThatOfTheLatestText(t *testing.T) {
	var links Links
	for _, text := range []string{oneBroker, oneBroker, twoBrokers} {
		assert.Equal(t, packed.Pack(text), links.Of(text))
	}
}

func TestAPlaceNamesATimeOnlyWithItsMark(t *testing.T) {
	at := api.Start.Add(1500 * api.Second)
	got, isTime := TimeOfPlace(PlaceAt(at))
	assert.True(t, isTime)
	assert.Equal(t, at, got)
	for _, place := range []string{"5s", "t/end", "end"} {
		_, isTime := TimeOfPlace(place)
		assert.False(t, isTime, place)
	}
}
