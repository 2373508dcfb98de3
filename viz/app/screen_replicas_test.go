//go:build full

package app

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

var wideStage, phoneStage = draw.P(760, 340), draw.P(390, 420)

// textsAt opens a lesson at a stop, after some commands, and returns the words of its picture.
func textsAt(t *testing.T, size draw.Pt, lesson, stop string, commands ...string) []string {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	do(t, s, "lesson "+lesson)
	do(t, s, append(commands, "seek stop="+stop)...)
	return stageTexts(s, size)
}

func timesWritten(texts []string, text string) int {
	return len(slices.DeleteFunc(slices.Clone(texts), func(x string) bool { return x != text }))
}

func TestAConsumerKeepsTheSubject(t *testing.T) {
	texts := textsAt(t, wideStage, "deleted-comes-back", "back")
	assert.Equal(t, 1, timesWritten(texts, "100"), "on broker 3")
	assert.Equal(t, 1, timesWritten(texts, "alice = 100"), "the consumer's value is the outcome")
	assert.Subset(t, texts, []string{"billing", "missed", "the delete"})
	assert.Equal(t, 3, timesWritten(texts, "tombstone"), "in both gaps, and on the producer's card")
	assert.NotContains(t, texts, "in ISR")

	texts = textsAt(t, wideStage, "deleted-comes-back", "back", "set outage=12h")
	assert.Contains(t, strings.Join(texts, " "), "alice stays deleted")
	assert.NotContains(t, texts, "missed")
}

func TestAnOutcomeStandsInItsOwner(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Lang: "en", Motion: "none"})
	for _, c := range []struct{ lesson, stop, outcome string }{
		{"deleted-comes-back", "back", "alice = 100"},
		{"tombstone-calendar", "caught-up", "Still has alice"},
	} {
		do(t, s, "lesson "+c.lesson, "seek stop="+c.stop)
		owner := s.run().Stops[s.run().FindStop(c.stop)].Picture.Owner
		for _, size := range []draw.Pt{{X: 1440, Y: 644}, {X: 390, Y: 460}} {
			f := s.Frame(size.X, size.Y)
			text := slices.IndexFunc(f.Ops,
				func(op draw.Op) bool { return op.Text == c.outcome })
			require.GreaterOrEqual(t, text, 0, "%v at %v", c, size)
			assert.True(t, slices.ContainsFunc(f.Hits, func(h draw.Hit) bool {
				return h.Line == "select "+owner && h.Box.Holds(f.Ops[text].Box(), 0)
			}), "%v at %v", c, size)
		}
	}
}

func TestAMissedMarkerIsNeverLabelledAsPresent(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Lang: "ru", Motion: "none"})
	do(t, s, "lesson aborted-becomes-committed", "seek stop=back")
	assert.Subset(t, stageTexts(s, phoneStage), []string{"пропустил", "ABORT"})
	assert.Subset(t, stageTexts(s, draw.P(340, 420)), []string{"нет", "ABORT"})
}

func TestTheSubjectFliesBetweenCardsAndLogs(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Lang: "en"})
	do(t, s, "lesson deleted-comes-back")
	rightwards := func(name string) float32 {
		stop := s.run().FindStop(name)
		var places []float32
		for beat := s.run().StopBeat(stop - 1); beat < s.run().StopBeat(stop); beat += 0.02 {
			s.rest(beat)
			for _, op := range s.Frame(1440, 644).Ops {
				if strings.HasPrefix(op.Text, "alice") && op.Layer == draw.UI {
					places = append(places, op.X)
				}
			}
		}
		require.NotEmpty(t, places, name)
		return places[len(places)-1] - places[0]
	}
	assert.Greater(t, rightwards("deleted"), wideStage.X/4, "from the producer")
	assert.Greater(t, rightwards("back"), wideStage.X/4, "to the consumer")
}

