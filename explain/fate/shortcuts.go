package fate

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/world"
)

// Shortcut is a simplification that docs/reference/differences.md lists, and that a history has run
// into.
type Shortcut string

// The shortcuts that can decide a record's fate.
const (
	InstantJoin     Shortcut = "instant-join"
	ConsumeOverCut  Shortcut = "consume-over-cut"
	FencedInstance  Shortcut = "fenced-instance"
	RecreatedInTxn  Shortcut = "recreated-in-transaction"
	Rebootstrap     Shortcut = "rebootstrap"
	MirrorPrototype Shortcut = "mirror-prototype"
	Coordinated     Shortcut = "coordinated"
)

// realJoin is how much later than a simulated consumer a real one was measured to get its
// partitions.
const realJoin = 3 * api.Second

func (t *Table) take(s Shortcut) {
	if !slices.Contains(t.Shortcuts, s) {
		t.Shortcuts = append(t.Shortcuts, s)
	}
}

func (t *Table) noteShortcut(w *world.World, e *event.Event) {
	switch {
	case e.Kind == event.ConsumerRead && w.Net.IsCut(e.Node, e.Peer):
		t.take(ConsumeOverCut)
	case e.Kind == event.PollFailed && e.Why == why.InstanceFenced:
		t.take(FencedInstance)
	case e.Kind == event.MirrorState:
		t.take(MirrorPrototype)
	case e.Kind == event.LimitsRaised, e.Kind == event.LimitHeld:
		t.take(Coordinated)
	case e.Node.IsBroker() && w.IsDark(e.Node.Cluster()):
		t.wasDark = true
	}
}

// closeShortcuts adds those that show in the logs and the waits.
func (t *Table) closeShortcuts(end *world.World) {
	if t.spansRecreatedTopic(end) {
		t.take(RecreatedInTxn)
	}
	const brokersOfSlowRebootstrap = 2
	for _, wait := range end.Waits() {
		reason := wait.Obstacle.Reason
		if reason == "no-broker" && !wait.Reads || reason == "dropped-metadata" {
			brokers := len(end.Clusters[clusterOfProducer(end, wait.Client)].Brokers)
			if t.wasDark && brokers >= brokersOfSlowRebootstrap &&
				end.Now > wait.To.Add(api.Second) {
				t.take(Rebootstrap)
			}
		}
	}
}

// spansRecreatedTopic reports whether one transaction has written to a topic, and then to a new one
// of the same name.
func (t *Table) spansRecreatedTopic(end *world.World) bool {
	written := map[transactor]map[string]int32{}
	for _, row := range t.Rows {
		by := transactor{cluster: row.Cluster, id: row.ProducerID}
		if row.ProducerID < 0 || row.Offset < 0 {
			continue
		}
		if row.Marker != "" {
			delete(written, by)
			continue
		}
		if written[by] == nil {
			written[by] = map[string]int32{}
		}
		name := end.Clusters[row.Cluster].Image().Topics[row.Partition.Topic].Name
		if topic, isKnown := written[by][name]; isKnown && topic != row.Partition.Topic {
			return true
		}
		written[by][name] = row.Partition.Topic
	}
	return false
}

func clusterOfProducer(w *world.World, name string) int {
	if p := w.Producer(name); p != nil {
		return p.Cluster
	}
	return 0
}
