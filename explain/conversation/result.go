package conversation

import (
	"slices"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/sim/world"
)

// The kinds of damage, as the world names them.
const (
	lost        = "lost"
	resurrected = "resurrected"
	skipped     = "skipped"
	duplicated  = "duplicated"
	reordered   = "reordered"
	blocked     = "blocked"
	reread      = "reread"
)

// Outcome is what a Result says. If none of its fields is set, the Result says how the whole world
// stands.
type Outcome struct {
	// Harm is damage of one kind and cause that the last world has.
	Harm []world.Damage
	// Caveat is a turn that has left two logs in disagreement, though that counts as no Harm.
	Caveat *Turn
	// Row is the followed record's, and Section has its columns.
	Row     *fate.Row
	Section fate.Section
	// Stays say why the running leaders keep that record.
	Stays []*Turn
	// Branch is the "What if" that it compares with the original.
	Branch *Branch
}

// conclude returns the last turns, which end with the result, and tells their causes.
func (ch *chooser) conclude(c *Conversation) (last []*Turn, main *Turn) {
	at := ch.at
	if n := len(ch.turns); n > 0 {
		at = ch.turns[n-1].Address
	}
	if at.Step < c.Last || at.Happening < ch.at.Happening {
		at = Address{Step: c.Last, Happening: ch.at.Happening}
	}
	harm := ch.harmOf(c.Followed)
	main = &Turn{Kind: Result, Name: Ending, Outcome: &Outcome{Harm: harm},
		Event: event.Event{Topic: -1}}
	last = append(ch.blockedConsumers(harm), main)
	for _, t := range last {
		at.Extra++
		if t == main { // its cut is in published links
			at.Cut, at.Extra = at.Cut+1, 0
		}
		t.Address, t.At, t.role = at, ch.end.Now, mishap
		t.Before, t.After, t.World = ch.end, ch.end, ch.end
	}
	ch.noteLimits(main)
	if main.Outcome.Harm != nil {
		ch.findFate(main, &main.Outcome.Harm[0])
	} else {
		ch.findCaveat(main)
		ch.findStranding(main)
	}
	if c.Followed != nil {
		ch.endWithRow(main, ch.fates.Row(c.Followed.ID))
	} else if ch.Scene == nil && ch.Branch == nil {
		ch.tellHarmed(main)
	}
	if ch.Branch != nil {
		main.Outcome.Branch = ch.Branch
		main.follow(first(ch.turns, called(Duplicate, Fail)))
	}
	ch.trace(main)
	return last, main
}

// blockedConsumers has a turn for each read_committed member that stands at the last stable offset
// of some blocked records. Its empty fetches are no events. A scene tells its own polls instead.
func (ch *chooser) blockedConsumers(harm []world.Damage) (turns []*Turn) {
	if len(harm) == 0 || harm[0].Kind != blocked || ch.Scene != nil {
		return nil
	}
	d := &harm[0]
	leader, _ := ch.end.ActiveLeader(d.Cluster, d.TP)
	for _, m := range ch.end.Members {
		isReading := m.Cluster == d.Cluster && m.Polling() && !m.Paused && m.Config.ReadCommitted
		for _, own := range m.Owned {
			if !isReading || leader == 0 || m.TP(own.Partition) != d.TP || own.Offset != d.From {
				continue
			}
			t := &Turn{Kind: Decision, Name: PollBlocked, From: m.ID,
				Event: event.Event{Node: m.ID, Peer: leader, Topic: d.TP.Topic,
					Part: d.TP.Partition, From: d.From, To: d.From},
				Test: decision.Test{Rule: decision.Stable, Value: d.From, Limit: d.To}}
			t.Lit = []Object{{Part: RecordAt, Node: leader, TP: d.TP, Offset: d.From}}
			turns, ch.told[t] = append(turns, t), true
		}
	}
	return turns
}

// findCaveat looks for records that a copy has skipped, or has ended with the wrong marker.
func (ch *chooser) findCaveat(result *Turn) {
	isCaveat := func(t *Turn) bool {
		return (ch.followed == nil || ch.carries(t)) && t.leavesLogsApart()
	}
	result.Outcome.Caveat = latest(ch.turns, isCaveat)
	result.follow(first(ch.turns, isCaveat))
}

