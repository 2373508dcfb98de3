package sim_test

import (
	"fmt"
	"testing"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func TestACoordinatorResignsWhenItsPartitionIsReassigned(t *testing.T) {
	const beginning = "cluster brokers=4 transaction.state.log.num.partitions=1; topic t; " +
		"producer q transactional.id=q; txn q init; wait 2s"
	const move = "reassign __transaction_state replicas=(b2, b3, b4); wait 10s; "
	const write, commit = "txn q begin; produce q t count=1; ", "txn q commit; wait 5s"
	const moved = "b1 coordinates: false, offsets with the marker: 2"
	scenario.Check(t, beginning, func(w *world.World) string {
		b := w.Broker(api.Broker(0, 1))
		return fmt.Sprintf("b1 coordinates: %t, offsets with the marker: %d", b.Txn.Shard(0) != nil,
			b.Replica(b.Image.TopicIndex("t"), 0).Log.EndOffset)
	}, []scenario.Row{
		{Rule: "the producer finds the new one", Commands: move + write + commit, Want: moved},
		{Rule: "an open transaction moves too", Commands: write + move + commit, Want: moved},
	})
}
