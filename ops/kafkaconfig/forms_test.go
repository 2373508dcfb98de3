package kafkaconfig

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

const terraformOrders = "resource \"kafka_topic\" \"a\" {\n name = \"orders\"\n"

// topicForms give the topic orders the setting KEY=VALUE.
var topicForms = []string{
	"KEY=VALUE\n",
	"All configs for topic orders are:\n  KEY=VALUE sensitive=false synonyms={}\n",
	"Topic: orders\tConfigs: flush.ms=1,KEY=VALUE\n",
	createOrders + "--config KEY=VALUE > $LOG 2>&1",
	"kafka-topics.sh --zookeeper ${ZK} -alter -topic orders -config KEY=VALUE",
	alterOrders + "--add-config KEY=VALUE",
	"kafka-configs.bat --alter ^\n --entity-type topics --entity-name orders ^\n" +
		` --bootstrap-server %HOST% --add-config "KEY=[VALUE]"`,
	"kafka-configs --alter `\n --command-config $(ls a b) --topic=orders \\ \n" +
		" --add-config=flush.ms=1,KEY=VALUE",
	"rpk -X brokers=$B topic create visits orders -p 3 -c KEY=VALUE",
	"rpk topic alter-config orders --config $FILE -sKEY=VALUE",
	"confluent kafka topic create orders --cluster $C --config flush.ms=1,KEY=VALUE",
	"confluent kafka topic update orders --config KEY=VALUE",
	"init:\n  command: ['kafka-topics', '--create', '--topic', orders, '--config', 'KEY=VALUE']",
	"init:\n  command: >\n    " + alterOrders + "\n    --add-config KEY=VALUE",
	"- name: Alter\n  ansible.builtin.command: " + alterOrders + "--add-config KEY=VALUE",
	"- name: Create\n  kafka_topic:\n    name: orders\n    options:\n      KEY: VALUE",
	"kind: KafkaTopic\nmetadata: {name: orders}\nspec:\n  config:\n    KEY: VALUE",
	"kind: KafkaTopicList\nitems:\n- metadata: {name: orders}\n  spec:\n    partitions: 1\n" +
		"    configs:\n      KEY: VALUE",
	"meta: {name: orders}\nspec:\n  partitions: 1\n  settings:\n    KEY: VALUE",
	"topics:\n  orders:\n    configs:\n      KEY: VALUE",
	`[{"name": "KEY", "value": "VALUE"}]`,
	terraformOrders + " config = {\n  \"KEY\" = \"VALUE\"\n }\n}",
}

// brokerForms give a broker the setting KEY=VALUE, or the variable VARIABLE.
var brokerForms = []string{
	"KEY = VALUE\n",
	"INFO KafkaConfig values: \n\tKEY = VALUE\n",
	"kafka-configs --alter --broker $ID --add-config KEY=VALUE",
	"kafka-server-start.sh -daemon $FILE --override KEY=VALUE",
	"export VARIABLE=VALUE",
	"docker run -v $PWD:/data --name $NAME -e VARIABLE=VALUE apache/kafka:$VERSION",
	"services:\n  kafka:\n    image: ${IMAGE}\n    environment:\n      VARIABLE: VALUE",
	"services:\n  kafka:\n    environment:\n      - VARIABLE=VALUE",
	"kind: Kafka\nspec:\n  kafka:\n    config:\n      KEY: VALUE",
}

// strayForms have a setting where no tool would read it.
var strayForms = []string{
	createOrders + "KEY=VALUE",
	createOrders + "--conf KEY=VALUE",
	createOrders + "--config flush.ms=1,KEY=VALUE",
	createOrders + "\n --config KEY=VALUE",
	alterOrders + "--add-config flush.ms=1, KEY=VALUE",
	alterOrders + "--add-config flush.ms=[1,KEY=VALUE",
	"kind: KafkaTopic\nmetadata: {name: orders}\nspec:\n  KEY: VALUE",
	"kind: Kafka\nspec:\n  userConfig:\n    KEY: VALUE",
	"x-unused:\n  KEY: VALUE",
	"tool:\n  args: run --with KEY=VALUE",
	"resource \"aws_msk_configuration\" \"a\" {\n server_properties = <<END\nKEY = VALUE\nEND\n}",
	terraformOrders + "}\nlocals {\n a = { \"KEY\" = VALUE }\n}",
}

