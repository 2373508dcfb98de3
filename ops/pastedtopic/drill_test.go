package pastedtopic

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/text/amount"
)

const makerProperties = `# production
clusters = east, west
east.bootstrap.servers = secret1.example.com:9092,
  secret.example.com:9092
east.sasl.jaas.config = PlainLoginModule required \
  password="secret";
west->east.enabled = false
east->west.enabled = true
east->west.topics = secret.*
sync.group.offsets.enabled = TRUE
offset.lag.max = 50
east->west.offset.lag.max = 0
west->east.emit.checkpoints.interval.seconds = 7
west.offset.flush.interval.ms = 10000
replication.policy.class = org.apache.kafka.connect.mirror.IdentityReplicationPolicy
tasks.max = 8
`

const makerResource = `apiVersion: v1
kind: Secret
stringData: {password: secret}
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaMirrorMaker2
spec:
  connectCluster: west
  clusters:
    - alias: east
      bootstrapServers: secret1.example.com:9092
      config: {ssl.key.password: secret}
    - alias: west
      config:
        offset.flush.interval.ms: 10000 # ten seconds
  mirrors:
    - sourceCluster: east
      targetCluster: west
      topicsPattern: secret.*
      sourceConnector:
        tasksMax: 8
        config:
          offset.lag.max: 0
          emit.checkpoints.interval.seconds: 7
          replication.policy.class: org.apache.kafka.connect.mirror.IdentityReplicationPolicy
      checkpointConnector:
        config:
          sync.group.offsets.enabled: "true"
`

func TestAPastedFlowKeepsOnlyModelledValuesAndOtherNames(t *testing.T) {
	for text, others := range map[string]string{
		makerProperties: "bootstrap.servers, sasl.jaas.config, tasks.max, topics.",
		makerResource:   "bootstrapServers, ssl.key.password, tasksMax, topicsPattern.",
	} {
		fromWindows := "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n")
		command, note, err := DrillCommand(fromWindows, amount.EN)
		require.NoError(t, err)
		assert.Equal(t, "drill tool=MirrorMaker2 sync.group.offsets.enabled=true "+
			"sync.group.offsets.interval.seconds=60 emit.checkpoints.interval.seconds=60 "+
			"offset.lag.max=0 offset.flush.interval.ms=10000 replication.policy.class=Identity",
			command)
		assert.Contains(t, note, "Not used for this answer: "+others)
		assert.Contains(t, note, "where they stand: emit.checkpoints.interval.seconds.")
		assert.NotRegexp(t, "secret|east|west", note)
	}
}

func TestWithoutCheckpointsNoGroupIsSynced(t *testing.T) {
	command, _, err := DrillCommand(makerProperties+"emit.checkpoints.enabled=false", amount.EN)
	require.NoError(t, err)
	assert.Contains(t, command, "sync.group.offsets.enabled=false")
}

func TestABadFlowIsRefusedWithoutQuotingIt(t *testing.T) {
	for text, want := range map[string]string{
		"":               "No flow",
		"retention.ms=1": "No flow",
		"kind: KafkaMirrorMaker2\nspec:\n  mirrors: [":       "invalid YAML",
		"a->b.enabled=true\noffset.lag.max=secret":           "offset.lag.max: .* from 0 to",
		"a->b.enabled=true\nreplication.policy.class=secret": "Default, Identity",
	} {
		_, _, err := DrillCommand(text, amount.EN)
		require.Error(t, err, text)
		assert.Regexp(t, want, err.Error())
		assert.NotContains(t, err.Error(), "secret")
	}
}
