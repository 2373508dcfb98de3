package sim_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/sim"
	"highwater/tests/support/scenario"
)

func TestABooleanIsReadInAnyCase(t *testing.T) {
	w := scenario.Play(t, sim.NewRun(), "cluster auto.create.topics.enable=FALSE; cluster; "+
		"topic t unclean.leader.election.enable=True; producer p enable.idempotence=False; "+
		"consumer c t group=g enable.auto.commit=FALSE; mirrormaker mm from=1 on=2 "+
		"sync.group.offsets.enabled=TRUE B.exactly.once.source.support=ENABLED")
	assert.False(t, w.Clusters[0].Config.AutoCreateTopics)
	assert.True(t, w.Topics()[0].Config.UncleanLeaderElection)
	assert.False(t, w.Producer("p").Client.Config.EnableIdempotence)
	assert.False(t, w.Member("c").Config.AutoCommit)
	assert.True(t, w.Maker("mm").Worker.Config.SyncGroups)
	assert.True(t, w.Maker("mm").Worker.Config.ExactlyOnce)
}

func TestMirrorMakerRefusesAValueThatItsSettingLacks(t *testing.T) {
	r := runOf(t, "cluster; cluster")
	for _, setting := range []string{"sync.group.offsets.enabled=yes",
		"A.consumer.isolation.level=READ_COMMITTED", "B.exactly.once.source.support=true"} {
		assert.ErrorContains(t, refusalOf(r, "mirrormaker mm from=1 on=2 "+setting),
			"Invalid value")
	}
}
