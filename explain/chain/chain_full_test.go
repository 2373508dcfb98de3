//go:build full

package chain_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/why"
	"highwater/explain/chain"
	"highwater/sim/trace"
)

// TestEveryRefusalRetryAndLossRests: in all lessons and stories a chain goes strictly back, and
// whatever a reader will ask about comes to rest at a command that somebody gave or at a setting.
func TestEveryRefusalRetryAndLossRests(t *testing.T) {
	rests := 0
	each(t, func(name string, tl *trace.Timeline) {
		for n := 1; n <= min(tl.Len(), 300); n++ {
			for i, e := range tl.Step(n).Events {
				if e.Why == why.None {
					continue
				}
				list := chain.Of(tl, n, i)
				grounded := false
				for k, l := range list {
					grounded = grounded || l.Line != "" || l.Setting.Key != ""
					require.Equal(t, tl.Step(l.Step).Events[l.Ref.Event], l.Event)
					require.True(t, k == 0 || earlier(l.Ref, list[k-1].Ref), "%s %d", name, n)
				}
				for _, k := range mustRest {
					if k == e.Kind {
						rests++
						require.True(t, grounded, "%s step %d: %s", name, n, told(list))
					}
				}
			}
		}
	})
	require.Greater(t, rests, 200)
}
