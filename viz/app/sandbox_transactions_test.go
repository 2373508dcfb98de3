package app

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestATransactionIsMadeOnItsProducersCard(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, "cluster brokers=1\ntopic orders"+reads+
		" isolation.level=read_committed\nproducer shop transactional.id=shop")
	for _, label := range strings.Fields("Init Begin Send Abort Begin Send Commit") {
		pressOn(t, s, "shop: "+label)
		s.playhead.Playing = true
		letRun(s, 3)
		if label == "Begin" {
			assert.Contains(t, drawnWords(s.Frame(1000, 560)), "transaction open")
		}
	}
	assert.Equal(t, []string{"bob #2"}, heldBy(s, "billing"))
	assert.Subset(t, drawnWords(s.Frame(1000, 560)),
		[]string{"offset", "0", "2", "LSO 4: last stable offset"})
}

func TestTheOffsetsBesideAStalledLSOCanBeRead(t *testing.T) {
	s := atSandbox(t)
	do(t, s, "link #lesson=sandbox&variant=challenge-lso")
	perform(t, s, "do txn bank begin async; 1s; do send bank orders records=(x=1); 25s")
	for _, then := range []string{"1s", "do kill b1; 14s"} {
		s.playhead.Playing = true
		perform(t, s, then+"; pause")
		frame := s.Frame(1000, 560)
		assert.Contains(t, drawnWords(frame), "offset")
		assert.Empty(t, draw.Check(frame), then)
	}
}

// Beside the verdict of a low window, the stage is this small.
func TestANarrowPictureKeepsTheAbortedRecordInItsLog(t *testing.T) {
	s := atSandbox(t)
	edit(t, s, exampleWithGoal(t, "transaction"))
	letRun(s, 20)
	isAborted := func(r drawnRecord) bool { return r.node == "b1" && r.text == "bob paid" }
	records := recordsIn(s.Frame(514, 402), "")
	assert.True(t, slices.ContainsFunc(records, isAborted), "%+v", records)
}

func TestAPhoneCutsNoLabelOfATransactionsButtons(t *testing.T) {
	for _, lang := range []string{"en", "ru"} {
		s := open(t, Options{Sandbox: true, Chrome: Canvas, Lang: lang})
		do(t, s, "link #lesson=sandbox&variant=challenge-lso")
		perform(t, s, "txn bank begin")
		for _, width := range []float32{365, 380} {
			drawn := drawnWords(s.Frame(width, 360))
			for _, call := range []string{"send", "commit", "abort"} {
				assert.Contains(t, drawn, s.say("sandbox.txn-"+call))
			}
		}
	}
}
