package kafkaconfig

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/tests/support/scenario"
)

func TestWhereASettingEndsAndBegins(t *testing.T) {
	const unread = "Unread:[linger.ms]"
	nested := func(depth int) string {
		return strings.Repeat(`{"a":`, depth) + `{"linger":{"ms":5}}` + strings.Repeat("}", depth)
	}
	for _, c := range []struct{ rule, text, want string }{
		{"a backslash at the end of the text", `linger.ms=5\`, "linger.ms=5"},
		{"an option with a sign", "run --linger.ms=5", "linger.ms=5"},
		{"a word with a plain value is a property", "retries 3", "retries=3"},
		{"a quote before a name makes no key", `He said "retries hurt`, ""},
		{"nor does one after it", `He said no retries", 5`, ""},
		{"a lookup's key ends at its quote", `getenv("linger.ms=5")`, "linger.ms=5"},
		{"a word after a later setting is no unit", "x=1 linger.ms=5 ticks", "linger.ms=5"},
		{"the options of a login are no settings", "sasl.jaas.config=X \\\n retries=3;", ""},
		{"a name inside a variable", "x=${linger.ms} 5", ""},
		{"the longest name", strings.Repeat("a", 190) + ".linger.ms=5", unread},
		{"a longer one is data", strings.Repeat("a", 191) + ".linger.ms=5", ""},
		{"a long section leaves the name",
			strings.Repeat("a", 200) + ".linger:\n  ms: 5\n  acks: 1", "acks=1"},
		{"a document at the limit of depth", nested(maxDepth - 3), "linger.ms=5"},
		{"a deeper one is read by its lines", nested(maxDepth - 2), ""},
		{"a name without a value field", "app:\n  name: retries\n  acks: 1", "acks=1"},
		{"a value field without a name", "app:\n  value: 2\n  acks: 1", "acks=1"},
		{"null is a value", "app:\n  acks: null", "acks=null"},
		{"an underscore begins a name", "my_producer_linger_ms=5", "linger.ms=5"},
		{"a bare name conflicts with no value", "Why linger.ms?\nWe set linger.ms to 5 here",
			"linger.ms=5 Picked:[linger.ms]"},
		{"nor do two doubtful ones", "cache.linger.ms=1\ncache.linger.ms=2", unread},
		{"a negative factor is not multiplied", "linger.ms=\"-2 * 3\"", "linger.ms=-2 * 3"},
		{"the largest product", "linger.ms=9223372036854775807 * 1",
			"linger.ms=9223372036854775807"},
	} {
		got := scan(t, c.text).Select([]string{"acks", "linger.ms", "retries"})
		assert.Equal(t, c.want, selected(got), c.rule)
	}
}

func TestATextSetsOnlyTheNamesThatHaveAValue(t *testing.T) {
	for text, want := range map[string]bool{
		"Node.ID=1": true, "Which node.id?": false, "broker.id=1": false,
		"app:\n  node.id:": false, "app:\n  node.id: ''": true, "app:\n  node.id: null": true,
	} {
		assert.Equal(t, want, scan(t, text).Sets(regexp.MustCompile(`^node\.id$`)), text)
	}
}

func TestASettingInABlockKeepsItsLine(t *testing.T) {
	for text, want := range map[string]int{
		"data:\n  file: a.b=1":        2,
		"data:\n  file: |\n    a.b=1": 3,
		"data:\n  file: >\n    a.b=1": 3,
	} {
		mentions := scan(t, text).mentions
		assert.Equal(t, want, mentions[len(mentions)-1].line, text)
	}
}

func TestWhichSettingsShowAProducer(t *testing.T) {
	for text, want := range map[string]error{
		"acks=1\nother:\n  x: *unknown":           nil,
		"producer:\n  acks: *unknown":             ErrProducerYAML,
		"lingr.ms=1":                              ErrNoProducer,
		"producer.lingr.ms=1":                     nil,
		"cache.linger.ms=1":                       ErrNoProducer,
		"We set retries=3 here":                   ErrNoProducer,
		"spring.kafka.consumer.properties.acks=1": ErrNoProducer,
		"consumer.kafka.acks=1":                   ErrNoProducer,
		"ConsumerConfig values:\nacks = 1":        ErrNoProducer,
		"ConsumerConfig values:\nLater:\nacks=1":  nil,
	} {
		_, err := scan(t, text).Producer()
		assert.Equal(t, want, err, text)
	}
}

func TestWhatAProducersNotesLeaveOut(t *testing.T) {
	for _, c := range []struct{ rule, text, want string }{
		{"a skipped line is not forgotten", "x=1\nacks=1\nmin.insync.replicas=2",
			"acks=1 Skipped:true"},
		{"only compression has a topic's codecs", "acks=1\nclient.id=producer",
			"acks=1 Others:[client.id]"},
		{"a misspelling in prose is none", "acks=1\nWe set lingr.ms=1 here", "acks=1 Skipped:true"},
		{"a misspelt setting is not also unread", "acks=1\nlingr.ms=1\nWhy linger.ms?",
			"acks=1 Ignored:[linger.ms]"},
		{"a misspelt recovery", "acks=1\nmetadata.recovery.stratgy=none",
			"acks=1 Ignored:[metadata.recovery.strategy]"},
		{"prose may have units", "acks=1\nWe set linger.ms=5s here",
			"acks=1 linger.ms=5000 Picked:[linger.ms]"},
		{"a tool's option is not foreign", "acks=1\nrun --message-send-max-retries 3",
			"acks=1 retries=3 Picked:[retries]"},
	} {
		p, _ := parseProducer(t, c.text)
		s := p.Selection
		p.Selection = Selection{}
		assert.Equal(t, c.want, selected(s, *p), c.rule)
	}
}

func TestWhichDoubtsAFragmentHas(t *testing.T) {
	const create = createOrders + "--config "
	for _, c := range []struct{ rule, text, want string }{
		{"a setting that the caller adds", "log.cleaner.backoff.ms=1", ""},
		{"a name that sounds like no storage", "min.insync.replica=1", ""},
		{"or like none of Kafka's", "retention.for.our.auditors=1", ""},
		{"an empty value of a topic", "retention.ms=", "Unread:[retention.ms]"},
		{"an empty policy is a topic's own", "cleanup.policy=", ""},
		{"a file that is named like a setting", alterOrders + "--add-config-file retention.ms",
			"Named:[retention.ms] Hides:true"},
		{"a value that is repeated", "retention.ms=5\nWe had retention.ms=5 then", ""},
		{"a setting's own line is no conflict", "retention.ms=5 + 1", "Unread:[retention.ms]"},
		{"an expression is not rejected", create + "retention.ms=${R}s", "Unread:[retention.ms]"},
		{"nor is a deleted name", alterOrders + "--delete-config log.retention.ms", ""},
		{"nor a broker's own command",
			"kafka-configs.sh --alter --broker 1 --add-config log.retention.ms=5", ""},
		{"nor a vendor's value with a unit", create + "vendor.hotset.ms=5s", ""},
	} {
		f := scan(t, c.text).Fragment([]string{"log.cleaner.backoff.ms"})
		assert.Empty(t, f.rejected, c.rule)
		f.File, f.extra = nil, nil
		f.Unread = f.Unread[:min(len(f.Unread), 1)]
		assert.Equal(t, c.want, scenario.Fields(*f), c.rule)
	}
}

func TestAnImageCreatesOnlyTheTopicsOfItsVariable(t *testing.T) {
	f := scan(t, "KAFKA_CREATE_TOPICS=orders:2:3:compact\nKAFKA_OTHER=more:1:1").Fragment(nil)
	assert.Equal(t, []string{"orders"}, f.Topics())
	r, err := Resolve(Request{Topic: "orders", Files: []*File{f.File}})
	require.NoError(t, err)
	assert.Equal(t, "compact", r.Get(keyPolicy).Value)
}

func TestAValueThatKafkaTakesIsNotRespelt(t *testing.T) {
	for key, text := range map[string]string{
		keyPolicy: "compact, delete", "min.cleanable.dirty.ratio": "0.50", "other.ratio": "half%",
	} {
		got, err := kafkaValue(key, text)
		assert.NoError(t, err)
		assert.Equal(t, text, got)
	}
}

func TestWhatAFlowListsAsUnused(t *testing.T) {
	const source = firstMirror + "sourceConnector: "
	for _, c := range []struct{ rule, text, want string }{
		{"a connector's other settings", source + "{config: {a.b: 1}}", "Others:[a.b]"},
		{"and fields", source + "{tasksMax: 1}", "Others:[tasksMax]"},
		{"a merge that is no mapping", source + "{config: {<<: x}}", "Others:[<<]"},
		{"not the items of a list", source + "{config: [a.b, c.d]}", ""},
		{"the worker's setting in a connector",
			firstMirror + "checkpointConnector: {config: {offset.flush.interval.ms: 1}}",
			"Others:[offset.flush.interval.ms]"},
		{"not the settings of a second resource",
			source + "{}\n---\n" + source + "{config: {offset.lag.max: 1}}", ""},
		{"not an excerpt's prose", "offset.lag.max=1\nWe set tasks.max=2 here", "offset.lag.max=1"},
		{"an excerpt syncs outside a source connector", "sync.group.offsets.enabled=true",
			"sync.group.offsets.enabled=true"},
		{"an excerpt of one invents no sync", "sourceConnector: [\noffset.lag.max: 1",
			"offset.lag.max=1"},
		{"a flow's name alone sets nothing", enabled + "Why a->b.offset.lag.max?", ""},
		{"a name in another spelling", enabled + "offsetLagMax=1", "offset.lag.max=1"},
	} {
		f := flowOf(t, c.text)
		assert.Equal(t, c.want, selected(f.Selection, struct{ Others any }{f.Others}), c.rule)
	}
}

func TestABrokenDocumentIsAnErrorUnlessPropertiesHaveAFlow(t *testing.T) {
	const broken = resource + "mirrors: [\n"
	_, err := scan(t, broken).Flow(nil)
	assert.Error(t, err)
	assert.NotErrorIs(t, err, ErrNoFlow)
	_, err = scan(t, broken+"```\n"+enabled).Flow(nil)
	assert.NoError(t, err)
}

func TestOnlyAnImagesVariableInProseIsABrokers(t *testing.T) {
	// A broker ignores a topic's name, and keeps records for a week.
	for name, want := range map[string]string{
		"KAFKA_RETENTION_MS": "604800000", "KAFKA_LOG_RETENTION_MS": "5", "RETENTION_MS": "5",
		"kafka.retention.ms": "5",
	} {
		f := scan(t, "We set "+name+" to 5 here").Fragment(nil)
		r, err := Resolve(Request{Files: []*File{f.File}})
		require.NoError(t, err)
		assert.Equal(t, want, r.Get("retention.ms").Value, name)
	}
}
