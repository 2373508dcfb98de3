package verbs

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/story"
	"highwater/viz/words/events"
)

func isConsequence(w *world.World, e event.Event) bool {
	switch {
	case !slices.Contains(events.Consequences, e.Kind),
		e.Kind == event.CleanDone && events.Of(e).RecordsRemoved() == 0,
		(e.Kind == event.LeaderChanged || e.Kind == event.MirrorState) && e.From == e.To:
		return false
	case e.Kind == event.TxnState:
		return true
	}
	topic := cluster.Topic(w, e.Topic)
	return topic == nil || !topic.Internal()
}

// Idle reports that no request of a producer is in flight or waiting to be sent.
func Idle(w *world.World) bool {
	return len(cluster.Messages(w)) == 0 &&
		!slices.ContainsFunc(w.Producers, func(p *world.Producer) bool {
			return !p.Client.Closed && len(p.Client.Batches)+len(p.Client.Calls) > 0
		})
}

// followerFetchWait is replica.fetch.wait.max.ms: how late a follower learns the high watermark.
const followerFetchWait = 500 * api.Millisecond

// PlayToConsequence lets time pass after a command until the clients are idle and its last
// consequence has happened. It finds that moment on a copy of the history. If followers are shown,
// a write also plays until they have learned the high watermark.
func PlayToConsequence(p *trace.Player, verb string, followersShown bool) {
	const lookaheadSteps = 400
	lookAhead := table[verb].lookAhead
	if lookAhead == 0 || p.Waits() {
		return
	}
	start, limit := p.World().Now, p.Len()+lookaheadSteps
	probe := trace.NewPlayer(p.Timeline(), p.Len())
	busy := !Idle(p.World())
	if busy && probe.RunOn(limit) != nil {
		return // the history is full, so it ends with the command
	}
	idleAt, elapsed := probe.Len(), api.Span(probe.World().Now-start)
	roundTrip := 2*p.World().Net.Latency + api.Millisecond // for the brokers to hear of an event
	var until api.Span
	if followersShown && (verb == "produce" || verb == "send") {
		until = elapsed + followerFetchWait + roundTrip
	}
	rest := lookAhead - elapsed
	if rest > 0 && !probe.Waits() && probe.Do("wait "+rest.String(), limit) == nil {
		matters := func(e event.Event) bool { return isConsequence(probe.World(), e) }
		for _, step := range probe.Last(idleAt) {
			if slices.ContainsFunc(step.Events, matters) {
				until = max(until, api.Span(step.At-start)+roundTrip)
			}
		}
	}
	entry := trace.Entry{RunOn: true}
	if until > 0 {
		entry.Text = "wait " + until.String()
	}
	if busy || until > 0 {
		_ = p.Again(entry, trace.StepsMax) // fails only if the history is full
	}
}

// Outcome describes the command of step n, and its main consequences up to the end of the history.
func (nr Narrator) Outcome(n int) string {
	last := nr.Timeline.Len()
	opening, w, from := nr.Caption(n), nr.World(last), n
	if verb, _, _ := strings.Cut(commandAt(nr.Timeline, n), " "); table[verb].complete {
		from++
	}
	sentences := []string{opening}
	for _, e := range mainConsequences(w, nr.Timeline, from) {
		sentences = append(sentences, story.Sentence(nr.Texts, nr.Lang, w, e))
	}
	if !Idle(w) && len(sentences) == 1 && last > n {
		sentences = append(sentences, nr.Texts.Say(nr.Lang, "skip.pending"))
	}
	return join(sentences...)
}

// mainConsequences picks the latest event of the two most important kinds, in order of time.
func mainConsequences(w *world.World, tl *trace.Timeline, from int) (picked []event.Event) {
	for n := from; n <= tl.Len(); n++ {
		for _, e := range tl.Step(n).Events {
			if isConsequence(w, e) {
				picked = slices.DeleteFunc(picked,
					func(earlier event.Event) bool { return supersedes(e, earlier) })
				picked = append(picked, e)
			}
		}
	}
	for _, kind := range slices.Backward(events.Consequences) {
		if len(picked) > 2 {
			picked = slices.DeleteFunc(picked, func(e event.Event) bool { return e.Kind == kind })
		}
	}
	return picked
}

func supersedes(e, earlier event.Event) bool {
	recovered := earlier.Kind == event.Refused ||
		earlier.Kind == event.ClientRetry && earlier.Code == errcode.NotLeaderOrFollower
	return e.Kind == earlier.Kind || e.Kind == event.ClientAcked && recovered
}
