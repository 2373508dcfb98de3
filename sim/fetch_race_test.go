package sim_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/sim"
	"highwater/tests/support/scenario"
)

func TestANewPartitionIsFetchedEvenIfAnIdleFetchWasUnderWay(t *testing.T) {
	const site = "cluster latency=50ms mirror.version=1; "
	const commands = site + site + "topic old; topic new; producer p; produce p new count=1; " +
		"mirror a start from=1 on=2 topics=(old); wait 5s; produce p old count=1; wait %dms; " +
		"mirror a start topics=(new); wait 9s"
	for pause := 20; pause <= 600; pause += 20 {
		w := scenario.Play(t, sim.NewRun(), fmt.Sprintf(commands, pause))
		copied := w.Broker(api.Broker(1, 1)).Replica(w.Clusters[1].Image().TopicIndex("new"), 0)
		require.EqualValues(t, 1, copied.Log.EndOffset, pause)
	}
}
