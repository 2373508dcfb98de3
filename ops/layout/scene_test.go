package layout

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/text/i18n"
)

// playScene returns the world that a link opens, and its commands.
func playScene(t *testing.T, link string) (*world.World, string) {
	key := func(name string) string {
		_, rest, _ := strings.Cut(link, "&"+name+"=")
		value, _, _ := strings.Cut(rest, "&")
		return value
	}
	journal, err := trace.ParseLink(key("j"))
	require.NoError(t, err)
	player := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	runOn := trace.Entry{Text: strings.TrimPrefix(key("at"), "~"), RunOn: true}
	for _, entry := range append(journal.Lines, runOn) {
		require.NoError(t, player.Again(entry, trace.StepsMax), journal.String())
	}
	return player.World(), journal.String()
}

// takesCommits reports whether the scene's partition of __consumer_offsets works.
func takesCommits(w *world.World) bool {
	topic := w.TopicIndex(metadata.ConsumerOffsets)
	p := w.Partition(topic, 0)
	return p.Leader != 0 && len(p.ISR) >= p.MinISR(w.Topics()[topic].Config) &&
		!slices.ContainsFunc(p.ISR, func(id api.NodeID) bool { return !w.Broker(id).Up })
}

// checkScene compares the outcome of a cell's scene with the cell, and returns what it has shown.
func checkScene(t *testing.T, r *Result, row, column int, link string) Outcome {
	topic, c := r.rows[row][0], r.columns[column]
	first, failure := r.cellScene(topic, c, r.faults[row][column])
	w, commands := playScene(t, link)
	got, named := w.Outcome(), r.union(r.rows[row], c.failures)
	own := r.partitionOutcome(topic, r.Layout.partition(first), failure)
	want := r.Outcomes[topic][failure] &^ (ConsumersStall &^ own)
	if r.Failures[failure].Type == RollingRestart && own != 0 {
		want = own // the scene has one broker's turn
	}
	if named&RecordsLost != 0 || r.Acks != "0" { // with acks=0, any disconnect can lose a record
		assert.Equal(t, named&RecordsLost != 0, got.Lost > 0, commands)
	}
	// A scene that brings nodes back to reveal a loss has had its stalls by then.
	healed := strings.Contains(commands, "quorum up") || strings.Contains(commands, "start b") &&
		want&RecordsLost != 0
	stalled := func(s world.Stall) bool { return s.Open || healed && s.Length >= 15*api.Second }
	if want&WritesStop != 0 {
		assert.True(t, stalled(got.Writes), commands)
	} else if named&WritesStop == 0 {
		assert.False(t, got.Writes.Open, commands)
	}
	if r.Failures[failure].NoQuorum && !healed {
		assert.True(t, w.Clusters[0].Controller.NoQuorum, commands)
	}
	if own&ConsumersStall != 0 && topic != r.offsets { // the scene's group may have read them
		assert.True(t, got.Unreadable.Records > 0 || stalled(got.Reads), commands)
	} else if own&ConsumersStop != 0 && topic != r.offsets {
		assert.True(t, stalled(got.Reads), commands)
	} else if want&(ConsumersStop|SomeGroupsStop) != 0 && !healed {
		// The outcome does not cover a group that cannot commit.
		assert.True(t, stalled(got.Reads) || !takesCommits(w), commands)
	}
	return want
}

func TestWholeLayoutOpensWithItsISR(t *testing.T) {
	table := check(t, read(t, payments(101)), "all").Table(speaker(t, i18n.EN), "sandbox")
	w, _ := playScene(t, table.Link)
	r, err := CheckWorld(w)
	require.NoError(t, err)
	assert.Equal(t, Partition{Number: 37, Leader: 102, Replicas: []int{102, 103, 104},
		ISR: []int{102, 103}}, r.Layout.Topics[0].Partitions[1])
}

func TestAPartitionWithoutALeaderWaitsForItsLastInSyncReplica(t *testing.T) {
	table := tableOf(t, "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2\n"+
		"Topic: t Partition: 1 Leader: -1 Replicas: 1,3,2 Isr: 3", "all")
	assert.Contains(t, table.Rows[0].Causes[0].Why, "Only broker 3 can lead it")
	w, _ := playScene(t, table.Link)
	assert.Zero(t, w.Clusters[0].Partition(w.TopicIndex("t"), 1).Leader)
}
