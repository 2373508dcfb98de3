package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/sim/trace"
)

// The same write can be told by its sequence number, its leader epoch or its partition. The rest of
// the history, or the scene's why=, decides which of these is worth a sentence.

var sequenceReasons = []why.Why{why.SequenceNext, why.SequenceFirst, why.SequenceDuplicate,
	why.SequenceGap, why.SequenceBehind}

// untested is the Test of a turn that shows no comparison.
var untested decision.Test

// retell replaces the case that a turn got when it was made, once another turn or the question
// shows more. Its callers must not run later than they do: keep limits repeats by their cases, and
// a scene's edits match them.
func (t *Turn) retell(c Case, test decision.Test) { t.Case, t.Test = c, test }

// chooseWords gives the turns that can be told in several ways their cases.
func (ch *chooser) chooseWords() {
	if ch.Scene != nil && ch.Branch == nil && !ch.Scene.playsRetries() {
		for _, t := range ch.turns {
			t.dropRetry()
		}
	}
	bySequence := ch.Scene.explains(sequenceReasons...) ||
		slices.ContainsFunc(ch.turns, func(t *Turn) bool {
			return t.turnsOnSequence() && (ch.followed == nil || ch.WithRest || ch.carries(t))
		})
	byEpoch := slices.ContainsFunc(ch.turns, called(MetadataRefused))
	byISR := ch.Scene == nil || slices.ContainsFunc(ch.turns, called(LeavesISR))
	for _, t := range ch.turns {
		if !bySequence {
			t.dropSequence()
		} else if t.Name == ProduceNumbered && t.Case == "" && ch.repeatsContent(t) {
			t.retell(SameContent, t.Test)
		}
		if d := t.report(decision.EnoughISR); d != nil && t.Case == Plain && byISR {
			t.retell(d.Verdict, d.Test)
		}
		if byEpoch {
			t.nameEpoch()
		}
	}
}

// repeatsContent reports whether a scene's producer sends a key and a value that it has an OK for.
func (ch *chooser) repeatsContent(t *Turn) bool {
	isSent := func(old Record) bool {
		return old.Key != "" &&
			t.Records.any(func(r Record) bool { return r.Text() == old.Text() })
	}
	return ch.Scene != nil && slices.ContainsFunc(ch.turns[:search(ch.turns, t.Address)],
		func(o *Turn) bool {
			return o.Name == OK && o.To == t.From && o.At <= t.Wire.Sent && o.Records.any(isSent)
		})
}

// mergeVerdicts tells as one the removals that a pass makes for one reason, unless the scene plays
// the pass itself.
func (ch *chooser) mergeVerdicts() {
	if ch.Scene == nil || ch.Scene.plays(&Turn{Name: Cleaned}) {
		return
	}
	var earlier *Turn
	for _, t := range ch.turns {
		dropsData := t.Name == Drop && // each tombstone and marker has a story of its own
			(t.Event.Why == why.RecordSuperseded || t.Event.Why == why.RecordAborted)
		if !dropsData || !t.Records.any(ch.isWanted) {
			continue
		}
		if earlier != nil && earlier.Address.SharesHappening(t.Address) &&
			earlier.Event.Why == t.Event.Why && earlier.Partition() == t.Partition() {
			t.absorb(earlier)
			t.Test = untested
			if t.Event.Why == why.RecordAborted {
				t.retell("", untested)
			}
		}
		earlier = t
	}
}

// showTest tells a turn by another of the comparisons that the core has reported for it.
func (t *Turn) showTest(rule decision.Rule) {
	t.Test = untested
	if rule != NoTest {
		t.Test = t.report(rule).Test
	}
	switch rule {
	case decision.MXRO:
		t.retell(OfMarkers, t.Test)
		t.Lit = nil
		if t.Name == LimitHeld {
			t.Event.Why = why.MarkersHeld
		}
	case decision.FreshEpoch:
		t.retell(WithEpoch, t.Test)
	}
}

func (t *Turn) report(rule decision.Rule) *trace.Decision {
	for i := range t.reports {
		if t.reports[i].Test.Rule == rule {
			return &t.reports[i]
		}
	}
	return nil
}

