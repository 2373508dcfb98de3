package player

import (
	"slices"

	"highwater/book/lesson"
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/story"
	"highwater/viz/view"
	"highwater/viz/words/events"
)

// How much longer than usual an event plays: one that its stop's focus= or why= names, and one that
// moves the subject or is the turn of the story.
const namedWeight, subjectWeight = 2, 3

// fittingWeight is that of a roll in which the batch is seen to try the room that is left.
const fittingWeight = 6

// joiningWeight is that of a return to the ISR, which begins with the Fetch that earns it.
const joiningWeight = 4

// attention decides what is worth watching on the way to a stop.
type attention struct {
	world      *world.World // at the end of the run, when every topic is known
	stop       *lesson.Stop
	parts      subject.Parts
	focus      *view.Selection // nil if the stop has none
	newLeaders bool
	truncated  []api.NodeID // in each cluster, the first broker that truncates its log
	inFlight   []bool       // by step: see clientMessagesInFlight

	subject *subject.Subject    // nil if every record belongs to it
	asked   map[logOffset]int64 // see fetchOffsets
	records *view.Cache
	worldAt func(step int) *world.World
}

func (a attention) weight(e event.Event) float32 {
	switch play := a.stop.Scene.Play; {
	case a.isCopyOffStage(e):
		return 0
	case play != nil && (!slices.Contains(play, e.Kind.String()) || !a.isOnStage(e)):
		return 0
	case e.Kind == event.MemberFetched && eventview.MemberFetched(&e).Records == 0:
		return 0 // it has passed only markers or aborted records
	case a.is(subject.Sites) && e.Kind == event.ClientMade: // it travels to its site
		return subjectWeight
	case e.Kind == event.Fetched && a.draws(e) && a.parts.Names("tiles"), // through the pipe
		e.Kind == event.LeaderChanged && a.draws(e) && a.parts.Names("site-epochs"):
		return namedWeight
	case e.Kind == event.Fetched && a.showsFetches(e): // its request comes first
		return namedWeight
	case e.Kind == event.ISRChanged && eventview.ISRChanged(&e).Joined && a.showsFetches(e):
		return joiningWeight
	case e.Kind == event.Rolled && e.Why == why.SegmentFull && a.parts.Names("size-limit"):
		return fittingWeight
	case play != nil && !a.draws(e):
		return 1
	case a.draws(e) && a.isTurn(e):
		return subjectWeight
	case slices.Contains(a.stop.Why, e.Why) && e.Why != why.None:
		return namedWeight
	case !a.draws(e):
		return 0
	case a.followsOffsets() && movesRecords(e.Kind) && !a.mayMoveSubject(&e):
		return story.Aside
	case a.followsOffsets() && movesRecords(e.Kind):
		return namedWeight
	case a.followsOffsets() && a.accompanies(e.Kind):
		return story.Aside
	case e.Kind == event.Faulted && e.Why == why.DroppedByCommand: // the loss itself comes later
		return story.Aside
	case a.inFocus(e), a.is(subject.Flow) && e.Kind == event.Appended: // it crosses the stage
		return namedWeight
	}
	return 1
}

// showsFetches reports whether the requests of an event's follower are seen to travel.
func (a attention) showsFetches(e event.Event) bool {
	return a.stop.Scene.Play != nil && a.is(subject.Flow) && a.draws(e) &&
		a.parts.Names("followers")
}

// isOnStage reports whether an event is about no topic, or about one that the scene can show.
func (a attention) isOnStage(e event.Event) bool {
	t := cluster.Topic(a.world, e.Topic)
	if t == nil {
		return true
	}
	if t.Internal() {
		return a.draws(e)
	}
	return a.stop.Scene.Cast.Topics.Allows(cluster.TopicName(a.world, e.Topic))
}

