//go:build full

package kafka

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"highwater/assets"
	"highwater/book/gameplay"
	"highwater/book/lesson"
)

// witness is the controller, and a broker without replicas. It runs while the others are down.
const witness = 4

// startWithWitness starts three brokers that are no controllers.
func startWithWitness(t *testing.T) *cluster {
	c := installKafka(t)
	address := func(listener string, id int32) string {
		return strings.Split(c.addresses[listener], ",")[id-1]
	}
	common := func() string {
		return fmt.Sprintf("controller.quorum.voters=%d@%s\nbroker.session.timeout.ms=9000\n",
			witness, address("CONTROLLER", 1))
	}
	c.properties = func(id int32) string {
		return common() + "process.roles=broker\nlisteners=PLAINTEXT://" + address("PLAINTEXT", id)
	}
	c.configure()
	own := address("CONTROLLER", 2) // no controller listens there
	file := c.write(fmt.Sprint(witness, ".properties"), serverProperties+common()+fmt.Sprintf(
		"node.id=%d\nlog.dirs=%s/data-%[1]d\nlisteners=PLAINTEXT://%[3]s,CONTROLLER://%s\n",
		witness, c.dir, own, address("CONTROLLER", 1)))
	c.run(c.java("kafka.tools.StorageTool", "format", "-t", "aGlnaHdhdGVyLWF1ZGl0IQ", "-c", file))
	t.Cleanup(c.shutDown)
	for _, id := range append([]int32{witness}, nodes...) {
		c.start(id)
	}
	c.client = c.connect(kgo.SeedBrokers(own))
	c.admin = kadm.NewClient(c.client)
	c.waitForISR(0)
	return c
}

// firstAccident is the stored one that breaks a round's first promise in a design.
func firstAccident(t *testing.T, level, round string, design lesson.Design) gameplay.Script {
	text, err := fs.ReadFile(assets.Lessons(), level+".lesson")
	require.NoError(t, err)
	l, err := lesson.Parse(level, text)
	require.NoError(t, err)
	run, err := l.Play(round, nil)
	require.NoError(t, err)
	verdict := run.Round().Verdict(design, &run.Round().Promises[0])
	script, _, err := gameplay.ParseScript(verdict.Accident)
	require.NoError(t, err)
	require.NotEmpty(t, script)
	return script
}

func TestKafkaHasTheAccidentsOfTheLevels(t *testing.T) {
	c := startWithWitness(t)
	c.checkEarlyCommit(t)
	c.checkCopiedPromises()
	c.reviveAlice(firstAccident(t, "level-erasure", "timer", lesson.Design{"1h"}))
	script := firstAccident(t, "level-orders", "crashes", lesson.Design{"all", "3", "2", "false"})
	if !kafka3 { // it has no eligible leader replicas
		assert.True(t, c.keepsAnOrder("stopped", script, c.stop), "with clean stops")
	}
	assert.False(t, c.keepsAnOrder("crashed", script, c.crash), "with crashes")
}

func (c *cluster) crash(id int32) {
	require.NoError(c.t, c.processes[id].Process.Kill())
	c.processes[id].Wait()
	delete(c.processes, id)
}

// waitForPartition waits until exactly the running brokers are unfenced, and a topic is as wanted.
func (c *cluster) waitForPartition(topic string,
	isWanted func(kmsg.MetadataResponseTopicPartition) bool) {
	c.t.Helper()
	req := kmsg.NewPtrMetadataRequest()
	req.Topics = []kmsg.MetadataRequestTopic{{Topic: &topic}}
	c.waitFor(topic, func(ctx context.Context) bool {
		m, err := req.RequestWith(ctx, c.client.SeedBrokers()[0])
		return err == nil && len(m.Brokers) == len(c.processes) &&
			slices.ContainsFunc(m.Topics[0].Partitions, isWanted)
	})
}

