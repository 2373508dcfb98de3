package app

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/sim/line"
)

func TestEveryPlayerVerbHasARow(t *testing.T) {
	want := []string{"lesson", "variant", "incident", "move", "drill"}
	for _, verb := range line.Verbs() {
		if verb.Group == line.OnSession {
			want = append(want, verb.Name)
		}
	}
	assert.ElementsMatch(t, want, slices.Collect(maps.Keys(commands)))
}
