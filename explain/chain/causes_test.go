package chain_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/chain"
)

func TestOnlyALinkThatIsStillCutIsBlamedForALag(t *testing.T) {
	blamed := func(faults ...string) (reasons []why.Why) {
		tl := played(t, append(three(""), faults...)...)
		var steps []event.Step
		for n := 1; n <= tl.Len(); n++ {
			steps = append(steps, tl.Step(n))
		}
		w := tl.World(tl.Len())
		lags := event.Event{Why: why.FollowerLags, Node: 1, Peer: 3}
		steps = append(steps, event.Step{N: tl.Len() + 1, At: w.Now, Events: []event.Event{lags}})
		for _, ref := range chain.Causes(steps, w, chain.Ref{Step: len(steps)}) {
			reasons = append(reasons, steps[ref.Step-1].Events[ref.Event].Why)
		}
		return reasons
	}
	assert.Equal(t, []why.Why{why.LinkCutByCommand}, blamed("cut b1 b3"))
	assert.Empty(t, blamed("cut b1 b3", "heal b1 b3"))
	assert.Empty(t, blamed("cut b1 b2"))
}
