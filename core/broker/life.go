package broker

import (
	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/why"
)

// Phase is how far a broker's life has got (BrokerState).
type Phase uint8

// The phases.
const (
	// Starting: its logs are loaded; it registers and reads the metadata.
	Starting Phase = iota
	// Recovering: it has read everything up to its registration and waits to be unfenced.
	Recovering
	// Running: it may lead.
	Running
	// Leaving: it asks to be allowed to shut down.
	Leaving
)

// Life is BrokerLifecycleManager: registration and heartbeats.
type Life struct {
	Phase Phase
	// Incarnation tells this life from others, Epoch is the broker epoch; -1 before registration.
	Incarnation, Epoch int64
	// Previous is the broker epoch that a clean shutdown has left, -1 if none has.
	Previous int64
	Call     Call
	// SentAt is the last heartbeat that was played.
	SentAt api.Time
	// WantedFence says that it did not ask to be unfenced.
	WantedFence bool
	// NextAt is the next heartbeat or registration. While Steady it is not played, since it would
	// say what the last one said.
	NextAt api.Time
	Steady bool
	// Disturbed says that something has happened since the heartbeat that is out was sent: the
	// controller counts the next ones too, whatever the answer says.
	Disturbed bool
	// Asked says that a first answer to the wish to shut down has come.
	Asked bool
	// GiveUpAt is when it exits if the controller quorum still has no majority; 0 if it will not.
	GiveUpAt api.Time
}

// reads tells whether an image is new enough to act on: a broker that starts waits until it has
// read its own registration.
func (l *Life) reads(m *metadata.Image) bool {
	return l.Phase != Starting || l.Epoch >= 0 && m.Offset >= l.Epoch
}

func (l *Life) failed(retry api.Time) {
	l.Call, l.Steady, l.NextAt = Call{}, false, retry
}

// Start begins a new life: the logs are loaded, the broker registers and reads the metadata
// (BrokerServer.startup).
func (b *Broker) Start(now api.Time, e *effect.Effects) {
	clean := b.Clean
	x := event.Event{Kind: event.BrokerUp, Node: b.ID, Topic: -1}
	if clean {
		x.A = 1
	}
	e.Tell(x)
	previous := int64(-1)
	if clean {
		previous = b.Life.Epoch
	}
	b.Up, b.Clean = true, false
	for i := range b.Replicas {
		b.load(now, b.Own(i), clean, e)
	}
	b.Life = Life{Incarnation: b.Life.Incarnation + 1, Epoch: -1, NextAt: now, Previous: previous}
	b.News, b.Alter = Call{}, Call{}
	b.Tasks.start(now, b)
	b.beat(now, e)
	b.readNews(now, e)
}

// load opens a log after the broker was down.
func (b *Broker) load(now api.Time, r *Replica, clean bool, e *effect.Effects) {
	r.Uncleanable, r.Role, r.Leader, r.Failed = false, NoRole, 0, false
	b.loadLogStart(r, e)
	l := r.log()
	before := l.EndOffset
	for _, d := range l.Doomed { // nobody reads them any more, so they need not wait
		b.fileGone(r, &d, why.FileDeletedLeft, e)
	}
	report, err := l.Reopen(clean, l.RecoveryPoint, now.MS())
	if err != nil {
		e.Words = err.Error()
	}
	for _, n := range report.Settled() {
		x := about(event.FileSettled, b.ID, r)
		x.From, x.Why, x.A, x.B = n.Base(), n.Why, n.A, n.B
		e.Tell(x)
	}
	e.Work += l.SizeInBytes() / 4000
	if l.EndOffset != before {
		x := about(event.Truncated, b.ID, r)
		x.From, x.To = before, l.EndOffset
		e.Tell(x)
	}
	b.Tasks.files(r)
	if r.Coordinator != nil {
		r.forgetLimits()
		b.measure(now, r, e)
		e.Reports = append(e.Reports, r.TP())
	}
}

