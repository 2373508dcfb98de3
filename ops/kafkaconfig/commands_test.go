package kafkaconfig

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const createOrders = "kafka-topics.sh --create --topic orders "

const alterOrders = "kafka-configs.sh --bootstrap-server $HOST --alter --topic orders "

func TestCreateCommands(t *testing.T) {
	const other = "kafka-topics --create --topic visits --config retention.ms=1"
	const orders = createOrders + "--config retention.ms=5"
	for _, c := range [][2]string{
		{"$ bin/" + orders + " # " + createOrders + "--config retention.ms=1", "1"},
		{other + " && " + orders + ";" + other, "1"},
		{"docker exec k \\\n kafka-topics --bootstrap-server \\\n $KAFKA_HOST --create \\\n" +
			` --config="retention.ms=5" --topic='orders'` + "\n" + other, "4"},
		{"init:\n  command: sh -c '" + orders + "'\n", "2"},
		{"init:\n  command: |\n    " + other + "\n    " + orders, "4"},
		{"kafka:\n  KAFKA_LOG_RETENTION_MS: 5\ninit:\n  command: " + other, "2"},
	} {
		r, err := resolve("orders", c[0])
		require.NoError(t, err, c[0])
		require.EqualValues(t, 5, r.Config.RetentionMs, c[0])
		require.Equal(t, "file0:"+c[1], r.Get("retention.ms").Source, c[0])
	}
	r, err := resolve("orders", createOrders+"--config cleanup.policy=compact,delete --config x")
	require.NoError(t, err)
	require.True(t, r.Config.Compact && r.Config.Delete)
	require.Equal(t, []Note{{NoteLines, "file0", []string{"1"}}}, r.Notes)

	for _, c := range [][2]string{
		{other, "another topic (visits)"},
		{createOrders + "--config retention.ms=$((2 * 3))", "cannot evaluate"},
		{createOrders + "--config retension.ms=1", "did you mean"},
		{"kafka-topics --create --topic $T --config retention.ms=1", "topic $T: cannot evaluate"},
		{"kafka-topics --describe --topic orders", "no settings found"},
	} {
		_, err := resolve("orders", c[0])
		require.ErrorContains(t, err, c[1], c[0])
	}
}

func TestAlterCommands(t *testing.T) {
	const describe = "Topic: orders\tConfigs: cleanup.policy=compact,retention.ms=1\n"
	r, err := resolve("orders", describe+alterOrders+
		"--add-config 'cleanup.policy=[compact,delete], a.b=[c=1,retention.ms=2],segment.ms = 7'")
	require.NoError(t, err)
	require.True(t, r.Config.Compact && r.Config.Delete)
	require.EqualValues(t, 1, r.Config.RetentionMs)
	require.EqualValues(t, 7, r.Config.SegmentMs)

	r, err = resolve("orders", describe, "log.retention.ms=9",
		alterOrders+"--delete-config retention.ms,cleanup.policy")
	require.NoError(t, err)
	require.EqualValues(t, 9, r.Config.RetentionMs)
	require.Equal(t, "delete", r.Get(keyPolicy).Value)
	require.Equal(t, []Note{{NoteOverridden, "file2",
		[]string{"retention.ms=1", "cleanup.policy=compact"}}}, r.Notes)

	const brokers = "kafka-configs --alter --entity-type brokers "
	script := brokers + "--entity-name 1 --add-config log.retention.ms=3\n" +
		brokers + "--entity-default --add-config log.retention.ms=4,segment.ms=1\n"
	for want, text := range map[int64]string{3: script,
		4: script + "kafka-configs --alter --broker 1 --delete-config log.retention.ms"} {
		r, err = resolve("orders", text, "log.retention.ms=9")
		require.NoError(t, err)
		require.Equal(t, want, r.Config.RetentionMs)
		require.True(t, r.Get("segment.ms").Assumed, "brokers ignore a topic's names")
	}
	_, err = resolve("orders", brokers+"--entity-default --add-config log.retention.hours=1")
	require.ErrorContains(t, err, "use log.retention.ms")
}

func TestAWindowsPathKeepsItsBackslashes(t *testing.T) {
	for _, path := range []string{` conf\file1`, ` "conf\file1"`, `='..\conf\file1'`,
		` C:\kafka\file1`, ` \"conf\file1\"`} {
		r, err := resolve("orders", alterOrders+"--add-config-file"+path, "retention.ms=5")
		require.NoError(t, err, path)
		require.Equal(t, "file1:1", r.Get("retention.ms").Source, path)
	}
}