// isCopyOffStage reports whether an event changes a replica that has no row of its own.
func (a attention) isCopyOffStage(e event.Event) bool {
	if a.is(subject.Sites) && e.Kind == event.Fetched && e.Node.Cluster() == e.Peer.Cluster() {
		return !a.parts.Names("replicas") || !a.stop.Scene.Cast.Brokers.Allows(e.Node.String())
	}
	isCleaners := e.Kind == event.MapBuilt || e.Kind == event.CleanSkipped
	changesCopy := (movesRecords(e.Kind) || isCleaners) && e.Kind != event.Appended
	return a.parts.ComparesReplicas() && changesCopy &&
		!a.stop.Scene.Cast.Brokers.Allows(e.Node.String())
}

// transition times the steps from one to the stop. Where rings on the records are the only clock,
// the long wait in which they run out gets the time of the short ones.
func (a attention) transition(steps story.Source, from int) story.Transition {
	const ringWeight, ringWait, shortShare = 1.7, 12 * api.Hour, 5
	t := story.Transition{From: from, To: a.stop.Step, Weight: a.weight, Travels: a.travels,
		ClockWeight: a.clockWeight(), ClockUnseen: !a.drawsClock()}
	plays := func(kind event.Kind) bool { return slices.Contains(a.stop.Scene.Play, kind.String()) }
	ringsAreOnlyClock := a.parts.ComparesReplicas() && len(a.stop.Picture.Time) == 0
	if !ringsAreOnlyClock || from == 0 || !plays(event.Waited) || !plays(event.RecordRemoved) {
		return t
	}
	whole := api.Span(steps.Step(t.To).At - steps.Step(from).At)
	t.ClockLeast = max(whole/shortShare, story.LongWait)
	if whole >= ringWait {
		t.ClockWeight = ringWeight
	}
	return t
}

// clockWeight is how much longer than usual time passes: it is the cause where it is drawn.
func (a attention) clockWeight() float32 {
	if slices.Contains(a.parts.Usual, "time-axis") || len(a.stop.Picture.Time) > 0 {
		return namedWeight
	}
	return 1
}

// clockParts are the parts that move or count while time passes.
var clockParts = []string{"ages", "costs", "group-sync",
	"delivery-timer", "downtime", "producer-id-timer",
	"removal-timer", "retention-timer", "retries", "time-axis", "timers", "transaction-timer"}

// drawsClock reports whether a wait can be seen. A scene's play= can say so too.
func (a attention) drawsClock() bool {
	if slices.Contains(a.stop.Scene.Play, event.Waited.String()) {
		return true
	}
	return a.is(subject.Requests) || len(a.stop.Picture.Time) > 0 ||
		slices.ContainsFunc(clockParts, a.parts.Shows)
}

// isTurn reports whether an event is one that a whole stop leads up to, wherever it happens.
func (a attention) isTurn(e event.Event) bool {
	switch e.Kind {
	case event.Truncated:
		return e.To < e.From
	case event.Lost:
		return a.is(subject.Requests)
	case event.PositionReset: // a consumer jumps over records
		reset := eventview.PositionReset(&e)
		return reset.Deleted+reset.PassedOver > 0
	case event.LimitsRaised: // the leader's line moves
		return e.Peer == 0
	case event.CleanSkipped: // the cleaner runs into that line
		return a.parts.ComparesReplicas() && a.stop.Scene.Play != nil && a.parts.Names("mtro")
	case event.LeaderChanged: // a mirror bumps its epoch
		return a.is(subject.Sites) && e.From == e.To && e.Node.Cluster() > 0
	case event.MirrorConnected:
		return true
	case event.MirrorState: // a failover
		return mirror.State(e.To) == mirror.Stopped
	case event.Fetched:
		_, skips := a.asked[logOffsetOf(&e, e.From)]
		return skips && a.followsOffsets() && a.mayMoveSubject(&e)
	}
	return false
}

// followsOffsets reports whether the screen draws a subject among other records, in several logs.
func (a attention) followsOffsets() bool {
	return a.subject != nil && (a.parts.ComparesReplicas() || a.is(subject.Sites))
}

// accompanies reports whether a kind follows every write, and the stop is not about it.
func (a attention) accompanies(kind event.Kind) bool {
	switch kind {
	case event.HighWatermarkMoved, event.LastStableMoved, event.ClientAcked, event.SendDone:
		return !slices.Contains(a.stop.Picture.Show, "watermarks")
	}
	return false
}

