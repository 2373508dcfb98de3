package clusteraudit

import (
	"encoding/binary"

	"highwater/core/record"
)

// chunk is the whole batches of a fetch response. next is the offset after the last one.
type chunk struct {
	data        []byte
	first, next int64
	// lastSize is the size of the response's last batch, even if only a piece of it came.
	lastSize int
	// damaged lists the batches with a wrong CRC. They are kept, so that the rest is compared.
	damaged []offsetRange
	// transactional says that some batch is.
	transactional bool
	// aborted is the broker's aborted list, which applies to the offsets below listedBelow.
	aborted     []abortedTransaction
	listedBelow int64
}

type offsetRange struct{ first, last int64 }

// newChunk checks the batches fetched from an offset, and drops the partial one at the end.
func newChunk(broker int32, resp *fetched, offset int64) (chunk, error) {
	const lengthAt, lengthEnd = 8, 12
	c, data := chunk{first: offset, next: offset}, resp.RecordBatches
	for rest := data; len(rest) > 0; rest = data[len(c.data):] {
		if len(rest) >= lengthEnd {
			c.lastSize = lengthEnd + int(int32(binary.BigEndian.Uint32(rest[lengthAt:])))
		}
		if partial := len(rest) < lengthEnd || c.lastSize > len(rest); partial && len(c.data) > 0 {
			break
		}
		batch, err := record.Parse(rest)
		if err == nil {
			err = batch.CheckCRC()
			if err != nil && batch.NextOffset() <= resp.HighWatermark {
				c.damaged, err = append(c.damaged, offsetRange{c.next, batch.LastOffset()}), nil
			}
		}
		if err != nil {
			return c, problem(unreadable, broker, "damaged batch at offset %d: %v", c.next, err)
		}
		if batch.BaseOffset < 0 || batch.NextOffset() <= c.next {
			return c, problem(unreadable, broker, "offsets go backwards at %d", c.next)
		}
		c.data, c.next = data[:len(c.data)+batch.Size()], batch.NextOffset()
		c.first = min(c.first, batch.BaseOffset)
		c.transactional = c.transactional || batch.Transactional()
	}
	return c, nil
}
