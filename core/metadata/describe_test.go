package metadata

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
)

// TestKafkaSaysTheSame: what was recorded of Kafka's own classes is what is printed here.
func TestKafkaSaysTheSame(t *testing.T) {
	text, err := os.ReadFile("testdata/describe.txt")
	require.NoError(t, err)
	cases := strings.Split(strings.TrimSuffix(string(text), "\n----\n"), "\n----\n")
	dynamic := map[string]bool{}
	for _, name := range strings.Fields(cases[0]) {
		dynamic[name] = true
	}
	recorded := DefaultConfig()
	for _, name := range Names() {
		if ours(name, false) && !recorded.lacks(name) {
			require.Equal(t, dynamic[name], Dynamic(name), name)
		}
	}
	require.Len(t, cases[1:], 3)
	for _, c := range cases[1:] {
		var lines []string
		for line := range strings.Lines(c) {
			if !strings.HasPrefix(line, "#") {
				lines = append(lines, strings.TrimSuffix(line, "\n"))
			}
		}
		start := DefaultConfig()
		start.ELR = 0 // the classes were asked without a controller
		start.Settings = given(lines[0])
		for _, s := range start.Settings {
			require.NoError(t, start.Set(s))
		}
		m := First(1, start.Frozen())
		for i, id := range []api.NodeID{0, 1} {
			m, err = m.Override(start.Frozen(), id, given(lines[1+i]))
			require.NoError(t, err)
		}
		topic := &Topic{Name: "t", Settings: given(lines[3])}
		got := m.Describe(&start, topic, 1, true)
		got = append(got, m.Describe(&start, nil, 1, true)...)
		got = append(got, m.Describe(&start, nil, 0, true)...)
		require.Equal(t, comparable(lines[4:]), comparable(got))
	}
}

// comparable leaves out the topics of coordinators, which have fewer partitions here, and the
// settings of tiered storage, leader rebalancing and replication throttles, the switch of the
// cleaner, the size of a fetch and the retention of offsets, which were not recorded.
func comparable(lines []string) string {
	var out []string
	for _, line := range lines {
		if !strings.Contains(line, ".num.partitions=") && !strings.Contains(line, "remote.") &&
			!strings.Contains(line, "balance.") && !strings.Contains(line, ".throttled.") &&
			!strings.Contains(line, "local.retention.") &&
			!strings.Contains(line, "offsets.retention.") &&
			!strings.Contains(line, "replica.fetch.max.bytes") &&
			!strings.Contains(line, "auto.create.topics.enable") &&
			!strings.Contains(line, "log.cleaner.enable") {
			out = append(out, line)
		}
	}
	return strings.Join(out, "\n")
}

func given(line string) []Setting {
	var out []Setting
	for _, word := range strings.Fields(line)[1:] {
		key, value, _ := strings.Cut(word, "=")
		out = append(out, Setting{Key: key, Value: value})
	}
	return out
}

// TestARunningBrokerRefuses in the words that Kafka's own classes gave.
func TestARunningBrokerRefuses(t *testing.T) {
	start := DefaultConfig().Frozen()
	m := First(1, start)
	for line, want := range map[string]string{
		"x log.retention.check.interval.ms=1000": "Cannot update these configs dynamically: " +
			"Set(log.retention.check.interval.ms)",
		"x log.retention.hours=1": "Cannot update these configs dynamically: " +
			"Set(log.retention.hours)",
		"x log.cleaner.backoff.ms=-1": "Invalid value -1 for configuration " +
			"log.cleaner.backoff.ms: Value must be at least 0",
		"x log.cleaner.backoff.ms=x": "Invalid value x for configuration " +
			"log.cleaner.backoff.ms: Not a number of type LONG",
		"x log.segment.bytes=2048": "Invalid value 2048 for configuration log.segment.bytes: " +
			"Value must be at least 1048576",
		"x log.retention.ms=0": "requirement failed: log.retention.ms must be unlimited (-1) or, " +
			"greater than or equal to 1",
		"x log.cleanup.policy=compactt": "Invalid value compactt for configuration " +
			"log.cleanup.policy: String must be one of: compact, delete",
		"x log.cleaner.threads=3": "Invalid value org.apache.kafka.common.config." +
			"ConfigException: Log cleaner threads cannot be increased to more than double the " +
			"current value 1 for configuration Invalid dynamic configuration",
	} {
		_, err := m.Override(start, 0, given(line))
		require.EqualError(t, err, want)
	}
	_, err := m.Override(start, 1, given("x min.insync.replicas=2"))
	require.ErrorContains(t, err, "Broker-level min.insync.replicas cannot be altered")
	_, err = m.Override(start, 0, []Setting{{Key: "min.insync.replicas", Gone: true}})
	require.ErrorContains(t, err, "Cluster-level min.insync.replicas cannot be removed")
}

// TestTheStrongestSourceCounts, and what is taken back uncovers the next one.
func TestTheStrongestSourceCounts(t *testing.T) {
	start := DefaultConfig()
	start.Settings = given("x log.retention.hours=24")
	require.NoError(t, start.Set(start.Settings[0]))
	shared := start.Frozen()
	topic := Topic{Name: "t", Settings: given("x segment.bytes=2097152")}
	topic.Config = topic.Over(&shared.Log)
	m := First(1, shared).WithTopic(0, topic)
	require.Equal(t, int64(86_400_000), m.Topics[0].Config.RetentionMs)

	tell := func(id api.NodeID, list ...Setting) {
		next, err := m.Override(shared, id, list)
		require.NoError(t, err)
		m = next
	}
	tell(0, given("x log.retention.ms=5000 log.segment.bytes=3145728")...)
	require.Equal(t, int64(5000), m.Topics[0].Config.RetentionMs)
	require.Equal(t, int64(2<<20), m.Topics[0].Config.SegmentBytes, "the topic has its own")
	tell(2, given("x log.retention.ms=7000")...)
	require.Equal(t, int64(7000), m.ConfigOf(2, shared).Log.RetentionMs)
	require.Equal(t, int64(5000), m.ConfigOf(1, shared).Log.RetentionMs)
	tell(0, Setting{Key: "log.retention.ms", Gone: true})
	require.Equal(t, int64(86_400_000), m.Topics[0].Config.RetentionMs)
	require.Equal(t, int64(7000), m.ConfigOf(2, shared).Log.RetentionMs)
	require.Equal(t, int64(3<<20), m.ConfigOf(2, shared).Log.SegmentBytes, "from all")
}

func TestDescribeListsOnlyTheSettingsOfTheVersion(t *testing.T) {
	for version, has := range map[string]bool{"4.2": false, "4.4": true} {
		start := DefaultConfig()
		require.True(t, start.Release(version))
		m := First(1, start.Frozen())
		for _, topic := range []*Topic{nil, {Name: "t", Config: start.Log.Frozen()}} {
			text := strings.Join(m.Describe(&start, topic, 1, true), "\n")
			require.Equal(t, has, strings.Contains(text, "remote.copy.lag.ms=0 "), version)
		}
		err := start.Set(Setting{Key: "log.remote.copy.lag.ms", Value: "5"})
		require.Equal(t, has, err == nil, version)
	}
}
