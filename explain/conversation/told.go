package conversation

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/world"
	"highwater/text/sorting"
)

// A wait of at least longPause gets a press. A wait of at least shortPause gets one only if it ends
// with a timeout, and the question is about more than one record's story.
const (
	shortPause = 2 * api.Second
	longPause  = 5 * api.Minute
)

var timeouts = []why.Why{why.RequestOverdue, why.FailDeadline, why.SessionExpired,
	why.FollowerLags, why.MemberTimedOut, why.ClassicTimedOut, why.TxnTimedOut, why.MirrorFollows,
	why.RebalanceTimedOut, why.CommitTimedOut, why.OffsetsTimedOut}

// folder collects presses. Its world and its time are those at which the latest press ended.
type folder struct {
	*chooser
	// tellsRest is set if the question is about more than one record's story. Short pauses, and
	// folds that write or remove records, then get presses too.
	tellsRest bool
	toldTurns []*Turn
	world     *world.World
	at        api.Time
}

// toldTurns lists the told turns and the results, and folds the other turns between them.
func (ch *chooser) toldTurns(c *Conversation, results []*Turn, tellsRest bool) []*Turn {
	all := slices.Concat(ch.turns, ch.splitMessages())
	sorting.Stable(all, byAddress)
	all = append(all, results...)

	f := folder{chooser: ch, tellsRest: tellsRest, world: c.Start, at: c.Start.Now}
	departureOf := map[Address]Address{} // for each told arrival that gets no press
	foldStart := 0                       // the first turn that no press has shown or folded yet
	for i := ch.nextTold(all, 0); i < len(all); i = ch.nextTold(all, i+1) {
		t := all[i]
		// An arrival without a press needs its faults too: a link can name it with a "What if".
		t.Faults = faults(ch.timeline, t)
		if t.onlyArrives() {
			departureOf[t.Address] = t.Left
			continue
		}
		if t.Kind == Result {
			ch.applyEditsTo(t)
		}
		t.Folded = f.tellUntold(all[foldStart:i], t)
		foldStart = i + 1
		if t.Leg != Departure {
			ch.settleAfter(t, all[i+1:])
		}
		ch.linkCauses(t, departureOf)
		f.tell(t)
	}
	countRepeats(f.toldTurns)
	return f.toldTurns
}

// nextTold is the index of the first told turn or result at or after start, or else len(turns).
func (ch *chooser) nextTold(turns []*Turn, start int) int {
	for i := start; i < len(turns); i++ {
		if ch.told[turns[i]] || turns[i].Kind == Result {
			return i
		}
	}
	return len(turns)
}

// linkCauses gives a turn the addresses of the presses on which it rests. A cause that is an
// arrival without a press is replaced by the press of its departure.
func (ch *chooser) linkCauses(t *Turn, departureOf map[Address]Address) {
	t.Causes = append(ch.toldCauses(t), t.Causes...)
	if t.endsToldRequest() && t.Name != Lost {
		t.Causes = []Address{t.Left}
	}
	for i, cause := range t.Causes {
		t.Causes[i] = cmp.Or(departureOf[cause], cause)
	}
}

// countRepeats tells each press how many earlier ones have explained the same name, case and
// reason.
func countRepeats(toldTurns []*Turn) {
	explained := map[pattern]int{}
	for _, t := range toldTurns {
		p := pattern{name: t.Name, which: t.Case, reason: t.pattern().reason}
		t.Repeats = explained[p]
		if t.isExplained() {
			explained[p]++
		}
	}
}

// isExplained reports whether a press carries the explanation of its turn. Of a message in two
// legs, a request is explained as it leaves, and a response as it arrives.
func (t *Turn) isExplained() bool {
	switch {
	case t.Leg == Whole, t.Name == Lost:
		return true
	case t.Wire.Answer:
		return t.Leg == Arrival
	}
	return t.Leg == Departure
}

// settleAfter decides which world a press ends in, given all the turns that follow it.
func (ch *chooser) settleAfter(t *Turn, later []*Turn) {
	if t.Kind != Result && !ch.leavesEffectsToLater(t, later) {
		happening := ch.happeningOf(t)
		ch.addFoldedDrops(t, happening)
		t.takeLaterEffects(happening)
	}
	untold := later[:ch.nextTold(later, 0)]
	t.After = stateApplied(t, untold)
	t.catchUpClock()
}

// leavesEffectsToLater reports whether a later turn of the same happening will show the effects of
// that happening. A later press does so, unless it only sends a message, or only keeps a record
// after this turn has dropped one. A message also leaves the effects to any turn that changes the
// picture, told or not.
func (ch *chooser) leavesEffectsToLater(t *Turn, later []*Turn) bool {
	for _, next := range later {
		if !next.Address.SharesHappening(t.Address) || next.Kind == Result {
			break
		}
		isKeepAfterDrop := t.Name == Drop && next.Name == Keep
		showsEffects := ch.told[next] && next.Leg != Departure && !isKeepAfterDrop
		if showsEffects || t.Kind == Message && next.Shows() {
			return true
		}
	}
	return false
}

// happeningOf lists all the turns of a turn's happening, told or not, without the departures.
func (ch *chooser) happeningOf(t *Turn) []*Turn {
	start := search(ch.turns, t.Address.happeningStart())
	end := start
	for end < len(ch.turns) && ch.turns[end].Address.SharesHappening(t.Address) {
		end++
	}
	return ch.turns[start:end]
}

