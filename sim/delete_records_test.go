package sim_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/event"
	"highwater/core/why"
)

func TestDeleteRecordsTimesOutWhileALiveFollowerCannotFetch(t *testing.T) {
	_, events := playGroup(t, "topic u assignment=(b1:b2); produce p u count=3; wait 1s; "+
		"cut b2 b1; delete-records u before=2")
	require.Equal(t, 1, countWhy(events, why.DeletionUnconfirmed))
}

func TestDeletedRecordsComeBackAfterACrashBeforeTheCheckpoint(t *testing.T) {
	r, events := playGroup(t, "topic u assignment=(b3); produce p u count=3; wait 40s; "+
		"delete-records u before=2; kill b3; wait 10s; start b3; wait 5s")
	i := slices.IndexFunc(events,
		func(e event.Event) bool { return e.Why == why.StartNotCheckpointed })
	require.GreaterOrEqual(t, i, 0)
	require.Zero(t, r.W.Clusters[0].LeaderReplica(events[i].Topic, 0).Log.LogStart)
}
