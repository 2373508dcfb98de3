package compare

import (
	"io"

	"highwater/core/log"
	"highwater/ops/inspect"
)

// epochFileMax is the most that is read of a leader-epoch-checkpoint.
const epochFileMax = 4 << 20

// firstEpochOffset returns where a replica's leader epochs begin, or -1 if that is unknown.
func firstEpochOffset(files []inspect.File) int64 {
	for _, f := range files {
		if f.Name != log.EpochCheckpointFile || f.Data == nil {
			continue
		}
		text, err := io.ReadAll(io.NewSectionReader(f.Data, 0, min(f.Size, epochFileMax)))
		if cache, bad := log.ParseEpochs(text); err == nil && bad == nil && len(cache.Entries) > 0 {
			return cache.Entries[0].StartOffset
		}
	}
	return none
}

// findLostStart extends the comparison over first segments that one replica has lost. Retention
// and DeleteRecords trim the leader epochs along with the log, and a lost file does not. Tiered
// storage keeps the epochs too, so the other replica must show no sign of it.
func (c *comparison) findLostStart(checkpoints [2]int64) {
	for i, s := range c.sides {
		other, epochs := c.sides[1-i], firstEpochOffset(c.files[i])
		start := max(epochs, checkpoints[i], other.Start)
		if !c.opt.Tiered && epochs != none && start < s.Start &&
			firstEpochOffset(c.files[1-i]) >= other.Start {
			s.Start, s.LostBelow = start, s.Start
			return
		}
	}
}
