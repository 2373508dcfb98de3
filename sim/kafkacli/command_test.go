package kafkacli_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/sim/kafkacli"
)

func TestCommandsAreReadAsPeoplePasteThem(t *testing.T) {
	const rest = " --create --topic t --partitions 2 --config cleanup.policy=compact,delete"
	for _, text := range []string{
		"kafka-topics" + rest,
		"$ bin/kafka-topics.sh --bootstrap-server localhost:9092" + rest,
		"> ./kafka-topics.sh" + rest + " # two partitions",
		"[me@host kafka]$ sudo /opt/kafka/bin/kafka-topics.sh" + rest + ";",
		`C:\kafka>.\bin\windows\kafka-topics.bat ^ ` + rest + ` --command-config C:\a\b.properties`,
		`"$KAFKA_HOME"/bin/kafka-topics.sh --bootstrap-server "$BOOTSTRAP"` + rest,
		"docker exec -it kafka-1 kafka-topics" + rest,
		`docker exec -it broker bash -c "kafka-topics` + rest + `"`,
		"kubectl exec kafka-0 -c kafka -- /bin/sh -lc 'bin/kafka-topics.sh \\ " + rest + "'",
		`/bin/bash -c "/opt/kafka/bin/kafka-topics.sh` + rest + ` --command-config /a/b"`,
		"kafka-topics.sh \\\r\n\t--create \\\n> --topic=t\\\n --partitions='2' \\   " +
			`--config "cleanup.policy=compact,delete"`,
		"\ufeffkafka-topics\u00a0–create —topic “t” -partitions 2 " +
			"--config=‘cleanup.policy=compact,delete’",
	} {
		require.True(t, kafkacli.Is(text), text)
		assert.Equal(t, []string{"topic t partitions=2 cleanup.policy=compact,delete"},
			simulate(t, "cluster").must(text).Commands, text)
	}
	for _, text := range []string{"help kafka-topics", "topic kafka-topics",
		"# kafka-topics --list", "echo kafka-topics --list", "drop b1>kafka-topics"} {
		assert.False(t, kafkacli.Is(text), text)
	}
}

func TestNothingIsIgnored(t *testing.T) {
	const reset = "kafka-consumer-groups --reset-offsets --group g --topic t "
	for text, want := range map[string]string{
		"kafka-topics --list --zookeeper zk:2181":     `option "--zookeeper" is not supported`,
		"kafka-topics --describe --topic-id x":        `option "--topic-id" is not supported`,
		"kafka-topics --descibe":                      "did you mean --describe?",
		"kafka-topics --topic t":                      "missing argument",
		"kafka-topics --list --delete":                `"--delete" conflicts`,
		"kafka-topics --list t":                       `unexpected argument "t"`,
		"kafka-topics --list --exclude-internal=no":   "unexpected argument",
		"kafka-topics --list --topic":                 `"--topic" has no value`,
		"kafka-topics --list --topic a --topic b":     "duplicate argument",
		"kafka-topics --list | grep t":                `"|" needs a shell`,
		"kafka-topics --list --topic $TOPIC":          `"$TOPIC" needs a shell`,
		"kafka-topics --list --topic 't":              "is not closed",
		"kafka-topics --create":                       `missing argument "--topic"`,
		"kafka-topics --create --topic 'u on=2'":      "invalid name",
		"kafka-topics --create --topic u --config x":  "has no value",
		"kafka-topics --alter --topic t --config a=1": `option "--config" is not supported`,
		"kafka-console-consumer.sh --topic t":         "expected kafka-topics, ",
		"kafka-consumer-groups --delete --group g":    `option "--delete" is not supported`,
		reset + "--to-datetime 2024-01-01T00:00:00":   `option "--to-datetime" is not supported`,
		reset + "--to-earliest --to-latest":           "conflicts",
		reset + "--shift-by 1":                        "no committed offset for t-0",

		"kafka-topics --zookeeper zk:2181 --list":                      "mean --bootstrap-server?",
		"docker exec broker kafka-console-producer --topic t":          "did you mean produce ",
		"kafka-console-consumer.sh --topic t --from-beginning":         "did you mean consume ",
		`docker exec broker sh -c "cd /opt && kafka-topics --list"`:    "needs a shell",
		`docker exec broker sh -c "kafka-topics --list | wc -l"`:       `"|" needs a shell`,
		`docker exec broker sh -c "kafka-topics --list" > topics.txt`:  `">" needs a shell`,
		`docker exec broker sh -c "kafka-topics --list" --topic other`: "unexpected argument",

		"kafka-topics --create --topic u --partitions 50":              "from 1 to 24",
		"kafka-topics --create --topic u --config partitions=3":        "unknown argument",
		"kafka-topics --create --topic u --config 'flush.ms=1) on=(2'": "invalid value",
		"kafka-topics --create --topic u --replica-assignment 1:7":     `no broker "7"`,
		"kafka-configs --describe --entity-type users":                 `"--entity-type users"`,
		"kafka-configs --alter --topic t":                              "--add-config",
		"kafka-leader-election --election-type preferred --topic t":    "--partition",
		"kafka-topics --list " + strings.Repeat("x", 5000):             "too long",
	} {
		s := simulate(t, "cluster", "topic t")
		before := s.Len()
		_, _, err := s.run(text)
		assert.ErrorContains(t, err, want, text)
		assert.Equal(t, before, s.Len(), text)
	}
	_, _, err := simulate(t, "cluster", "kill b1").run("kafka-topics --list")
	require.ErrorContains(t, err, "no broker of cluster 1 is running")
}