// Stop asks for permission to shut down (controlled shutdown). A broker that is still starting has
// nothing to hand over and exits at once (BrokerLifecycleManager.BeginControlledShutdownEvent).
func (b *Broker) Stop(now api.Time, e *effect.Effects) {
	if b.Life.Phase == Starting {
		e.Down = true
		return
	}
	b.Life.Phase, b.Life.Steady = Leaving, false
	b.Life.NextAt = now
	b.beat(now, e)
}

// Down is the end of the process. Nothing of what it knew besides its disk is left.
func (b *Broker) Down(now api.Time, clean bool, e *effect.Effects) {
	x := event.Event{Kind: event.BrokerDown, Node: b.ID, Topic: -1, Why: why.BrokerStopped}
	if !clean {
		x.Why, x.A = why.BrokerKilled, 1
	}
	e.Tell(x)
	b.Up, b.Paused, b.Clean = false, false, clean
	b.Life.Phase, b.Life.Call, b.Life.Steady, b.Life.NextAt = Starting, Call{}, false, api.Never
	b.Life.GiveUpAt, b.HasProducerIDs = 0, false
	b.News, b.Alter = Call{}, Call{}
	b.Fetchers, b.Produces, b.Fetches, b.GroupShards, b.deferred = nil, nil, nil, nil, nil
	b.Txn, b.Verifies, b.Allocate, b.Quota = nil, nil, Call{}, mirror.Quota{}
	checkpointed := b.checkpointed(now)
	b.Tasks = idleTasks()
	for i := range b.Replicas {
		r := b.Own(i)
		r.Role, r.Proposed, r.Books, r.ISR, r.Mirror = NoRole, Proposal{}, nil, nil, nil
		r.LeaderEpoch, r.PartitionEpoch, r.DelayedTo = -1, -1, 0
		r.Moved, r.Copying = false, Copying{}
		r.forgetLimits()
		if clean || now >= r.staleStart.until {
			r.staleStart = staleStart{}
		}
		if clean {
			r.log().Close() // LogManager.shutdown: the files are complete before the process ends
		} else {
			r.log().Crash(checkpointed.MS())
		}
	}
}

// checkpointMS is log.flush.offset.checkpoint.interval.ms, and
// log.flush.start.offset.checkpoint.interval.ms.
const checkpointMS = 60_000

// checkpointed is when recovery points were written to their checkpoint last. In a life that was
// too short for that the one of the life before holds.
func (b *Broker) checkpointed(now api.Time) api.Time {
	first := b.after(b.Tasks.Started, b.Config.InitialDelayMS)
	if now < first {
		return b.Tasks.Started
	}
	every := api.Time(checkpointMS * api.Millisecond)
	return first + (now-first)/every*every
}

// Tear leaves the newest batch of each log half written, unless it has been flushed.
func (b *Broker) Tear(now api.Time, e *effect.Effects) {
	for i := range b.Replicas {
		r := b.Own(i)
		before := r.Log.EndOffset
		if r.Log.Flushed() < before {
			r.log().Tear(now.MS())
		}
		if r.Log.EndOffset != before {
			x := about(event.Truncated, b.ID, r)
			x.From, x.To, x.Why = before, r.Log.EndOffset, why.PowerLost
			e.Tell(x)
		}
	}
}

// PowerOff is Down and LoseTail.
func (b *Broker) PowerOff(now api.Time, batches int64, e *effect.Effects) {
	b.Down(now, false, e)
	b.LoseTail(now, batches, e)
}

// LoseTail loses the newest batches of each log, as far as they have not been flushed: the power
// failed before they reached the disk.
func (b *Broker) LoseTail(now api.Time, batches int64, e *effect.Effects) {
	for i := range b.Replicas {
		r := b.Own(i)
		to := max(tailStart(r, batches), r.Log.Flushed())
		if to >= r.Log.EndOffset {
			continue
		}
		cut := r.log().TruncateTo(to, now.MS())
		x := about(event.Truncated, b.ID, r)
		x.From, x.To, x.Why = cut.EndBefore, cut.End, why.PowerLost
		e.Tell(x)
	}
}

// Wipe forgets a log whose directory somebody has deleted while the broker was down. When it starts
// it finds none and makes an empty one, as for a partition that is new to it.
func (b *Broker) Wipe(tp api.TP, e *effect.Effects) { b.forget(tp, why.DirectoryDeleted, e) }

