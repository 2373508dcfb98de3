package fate

import (
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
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
	UnwrittenCommit Shortcut = "unwritten-commit"
	UnawaitedCommit Shortcut = "unawaited-commit"
	LateAutoCommit  Shortcut = "late-auto-commit"
	RecreatedInTxn  Shortcut = "recreated-in-transaction"
	Rebootstrap     Shortcut = "rebootstrap"
	MirrorPrototype Shortcut = "mirror-prototype"
	Coordinated     Shortcut = "coordinated"
	patientPoll     Shortcut = "patient-poll"
)

// realJoin is how much later than a simulated consumer a real one was measured to get its
// partitions.
const realJoin = 3 * api.Second

// apiTimeout is the default of a real consumer's default.api.timeout.ms. Only under KIP-848 does it
// end poll's wait for a committed offset.
const apiTimeout = api.Minute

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
	case e.Kind == event.GroupBlocked && e.Why == why.OffsetsUnderMinISR:
		t.take(UnwrittenCommit)
	case e.Kind == event.MirrorState:
		t.take(MirrorPrototype)
	case e.Kind == event.LimitsRaised, e.Kind == event.LimitHeld:
		t.take(Coordinated)
	case e.Node.IsBroker() && w.IsDark(e.Node.Cluster()):
		t.wasDark = true
	}
}

// noteLateCommit looks in one happening for the auto-commit of a KIP-848 member that has left its
// group, and is about to give up its partitions.
func (t *Table) noteLateCommit(w *world.World, events []event.Event) {
	for i := range events {
		e := &events[i]
		if e.Kind != event.PartitionRevoked || e.Why != why.BatchTooSlow {
			continue
		}
		hasCommitted := slices.ContainsFunc(events[:i], func(c event.Event) bool {
			return c.Kind == event.OffsetCommitted && c.Node == e.Node && c.Code == errcode.None
		})
		if config := w.MemberByID(e.Node).Config; hasCommitted && config.AutoCommit &&
			!config.Classic {
			t.take(LateAutoCommit)
		}
	}
}

// closeShortcuts adds those that show in the harms and the waits.
func (t *Table) closeShortcuts(end *world.World) {
	for _, d := range end.Damage() {
		if d.Cause.Reason == "commit-lost" && len(end.Clusters[d.Cluster].Brokers) > 1 {
			t.take(UnawaitedCommit)
		}
	}
	if t.spansRecreatedTopic(end) {
		t.take(RecreatedInTxn)
	}
	const brokersOfSlowRebootstrap = 2
	for _, wait := range end.Waits() {
		switch reason := wait.Obstacle.Reason; {
		case reason == "unstable-offset" && api.Span(wait.To-wait.From) >= apiTimeout:
			if m := end.Member(wait.Client); m != nil && !m.Config.Classic {
				t.take(patientPoll)
			}
		case reason == "no-broker" && !wait.Reads, reason == "dropped-metadata":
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
