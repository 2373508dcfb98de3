package lesson

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// layers are the parts of a picture that show the operands of one kind of cause.
type layers struct {
	screen string
	parts  []string
	hidden []string
	// Their picture ends at the first event of this kind from the cause on, because that takes the
	// operands away. It is 0 if they stay.
	until event.Kind
}

var (
	epochLayers = layers{screen: "replicas", parts: []string{"acks", "epochs"},
		hidden: []string{"clients"}, until: event.Truncated}
	offsetLayers = layers{screen: "cluster", until: event.OffsetCommitted,
		parts: []string{"positions", "commits", "client-details"}}
	requestLayers = layers{screen: "producer", until: event.SendDone,
		parts: []string{"requests", "producer-state", "order"}}
	sequenceLayers = layers{screen: "replicas", parts: []string{"producer-state", "acks"}}
	copyLayers     = layers{screen: "mirror", parts: []string{"tiles", "losses", "positions"}}
)

// segmentLayers have the settings that are in force, so they end where one changes.
func segmentLayers(parts ...string) layers {
	return layers{screen: "stage", parts: parts, until: event.ConfigSet}
}

var layersOfHarm = map[audit.Kind]layers{
	audit.Lost:        epochLayers,
	audit.Duplicated:  requestLayers,
	audit.Reordered:   requestLayers,
	audit.Reread:      offsetLayers,
	audit.Skipped:     offsetLayers,
	audit.Resurrected: {screen: "replicas", parts: []string{"tombstones", "table"}},
	audit.Blocked: {screen: "replicas",
		parts: []string{"transactions", "watermarks", "positions"}},
}

// layersOfDecision are those for the reasons that explain a run without harm.
var layersOfDecision = map[why.Why]layers{
	why.SequenceDuplicate:   requestLayers,
	why.LocalRetentionMs:    segmentLayers("table"),
	why.LocalRetentionBytes: segmentLayers("table"),
	why.SegmentOld:          segmentLayers("ages"),
	why.SegmentFull:         segmentLayers("sizes", "size-limit", "byte-scale"),
	why.RetentionBytes:      segmentLayers("sizes", "retention-size"),
}

// cause is where and when a history's result was decided, and what shows that.
type cause struct {
	layers
	step   int
	broker api.NodeID
	tp     api.TP
	// harm is nil for a decision that has harmed nothing.
	harm *world.Damage
}

// AtCause returns a history that ends on the picture of what has decided it: a harm or, if that is
// nil, a reason. It returns nil if no layer shows that.
func (r *Run) AtCause(harm *world.Damage, reason why.Why) *Run {
	w := r.Timeline.World(r.Timeline.Len())
	var c *cause
	if harm != nil {
		c = r.causeOfHarm(w, harm)
	} else {
		c = r.causeOfDecision(w, reason)
	}
	start := r.Stops[0]
	isOwnChoice := start.Scene.Screen != "" || start.Scene.Cast.Topics != nil
	if c == nil || isOwnChoice {
		return nil
	}
	if c.screen == requestLayers.screen && !r.hasRequests(c, w) {
		if harm != nil {
			return nil
		}
		c.layers = sequenceLayers
	}
	step := max(r.lastStepOf(c), start.Step)
	start.Scene = subject.Scene{Name: start.Scene.Name, From: start.Scene.From}
	p := r.Timeline.World(step).Clusters[0].Partition(c.tp.Topic, c.tp.Partition)
	for i := 0; p != nil && c.screen == epochLayers.screen && i < len(p.Replicas); i++ {
		start.Scene.Cast.Brokers = append(start.Scene.Cast.Brokers, p.Replicas[i].String())
	}
	start.Picture, start.Focus = c.picture(), ""
	if c.screen != offsetLayers.screen { // the others draw one partition
		start.Focus = c.broker.String() + "/" + w.PartName(c.tp.Topic, c.tp.Partition)
	}
	end, framed, run := start, *r.Lesson, *r
	end.ID, end.Step, framed.Screen = HistoryEnd, step, c.screen
	run.Lesson, run.Stops = &framed, []Stop{start, end}
	return &run
}

func (r *Run) causeOfHarm(w *world.World, harm *world.Damage) *cause {
	tp, isKnown := firstClustersPartition(w, harm)
	p := w.Clusters[0].Partition(tp.Topic, tp.Partition)
	if !isKnown || p == nil {
		return nil
	}
	c := &cause{layers: layersOfHarm[harm.Kind], step: r.Timeline.StepAt(harm.At), tp: tp,
		harm: harm, broker: cmp.Or(p.Leader, p.Replicas[0])}
	if len(w.Clusters) > 1 {
		c.layers = copyLayers
	} else if harm.Cause.Reason == audit.Retention {
		c.layers = segmentLayers("positions", "ages", "table")
	}
	return c
}

