package world

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func receiptsOf(epoch int32, from, to int64) (got []*Receipt) {
	for offset := from; offset < to; offset++ {
		got = append(got, &Receipt{Record: DamagedRecord{Offset: offset, Epoch: epoch}})
	}
	return got
}

func TestAWorldKeepsEachConsumersLatestReceiptsApartFromItsClones(t *testing.T) {
	const billing, audit = 1, 2
	w := new(World)
	w.Receive(billing, receiptsOf(0, 0, 20))
	earlier := w.Clone()
	w.Receive(audit, receiptsOf(0, 0, 1))
	w.Receive(billing, receiptsOf(0, 20, 30))

	kept := w.Receipts(billing)
	assert.Len(t, kept, ReceiptsKept)
	assert.Equal(t, int64(29), kept[ReceiptsKept-1].Record.Offset)
	assert.Equal(t, int64(30), kept[ReceiptsKept-1].Number)
	assert.Len(t, w.Receipts(audit), 1)
	assert.Len(t, earlier.Receipts(billing), 20)
	assert.Empty(t, earlier.Receipts(audit))
}

func TestAnotherRecordAtTheSameOffsetIsNoRepeat(t *testing.T) {
	w := new(World)
	var repeats []bool
	for i, epoch := range []int32{0, 0, 1} {
		w.Receive(1, receiptsOf(epoch, 0, 1))
		repeats = append(repeats, w.Receipts(1)[i].IsRepeat)
	}
	assert.Equal(t, []bool{false, true, false}, repeats)
}
