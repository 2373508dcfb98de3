package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

var logScreens = []string{"stage", "producer", "replicas", "mirror", "cluster"}

const threeReplicas = "cluster brokers=3\ntopic t replicas=3\nproducer p\n" +
	"produce p t key=a value=1\nwait 1s\n"

// stageOps draws the world after some commands on a screen.
func stageOps(t *testing.T, screen, commands string) []draw.Op {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	require.NoError(t, s.OpenLesson(figure(screen, commands, "hide=(timers)")))
	frame := s.Frame(stageSizes[0].X, stageSizes[0].Y)
	assert.Empty(t, draw.Check(frame), screen)
	return frame.Ops
}

func TestScreensAgreeOnBrokers(t *testing.T) {
	colours := theme.Light()
	withFollowers := []string{"producer", "replicas", "cluster"}
	for _, c := range []struct {
		commands, state string
		tint            theme.Pair
		screens         []string
	}{
		{"kill b1\nwait 2s", "offline", colours.Gone, logScreens},
		{"suspend b1\nwait 2s", "frozen", colours.Wait, logScreens},
		{"cut b1 ctl", "isolated", colours.Wait, logScreens},
		{"slow b1 by=1s", "slow", colours.Wait, logScreens},
		{"quorum down\nkill b1\nstart b1", "starting", colours.Wait, logScreens},
		{"cut b3 b1\nproducer q acks=1\nproduce q t key=b value=2\nwait 1m", "not in ISR",
			colours.Wait, withFollowers},
		{"cut b1 ctl\nwait 15s", "still acts as leader", colours.Gone, withFollowers},
	} {
		for _, screen := range c.screens {
			t.Run(c.state+"/"+screen, func(t *testing.T) {
				var inks []draw.RGBA
				for _, op := range stageOps(t, screen, threeReplicas+c.commands) {
					if strings.Contains(op.Text, c.state) {
						inks = append(inks, op.Fill)
					}
				}
				assert.Equal(t, []draw.RGBA{c.tint.Edge}, slices.Compact(inks))
			})
		}
	}
}

// The legend names a mark only once a cell has been drawn with it.
func TestScreensAgreeOnMarks(t *testing.T) {
	const written = "cluster brokers=1\ntopic t\nproducer p transactional.id=x\n" +
		"txn p init\ntxn p begin\nproduce p t key=a value=1\nwait 1s\n"
	s := open(t, Options{Chrome: Canvas, Lang: "en"})
	for symbol, commands := range map[string]string{"legend.open": "",
		"legend.aborted": "txn p abort\nwait 1s"} {
		for _, screen := range logScreens {
			explained := slices.ContainsFunc(stageOps(t, screen, written+commands),
				func(op draw.Op) bool { return op.Text == s.say(symbol) })
			assert.True(t, explained, "%s on %s", symbol, screen)
		}
	}
}