// dropsMessage reports whether a command's loss of a message takes place in a step. Such a message
// dies where it is.
func dropsMessage(step event.Step) bool {
	return slices.ContainsFunc(step.Events,
		func(e event.Event) bool { return e.Why == why.DroppedByCommand })
}

func movesRecords(kind event.Kind) bool {
	return kind == event.Appended || kind == event.Fetched || kind == event.RecordRemoved ||
		kind == event.RecordKept || kind == event.HorizonSet || kind == event.BatchEmptied
}

// mayMoveSubject reports whether an event is about a record of the subject, or about one that is no
// longer there at the end of the run and so cannot be told.
func (a attention) mayMoveSubject(e *event.Event) bool {
	const searched = 64 // records
	from, to := e.From, max(e.From, e.To)+1
	if asked, skips := a.asked[logOffsetOf(e, e.From)]; skips && e.Kind == event.Fetched {
		from = asked
	}
	l := cluster.Log(a.world, e.Node, e.Topic, e.Part)
	// A later scene deletes the topic.
	if l == nil && a.parts.ComparesReplicas() && a.worldAt != nil {
		l = cluster.Log(a.worldAt(a.stop.Step), e.Node, e.Topic, e.Part)
	}
	if l == nil || to-from > searched {
		return true
	}
	cue, others := view.Cue{Subject: a.subject}, int64(0)
	for i := range l.Segments {
		a.records.Each(&l.Segments[i], from, to, func(r *view.Record) {
			if !cue.About(e.Topic, e.Part, r) {
				others++
			}
		})
	}
	return others < to-from
}

// inFocus reports whether an event happens to the message, record or node that the stop points at.
func (a attention) inFocus(e event.Event) bool {
	switch f := a.focus; {
	case f == nil:
		return false
	case f.Kind == view.SelectMessage:
		return e.Msg == f.ID
	case f.Kind == view.SelectRecord:
		isOfLog := e.Node == f.Node && e.Topic == f.Topic && e.Part == f.Part
		return isOfLog && e.From <= f.ID && f.ID <= max(e.From, e.To)
	default:
		return f.Node != 0 && e.Node == f.Node
	}
}

// draws reports whether the screen shows an event. A kind that is not listed is shown.
func (a attention) draws(e event.Event) bool {
	if t := cluster.Topic(a.world, e.Topic); t != nil && t.Internal() && e.Group == "" &&
		e.Kind != event.TxnState {
		return a.focus != nil && a.focus.Topic == e.Topic
	}
	if a.isUnseenRetry(e) || a.is(subject.Sites) && a.isUnseenMirrorWork(e) {
		return false
	}
	network, clusters := a.is(subject.Requests), a.is(subject.Sites)
	switch e.Kind {
	case event.Sent, event.Arrived:
		return network && (a.newLeaders || !events.Of(e).IsMetadata())
	case event.ClientMetadata:
		return network && events.Of(e).HasNewLeaders()
	case event.ClientConnecting, event.ClientConnected, event.Connected, event.TxnLoaded,
		event.ClientCoordinator, event.Registered,
		event.FetchRefused: // the fetch is repeated once the metadata has arrived
		return false
	case event.Disconnected, event.ClientDisconnected, event.ClientAppended, event.ClientDrained,
		event.ClientPartition, event.ClientEpoch, event.ClientRetry, event.ClientMade,
		event.ClientGone, event.Lost:
		return network || a.is(subject.Flow)
	case event.Fetched: // the mirror screen shows a follower only as its progress
		return !clusters || e.Node.Cluster() != e.Peer.Cluster()
	case event.Truncated: // and of a cluster's truncations, that of its leader, which comes first
		return !clusters || !slices.ContainsFunc(a.truncated, func(first api.NodeID) bool {
			return first != e.Node && first.Cluster() == e.Node.Cluster()
		})
	case event.RecordRemoved, event.RecordKept: // the mirror screen draws only a pass's result
		return !clusters
	case event.MapBuilt: // replicas draw it as the growth of an MCCO
		return !clusters && (!a.lacksFiles() || a.hasMCCO(e))
	case event.CleanStarted, event.CleanDone:
		return !clusters && !a.lacksFiles()
	case event.Rolled, event.GroupSwapped: // replicas are drawn without their segments
		return !a.lacksFiles()
	case event.FileGone, event.FileSettled:
		return a.parts.NeedsFiles()
	case event.Fenced, event.Unfenced, event.ISRChanged, event.LeaderChanged,
		event.TxnState: // one log alone has no coordinator; it has the marker
		return !a.is(subject.Logs) || a.parts.ComparesReplicas()
	}
	return true
}

