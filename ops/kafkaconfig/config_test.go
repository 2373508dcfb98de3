package kafkaconfig

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"highwater/core/log"
)

const month = int64(2592000000)

// forms all say that the topic orders keeps records for 30 days.
var forms = map[string]string{
	"properties": "log.cleanup.policy delete\nlog.retention.hours: 7\\\n  20\n",
	"list":       "retention.ms=2592000000,cleanup.policy=delete",
	"create":     createOrders + "\\\n --config retention.ms=2592000000\n",
	"variables":  "KAFKA_LOG_CLEANUP_POLICY=delete\nexport KAFKA_CFG_LOG_RETENTION_HOURS=\"720\"\n",
	"docker run": "docker run -e KAFKA_LOG_CLEANUP_POLICY=delete \\\n" +
		" -e KAFKA_NODE_ID=1 --env='KAFKA_LOG_RETENTION_HOURS=720' apache/kafka\n",
	"variables in one line": `export KAFKA_OPTS="-a -b" KAFKA_LOG_CLEANUP_POLICY=delete ` +
		"KAFKA_LOG_RETENTION_HOURS=720 # KAFKA_LOG_RETENTION_MS=1",
	"broker log": "[2025-06-15 10:00:00,001] INFO KafkaConfig values: \n" +
		"\tlog.cleanup.policy = [delete]\n\tlog.retention.hours = 720\n\tlog.retention.ms = null\n" +
		"[2025-06-15 10:00:01,001] INFO ProducerConfig values: \n\tcompression.type = none\n",
	"old configs": "Configs for topic 'orders' are retention.ms=2592000000,cleanup.policy=delete",
	"old topics":  "Topic:orders\tPartitionCount:1\tConfigs:retention.ms=2592000000\n",
	"topics": "Topic: orders\tPartitionCount: 1\tConfigs: retention.ms=2592000000\n" +
		"\tTopic: orders\tPartition: 0\tLeader: 1\n" +
		"Topic: visits\tPartitionCount: 1\tConfigs: cleanup.policy=compact,delete,retention.ms=1\n",
	"configs": "All configs for topic orders are:\n" +
		"  retention.ms=2592000000 sensitive=false synonyms={}\n" +
		"  min.cleanable.dirty.ratio=1.0E-4 sensitive=false synonyms={}\n" +
		"All configs for topic visits are:\n  retention.ms=1 sensitive=false synonyms={}\n",
	"rpk": "SUMMARY\n=======\nNAME  orders\nPARTITIONS  1\n\nKEY  VALUE  SOURCE\n" +
		"cleanup.policy  delete  DEFAULT_CONFIG\nretention.ms  2592000000  DYNAMIC_TOPIC_CONFIG\n",
	"small segment": "cleanup.policy=delete\nretention.ms=2592000000\nsegment.bytes=10000\n",
	"strimzi": "kind: KafkaTopic\nmetadata:\n  name: x\nspec:\n  topicName: orders\n  config:\n" +
		"    retention.ms: 2592000000\n---\nkind: KafkaTopic\nmetadata: {name: visits}\n" +
		"spec: {config: {retention.ms: 1}}\n",
	"compose": "x-env: &env\n  KAFKA_LOG_CLEANUP_POLICY: delete\n  KAFKA_LOG_RETENTION_HOURS: 1\n" +
		"services:\n  kafka:\n    environment:\n      KAFKA_LOG_RETENTION_HOURS: 720\n" +
		"      <<: *env\n",
	"config map": "data:\n  server.properties: |\n    log.cleanup.policy=delete\n" +
		"    log.retention.hours=720\n",
	"rest": `[{"name":"cleanup.policy","value":"delete"},{"name":"retention.ms",` +
		`"value":"2592000000","synonyms":[{"name":"retention.ms","value":"1"}]}]`,
	"json by topic": "{\n\t" + `"orders":{"cleanup.policy":["delete"],"retention.ms":2592000000},` +
		`"visits":{"retention.ms":1}}`,
	"terraform": "resource \"kafka_topic\" \"a\" {\n config = {\n" +
		"  \"retention.ms\" = \"2592000000\" # 30 d\n }\n name = \"orders\"\n}\n" +
		"resource \"kafka_topic\" \"b\" {\n name = \"visits\"\n config = var.visits\n}\n",
}

func resolve(topic string, texts ...string) (*Result, error) {
	q := Request{Topic: topic, GuessCompact: true}
	for i, text := range texts {
		f, err := Parse(fmt.Sprint("file", i), []byte(text))
		if err != nil {
			return nil, err
		}
		q.Files = append(q.Files, f)
	}
	return Resolve(q)
}

func TestEveryFormInEveryEncoding(t *testing.T) {
	for name, text := range forms {
		windows := strings.ReplaceAll(text, "\n", "\r\n")
		wide, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().
			String(windows)
		require.NoError(t, err)
		for _, saved := range []string{text, "\ufeff" + windows, wide, wide[2:]} {
			r, err := resolve("orders", saved)
			require.NoError(t, err, name)
			require.Equal(t, month, r.Config.RetentionMs, name)
			require.Equal(t, "delete", r.Get(keyPolicy).Value, name)
		}
	}
}

