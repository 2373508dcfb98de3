package actions

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// This file has the actions whose timing is too fine to reach by clicking.

// burst offers one record more than an idempotent producer can have in flight, in quick succession.
// A running clock has background traffic instead.
func (m *menu) burst(writer *world.Producer, p partition) {
	if m.Live || m.Storage {
		return
	}
	const count = producer.MaxInFlightForIdempotence + 1
	m.write("burst", m.Say("menu.burst", "n", count), writer, p,
		fmt.Sprintf("count=%d every=1ms key=#%%d first=%d value=new", count, m.serial()))
}

// crashWhileCleaning offers to kill a broker at each stage of replacing a compacted segment.
func (m *menu) crashWhileCleaning(id api.NodeID, hosted []partition) {
	if !m.Storage || len(hosted) != 1 ||
		!cluster.TopicIn(m.World, hosted[0].cluster, hosted[0].topic).Config.Compact {
		return
	}
	m.submenu("kill-cleaning", func(m *menu) {
		for _, stage := range []string{"cleaned", "swap", "deleted"} {
			m.addLabelled(stage, m.Say("menu.kill-cleaning-at", "suffix", stage),
				fmt.Sprintf("kill %s cleaning=%s", id, stage))
		}
	})
}
