package ending

import (
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/sim"
	"highwater/tests/support/scenario"
	"highwater/text/i18n"
)

// parseOrders reads the level with some of its words replaced.
func parseOrders(t *testing.T, replacements ...string) (*lesson.Lesson, error) {
	text, err := fs.ReadFile(assets.Lessons(), "level-orders.lesson")
	require.NoError(t, err)
	edited := strings.NewReplacer(replacements...).Replace(string(text))
	return lesson.Parse("level-orders", []byte(edited))
}

func orders(t *testing.T, replacements ...string) *Part {
	l, err := parseOrders(t, replacements...)
	require.NoError(t, err)
	parts, err := Parts([]*lesson.Lesson{l})
	require.NoError(t, err)
	require.Len(t, parts, 1, "both rounds have the same dials")
	return parts[0]
}

func summarize(t *testing.T, p *Part, design ...string) Summary {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	s, err := p.Summarize(design, texts, "en")
	require.NoError(t, err)
	return s
}

func TestAChoiceHasTheAccidentsOfItsOtherValues(t *testing.T) {
	p := orders(t)
	s := summarize(t, p, p.Example()...)
	const page = "../../level-orders/#round="
	assert.Equal(t, []Accident{
		{Condition: "1", Name: `"all" is one disk`,
			Address: page + "stops&design=all_3_1_false&by=ghost&accident=lost"},
		{Condition: "3", Name: "one crash stops the shop",
			Address: page + "stops&design=all_3_3_false&by=ghost&accident=stopped"},
	}, s.Choices[2].Prevents)
	require.Len(t, s.Threats, 1)
	assert.Equal(t, page+"crashes&design=all_3_2_false&by=ghost&accident=lost",
		s.Threats[0].Address)
	assert.Len(t, s.Searched, 2)
}

func TestEachOwnerHasABlockWithItsConditions(t *testing.T) {
	blocks := summarize(t, orders(t), "all", "3", "2", "false").Configs
	require.Len(t, blocks, 2)
	for i, want := range []string{
		"# Topic orders · Lose no order\n# When you create the topic\n#   replication.factor=3\n" +
			"min.insync.replicas=2\nunclean.leader.election.enable=false",
		"# Producer shop · Lose no order\nacks=all",
	} {
		settings, conditions, _ := strings.Cut(blocks[i].Text, "\n\n")
		assert.Equal(t, want, settings)
		assert.Regexp(t, `The price .*\n\n# A search .*3 stops.*\n# Broken: .*3 crashes`, conditions)
	}
}

func TestTheSettingsOfALevelsCommandsAreNotCopied(t *testing.T) {
	p := orders(t)
	staged := orders(t, "latency=450ms", "latency=450ms offsets.topic.num.partitions=1",
		"topic orders ", "topic orders segment.ms=1000 ", "linger.ms=0", "linger.ms=1")
	blocks := summarize(t, staged, p.Example()...).Configs
	require.Len(t, blocks, 2, "the brokers have none")
	for _, block := range blocks {
		assert.NotRegexp(t, `offsets.topic|segment.ms|linger.ms`, block.Text)
	}
}

func TestALoserGetsNoCreditForAPromiseThatItBreaks(t *testing.T) {
	s := summarize(t, orders(t), "1", "3", "2", "false")
	for _, choice := range s.Choices {
		assert.Empty(t, choice.Prevents, choice.Label)
	}
	assert.Contains(t, s.Configs[0].Text, "# Warning")
	assert.Contains(t, s.Configs[1].Text, "# Warning")
}

func TestTheReadersDesignIsTheLastThatHeldOrElseTheLast(t *testing.T) {
	p := orders(t)
	for tries, want := range map[string]string{
		"":                                       "",
		"gone~1~3~1~false_stops~9_%":             "",
		"stops~1~3~1~false_crashes~1~2~1~true":   "1 2 1 true",
		"stops~all~3~2~false_stops~1~2~1~true":   "all 3 2 false",
		"crashes~all~3~2~false_stops~1~2~1~true": "1 2 1 true",
	} {
		assert.Equal(t, want, strings.Join(p.Choose(Tries("level-orders", tries)), " "), tries)
	}
}

func TestConfigsAreDeclaredWithoutANewSearch(t *testing.T) {
	p := orders(t, "topic:unclean.leader.election.enable", "lacks:false",
		" config=producer:acks", "")
	s := summarize(t, p, p.Example()...)
	assert.NotEmpty(t, s.Wins)
	require.NotEmpty(t, s.Configs)
	for _, block := range s.Configs {
		assert.Contains(t, block.Text, "off (Apache Kafka lacks this)")
		assert.Contains(t, block.Text, "# In your application. acks: all")
		assert.NotRegexp(t, `(?m)^\w`, block.Text, "no value holds without what Kafka lacks")
	}
	assert.Equal(t, "345600000", inKafkasUnit("4d"))

	for _, wrong := range []string{"acks", "topic:", "shop:acks", "lacks:2"} {
		_, err := parseOrders(t, "producer:acks", wrong)
		assert.ErrorContains(t, err, "expected topic:NAME", wrong)
	}
}

func TestTheCopiedPromisesNameWhatTheyRestOn(t *testing.T) {
	p := orders(t)
	for _, acks := range []string{"1", "all"} {
		blocks := summarize(t, p, acks, "3", "2", "false").Configs
		assert.Regexp(t, `--replication-factor.* caps min.insync.replicas`, blocks[0].Text)
		for _, block := range blocks {
			assert.Regexp(t, `closes the connections.*request.timeout.ms, 30.s`, block.Text)
		}
	}
	for _, c := range []struct {
		producer, fault string
		inTime          bool
	}{
		{fault: "kill b1", inTime: true},
		{fault: "network cut b1", inTime: false},
		{producer: "request.timeout.ms=5000", fault: "network cut b1", inTime: true},
	} {
		w := scenario.Play(t, sim.NewRun(), `cluster brokers=3;
			topic orders assignment=(b1:b2:b3) min.insync.replicas=2;
			producer shop acks=all `+c.producer+`; produce shop orders records=(a=1);`+c.fault+`;
			send shop orders records=(b=1); wait 45s`)
		assert.Equal(t, c.inTime, w.Outcome().Writes.Length < 20*api.Second, c)
		assert.EqualValues(t, 2, w.Outcome().Acknowledged)
	}
}
