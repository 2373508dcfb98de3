package migrate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/trace"
	"highwater/text/packed"
)

const formerCluster = " auto.create.topics.enable=false auto.leader.rebalance.enable=false"

func TestAStoredHistoryGetsTheDefaultsThatItHad(t *testing.T) {
	for old, now := range map[string]string{
		"# Why?\ncluster brokers=3 # three\ntopic t": "# Why?\ncluster brokers=3" + formerCluster +
			" # three\ntopic t",
		"cluster auto.leader.rebalance.enable=true": "cluster auto.leader.rebalance.enable=true " +
			"auto.create.topics.enable=false",
		"cluster \\\n  brokers=3": "cluster" + formerCluster + " \\\n  brokers=3",
		"cluster\nproducer p transactional.id=x": "cluster" + formerCluster +
			" transaction.state.log.num.partitions=1\nproducer p transactional.id=x",
		"cluster\nconsumer c t \\\n group=g": "cluster" + formerCluster +
			" offsets.topic.num.partitions=1\nconsumer group.protocol=consumer c t \\\n group=g",
		"consumer c t session.timeout.ms=6000": "consumer c t session.timeout.ms=6000",
	} {
		assert.Equal(t, now, History(old))
		assert.Equal(t, now, History(now), "a second time")
	}
	_, err := lesson.ParseLines("x", []byte(History("cluster\nconsumer c t \\\n group=g")))
	assert.NoError(t, err)
}

func TestOnlyTheFirstLetterOfALinksHistoryTellsItsDefaults(t *testing.T) {
	for carried, want := range map[string]string{
		formerlyPacked("cluster"): "cluster" + formerCluster,
		packed.Pack("cluster"):    "cluster",
	} {
		l, err := Link(link.To(lesson.LinesID).With("history", carried), noLesson)
		require.NoError(t, err)
		text, err := packed.Unpack(l.Get("history"), trace.LinkBytesMax, lesson.BytesMax)
		require.NoError(t, err)
		assert.Equal(t, want, string(text))
	}
}

func formerlyPacked(text string) string { return formerMark + packed.Pack(text)[len(packed.Mark):] }

func TestACommandTypedIntoAnOldGameKeepsItsProtocol(t *testing.T) {
	const moves = "1s_!~consumer~c~t~group=g"
	for version, want := range map[string]string{
		"15": moves + "~group.protocol=consumer", "16": moves,
	} {
		l, err := Link(link.To("own").With("v", version).With("moves", moves), noLesson)
		require.NoError(t, err)
		assert.Equal(t, want, l.Get("moves"))
	}
}

const (
	noHeartbeats = " emit.heartbeats.enabled=false"
	twoInSource  = " offset-syncs.topic.replication.factor=2"
	twoInTarget  = " checkpoints.topic.replication.factor=2 B.offset.storage.replication.factor=2"
	maker        = "mirrormaker mm from=1 on=2"
)

func TestAStoredMirrorMakerKeepsTwoReplicasWhereItHadThem(t *testing.T) {
	const one, three = "cluster\n", "cluster brokers=3\n"
	under := func(alias string) string { return strings.Replace(twoInTarget, "B.", alias, 1) }
	for old, added := range map[string]string{
		one + one + maker:                       "",
		three + one + maker:                     twoInSource,
		one + three + maker:                     twoInTarget,
		three + three + maker:                   twoInSource + twoInTarget,
		one + one + "add-broker on=2\n" + maker: twoInTarget,
		three + "cluster brokers=2\nremove-broker 2b2\n" + maker:         twoInSource,
		three + one + "mirrormaker mm from=2 on=1":                       under("A."),
		one + three + maker + " clusters=(x, y)":                         under("y."),
		three + one + maker + " offset-syncs.topic.replication.factor=3": "",
	} {
		now := History(old)
		last := func(text string) string { return text[strings.LastIndex(text, "\n"):] }
		assert.Equal(t, last(old)+noHeartbeats+added, last(now))
		assert.Equal(t, now, History(now), "a second time")
	}
}

func TestAMirrorMakerInAnOldGameCountsTheBrokersOfItsLesson(t *testing.T) {
	for brokers, added := range map[string]string{"1": "", "3": twoInSource + twoInTarget} {
		base := &lesson.Lesson{ID: "own", Blocks: []lesson.Block{
			{Text: "cluster brokers=3"}, {Text: "cluster brokers=" + brokers}}}
		typed := gameplay.Typed + " " + maker
		old := link.To("own").With("v", "15").With("moves", gameplay.PackItems([]string{typed}))
		l, err := Link(old, func(string) *lesson.Lesson { return base })
		require.NoError(t, err)
		assert.Equal(t, []string{typed + noHeartbeats + added},
			gameplay.UnpackItems(l.Get("moves")))
	}
}
