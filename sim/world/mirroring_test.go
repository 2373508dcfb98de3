package world_test

import (
	"fmt"
	"strings"
	"testing"

	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

const (
	// uncopied leaves two records in the first site.
	uncopied = "network cut 1 2; produce shop orders count=2; "
	stop     = "mirror ab stop; wait 3s; "
	writeInB = "restart shop on=2; produce shop orders count=1; "
	identity = " topics=(orders) " +
		"replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy; "
)

// accounts tells each copy's counts and flags, and the obstacle of its first partition.
func accounts(w *world.World) string {
	var list []string
	for _, m := range w.Mirroring() {
		p, flags := m.Partitions[0], struct{ Stopped, Loops, CanFailOver, Uncounted, By any }{
			m.Stopped, m.Loops, m.CanFailOver, m.Uncounted, m.StrandedBy.Reason}
		list = append(list, strings.Join(strings.Fields(fmt.Sprintln(m.Name, p.Obstacle.Reason,
			scenario.Fields(m.MirrorCounts, struct{ Unseen int64 }{p.Lag - p.Unfetched}, flags))),
			" "))
	}
	return strings.Join(list, "; ")
}

func TestTheAccountOfAMirror(t *testing.T) {
	const lag = "OnlyInSource:2 Lag:2"
	scenario.Check(t, scenario.Mirrored, accounts, []scenario.Row{
		{"a level copy has nothing to tell", "", "ab"},
		{"what cannot cross is lag", uncopied, "ab clusters-cut " + lag},
		{"so is what a paused mirror leaves",
			"mirror ab pause; wait 2s; produce shop orders count=2",
			"ab mirror-paused " + lag},
		{"a target that is down is no reason to fail over",
			"outage begin on=2; produce shop orders count=2", "ab target-offline " + lag},
		{"no lag strands nothing", "network cut 1 2; restart shop on=2", "ab clusters-cut"},
		{"a source that is down is one", uncopied + "outage begin",
			"ab source-offline " + lag + " CanFailOver:true"},
		{"but not with the target down too", "outage begin on=2; outage begin",
			"ab source-offline"},
		{"nor without a running client", uncopied + "outage begin; crash shop",
			"ab source-offline " + lag},
		{"lag is stranded once the clients have left", uncopied + "outage begin; restart shop on=2",
			"ab source-offline " + lag + " StrandedInSource:2 By:source-offline"},
		{"a stop counts at once, and ends the lag", uncopied + "mirror ab stop",
			"ab mirror-stopped OnlyInSource:2 StrandedInSource:2 Stopped:true By:mirror-stopped"},
		{"what is written behind a stop is stranded", stop + "produce shop orders count=2",
			"ab mirror-stopped OnlyInSource:2 StrandedInSource:2 Stopped:true By:mirror-stopped"},
		{"the target's records are not stranded while the clients are there", stop + writeInB,
			"ab mirror-stopped OnlyInTarget:1 Stopped:true"},
		{"they are when the clients go home", stop + writeInB + "restart shop on=1",
			"ab mirror-stopped OnlyInTarget:1 StrandedInTarget:1 Stopped:true"},
		{"a reversed mirror replaces the first",
			stop + writeInB + "mirror ba start from=2 on=1; wait 3s", "ba"},
		{"a mirror cannot see records at offsets that its target has filled", stop + writeInB +
			"restart shop on=1; network cut 1 2; produce shop orders count=1; mirror ab start",
			"ab clusters-cut OnlyInSource:1 OnlyInTarget:1 Lag:1 StrandedInTarget:1 Unseen:1"},
		{"a throttle is no obstacle for ten seconds", throttled + "wait 8s",
			"ab OnlyInSource:1 Lag:1"},
		{"and strands nothing after them", throttled + "restart shop on=2; wait 12s",
			"ab mirror-throttled OnlyInSource:1 Lag:1"},
		{"a failure counts after them too",
			"bandwidth 20; produce shop orders; cluster; topic orders on=3; " +
				"mirror ab connect from=3; wait 12s", "ab mirror-failed OnlyInSource:1 Lag:1"},
		{"a source that cannot elect is offline", "add-broker; kill b1",
			"ab source-offline CanFailOver:true"},
		{"a stopped topic has its obstacle, but its mirror is not Stopped",
			"topic more; mirror ab start topics=(more); wait 2s; mirror ab stop topics=(more)",
			"ab mirror-stopped"},
		{"a slow link is no obstacle", "bandwidth 20; produce shop orders count=2; " +
			"restart shop on=2; wait 12s", "ab " + lag},
		{"each mirror has its account, and sums its partitions",
			"topic more partitions=2; mirror cd start from=1 on=2 topics=(more); wait 3s; " +
				"network cut 1 2; produce shop more partition=0; produce shop more partition=1",
			"ab clusters-cut; cd clusters-cut " + lag},
	})
}

const throttled = "configure on=2 mirror.replication.throttled.rate=1; " +
	"produce shop orders count=2 every=1s size=500; "

func TestTheAccountOfMirrorMaker(t *testing.T) {
	const reader = "consumer c orders group=g; wait 4s; "
	scenario.Check(t, scenario.ByMaker, accounts, []scenario.Row{
		{"a level copy has nothing to tell", "", "ab"},
		{"a cut holds records back", uncopied, "ab clusters-cut OnlyInSource:2 Lag:2"},
		{"also one from its target", "cut ab 2b1", "ab clusters-cut"},
		{"so does its own end", "close ab; wait 1s; produce shop orders",
			"ab maker-down OnlyInSource:1 Lag:1"},
		{"after a crash it copies again", "crash ab; restart ab; wait 3s", "ab TwiceInTarget:3"},
		{"the target's own topic counts", writeInB, "ab OnlyInTarget:1"},
		{"and is stranded when the clients go home", writeInB + "restart shop on=1",
			"ab OnlyInTarget:1 StrandedInTarget:1"},
		{"unless another MirrorMaker copies it",
			writeInB + "restart shop on=1; mirrormaker ba from=2 on=1 topics=(orders); wait 3s",
			"ab; ba"},
		{"a deleted source comes back empty", "delete-topic orders", "ab OnlyInTarget:3"},
		{"it does not notice that its target has lost a copy",
			"produce shop orders; wait 1s; kill 2b1 losing=1; start 2b1; wait 20s",
			"ab maker-copy-lost OnlyInSource:1 Lag:1"},
		{"nor that the copy was deleted", "delete-topic A.orders on=2; wait 11min",
			"ab maker-copy-deleted OnlyInSource:3 Lag:3"},
		{"which it creates only at a refresh", "delete-topic A.orders on=2; wait 1min",
			"ab maker-no-copy OnlyInSource:3 Lag:3"},
		{"nor that a new topic has the old one's offsets",
			"close ab; delete-topic orders; topic orders; produce shop orders count=3; " +
				"restart ab; wait 3s",
			"ab maker-source-recreated OnlyInSource:3 OnlyInTarget:3 Lag:3"},
		{"nor, after a restart, that other records have them",
			"produce shop orders; wait 1s; close ab; kill b1 losing=1; start b1; wait 20s; " +
				"produce shop orders count=2; restart ab; wait 3s",
			"ab maker-source-truncated OnlyInSource:1 OnlyInTarget:1 Lag:1"},
		{"a new partition waits for a refresh, and is not stranded",
			"alter orders partitions=2; restart shop; produce shop orders partition=1; " +
				"restart shop on=2; wait 1min", "ab OnlyInSource:1 Lag:1"},
		{"a failed task is in the way at once",
			"alter A.orders on=2 max.message.bytes=1; produce shop orders; wait 1s",
			"ab maker-failed OnlyInSource:1 Lag:1"},
		{"a group that moves to the own topic bypasses the copy", reader + "restart c on=2",
			"ab Uncounted:[g]"},
		{"with all its members", reader + "restart c on=2; consumer d orders group=g on=2",
			"ab Uncounted:[g]"},
		{"one that stops does not", reader + "close c", "ab"},
		{"one that was never in the source does not", "consumer c orders group=g on=2", "ab"},
		{"nor one that is still there", reader + "consumer d orders group=g on=2", "ab"},
		{"nor one that reads the copy too",
			reader + "restart c on=2; consumer d A.orders group=g on=2", "ab"},
		{"a group that leaves strands the lag, though the producer stays",
			reader + uncopied + "close c; consumer d A.orders group=g on=2",
			"ab clusters-cut OnlyInSource:2 Lag:2 StrandedInSource:2 By:clusters-cut"},
		{"a group that stays does not", reader + uncopied, "ab clusters-cut OnlyInSource:2 Lag:2"},
	})
	loops := func(w *world.World) string { return fmt.Sprint(w.Mirroring()[0].Loops) }
	scenario.Check(t, scenario.TwoSites+"mirrormaker ab from=1 on=2"+identity+"wait 2s; "+
		"mirrormaker ba from=2 on=1"+identity, loops, []scenario.Row{
		{"two that keep the name copy for ever", "", "true"},
		{"until the first one ends", "crash ab", "false"},
		{"or the second", "crash ba", "false"},
	})
}

func TestWhatTheOutcomeSaysOfTheOtherSite(t *testing.T) {
	describe := func(w *world.World) string {
		o := w.Outcome()
		return fmt.Sprintf("unmirrored %d, stranded %d, final %t", o.Unmirrored.Records, o.Stranded,
			o.Final)
	}
	scenario.Check(t, scenario.Mirrored, describe, []scenario.Row{
		{"an obstacle counts at once", uncopied, "unmirrored 2, stranded 0, final false"},
		{"mere lag does not", "bandwidth 20; produce shop orders; wait 9s",
			"unmirrored 0, stranded 0, final true"},
		{"until it is ten seconds old", "bandwidth 20; produce shop orders; wait 11s",
			"unmirrored 1, stranded 0, final false"},
		{"a stranded record counts only as that", uncopied + "restart shop on=2; jump 1m",
			"unmirrored 0, stranded 2, final true"},
		{"so does one in the target", stop + writeInB + "restart shop on=1; jump 1m",
			"unmirrored 0, stranded 1, final true"},
		{"traffic goes on stranding records", stop + "traffic shop orders every=1m; wait 20s",
			"unmirrored 0, stranded 1, final false"},
	})
}

func TestWhichPartitionsHaveOneCopy(t *testing.T) {
	describe := func(w *world.World) string {
		o := w.Outcome()
		return fmt.Sprintf("fragile %d, single %d", len(o.Fragile), len(o.SingleCopy))
	}
	const shrunk = "topic t replicas=3; stop b3; stop b2; wait 1s; "
	scenario.Check(t, "cluster brokers=3", describe, []scenario.Row{
		{"one replica has lost nothing", "topic t replicas=1", "fragile 0, single 0"},
		{"an ISR above its minimum", "topic t replicas=3; stop b3; wait 1s", "fragile 0, single 0"},
		{"an ISR at a minimum of two", "topic t replicas=3 min.insync.replicas=2; stop b3; wait 1s",
			"fragile 1, single 0"},
		{"a partition without a leader",
			"topic t replicas=3; isr b2 out t; isr b3 out t; kill b1; wait 15s",
			"fragile 0, single 0"},
		{"the leader alone", shrunk, "fragile 1, single 1"},
		{"a dead leader is no copy", shrunk + "add-broker; kill b1", "fragile 1, single 0"},
		{"a dead cluster has stopped already", shrunk + "kill b1", "fragile 0, single 0"},
	})
}

func TestWhichClientsUseAMirroredTopic(t *testing.T) {
	clients := func(w *world.World) string { return fmt.Sprint(w.Mirroring()[0].Clients) }
	const shop = "[{shop  0 true}"
	scenario.Check(t, scenario.ByMaker+"topic more; producer p", clients, []scenario.Row{
		{"not those of another topic", "traffic p more; consumer c more group=g; wait 1s",
			shop + "]"},
		{"one that is about to write", "producer q; cut p b1; traffic p orders",
			shop + " {p  0 true}]"},
		{"an application of two topics, once", "consumer c orders group=g copies on=2",
			shop + " {c g 1 true}]"},
	})
}

// Kafka 4.2.0's MirrorMaker copied nothing of such a topic until its remote storage was back.
func TestMirrorMakerWaitsForRemoteStorage(t *testing.T) {
	const tiered = "cluster brokers=1 remote.log.storage.system.enable=true; "
	const start = "mirrormaker ab from=1 on=2 topics=(orders, other); produce shop orders; " +
		"produce shop other; wait 1min"
	copied := func(w *world.World) string {
		end := func(topic string) int64 {
			return w.Clusters[1].LeaderReplica(w.Clusters[1].Image().TopicIndex(topic), 0).Log.HW
		}
		return fmt.Sprint(end("A.orders"), end("A.other"), " ", accounts(w))
	}
	scenario.Check(t, tiered+tiered+"topic orders remote.storage.enable=true "+
		"local.retention.ms=60000 segment.ms=60000; topic other; producer shop; "+
		"produce shop orders count=2 every=70s; wait 20min; ", copied, []scenario.Row{
		{"it reads from a store that works", start, "3 1 ab"},
		{"a store that fails holds back only its topic", "store fails; " + start,
			"0 1 ab no-remote-storage OnlyInSource:1 Lag:1"},
		{"until it works again", "store fails; " + start + "; store works; wait 5s", "3 1 ab"},
		{"so does one that is too slow", "store works latency=1s; " + start,
			"0 1 ab slow-remote-storage OnlyInSource:1 Lag:1"},
	})
}
