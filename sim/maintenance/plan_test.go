package maintenance

import (
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/metadata"
)

type assignments = [][]api.NodeID

// cluster has one topic, and one broker for each letter of racks, numbered from 1.
func cluster(racks string, topic assignments) *metadata.Image {
	image := &metadata.Image{Topics: []metadata.Topic{{Name: "t"}}}
	for i, rack := range racks {
		image.Brokers = append(image.Brokers,
			metadata.Registration{ID: api.NodeID(i + 1), Rack: string(rack)})
	}
	for _, replicas := range topic {
		image.Topics[0].Parts = append(image.Topics[0].Parts,
			metadata.Partition{Replicas: replicas})
	}
	return image
}

func apply(topic assignments, moves []Move) assignments {
	for _, move := range moves {
		topic[move.TP.Partition] = move.Replicas
	}
	return topic
}

func TestDrain(t *testing.T) {
	for _, c := range []struct {
		name, racks, blocking string
		fenced                api.NodeID
		before, after         assignments
	}{
		{name: "the least loaded broker takes the replica", racks: "aaaa",
			before: assignments{{1, 2}, {3}}, after: assignments{{4, 2}, {3}}},
		{name: "an unused rack comes before a lighter load", racks: "abcb",
			before: assignments{{1, 2}, {3}}, after: assignments{{3, 2}, {3}}},
		{name: "the drained broker's rack is free", racks: "abca",
			before: assignments{{1, 2}, {3}}, after: assignments{{4, 2}, {3}}},
		{name: "a running broker comes before an unused rack", racks: "abcb", fenced: 3,
			before: assignments{{1, 2}}, after: assignments{{4, 2}}},
		{name: "no broker is left for the replica", racks: "ab", blocking: "t",
			before: assignments{{1, 2}}, after: assignments{{1, 2}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			image := cluster(c.racks, c.before)
			if c.fenced != 0 {
				image.Broker(c.fenced).Fenced = true
			}
			moves, blocking := Drain(image, 1)
			require.Equal(t, c.blocking, blocking)
			require.Equal(t, c.after, apply(c.before, moves))
		})
	}
}

func TestSpread(t *testing.T) {
	for _, c := range []struct {
		name, racks   string
		before, after assignments
	}{
		{name: "a follower leaves its leader's rack", racks: "aab",
			before: assignments{{1, 2}}, after: assignments{{1, 3}}},
		{name: "an even load is not worth a rack", racks: "abb",
			before: assignments{{1, 2}, {3, 1}, {2, 1}, {1, 3}},
			after:  assignments{{1, 2}, {3, 1}, {2, 1}, {1, 3}}},
		{name: "an empty broker gets a replica", racks: "aa",
			before: assignments{{1}, {1}}, after: assignments{{2}, {1}}},
		{name: "preferred leaders are evened out", racks: "aa",
			before: assignments{{1, 2}, {1, 2}}, after: assignments{{2, 1}, {1, 2}}},
	} {
		t.Run(c.name, func(t *testing.T) {
			moves := Spread(cluster(c.racks, c.before))
			require.Equal(t, c.after, apply(c.before, moves))
		})
	}
}

// A reassignment that replaced another may list a removing replica first.
func TestDrainStartsFromTheReplicasThatStay(t *testing.T) {
	image := cluster("aaaa", assignments{{3, 2, 1}})
	image.Topics[0].Parts[0].Removing = []api.NodeID{3}
	moves, _ := Drain(image, 1)
	require.Equal(t, []Move{{Replicas: []api.NodeID{2, 3}}}, moves)
}
