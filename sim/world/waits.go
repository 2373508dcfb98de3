package world

import (
	"cmp"

	"highwater/core/api"
	"highwater/text/sorting"
)

// Wait is at least 4 seconds in which one obstacle kept a producer from any acknowledgement, or a
// group from reading on. What an application has asked for is no Wait: linger.ms, pause and close.
// Nor is a new group's group.initial.rebalance.delay.ms, unless it prolongs another wait.
type Wait struct {
	// Client is the producer or, if Reads is set, the group.
	Client string
	Reads  bool
	api.TP
	// Period is right to about a second.
	Period
	// Whole is all the time without progress around it. Several Waits can share one.
	Whole    Period
	Obstacle Obstacle
}

// Waits lists the longest ones of each client in each partition, by their beginnings.
func (w *World) Waits() (list []Wait) {
	for _, own := range w.observed.audit.Waits() {
		if own.Obstacle.Reason == initialDelay && own.Period == own.Whole {
			continue
		}
		list = append(list, Wait{Client: own.Client, Reads: own.Reads, TP: own.TP,
			Period: own.Period, Whole: own.Whole, Obstacle: own.Obstacle})
	}
	sorting.Stable(list, func(a, b Wait) int { return cmp.Compare(a.From, b.From) })
	return list
}
