package stepper

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAKeyGivesItsCommand(t *testing.T) {
	start := stepsOf(t, oneWrite)
	for _, row := range []struct{ rule, presses, keys, want string }{
		{rule: "These keys go on.", presses: "to 1", want: "steps next",
			keys: "ArrowRight Shift+ArrowRight ArrowDown PageDown Space"},
		{rule: "These go back.", presses: "to 1", keys: "ArrowLeft Shift+ArrowLeft ArrowUp PageUp",
			want: "steps back"},
		{rule: "Home is the start.", presses: "to 1", keys: "Home", want: "steps to=0"},
		{rule: "End is the last press.", presses: "to 1", keys: "End", want: "steps to=4"},
		{rule: "Enter opens a message.", presses: "to 1", keys: "Enter", want: "steps fields"},
		{rule: "Elsewhere it opens a fold.", presses: "to 2", keys: "Enter", want: "steps unfold"},
		{rule: "Backspace closes one.", presses: "to 2", keys: "Backspace", want: "steps fold"},
		{rule: "R opens the table.", presses: "to 2", keys: "KeyR", want: "steps records"},
		{rule: "There a digit is a row.", presses: "rows 0", keys: "Digit2",
			want: "steps record=2"},
		{rule: "Elsewhere it is nothing.", presses: "to 2", keys: "Digit2 KeyX"},
		{rule: "Escape closes a sheet.", presses: "rows 0", keys: "Escape", want: "steps records"},
		{rule: "Without one it leaves.", presses: "to 2", keys: "Escape", want: "steps off"},
		{rule: "It leads back to a text.", presses: "from text", keys: "Escape",
			want: "panel review"},
		{rule: "A table leads on to its steps.", presses: "table", keys: "ArrowRight Space",
			want: "steps next"},
		{rule: "It leaves the other keys to the page.", presses: "table", keys: "ArrowDown Escape"},
	} {
		r := reader{Stepper: start.RestingAt(0), t: t}
		require.NoError(t, r.doAll(row.presses))
		for key := range strings.FieldsSeq(row.keys) {
			assert.Equal(t, row.want, r.KeyLine(key), "%s %s", row.rule, key)
		}
	}
}
