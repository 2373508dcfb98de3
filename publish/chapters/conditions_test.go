package chapters

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/assets"
)

// paceSettings only make a machine quick, steady or small enough to watch.
var paceSettings = strings.Fields(`batch.size broker.heartbeat.interval.ms connections.max.idle.ms
	group.consumer.heartbeat.interval.ms group.consumer.min.heartbeat.interval.ms group.protocol
	highwater.first.producer.id highwater.jitter linger.ms log.cleaner.backoff.ms
	metadata.max.age.ms metadata.max.idle.ms offsets.topic.num.partitions reconnect.backoff.ms
	session.timeout.ms`)

// unnamedSettings has the words in which a machine tells a setting. There are none if no result of
// that machine rests on it. Like paceSettings, it is model-labelled.
var unnamedSettings = map[string]map[string]string{
	"machine-acks":     {"auto.leader.rebalance.enable": ""},
	"machine-bookmark": {"auto.commit.interval.ms": "every 100 ms here", "auto.offset.reset": ""},
	"machine-cleanup":  {"internal.segment.bytes": "two records here", "enable.idempotence": ""},
	"machine-retries":  {"enable.idempotence": "Idempotence off"},
	"machine-deleted-key": {"cleanup.policy": "a cleaner pass", "enable.idempotence": "",
		"max.in.flight.requests.per.connection": "", "auto.offset.reset": ""},
	"machine-two-sites": {
		"broker.session.timeout.ms":           "",
		"emit.heartbeats.enabled":             "",
		"emit.checkpoints.interval.seconds":   "syncs the commit every 3 s",
		"log.initial.task.delay.ms":           "",
		"mirror.metadata.refresh.interval.ms": "3 s here, and a minute by default",
		"mirror.version":                      "KIP-1279",
		"replication.policy.class":            "keeps the topic's name",
		"sync.group.offsets.enabled":          "by default not at all",
		"sync.group.offsets.interval.seconds": "syncs the commit every 3 s",
	},
}

func TestAMachineTellsTheSettingsOnWhichItsResultsRest(t *testing.T) {
	setUp := regexp.MustCompile(`(?m)^(cluster|topic|producer|consumer|mirrormaker) (.*\\\n)*.*`)
	setting := regexp.MustCompile(` (\w+\.[\w.]+)=`)
	english := regexp.MustCompile(`(?m)^(because )?en: .*`)
	for _, id := range assets.LessonNames() {
		if !strings.HasPrefix(id, "machine-") {
			continue
		}
		source := string(readLesson(t, id))
		told := strings.Join(english.FindAllString(source, -1), "\n")
		commands := strings.Join(setUp.FindAllString(source, -1), " ")
		settings := setting.FindAllStringSubmatch(commands, -1)
		assert.NotEmpty(t, settings, id)
		for _, found := range settings {
			words, isUnnamed := unnamedSettings[id][found[1]]
			if !isUnnamed {
				words = "`" + found[1]
			}
			assert.True(t, strings.Contains(told, words) || slices.Contains(paceSettings, found[1]),
				"%s does not tell its %s", id, found[1])
		}
	}
}
