//go:build full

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

// subjectOptions are the options of a stop that give the pictures which readers see.
var subjectOptions = map[string]string{"key": "subject=key:a", "all": "subject=all", "full": ""}

// stageOps draws the world after some commands on a screen.
func stageOps(t *testing.T, screen, commands, options string) []draw.Op {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	require.NoError(t, s.OpenLesson(figure(screen, commands, "hide=(timers) "+options)))
	frame := s.Frame(stageSizes[0].X, stageSizes[0].Y)
	assert.Empty(t, draw.Check(frame), screen)
	return frame.Ops
}

// inksOf lists the colours in which a picture writes some words.
func inksOf(ops []draw.Op, words string) (inks []draw.RGBA) {
	for _, op := range ops {
		if strings.Contains(op.Text, words) {
			inks = append(inks, op.Fill)
		}
	}
	return slices.Compact(inks)
}

// The legend names a mark only once a cell has been drawn with it.
func TestScreensAgreeOnMarks(t *testing.T) {
	const written = "cluster brokers=1\ntopic t\nproducer p transactional.id=x\n" +
		"txn p init\ntxn p begin\nproduce p t key=a value=1\nwait 1s\n"
	s := open(t, Options{Chrome: Canvas, Lang: "en"})
	for symbol, commands := range map[string]string{"legend.open": "",
		"legend.aborted": "txn p abort\nwait 1s"} {
		for _, screen := range logScreens {
			for picture, options := range subjectOptions {
				ops := stageOps(t, screen, written+commands, options+" show=(legend)")
				assert.NotEmpty(t, inksOf(ops, s.say(symbol)),
					"%s on %s, %s", symbol, screen, picture)
			}
		}
	}
}

func TestScreensAgreeOnBrokers(t *testing.T) {
	colours := theme.Light()
	withFollowers := []string{"stage", "producer", "replicas", "cluster"}
	for _, c := range []struct {
		commands, state string
		tint            theme.Pair
		ofFollower      bool
	}{
		{"kill b1\nwait 2s", "offline", colours.Off(), false},
		{"suspend b1\nwait 2s", "stalled", colours.Wait, false},
		{"cut b1 ctl", "isolated", colours.Wait, false},
		{"slow b1 by=1s", "slow", colours.Wait, false},
		{"quorum down\nkill b1\nstart b1", "starting", colours.Wait, false},
		{"cut b3 b1\nproducer q acks=1\nproduce q t key=b value=2\nwait 1m", "not in ISR",
			colours.Wait, true},
		{"cut b1 ctl\nwait 15s", "still acts as leader", colours.Gone, true},
	} {
		screens := logScreens
		if c.ofFollower {
			screens = withFollowers
		}
		for _, screen := range screens {
			for picture, options := range subjectOptions {
				if c.ofFollower && (screen == "producer" || screen == "cluster") {
					options += " show=(followers)"
				}
				t.Run(c.state+"/"+screen+"/"+picture, func(t *testing.T) {
					ops := stageOps(t, screen, threeReplicas+c.commands, options)
					inks := inksOf(ops, c.state)
					for i, ink := range inks {
						if c.tint == colours.Off() && ink == colours.Ink { // outside its dark tag
							inks[i] = c.tint.Edge
						}
					}
					assert.Equal(t, []draw.RGBA{c.tint.Edge}, slices.Compact(inks))
				})
			}
		}
	}
}
