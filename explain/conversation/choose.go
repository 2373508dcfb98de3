package conversation

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/explain/fate"
)

// chooser finds the turns that get a press: those that the question asks for, and their causes.
type chooser struct {
	*reader
	fates *fate.Table
	// choice is the record to follow, and followed has that record and those that decide its fate.
	// Both are nil if no record is followed.
	choice   *Choice
	followed map[fate.ID]bool
	told     map[*Turn]bool
	traced   map[*Turn]bool
	causes   map[*Turn][]*Turn
}

// answer fills a conversation with its presses.
func (r *reader) answer(c *Conversation) {
	ch := chooser{reader: r, fates: c.Fates, told: map[*Turn]bool{}, traced: map[*Turn]bool{},
		causes: map[*Turn][]*Turn{}}
	c.Followed = ch.follow(r.Record)
	ch.muteMembers()
	ch.chooseWords()
	ch.mergeVerdicts()
	if c.Followed != nil {
		ch.tellNews(func(t *Turn) bool { return ch.concerns(t, c.Followed) })
	}
	tellsRest := c.Followed == nil || r.WithRest
	if tellsRest && r.Scene != nil {
		ch.tellNews(ch.isInScene)
	} else if tellsRest {
		ch.tellNews(ch.followsCommands())
	}
	last, result := ch.conclude(c)
	if r.WithMoves || result.Outcome.isHeldUp() {
		ch.tellNews(func(t *Turn) bool { return t.role == move && t.Name != Consume })
	}
	ch.foldLoops()
	ch.applyEdits()
	ch.bringMessages()
	ch.mentionFolded()
	c.Turns = ch.toldTurns(c, last, tellsRest)
}

// isInScene reports whether a scene's subject=, play= or why= asks for a turn.
func (ch *chooser) isInScene(t *Turn) bool {
	s := ch.Scene
	isExplained := t.Event.Why != why.None && s.explains(t.Event.Why)
	isFault := t.Name == Down || t.Name == Up || t.Name == Lost && t.role == mishap
	switch {
	case ch.Branch != nil && isFault: // the reader has chosen it, so no scene declares it
		return true
	case t.role == housekeeping || !s.Casts(t):
		return false
	case t.role >= mishap:
		return true
	case s.namesRecords() && len(t.Records.Named) > 0 &&
		!t.Records.any(func(r Record) bool { return s.Subject.HasRecord(r.Record) }):
		return false
	}
	return isExplained || s.plays(t) || s.Play == nil && t.role == ordinary
}

// followsCommands returns a test for the turns that the commands have led to. It leaves out the
// background traffic, and the upkeep of the logs that only this traffic writes to. If there is no
// command, the test lets the traffic through, since there is nothing else to tell.
func (ch *chooser) followsCommands() func(*Turn) bool {
	isTyped := func(r Record) bool { return ch.typed[r.ID] }
	touched, hasCommands := map[int32]bool{}, false
	for _, t := range ch.turns {
		touched[t.Event.Topic] = touched[t.Event.Topic] || t.Records.any(isTyped)
		hasCommands = hasCommands || t.role == move || touched[t.Event.Topic]
	}
	return func(t *Turn) bool {
		switch {
		case t.role != ordinary:
			return t.role > ordinary
		case !ch.hasTraffic || !hasCommands || t.Name == FetchedBehind:
			return true
		case t.Records.Count > 0 && t.Name != AppendMarker:
			return t.Records.any(isTyped)
		}
		// What befalls the cluster may bear on a command, whichever topic it names.
		isClusterWide := t.Event.Topic < 0 || t.has(controller|replicates|acts|anyBroker)
		return t.Name != Commit && (touched[t.Event.Topic] || isClusterWide)
	}
}

// pattern is what a turn shares with its repeats.
type pattern struct {
	name    Name
	which   Case
	reason  why.Why
	code    errcode.Code
	group   string
	verb    string
	cluster int
	node    api.NodeID
	state   int64
	log     api.TP
	isAsked bool
	// isStruck tells a message that a command has dropped or delayed from its retry.
	isStruck bool
}

