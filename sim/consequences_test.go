package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/event"
	"highwater/core/record"
	"highwater/sim"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func damageByCause(w *world.World) string {
	var list []string
	for _, d := range w.Damage() {
		list = append(list, fmt.Sprint(d.Count, " ", d.Kind, ": ", d.Cause.Reason))
	}
	return strings.Join(list, "; ")
}

func TestAStoppedMirrorIsRememberedByItsLastDirection(t *testing.T) {
	directions := func(w *world.World) (text string) {
		for _, m := range w.Mirroring() {
			text += fmt.Sprint(m.Name, " ", m.Source, ">", m.Target)
		}
		return text
	}
	const back = "mirror ba start from=2 on=1; wait 3s; mirror ba stop; wait 3s; "
	scenario.Check(t, scenario.Mirrored+"mirror ab stop; wait 3s", directions, []scenario.Row{
		{"the first one", "", "ab 0>1"},
		{"the way back", back, "ba 1>0"},
		{"the first one again", back + "mirror ab start; wait 3s; mirror ab stop; wait 3s",
			"ab 0>1"},
	})
}

func TestEachCopyOfMirrorMakerIsTracedToItsRecord(t *testing.T) {
	describe := func(w *world.World) string {
		return strings.TrimSpace(fmt.Sprint(w.AtRisk(0).Records, " uncopied ", damageByCause(w)))
	}
	const twoSends = "produce shop orders count=2; wait 1s; produce shop orders count=2; wait 1s; "
	scenario.Check(t, scenario.ByMaker, describe, []scenario.Row{
		{"copies that queue for the target", "cut ab 2b1; " + twoSends + "heal ab 2b1; wait 40s",
			"0 uncopied"},
		{"batches in flight together", "produce shop orders count=6 every=1ms; wait 1s",
			"0 uncopied"},
		{"a restart is no retry", "crash ab; restart ab; wait 3s",
			"0 uncopied 3 duplicated: maker-restart"},
		{"a fetch breaks off when its source fails",
			"bandwidth 250; produce shop orders; wait 2s; outage begin; wait 5s", "1 uncopied"},
		{"or is cut off",
			"bandwidth 250; produce shop orders; wait 2s; cut ab b1; wait 5s", "1 uncopied"},
	})
}

func TestFencingIsNoNewsInASiteThatIsDown(t *testing.T) {
	fencings := func(w *world.World) string {
		count := 0
		for _, n := range w.Notables().List {
			if n.Event.Kind == event.Fenced {
				count++
			}
		}
		return fmt.Sprint(count)
	}
	scenario.Check(t, "cluster brokers=2; topic t", fencings, []scenario.Row{
		{"the only site", "outage begin; wait 10s", "2"},
		{"one of two sites", "cluster; outage begin; wait 10s", "0"},
		{"one broker of it", "cluster; kill b1; wait 10s", "1"},
	})
}

func TestTrafficReturnsToItsRateAfterAPeak(t *testing.T) {
	written := func(w *world.World) string {
		topic := w.Clusters[0].Image().TopicIndex("t")
		return fmt.Sprint(w.Clusters[0].LeaderReplica(topic, 0).Log.EndOffset)
	}
	const peak = "traffic p t every=2s peak=250ms for=1s; "
	scenario.Check(t, "cluster; topic t; producer p linger.ms=0", written, []scenario.Row{
		{"a record each 250 ms, from the first moment", peak + "wait 1200ms", "5"},
		{"then one each 2 s", peak + "wait 5200ms", "7"},
		{"a new rate ends the peak", peak + "wait 100ms; traffic p t every=2s; wait 1s", "2"},
		{"a peak does not wait for the slow rate",
			"traffic p t every=1h; wait 1s; " + peak + "wait 600ms", "3"},
		{"steady traffic needs no peak", "traffic p t every=1h steady; wait 1s", "1"},
		{"traffic follows a name to its new topic",
			"traffic p t every=2s; wait 1s; delete-topic t; topic t; wait 1900ms", "1"},
	})
}

func TestACommandWithoutAnEffectOnAnApplicationIsRefused(t *testing.T) {
	start := sim.NewRun()
	scenario.Play(t, start, scenario.ByMaker+"consumer c orders group=g copies on=2; wait 8s")
	for _, c := range []struct {
		rule, before, command string
		taken                 bool
	}{
		{"a second pause", "poll c pause", "poll c pause", false},
		{"a second hang", "poll c hang", "poll c hang", false},
		{"a resume of what runs", "", "poll c resume", false},
		{"a seek with partitions", "", "poll c rewind", true},
		{"and without", "cut c 2b1; restart c", "poll c skip", false},
		{"the same processing time", "processing-time c 1s", "processing-time c 1s", false},
		{"a group without members", "", "processing-time h 1s whole-group on=2", false},
		{"a group's second protocol", "", "consumer d orders group=g on=2" + kip848, false},
		{"another group's", "", "consumer d orders group=h on=2" + kip848, true},
		{"a whole group's", "", "restart-group g on=2" + kip848, true},
	} {
		s := sites{Run: start.Clone(), t: t}
		scenario.Play(t, s.Run, c.before)
		assert.Equal(t, c.taken, s.try(c.command) == nil, c.rule)
	}
}

func TestACopyReaderReadsOnlyAnotherTopicOfItsOwnSite(t *testing.T) {
	const reader = "wait 3s; consumer c orders group=g copies on=2; wait 1s"
	reads := func(w *world.World) string {
		if m := w.Member("c.copy"); m.Running {
			return w.Topics()[m.Topic].Name
		}
		return ""
	}
	scenario.Check(t, scenario.TwoSites+"topic orders on=2", reads, []scenario.Row{
		{"MirrorMaker's copy", "mirrormaker ab from=1 on=2; " + reader, "A.orders"},
		{"not a copy that keeps the name", "mirrormaker ab from=1 on=2 replication.policy.class=" +
			"org.apache.kafka.connect.mirror.IdentityReplicationPolicy; " + reader, ""},
		{"nor a namesake of a copy that goes elsewhere",
			"topic B.orders on=2; mirrormaker ba from=2 on=1 topics=(orders); " + reader, ""},
	})
}

func TestWhichKeysTrafficHas(t *testing.T) {
	records := func(w *world.World) string {
		var list []string
		world.Poll(w.Clusters[0].LeaderReplica(0, 0).Log, false, 0, func(r *record.Record) bool {
			list = append(list, string(r.Key)+"="+string(r.Value))
			return true
		})
		return strings.Join(list, " ")
	}
	scenario.Check(t, "cluster; topic t; producer p", records, []scenario.Row{
		{"keys take turns", "traffic p t keys=2; wait 2500ms", "k0=v1 k1=v2 k0=v3"},
		{"or are null", "traffic p t keys=0; wait 1500ms", "=v1 =v2"},
		{"half are hot", "traffic p t keys=0 hot=50; wait 2500ms", "hot=v1 =v2 hot=v3"},
		{"customers place orders", "traffic p t customers; wait 1500ms", "alice=#1 bob=#2"},
	})
}

func TestMirrorMakersTargetKeepsTheReplicationFactor(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(),
		"cluster brokers=3; topic t replicas=2; add-mirror mirrormaker")
	target := &w.Clusters[1]
	assert.Len(t, target.Partition(target.Image().TopicIndex("t"), 0).Replicas, 2)
}
