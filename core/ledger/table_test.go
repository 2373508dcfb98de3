package ledger

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/record"
)

func TestATableKeepsEmptyValuesAndSaysWhenItIsPartial(t *testing.T) {
	table := Table{IsKept: true}
	table.Apply(0, &record.Record{Value: []byte("no key")})
	for i := range byte(tableMax + 1) {
		assert.False(t, table.IsPartial)
		table.Apply(0, &record.Record{Key: []byte{i}, Value: []byte{}})
	}
	assert.Len(t, table.Rows, tableMax)
	assert.True(t, table.IsPartial)
	table.Clear()
	assert.Equal(t, Table{IsKept: true}, table)
}