func TestPrecedenceDoesNotDependOnOrder(t *testing.T) {
	ascending := []string{"log.retention.hours=1\n", "log.retention.minutes=1\n",
		"log.retention.ms=2\n",
		"Default configs for brokers in the cluster are:\n  log.retention.ms=3 sensitive=false\n",
		"Dynamic configs for broker 1 are:\n  log.retention.ms=4 sensitive=false\n",
		"Topic: orders\tConfigs: retention.ms=5\n"}
	for i, want := range []int64{3600000, 60000, 2, 3, 4, 5} {
		high := ascending[i]
		for _, low := range ascending[:i] {
			for _, files := range [][]string{{low, high}, {high, low}, {low + high}, {high + low}} {
				r, err := resolve("orders", files...)
				require.NoError(t, err)
				require.Equal(t, want, r.Config.RetentionMs, files)
				require.Equal(t, NoteOverridden, r.Notes[0].Kind)
			}
		}
	}
}

func TestNegativeBrokerRetentionIsUnlimited(t *testing.T) {
	for _, unit := range []string{"ms", "minutes", "hours"} {
		r, err := resolve("orders", "log.retention."+unit+"=-5")
		require.NoError(t, err)
		require.EqualValues(t, -1, r.Config.RetentionMs, unit)
	}
	_, err := resolve("orders", "retention.ms=-5")
	require.ErrorContains(t, err, "at least -1")
}

func TestUnusedLinesAreReportedWithoutTheirValues(t *testing.T) {
	r, err := resolve("orders", "$ cat secret\nssl.key.password=secret\nlog.retention.hours=720\n")
	require.NoError(t, err)
	require.Equal(t, []Note{{NoteUnknown, "file0", []string{"ssl.key.password"}},
		{NoteLines, "file0", []string{"1"}}}, r.Notes)
	require.Equal(t, Setting{Key: "retention.ms", Value: "2592000000", Source: "file0:3",
		BrokerKey: "log.retention.hours"}, r.Get("retention.ms"))
}

func TestErrorsNameTheCause(t *testing.T) {
	for _, c := range [][2]string{
		{"\nretension.ms=1", "file0:2 retension.ms=1: unknown setting; did you mean retention.ms?"},
		{"retention.hours=1", "did you mean log.retention.hours?"},
		{"log.retention.hours=90 min", "Not a number"},
		{"log.cleaner.enable=no", "expected true or false"},
		{"Topic: visits\tConfigs:", "another topic (visits), not orders"},
		{"a: &a\n  b: *a\n", "too deeply nested"},
		{`{"retention.ms": `, "invalid YAML or JSON"},
		{"PK\x03\x04\x00\x00", "not text"},
		{"resource \"kafka_topic\" \"orders\" {\nconfig = { retention_ms = 2 * 3 }\n}", "evaluate"},
		{"All configs for broker 1 are:\n log.retention.ms=1\n" +
			"All configs for broker 2 are:\n log.retention.ms=2\n",
			"between broker 1 and broker 2"},
	} {
		_, err := resolve("orders", c[0])
		require.ErrorContains(t, err, c[1])
	}
}

func TestInternalTopicsIgnoreLogDefaults(t *testing.T) {
	const broker = "log.cleanup.policy=delete\nlog.segment.bytes=2000000\n" +
		"transaction.state.log.segment.bytes=3000000"
	for topic, size := range map[string]int64{"__consumer_offsets": 100 << 20,
		"__transaction_state": 3000000} {
		r, err := resolve(topic, broker)
		require.NoError(t, err)
		require.True(t, r.Config.Compact && !r.Config.Delete && r.PolicyKnown())
		require.Equal(t, size, r.Config.SegmentBytes)
	}
}

func TestYAMLFloatsMustBeExactIntegers(t *testing.T) {
	for _, form := range []string{"config:\n  retention.ms: %s", `{"retention.ms": %s}`,
		"retention.ms: %s", "KAFKA_LOG_RETENTION_MS: %s"} {
		for text, want := range map[string]int64{"2.592e+09": month, "1E6": 1e6, "-1.0": -1} {
			r, err := resolve("orders", fmt.Sprintf(form, text))
			require.NoError(t, err, form)
			require.Equal(t, want, r.Config.RetentionMs)
		}
		for _, text := range []string{"1.5", "1.00000000000000000001", "9.007199254740993e+15",
			"1e-999", ".inf", `"2.592e+09"`} {
			_, err := resolve("orders", fmt.Sprintf(form, text))
			require.Error(t, err, "%s in %s", text, form)
		}
	}
	_, err := resolve("orders", "retention.ms=2.592e+09")
	require.Error(t, err, "Kafka rejects this property")
}

func TestVersions(t *testing.T) {
	for version, want := range map[string]log.Version{"3.7.1": log.V39, "2.8": log.V39,
		"4.2.0": log.V42, "kafka_2.13-4.1.1": log.V41, "4.0-IV3": log.V40, "8.1.0-ccs": log.V41} {
		r, err := Resolve(Request{Version: version})
		require.NoError(t, err)
		require.Equal(t, want, r.Config.Rules.Version, version)
	}
}

func FuzzResolve(f *testing.F) {
	for _, text := range forms {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if r, err := resolve("orders", text); err == nil {
			require.Equal(t, fmt.Sprint(r.Config.RetentionMs), r.Get("retention.ms").Value)
		}
	})
}