// turnsOnSequence reports whether a sequence number has changed the course of a write: the write is
// a resend, a duplicate, or out of order.
func (t *Turn) turnsOnSequence() bool {
	isOutOfOrder := t.Event.Why == why.SequenceGap || t.Event.Why == why.SequenceBehind
	return t.Case == Resent || t.role == mishap && (t.Name == Duplicate || isOutOfOrder)
}

// dropRetry tells a write without its failed attempts.
func (t *Turn) dropRetry() {
	switch {
	case t.Name == AppendAgain:
		t.call(Append)
		t.after = nil
	case t.Name == OKAgain:
		t.call(OK)
	case t.has(retries) && !t.has(struck):
		t.role = min(t.role, mechanics)
	}
}

// dropSequence tells a first attempt without its number.
func (t *Turn) dropSequence() {
	switch {
	case t.Name == ProduceNumbered:
		t.rename(Produce)
		t.stressFields(false, "producerId", "baseSequence")
	case t.Event.Kind != event.Appended || t.Name == AppendAgain || t.Name == AppendMarker:
	case t.Case == "" || t.Case == decision.Evicts:
		t.retell(caseWithoutSequence(t), untested)
	}
}

func caseWithoutSequence(write *Turn) Case {
	switch {
	case write.Name != Append:
		return ""
	case write.World.Of(write.From).Partition(write.Event.Topic, 1) != nil:
		return Partitioned
	}
	return Plain
}

// nameEpoch tells a turn by the leader epoch that it passes on.
func (t *Turn) nameEpoch() {
	node, offset := t.From, t.Event.To
	switch {
	case t.Name == Leader && t.Event.Why == why.ElectedOnward,
		t.Name == GroupOffset && t.Case == "" && t.reports != nil:
		t.retell(WithEpoch, t.Test)
		return
	case t.Name == Resume && t.report(decision.FreshEpoch) != nil:
		t.retell(WithEpoch, t.report(decision.FreshEpoch).Test)
		return
	case t.Name == Poll && t.Case == "" && t.Event.Why == why.None:
		node, offset = t.Event.Peer, offset-1
	case t.Name != Append && t.Name != CopyMirror:
		return
	}
	if r := replicaOf(t.World, node, t.Partition()); r != nil {
		epoch, _ := r.Log.Epochs.EpochAt(offset)
		t.retell(WithEpoch, untested)
		t.note(recordEpoch, int64(epoch))
		t.note(ownEpoch, int64(r.LeaderEpoch))
	}
}

// mentionFolded lets a press mention the folded turns without which it would be puzzling. A write
// mentions the folded roll just before it, and a removal names the other replicas that remove the
// same. If the roll is told, its write is told too, unless the author has folded the write.
func (ch *chooser) mentionFolded() {
	for i, t := range ch.turns {
		if before := ch.turns[max(i-1, 0)]; t.Name == Append && before.Name == Roll &&
			before.Address.SharesHappening(t.Address) {
			if ch.told[before] {
				ch.told[t] = !t.isFoldedByAuthor()
			} else if t.Case == Plain {
				t.retell(ClosesSegment, t.Test)
			}
		}
		if !ch.told[t] || t.Name != Drop {
			continue
		}
		for _, o := range ch.turns {
			if o.Name == Drop && !ch.told[o] && o.echoes(t) {
				t.Likewise = append(t.Likewise, o.From)
			}
		}
	}
}

// echoes reports whether a turn does the same as another within a minute. The cleaners of a
// partition's replicas do not run at the same instant.
func (t *Turn) echoes(other *Turn) bool {
	isNear := other.At.Add(-api.Minute) < t.At && t.At < other.At.Add(api.Minute)
	return isNear && t.pattern() == other.pattern() && t.place() == other.place()
}

// LacksSafeguard reports whether a turn belongs to a coordinated compaction from which a rule has
// been taken away. Nothing may then be said of its safety.
func (t *Turn) LacksSafeguard() bool {
	coordinates := called(Collect, Collected, Announce, Limits, LimitHeld, LastReport)(t)
	// A gap has the reason of the removal that has left it, but claims nothing about its safety.
	removesByAgreement := t.Name != FetchedGap &&
		(t.Event.Why == why.TombstoneAgreed || t.Event.Why == why.MarkerAgreed)
	return (coordinates || removesByAgreement) && t.World.Of(t.From).Config.Dropped != 0
}
