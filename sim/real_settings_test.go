package sim_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/log"
	"highwater/sim"
	"highwater/sim/line"
	"highwater/sim/settings"
)

const twoClusters = "cluster; cluster; topic t; mirrormaker mm from=1 on=2 "

func giveAll(r *sim.Run, lines string) error { return give(r, strings.Split(lines, "; ")...) }

// Settings that operators quoted in their reports.
func TestQuotedSettingsAreNotCalledUnknown(t *testing.T) {
	src, err := os.ReadFile("testdata/quoted-settings.txt")
	require.NoError(t, err)
	for text := range strings.SplitSeq(strings.TrimSpace(string(src)), "\n") {
		err := giveAll(sim.NewRun(), "cluster; topic t; "+text)
		switch {
		case strings.Contains(text, "message.timeout.ms"):
			require.ErrorContains(t, err, "Java client; expected delivery.timeout.ms")
		default:
			require.NoError(t, err, text)
		}
	}
}

func TestEverySettingOfKafkaIsKnownToItsOwner(t *testing.T) {
	for prefix, owner := range map[string]settings.Owner{
		"cluster ": settings.Broker, "cluster; producer p ": settings.Producer,
		"cluster; topic t; consumer c t group=g ": settings.Consumer,
		twoClusters: settings.MirrorMaker,
	} {
		for _, name := range owner.Names() {
			if !strings.Contains(name, ".") && owner == settings.MirrorMaker {
				continue // Connect's own, or an argument of the verb
			}
			if err := giveAll(sim.NewRun(), prefix+name+"=1"); err != nil {
				require.Equal(t, line.ErrSetting, err.(*line.Error).Key, "%s: %v", name, err)
			}
		}
	}
	rules, _ := log.RulesOf(log.V42)
	removedIn40 := slices.DeleteFunc(settings.Topic.Names(),
		func(name string) bool { return slices.Contains(rules.Keys(), name) })
	require.Equal(t, []string{"message.downconversion.enable", "message.format.version",
		"message.timestamp.difference.max.ms"}, removedIn40)
}

func TestUnmodelledSettingsAreNamedInAWarning(t *testing.T) {
	for lines, want := range map[string]string{
		"cluster num.io.threads=8 log.retention.ms=5 listeners=PLAINTEXT://:9092": "each of " +
			"num.io.threads, listeners. Kafka accepts it",
		"cluster listener.name.internal.ssl.protocol=TLS":          "internal.ssl.protocol. Kafka",
		"cluster; configure b1 num.io.threads=9":                   "num.io.threads. Kafka",
		"cluster version=3.9; topic t message.format.version=3.0":  "format.version. Kafka",
		"cluster; producer p; restart p interceptor.classes=a.B":   "interceptor.classes. Kafka",
		"cluster; producer p batch.num.messages=5":                 "messages. Only librdkafka",
		"cluster; topic t; consumer c t group=g fetch.min.bytes=5": "fetch.min.bytes. Kafka",
		twoClusters + "A->B.enabled=true B.producer.linger.ms=5":   "linger.ms. Kafka accepts",
		twoClusters + "offset.flush.interval.ms=5":                 "it needs a prefix",
	} {
		r, last := sim.NewRun(), event.Step{}
		for text := range strings.SplitSeq(lines, "; ") {
			var err error
			last, err = begin(r, text)
			require.NoError(t, err, lines)
		}
		require.Contains(t, last.Words, want, lines)
		require.Equal(t, event.ConfigWarning, last.Events[len(last.Events)-1].Kind, lines)
	}
}

