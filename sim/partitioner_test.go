package sim_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func TestTheRoundRobinPartitionerIgnoresKeys(t *testing.T) {
	ends := func(w *world.World) (text string) {
		for part := range int32(3) {
			text += fmt.Sprint(w.Clusters[0].LeaderReplica(0, part).Log.EndOffset)
		}
		return text
	}
	scenario.Check(t, "cluster; topic t partitions=3; producer p partitioner.class="+
		producer.RoundRobin, ends, []scenario.Row{
		{Rule: "one key takes all partitions in turn", Commands: "produce p t key=a count=7",
			Want: "322"},
		{Rule: "a named partition is kept", Commands: "produce p t partition=2 count=4",
			Want: "004"},
	})
}

func TestAnUnknownPartitionerGivesNoAnswerThatItCouldChange(t *testing.T) {
	r := runOf(t, "cluster; topic one; topic many partitions=2; producer p partitioner.class=a.B")
	assert.ErrorContains(t, refusalOf(r, "produce p many"), "partitioner.class=a.B is not modelled")
	assert.ErrorContains(t, refusalOf(r, "traffic p many"), "partitioner.class=a.B is not modelled")
	scenario.Play(t, r, "produce p one; produce p many partition=1")
}
