package symptom

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/explain/forecast"
	"highwater/ops/layout"
	"highwater/text/amount"
	"highwater/viz/form"
)

func setupOf(t *testing.T, values form.Values, text string) form.Setup {
	setup, err := form.Setup{Values: values}.With(forecast.Entries(text))
	require.NoError(t, err, text)
	return setup
}

// rule says under how many symptoms a cause stands, for some values that are separated by spaces.
type rule struct {
	cause  string
	counts map[int]string
}

// check counts the symptoms that are offered with the values.
func check(t *testing.T, values form.Values, rules []rule) {
	for _, r := range rules {
		require.Contains(t, causes(), r.cause)
		for want, cases := range r.counts {
			for text := range strings.SplitSeq(cases, " ") {
				got := 0
				for _, s := range listOf(setupOf(t, values, text), amount.EN).symptoms {
					if s.isOffered && slices.Contains(s.causes, r.cause) {
						got++
					}
				}
				assert.Equal(t, want, got, "%s under %q", r.cause, text)
			}
		}
	}
}

// in is the counts of a rule. An empty text stands for the defaults.
type in = map[int]string

func TestWhichCausesATopicHas(t *testing.T) {
	const compact, tiered = "cleanup.policy:compact", "remote.storage.enable:true"
	const sized = "retention.bytes:1GB"
	check(t, form.TopicValues{}, []rule{
		{"upload-first", in{2: tiered, 0: ""}},
		{"no-retention", in{2: compact, 0: " cleanup.policy:compact_delete"}},
		{"no-age-limit", in{1: "retention.ms:-1", 0: " " + compact}},
		{"whole-segments", in{3: " note.unread:cleanup.policy",
			0: "retention.ms:-1 " + compact}},
		{"size-per-partition", in{2: sized + " note.unread:retention.bytes",
			0: " " + sized + "," + tiered}},
		{"no-size-limit", in{1: "", 0: sized + " " + tiered + " " + compact}},
		{"size-wins", in{1: sized, 0: " " + sized + "," + compact}},
		{"active-segment", in{2: "", 4: compact}},
		{"key-overwritten", in{2: compact, 0: ""}},
		{"no-compaction", in{2: "", 0: compact + " note.unread:cleanup.policy"}},
		{"cleaner-off", in{2: "log.cleaner.enable:false " + compact + ",log.cleaner.threads:0",
			0: ""}},
		{"dirty-ratio", in{1: "", 0: "max.compaction.lag.ms:1d"}},
		{"min-lag", in{1: "min.compaction.lag.ms:1", 0: ""}},
		{"broker-only", in{1: "", 2: "offsets.retention.minutes:1"}},
	})
	for text, roll := range map[string]string{"": "segment.ms", compact: "segment.ms",
		"max.compaction.lag.ms:1d":            "segment.ms",
		compact + ",max.compaction.lag.ms:7d": "segment.ms",
		compact + ",max.compaction.lag.ms:1d": "max.compaction.lag.ms"} {
		l := newList(amount.EN)
		l.unread = []string{"segment.ms", "max.compaction.lag.ms"}
		l.setup = setupOf(t, form.TopicValues{}, text)
		l.topic(l.setup.Values.(form.TopicValues).Topic())
		assert.Equal(t, roll, l.values["roll"], text)
	}
}

