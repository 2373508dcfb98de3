package levels

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/gameplay"
	"highwater/book/lesson"
)

func TestALateErasureByHandHasItsRealCause(t *testing.T) {
	const timer, waits, waited, wasOff = "timer still runs", "waits for broker 2",
		"waited for broker 2", "its cleaner did not run"
	level := builtIn(t, "level-erasure.lesson")
	for _, c := range []struct{ retain, mode, moves, cause string }{
		{"1h", "coordinated", "off delete away away away", waits},
		{"1h", "coordinated", "off delete away away away on", waited},
		{"2d", "coordinated", "off delete away away away on lead", waited},
		{"1h", "coordinated", "delete off away away away", waits},
		{"2d", "coordinated", "delete wait off away away on", waited},
		{"2d", "coordinated", "off delete away away on wait", wasOff},
		{"4d", "coordinated", "off delete away away away away away", waits},
		{"4d", "coordinated", "delete wait wait wait", timer},
		{"4d", "kafka", "off delete away away away on", timer},
		{"1h", "kafka", "delete off away away away on", wasOff},
		{"2d", "kafka", "delete off away away on lead wait", wasOff},
	} {
		run, err := level.Play("sooner",
			[]lesson.Setting{{Name: "retain", Value: c.retain}, {Name: "mode", Value: c.mode}})
		require.NoError(t, err)
		script := strings.Fields("2s " + strings.ReplaceAll(c.moves, " ", " 4s ") + " 2s")
		cause, err := gameplay.CauseOf(run, &run.Round().Promises[1], script, "en")
		assert.NoError(t, err, c)
		assert.Contains(t, cause.Text, c.cause, c)
	}
}
