package completion

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/assets"
	"highwater/book/lesson"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim"
	"highwater/sim/kafkacli"
	"highwater/sim/line"
	"highwater/tests/support/scenario"
	"highwater/text/i18n"
)

// draft does not run: its third line has a mistake.
const draft = `# topic commented
cluster brokers=2
topic orders partitoins=2
producer shop # the application
consumer billing orders \
  group=payments
consume audit orders
`

func TestAHistoryIsCompletedAtItsCaret(t *testing.T) {
	for _, c := range []struct{ rule, text, words string }{
		{"the usual verbs come first", "pro|", "producer produce processing-time"},
		{"the player's verbs are left out", "pla|", ""},
		{"and so are their arguments", "theme |", ""},
		{"only a producer sends", "produce |", "shop"},
		{"only a member polls", "poll |", "billing"},
		{"a new name is the reader's own", "producer |", ""},
		{"a line with a mistake still names its topic", "produce shop |", "orders"},
		{"a later line names nothing", "alter |\ntopic later", "orders"},
		{"a continued line names its group", "reset-offsets |", "payments"},
		{"a continued line goes on", "produce shop \\\n  |", "orders"},
		{"brokers are counted", "add-broker\ncluster\nkill |", "b1 b2 b3 2b1"},
		{"a choice has its values", "txn shop |", "init begin offsets commit abort"},
		{"so has a key", "consume c orders isolation=read_c|", "isolation=read_committed"},
		{"a flag takes no place", "wait brief 1|", "1s 10s 1m 1h 1d"},
		{"a key is given once", "topic t replicas=1 rep|", ""},
		{"a topic has its settings", "topic t cleanup|", "cleanup.policy="},
		{"and not a producer's", "topic t ack|", ""},
		{"a restart has those of its client", "restart shop ack|", "acks="},
		{"a list is the reader's own", "produce shop orders records=(a=1, k|", ""},
		{"after a list the line goes on", "produce shop orders records=(a, b) ev|", "every="},
		{"so is a quoted value", `produce shop orders value="a \" k|`, ""},
		{"and a comment", "produce shop orders # k|", ""},
		{"the middle of a word is left alone", "pro|duce shop", ""},
		{"a tool has its options", "kafka-topics --cr|", "--create"},
	} {
		before, after, _ := strings.Cut(c.text, "|")
		_, choices := InHistory(draft+before, after)
		assert.Equal(t, c.words, strings.Join(choices.Words, " "), c.rule)
	}
}

func TestTheVerbIsThatOfTheCaretsCommand(t *testing.T) {
	for text, want := range map[string]string{"|wait 1s": "wait", "  wa|it": "wait", "wa|": "",
		"topic t \\\n rep|": "topic", "wait 1s\n|": "", "# wait|": "", "play|": ""} {
		before, after, _ := strings.Cut(text, "|")
		verb, _ := InHistory(before, after)
		assert.Equal(t, want, verb, text)
	}
}

func TestAnyTextIsCompletedFromItsOwnEnd(t *testing.T) {
	pieces := append(historyVerbs()[:8], " ", " ", "\n", "\\", "(", ")", `"`, "#", "=", "ё",
		"add-broker", "on=0", "brokers=99", "kafka-topics", "--topic", "restart")
	rapid.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOf(rapid.SampledFrom(pieces)).Draw(t, "text"), "")
		for caret := range text + " " {
			if _, c := InHistory(text[:caret], text[caret:]); len(c.Words) > 0 {
				require.True(t, strings.HasSuffix(text[:caret], c.Typed))
				require.True(t, strings.HasPrefix(c.Common(), c.Typed))
			}
		}
	})
}

func TestEveryOfferedVerbIsAHistorysAndHasHelp(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	for _, name := range historyVerbs() {
		if kafkacli.Is(name) {
			continue
		}
		assert.True(t, texts.Has("verb."+name), name)
		// The verb alone may lack an argument, which is an error of the grammar.
		if _, err := line.Parse(name); err == nil {
			_, err = lesson.LoadHistory("history", []byte("cluster\n"+name))
			if err != nil {
				assert.ErrorAs(t, err, new(*line.Error), name)
			}
		}
	}
}

const twoClusters = "cluster mirror.version=1; cluster mirror.version=1; topic t"

// reads reports whether the simulator knows a setting in a command, and does not ignore it. It may
// still refuse the value.
func reads(t *testing.T, beginning *sim.Run, command, name string) bool {
	parsed, err := line.Parse(command + " " + name + "=1")
	if err != nil {
		return false
	}
	c, err := parsed.Command()
	require.NoError(t, err)
	step, err := sim.Do(beginning.Clone(), c)
	if err != nil {
		var refusal *line.Error
		require.ErrorAs(t, err, &refusal)
		return refusal.Key == line.ErrSetting
	}
	ignored := []why.Why{why.ConfigIgnored, why.ConfigLibrdkafka, why.ConfigNeedsAlias,
		why.ConfigNoGroup}
	isIgnored := func(e event.Event) bool { return slices.Contains(ignored, e.Why) }
	return !slices.ContainsFunc(step.Events, isIgnored) &&
		!strings.Contains(step.Words, "Unknown topic config") &&
		!strings.Contains(step.Words, "dynamically")
}

func TestTheSimulatorReadsEveryOfferedSetting(t *testing.T) {
	run := sim.NewRun()
	scenario.Play(t, run, twoClusters)
	for _, command := range []string{"cluster", "configure", "topic u", "alter t", "producer p",
		"consumer c t group=g", "mirrormaker mm from=1 on=2", "mirror m create from=1 on=2"} {
		offered := settings(strings.Fields(command), Names{})
		require.NotEmpty(t, offered, command)
		for _, name := range offered {
			assert.True(t, reads(t, run, command, name), "%s %s", command, name)
		}
	}
	assert.False(t, reads(t, run, "configure", "broker.session.timeout.ms"), "it needs a restart")
	assert.False(t, reads(t, run, "topic u", "acks"), "it is a producer's")
}

func TestEveryConsumerSettingOfTheSimulatorIsOffered(t *testing.T) {
	kafkas, err := os.ReadFile("../settings/names.go")
	require.NoError(t, err)
	run := sim.NewRun()
	scenario.Play(t, run, twoClusters)
	var read []string
	for _, row := range regexp.MustCompile(`(?m)^\w*c\w* (.*\..*)`).FindAllSubmatch(kafkas, -1) {
		for name := range strings.FieldsSeq(string(row[1])) {
			// group= stands for group.id.
			if name != "group.id" && reads(t, run, "consumer c t group=g", name) {
				read = append(read, name)
			}
		}
	}
	assert.ElementsMatch(t, read, consumerSettings)
}
