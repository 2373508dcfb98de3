package sim

import (
	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/trait"
	"highwater/sim/check"
	"highwater/sim/line"
	"highwater/sim/observe"
	"highwater/sim/world"
)

// step is a step that is being made.
type step struct {
	w *world.World
	// at is the cluster that the command is about.
	at     int
	events []event.Event
	broken []event.Violation
	words  string
	work   int64
	// quiet hides the traffic of a burst: only what happens to logs is told.
	quiet bool
	// acks are the hidden events that the invariants need: acknowledgements in a burst, and commits
	// in internal topics.
	acks []event.Event
	// fell counts what fell due in this one step.
	fell int
	// sent is what records may still take of a history.
	sent *int64
	// firstUses counts the planned partitions that have come into use. Kafka writes no record then.
	firstUses int64
	// armed says that what goes to and fro without saying anything new is played again.
	armed bool
	// draining is the producer whose application waits for its results.
	draining api.NodeID
	// retriesAt is the time to which a jump postpones producers' retries, or 0.
	retriesAt api.Time
	// jumpEnd is when the step ends if it is a jump, or 0.
	jumpEnd api.Time
	// dated says that the end of the step does not date its events.
	dated bool
	lull  lull
	watch watch
	// thinning slows the background traffic of a jump that keeps it on.
	thinning thinning
	// uncounted leaves the counters alone, to keep searches fast.
	uncounted bool
	// stopping is the broker whose controlled shutdown the step is waiting for.
	stopping api.NodeID
	// unmodelled are the settings to warn of once the command has succeeded.
	unmodelled unmodelled
	// spent are a broker's effects that have been carried out, or nil.
	spent *effect.Effects
	// observer is Run.Observer. It may clone the world, so nothing that an Edit method has returned
	// may be changed after time has passed.
	observer *observe.Observer
	pulse    func(api.Time) // Run.Pulse
	worked   *int64         // Run.Work, which is up to date at each pulse
}

// Do carries out one command. An error says why it cannot be done; then nothing has changed,
// unless it is the run's Err.
func Do(r *Run, c world.Command) (event.Step, error) {
	if r.Err != nil {
		return event.Step{}, r.Err
	}
	if len(r.W.Clusters) == 0 && c.Verb != world.MakeCluster {
		return event.Step{}, &line.Error{Key: line.ErrFirst, Want: "cluster brokers=1"}
	}
	s := step{w: r.W, sent: &r.Sent, dated: c.Verb == world.Jump,
		observer: r.Observer, pulse: r.Pulse, worked: &r.Work}
	if c.Verb == world.WaitFor {
		if err := r.beginWait(c); err != nil {
			return event.Step{}, err
		}
		s.rearm()
		made, _ := Next(r)
		return made, r.Err
	}
	sent, notables := r.Sent, *r.W.Notables()
	if err := s.locate(&c); err != nil {
		return event.Step{}, err
	}
	if err := s.requireQuorum(c); err != nil {
		return event.Step{}, err
	}
	r.W.Notables().Seal()
	if err := s.commandWithSettings(&c); err != nil {
		r.Sent, *r.W.Notables() = sent, notables
		return event.Step{}, err
	}
	s.rearm()
	for i := range s.w.Clusters {
		s.stirMakers(i)
	}
	s.scheduleMembers()
	made := r.finish(&s, event.Cause{Kind: event.CauseLine, Line: line.Format(c)})
	return made, r.Err
}

// rearm lets what goes to and fro without saying anything new be played again, since a command may
// change that. A command calls it when it has found nothing wrong with itself and begins to act.
func (s *step) rearm() {
	if s.armed || s.sent == nil {
		return
	}
	s.armed = true
	s.resumePolling()
}

// resumePolling ends the skipping of idle heartbeats and fetches.
func (s *step) resumePolling() {
	for i := range s.w.Clusters {
		c := &s.w.Clusters[i]
		s.w.EditController(i).Rearm(s.w.Now)
		s.alarm(c.Controller.ID)
		for _, b := range c.Brokers {
			s.w.EditBroker(b.ID).Rearm(s.w.Now)
			s.alarm(b.ID)
		}
		s.stirKeepers(i)
	}
}