// tailStart is where the newest batches of a log begin.
func tailStart(r *Replica, batches int64) int64 {
	to := r.Log.EndOffset
	for i := len(r.Log.Segments) - 1; i >= 0; i-- {
		s := &r.Log.Segments[i]
		for j := len(s.Batches) - 1; j >= 0 && batches > 0; j-- {
			to = s.Batches[j].BaseOffset
			batches--
		}
	}
	return to
}

// beat registers the broker, or sends a heartbeat, when it is time to.
func (b *Broker) beat(now api.Time, e *effect.Effects) {
	l := &b.Life
	if !b.Up || l.Call.Out() || l.Steady || now < l.NextAt {
		return
	}
	q := api.Request{ID: b.request(), SentAt: now}
	if l.Epoch < 0 {
		q.Kind = api.RegisterBroker
		q.Body = &api.RegisterBrokerRequest{Broker: b.ID, Incarnation: l.Incarnation,
			PreviousEpoch: l.Previous, Rack: b.Rack}
	} else {
		q.Kind = api.BrokerHeartbeat
		q.Body = &api.HeartbeatRequest{Broker: b.ID, Epoch: l.Epoch,
			MetadataOffset: b.Image.Offset, WantFence: !l.reads(b.Image),
			WantShutDown: l.Phase == Leaving}
	}
	l.WantedFence = !l.reads(b.Image)
	l.Call = Call{ID: q.ID, Deadline: b.after(now, b.Config.SessionMS/2)}
	l.SentAt, l.NextAt, l.Disturbed = now, api.Never, false
	e.Send(b.Image.Controller, api.HeartbeatChannel, q)
}

// shutdownBackoffMS is how soon a broker asks again when it may not shut down yet
// (BrokerLifecycleManager).
const shutdownBackoffMS = 50

// onLife takes the controller's answer to a registration or heartbeat.
func (b *Broker) onLife(now api.Time, a *api.Response, e *effect.Effects) {
	l := &b.Life
	if l.Call.ID != a.Request {
		return
	}
	l.Call = Call{}
	switch r := a.Body.(type) {
	case *api.RegisterBrokerResponse:
		b.registered(now, r, e)
	case *api.HeartbeatResponse:
		b.heard(now, r, e)
	}
	b.beat(now, e)
}

// registered goes on when the controller knows the broker. While its former life still has a
// session it is refused, and tries again at the heartbeat interval
// (BrokerLifecycleManager.scheduleNextCommunicationAfterFailure).
func (b *Broker) registered(now api.Time, r *api.RegisterBrokerResponse, e *effect.Effects) {
	l := &b.Life
	if r.Code != errcode.None {
		l.NextAt = b.after(now, b.Config.HeartbeatMS)
		return
	}
	l.Epoch, l.NextAt = r.Epoch, now
	b.caughtUp(now, e)
}

// heard takes the answer to a heartbeat. When it says nothing new, and a shutdown is not wanted,
// the ones that follow need not be played.
func (b *Broker) heard(now api.Time, r *api.HeartbeatResponse, e *effect.Effects) {
	l := &b.Life
	switch {
	case r.Code == errcode.StaleBrokerEpoch:
		l.Epoch, l.Phase, l.NextAt = -1, Starting, now
	case l.Phase == Leaving && r.ShouldShutDown:
		e.Down = true
	case l.Phase == Leaving:
		wait := b.Config.HeartbeatMS
		if !l.Asked {
			wait = shutdownBackoffMS
		}
		l.Asked, l.NextAt = true, b.after(now, wait)
	default:
		if l.Phase == Recovering && !r.Fenced {
			l.Phase = Running
			l.NextAt = b.after(now, b.Config.HeartbeatMS)
			return
		}
		l.NextAt = b.after(now, b.Config.HeartbeatMS)
		if l.Phase == Recovering && l.WantedFence {
			l.NextAt = now // it has caught up while the heartbeat was under way
		}
		l.Steady = l.Phase == Running && !r.Fenced && r.Steady && !l.Disturbed
		if l.Steady {
			l.NextAt = api.Never
		}
	}
}

