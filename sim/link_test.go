package sim_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func TestWhatHasCrossedALimitedLink(t *testing.T) {
	uncopied := func(w *world.World) string {
		return fmt.Sprint(w.AtRisk(0).Records, " in A, ", w.AtRisk(1).Records, " in B")
	}
	const (
		two     = "produce shop orders partition=0; wait 1s; produce shop more; "
		batches = "produce shop orders count=4 every=10ms; "
	)
	// A record takes 4 seconds. The second topic is led by other brokers, so it is fetched apart.
	const sites = "cluster brokers=2 mirror.version=1; cluster brokers=2 mirror.version=1; " +
		"topic orders; topic more; producer shop linger.ms=0; "
	for _, tool := range []string{"mirror ab start from=1 on=2", "mirrormaker ab from=1 on=2"} {
		scenario.Check(t, sites+tool+"; wait 3s; bandwidth 250", uncopied, []scenario.Row{
			{"a record takes its time", "produce shop orders; wait 3900ms", "1 in A, 0 in B"},
			{"and no more", "produce shop orders; wait 4200ms", "0 in A, 0 in B"},
			{"fetches share the link", two + "wait 6s", "1 in A, 0 in B"},
			{"one after the other", two + "wait 7500ms", "0 in A, 0 in B"},
			{"a backlog comes in small steps", batches + "wait 9s", "2 in A, 0 in B"},
			{"0 is no limit", "bandwidth 0; " + batches + "wait 1s", "0 in A, 0 in B"},
		})
	}
}

func TestALimitedLinkDoesNotSlowReplicationWithinASite(t *testing.T) {
	w := worldAfter(t,
		"cluster brokers=2; topic t replicas=2; producer p; bandwidth 1; produce p t")
	assert.Less(t, w.Now.Since(), api.Second)
}

func TestWhichCommandsForTwoSitesAreRefused(t *testing.T) {
	s := newSites(t)
	s.do("cluster", "topic orders", "producer shop", "producer taken.copy")
	for command, want := range map[string]string{
		"bandwidth 1 size=86400":                             "",
		"bandwidth 1 size=86401":                             "bandwidth >= 2",
		"bandwidth 0 size=86401":                             "",
		"traffic shop orders peak=10ms for=1s":               "",
		"traffic shop orders for=1s":                         "peak, for",
		"traffic shop orders every=1h steady peak=1s for=1s": "conflicts",
		"consumer taken orders group=g copies":               "taken.copy",
		"consumer taken orders group=g":                      "",
	} {
		err := (sites{Run: s.Clone(), t: t}).try(command)
		if want == "" {
			assert.NoError(t, err, command)
		} else {
			assert.ErrorContains(t, err, want, command)
		}
	}
}

func TestACopyReaderLivesWithItsApplication(t *testing.T) {
	describe := func(w *world.World) string {
		m := w.Member("c.copy")
		return scenario.Fields(struct{ Running, Paused, Hung, Cluster, Takes, ID any }{m.Running,
			m.Paused, m.Hung, m.Cluster, m.Processing, m.Config.InstanceID})
	}
	const reading = "Running:true Cluster:1"
	scenario.Check(t, scenario.ByMaker+"consumer c orders group=g copies on=2; wait 4s", describe,
		[]scenario.Row{
			{"it starts with it", "", reading},
			{"and closes", "close c", "Cluster:1"},
			{"and pauses", "poll c pause", "Running:true Paused:true Cluster:1"},
			{"and resumes", "poll c hang; poll c resume; poll c pause; poll c resume", reading},
			{"a command for it is one for both",
				"close c.copy; consumer d orders group=g on=2 group.protocol=classic",
				"Cluster:1"},
			{"a commit needs only one of them", "produce shop orders; wait 1s; commit c", reading},
			{"a resting one is left alone", "restart c on=1; poll c pause", ""},
			{"it takes as long", "processing-time c 1s", reading + " Takes:1s"},
			{"but not as long as the group's members elsewhere",
				"consumer d orders group=g group.protocol=classic; " +
					"processing-time g 1s whole-group on=1", reading},
			{"it has an instance ID of its own", "restart c group.instance.id=i",
				reading + " ID:i.copy"},
			{"it changes the protocol too", "restart c group.protocol=classic", reading},
			{"it rests in a site without a copy", "restart c on=1", ""},
			{"until there is one",
				"restart c on=1; mirrormaker ba from=2 on=1 topics=(orders); wait 2s",
				"Running:true"},
			{"but not without its application",
				"restart c on=1; close c; mirrormaker ba from=2 on=1 topics=(orders); wait 2s", ""},
		})
}

func TestCommitSyncCommitsWhatIsProcessed(t *testing.T) {
	reread := func(w *world.World) string { return fmt.Sprint(w.Counters().Reread) }
	const (
		member = "consumer c orders group=g auto.offset.reset=earliest enable.auto.commit=false "
		again  = "; wait 4s; crash c; restart c; jump 1m; wait 5s"
	)
	scenario.Check(t, scenario.TwoSites, reread, []scenario.Row{
		{"without it nothing is committed", member + again, "3"},
		{"with it all is", member + "highwater.commit.sync=true" + again, "0"},
		{"a batch at its end", member + "highwater.commit.sync=true processing=100ms" + again, "0"},
		{"but not before", member + "highwater.commit.sync=true processing=10s" + again, "3"},
	})
}

func TestAddMirrorGivesMirrorMakersTargetTopicsOfItsOwn(t *testing.T) {
	topics := func(w *world.World) string {
		image := w.Clusters[1].Image()
		return fmt.Sprint(image.TopicIndex("t") >= 0, image.TopicIndex("A.t") >= 0, len(w.Makers))
	}
	scenario.Check(t, "cluster; topic t", topics, []scenario.Row{
		{"a mirror keeps the name", "add-mirror; wait 2s", "true false 0"},
		{"MirrorMaker 2 adds a copy", "add-mirror mirrormaker; wait 2s", "true true 1"},
	})
}

func TestACopyReaderNeedsRoomForASecondClient(t *testing.T) {
	s := newSites(t)
	s.do("cluster", "topic orders")
	for s.try(fmt.Sprint("producer p", len(s.W.Producers))) == nil {
	}
	room := len(s.W.Producers)
	for free, fits := range map[int]bool{1: false, 2: true} {
		other := sites{Run: s.Clone(), t: t}
		other.W.Producers = other.W.Producers[:room-free]
		assert.Equal(t, fits, other.try("consumer c orders group=g copies") == nil, free)
	}
}
