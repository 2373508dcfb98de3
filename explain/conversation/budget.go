package conversation

import (
	"highwater/core/api"
	"highwater/explain/fate"
	"highwater/sim/world"
)

// The estimated memory that the turns of one conversation may take, and that of a turn without its
// worlds.
const (
	bytesMax  = 320 << 20
	turnBytes = 2 << 10
)

// budget counts the memory of the kept turns. Each holds worlds, and a move ends all repeats, so a
// history of many moves has no other bound. Once the budget is spent, no more turns are made; the
// table of fates and the result still cover all steps.
type budget struct {
	bytes   int64
	charged *world.World // the latest
	// toldUntil is the time of the latest kept turn. toldFrom is 0 unless the turns begin late, to
	// reach the followed record.
	toldFrom, toldUntil api.Time
}

func (b *budget) isSpent() bool { return b.bytes > bytesMax }

func (b *budget) charge(turns []*Turn) {
	for _, t := range turns {
		b.bytes, b.toldUntil = b.bytes+turnBytes, t.At
		for _, w := range []*world.World{t.Before, t.After} {
			if b.charged != nil && w != b.charged {
				b.bytes += w.CopyCost(b.charged)
			}
			b.charged = w
		}
	}
}

// lateRecord is the followed record, if the budget is spent and turns before its call took a share.
func (r *reader) lateRecord(c *Conversation) *fate.Row {
	if r.isAbandoned || !r.isSpent() || r.Record == nil {
		return nil
	}
	if row := c.Fates.Row(r.Record.ID); row != nil && row.At > c.Start.Now {
		return row
	}
	return nil
}

// noteLimits gives a result the times between which the steps are told, if the budget has set them.
func (b *budget) noteLimits(result *Turn) {
	if b.toldFrom != 0 {
		result.note(ToldFrom, int64(b.toldFrom))
	}
	if b.isSpent() {
		result.note(ToldUntil, int64(b.toldUntil))
	}
}