// firstClustersPartition is the one by which a picture names that of a harm: itself, or the one
// that it is a copy of.
func firstClustersPartition(w *world.World, harm *world.Damage) (tp api.TP, isKnown bool) {
	if harm.Cluster == 0 {
		return harm.TP, true
	}
	for _, m := range w.Outcome().Mirroring {
		for _, p := range m.Partitions {
			if m.Source == 0 && m.Target == harm.Cluster && p.Target.TP == harm.TP {
				return p.Source.TP, true
			}
		}
	}
	return api.TP{}, false
}

func (r *Run) causeOfDecision(w *world.World, reason why.Why) *cause {
	shown, hasLayers := layersOfDecision[reason]
	if !hasLayers || len(w.Clusters) > 1 {
		return nil
	}
	step, e := r.firstEvent(1, func(e *event.Event) bool {
		return e.Why == reason && e.Node.IsBroker() && !w.Topics()[e.Topic].Internal()
	})
	if e == nil || w.Clusters[0].Partition(e.Topic, e.Part) == nil {
		return nil
	}
	return &cause{layers: shown, step: step, broker: e.Node,
		tp: api.TP{Topic: e.Topic, Partition: e.Part}}
}

// picture keeps the first harmed record in view.
func (c *cause) picture() Picture {
	p := Picture{Subject: &subject.Subject{All: true}, Show: c.parts, Hide: c.hidden}
	if !slices.Contains(c.parts, "byte-scale") { // or else small records would be slivers
		p.Hide = append(slices.Clip(p.Hide), "byte-scale")
	}
	if c.harm == nil {
		return p
	}
	first := &c.harm.Records[0]
	if first.Offset >= 0 {
		p.KeepFrom, p.KeepTo = first.Offset, first.Offset+1
	}
	if key, _ := first.Whole(); key != "" && c.screen == copyLayers.screen {
		p.Subject = &subject.Subject{Keys: []subject.Key{{Name: key}}} // offsets may differ
	}
	return p
}

// lastStepOf is the last in which the operands of a cause are in view.
func (r *Run) lastStepOf(c *cause) int {
	if c.harm != nil && c.harm.Kind == audit.Skipped && c.harm.Cause.Reason == audit.Crashed {
		if step := r.stepOfCrash(c.harm); step > 0 {
			return step - 1
		}
	}
	step, e := r.firstEvent(c.step, func(e *event.Event) bool {
		return e.Kind == c.until && e.Topic == c.tp.Topic &&
			(e.Part == c.tp.Partition || e.Kind == event.ConfigSet)
	})
	switch {
	case e == nil:
		return r.Timeline.Len()
	case c.until == event.SendDone: // the response belongs to its request
		return step
	}
	return step - 1
}

// hasRequests reports whether a diagram of requests can end on the response to a cause's own. It
// has one producer, and produce tells only what has reached the log.
func (r *Run) hasRequests(c *cause, w *world.World) bool {
	step := r.Timeline.Step(r.lastStepOf(c))
	return len(w.Producers) == 1 && step.At <= r.Timeline.Step(c.step).At.Add(api.Second) &&
		slices.ContainsFunc(step.Events, func(e event.Event) bool { return e.Kind == c.until })
}

// stepOfCrash is the latest before a harm in which its consumer crashed, or 0.
func (r *Run) stepOfCrash(harm *world.Damage) int {
	w := r.Timeline.World(r.Timeline.Len())
	isCrash := func(e event.Event) bool {
		return e.Why == why.ConsumerCrashed && w.Name(e.Node) == harm.Cause.Client
	}
	for n := r.Timeline.Len(); n > 0; n-- {
		if step := r.Timeline.Step(n); step.At <= harm.At &&
			slices.ContainsFunc(step.Events, isCrash) {
			return n
		}
	}
	return 0
}

// firstEvent returns the first that passes a test from a step on, with its step, or nil.
func (r *Run) firstEvent(from int, passes func(*event.Event) bool) (int, *event.Event) {
	for n := from; n <= r.Timeline.Len(); n++ {
		step := r.Timeline.Step(n)
		for i := range step.Events {
			if passes(&step.Events[i]) {
				return n, &step.Events[i]
			}
		}
	}
	return 0, nil
}
