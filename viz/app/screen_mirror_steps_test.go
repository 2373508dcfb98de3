package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

func TestTheLagIsAsLongAsWhatTheCopyLacks(t *testing.T) {
	const frames, ordersInAColumn, columns = 200, 1000, 12
	s := open(t, Options{Start: "first-mirror", Chrome: Canvas, Lang: "en", Motion: "full"})
	from, to := s.run().StopBeat(0), s.run().StopBeat(1)
	for i := 1; i < frames; i++ {
		s.rest(from + (to-from)*float32(i)/frames)
		frame, missing, count := s.Frame(760, 460), 0, ""
		pitch := groupsWithRole(frame, draw.RoleLog)[0].Box.W / columns
		for _, g := range frame.Groups {
			if strings.HasPrefix(g.ID, "absent ") {
				missing += int(g.Box.W/pitch + 0.5)
			}
		}
		for _, op := range frame.Ops {
			if op.Kind == draw.KindText && strings.HasSuffix(op.Text, " only in A") {
				count = op.Text
			}
		}
		if missing > 0 || count != "" {
			assert.Equal(t, fmt.Sprint(missing*ordersInAColumn, " only in A"), count, "frame %d", i)
		}
	}
}

func TestAnOutageTellsOneCostAtATime(t *testing.T) {
	s := mirrorLessonAt(t, "failover", "lagging")
	costs := []string{"2 orders stranded", "billed twice", "of downtime"}
	for told, stop := range []string{"lagging", "stranded", "billed", "reopened"} {
		do(t, s, "seek stop="+stop)
		for i, cost := range costs {
			assert.Equal(t, i < told, strings.Contains(sitesText(s), cost), "%s: %s", stop, cost)
		}
	}
}

func TestEachStopOfAMirrorsStopAddsOneStep(t *testing.T) {
	s := mirrorLessonAt(t, "failover", "lagging")
	do(t, s, "variant article")
	results := []string{"STOPPING", "LME 0, offset 2", "10 → 11", "ABORT", "MIRROR_PID_RESET"}
	for done := range len(results) + 1 {
		stop := fmt.Sprint("step-", done)
		do(t, s, "seek stop="+stop)
		text := sitesText(s)
		for i, result := range results {
			assert.Equal(t, i < done, strings.Contains(text, result), "%s: %s", stop, result)
		}
		isOver := done == len(results)
		assert.Equal(t, isOver, strings.Contains(text, "B takes writes"), stop)
		assert.Equal(t, done > 0 && !isOver, strings.Contains(text, "not copying"), stop)
	}
}

func TestAPartitionWalksThroughEveryState(t *testing.T) {
	s := atTheEnd(t, "mirror", twoSites+`topic payments assignment=(b2:b3) min.insync.replicas=1
alter payments unclean.leader.election.enable=true
producer shop
produce shop payments records=(alice=paid)

say at=start subject=(all) show=(life-cycle)
en: No mirror copies the topic yet.

mirror standby start from=1 on=2 topics=(payments)
wait 5s
mirror standby pause topics=(payments)
wait 1s
stop b3
produce shop payments records=(bob=paid)
alter payments on=2 mirror.unclean.leader.election.enable=true
mirror standby resume topics=(payments)
wait 9s
stop b2
wait 100ms
start b3
wait 2s
produce shop payments records=(carol=paid)
wait 2s
mirror standby stop topics=(payments)
wait 1s`, "")
	var states []string
	for step := range s.Status().Steps + 1 {
		do(t, s, fmt.Sprint("seek ", step))
		if state, ok := strings.CutPrefix(thingsByPath(s)["life-cycle"].Say, "mirror state: "); ok {
			states = append(states, state)
		}
	}
	assert.Equal(t, []string{"UNKNOWN", "LOG_ALIGNMENT", "EPOCH_FENCING", "MIRRORING", "PAUSING",
		"PAUSED", "MIRRORING", "FAILED", "MIRRORING", "ULE_RECOVERY", "MIRRORING", "STOPPING",
		"STOPPED"}, slices.Compact(states))
}

func TestTheBandsOfDifferentEpochsDifferInColour(t *testing.T) {
	var fills []draw.RGBA
	frame := mirrorLessonAt(t, "epoch-ratchet", "elections").Frame(760, 460)
	for _, op := range frame.Ops {
		isBand := op.Kind == draw.KindRect && strings.HasPrefix(frame.Groups[op.Group].ID, "epoch")
		if isBand && op.Fill.A > 0 && !slices.Contains(fills, op.Fill) {
			fills = append(fills, op.Fill)
		}
	}
	assert.Len(t, fills, 3)
}

func TestAClientThatIsMovedToASitePlaysItsArrival(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Lang: "en", Motion: "full"})
	require.NoError(t, s.OpenLink("#ui=bare&v=15&lesson=failover&scene=blackout"))
	do(t, s, "seek stop=chosen")
	require.NoError(t, s.Do("move consumer"))
	assert.NotContains(t, sitesText(s), "twice")
}

func TestALostOrderIsDrawnInTheSiteThatDeletedIt(t *testing.T) {
	s := mirrorLessonAt(t, "failback", "free")
	do(t, s, "move start")
	assert.NotContains(t, sitesText(s), "deleted", "the earlier failback's losses are over")

	s = mirrorLessonAt(t, "failback", "free")
	do(t, s, "move reverse")
	a, b, _ := strings.Cut(sitesText(s), "Cluster B")
	assert.Regexp(t, "#8.*1 deleted", a)
	assert.NotRegexp(t, "deleted|lost", b)

	// B loses another order, at an offset that A has truncated too.
	do(t, s, "mirror b-to-a stop topics=(orders)", "wait 5s", "restart shop on=2",
		"produce shop orders records=(erin=#9)", "mirror a-to-b start topics=(orders)", "wait 5s")
	a, b, _ = strings.Cut(sitesText(s), "Cluster B")
	assert.NotContains(t, a, "#9")
	assert.Contains(t, b, "1 deleted:|#9")
}

func TestAStepRingsTheComponentThatANewStateIsAbout(t *testing.T) {
	for words, class := range map[string]string{"writes `PAUSING`": "ClusterMirrorCoordinator",
		"switch the thread off": "MirrorFetcherThread"} {
		f := stepAbout(t, "first-mirror/in-the-broker", words).Frame(1440, 900)
		card := slices.IndexFunc(f.Groups,
			func(g draw.Group) bool { return strings.HasSuffix(g.Say, class) })
		require.Positive(t, card, class)
		assert.Equal(t, []draw.Box{f.Groups[card].Box}, stepParts(f, "lit"), class)
	}
}

func TestTheStepsMarkAMirrorsCutOnlyOnceItsSourceHasResponded(t *testing.T) {
	for words, flags := range map[string]int{"how far B had": 0, "B responds": 1} {
		f := stepAbout(t, "failback/homecoming", words).Frame(1440, 900)
		assert.Len(t, labelsLike(f, "will.be.cut.here"), flags, words)
	}
}