func (t *Turn) pattern() pattern {
	e := &t.Event
	p := pattern{name: t.Name, which: t.Case, reason: e.Why, code: e.Code, group: e.Group,
		verb: t.Verb, cluster: t.From.Cluster()}
	// A response counts for the node that has asked. The response to a Collect is the exception: it
	// is its sender's own report, and so counts for the sender.
	isForAsker := t.Kind == Message && t.Wire.Answer && t.Name != Collected
	switch {
	case t.has(perNode) && isForAsker, e.Peer.IsClient():
		p.node = e.Peer
	case t.has(perNode) || t.From.IsClient():
		p.node = e.Node
	}
	if e.Kind == event.Appended && t.Test.Rule == "" {
		p.reason = why.None
	} else if t.Name == MirrorState {
		p.state = e.To
	} else if t.isOfMember() {
		p.state, p.isStruck = int64(t.Wire.Request.Kind), t.has(struck)
	}
	return p
}

// place tells apart the turns of one pattern, for example by their first record. It names no node,
// so replicas that do the same thing have the same place.
type place struct {
	api.TP
	record      fate.ID
	from, other int64
}

func (t *Turn) place() place {
	e := &t.Event
	switch {
	case len(t.Records.Named) > 0 && t.Kind == Message:
		return place{TP: t.Partition(), record: t.Records.Named[0].ID}
	case len(t.Records.Named) > 0:
		return place{TP: t.Partition(), record: t.Records.Named[0].ID, from: e.From}
	case t.isOfMember():
		return place{TP: t.Partition(), from: e.From, other: int64(t.assignment())}
	case t.Name == EndTxn, t.Name == TxnDecided, t.Name == SyncedSetting:
		return place{TP: t.Partition(), from: int64(t.At)}
	case t.Name == MirrorFailed, t.Name == Timeout:
		return place{TP: t.Partition()}
	default:
		first, _, _, _ := eventview.Raw(e)
		return place{TP: t.Partition(), from: e.From, other: first}
	}
}

// tellNews tells the turns that are asked for, except for repeats. If several replicas decide
// alike, only the leader's decision is told, or else the first one.
func (ch *chooser) tellNews(isAsked func(*Turn) bool) {
	asked := slices.DeleteFunc(slices.Clone(ch.turns),
		func(t *Turn) bool { return t.partOf != nil || t.has(forgotten) || !isAsked(t) })
	type effect struct {
		pattern
		place
	}
	byLeader, done := map[effect]bool{}, map[effect]bool{}
	for _, t := range asked {
		if t.IsAtLeader() {
			byLeader[effect{t.pattern(), t.place()}] = true
		}
	}
	seen, stop := tally{used: map[pattern]int{}}, 0
	for _, t := range asked {
		if now := ch.Scene.stopAfter(t); t.role == move || now != stop {
			stop = now
			seen.refresh(t.Name == Down)
		}
		d := effect{t.pattern(), t.place()}
		isToldOfAnother := done[d] || byLeader[d] && !t.IsAtLeader()
		isEcho := t.From.IsBroker() && t.Kind == Decision && isToldOfAnother
		if t.role != move {
			if isEcho || !seen.hasRoom(t) {
				continue
			}
			seen.count(t, ch.isAnonymous(t))
		}
		if ch.Scene == nil && t.upsetsGroup() {
			seen.renew(func(p pattern) bool {
				return p.group == t.Event.Group && slices.Contains(names{Assigned, Commit}, p.name)
			})
		}
		done[d] = true
		ch.tell(t)
	}
}

// tally counts how often each pattern has been told, so that none is told beyond its share.
type tally struct {
	patterns []pattern
	used     map[pattern]int
}

// share is how many times in a row a pattern is told for different records of one partition.
const share = 3

// tallyKey is the pattern under which a turn is counted. What is news for each record is counted
// for each partition separately.
func (t *Turn) tallyKey() pattern {
	p := t.pattern()
	if t.has(perRecord) {
		p.log = t.Partition()
	}
	return p
}

// hasRoom reports whether a turn's pattern has not used up its share yet.
func (seen *tally) hasRoom(t *Turn) bool { return seen.used[t.tallyKey()] < share }

// count notes that a turn is told. One example uses up the whole share, unless the turn is news for
// each record and a reader can tell those records apart.
func (seen *tally) count(t *Turn, isAnonymous bool) {
	p := t.tallyKey()
	if seen.used[p] == 0 {
		seen.patterns = append(seen.patterns, p)
	}
	seen.used[p]++
	if !t.has(perRecord) || isAnonymous {
		seen.used[p] = share
	}
}

// isAnonymous reports whether a reader cannot tell a turn's records from others, so that one
// example is enough.
func (ch *chooser) isAnonymous(t *Turn) bool {
	isNameless := func(r Record) bool {
		isOneOfASeries := strings.Trim(r.Key, "0123456789") == "" && ch.Scene != nil && !ch.names(r)
		return r.Marker == "" && (r.Key == "" || isOneOfASeries)
	}
	isScaled := t.World.Link.Real(1) > 1 // one record stands for many
	return t.Case == Compressed || isScaled || t.Records.any(isNameless)
}

