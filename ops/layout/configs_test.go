package layout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/log"
	"highwater/sim/world"
	"highwater/text/i18n"
)

// configured is a topic with one replica, so that the loss of its broker has every effect.
func configured(configs string) string {
	return "Topic: events PartitionCount: 1 Configs: " + configs +
		"\nTopic: events Partition: 0 Leader: 1 Replicas: 1 Isr: 1\n1=a, 2=b, 3=c"
}

func checkedTable(t *testing.T, text string, lang i18n.Lang) Table {
	return check(t, read(t, text), "all").Table(speaker(t, lang), "sandbox")
}

func configOf(t *testing.T, w *world.World, topic string) *log.Config {
	index := w.TopicIndex(topic)
	require.GreaterOrEqual(t, index, int32(0), "the topic was not created")
	return w.Topics()[index].Config
}

func TestLinksKeepTheTopicsConfigs(t *testing.T) {
	for _, configs := range []string{
		"cleanup.policy=compact delete.retention.ms=3600000 min.cleanable.dirty.ratio=0.01",
		"cleanup.policy=compact,delete retention.ms=345600000 segment.bytes=1048576",
		"cleanup.policy= compression.type=zstd message.timestamp.type=LogAppendTime",
		"remote.storage.enable=true local.retention.ms=864000000 retention.ms=-1",
	} {
		table := checkedTable(t, configured(strings.ReplaceAll(configs, " ", ",")), i18n.EN)
		assert.Empty(t, table.LeftOut)
		for _, link := range []string{table.Link, table.Rows[0].Cells[0].Link} {
			w, _ := playScene(t, link)
			for config := range strings.FieldsSeq(configs) {
				name, want, _ := strings.Cut(config, "=")
				got, _ := configOf(t, w, "events").Get(name)
				assert.Equal(t, want, got, name)
			}
		}
	}
}

func TestConfigsThatAreLeftOutAreNamed(t *testing.T) {
	text := configured(`confluent.placement.constraints={"version":1,"replicas":[]},` +
		"leader.replication.throttled.replicas=0:1,0:2,flush.ms=1000,segment.bytes=1024," +
		"cleanup.policy=compact,remote.storage.enable=true,retention.ms=1 acks=0")
	const unmodelled = "confluent.placement.constraints, flush.ms, " +
		"leader.replication.throttled.replicas."
	const rejected = "remote.storage.enable=true, retention.ms=1 acks=0, segment.bytes=1024."
	for _, lang := range []i18n.Lang{i18n.EN, i18n.RU} {
		table := checkedTable(t, text, lang)
		assert.Contains(t, table.LeftOut, ": "+unmodelled)
		assert.Contains(t, table.LeftOut, ": "+rejected)
		_, commands := playScene(t, table.Link)
		assert.Contains(t, commands, "min.insync.replicas=1 cleanup.policy=compact\n")
	}
}

func TestTheSandboxsOwnClusterKeepsItsConfigs(t *testing.T) {
	w, _ := playScene(t, checkedTable(t, configured("retention.ms=60000"), i18n.EN).Link)
	r, err := CheckWorld(w)
	require.NoError(t, err)
	w, _ = playScene(t, r.Table(speaker(t, i18n.EN), "sandbox").Link)
	assert.EqualValues(t, 60000, configOf(t, w, "events").RetentionMs)
}

func TestConfigsDoNotChangeWhatACellShows(t *testing.T) {
	for _, configs := range []string{"cleanup.policy=compact,segment.ms=1,delete.retention.ms=0",
		"retention.ms=1,segment.ms=1", "retention.bytes=1", "flush.messages=1",
		"max.message.bytes=1024", "remote.storage.enable=true,local.retention.ms=1"} {
		t.Run(configs, func(t *testing.T) {
			r := check(t, read(t, configured(configs)), "all")
			for column, cell := range r.Table(speaker(t, i18n.EN), "sandbox").Rows[0].Cells {
				checkScene(t, r, 0, column, cell.Link)
			}
		})
	}
}
