package kafkaconfig

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/tests/support/scenario"
)

// selected is a selection's values, and then the lists that are not empty.
func selected(s Selection, more ...any) string {
	var words []string
	for _, e := range s.Entries {
		words = append(words, e.Name+"="+e.Text)
	}
	s.Entries = nil
	return strings.TrimSpace(strings.Join(words, " ") + " " + scenario.Fields(append(more, s)...))
}

func TestWhichMentionOfASettingCounts(t *testing.T) {
	const unread, prose = "Unread:[linger.ms]", " Picked:[linger.ms]"
	const conflict = " Conflicts:[linger.ms]"
	for _, c := range []struct{ rule, text, want string }{
		{"the last of two values", "linger.ms=1\nlinger.ms=2\nlinger.ms=2",
			"linger.ms=2" + conflict},
		{"case is no conflict", "acks=ALL\nacks=all", "acks=all"},
		{"a config beats prose", "linger.ms=1\nWe have linger.ms=2 now", "linger.ms=1" + conflict},
		{"a bare name changes nothing", "linger.ms=1\nWhat about linger.ms?", "linger.ms=1"},
		{"a sentence", "Our linger.ms is set to 7 here", "linger.ms=7" + prose},
		{"a table", "| linger.ms | 7 |", "linger.ms=7" + prose},
		{"a spreadsheet", "linger.ms;7", "linger.ms=7" + prose},
		{"a property without a sign", "linger.ms soon", "linger.ms=soon"},
		{"a word after a name is no value", "Is linger.ms high", unread},
		{"an ordinary word names nothing", "retries hurt", ""},
		{"unless it is marked", "Do `retries` hurt", "Unread:[retries]"},
		{"or bold", "Do **retries** hurt", "Unread:[retries]"},
		{"or a key", `config['retries']`, "Unread:[retries]"},
		{"an option", "run --linger.ms soon", "linger.ms=soon"},
		{"a lookup has only a default", `config.get("linger.ms", 5)`, unread},
		{"an empty value", "linger.ms=\nacks=1", "acks=1 " + unread},
		{"is not continued by prose", "linger.ms=\n5", unread},
		{"but by an indented line", "linger.ms =\n   5", "linger.ms=5"},
		{"unless that is a setting", "linger.ms =\n   acks=1", "acks=1 " + unread},
		{"a call goes on in the next line", "put(\"linger.ms\",\n5)", "linger.ms=5"},
		{"a list of words has no value", "We tuned retries, 5 times", ""},
		{"an underscore divides a name", "kafka_linger_ms=5", "linger.ms=5"},
		{"an unknown unit stays", "linger.ms=5 ticks", "linger.ms=5 ticks"},
		{"a sum is not read in part", "linger.ms=5 + 1", "linger.ms=5 + 1"},
		{"a product with zero", "linger.ms=5 * 0", "linger.ms=0"},
		{"one that overflows", "linger.ms=4294967296 * 4294967296",
			"linger.ms=4294967296 * 4294967296"},
		{"a variable's default", "linger.ms=${L:5}", "linger.ms=5 Fallbacks:[linger.ms]"},
		{"Spring and a shell differ on -1", "linger.ms=${L:-1}", "linger.ms=${L:-1}"},
		{"Compose is a shell", "KAFKA_LINGER_MS=${L:-1}", "linger.ms=1 Fallbacks:[linger.ms]"},
		{"no name is inside a variable", "x=${linger.ms}", ""},
		{"an unknown prefix", "cache.linger.ms=5", unread},
		{"a broker's namesake", "offsets.commit.required.acks=1", ""},
		{"a health check's", "healthcheck:\n  retries: 3", ""},
		{"another section", "app:\n  retries: 3", "retries=3"},
		{"a name with a value", "env:\n  - name: acks\n    value: 1", "acks=1"},
		{"or with a reference", "env:\n  - name: acks\n    valueFrom: {a: b}", "Unread:[acks]"},
		{"a value inside", "app:\n  acks: {value: 1}", "acks=1"},
		{"a list", "app:\n  acks: [0, 1]", "acks=0,1"},
		{"a variable from outside", "env:\n  - KAFKA_LINGER_MS", unread},
		{"an empty field", "app:\n  acks:", "Unread:[acks]"},
		{"a merged mapping", "a: &a\n  x: 1\nlinger:\n  <<: {ms: 5}", "linger.ms=5"},
		{"a file in a document", "data:\n  file: |\n    linger.ms=5", "linger.ms=5"},
		{"tabs in YAML", "linger:\n\tms: 5", "linger.ms=5"},
		{"and in JSON", "{\n\t\"linger\": {\n\t\t\"ms\": 5}}\nacks=1", "acks=1 linger.ms=5"},
		{"a label is no section", "Linger:\n  ms: 5", ""},
	} {
		got := scan(t, c.text).Select([]string{"acks", "linger.ms", "retries"})
		assert.Equal(t, c.want, selected(got), c.rule)
	}
}

