package verbs

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/sim/line"
)

func TestEveryWorldVerbHasARow(t *testing.T) {
	var names []string
	for _, v := range line.Verbs() {
		if v.Group == line.OnWorld {
			names = append(names, v.Name)
			assert.NotNil(t, table[v.Name].sentence, "add a row for %s to table.go", v.Name)
		}
	}
	assert.ElementsMatch(t, names, slices.Collect(maps.Keys(table)))
}
