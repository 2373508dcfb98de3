package lesson

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/choice"
	"highwater/explain/subject"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// cause is where a history's result was decided, and what shows that.
type cause struct {
	*choice.Layer
	// beside is the layer of a harm that has come about between two clusters. It may be nil.
	beside *choice.Layer
	// step is known only once the history has been played.
	step   int
	broker api.NodeID
	tp     api.TP
	// harm is nil for a decision that has harmed nothing.
	harm *world.Damage
}

// AtCause returns a history that ends on the picture of what has decided it: a harm or, if that is
// nil, a reason. It returns nil if no layer shows that.
func (r *Run) AtCause(harm *world.Damage, reason why.Why) *Run {
	return r.endingOn(r.causeOf(r.Timeline.World(r.Timeline.Len()), harm, reason))
}

// AtSetUp does the same for a history of one log in which only the topic's configs could decide
// anything, such as one whose records are still there. For any other it returns nil.
func (r *Run) AtSetUp() *Run {
	w, steps := r.Timeline.World(r.Timeline.Len()), make([]event.Step, r.Timeline.Len())
	for i := range steps {
		steps[i] = r.Timeline.Step(i + 1)
	}
	cast := castOf(w, steps)
	if len(w.Clusters) != 1 || len(cast.partitions) != 1 || cast.hasFaults || len(w.Members) > 0 {
		return nil
	}
	c := &cause{tp: cast.partitions[0], broker: cast.broker, step: r.Timeline.Len()}
	switch replica := w.Broker(c.broker).Replica(c.tp.Topic, c.tp.Partition); {
	case replica == nil:
		return nil
	case replica.Log.Config.Compact:
		c.Layer = choice.Cleaner
	case choice.RollsSoon(replica.Log):
		c.Layer = choice.Retention
	default:
		return nil
	}
	return r.endingOn(c)
}

// endingOn is nil for no cause, and for a history that has chosen its own picture.
func (r *Run) endingOn(c *cause) *Run {
	w, start := r.Timeline.World(r.Timeline.Len()), r.Stops[0]
	isOwnChoice := start.Scene.Screen != "" || start.Scene.Cast.Topics != nil
	if c == nil || isOwnChoice {
		return nil
	}
	if c.Best == subject.Requests && !r.hasRequests(c, w) {
		if h := c.harm; h != nil &&
			(h.Kind != audit.Duplicated || h.Cause.Reason != audit.Retried) {
			return nil
		}
		c.Layer = choice.Sequences
	}
	step := max(r.lastStepOf(c), start.Step)
	start.Scene = subject.Scene{Name: start.Scene.Name, From: start.Scene.From}
	p := r.Timeline.World(step).Clusters[0].Partition(c.tp.Topic, c.tp.Partition)
	// The followers' files count if the history has chosen to show them.
	own := ScreenParts(r.Lesson.Screen)
	isOneLog := c.IsOfOneLog && (own.Arrangement != subject.Logs || own.HidesFollowers())
	for i := 0; p != nil && c.Best == subject.Logs && !isOneLog && i < len(p.Replicas); i++ {
		start.Scene.Cast.Brokers = append(start.Scene.Cast.Brokers, p.Replicas[i].String())
	}
	start.Picture, start.Focus = c.picture(c.Best, c.Layer, c.beside), ""
	start.Picture.Hide = append(start.Picture.Hide, c.Hidden...)
	if key, isHarmed := c.firstKey(); isHarmed && c.Best == subject.Sites { // offsets may differ
		start.Picture.Subject = &subject.Subject{Keys: []subject.Key{{Name: key}}}
	}
	if c.Best != subject.Flow { // the others draw one partition
		start.Focus = c.focus(w)
	}
	end, framed, run := start, *r.Lesson, *r
	end.ID, end.Step, framed.Screen = HistoryEnd, step, screenFor(c.Best, isOneLog)
	run.Lesson, run.Stops = &framed, []Stop{start, end}
	return &run
}

// causeOf finds a harm, or else the first decision for a reason. It is nil if no layer shows that.
func (r *Run) causeOf(w *world.World, harm *world.Damage, reason why.Why) (c *cause) {
	if harm != nil {
		c = causeOfHarm(w, harm)
		if c != nil {
			c.step = r.Timeline.StepAt(harm.At)
		}
		return c
	} else if choice.OfReason(reason) == nil || len(w.Clusters) > 1 {
		return nil
	}
	step, e := r.firstEvent(1, func(e *event.Event) bool {
		return e.Why == reason && e.Node.IsBroker() && !w.Topics()[e.Topic].Internal()
	})
	if e == nil || w.Clusters[0].Partition(e.Topic, e.Part) == nil {
		return nil
	}
	c = causeOfDecision(e)
	c.step = step
	return c
}

// causeOfHarm is nil if the harmed partition has gone.
func causeOfHarm(w *world.World, harm *world.Damage) *cause {
	tp, isKnown := firstClustersPartition(w, harm)
	p := w.Clusters[0].Partition(tp.Topic, tp.Partition)
	if !isKnown || p == nil {
		return nil
	}
	c := &cause{Layer: choice.OfHarm(harm), tp: tp, harm: harm,
		broker: cmp.Or(p.Leader, p.Replicas[0])}
	if len(w.Clusters) > 1 {
		c.Layer, c.beside = choice.Copy, c.Layer
	}
	return c
}

func causeOfDecision(e *event.Event) *cause {
	return &cause{Layer: choice.OfReason(e.Why), broker: e.Node,
		tp: api.TP{Topic: e.Topic, Partition: e.Part}}
}

// focus names its log as focus= does.
func (c *cause) focus(w *world.World) string {
	return c.broker.String() + "/" + w.PartName(c.tp.Topic, c.tp.Partition)
}

// firstKey is that of the first harmed record, if there is one.
func (c *cause) firstKey() (key string, hasKey bool) {
	if c.harm != nil {
		key, _ = c.harm.Records[0].Whole()
	}
	return key, key != ""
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

// picture has some layers, and keeps the first harmed record in view.
func (c *cause) picture(in subject.Arrangement, layers ...*choice.Layer) Picture {
	p := Picture{Subject: &subject.Subject{All: true}, Show: choice.Parts(in, layers...)}
	if in == subject.Logs && !slices.Contains(p.Show, "byte-scale") {
		p.Hide = []string{"byte-scale"} // or else small records would be slivers
	}
	if c.harm != nil && c.harm.Records[0].Offset >= 0 {
		p.KeepFrom, p.KeepTo = c.harm.Records[0].Offset, c.harm.Records[0].Offset+1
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
		return e.Kind == c.Until && e.Topic == c.tp.Topic &&
			(e.Part == c.tp.Partition || e.Kind == event.ConfigSet)
	})
	switch {
	case e == nil:
		return r.Timeline.Len()
	case c.Until == event.SendDone: // the response belongs to its request
		return step
	}
	return step - 1
}

// hasRequests reports whether a diagram of requests can end on the response to a cause's own. It
// has one producer and one leader, and produce tells only what has reached the log.
func (r *Run) hasRequests(c *cause, w *world.World) bool {
	step := r.Timeline.Step(r.lastStepOf(c))
	election, _ := r.firstEvent(1, func(e *event.Event) bool {
		return e.Kind == event.LeaderChanged && e.From > 0 && e.Topic == c.tp.Topic
	})
	if election > 0 && election <= step.N {
		return false
	}
	return len(w.Producers) == 1 && step.At <= r.Timeline.Step(c.step).At.Add(api.Second) &&
		slices.ContainsFunc(step.Events, func(e event.Event) bool { return e.Kind == c.Until })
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