func TestAWrongSettingSaysWhoseItIsOrWhatWasMeant(t *testing.T) {
	const consumer = "cluster; topic t; consumer c t group=g "
	for lines, want := range map[string]string{
		"cluster num.io.thread=8": "did you mean num.io.threads?",
		"cluster num.partition=8": "did you mean num.partitions?",
		"cluster transaction.remove.expired.transaction.cleanup.intervall.ms=1": "interval.ms?",
		"cluster retention.ms=5":                 "a topic setting; did you mean log.retention.ms?",
		"cluster acks=1":                         `"acks" is a producer setting`,
		"cluster bootstrap.servers=a":            "is a client setting",
		"cluster num.partitions=0":               "Invalid value 0 for configuration num.partit",
		"cluster num.partitions=50; topic t":     "num.partitions=50 is out of range",
		"cluster; configure b2 num.io.threads=9": "there is no broker",
		"cluster; producer p lingr.ms=5":         "did you mean linger.ms?",
		"cluster; producer p max.poll.records=5": "is a consumer setting",
		"cluster; producer p tasks.max=5":        "is a MirrorMaker 2 setting",
		consumer + "fetch.wait.max.ms=5":         "Java client; expected fetch.max.wait.ms",
		consumer + "message.timeout.ms=5":        "is a producer setting",
		consumer + "num.partitions=5":            "is a broker setting",
		twoClusters + "A->B.task.max=5":          "did you mean A->B.tasks.max?",
		twoClusters + "A.consumer.acks=1":        `"A.consumer.acks" is a producer setting`,
		twoClusters + "replication.policy.class=Mine": "expected org.apache.kafka.connect.mirror." +
			"IdentityReplicationPolicy",
	} {
		require.ErrorContains(t, giveAll(sim.NewRun(), lines), want, lines)
	}
	for text, want := range map[string]string{ // Kafka's own rejections
		"topic u retension.ms=5":           "retension.ms; did you mean retention.ms?",
		"alter t log.retention.ms=5":       "is a broker setting; did you mean retention.ms?",
		"topic u message.format.version=3": "Unknown topic config name: message.format.version",
		"configure num.partitions=5":       "dynamically: Set(num.partitions)",
	} {
		r := sim.NewRun()
		mustRun(t, r, "cluster", "topic t")
		step, err := begin(r, text)
		require.NoError(t, err)
		require.Equal(t, event.ConfigRefused, step.Events[0].Kind)
		require.True(t, strings.HasSuffix(step.Words, want), step.Words)
	}
}

func TestBrokersSupplyWhatATopicLeavesOut(t *testing.T) {
	for args, want := range map[string][2]int{
		"": {4, 2}, "partitions=1": {1, 2}, "replicas=1": {4, 1}, "partitions=2 replicas=3": {2, 3},
		"assignment=(b1)": {1, 1},
	} {
		r := sim.NewRun()
		mustRun(t, r, "cluster brokers=3 num.partitions=4 default.replication.factor=2",
			"topic t "+args)
		parts := r.W.Topics()[0].Parts
		require.Equal(t, want, [2]int{len(parts), len(parts[0].Replicas)}, args)
	}
	r := sim.NewRun()
	mustRun(t, r, "cluster", "cluster brokers=3 mirror.version=1 default.replication.factor=2",
		"topic t", "mirror m start from=1 on=2")
	target := &r.W.Clusters[1]
	require.Len(t, target.Partition(target.Image().TopicIndex("t"), 0).Replicas, 2)
}

func TestACopyThatKeepsItsNameIsStillAnotherTopic(t *testing.T) {
	r := sim.NewRun()
	events := mustRun(t, r, "cluster", "cluster", "topic t", "producer p", "produce p t count=10",
		"delete-records t before=4", "consumer c t group=g auto.offset.reset=earliest", "wait 10s",
		"mirrormaker mm from=1 on=2 offset.lag.max=0 sync.group.offsets.enabled=true "+
			"replication.policy.class=org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
		"wait 3m", "close c", "produce p t count=3", "consumer d t group=g on=2", "wait 10s")
	require.EqualValues(t, 3, r.W.Member("d").Records)
	require.Zero(t, r.W.Counters().Reread, "offsets 6 to 8 are other records in the copy")
	for cluster, kind := range []event.Kind{event.Synced, event.Translated} {
		i := slices.IndexFunc(events, func(e event.Event) bool { return e.Kind == kind })
		require.Equal(t, r.W.Clusters[cluster].Image().TopicIndex("t"), events[i].Topic)
	}
}