// addFoldedDrops adds to a told Drop the records that the same cleaner pass removes from its
// partition without a press. If the swap of the segments is not told, they all vanish with the last
// Drop that is.
func (ch *chooser) addFoldedDrops(t *Turn, happening []*Turn) {
	if t.Name != Drop {
		return
	}
	for _, other := range happening {
		isFoldedDrop := other.Name == Drop && !ch.told[other] && other.partOf == nil
		if isFoldedDrop && other.Partition() == t.Partition() {
			t.Others = t.Others.with(other.Records)
			t.Others.Count += other.Omitted.Records
		}
	}
}

// takeLaterEffects moves to a turn the events of the later turns of its happening, so that it
// ends in the world after the whole happening. Otherwise those effects would appear beside
// the words of the next press.
func (t *Turn) takeLaterEffects(happening []*Turn) {
	for _, other := range happening {
		if other.Address.Compare(t.Address) > 0 {
			t.Events, other.Events = slices.Concat(t.Events, other.Events), nil
			other.After = t.World
			other.traits &^= visible
		}
	}
	t.After = t.World
}

// tell appends a told turn, which begins in the world in which the previous one ended.
func (f *folder) tell(t *Turn) {
	if t.Kind == Time || t.Kind == Fold {
		t.Span = api.Span(t.At - f.at)
	}
	t.Before, f.world, f.at = f.world, t.After, t.At
	f.toldTurns = append(f.toldTurns, t)
}

// tellUntold adds the folds and the pause that come before the next told turn. It returns the
// untold turns that none of these presses has taken.
func (f *folder) tellUntold(untold []*Turn, next *Turn) []*Turn {
	untold = f.sumUp(untold)
	untold = f.foldVisible(untold)
	return f.pause(untold, next)
}

// pause adds a press for the wait before the next told turn, if that wait matters. It returns the
// untold turns that the pause has not folded.
func (f *folder) pause(untold []*Turn, next *Turn) []*Turn {
	waitsForTimeout := f.tellsRest && slices.Contains(timeouts, next.Event.Why)
	least := longPause
	if waitsForTimeout {
		least = shortPause
	}
	if f.isTimeless(next) || api.Span(next.At-f.at) < least {
		return untold
	}
	wait := pauseBefore(next, untold)
	if !waitsForTimeout && f.usesLog(next) {
		f.explainStay(wait, next)
	}
	f.applyEditsTo(wait)
	if wait.isFoldedByAuthor() {
		return untold
	}
	f.tell(wait)
	return untold[len(wait.Folded):]
}

// pauseBefore makes the turn of the time that passes until the next turn's happening begins. It
// folds the untold turns that come before that happening.
func pauseBefore(next *Turn, untold []*Turn) *Turn {
	at := next.Address.happeningStart()
	n, before := search(untold, at), next.Before
	if n < len(untold) {
		before = untold[n].Before
	}
	after := before.Clone()
	after.Now = next.At
	return &Turn{Address: at, Kind: Time, Name: Pause, At: next.At, Folded: untold[:n],
		Event: event.Event{Topic: -1}, After: after, World: after, Awaited: next}
}

// explainStay lets a pause say why a record is still in the log that the next turn uses.
func (f *folder) explainStay(wait, next *Turn) {
	broker := next.From
	if next.From.IsClient() {
		broker = next.Event.Peer
	}
	wait.Stay = f.firstHold(wait.After, broker.Cluster(), next.Partition())
	if wait.Stay != nil {
		wait.Test, wait.Lit = wait.Stay.Test, wait.Stay.Lit
	}
}

// isTimeless reports whether the wait before a turn explains nothing, and so gets no press. That is
// true before a result with harm, which waiting has not caused, and before a TakesOver. In the
// story of one record it is also true before a read, before an outage, and before the result that
// no log has the record.
func (f *folder) isTimeless(next *Turn) bool {
	if next.Kind == Result {
		return next.Outcome.Harm != nil || !f.tellsRest && next.Outcome.isGone()
	}
	return next.Name == TakesOver || !f.tellsRest && called(Poll, Consume, ShuttingDown, Down)(next)
}

// usesLog reports whether the turn after a pause writes to a log, reads it by a typed command, or
// is a client's request. The pause has then not ended with a cleanup, so the reader may wonder why
// a record is still there.
func (f *folder) usesLog(next *Turn) bool {
	writes := next.Event.Kind == event.Appended || next.Event.Kind == event.Rolled
	isTypedRead := next.Name == Consume && f.Scene == nil
	isClientRequest := next.Kind == Message && next.From.IsClient()
	return writes || isTypedRead || isClientRequest
}

// foldVisible finds the last untold turn that writes or removes a record that the question covers.
// It gives one press to all the untold turns up to that one, and returns the turns after it.
func (f *folder) foldVisible(untold []*Turn) []*Turn {
	last := latest(untold, func(t *Turn) bool {
		return f.tellsRest && t.changesLeadersLog() && f.covers(t)
	})
	if last == nil {
		return untold
	}
	n := slices.Index(untold, last) + 1
	total := foldOf(untold[:n])
	f.applyEditsTo(total)
	if total.isFoldedByAuthor() {
		return untold
	}
	f.tell(total)
	return untold[n:]
}

// changesLeadersLog reports whether the picture of a leader's log differs after a turn. Followers
// do not count, since they only repeat the leader's change. An early turn counts only if it has the
// events of its happening; otherwise a later turn shows the change.
func (t *Turn) changesLeadersLog() bool {
	takesEffect := !t.has(early) || t.Events != nil
	return t.Shows() && takesEffect && !t.has(replicates) && t.IsAtLeader()
}

// covers reports whether the question includes a turn's records and nodes, and the author has not
// folded the turn.
func (f *folder) covers(t *Turn) bool {
	return t.Records.any(f.isWanted) && (f.Scene == nil || f.Scene.Casts(t)) &&
		!t.isFoldedByAuthor()
}