func TestACommandsFileAppliesOnlyToItsTopic(t *testing.T) {
	script := "kafka-topics --create --topic visits\n" + alterOrders + "--add-config-file /a/file1"
	_, err := resolve("orders", script)
	require.ErrorContains(t, err, "file0:2: the settings are in the file /a/file1; pass it too")
	for topic, want := range map[string]string{"orders": "file1:1", "visits": SourceDefault} {
		r, err := resolve(topic, script, "retention.ms=5")
		require.NoError(t, err)
		require.Equal(t, want, r.Get("retention.ms").Source)
	}
}

func TestFilesOfOneNameAreToldApartByTheirFolders(t *testing.T) {
	const script = alterOrders + "--add-config-file orders/t.properties\n" +
		"kafka-configs --alter --topic visits --add-config-file conf/visits/t.properties"
	for _, c := range []struct {
		rule, topic string
		files       []string
		want        string
	}{
		{"each has its own", "orders", []string{"visits", "orders"}, "orders/t.properties:1"},
		{"in any order", "visits", []string{"orders", `C:\visits`}, "visits/t.properties:1"},
		{"another topic's is not taken", "orders", []string{"visits"}, "pass it too"},
		{"a closer path wins", "visits", []string{"visits", "conf/visits"}, "conf/visits/"},
		{"a tie is refused", "orders", []string{"a/orders", "b/orders"}, "not clear which"},
		{"so is one file for two paths", "orders", []string{"."}, "not clear which"},
		{"but not with itself", "orders", []string{"orders", "./orders"}, "orders/t.properties:1"},
	} {
		q := Request{Topic: c.topic}
		for _, folder := range c.files {
			f, err := Parse(folder+"/t.properties", []byte("retention.ms=5"))
			require.NoError(t, err)
			q.Files = append(q.Files, f)
		}
		commands, err := Parse("script", []byte(script))
		require.NoError(t, err)
		q.Files = append(q.Files, commands)
		r, err := Resolve(q)
		_, _, errOfAll := ResolveTopics(q, []string{c.topic})
		require.Equal(t, err, errOfAll, c.rule)
		if err != nil {
			require.ErrorContains(t, err, c.want, c.rule)
			continue
		}
		require.Contains(t, r.Get("retention.ms").Source, c.want, c.rule)
	}
}

func TestSpellingsOfOnePathShareItsFile(t *testing.T) {
	const script = alterOrders + "--add-config-file ./conf/file1\n" +
		"kafka-configs --alter --topic visits --add-config-file /srv/conf/file1"
	for _, topic := range []string{"orders", "visits"} {
		r, err := resolve(topic, script, "retention.ms=5")
		require.NoError(t, err)
		require.Equal(t, "file1:1", r.Get("retention.ms").Source)
	}
}

func TestADocumentInASentenceKeepsTheLinesNumbers(t *testing.T) {
	text := scan(t, "Here is my config: {\"acks\": \"1\"}\n\nlinger.ms=5")
	lines := map[string]int{}
	for _, m := range text.mentions {
		lines[m.name] = m.line
	}
	require.Equal(t, 1, lines["acks"])
	require.Equal(t, 3, lines["linger.ms"])
}

func TestOversizedCommandsAreRefused(t *testing.T) {
	_, err := resolve("orders", "rpk topic create "+strings.Repeat("orders -c a.b=1 ", 1001))
	require.ErrorContains(t, err, "more than 1000000 arguments")
	_, err = resolve("orders", alterOrders+"--delete-config "+strings.Repeat("segment.ms,", 1001))
	require.ErrorContains(t, err, "more than 1000 deleted")
}

func TestCommandsThatChangeNoTopicAreListed(t *testing.T) {
	for _, command := range []string{
		"rpk topic create orders --dry -c retention.ms=1",
		"confluent kafka topic update orders --config retention.ms=1 --dry-run",
		"kafka-configs --alter --entity-type users --entity-name orders --add-config a.b=secret",
		"$KAFKA_HOME/bin/kafka-topics.sh --describe --topic $T $OPTIONS",
	} {
		r, err := resolve("orders", command+"\nsegment.ms=1")
		require.NoError(t, err, command)
		require.True(t, r.Get("retention.ms").Assumed, command)
		require.Equal(t, []Note{{NoteLines, "file0", []string{"1"}}}, r.Notes, command)
	}
}