func fill(form, key, value string) string {
	variable := "KAFKA_" + strings.ToUpper(strings.ReplaceAll(key, ".", "_"))
	return strings.NewReplacer("KEY", key, "VALUE", value, "VARIABLE", variable).Replace(form)
}

func TestEveryFormIsRead(t *testing.T) {
	for key, forms := range map[string][]string{"retention.ms": topicForms,
		"log.retention.ms": brokerForms} {
		for _, form := range forms {
			r, err := resolve("orders", fill(form, key, "5"))
			require.NoError(t, err, form)
			require.EqualValues(t, 5, r.Config.RetentionMs, form)
		}
	}
}

func TestEverySettingIsUsedListedOrRefused(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		form := rapid.SampledFrom(slices.Concat(topicForms, brokerForms, strayForms))
		for range 20 {
			key := rapid.SampledFrom(knownKeys).Draw(t, "key")
			value := rapid.SampledFrom([]string{"2097153", "true", "compact", "0.25"})
			text := fill(form.Draw(t, "form"), key, value.Draw(t, "value"))
			r, err := resolve("orders", text)
			if err != nil || !r.Get(canonical(key)).Assumed {
				continue
			}
			require.True(t, slices.ContainsFunc(r.Notes, func(n Note) bool {
				return slices.ContainsFunc(n.Items, func(item string) bool {
					line, err := strconv.Atoi(item)
					return strings.HasPrefix(item, key) ||
						err == nil && strings.Contains(strings.Split(text, "\n")[line-1], key)
				})
			}), "%s\n%v", text, r.Notes)
		}
	})
}

func TestExpressionsThatMayHideASettingAreRefused(t *testing.T) {
	texts := []string{
		createOrders + "VALUE",
		createOrders + "--if-not-exists VALUE --partitions 1",
		createOrders + "--config VALUE",
		alterOrders + "--add-config flush.ms=1,VALUE",
		alterOrders + "--delete-config VALUE",
		alterOrders + "--add-config-file VALUE",
		"kafka-configs --alter VALUE --add-config retention.ms=1",
		"kafka-configs --alter --topic VALUE --add-config retention.ms=1",
		"rpk topic create orders VALUE",
		"segment.ms=1\nVALUE",
		"segment.ms=1\nlog.VALUE=1",
		"docker run --rm VALUE -e KAFKA_NODE_ID=1 apache/kafka",
		"docker run -e KAFKA_NODE_ID=1 \\\n -e VALUE apache/kafka",
		"kind: KafkaTopic\nmetadata: {name: orders}\nspec:\n  config: 'VALUE'",
		"kafka:\n  environment:\n  - KAFKA_NODE_ID=1\n  - 'VALUE'",
		"name: orders\nconfig:\n  'VALUE': 1",
		"name: 'VALUE'\nconfig:\n  retention.ms: 1",
	}
	for key, forms := range map[string][]string{"retention.ms": topicForms,
		"log.retention.ms": brokerForms} {
		for _, form := range forms {
			texts = append(texts, fill(form, key, "VALUE"))
		}
	}
	for _, text := range texts {
		for _, x := range []string{"$X", "${X:-5}", "$(cat a b)", "`cat a b`", "%X%", "{{ x }}"} {
			filled := fill(text, "", x)
			_, err := resolve("orders", filled)
			if strings.Contains(filled, ": `") || strings.Contains(filled, ": %") {
				require.Error(t, err, filled) // a YAML value cannot start with these
			} else {
				require.ErrorIs(t, err, errExpression, filled)
			}
		}
	}
	for _, text := range []string{
		"docker run -e KAFKA_LOG_RETENTION_MS apache/kafka",
		"kafka:\n  environment:\n  - KAFKA_LOG_RETENTION_MS",
		"kafka:\n  environment:\n    KAFKA_LOG_RETENTION_MS:\n",
		"rpk topic alter-config orders --append cleanup.policy=delete",
		"rpk topic alter-config -r 'ord.*' --set retention.ms=1",
		"kind: KafkaTopic\nmetadata: {name: orders}\nspec:\n  configMapRefs: [shared]",
		terraformOrders + " config = { for k, v in var.all : k => v }\n}",
		terraformOrders + " config = {\n (var.key) = 1\n }\n}",
		terraformOrders + " dynamic \"config\" {\n }\n}",
		"resource \"kafka_topic\" \"a\" {\n name = each.key\n config { retention_ms = 1 }\n}",
	} {
		_, err := resolve("orders", text)
		require.ErrorIs(t, err, errExpression, text)
	}
}

