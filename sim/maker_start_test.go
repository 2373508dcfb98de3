package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// makerReplicas has those of the copy, the offset syncs, the checkpoints and the stored offsets. A
// missing topic has 0.
func makerReplicas(w *world.World) string {
	count := func(cluster int, name string) int {
		image := w.Clusters[cluster].Image()
		if i := image.TopicIndex(name); i >= 0 {
			return len(image.Topics[i].Parts[0].Replicas)
		}
		return 0
	}
	return fmt.Sprint(count(1, "A.orders"), count(0, "mm2-offset-syncs.B.internal"),
		count(1, "A.checkpoints.internal"), count(1, "mm2-offsets.A.internal"), " ", copyAndTask(w))
}

func TestMirrorMakerAsksForKafkasReplicas(t *testing.T) {
	history := func(source, target, settings string) string {
		return "cluster brokers=" + source + "; cluster brokers=" + target + "; topic orders; " +
			"producer shop; produce shop orders records=(a=1); " + maker + settings + "; wait 5s; "
	}
	const copied, exited = " a@0; RUNNING", "0 0 0 0 ; EXITED"
	scenario.Check(t, "", makerReplicas, []scenario.Row{
		{"nothing is set", history("4", "4", ""), "2 3 3 3" + copied},
		{"a small cluster takes what it can hold", history("2", "1", ""), "1 2 1 1" + copied},
		{"each setting has its topic", history("4", "4", "replication.factor=3 "+
			"offset-syncs.topic.replication.factor=1 checkpoints.topic.replication.factor=4 "+
			"offset.storage.replication.factor=2"), "3 1 4 2" + copied},
		{"a connector's prefix wins, and a worker's does not", history("3", "3",
			"A->B.replication.factor=3 replication.factor=1 "+
				"offset.storage.replication.factor=2 B.offset.storage.replication.factor=1"),
			"3 3 3 2" + copied},
		{"-1 is the default of the topic's cluster", history("3", "3 default.replication.factor=3",
			"replication.factor=-1 offset-syncs.topic.replication.factor=-1"), "3 1 3 3" + copied},
		{"a worker's topic is never lowered",
			history("3", "2", "config.storage.replication.factor=3") + "wait 1min", exited},
		{"but a broker that comes within a minute helps",
			history("3", "2", "config.storage.replication.factor=3") + "add-broker on=2; wait 1min",
			"2 3 3 3" + copied},
		{"the worker in the source ends the process after that minute",
			history("2", "3", "offset.storage.replication.factor=3") + "wait 1min",
			"2 2 3 3 a@0; EXITED"},
		{"topics that are there need no brokers", history("1", "1", "") + "close mm; " +
			"mirrormaker late from=1 on=2 offset.storage.replication.factor=3; wait 2min; " +
			"produce shop orders records=(b=2); wait 5s", "1 1 1 1 a@0 b@1; EXITED"},
		{"without heartbeats there is none", history("2", "3",
			"offset.storage.replication.factor=3 emit.heartbeats.enabled=false") + "wait 1min",
			"2 2 3 3" + copied},
		{"a refused copy is created by its first write",
			history("1", "2", "replication.factor=3"), "1 1 2 2" + copied},
		{"also if the cluster has its quorum only later", history("1", "2",
			"replication.factor=3 topics=(none)") + "close mm; quorum down on=2; " +
			"mirrormaker late from=1 on=2 replication.factor=3; wait 5s; quorum up on=2; wait 1min",
			"1 1 2 2 a@0; EXITED"},
		{"or else waits", history("1", "2"+noAutoCreation, "replication.factor=3") + "wait 1h",
			"0 1 2 2 ; RUNNING"},
		{"until a refresh finds enough brokers",
			history("1", "2"+noAutoCreation, "replication.factor=3") +
				"add-broker on=2; wait 11min", "3 1 2 2" + copied},
	})
}

func TestMirrorMakerRejectsAnImpossibleFactor(t *testing.T) {
	run := sim.NewRun()
	scenario.Play(t, run, "cluster; cluster")
	for _, value := range []string{"0", "-2", "40000", "two"} {
		_, err := begin(run, maker+"replication.factor="+value)
		assert.ErrorContains(t, err, "Invalid value "+value)
	}
}

func TestMirrorMakerWaitsAMinuteForItsClusters(t *testing.T) {
	const copied, exited = "a@0; RUNNING", "; EXITED"
	outage := func(on, start, length string) string {
		return "outage begin on=" + on + "; " + start + "; wait " + length + "; outage end on=" +
			on + "; wait 5min"
	}
	const restart = maker + "; wait 5s; close mm; produce shop orders records=(b=2); "
	scenario.Check(t, twoTopics, copyAndTask, []scenario.Row{
		{"the target is back in time", outage("2", maker, "59s"), copied},
		{"the target is late", outage("2", maker, "61s"), exited},
		{"the source is back in time", outage("1", maker, "59s"), copied},
		{"the source is late", outage("1", maker, "61s"), exited},
		{"without heartbeats it needs no source",
			outage("1", maker+"emit.heartbeats.enabled=false", "61s"), copied},
		{"a restart waits too", restart + outage("2", "restart mm", "30s"), "a@0 b@1; RUNNING"},
		{"and gives up too", restart + outage("1", "restart mm", "61s"), "a@0; EXITED"},
		{"a restart during the wait begins it again",
			outage("2", maker+"; wait 50s; restart mm", "50s"), copied},
		{"it can be closed meanwhile", outage("2", maker+"; close mm", "5s"), exited},
		{"a cut link is healed in time",
			"network cut 1 2; " + maker + "; wait 30s; network heal 1 2; wait 5s", copied},
		{"or it is healed too late",
			"network cut 1 2; " + maker + "; wait 61s; network heal 1 2; wait 5s", exited},
		{"a cut between two brokers is not its own", "cut b1 2b1; " + maker + "; wait 5s", copied},
		{"a running one waits for ever", runs + outage("1", "wait 1s", "10min"), copied},
	})
}

func TestMirrorMakerTellsWhyItExits(t *testing.T) {
	for start, want := range map[string][]why.Why{
		"outage begin on=1; " + maker: {why.MakerNoSource},
		"outage begin on=2; " + maker: {why.MakerNoTarget},
		maker + "status.storage.replication.factor=2 emit.heartbeats.enabled=false": {
			why.ConfigMakerNeedsBrokers, why.MakerNoStorage},
	} {
		commands := strings.Split("cluster; cluster; "+start+"; wait 61s", "; ")
		var got []why.Why
		for _, e := range mustRun(t, sim.NewRun(), commands...) {
			if e.Kind == event.ConfigWarning || e.Kind == event.ClientGone {
				got = append(got, e.Why)
			}
		}
		assert.Equal(t, want, got, start)
	}
}

func TestACopyPastTheLimitOfTopicsIsTold(t *testing.T) {
	commands := []string{"cluster", "cluster"}
	for i := range 8 {
		commands = append(commands, fmt.Sprint("topic t", i))
	}
	events := mustRun(t, sim.NewRun(), append(commands, maker, "wait 5s")...)
	assert.True(t, slices.ContainsFunc(events,
		func(e event.Event) bool { return e.Why == why.TopicLimit }))
}