func (c *cluster) waitForInSync(topic string, least int) {
	c.t.Helper()
	c.waitForPartition(topic,
		func(p kmsg.MetadataResponseTopicPartition) bool { return len(p.ISR) >= least })
}

func (c *cluster) createOn(replicas []int32, topic, settings string) {
	created := kmsg.CreateTopicsRequestTopic{Topic: topic, NumPartitions: -1, ReplicationFactor: -1,
		ReplicaAssignment: []kmsg.CreateTopicsRequestTopicReplicaAssignment{{Replicas: replicas}}}
	for setting := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(setting, "=")
		created.Configs = append(created.Configs,
			kmsg.CreateTopicsRequestTopicConfig{Name: key, Value: &value})
	}
	req := kmsg.NewPtrCreateTopicsRequest()
	req.Topics = append(req.Topics, created)
	resp, err := req.RequestWith(c.t.Context(), c.client)
	require.NoError(c.t, err)
	require.Zero(c.t, resp.Topics[0].ErrorCode)
	c.waitForInSync(topic, len(replicas))
}

// readsValueOf reports whether a new consumer ends up with a value for a key.
func (c *cluster) readsValueOf(topic, key string) (hasValue bool) {
	consumer := c.connect(kgo.ConsumeTopics(topic))
	defer consumer.Close()
	c.produce(consumer, topic, "end=mark")
	c.waitFor("the end of "+topic, func(ctx context.Context) (isAtEnd bool) {
		for _, r := range consumer.PollFetches(ctx).Records() {
			if string(r.Key) == key {
				hasValue = r.Value != nil
			}
			isAtEnd = string(r.Key) == "end"
		}
		return isAtEnd
	})
	return hasValue
}

// keepsAnOrder makes the moves of level-orders, and then brings every broker back.
func (c *cluster) keepsAnOrder(topic string, script gameplay.Script, takeDown func(int32)) bool {
	c.createOn(nodes, topic, "min.insync.replicas=2 unclean.leader.election.enable=false")
	c.produce(c.client, topic, "alice=first")
	for _, press := range script {
		var id int32
		_, err := fmt.Sscanf(press.Object, "b%d", &id)
		require.NoError(c.t, err)
		switch press.Move {
		case "crash":
			takeDown(id)
		case "wipe":
			c.crash(id)
			require.NoError(c.t, os.RemoveAll(fmt.Sprintf("%s/data-%d/%s-0", c.dir, id, topic)))
		default:
			require.Equal(c.t, "start", press.Move)
			c.start(id)
		}
		c.waitForInSync(topic, 0)
	}
	for _, id := range nodes {
		if c.processes[id] == nil {
			c.start(id)
		}
	}
	c.waitForInSync(topic, len(nodes))
	return c.readsValueOf(topic, "alice")
}

// reviveAlice makes the moves of level-erasure. A day lasts until the tombstone has expired.
func (c *cluster) reviveAlice(script gameplay.Script) {
	const topic = "accounts"
	c.createOn([]int32{1, 2}, topic, "cleanup.policy=compact "+eagerCleaning)
	c.produce(c.client, topic, "alice=100")
	for _, press := range script {
		switch press.Move {
		case "off":
			c.stop(2)
		case "delete":
			c.produce(c.client, topic, "alice")
		case "away":
			c.waitFor("compaction", func(context.Context) bool {
				c.produce(c.client, topic, "bob=10")
				return c.fullyCleaned(1, topic)
			})
		case "on":
			c.start(2)
			c.waitForInSync(topic, 2)
		default:
			require.Equal(c.t, "lead", press.Move)
			c.reassign(topic, 2, 1)
			c.waitForPartition(topic, func(p kmsg.MetadataResponseTopicPartition) bool {
				_, err := c.admin.ElectLeaders(c.t.Context(), kadm.ElectPreferredReplica, nil)
				return err == nil && p.Leader == 2
			})
		}
	}
	assert.True(c.t, c.readsValueOf(topic, "alice"), "the deleted key is back")
}
