package pasted

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/text/i18n"
)

var explained = sync.OnceValues(func() (*i18n.Texts, error) { return i18n.Parse(assets.Explained) })

func causesOf(t *testing.T, r *Reader, line string) string {
	texts, err := explained()
	require.NoError(t, err)
	found, ok := r.Find(line)
	require.True(t, ok, line)
	var causes []string
	for _, cause := range found.RankedCauses(line) {
		require.True(t, texts.Has("explain.cause-"+cause), cause)
		causes = append(causes, texts.Say(i18n.EN, "explain.cause-"+cause))
	}
	return strings.Join(causes, " ")
}

func TestABrokersOwnRequestGetsNoClientsCause(t *testing.T) {
	const ofClients = `(?i)consumer|producer|application|\bbootstrap\.servers. or|the client`
	r := NewReader()
	for _, writer := range []string{"[ReplicaFetcher replicaId=3, leaderId=1, fetcherId=0] ",
		"[ReplicaFetcherThread-0-1] ", "[NodeToControllerChannelManager id=1 name=heartbeat] "} {
		for _, message := range []string{"OffsetOutOfRangeException", "CorruptRecordException",
			"RecordTooLargeException", "TopicAuthorizationException", "LEADER_NOT_AVAILABLE",
			"ClusterAuthorizationException", "UnknownTopicOrPartitionException",
			"REQUEST_TIMED_OUT",
			"NETWORK_EXCEPTION", "UnknownHostException", "SSL handshake failed",
			"Connection to node 1 (b1/10.0.0.1:9092) could not be established",
			"Exiting because log truncation is not allowed for partition orders-0",
			"Reset fetch offset for partition t-0 from 5 to current leader's start offset 9",
			"Based on follower's leader epoch, leader replied with an unknown offset",
			"New epoch entry caused truncation of conflicting entries"} {
			assert.NotRegexp(t, ofClients, causesOf(t, r, writer+message), writer+message)
		}
	}
}

func TestAControllerDoesNotSuspectThatItIsDown(t *testing.T) {
	r := NewReader()
	for _, line := range []string{"ERROR Controller 1 epoch 5 encountered error while electing " +
		"leader for partition [t,4] due to: No other replicas in ISR 1,3 for [t,4] besides " +
		"shutting down brokers 1. (state.change.logger)",
		"Failed to elect leader for partition t-4 under strategy ControlledShutdown"} {
		assert.Regexp(t, "^The broker has the only in-sync replica", causesOf(t, r, line))
		assert.NotContains(t, causesOf(t, r, line), "controller is down")
	}
}

func TestOneClientGetsNoCauseOfTheOther(t *testing.T) {
	r := NewReader()
	assert.NotRegexp(t, "partitioner", causesOf(t, r, "[Consumer] Local: Unknown partition"))
	assert.NotRegexp(t, "consumer", causesOf(t, r, "[Producer] Local: Unknown partition"))
}

func TestAFollowerIsNotSentToAConsumersScene(t *testing.T) {
	found, _ := NewReader().Find("[ReplicaFetcher replicaId=3] OffsetOutOfRangeException")
	assert.Empty(t, found.Lesson+found.Scene)
}

func TestForeignCausesExist(t *testing.T) {
	known := []string{""}
	for _, kind := range Kinds() {
		known = append(known, kind.Causes...)
	}
	for writer, causes := range foreignCauses {
		for foreign, own := range causes {
			assert.True(t, slices.Contains(known, foreign) && slices.Contains(known, own),
				"%s: %s", writer, foreign)
		}
	}
}