// findStranding gives a result the stop of a mirror that has left the followed record behind.
func (ch *chooser) findStranding(result *Turn) {
	if ch.followed != nil {
		result.follow(first(ch.turns, ch.carrying(called(MirrorEnds))))
	}
}

// leavesLogsApart reports whether two logs that should agree give different records after a turn.
func (t *Turn) leavesLogsApart() bool {
	// A mirror that stops aborts the open transactions, which its source may still commit.
	abortsAtStop := t.Name == AppendMarker && t.Event.Why == why.MirrorEnded && t.Case != StopRecord
	return called(MakerSkips, CopyMarker)(t) || t.Case == decision.Differs || abortsAtStop
}

// tellHarmed tells the story of each harmed record, and makes the result rest on them.
func (ch *chooser) tellHarmed(result *Turn) {
	for _, c := range ch.Harmed {
		if record := ch.follow(c); record != nil {
			own := &Turn{Address: result.Address}
			ch.tellNews(func(t *Turn) bool { return ch.concerns(t, record) })
			if c.Harm != nil {
				ch.findFate(own, c.Harm)
			} else {
				ch.findStranding(own)
			}
			result.after = append(result.after, own.after...)
		}
	}
	ch.follow(nil)
}

// isWanted reports whether the question covers a record.
func (ch *chooser) isWanted(r Record) bool {
	switch {
	case ch.followed != nil:
		return ch.followed[r.ID]
	case ch.Scene != nil:
		return !ch.Scene.namesRecords() || ch.names(r)
	}
	return !ch.hasTraffic || ch.typed[r.ID]
}

// harmOf is the group of damage that has the followed record, or nil. The group is rotated so that
// the entry with that record comes first.
func (ch *chooser) harmOf(followed *Record) []world.Damage {
	for _, group := range ch.Harms {
		for i := range group {
			if ch.isAskedHarm(&group[i], followed) {
				return slices.Concat(group[i:], group[:i])
			}
		}
	}
	return nil
}

// isAskedHarm reports whether some damage is the one that the question names; a record may have
// suffered in several ways. If the question names none, any damage to the followed record counts.
func (ch *chooser) isAskedHarm(d *world.Damage, followed *Record) bool {
	if ch.Record != nil && ch.Record.Harm != nil {
		return ch.Record.Harm == d
	}
	return followed != nil && slices.ContainsFunc(d.Records,
		func(r world.DamagedRecord) bool { return ch.Walker.Damaged(d, r) == followed.ID })
}

// findFate gives a result the turns in which its harm was done.
func (ch *chooser) findFate(result *Turn, d *world.Damage) {
	until := d.Records[len(d.Records)-1].At
	switch d.Kind {
	case lost:
		ch.findLoss(result, until)
	case duplicated, reordered:
		ch.findWrites(result, d, until)
	case reread:
		ch.findRereading(result, d, until)
	case skipped:
		ch.findSkip(result, d, until)
	case resurrected, blocked:
		ch.findMissedEvidence(result, d)
	}
}

// carrying narrows a test to the turns that have a followed record.
func (ch *chooser) carrying(matches func(*Turn) bool) func(*Turn) bool {
	return func(t *Turn) bool { return matches(t) && ch.carries(t) }
}

// latestUntil is the last turn that matches and is not after a time, or nil.
func (ch *chooser) latestUntil(until api.Time, matches func(*Turn) bool) *Turn {
	return latest(ch.turns, func(t *Turn) bool { return t.At <= until && matches(t) })
}

// findLoss gives a result the turn that has lost its record, and the OK that the producer got.
func (ch *chooser) findLoss(result *Turn, until api.Time) {
	for _, name := range []Name{TakesOver, MirrorEnds, Truncate, Lost, Refuse} {
		if len(result.after) == 0 {
			result.follow(first(ch.turns, ch.carrying(called(name))))
		}
	}
	isOK := called(OK, OKLeader, OKAlone, OKAgain, OKDuplicate)
	result.follow(ch.latestUntil(until, ch.carrying(isOK)))
}

