package sim_test

import (
	"fmt"
	"testing"

	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

// Of three partitions, the key carol has the last.
func TestAProducerKeepsADeletedTopicsPartitionsUntilARefresh(t *testing.T) {
	const (
		deleted = "cluster; topic orders partitions=3; producer p; " +
			"produce p orders records=(alice=1); delete-topic orders; "
		carol = "produce p orders records=(carol=2); "
	)
	inOrders := func(w *world.World) string {
		return fmt.Sprint(committedIn(w, 0, "orders"), " failed=", w.Outcome().Failed)
	}
	scenario.Check(t, deleted, inOrders, []scenario.Row{
		{"a record for a partition that has gone expires", carol, "[] failed=1"},
		{"the failure brings the refresh", carol + carol, "[carol@0] failed=1"},
		{"so does metadata.max.age.ms", "wait 301s; " + carol, "[carol@0] failed=0"},
		{"but not before its time", "wait 299s; " + carol, "[] failed=1"},
		{"a new process has nothing stale", "restart p; " + carol, "[carol@0] failed=0"},
		{"only the first record of a slow burst is sent astray",
			"produce p orders key=carol count=3 every=1s", "[carol@0 carol@1] failed=1"},
		{"and of traffic",
			"traffic p orders keys=1 names=(carol) every=1min; wait 150s; traffic p orders stop; " +
				"wait 2min", "[carol@0 carol@1] failed=1"},
	})
}