func TestAnotherTopicsExpressionIsHarmless(t *testing.T) {
	f, err := Parse("file", []byte("kafka-topics --create --topic visits $COMPACT\n"+createOrders))
	require.NoError(t, err)
	_, _, err = ResolveTopics(Request{Files: []*File{f}}, []string{"orders", "users"})
	require.NoError(t, err)
	_, _, err = ResolveTopics(Request{Files: []*File{f}}, []string{"orders", "visits"})
	require.ErrorIs(t, err, errExpression)
}

func TestOtherToolsNames(t *testing.T) {
	for _, text := range []string{
		"meta: {name: orders}\nspec:\n  retentionMinutes: 120\n---\n" +
			"meta: {name: visits}\nspec:\n  retentionMinutes: 1",
		"kind: KafkaTopic\nmetadata: {name: orders}\nspec:\n  config: {retention_ms: 7200000, " +
			"compression_type: producer}",
		`{"topic_name": "orders", "retention_hours": 2}`,
		"topics:\n- name: orders\n  retentionMs: 7200000\n- name: visits\n  retentionMs: 1",
		"logRetentionHours: 2\nlogRetentionBytes: _1073741824\nimage:\n  tag: x",
		"kafka_log_retention_hours: 2",
		terraformOrders + " retention_hours = 2\n}",
	} {
		r, err := resolve("orders", text)
		require.NoError(t, err, text)
		require.EqualValues(t, 7200000, r.Config.RetentionMs, text)
	}
	r, err := resolve("orders", "app:\n  retentionDays: 2\n  env_file: a.env\n  compacted: true")
	require.NoError(t, err)
	require.Equal(t, []Note{{NoteNoSettings, "file0", []string{"file0"}},
		{NoteUnknown, "file0", []string{"env_file", "retentionDays", "compacted"}}}, r.Notes)
}

func TestABrokersLogStatesItsVersion(t *testing.T) {
	const values = "INFO KafkaConfig values: \n\tlog.retention.hours = 1\n"
	const version = "[2021-05-01 10:00:00,001] INFO Kafka version: 2.8.0 (AppInfoParser)\n"
	f, err := Parse("log", []byte(values+version))
	require.NoError(t, err)
	for requested, want := range map[string][2]string{"": {"3.9", "log:3"},
		"4.1": {"4.1", "-kafka"}} {
		r, err := Resolve(Request{Version: requested, Files: []*File{f}})
		require.NoError(t, err)
		require.Equal(t, want, [2]string{string(r.Config.Rules.Version), r.VersionSource})
	}
	r, err := resolve("orders", "INFO ConsumerConfig values: \n\tgroup.id = a\n"+version)
	require.NoError(t, err)
	require.Empty(t, r.VersionSource, "a client's log states the client's version")
}
