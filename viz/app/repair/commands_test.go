package repair

import (
	"regexp"
	"strings"
	"testing"

	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

var memberSettings = regexp.MustCompile(` processing=[^,]*`)

// commands lists each repair's, and marks those that act between the sites.
func commands(w *world.World) string {
	var list []string
	for _, r := range Offered(w, new(w.Outcome())) {
		list = append(list, map[bool]string{true: "sites: "}[r.BetweenSites]+
			strings.Join(r.Commands, ", "))
	}
	return memberSettings.ReplaceAllString(strings.Join(list, "; "), "")
}

func TestTheCommandsOfARepair(t *testing.T) {
	const open = "producer x transactional.id=x; txn x init; txn x begin; produce x t; "
	const cluster = "cluster brokers=2; topic t; producer p; "
	scenario.Check(t, cluster, commands, []scenario.Row{
		{"one broker", "kill b2", "start b2"},
		{"several", "add-broker; kill b1; kill b2", "start b1, start b2"},
		{"all of them", "outage begin", "outage end"},
		{"none without a quorum", "quorum down; kill b2", "quorum up"},
		{"a suspended one", "suspend b2", "resume b2"},
		{"a client is reconnected once", "cut p b1; cut b2 p", "network heal p"},
		{"a split ends with its own cuts", "add-broker; split brokers=(b1); cut b2 b3",
			"split brokers=(), heal b2 b3"},
		{"a hung consumer", "consumer c t group=g; poll c hang", "poll c resume"},
		{"a dead one is not resumed", "consumer c t group=g; poll c pause; crash c", "restart c"},
		{"one member serves a group",
			"consumer c t group=g; consumer d t group=g; crash c; crash d",
			"restart d"},
		{"but not without its topic", "consumer c t group=g; crash c; delete-topic t", ""},
		{"an open transaction that blocks nothing", open, ""},
	})
	const slow = "cluster; topic t partitions=3; producer p; traffic p t keys=1000; " +
		"consumer c t group=g max.poll.records=1 processing=4s; consumer other t group=h; "
	scenario.Check(t, slow, commands, []scenario.Row{
		{"a member for each partition", "wait 1m",
			"consumer g-1 t group=g, consumer g-2 t group=g"},
	})
}

func TestTheCommandsOfARepairBetweenSites(t *testing.T) {
	const clients = "consumer c orders group=g; consumer d orders group=g on=2; " +
		"consumer e orders group=g; crash e; "
	const start = "sites: outage end on=1"
	twoBrokers := strings.Replace(scenario.Mirrored, "cluster", "cluster brokers=2", 1)
	scenario.Check(t, twoBrokers, commands, []scenario.Row{
		{"only running clients of the source move", clients + "outage begin",
			"sites: mirror ab stop topics=(orders), restart shop on=2, restart c on=2; " +
				start},
		{"nothing stops without a quorum", "quorum down on=2; outage begin",
			"quorum up on=2; " + start},
		{"or resumes", "mirror ab pause; wait 2s; quorum down on=2", "quorum up on=2"},
		{"a pause ends", "mirror ab pause; wait 2s", "sites: mirror ab resume topics=(orders)"},
		{"but not without a leader", "mirror ab pause; wait 2s; kill 2b1", "start 2b1"},
		{"a link is healed once", "network cut 2 1", "sites: network heal 1 2"},
	})
	scenario.Check(t, scenario.ByMaker, commands, []scenario.Row{
		{"MirrorMaker 2 has no failover", "outage begin", "start b1"},
		{"it is started for its lag", "crash ab; produce shop orders", "sites: restart ab"},
		{"and not without", "crash ab", ""},
		{"nor while it runs", "bandwidth 20; produce shop orders", ""},
		{"nor without its target", "crash ab; produce shop orders; kill 2b1", "start 2b1"},
		{"a copy reader starts with its member", "consumer c orders group=g copies on=2; crash c",
			"restart c"},
	})
	prototype := strings.Replace(scenario.Mirrored, "; topic", " without=(stop-anytime); topic", 1)
	scenario.Check(t, prototype, commands, []scenario.Row{
		{"the prototype cannot stop a failed mirror", "outage begin", "start b1"},
	})
}
