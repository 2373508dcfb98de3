//go:build full

package figure

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/publish/article"
	"highwater/publish/plans"
)

// An article's prose often tells the outcome first, and its layout keeps no figure in view.
func TestASceneOfAPlanReachesItsOutcomeWithoutAPressAndThenOffersItsMove(t *testing.T) {
	const tick, ticksMost = 100 * time.Millisecond, 600
	for _, name := range plans.Names {
		plan, err := article.ReadPlan(name)
		require.NoError(t, err)
		options := optionsFor(t, plan)
		for i, f := range plan.Figures {
			if f.Scene() == "" || f.IsStepped() {
				continue
			}
			t.Run(fmt.Sprint(name, "/", i, "/", f.Scene()), func(t *testing.T) {
				live, err := plan.Open(i, options)
				require.NoError(t, err)
				live.Theme = "light"
				p := &Player{Live: live, session: live.Session, look: Look{Width: 720}}
				require.NoError(t, p.Restart())
				p.Arrive()
				for n := 0; n < ticksMost && !p.session.Idle(); n++ {
					p.pass(tick)
				}
				p.update()
				require.True(t, p.hasEnded(), "it rests at %s", p.Report.Stop)
				if p.firstDecision() < 0 {
					return
				}
				assert.True(t, p.UrgesTakeBack())
				p.TakeBack()
				assert.True(t, p.waits())
			})
		}
	}
}
