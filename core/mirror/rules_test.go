package mirror

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhereTheArticleAndThePrototypeDiffer(t *testing.T) {
	without := func(r Rule) Rules { return 1 << r }
	stopped := Position{Epoch: 5, Offset: 10}
	for _, c := range []struct {
		name    string
		without Rules
		state   State
		own     int32
		want    Do
		to      int // the state that is written, or the epoch that is asked for
	}{
		{"an aligned log is fenced first", 0, LogAlignment, 15, Note, int(EpochFencing)},
		{"the prototype copies at once", without(bumpFirst), LogAlignment, 15, Note,
			int(Mirroring)},
		{"the epoch leads by ten", 0, EpochFencing, 5, RaiseEpoch, 15},
		{"the prototype's by eleven", without(bumpByTen), EpochFencing, 5, RaiseEpoch, 16},
		{"a stop bumps it", 0, Stopping, 15, RaiseEpoch, 16},
		{"the prototype's does not", without(bumpOnStop), Stopping, 6, Reset, 0},
		{"unless it is the last mirrored one", without(bumpOnStop), Stopping, 5, RaiseEpoch, 6},
	} {
		p, v := copying(t)
		v.Config.Without = c.without
		p.Own, p.Last = c.own, stopped
		var a Action
		switch c.state {
		case LogAlignment:
			p.Step = 3
			a = p.align(v)
		case EpochFencing:
			a = p.fence(v)
		default:
			a = p.stop(v)
		}
		assert.Equal(t, []any{c.want, c.to}, []any{a.Do, int(a.Write.To) + int(a.Epoch)}, c.name)
	}
}

func TestAnAlignedLogForgetsWhereItsLastCopyEnded(t *testing.T) {
	c, last := DefaultConfig(), Position{Epoch: 5, Offset: 10}
	for change, want := range map[[2]State]Position{
		{LogAlignment, EpochFencing}: Nowhere, {LogAlignment, Mirroring}: Nowhere,
		{LogAlignment, Stopping}: last, {Paused, Mirroring}: last,
	} {
		next, _, _ := Judge(Entry{State: change[0], Last: last}, &Write{To: change[1]}, &c)
		assert.Equal(t, want, next.Last, change)
	}
}
