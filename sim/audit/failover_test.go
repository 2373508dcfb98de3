package audit_test

import (
	"fmt"
	"testing"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/tests/support/scenario"
)

func TestWhatASourceServesIsStrandedAndNotLost(t *testing.T) {
	account := func(w *world.World) string {
		o, inRuns := w.Outcome(), int64(0)
		for _, run := range w.DamagedRuns(api.TP{}) {
			inRuns += run.Count
		}
		if inRuns != o.Lost {
			return fmt.Sprintf("%d lost, but %d in runs", o.Lost, inRuns)
		}
		return fmt.Sprintf("%d stranded; %s", o.Mirroring[0].StrandedInSource, damage(w))
	}
	const (
		uncopied = "network cut 1 2; produce shop orders count=3 every=1s; "
		stop     = "mirror ab stop; wait 3s; "
		dead     = "kill b1; " + stop
		back     = "start b1; wait 20s; "
		failback = "network heal 1 2; mirror ba start from=2 on=1 topics=(orders); wait 90s"
	)
	scenario.Check(t, scenario.Mirrored+uncopied, account, []scenario.Row{
		{"the source runs", stop, "3 stranded; "},
		{"later records are in the same state", stop + "produce shop orders", "4 stranded; "},
		{"they stay so while the source is down", stop + "kill b1; wait 20s", "3 stranded; "},
		{"the source is dead", dead, "0 stranded; 3 lost: failover"},
		{"it returns", dead + back, "3 stranded; "},
		{"it returns with some of them", "kill b1 losing=1; " + stop + back,
			"2 stranded; 1 lost: failover"},
		{"it returns with none", dead + "wipe b1 orders; " + back, "0 stranded; 3 lost: failover"},
		{"a failback truncates them", dead + back + failback, "0 stranded; 3 lost: failback"},
		{"the mirror copies them after all",
			stop + "network heal 1 2; mirror ab start topics=(orders); wait 90s", "0 stranded; "},
	})
}
