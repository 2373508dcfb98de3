package kafkaconfig

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

const (
	keepNames   = "replication.policy.class: IdentityReplicationPolicy"
	resource    = "kind: KafkaMirrorMaker2\nspec:\n  "
	enabled     = "a->b.enabled=true\n"
	firstMirror = resource + "mirrors:\n  - "
	syncing     = "{config: {sync.group.offsets.enabled: true}}"
	keeping     = "{config: {" + keepNames + "}}"
	keptPolicy  = "replication.policy.class=IdentityReplicationPolicy "
)

func flowOf(t *testing.T, text string) *Flow {
	f, _ := scan(t, text).Flow([]string{keyFlush, keySyncGroups, keyLagMax, keyMirrorPolicy})
	return f
}

func TestWhatAFlowTakesFromItsConfig(t *testing.T) {
	for _, c := range []struct{ rule, text, want string }{
		{"its own value wins", enabled + "a->b.offset.lag.max=1\noffset.lag.max=2",
			"offset.lag.max=1 Flows:1"},
		{"only the first flow counts", enabled + "b->a.enabled=true\nb->a.offset.lag.max=1",
			"Others:[offset.lag.max] Flows:2"},
		{"one that is off is none", "b->a.enabled=FALSE\n" + enabled, "Flows:1"},
		{"the worker's setting needs the target's alias", enabled + "b.offset.flush.interval.ms=1",
			"offset.flush.interval.ms=1 Flows:1"},
		{"and does nothing without", enabled + "offset.flush.interval.ms=1",
			"Others:[offset.flush.interval.ms] Flows:1"},
		{"a variable counts", enabled + "KAFKA_OFFSET_LAG_MAX=1", "offset.lag.max=1 Flows:1"},
		{"a config beats prose",
			enabled + "offset.lag.max=1\nWe had offset.lag.max=2 once\nThe_x=1",
			"offset.lag.max=1 Unnamed:1 Flows:1 Conflicts:[offset.lag.max]"},
		{"the last value counts, and a flow once",
			enabled + enabled + "offset.lag.max=1\noffset.lag.max=2",
			"offset.lag.max=2 Flows:1"},
		{"one address twice",
			enabled + "clusters=a, b\na.bootstrap.servers=x,y\nb.bootstrap.servers=x,y",
			"Others:[bootstrap.servers] Flows:1 SameAddress:true"},
		{"two that begin alike",
			enabled + "clusters=a, b\na.bootstrap.servers=x,y\nb.bootstrap.servers=x,z",
			"Others:[bootstrap.servers] Flows:1"},
		{"an excerpt counts behind any prefix", "a->b.offset.lag.max=1\na->b.tasks.max=2",
			"offset.lag.max=1 Others:[tasks.max] Excerpt:true"},
		{"a switch without a value enables nothing", "Is a->b.enabled needed?", "Excerpt:true"},

		{"the checkpoint connector syncs", firstMirror + "checkpointConnector: " + syncing,
			"sync.group.offsets.enabled=true Flows:1"},
		{"the source connector does not", firstMirror + "sourceConnector: " + syncing,
			"Others:[sync.group.offsets.enabled] Flows:1"},
		{"nor may it in a broken excerpt", "sourceConnector: [\nsync.group.offsets.enabled: true",
			"Excerpt:true Unread:[sync.group.offsets.enabled]"},
		{"the lag is the source connector's",
			firstMirror + "checkpointConnector: {config: {offset.lag.max: 1}}",
			"Others:[offset.lag.max] Flows:1"},
		{"and so is the policy", firstMirror + "checkpointConnector: " + keeping,
			"Others:[replication.policy.class] Flows:1"},
		{"a field replaces a merged one",
			"sourceConnector:\n  config: {<<: {offset.lag.max: 1}, offset.lag.max: 2}",
			"offset.lag.max=2 Flows:1 Excerpt:true"},
		{"the connectors' policies differ", firstMirror + "{sourceConnector: " + keeping +
			", checkpointConnector: {}}", keptPolicy + "Flows:1 PoliciesDiffer:true"},
		{"one connector differs from none", firstMirror + "sourceConnector: " + keeping,
			keptPolicy + "Flows:1"},
		{"Connect runs on the source", firstMirror + "targetCluster: b\n  - targetCluster: a\n" +
			"  connectCluster: a", "Flows:2 WrongWorker:true"},
		{"or on the target", firstMirror + "targetCluster: b\n  connectCluster: b", "Flows:1"},
		{"or nobody says where", firstMirror + "targetCluster: b", "Flows:1"},
		{"or to where", firstMirror + "sourceCluster: b\n  connectCluster: a", "Flows:1"},
		{"clusters without addresses", firstMirror + "{}\n  clusters: [{alias: a}, {alias: b}]",
			"Flows:1"},
		{"or with the same",
			firstMirror + "{}\n  clusters: [{bootstrapServers: x}, {bootstrapServers: x}, {}]",
			"Flows:1 SameAddress:true"},
		{"another resource", "kind: Other\nspec:\n  mirrors: [{}]", "Excerpt:true"},
	} {
		f := flowOf(t, c.text)
		counts := struct{ Others, Unnamed, Flows any }{f.Others, f.Unnamed, f.Flows}
		flags := struct{ PoliciesDiffer, WrongWorker, SameAddress, Excerpt bool }{
			f.PoliciesDiffer, f.WrongWorker, f.SameAddress, f.Excerpt}
		assert.Equal(t, c.want, selected(f.Selection, counts, flags), c.rule)
	}
}

func TestWhichFlowsCopyInACircle(t *testing.T) {
	const (
		there = keepNames + "\na->b.enabled=true\n"
		both  = there + "b->a.enabled=true\n"
	)
	connector := func(class, from, to string) string {
		return "---\nconfig:\n  connector.class: " + class + "\n  " + keepNames +
			"\n  source.cluster.alias: " + from + "\n  target.cluster.alias: " + to + "\n"
	}
	const source = "MirrorSourceConnector"
	for _, c := range []struct {
		rule, text string
		may, sure  bool
	}{
		{"there and back", both, true, true},
		{"one way", there + "b->c.enabled=true", false, false},
		{"around three", there + "b->c.enabled=true\nc->a.enabled=true", true, true},
		{"a prefix ends it", both + "b->a.replication.policy.class=Default", false, false},
		{"so do other topics", both + "a->b.topics=x, y\nb->a.topics=z", false, false},
		{"a pattern that has the topic", both + "a->b.topics=x, y1\nb->a.topics=y.*", true, true},
		{"the same pattern", both + "topics=x[0-9]", true, true},
		{"an excluded topic", both + "topics=x\nb->a.topics.exclude=x", false, false},
		{"a variable may have it", both + "a->b.topics=x\nb->a.topics=${T}", true, false},
		{"or may not exclude it", both + "topics.exclude=(?!x)", true, false},
		{"an unreadable switch", there + "b->a.enabled=${ON}", true, false},
		{"two connectors", connector(source, "a", "b") + connector(source, "b", "a"), true, true},
		{"of which one copies no records",
			connector(source, "a", "b") + connector("MirrorCheckpointConnector", "b", "a"), false,
			false},
		{"a connector without aliases", connector(source, "", ""), false, false},
	} {
		f := flowOf(t, c.text)
		assert.Equal(t, []bool{c.may, c.sure}, []bool{f.MayLoop, f.Loops}, c.rule)
	}
	for name, want := range map[string]string{"task.maz": "tasks.max", "tsk.maz": "",
		"tasks.max": "",
		"tasksmax":  ""} {
		assert.Equal(t, want, MeantOfMaker(name), name)
	}
}
