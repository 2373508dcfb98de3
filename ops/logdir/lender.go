package logdir

import (
	"sync"
	"weak"

	"highwater/ops/inspect"
)

// lender has one set of buffers for large batches, so that memory does not grow with the number of
// partitions that are read at once. The collector frees the set while it is idle.
type lender struct {
	inUse   sync.Mutex
	buffers weak.Pointer[inspect.LargeBuffers]
}

var processLender lender

// Lend implements inspect.Lender.
func (l *lender) Lend(wait bool) (buffers *inspect.LargeBuffers, giveBack func()) {
	if wait {
		l.inUse.Lock()
	} else if !l.inUse.TryLock() {
		return new(inspect.LargeBuffers), func() {}
	}
	buffers = l.buffers.Value()
	if buffers == nil {
		buffers = new(inspect.LargeBuffers)
		l.buffers = weak.Make(buffers)
	}
	return buffers, l.inUse.Unlock
}