// refresh is called after a move or a stop. It lets a pattern be told once more if it is news for
// each record or node, or is a cleaner pass. After a broker's failure, it does so for every pattern
// but the mechanics, since writes and catch-ups may now go differently.
func (seen *tally) refresh(afterFailure bool) {
	seen.renew(func(p pattern) bool {
		k := kinds[p.name]
		isRenewable := k.traits&(perRecord|perNode) != 0 || p.name == Clean
		return isRenewable || afterFailure && k.role != mechanics
	})
}

// renew lets some patterns be told once more.
func (seen *tally) renew(matches func(pattern) bool) {
	for _, p := range seen.patterns {
		if matches(p) {
			seen.used[p] = min(seen.used[p], share-1)
		}
	}
}

// stopAfter is the index of the stop that a turn leads to. A nil Scene has one stop.
func (s *Scene) stopAfter(t *Turn) int {
	if s == nil {
		return 0
	}
	return slices.IndexFunc(s.Stops, func(stop Stop) bool { return stop.Step >= t.Address.Step })
}

// IsAtLeader reports whether a turn's node believes that it leads the turn's partition.
func (t *Turn) IsAtLeader() bool {
	r := replicaOf(t.World, t.From, t.Partition())
	return r != nil && r.Leader == t.From
}

// tell gives a press to a turn, and to its causes back to the moves.
func (ch *chooser) tell(t *Turn) {
	ch.told[t.whole()] = true
	ch.trace(t.whole())
}

// trace tells the causes of a turn, and their causes in turn. It does not tell the turn itself.
func (ch *chooser) trace(t *Turn) {
	if ch.traced[t] {
		return
	}
	ch.traced[t] = true
	for _, cause := range ch.causesOf(t) {
		switch {
		case cause.role == housekeeping, cause.Name == Setup:
		case cause.Name == Watermark && t.Kind == Message && !ch.isPlainOK(t):
		case cause.has(carrier) && t.role != mishap:
			// A carrier normally gets no press. It gets one if it is a resend, or if it shows what
			// is special about this turn: compression, or a write by MirrorMaker.
			sharesCase := t.Case == cause.Case && (t.Case == Compressed || t.Case == ByMaker)
			if cause.Case == Resent || sharesCase {
				ch.told[cause] = true
			}
			ch.trace(cause)
		default:
			ch.tell(cause)
			if t.Name == Lost && cause.Event.Kind == event.Appended && len(cause.after) > 0 {
				ch.tell(cause.after[0]) // a lost response needs its request
			}
		}
	}
}

// isPlainOK reports whether a turn is an OK in a history without a scene or harm. The move of the
// high watermark is the point of such an OK, and is told as its cause. As the cause of any other
// message it would distract.
func (ch *chooser) isPlainOK(t *Turn) bool {
	return t.Name == OK && ch.Scene == nil && len(ch.Harms) == 0
}

// testsMessage lists the decisions that compare a field of the message which has set them off.
var testsMessage = called(CaughtUp, Duplicate, Refuse)

// bringMessages tells the message whose field a told decision tests.
func (ch *chooser) bringMessages() {
	for _, t := range ch.turns {
		testsField := t.Test.Rule != "" && (testsMessage(t) || t.Event.Kind == event.Appended)
		if !ch.told[t] || !testsField {
			continue
		}
		for _, m := range t.after {
			if m.Kind == Message && m.To == t.From && !m.isFoldedByAuthor() {
				ch.told[m] = true
			}
		}
	}
}

// foldLoops takes the press from a turn that repeats an earlier one between the same nodes, such as
// a batch's second retry. A move makes everything news again, except for an Up outside a scene.
func (ch *chooser) foldLoops() {
	type round struct {
		pattern
		place
		from, to api.NodeID
	}
	rounds := map[round]bool{}
	for _, t := range ch.turns {
		if !ch.told[t] {
			continue
		}
		own := round{pattern: t.pattern(), place: t.place(), from: t.From, to: t.To}
		if t.role == move && (t.Name != Up || ch.Scene != nil) {
			clear(rounds)
		} else if rounds[own] && t.role != move {
			ch.told[t], ch.causes[t] = false, nil
			continue
		}
		rounds[own] = true
	}
}
