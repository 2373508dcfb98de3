package verbs_test

import (
	"flag"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/text/i18n"
	"highwater/viz/words/verbs"
)

var rewrite = flag.Bool("rewrite", false, "write the sentences into testdata/sentences.txt")

// history plays commands and describes them.
type history struct {
	*testing.T
	*trace.Player
	texts *i18n.Texts
}

func newHistory(t *testing.T) history {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	return history{t, trace.NewPlayer(trace.Empty(trace.Journal{}), 0), texts}
}

// do plays a command and returns its first step.
func (h history) do(command string) int {
	n := h.Len() + 1
	require.NoError(h, h.Do(command, trace.StepsMax), command)
	return n
}

func (h history) narrator(lang i18n.Lang) verbs.Narrator {
	tl := h.Timeline()
	return verbs.Narrator{Texts: h.texts, Lang: lang, Timeline: tl, World: tl.World}
}

// TestSentences plays the commands in a file. Under each stand its sentences, and after "|" the
// hints. An empty line begins a new history.
func TestSentences(t *testing.T) {
	const file = "testdata/sentences.txt"
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	want := strings.ReplaceAll(string(data), "\r", "")
	h, used := newHistory(t), map[string]bool{}
	var got strings.Builder
	for command := range strings.Lines(want) {
		if strings.HasPrefix(command, " ") {
			continue
		}
		got.WriteString(command)
		if command == "\n" {
			h = newHistory(t)
			continue
		}
		n := h.do(strings.TrimSpace(command))
		used[strings.Fields(command)[0]] = true
		for _, lang := range []i18n.Lang{i18n.EN, i18n.RU} {
			sentence, hint := h.narrator(lang).Sentence(n)
			assert.NotRegexp(t, unfilled, sentence+hint)
			got.WriteString(strings.TrimSuffix("  "+sentence+" | "+hint, " | ") + "\n")
		}
	}
	if *rewrite {
		require.NoError(t, os.WriteFile(file, []byte(got.String()), 0o644))
	} else {
		assert.Equal(t, want, got.String())
	}
	for _, v := range line.Verbs() {
		assert.True(t, v.Group != line.OnWorld || used[v.Name], "%s lacks %s", file, v.Name)
	}
}

func TestOutcomeAddsTheConsequences(t *testing.T) {
	h := newHistory(t)
	h.do("cluster brokers=3")
	h.do("topic orders replicas=3")
	n := h.do("kill b1")
	verbs.PlayToConsequence(h.Player, "kill", false)
	outcome := h.narrator(i18n.EN).Outcome(n)
	assert.True(t, strings.HasPrefix(outcome, "Broker 1 crashed. "), outcome)
	assert.Contains(t, outcome, "Broker 2 became the leader of `orders-0`")

	sentence, _ := h.narrator(i18n.EN).Sentence(n + 1)
	assert.Empty(t, sentence, "the time that follows is not a command")
}
