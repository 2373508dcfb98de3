package events

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/event"
)

func TestEveryKindHasOneRow(t *testing.T) {
	for _, k := range event.Kinds() {
		assert.Equal(t, k, byKind[k].kind, "add a row for %s to table.go", k)
	}
	assert.Len(t, table, len(event.Kinds()))
}

// VariantKeys lists the keys of all variants, for the tests outside the package.
func VariantKeys() (keys []string) {
	for _, r := range table {
		for _, v := range r.variants {
			keys = append(keys, v.key)
		}
	}
	return keys
}
