//go:build full

package app

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/mirror"
	"highwater/viz/app/player"
	"highwater/viz/cluster"
	"highwater/viz/draw"
)

func TestFailbackByMenusFromEveryPreset(t *testing.T) {
	for _, v := range operate(t, "pause").playhead.Run.Lesson.Variants {
		t.Run(v.ID, func(t *testing.T) {
			s := operate(t, "variant "+v.ID)
			producer := "shop"
			if s.drill() != nil {
				perform(t, s, "drill tool=KIP-1279; drill off")
				producer = "shop"
			}
			if len(s.playhead.World().Clusters) == 1 {
				perform(t, s, "add mirror; wait 20s")
			}
			choose(t, s, "cluster:2", "mirror-stop")
			choose(t, s, producer, "move-2")
			perform(t, s, "wait 20s")
			choose(t, s, "cluster:2", "a-to-b", "mirror-back")
			perform(t, s, "wait 30s")
			topic := cluster.FirstTopic(s.playhead.World())
			back := cluster.MirrorIn(s.playhead.World(), 0, topic, 0)
			require.Equal(t, mirror.Mirroring, back.Copy.State)

			choose(t, s, "cluster:1", "mirror-stop")
			perform(t, s, "wait 20s")
			choose(t, s, producer, "move-1")
			before := cluster.Log(s.playhead.World(), 1, topic, 0).HW
			perform(t, s, "wait 20s")
			assert.Greater(t, cluster.Log(s.playhead.World(), 1, topic, 0).HW, before)
		})
	}
}

func TestClusterScreenFitsEveryStage(t *testing.T) {
	crowded := strings.Repeat("add broker; add topic; add partition; add consumer; "+
		"add producer; ", 4)
	for _, moves := range []string{"kill b1; cut shop b2; cut b2 b3; crash billing-1; 20s",
		crowded + "add topic; 9s", crowded + "add mirror; 9s", "variant mirroring; 3s",
		"variant zones; zone a down; split brokers=(b4); 15s; quorum down; start b1; 3s",
		"variant zones; add mirror; split brokers=(2b1); quorum down on=2; 3s",
		"add broker; remove-broker b1; split brokers=(b2); slow b3 by=50s; 15s",
		"delete-topic orders; 5s",
		"variant restart-eager; 3s", "variant restart-eager; compare restart-consumer; 25s",
		"variant challenge-hot-key; add consumer; add consumer; 30s", "variant offset-expiry; 9s",
		"variant storage; 40s", "view replicas", "view segments", "view bytes",
		"variant challenge-lso; " + solutions["lso"] + "; fix; 13s",
	} {
		s := operate(t, moves+"; pause")
		for _, look := range []string{"lang en; theme light", "lang ru; theme dark"} {
			perform(t, s, look)
			for _, size := range []draw.Pt{{X: 1440, Y: 620}, {X: 760, Y: 280}, {X: 390, Y: 470},
				{X: 320, Y: 200}} {
				frame := s.Frame(size.X, size.Y)
				assert.Empty(t, append(draw.Check(frame), draw.Targets(frame)...),
					"%.40s; %s at %v", moves, look, size)
			}
		}
	}
}

// Commands may be refused, but no order of them may panic or make a link that opens elsewhere.
func TestSandboxSurvivesAnyOrderOfControls(t *testing.T) {
	moves := strings.Split("kill b1,start b1,stop b2,start b2,disconnect shop b1,cut b1 b3,"+
		"wait 10s,jump 1h,add topic,add producer,add mirror,delete-topic orders,undo,undo,redo,"+
		"future,fix,again acks=1,again min.insync.replicas=3,guess on,guess reveal,slide less,"+
		"again,view replicas,view segments,view bytes,view cluster,toggle,play,step,"+
		"back 7,end,end,seek 3,next,prev,compare,variant challenge-duplicate,set scene=lso", ",")
	for seed := range uint64(5) {
		random, s := rand.New(rand.NewPCG(seed, 0)), operate(t, "variant producer")
		var done []string
		for range 40 {
			done = append(done, moves[random.IntN(len(moves))])
			if s.Do(done[len(done)-1]) != nil {
				require.NotEmpty(t, s.Status().Console.Error)
			}
			perform(t, s, itoa(random.IntN(4000))+"ms")
			s.Frame(760, 300)
			require.NotEmpty(t, s.Status().Caption, done)
		}
		s.comparison.Close(&s.playhead, player.Replayed)
		want := s.playhead.World().Hash()
		require.NoError(t, s.OpenLink(s.Link()), done)
		require.Equal(t, want, s.playhead.World().Hash(), done)
	}
}
