package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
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
