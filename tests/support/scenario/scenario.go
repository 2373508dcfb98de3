package scenario

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/world"
)

// Beginnings of a history in which the producer shop has written three records to the topic orders.
const (
	// TwoSites copies nothing.
	TwoSites = "cluster mirror.version=1; cluster mirror.version=1; topic orders; " +
		"producer shop linger.ms=0; produce shop orders count=3; "
	// Mirrored and ByMaker have copied the records to the second cluster.
	Mirrored = TwoSites + "mirror ab start from=1 on=2; wait 3s; "
	ByMaker  = TwoSites + "topic orders on=2; mirrormaker ab from=1 on=2 topics=(orders); wait 3s; "
)

// Row states a rule, and what the commands that show it lead to.
type Row = struct{ Rule, Commands, Want string }

// Check gives each row's commands after a common beginning, and compares what describe then says.
func Check(t *testing.T, beginning string, describe func(*world.World) string, rows []Row) {
	t.Helper()
	start := sim.NewRun()
	Play(t, start, beginning)
	for _, row := range rows {
		assert.Equal(t, row.Want, describe(Play(t, start.Clone(), row.Commands)), row.Rule)
	}
}

// Play gives commands that are separated by semicolons. None may fail or break an invariant.
func Play(t *testing.T, run *sim.Run, commands string) *world.World {
	t.Helper()
	for text := range strings.SplitSeq(commands, ";") {
		text = strings.TrimSpace(text)
		if text == "" {
			continue
		}
		command, err := line.ParseCommand(text)
		require.NoError(t, err, text)
		step, err := sim.Do(run, command)
		require.NoError(t, err, text)
		for more := true; more; step, more = sim.Next(run) {
			require.Empty(t, step.Broken, text)
		}
		require.NoError(t, run.Err, text)
	}
	return run.W
}

var field = regexp.MustCompile(`\w+:(\[[^\]]*\]|[^ {}]*)`)

// Fields lists the fields of structs that are not zero, as in "Lag:2 Stopped:true".
func Fields(values ...any) string {
	var set []string
	printed := strings.Trim(fmt.Sprintf("%+v", values), "[]")
	for _, match := range field.FindAllStringSubmatch(printed, -1) {
		switch match[1] {
		case "", "0", "0s", "false", "[]", "<nil>":
		default:
			set = append(set, match[0])
		}
	}
	return strings.Join(set, " ")
}
