package maintenance

import (
	"highwater/core/api"
	"highwater/core/key"
)

// Phase is what the operator is waiting for.
type Phase uint8

// The phases.
const (
	// Idle means that no task is in progress.
	Idle Phase = iota
	// AwaitingISR waits for every partition to be fully replicated, before the next broker stops.
	AwaitingISR
	// Stopping waits for the controlled shutdown.
	Stopping
	// Down waits for the downtime to pass.
	Down
	// Draining waits for the reassignments that empty a broker.
	Draining
)

// Task is a rolling restart or a removal in progress.
type Task struct {
	Phase Phase
	// Removal tells the removal of a broker from a rolling restart.
	Removal bool
	// Broker is the one being worked on; 0 before the first.
	Broker api.NodeID
	// Downtime is how long a restarted broker stays down.
	Downtime api.Span
	// CheckAt is when the operator next looks at the cluster, and Deadline when they give up.
	CheckAt, Deadline api.Time
}

// Mix adds a task in progress to a key.
func (t *Task) Mix(k *key.Key) {
	if t.Phase != Idle {
		k.Two(int64(t.Broker)<<8|int64(t.Phase)<<1|key.Flag(t.Removal), int64(t.Downtime))
		k.Times(int64(t.CheckAt), int64(t.Deadline))
	}
}