func TestAnUnknownBrokerIsAnsweredWithThoseThatExist(t *testing.T) {
	s := simulate(t, "cluster brokers=4", "remove-broker b1")
	_, _, err := s.run("kafka-configs --describe --entity-type brokers --entity-name 1")
	require.ErrorContains(t, err, `there is no broker "1"; expected 2, 3, 4`)
}

func TestTheAddressSelectsTheCluster(t *testing.T) {
	s := simulate(t, "cluster", "topic first")
	list := func(address string) (string, error) {
		plan, _, err := s.run("kafka-topics --list --bootstrap-server " + address)
		return strings.Join(plan.Output, " "), err
	}
	got, _ := list("target.example.org:9093")
	require.Equal(t, "first", got, "with one cluster, any address will do")
	_, err := list("2b1:9092")
	require.ErrorContains(t, err, `no cluster "2"`)
	s.must("cluster")
	s.must("topic second on=2")
	for address, want := range map[string]string{"b1:9092,b2:9092": "first", "A:9092": "first",
		"localhost:9092": "first", "kafka-source:9092": "first", "2b1:9092": "second",
		"B:9092": "second", "$DST_BOOTSTRAP": "second"} {
		got, err := list(address)
		require.NoError(t, err)
		require.Equal(t, want, got, address)
	}
	_, err = list("localhost:19092")
	require.ErrorContains(t, err, "does not say which cluster")
	plan := s.must("kafka-configs --alter --bootstrap-server B:9092 --broker 1 " +
		"--add-config log.cleaner.threads=2")
	require.Equal(t, []string{"configure 2b1 log.cleaner.threads=2"}, plan.Commands)
}

func TestAMirrorFailsOverAndBack(t *testing.T) {
	s := simulate(t, "cluster mirror.version=1", "cluster mirror.version=1", "topic orders",
		"producer app", "produce app orders count=3")
	const tool = "bin/kafka-cluster-mirrors.sh --bootstrap-server localhost:9094 "
	created := s.must(tool + "--create --mirror a-to-b --mirror-config a.properties")
	require.Equal(t, "a.properties", created.Unread)
	require.Equal(t, []string{"a-to-b", "0", "b1:9092"},
		strings.Fields(s.must(tool + "--list").Output[1]))
	for _, step := range [][2]string{{"--start", "MIRRORING"}, {"--pause", "PAUSED"},
		{"--resume", "MIRRORING"}, {"--stop", "STOPPED"}} {
		s.must(tool + step[0] + " --mirror a-to-b --topics 'ord.*'")
		s.must("wait 10s")
		row := strings.Fields(s.must(tool + "--describe").Output[1])
		require.Equal(t, step[1], row[6])
		if step[1] == "MIRRORING" {
			require.Equal(t, []string{"a-to-b", "orders", "0", "3", "3", "0"}, row[:6])
		}
	}
	require.Equal(t, []string{"mirror b-to-a create from=2 on=1"},
		s.must("kafka-cluster-mirrors --bootstrap-server A:9092 --create --mirror b-to-a").Commands)
	s.must("kafka-cluster-mirrors --start --mirror b-to-a --topics orders")
	s.must(tool + "--delete --mirror a-to-b")
	require.Len(t, s.must(tool+"--list").Output, 1)
}

func FuzzCommands(f *testing.F) {
	for _, name := range kafkacli.Tools() {
		for _, usage := range kafkacli.Usage(name) {
			required, _, _ := strings.Cut(usage, " [")
			f.Add(required + " --topic=t")
			f.Add(strings.NewReplacer("[", "", "]", "", "...", "").Replace(usage))
		}
	}
	f.Add("kafka-consumer-groups --reset-offsets --group g --topic t:0 --to-offset 5 --execute")
	f.Add("kafka-configs --alter --topic t --add-config 'flush.ms=[1,(2)]' --delete-config a.b")
	f.Fuzz(func(t *testing.T, text string) {
		if !kafkacli.Is(text) {
			return
		}
		s := simulate(t, "cluster", "topic t")
		before := s.World().Hash()
		if c, err := kafkacli.Parse(text); err == nil {
			_, _ = c.Plan(s.World())
			require.Equal(t, before, s.World().Hash(), "planning changes nothing")
		}
		_, _, _ = s.run(text)
	})
}