// command is the one switch over what can be done.
func (s *step) command(c *world.Command) error {
	if s.forMember(c) {
		return s.controlMember(c)
	}
	switch c.Verb {
	case world.MakeCluster:
		return s.makeCluster(c)
	case world.MakeTopic:
		return s.makeTopic(c)
	case world.MakeProducer:
		return s.makeProducer(c)
	case world.MakeMember:
		return s.makeMember(c)
	case world.SetProcessing, world.RestartGroup:
		return s.changeMembers(c)
	case world.SetTraffic:
		return s.setTraffic(c)
	case world.AddBroker:
		return s.addBroker(c.Racks)
	case world.Jump:
		return s.jump(c.Span, c.Thin)
	case world.Produce, world.Send:
		return s.produce(c)
	case world.Consume:
		return s.consume(c)
	case world.CommitOffset:
		return s.commitOffset(c)
	case world.ListOffsets:
		return s.listOffsets(c)
	case world.Lookup:
		return s.lookup(c)
	case world.Alter:
		return s.alter(c)
	case world.DeleteTopic:
		return s.deleteTopic(c)
	case world.Configure:
		return s.configure(c)
	case world.DeleteRecords:
		return s.deleteRecords(c)
	case world.Clean:
		return s.cleanNow(c)
	case world.Elect:
		return s.elect(c)
	case world.Reassign:
		return s.reassign(c)
	case world.StopBroker, world.KillBroker, world.StartBroker, world.PauseBroker,
		world.ResumeBroker:
		return s.brokerLife(c)
	case world.AddMirror:
		return s.addMirror(c)
	case world.Outage:
		return s.outage(c)
	case world.SplitNetwork:
		return s.splitNetwork(c)
	case world.WipeLog:
		return s.wipe(c)
	case world.DropMessage, world.DelayMessage:
		return s.faultMessage(c)
	case world.DropRequest, world.DropResponse:
		return s.dropNext(c)
	case world.CutLink, world.HealLink:
		return s.faultLink(c)
	case world.StallLink, world.CloseConn:
		return s.faultConn(c)
	case world.CrashClient, world.RestartClient:
		return s.crashClient(c)
	default:
		return s.exhibit(c)
	}
}

// exhibit is the rest of the switch: what no client and no broker would do by itself.
func (s *step) exhibit(c *world.Command) error {
	switch c.Verb {
	case world.CallTxn:
		return s.callTxn(c)
	case world.Mirror:
		return s.mirror(c)
	case world.MakeMaker:
		return s.makeMaker(c)
	case world.CloseClient:
		return s.closeMaker(c)
	case world.ResetOffsets:
		return s.resetOffsets(c)
	case world.AbortTxn:
		return s.abortTxn(c)
	case world.FlushClient:
		return s.flush(c)
	case world.SetISR:
		return s.setISR(c)
	case world.SetACL:
		return s.setACL(c)
	case world.RawBatch:
		return s.raw(c)
	case world.SetStore:
		return s.setStore(c)
	default:
		return s.failure(c)
	}
}

// finish closes a step: number, clock, invariants, hash.
func (r *Run) finish(s *step, cause event.Cause) event.Step {
	if s.fell >= fallsMax {
		r.Wait = Wait{}
		r.Err = &line.Error{Key: line.ErrManySteps}
		return event.Step{}
	}
	s.sample()
	s.countLosses()
	r.reportWaits(s)
	r.Steps++
	made := event.Step{N: r.Steps, At: r.W.Now, Cause: cause, Events: s.events, Words: s.words}
	made.Broken = append(s.broken, check.After(r.W, s.events)...)
	made.Broken = append(made.Broken, r.History.Step(r.W, s.events, s.acks)...)
	made.Hash = made.Link(r.Chain)
	r.Chain = made.Hash
	r.Work += s.work + int64(2+len(s.events)/4)
	return made
}

// emit adds an event, unless it is the traffic of a burst, or what goes on in the log of an
// internal topic or between the clients of a MirrorMaker: of that is told what it means.
func (s *step) emit(e event.Event) {
	if s.dated && (e.Kind == event.Appended || e.Kind == event.BrokerDown) {
		e.Time = s.w.Now
	}
	s.count(&e)
	s.chronicle(&e)
	s.observer.Emitted(&e)
	if s.quiet && e.Kind == event.ClientAcked ||
		e.Kind == event.HighWatermarkMoved && s.inside(&e) {
		s.acks = append(s.acks, e)
	}
	if s.quiet && traffic(&e) || s.inside(&e) || e.Node != e.Node.Process() {
		return
	}
	s.events = append(s.events, e)
}

// inside tells that an event is about records on their way through an internal topic.
func (s *step) inside(e *event.Event) bool {
	return e.Kind.Has(trait.Routine) && e.Topic >= 0 && s.w.Topics()[e.Topic].Internal()
}

// traffic tells what a burst does not show: that messages went and came as they should.
func traffic(e *event.Event) bool {
	switch {
	case e.Kind == event.ClientFailed, e.Kind == event.ClientEpoch:
		return false
	case e.Kind >= event.ClientTxnState && e.Kind <= event.ClientTxnRetry:
		return true
	case e.Kind == event.SendDone:
		return e.Code == errcode.None
	case e.Kind >= event.ClientAppended && e.Kind < event.SendDone:
		return true
	default:
		return e.Kind == event.Sent || e.Kind == event.Arrived || e.Kind == event.Connected
	}
}

// plain is an event about no partition.
func plain(k event.Kind, node api.NodeID) event.Event {
	return event.Event{Kind: k, Node: node, Topic: -1}
}

// take adds what a node has told to the step.
func (s *step) take(node api.NodeID, e *effect.Effects) {
	for i := range e.Events {
		s.emit(e.Events[i])
		if e.Events[i].Kind == event.MirrorEnds {
			s.reportShortfall(&e.Events[i])
		}
	}
	for i := range e.Passes {
		p := &e.Passes[i]
		r := s.w.Broker(node).Replica(p.TP.Topic, p.TP.Partition)
		s.broken = append(s.broken, check.Pass(node, r, p.Before, p.End, s.w.Now.MS())...)
	}
	if e.OffsetsDue {
		s.checkUnsubscribedOffsets(node)
	}
	if e.Words != "" {
		s.words = e.Words
	}
	s.work += e.Work
}
