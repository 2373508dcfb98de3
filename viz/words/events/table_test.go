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

// Stem says which sentences a kind or variant has, for the tests outside the package.
type Stem struct {
	Key         string
	Short, Long bool
}

// Stems lists the stems of all kinds and variants.
func Stems() (stems []Stem) {
	for _, r := range table {
		stems = append(stems, Stem{Key: "event." + r.kind.String(), Short: true, Long: true})
		for _, v := range r.variants {
			stems = append(stems, Stem{Key: "event." + v.key, Short: v.short, Long: v.tone != ""})
		}
	}
	return stems
}