// isUnseenRetry reports whether a mirror fails or tries again, at a stop that draws neither its
// states nor its attempts.
func (a attention) isUnseenRetry(e event.Event) bool {
	from, to := mirror.State(e.From), mirror.State(e.To)
	stops := to == mirror.Stopping || to == mirror.Stopped
	retries := e.Kind == event.MirrorState && !stops &&
		(from == mirror.Failed || eventview.MirrorState(&e).Failures > 1)
	return retries && !a.drawsRetries()
}

func (a attention) drawsRetries() bool {
	return a.parts.Shows("mirror-states") || a.parts.Shows("state-graph") ||
		a.parts.Shows("retries") || slices.Contains(a.stop.Picture.Time, "retries")
}

// isUnseenMirrorWork reports whether an event changes only parts that the stop does not draw.
func (a attention) isUnseenMirrorWork(e event.Event) bool {
	showsNone := func(parts ...string) bool { return !slices.ContainsFunc(parts, a.parts.Shows) }
	switch e.Kind {
	case event.MirrorState: // the arrow and the clusters' tags tell the other states
		passing := []mirror.State{mirror.LogAlignment, mirror.EpochFencing, mirror.Stopping}
		return slices.Contains(passing, mirror.State(e.To)) &&
			showsNone("mirror-states", "state-graph")
	case event.MirrorEnds:
		return showsNone("mirror-states", "mirror-end")
	case event.LeaderChanged:
		return showsNone("epoch-ruler", "epochs", "site-epochs", "followers", "replicas")
	case event.ISRChanged, event.Fenced, event.Unfenced:
		return showsNone("followers")
	}
	return false
}

// hasMCCO reports whether an event's replica takes part in coordinated compaction.
func (a attention) hasMCCO(e event.Event) bool {
	r := cluster.ReplicaOf(a.world, e.Node, e.Topic, e.Part)
	return r != nil && r.Agreed != nil
}

func (a attention) is(arrangement subject.Arrangement) bool {
	return a.parts.Arrangement == arrangement
}

// lacksFiles reports whether replicas are drawn without their segments.
func (a attention) lacksFiles() bool { return a.is(subject.Logs) && !a.parts.NeedsFiles() }

// travels reports whether the screen shows a message on its way in the time before a step.
func (a attention) travels(step event.Step) bool {
	shows := func(match func(event.Kind) bool) bool {
		return slices.ContainsFunc(step.Events,
			func(e event.Event) bool { return match(e.Kind) && a.weight(e) > 0 })
	}
	switch {
	case a.is(subject.Requests): // requests are also in flight during a short wait
		return a.inFlight[step.N] && !dropsMessage(step) && (step.Cause.Kind == event.CauseLine ||
			shows(func(k event.Kind) bool { return k != event.Waited }))
	case a.parts.ComparesReplicas(): // fetches of __transaction_state are not drawn
		return isFetch(step.Cause) && shows(func(k event.Kind) bool { return k != event.TxnState })
	case a.is(subject.Flow): // the Fetch that moves the high watermark
		return isFetch(step.Cause) && !step.Cause.Answer && a.parts.Names("watermarks") &&
			shows(func(k event.Kind) bool { return k == event.HighWatermarkMoved })
	case a.is(subject.Sites): // only fetches between the clusters are drawn
		return isFetch(step.Cause) && shows(func(k event.Kind) bool { return k == event.Fetched })
	}
	return false
}

func isFetch(c event.Cause) bool {
	return c.Kind == event.CauseMessage && c.Msg == 0 && c.API == api.Fetch
}
