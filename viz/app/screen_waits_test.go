package app

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/viz/draw"
)

// labelsAfter returns the texts that a screen draws, with one optional part, after some commands.
func labelsAfter(t *testing.T, screen, part string, commands ...string) string {
	t.Helper()
	text := "lesson id=waits screen=" + screen + "\nen: Waits\n\n" +
		strings.Join(commands, "\n") + "\n\nsay at=end show=" + part + "\nen: End.\n"
	s := open(t, Options{Chrome: Canvas, Lang: "en", Motion: "none"})
	require.NoError(t, s.OpenLesson(Source{Name: "waits.lesson", Text: text}))
	return strings.Join(stageTexts(s, draw.P(1440, 700)), "|")
}

func TestARestartedProducerWaitsForNothing(t *testing.T) {
	stuck := []string{"cluster brokers=2", "topic t replicas=2 min.insync.replicas=2",
		"producer app", "produce app t", "stop b2", "send app t count=2", "wait 1s"}
	assert.Contains(t, labelsAfter(t, "cluster", "acks", stuck...), "waiting")

	restarted := labelsAfter(t, "cluster", "acks", append(stuck, "restart app", "wait 1s")...)
	assert.NotContains(t, restarted, "waiting")
	assert.Contains(t, restarted, "dropped: 2")
}

func TestAWaitingConsumerNeedsNoMoreReplicasThanThereAre(t *testing.T) {
	labels := labelsAfter(t, "replicas", "watermarks", "cluster brokers=2",
		"topic t replicas=2 min.insync.replicas=3", "producer app acks=1", "stop b2", "wait 1s",
		"produce app t")
	assert.Contains(t, labels, "ISR has 1, needs 2")
}

func TestOnlyTheCoreCallsARecordLost(t *testing.T) {
	written := []string{"cluster brokers=2", "topic t replicas=2 segment.ms=1000",
		"producer app acks=1 linger.ms=0", "send app t records=(a=1)", "wait 1h"}
	expired := labelsAfter(t, "producer", "order", append(written, "send app t records=(b=2)",
		"alter t retention.ms=1800000", "wait 10m")...)
	assert.Contains(t, expired, "order preserved")

	lost := labelsAfter(t, "producer", "order", append(written, "cut b1 b2",
		"send app t records=(b=2)", "wait 1s", "kill b1", "wait 20s")...)
	assert.Contains(t, lost, "lost: 1")
	assert.NotContains(t, lost, "order preserved")
}