// findWrites gives a result the last and the first write of its records. If MirrorMaker was
// restarted between the two, the last write rests on that: a new one goes on from stored offsets.
func (ch *chooser) findWrites(result *Turn, d *world.Damage, until api.Time) {
	writes := ch.carrying(func(t *Turn) bool {
		return t.Event.Kind == event.Appended && t.From.Cluster() == d.Cluster
	})
	result.follow(ch.latestUntil(until, writes))
	result.follow(first(ch.turns, writes))
	if len(result.after) < 2 {
		return
	}
	lastWrite, firstWrite := result.after[0], result.after[1]
	for _, t := range ch.commands {
		if t.From.IsMaker() && firstWrite.At < t.At && t.At <= lastWrite.At {
			lastWrite.follow(t)
		}
	}
}

// findRereading gives a result the read that repeats its record. If another cluster is down by
// then, it adds that outage, which has kept later commits from being copied.
func (ch *chooser) findRereading(result *Turn, d *world.Damage, until api.Time) {
	result.follow(first(ch.turns, ch.carrying(func(t *Turn) bool {
		return called(Poll, Consume)(t) && t.At >= d.At
	})))
	outage := ch.latestUntil(until, func(t *Turn) bool {
		return called(Down, Up)(t) && t.From.Cluster() != d.Cluster
	})
	if outage != nil && outage.Name == Down {
		result.follow(outage)
	}
}

// findMissedEvidence gives a result the fetch in which a replica has missed a tombstone or a
// marker, that replica's later election or return to the ISR, and its copy of the record. Without
// such a fetch, the result rests on the record's transactional write.
func (ch *chooser) findMissedEvidence(result *Turn, d *world.Damage) {
	gap := latest(ch.turns, func(t *Turn) bool {
		lacksEvidence := t.Name == FetchedGap && t.Event.Why != why.None // not just a value
		isToCulprit := d.Cause.Broker == 0 || t.To == d.Cause.Broker
		return lacksEvidence && isToCulprit && t.Partition() == d.TP
	})
	if gap == nil {
		result.follow(first(ch.turns, ch.carrying(called(AppendTxn))))
		return
	}
	result.follow(gap)
	result.follow(latest(ch.turns, func(t *Turn) bool {
		return called(Leader, JoinsISR)(t) && t.Event.Node == gap.To && t.At >= gap.At &&
			t.Partition() == d.TP
	}))
	result.follow(first(ch.turns,
		ch.carrying(func(t *Turn) bool { return t.Name == Copy && t.From == gap.To })))
}

// findSkip gives a result the move of an offset past its records, and what then befell their
// reader.
func (ch *chooser) findSkip(result *Turn, d *world.Damage, until api.Time) {
	moved := latest(ch.turns, func(t *Turn) bool {
		movesPast := called(PositionReset, GroupOffset, Translated, Commit)(t) &&
			t.Partition() == d.TP && t.Event.To > d.From
		isOfReader := t.Event.Group == d.Cause.Group || t.Event.Group == ""
		return t.At <= until && movesPast && isOfReader
	})
	isOwn := func(t *Turn) bool {
		return t.At <= until && t.From.IsClient() && t.World.Name(t.From) == d.Cause.Client
	}
	result.follow(moved)
	if moved != nil && moved.Name == Commit {
		moved.retell(Unprocessed, moved.Test)
		moved.note(firstSkipped, d.From)
		result.follow(first(ch.commands[search(ch.commands, moved.Address):], isOwn))
		result.follow(first(ch.turns[search(ch.turns, moved.Address):], func(t *Turn) bool {
			return t.Name == Resume && t.Partition() == d.TP && t.Event.Group == d.Cause.Group
		}))
	}
	result.follow(latest(ch.commands, isOwn))
}

// HarmBetween is the damage that has appeared or grown from one world to a later one.
func HarmBetween(before, after *world.World) []world.Damage {
	earlier := before.Damage()
	return slices.DeleteFunc(after.Damage(), func(d world.Damage) bool {
		return slices.ContainsFunc(earlier, func(old world.Damage) bool {
			return old.Kind == d.Kind && old.TP == d.TP && old.At == d.At && old.Count == d.Count
		})
	})
}