func TestWhichCausesAProducerHas(t *testing.T) {
	const plain, flight = "enable.idempotence:false", ",max.in.flight.requests.per.connection:1"
	const safe = "enable.idempotence:true transactional:true retries:0 acks:0"
	check(t, form.Producer{}, []rule{
		{"acks-none", in{3: "acks:0 client:Sarama,acks:0", 0: " client:kafka-go,acks:0"}},
		{"acks-leader", in{1: "acks:1 client:kafka-go,acks:1", 0: " acks:1,note.unread:acks"}},
		{"acks-latency", in{1: "", 0: "acks:1"}},
		{"no-retries", in{2: "retries:0", 0: ""}},
		{"retry-duplicates", in{1: " " + plain + " client:Sarama,acks:0", 0: safe}},
		{"retry-overtaken", in{1: plain, 0: safe + " " + plain + flight}},
		{"one-in-flight", in{1: plain + flight + " client:Sarama,retries:9" + flight,
			0: plain + " retries:0" + flight + " transactional:true" + flight}},
		{"java-defaults", in{3: "", 1: "transactional:true", 0: plain + " client:Java-4.x"}},
		{"old-java-deadline", in{3: "client:Java-1.0-2.0", 0: " client:Sarama"}},
		{"sarama-deadline", in{3: "client:Sarama"}}, {"java-deadline", in{3: ""}},
		{"java-metadata", in{3: "", 0: "client:Sarama"}},
		{"reconnects", in{2: " client:.NET", 0: "client:Sarama"}},
		{"librdkafka-queue", in{1: "client:librdkafka", 0: ""}},
		{"kafka-go-batch", in{1: "client:kafka-go", 0: ""}},
		{"java-buffer", in{2: "", 0: "client:Sarama"}},
		{"transaction-log", in{2: "transactional:true", 0: ""}},
		{"spring-transaction", in{1: "transactional:true", 0: "client:Sarama,transactional:true"}},
	})
}

func TestWhichCausesAConsumerHas(t *testing.T) {
	const auto, manual = "enable.auto.commit:true", "enable.auto.commit:false"
	const spring, java = "client:Spring", "client:Java"
	check(t, Consumer, []rule{
		{"manual-commit", in{2: manual, 0: " " + spring + "," + manual}},
		{"auto-commit-late", in{1: " " + spring + "," + auto + " " + manual + " " + spring,
			0: "client:Flink"}},
		{"auto-commit-early", in{2: "", 0: manual}},
		{"starts-at-end", in{3: " client:Streams,auto.offset.reset:latest",
			0: "auto.offset.reset:earliest client:Streams client:Connect client:kafka-go"}},
		{"reset-only-once", in{2: "", 3: "auto.offset.reset:none"}},
		{"framework-commits", in{1: manual + " " + java + "," + manual,
			0: " client:Sarama," + manual}},
		{"open-transaction", in{3: java + ",isolation.level:read_committed", 2: " client:KafkaJS",
			1: java + " isolation.level:read_uncommitted"}},
		{"seek", in{1: "", 0: java}},
		{"java-commits", in{4: java + " " + java + ",ack-mode:manual"}},
		{"java-start", in{1: java}}, {"flink-start", in{4: "client:Flink"}},
		{"zookeeper-start", in{3: "client:ZooKeeper"}}, {"streams-start", in{2: "client:Streams"}},
		{"spring-manual", in{3: spring + ",ack-mode:manual_immediate", 0: spring}},
		{"spring-errors", in{1: spring, 0: ""}},
		{"spring-concurrency", in{2: spring, 0: ""}},
		{"job-rate", in{1: "client:Spark", 0: ""}},
	})
}

func TestWhichCausesAMirrorAndABrokerHave(t *testing.T) {
	const identity = "replication.policy.class:Identity"
	check(t, form.MirrorValues{}, []rule{
		{"copy-prefixed", in{2: "", 0: identity + " note.unread:replication.policy.class"}},
		{"identity-loop", in{1: identity, 0: ""}},
		{"sync-off", in{2: "",
			0: "sync.group.offsets.enabled:true note.unread:sync.group.offsets.enabled"}},
	})
	check(t, Replication, []rule{
		{"single-why", in{2: copies("1", ""), 0: " " + copies("2", "")}},
		{"default-replicas", in{2: "", 0: copies("1", "")}},
		{"no-spare-why", in{1: copies("2", "2"), 0: copies("1", "1") + " " + copies("2", "1")}},
		{"too-few-why", in{2: copies("2", "3"), 1: copies("1", "2"), 0: copies("2",
			"2") + " " + copies("", "2")}},
		{"minimum-bypassed", in{2: copies("", "2"), 1: copies("", "1")}},
		{"unclean-on", in{1: unclean + ":true", 0: ""}},
	})
}

