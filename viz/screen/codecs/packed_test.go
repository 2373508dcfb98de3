package codecs

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/record"
)

func TestOnlyCompressionInOneBatchSavesCopiesOfTheCommonPart(t *testing.T) {
	const common = `{"currency":"EUR","status":"placed","delivery":"by courier","customer":`
	var orders []record.Record
	for i, name := range []string{"alice", "bob", "carol"} {
		orders = append(orders, record.Record{Offset: int64(i), Value: []byte(common + name)})
	}
	copiesIn := func(codec record.Codec, groups ...[]record.Record) (copies int) {
		var batches []record.Batch
		for _, group := range groups {
			batches = append(batches, record.Build(record.NewSpec(codec), group))
		}
		for i, shares := range sharesOf(batches) {
			size := 0
			for _, part := range shares {
				size += part.common + part.own
				if part.common > len(common)/2 {
					copies++
				}
			}
			assert.EqualValues(t, batches[i].Size(), size, "the shares fill the batch")
		}
		return copies
	}
	assert.Equal(t, 3, copiesIn(record.None, orders))
	assert.Equal(t, 3, copiesIn(record.LZ4, orders[:1], orders[1:2], orders[2:]))
	assert.Equal(t, 1, copiesIn(record.LZ4, orders))
}

func TestCommonPartsMergeIntoOne(t *testing.T) {
	shares := []share{{common: 100, own: 30}, {own: 30}, {own: 30}}
	for way, want := range map[float32]int{0: 200, 0.5: 100, 1: 0} {
		_, extra := merging(shares, record.LZ4, way)
		assert.Equal(t, want, extra, "at %v", way)
	}
}
