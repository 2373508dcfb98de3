package tests

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/tests/support/suite"
	"highwater/text/i18n"
	"highwater/viz/words/answer"
	"highwater/viz/words/fates"
)

var answerTexts = sync.OnceValues(func() (*i18n.Texts, error) { return i18n.Parse(assets.Texts) })

func answerOf(t *testing.T, timeline *trace.Timeline, table *fate.Table) []answer.Finding {
	texts, err := answerTexts()
	require.NoError(t, err)
	return answer.Run{Timeline: timeline, Last: timeline.Len(),
		Words: fates.Words{Table: table, Texts: texts, Lang: i18n.EN}}.Findings()
}

// checkNamedSettings cuts the settings that are said to have decided nothing out of the commands'
// text, and expects the same logs at the same time.
func checkNamedSettings(t *testing.T, timeline *trace.Timeline, findings []answer.Finding) int {
	var idle []string
	for _, f := range findings {
		if strings.Contains(f.Text, "decided nothing") {
			idle = append(idle, regexp.QuoteMeta(f.Config))
		}
	}
	if idle == nil {
		return 0
	}
	settings := regexp.MustCompile(" (" + strings.Join(idle, "|") + `)=\S+`)
	p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for _, entry := range timeline.Journal().Lines {
		entry.Text = settings.ReplaceAllString(entry.Text, "")
		require.NoError(t, p.Again(entry, trace.StepsMax), entry.Text)
	}
	assert.Equal(t, logsOf(timeline.World(timeline.Len())), logsOf(p.World()), idle)
	return len(idle)
}

func logsOf(w *world.World) (logs []string) {
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			logs = append(logs, fmt.Sprint(w.Now, b.ID, r.TP(), len(r.Log.Segments), r.Log.LogStart,
				r.Log.EndOffset, r.Log.SizeInBytes()))
		}
	}
	return logs
}

func TestASettingIsSaidToDecideNothingOnlyIfTheLogsAreTheSameWithoutIt(t *testing.T) {
	settings := [][]string{{"retention.ms=-1", "retention.ms=60000", "retention.ms=7200000"},
		{"retention.bytes=200", "retention.bytes=900000"}, {"segment.ms=1000", "segment.ms=900000"},
		{"cleanup.policy=compact", "cleanup.policy=compact,delete"}, {"delete.retention.ms=1000"},
		{"min.cleanable.dirty.ratio=0.01", "min.cleanable.dirty.ratio=0.9"},
		{"max.compaction.lag.ms=60000"}, {"min.insync.replicas=2"}, {"max.message.bytes=5000"}}
	moves := []string{"produce p t records=(a=1, b=2)", "produce p t records=(a=3)",
		"produce p t records=(a)", "wait 2s", "wait 2m", "jump 1h", "jump 8d"}
	histories, idle, decided := uint64(20), 0, 0
	if suite.Full {
		histories = 1000
	}
	for seed := range histories {
		random := rand.New(rand.NewPCG(seed, 164))
		lines := []string{"cluster brokers=2", "topic t replicas=2", "producer p"}
		for _, values := range settings {
			if random.IntN(3) == 0 {
				lines[1] += " " + values[random.IntN(len(values))]
			}
		}
		for range 8 {
			lines = append(lines, moves[random.IntN(len(moves))])
		}
		p := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
		for _, text := range lines {
			require.NoError(t, p.Do(text, trace.StepsMax), text)
		}
		timeline := p.Timeline()
		findings := answerOf(t, timeline, fate.Read(timeline, 1, timeline.Len(), nil))
		idle += checkNamedSettings(t, timeline, findings)
		for _, f := range findings {
			if f.Config != "" && !f.IsRoutine {
				decided++
			}
		}
	}
	assert.Positive(t, idle)
	assert.Positive(t, decided)
}