func copies(replicas, inSync string) string {
	return factor + ":" + replicas + "," + minISR + ":" + inSync
}

func TestTheHeadlineOnReplicasNamesTheWeakestPoint(t *testing.T) {
	const oneCopyOfOffsets = "," + offsetsFactor + ":1"
	for text, want := range map[string]string{
		copies("1", "2"): "too-few", copies("1", "1") + oneCopyOfOffsets: "single",
		copies("2", "2") + oneCopyOfOffsets: "groups-stop", copies("2", "2"): "no-spare",
		copies("3", "1"): "spare", copies("3", ""): "needs-replicas",
		copies("", "2"): "needs-replicas",
		"":              "needs-replicas", largestBatch + ":1": "largest",
		copies("3", "") + "," + largestBatch + ":1": "needs-replicas",
	} {
		key, _ := newList(amount.EN).availability(setupOf(t, Replication, text).Values.(Stated))
		assert.Equal(t, want, key, text)
	}
}

func TestWhatIsWrongWithAClusterNow(t *testing.T) {
	replicas := []int{11, 12, 13}
	for want, p := range map[string]layout.Partition{
		`^$`: {Leader: 11, Replicas: replicas, ISR: []int{11},
			Joining: []int{12}, Observers: []int{13}},
		`12, 13`:                     {Leader: 0, Replicas: []int{0, 12, 13}, ISR: []int{0}},
		`11, 12, 13`:                 {Leader: -1, Replicas: replicas},
		`^\D*(\d\D+)*13\D*(\d\D+)*$`: {Leader: -1, Replicas: replicas, ELR: []int{13}},
	} {
		topic := layout.Topic{Name: "t", Partitions: []layout.Partition{p}}
		guess := layout.Topic{Assumed: true, Partitions: []layout.Partition{{Leader: -1,
			Replicas: replicas}}}
		warnings := Present(&layout.Layout{Topics: []layout.Topic{guess, topic}}, amount.EN)
		assert.Regexp(t, want, strings.Join(warnings, ""))
		assert.LessOrEqual(t, len(warnings), 1, want)
	}
}

func TestAClustersSymptomsAreThoseOfItsWeakestTopic(t *testing.T) {
	topic := func(name string, replicas, inSync int) layout.Topic {
		return layout.Topic{Name: name, MinISR: inSync, Assumed: name == "guess",
			Unclean:       name == "unclean",
			AssumedMinISR: name == "unknown", Partitions: []layout.Partition{{Replicas: make([]int,
				replicas)}}}
	}
	for want, topics := range map[string][]layout.Topic{
		"":               {topic("guess", 1, 1)},
		copies("2", "2"): {topic("a", 3, 2), topic("b", 2, 2), topic("c", 3, 3)},
		copies("2", ""):  {topic("unknown", 2, 2)},
		copies("1", "1") + "," + offsetsFactor + ":1," + unclean + ":true": {
			topic("unclean", 3, 1), topic("__consumer_offsets", 1, 1)},
	} {
		assert.Equal(t, setupOf(t, Replication, want).String(),
			SetupOf(&layout.Layout{Topics: topics}).String(), want)
	}
}

func TestAConsumersAnswerFollowsItsClient(t *testing.T) {
	for client, key := range map[string]string{"": "resumes", "Java": "resumes",
		"Flink": "job-resumes"} {
		setup, l := setupOf(t, Consumer, "client:"+client), newList(amount.EN)
		a := setup.Answer(amount.EN)
		l.stated(setup.Values.(Stated))
		assert.Equal(t, l.say(key), a.Headline, client)
		assert.Equal(t, client == "", l.say(key+"-why") == a.Explanation,
			"it says when %q commits", client)
		assert.Equal(t, client == "", setup.String() == "")
	}
	_, err := Consumer.With(forecast.Entries("acks:1"))
	assert.Error(t, err)
}