func TestWhatAProducerWouldNotTake(t *testing.T) {
	const dump = "Kafka version: 2.8.0\nProducerConfig values:\nacks = 1\nretries = 0\n"
	const asLogged = "client=Java-2.1-2.8 acks=1 retries=0 Skipped:true"
	for text, want := range map[string]string{
		"acks=ALL":                          "acks=all WrongCase:[acks]",
		"linger.ms=5s":                      "linger.ms=5000 Converted:[linger.ms]",
		"acks=1\nx=1":                       "acks=1 Skipped:true",
		"acks=1\nmin.insync.replicas=2":     "acks=1",
		"acks=1\ncompression.type=producer": "acks=1 Skipped:true",
		"acks=1\ntransactional.id=":         "acks=1",
		"acks=1\nNo transactional.id?":      "acks=1 Unread:[transactional]",
		"acks=1\nhttp:\n  retries: 3":       "acks=1 Unread:[retries]",
		"acks=1\nx=1\nWhy acks?":            "acks=1 Skipped:true",
		"acks=1\ncompression.type=lz4":      "acks=1 compression.type=lz4",
		"batch.size=1KB":                    "batch.size=1000 Converted:[batch.size]",
		"acks=1\nWhich client.id?":          "acks=1",
		"app:\n  acks: 1\n  retries: 3":     "acks=1 retries=3 Picked:[acks retries]",
		"retries=3":                         "retries=3",
		"producer.client.id=a":              "Others:[client.id]",
		"acks=1\nlingr.ms=1\nlngr.ms=1":     "acks=1 Ignored:[linger.ms] Skipped:true",
		"spring.kafka.acks=1\nlinger.ms=1":  "linger.ms=1 Ignored:[acks]",

		"acks=1\nconsumerProps.put(\"linger.ms\", 1)":           "acks=1 Skipped:true",
		"spring.kafka.producer.batch-size=1KB":                  "batch.size=1024",
		"spring.kafka.producer.properties.message.timeout.ms=1": "Foreign:[message.timeout.ms]",

		dump + "delivery.timeout.ms = 120000": asLogged,
		dump + "transactional.id = null":      asLogged,
		dump + "transactional.id = x": "client=Java-2.1-2.8 " +
			"transactional=true Skipped:true",
		strings.Replace(dump, "2.8", "3.0", 1) + "transactional.id = x": "client=Java-3.0-3.6 " +
			"acks=1 retries=0 transactional=true Skipped:true",
	} {
		p, _ := parseProducer(t, text)
		s := p.Selection
		p.Selection = Selection{}
		assert.Equal(t, want, selected(s, *p), text)
	}
}

func TestTheConfigsOfADumpImplyItsRelease(t *testing.T) {
	const dump = "ProducerConfig values:\nacks = 1\nmetadata.max.age.ms = 1\nvalue.serializer = X\n"
	for text, want := range map[string]string{
		dump + "retry.backoff.max.ms = 1":                                       "",
		dump + "delivery.timeout.ms = 1\npartitioner.ignore.keys = false":       "Java-3.0-3.6",
		dump + "delivery.timeout.ms = 1\nsasl.oauthbearer.scope.claim.name = a": "Java-3.0-3.6",
		strings.Replace(dump, "ProducerConfig values:", "", 1):                  "",
		strings.Replace(dump, "acks = 1", "", 1):                                "",
		strings.Replace(dump, "metadata.max", "", 1):                            "",
		strings.Replace(dump, "value.ser", "", 1):                               "",
	} {
		found, _ := new(Producer).collect(scan(t, text).mentions)
		assert.Equal(t, want, scan(t, text).release(found), text)
	}
}

func TestAFrameworkNamesAConsumerBeforeItsClient(t *testing.T) {
	for text, want := range map[string]string{
		"group.id=a": " true", "acks=1": " false",
		"spring.kafka.consumer.group-id=a":                    "Spring true",
		"StreamsConfig.X, ConsumerConfig.GROUP_ID_CONFIG":     "Streams true",
		"kafka-console-consumer --topic t":                    "kafka-console-consumer true",
		"from kafka import x\nkafka-console-consumer --topic": "kafka-python true",
	} {
		client, isConsumer := scan(t, text).ConsumerClient()
		assert.Equal(t, want, fmt.Sprint(client, " ", isConsumer), text)
	}
}