// caughtUp lets a broker that has read its own registration act on what it has read, and ask to be
// unfenced.
func (b *Broker) caughtUp(now api.Time, e *effect.Effects) {
	if b.Life.Phase != Starting || !b.Life.reads(b.Image) {
		return
	}
	b.Learn(now, b.Image, e)
	b.Life.Phase = Recovering
	if !b.Life.Call.Out() {
		b.Life.NextAt = now
	}
}

// readNews asks the controller for what comes after what the broker has read.
func (b *Broker) readNews(now api.Time, e *effect.Effects) {
	if b.News.Out() || now < b.News.RetryAt || !b.Up {
		return
	}
	b.News = Call{ID: b.request(), Deadline: api.Never}
	e.Send(b.Image.Controller, api.MetadataChannel, api.Request{ID: b.News.ID,
		Kind: api.FetchMetadataLog, SentAt: now,
		Body: &api.MetadataLogRequest{Broker: b.ID, Offset: b.Image.Offset}})
}

// onNews takes a newer image and asks for the next one.
func (b *Broker) onNews(now api.Time, a *api.Response, e *effect.Effects) {
	b.News = Call{}
	if m, ok := a.Body.(*metadata.Image); ok {
		b.Learn(now, m, e)
		b.caughtUp(now, e)
		b.beat(now, e)
	}
	b.readNews(now, e)
}

// retryController tries requests to the controller again, and gives up those that are overdue.
func (b *Broker) retryController(now api.Time, e *effect.Effects) {
	if b.News.Out() && b.News.Deadline <= now {
		b.News = Call{}
		e.Hangups = append(e.Hangups, effect.Hangup{To: b.Image.Controller,
			Channel: api.MetadataChannel})
	}
	if b.Alter.Out() && b.Alter.Deadline <= now {
		b.retryAlter(now)
		e.Hangups = append(e.Hangups, effect.Hangup{To: b.Image.Controller,
			Channel: api.PartitionChannel})
	}
	b.readNews(now, e)
	b.alterISR(now, e)
}

// retryLife sends what is due to keep the broker's session, and gives up what is overdue.
func (b *Broker) retryLife(now api.Time, e *effect.Effects) {
	if l := &b.Life; l.Call.Out() && l.Call.Deadline <= now {
		l.failed(now)
		e.Hangups = append(e.Hangups, effect.Hangup{To: b.Image.Controller,
			Channel: api.HeartbeatChannel})
	}
	b.beat(now, e)
}

// newsTimeoutMS is controller.quorum.fetch.timeout.ms.
const newsTimeoutMS = 2000

// Rearm lets everything be played again that goes to and fro without saying anything new: something
// has happened that may change that.
func (b *Broker) Rearm(now api.Time) {
	if !b.Up {
		return
	}
	l := &b.Life
	l.Disturbed = l.Call.Out()
	if l.Steady {
		every := api.Time(b.Config.HeartbeatMS) * api.Time(api.Millisecond)
		l.Steady, l.NextAt = false, l.SentAt+((now-l.SentAt)/every+1)*every
	}
	if b.News.Out() && b.News.Deadline == api.Never {
		b.News.Deadline = b.after(now, newsTimeoutMS)
	}
	for i := range b.Fetchers {
		f := &b.Fetchers[i]
		if f.Call.Out() && f.Call.Deadline == api.Never {
			f.Call.Deadline = b.after(now, b.Config.SocketTimeoutMS)
		}
	}
	for i := range b.Fetches {
		b.stir(now, &b.Fetches[i])
	}
	b.stirLimits(now)
	b.Stir(now)
	b.Tasks.rearm(now, b)
}

// Run makes a broker one that has been running for a while.
func (b *Broker) Run(now api.Time, epoch int64) {
	b.Up = true
	b.Life = Life{Phase: Running, Incarnation: 1, Epoch: epoch, Previous: -1, Steady: true,
		SentAt: now, NextAt: api.Never}
	b.Tasks.start(now, b)
}

// Begin lets a broker that runs read the metadata.
func (b *Broker) Begin(now api.Time, m *metadata.Image, e *effect.Effects) {
	b.Learn(now, m, e)
	b.readNews(now, e)
}
