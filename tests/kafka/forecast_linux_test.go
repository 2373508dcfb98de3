//go:build full

package kafka

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/forecast"
)

const forecastBroker = "log.retention.check.interval.ms:2000,log.cleaner.backoff.ms:1000,"

var forecastTopics = []struct{ name, topic string }{
	{"by-time", "rate:10kB/s,retention.ms:8s,segment.ms:14500ms"},
	{"quiet", "rate:0,retention.ms:20s"},
	{"by-size", "rate:200kB/s,record:10kB,retention.bytes:3MiB,segment.bytes:1MiB"},
	{"compact-by-ratio", "cleanup.policy:compact,rate:200kB/s,record:10kB,live:2500kB," +
		"segment.bytes:1MiB,delete.retention.ms:20s"},
	{"compact-by-lag", "cleanup.policy:compact,rate:10kB/s,live:300kB," +
		"min.cleanable.dirty.ratio:0.9,max.compaction.lag.ms:10s,delete.retention.ms:15s"},
	{"compact-quiet", "cleanup.policy:compact,rate:0,segment.ms:5s,delete.retention.ms:5s"},
	{"both-expiring", "cleanup.policy:compact_delete,rate:10kB/s,live:50kB,retention.ms:8s," +
		"segment.ms:15s"},
	{"both-merging", "cleanup.policy:compact_delete,rate:10kB/s,live:50kB,retention.ms:20s," +
		"segment.ms:6s,delete.retention.ms:9s"},
}

// lateness is the allowance for polling, for the cleaner's work and for a busy machine.
const lateness = time.Second

func TestForecastsMatchARealBroker(t *testing.T) {
	c := installKafka(t)
	all := nodes
	nodes = nodes[:1]
	t.Cleanup(func() { nodes = all })
	c.properties = func(int32) string { return "log.cleaner.backoff.ms=1000\n" }
	c.keepLogsInMemory()
	c.startBrokers()

	var running sync.WaitGroup
	workloads := make([]*workload, len(forecastTopics))
	for i, f := range forecastTopics {
		topic, err := forecast.Parse(forecastBroker + f.topic)
		require.NoError(t, err)
		c.createForecastTopic(f.name, topic)
		workloads[i] = &workload{cluster: c, name: f.name, topic: topic}
	}
	for _, w := range workloads {
		running.Go(w.write)
		running.Go(w.watch)
	}
	running.Wait()
	for _, w := range workloads {
		t.Run(w.name, func(t *testing.T) { compareForecast(t, w) })
	}
}

// keepLogsInMemory takes the disk out of the first broker's timing. The cleaner syncs every segment
// that it writes, and on a disk that waits for whatever other programs have written.
func (c *cluster) keepLogsInMemory() {
	dir, err := os.MkdirTemp("/dev/shm", "highwater-logs-")
	require.NoError(c.t, err)
	c.t.Cleanup(func() { assert.NoError(c.t, os.RemoveAll(dir)) })
	require.NoError(c.t, os.Symlink(dir, filepath.Join(c.dir, "data-1")))
}

func (c *cluster) createForecastTopic(name string, topic forecast.Topic) {
	configs := map[string]*string{
		forecast.CleanupPolicy: new(topic.Policy().String()),
		forecast.DirtyRatio:    new(fmt.Sprint(float64(topic.Value(forecast.DirtyRatio)) / 1e6)),
	}
	for _, key := range []string{forecast.RetentionMs, forecast.RetentionBytes, forecast.SegmentMs,
		forecast.SegmentBytes, forecast.DeleteRetention, forecast.MaxLag} {
		if n := topic.Value(key); n != forecast.Unlimited {
			configs[key] = new(strconv.FormatInt(n, 10))
		}
	}
	_, err := c.admin.CreateTopic(c.t.Context(), 1, 1, configs, name)
	require.NoError(c.t, err)
	c.waitForISR(1, name)
}

// checkGuarantee leaves out the size, whose guarantee holds only right after a check.
func checkGuarantee(t *testing.T, a forecast.Answer, seen spread) {
	if a.Unit == forecast.Bytes {
		return
	}
	if seen.count > 0 {
		assert.False(t, a.Forever, a.Kind)
		assert.GreaterOrEqual(t, seen.min, a.Min-pollEvery.Milliseconds(), a.Kind)
	}
	if !a.Never {
		assert.False(t, seen.never, a.Kind)
		assert.LessOrEqual(t, seen.max, a.Max+lateness.Milliseconds(), a.Kind)
	}
}

// compareForecast wants each observed end inside the predicted range, and near the predicted end.
// A short run does not meet every timing of the checks, so it may fall short by one interval.
func compareForecast(t *testing.T, w *workload) {
	result, err := w.topic.Forecast()
	require.NoError(t, err)
	interval := w.topic.Value(forecast.RetentionCheck)
	for kind, seen := range w.observed() {
		want, ok := result.Answer(kind)
		require.True(t, ok, kind)
		checkGuarantee(t, want, seen)
		if want.Forever {
			continue
		}
		want = want.Typical[0]
		t.Logf("%s: predicted %d to %d %s (never: %t), observed %d to %d (never: %t)",
			kind, want.Min, want.Max, want.Unit, want.Never, seen.min, seen.max, seen.never)
		if !assert.Equal(t, want.Never, seen.never, kind) || want.Never {
			continue
		}
		outside, inside := lateness.Milliseconds(), interval
		if want.Unit == forecast.Bytes {
			perSecond := w.topic.Value(forecast.Rate) / secondsPerDay
			outside, inside = outside*perSecond/1000, inside*perSecond/1000
		}
		outside += want.Tolerance
		assert.GreaterOrEqual(t, seen.min, want.Min-outside, kind)
		assert.LessOrEqual(t, seen.min, want.Min+outside+inside, kind)
		assert.GreaterOrEqual(t, seen.max, want.Max-outside-inside, kind)
		assert.LessOrEqual(t, seen.max, want.Max+outside, kind)
	}
}
