package conversation

import (
	"slices"

	"highwater/core/decision"
	"highwater/core/why"
)

// carries reports whether a turn has the followed record, or one that decides its fate.
func (ch *chooser) carries(t *Turn) bool {
	isFollowed := func(r Record) bool { return ch.followed[r.ID] }
	return t.Records.any(isFollowed) || t.Name != Map && t.Others.any(isFollowed)
}

// concerns reports whether a turn belongs to the story of a record: it carries that record, or it
// decides its fate.
func (ch *chooser) concerns(t *Turn, record *Record) bool {
	switch {
	// These decide a record's fate only at times, so each has a test of its own.
	case t.Name == Watermark && ch.carries(t):
		return ch.endsWaitOf(t, record)
	case t.isReadUpToStableOffset() && !ch.carries(t):
		return t.withholds(record)
	case t.Name == Commit && ch.isAboutRereading():
		return ch.shouldHavePreventedRereading(t)
	case t.Name == StableOffset:
		return ch.releases(t, record)
	// Any other turn must carry the record, or one that decides its fate.
	case !ch.carries(t), t.isRoutine(), ch.precedesHarm(t):
		return false
	}
	return t.carriesContentOf(record) || t.decidesFateOf(record)
}

// isAboutRereading reports whether the harm of the followed record is that it was read twice.
func (ch *chooser) isAboutRereading() bool {
	return ch.choice.Harm != nil && ch.choice.Harm.Kind == reread
}

// endsWaitOf reports whether a record was seen to wait for this move of the high watermark. The
// watermark passes every record, which is news only after a wait.
func (ch *chooser) endsWaitOf(moved *Turn, record *Record) bool {
	return slices.ContainsFunc(ch.turns[:search(ch.turns, moved.Address)], func(t *Turn) bool {
		isNotableWait := called(WatermarkHeld, WatermarkWaits)(t) && t.role >= ordinary
		return isNotableWait && t.From == moved.From && t.Records.has(*record)
	})
}

func (t *Turn) isReadUpToStableOffset() bool {
	return t.Test.Rule == decision.Stable && called(Poll, Consume)(t)
}

// withholds reports whether a read has left out a record only because of an open transaction.
func (t *Turn) withholds(record *Record) bool {
	lastStable, highWatermark := t.Test.Value, t.Test.Limit
	return t.Partition() == record.TP() && lastStable <= record.Offset &&
		record.Offset < highWatermark
}

// shouldHavePreventedRereading reports whether a group had committed the record that it read again.
func (ch *chooser) shouldHavePreventedRereading(commit *Turn) bool {
	harm := ch.choice.Harm
	return commit.At < harm.At && commit.Event.Group == harm.Cause.Group && ch.carries(commit)
}

// releases reports whether a leader's last stable offset passes a record that has waited behind an
// earlier one. The story of a harmed record is about its harm instead.
func (ch *chooser) releases(moved *Turn, record *Record) bool {
	dependsOnOthers := len(ch.followed) > 1 && ch.choice.Harm == nil
	passes := moved.Partition() == record.TP() &&
		moved.Event.From < record.Offset && record.Offset < moved.Event.To
	return dependsOnOthers && passes && moved.IsAtLeader()
}

// isRoutine reports whether the story of a record tells a turn only as the cause of another. That
// includes the record's replication and its commits, since every record has those.
func (t *Turn) isRoutine() bool {
	return t.role < ordinary || called(FetchedBehind, FetchedGap, FetchedMirror, Commit)(t)
}

// precedesHarm reports whether a turn only shows that nothing has gone wrong yet: a read before a
// deleted key comes back, or a pass that still keeps a tombstone.
func (ch *chooser) precedesHarm(t *Turn) bool {
	harm := ch.choice.Harm
	if harm == nil {
		return false
	}
	readsEarlier := harm.Kind == resurrected && t.At < harm.At && called(Poll, Consume)(t)
	return readsEarlier || t.Name == Keep && t.Event.Why == why.TombstoneWaits
}

// carriesContentOf reports whether a turn has a record with the same key and value. It does not
// compare IDs, since a reader takes a resent record for the same one.
func (t *Turn) carriesContentOf(record *Record) bool {
	return t.Records.any(func(r Record) bool { return r.Text() == record.Text() })
}

// decidesFateOf reports whether a turn about a related record, such as a tombstone, matters to the
// followed record. What a log decides about the tombstone does, but its messages and its waits for
// the high watermark do not, unless they affect the followed record too.
func (t *Turn) decidesFateOf(record *Record) bool {
	return t.Kind == Decision && t.Name != WatermarkWaits || t.Others.has(*record)
}
