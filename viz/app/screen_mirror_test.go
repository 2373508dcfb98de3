//go:build full

package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/viz/draw"
)

func TestMirrorPicturesMatchTheirCaptions(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct{ lesson, stop, shown, hidden string }{
		{"epoch-ratchet", "begun", "EPOCH_FENCING", "18"},
		{"epoch-ratchet", "guess", "B: epoch 10", "18"},
		{"epoch-ratchet", "leap", "epoch 7", ""},
		{"failover", "position", "STOPPING", "bump threshold"},
		{"failover", "aborted", "STOPPED", "fenced in"},
		{"pause-resume", "states", "PAUSING", "Cluster A"},
		{"first-mirror", "changed", "replicas", ""},
		{"offsets-mm2", "batches", "MirrorMaker", ""},
		{"failback", "own", "LME 0", ""},
		{"failback", "cut", "LOG_ALIGNMENT", "EPOCH_FENCING"},
		{"failback", "switched", "#510", "lost"},
		{"unclean-source", "alone", "brokers 2, 3 offline", "missing"},
		{"unclean-source", "guess", "#5", "missing"},
		{"unclean-source", "decided", "the prototype truncates", ""},
		{"wrong-address", "connected", "cluster ID mismatch", "missing"},
		{"offsets-mm2", "price", "offset syncs", ""},
		{"when-it-fails", "ladder", "offline", ""},
		{"when-it-fails", "guess", "failed attempts: 20|", "no retries left"},
		{"when-it-fails", "waits", "no retries left", ""},
		{"when-it-fails", "ladder", "failed attempts: 6 of 20", "×"},
		{"drill", "guess", "|?|", "replicated"},
		{"drill", "home", "duplicates", ""},
	} {
		do(t, s, "lesson "+c.lesson, "seek stop="+c.stop)
		for _, size := range stageSizes {
			text := strings.Join(stageTexts(s, size), "|")
			assert.Contains(t, text, c.shown, "%s %s %v", c.lesson, c.stop, size)
			if c.hidden != "" {
				assert.NotContains(t, text, c.hidden, "%s %s %v", c.lesson, c.stop, size)
			}
		}
	}
}

func TestMirrorDiagramsFollowTheSimulation(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct {
		lesson, setting, stop string
		times                 map[string]int
	}{
		{"offsets-mm2", "codec=none", "processes",
			map[string]int{"Kafka Connect cluster": 1, "fetcher thread": 1, "A.orders": 1}},
		{"offsets-mm2", "codec=none", "batches",
			map[string]int{"zstd · 2630": 2, "zstd": 2, "writes uncompressed": 1}},
		{"offsets-mm2", "codec=zstd", "batches",
			map[string]int{"zstd · 2630": 2, "zstd": 3, "decompresses": 1, "compresses again": 1}},
		{"first-mirror", "mirrors=1", "components",
			map[string]int{"MirrorFetcherThread": 1, "ClusterMirrorCoordinator": 1}},
		{"first-mirror", "mirrors=2", "threads", map[string]int{"MirrorFetcherThread": 3,
			"its own credentials": 2, "bills-0, bills-1": 1, "ClusterMirrorCoordinator": 0}},
	} {
		do(t, s, "lesson "+c.lesson, "set "+c.setting, "seek stop="+c.stop)
		for _, size := range stageSizes {
			text := strings.Join(stageTexts(s, size), "|")
			for label, n := range c.times {
				assert.Equal(t, n, strings.Count(text, label), "%s, %v: %s", label, size, text)
			}
		}
	}
}

func TestMissingRecordsAreMarkedAfterTheAnswer(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson unclean-source", "picture full", "seek stop=guess", "answer guess 0")
	for _, size := range stageSizes {
		text := strings.Join(stageTexts(s, size), "|")
		assert.Contains(t, text, "missing in A: 2", size)
		assert.NotContains(t, text, "Weakened rule", size)
	}
}

func TestMirroredRecordIsSelectableAfterSourceTopicIsDeleted(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson when-it-fails", "seek stop=deleted", "select orders-0/2b1/0")
	assert.Contains(t, strings.Join(stageTexts(s, stageSizes[0]), "|"), "CRC")
}

func TestMirrorSlidersFindTheirThresholds(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct{ lesson, stop, setting, outcome string }{
		{"failover", "own", "late=0", "No orders lost"},
		{"failover", "own", "late=6", "6 lost"},
		{"when-it-fails", "waits", "outage=45m", "The mirror caught up"},
		{"when-it-fails", "waits", "outage=1h", "The mirror gave up"},
		{"migration", "read", "patience=10ms", "40 missing in B"},
		{"migration", "read", "patience=30s", "40 read twice"},
		{"migration", "read", "patience=1m", "No loss, no rereads"},
		{"offsets-mm2", "price", "at=350", "349 read twice"},
		{"offsets-mm2", "price", "at=700", "93 read twice"},
	} {
		do(t, s, "lesson "+c.lesson, "set "+c.setting, "seek stop="+c.stop)
		assert.Contains(t, thingsByPath(s)["cluster:2/outcome"].Say, c.outcome, c.setting)
	}
}

func TestMirrorPartsWaitToBeNamed(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none"})
	for _, c := range []struct{ lesson, stop, text string }{
		{"failover", "guess", "FAILED"},
		{"failover", "own", "stopped at"},
		{"failover", "aborted", "lost: 2"},
		{"migration", "stopped", "billing"},
		{"drill", "lost", "missing at failover"},
		{"unclean-source", "guess", "broker 1 offline"},
	} {
		do(t, s, "lesson "+c.lesson, "picture subject", "seek stop="+c.stop)
		assert.NotContains(t, strings.Join(stageTexts(s, stageSizes[0]), "|"), c.text, c.stop)
		do(t, s, "picture full")
		assert.Contains(t, strings.Join(stageTexts(s, stageSizes[0]), "|"), c.text, c.stop)
	}
}

func TestAMirrorOnAPhoneNamesItsTopicLagAndActivity(t *testing.T) {
	s := open(t, Options{Lang: "en", Chrome: Canvas, Motion: "none"})
	do(t, s, "lesson pause-resume", "seek stop=copied")
	text := stageText(s, draw.P(390, 520))
	for _, want := range []string{"orders-0", "lag: 0", "replicating from offset 4"} {
		assert.Contains(t, text, want)
	}
}

func TestAMirrorTriesBeforeItsDivergenceIsMarked(t *testing.T) {
	s := open(t, Options{Start: "unclean-source", Chrome: Canvas, Lang: "en", Motion: "full"})
	assert.Equal(t, []string{
		"source unreachable|",
		"fetch from offset 5|",
		"Fetch: logs diverge|missing in A: 2",
	}, changesOnTheWay(t, s, "decided", func() string {
		things := thingsByPath(s)
		return things["mirror"].Say + "|" + things["cluster:2/losses"].Say
	}))
}
