package world

import (
	"highwater/core/api"
	"highwater/core/log"
)

// Wiped lists the acknowledged records that are on no disk while their partition has no running
// leader. Once it has one, they are in Damage and Counters instead.
func (w *World) Wiped() []Damage {
	var logs []*log.Log // reused, because a long history asks once for each of its leader epochs
	return w.observed.audit.Wiped(func(tp api.TP) []*log.Log {
		logs = logs[:0]
		for b := range w.AllBrokers() {
			if r := b.Replica(tp.Topic, tp.Partition); r != nil {
				logs = append(logs, r.Log)
			}
		}
		return logs
	})
}