func TestReplicasThatAreAlikeShareARowOnAPhone(t *testing.T) {
	s := open(t, Options{Chrome: Canvas, Motion: "none", Lang: "en"})
	do(t, s, "lesson deleted-comes-back", "seek stop=free")
	low := draw.P(phoneStage.X, 340)
	assert.Subset(t, stageTexts(s, low), []string{"Brokers 1, 2", "Broker 3"})
	assert.NotEmpty(t, s.called("b2"), "each of them can be clicked")
	do(t, s, "stop b2")
	assert.NotContains(t, stageTexts(s, low), "Brokers 1, 2")
}

func TestATallPhoneHasARowForEachReplica(t *testing.T) {
	texts := textsAt(t, draw.P(390, 560), "deleted-comes-back", "forgotten")
	assert.Subset(t, texts, []string{"Broker 1", "Broker 2", "Broker 3"})
	assert.Equal(t, 2, timesWritten(texts, "expired"),
		"at a stop about tombstones, both gaps say so")
}

func TestConfigsAreDrawnOnlyAtTheStopThatShowsThem(t *testing.T) {
	assert.Subset(t, textsAt(t, wideStage, "high-watermark", "stuck", "set least=1"),
		[]string{"Topic orders", "min.insync.replicas=1", "acks=1"})
	assert.NotContains(t, textsAt(t, wideStage, "high-watermark", "back"), "Topic orders")

	for _, isOn := range []bool{true, false} {
		config := fmt.Sprint("unclean.leader.election.enable=", isOn)
		s := atTheEnd(t, "replicas", "cluster brokers=2\ntopic orders replicas=2 "+config,
			"subject=(all) show=(configs)")
		assert.Equal(t, isOn, slices.Contains(stageTexts(s, wideStage), config), config)
	}
}

func TestReportsGoUpAndTheLimitComesBack(t *testing.T) {
	assert.Subset(t, textsAt(t, wideStage, "mcco-mtro", "collected"),
		[]string{"MTRO = min(4, 4, 2) = 2", "reported MCCO 4", "reported MCCO 2"})
	assert.Equal(t, 2,
		timesWritten(textsAt(t, wideStage, "mcco-mtro", "announced"), "received MTRO 2"))
	assert.Contains(t, textsAt(t, wideStage, "new-replica", "steady"),
		"min = 0, MTRO stays 3", "the MTRO is not that minimum")
}

func TestAMissedMarkerJoinsTwoTransactions(t *testing.T) {
	bars := func(commands ...string) (aborted, committed int) {
		texts := textsAt(t, draw.P(1440, 644), "aborted-becomes-committed", "back", commands...)
		return timesWritten(texts, "transaction aborted"),
			timesWritten(texts, "transaction committed") + timesWritten(texts, "committed")
	}
	aborted, committed := bars()
	assert.Equal(t, [2]int{1, 2}, [2]int{aborted, committed}, "broker 3 has a single bar")
	aborted, committed = bars("variant early")
	assert.Equal(t, [2]int{2, 2}, [2]int{aborted, committed})
}

func TestANewReplicaHasMissedNothing(t *testing.T) {
	texts := textsAt(t, draw.P(1440, 644), "new-replica", "added", "picture full")
	assert.Equal(t, 3, timesWritten(texts, "removed"), "broker 3 never had the old value")
	assert.NotContains(t, texts, "missed")
}

func TestSteadyTrafficGoesOnDuringAJump(t *testing.T) {
	written := func(traffic string) int64 {
		s := open(t, Options{Motion: "none"})
		require.NoError(t, s.OpenLesson(figure("replicas", twoReplicas+traffic+"\njump 25h", "")))
		do(t, s, "end")
		return s.playhead.World().Traffic[0].Sent
	}
	assert.EqualValues(t, 5, written("traffic p t every=6h steady"))
	assert.LessOrEqual(t, written("traffic p t every=6h"), int64(1))
}
