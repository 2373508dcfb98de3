//go:build full

package app

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
	"highwater/viz/theme"
)

func TestScreensAgreeOnBrokers(t *testing.T) {
	colours := theme.Light()
	withFollowers := []string{"stage", "producer", "replicas", "cluster"}
	for _, c := range []struct {
		commands, state string
		tint            theme.Pair
		ofFollower      bool
	}{
		{"kill b1\nwait 2s", "offline", colours.Off(), false},
		{"suspend b1\nwait 2s", "frozen", colours.Wait, false},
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
