package conversation

import (
	"slices"
	"strings"
	"unicode"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/explain/fate"
	"highwater/explain/protocol"
	"highwater/sim/network"
	"highwater/sim/trace"
)

// delivery is the turn of a message that arrives or is lost, given the decisions that it causes.
func (r *reader) delivery(h *trace.Happening, decisions []*Turn) *Turn {
	m := h.Message
	t := &Turn{Kind: Message, From: m.From, To: m.To, Wire: m, Message: new(r.message),
		Event: event.Event{Node: m.From, Peer: m.To, Topic: -1}}
	left, part := r.flights[m.ID], r.mainPartition(m, decisions)
	t.call(apiName(m.Request.Kind, m.Answer))
	if part >= 0 {
		tp := r.message.Partitions[part].TP
		t.Event.Topic, t.Event.Part = tp.Topic, tp.Partition
	}
	switch {
	case m.OfConsumer():
		r.memberMessage(t, &left, decisions)
	case m.Request.Kind == api.Produce && part >= 0 && m.Answer:
		r.produceResponse(t, &left)
		if has(h.Events, event.ClientLate) {
			t.call(OK)
			t.retell(Late, t.Test)
			t.role = mishap
		}
	case m.Request.Kind == api.Produce && part >= 0:
		r.produce(t, &left)
	case m.Request.Kind != api.Fetch:
		r.otherMessage(t, &left, h, decisions)
	case part < 0:
		t.call(FetchIdle)
	case m.Answer:
		r.fetchResponse(t, &m.Response.Body.(*api.FetchResponse).Parts[part], decisions)
	default:
		r.fetchRequest(t, &m.Request.Body.(*api.FetchRequest).Parts[part])
	}
	if !m.Answer {
		r.requests[m.Request], r.arrived[m.ID] = t, t
	}
	t.noteFate(&left, h.At)
	for _, d := range decisions {
		if t.setsOff(d) {
			d.follow(t)
		}
	}
	return t
}

// setsOff reports whether a message is the cause of a decision of its happening. A wait, a roll and
// the end of a transaction have deeper causes, and linkWrites ties a verdict to the request that it
// names. A member's reads and commits are told without their messages.
func (t *Turn) setsOff(d *Turn) bool {
	if t.isOfMember() {
		return called(MemberJoined, MemberLeft, Rebalance)(d)
	}
	hasOwnCause := d.Event.Msg != 0 ||
		called(WatermarkWaits, WatermarkHeld, Roll, RollDue, TxnDecided)(d)
	return !hasOwnCause && (t.Event.Topic < 0 || d.Partition() == t.Partition())
}

// noteFate renames a message that has an error or does not arrive. It notes the departure between
// the two, so that a departure shows the error of a response but not the loss that is yet to come.
func (t *Turn) noteFate(left *flight, now api.Time) {
	m, matters := t.Wire, t.role > housekeeping
	amongBrokers := m.From.IsBroker() && m.To.IsBroker()
	if t.Field("errorCode") != "" && !m.OfConsumer() {
		t.call(Rejected)
		if amongBrokers || t.Event.Topic < 0 {
			t.call(Declined)
		}
		t.retell("", t.Test)
		matters = matters || m.Request.Kind == api.Fetch
	}
	if left.world != nil {
		t.departure = t.asItLeft(left)
	}
	if m.Lost != why.None {
		t.noteLoss()
		if amongBrokers {
			t.role, matters = mechanics, matters && m.Sent.Add(shortPause) > now
		}
	}
	if !matters {
		t.role = housekeeping
	}
}

// asItLeft copies the turn of a message to the address, the time and the world of its departure.
func (t *Turn) asItLeft(left *flight) *Turn {
	d := *t
	d.Address, d.At = left.address, t.Wire.Sent
	d.Leg, d.Lit, d.Arrival = Departure, nil, t
	d.Before, d.After, d.World = left.world, left.world, left.world
	if t.Name == FetchedMirror {
		r := replicaOf(left.world, t.Wire.To, t.Partition())
		if r != nil && r.Mirror != nil && r.Mirror.State == mirror.Paused {
			d.retell(Late, d.Test)
		}
	}
	return &d
}

// noteLoss renames a message that does not arrive, and gives it the case of its loss.
func (t *Turn) noteLoss() {
	m := t.Wire
	t.call(Lost)
	t.Event.Why, t.Lit = m.Lost, nil
	t.retell(caseOfLoss(m), untested)
	if m.Lost == why.BehindLost && m.Answer {
		t.after = nil // the earlier loss, which this response was behind, tells the story
	}
}

func caseOfLoss(m *network.Message) Case {
	switch {
	case m.Lost == why.BrokerIsDown, m.Lost == why.ConnClosed, m.Lost == why.ConnReset,
		m.Lost == why.ClientIsGone:
		return Closed
	case m.Lost == why.BehindLost:
		return BehindLost
	case m.Answer:
		return Unanswered
	}
	return ""
}

// caseOfMessage is that of one which is neither a Produce nor a Fetch, by its fields.
func caseOfMessage(t *Turn) Case {
	switch {
	case t.Name == EndTxn && t.Field("committed") == "false":
		return Aborts
	case t.Name == EndTxn:
		return Commits
	case t.Name == Collected && t.Field("MCCO") == "",
		t.Name == MirrorsAnswer && t.Field("lastMirrorEpoch") == "-1":
		return Never
	}
	return ""
}

// otherMessage completes the turn of a message that is neither a Produce nor a Fetch.
func (r *reader) otherMessage(t *Turn, left *flight, h *trace.Happening, decisions []*Turn) {
	if t.Wire.Answer {
		t.follow(r.requests[t.Wire.Request])
	}
	isOfMirror := t.From.IsBroker() && t.To.IsBroker() && t.From.Cluster() != t.To.Cluster()
	if t.Wire.Request.Kind == api.FetchMetadata && isOfMirror {
		t.call(AskSource)
		if t.Wire.Answer {
			t.call(SourceAnswers)
		}
	}
	t.Case = caseOfMessage(t)
	switch t.Name {
	case WriteTxnMarkers:
		t.follow(latest(left.turns, called(TxnDecided)))
	case AlterPartition:
		for _, changed := range decisions {
			changed.follow(latest(r.turns, func(d *Turn) bool {
				return d.Partition() == changed.Partition() && d.Event.Peer == changed.Event.Node &&
					d.Name == CaughtUp && changed.Name == JoinsISR
			}))
		}
	case Announce:
		here := flight{decisions: h.Decisions}
		if d := here.verdict(t, decision.BelowLimit); d != nil && r.message.Idle && isLate(h) {
			t.call(AnnounceLate)
			t.Test = d.Test
			return
		}
		t.follow(latest(r.turns, func(d *Turn) bool {
			return d.Name == Limits && d.From == t.From && d.Partition() == t.Partition() &&
				d.At <= t.Wire.Sent
		}))
	case BumpEpoch:
		if d := left.verdict(t, decision.EpochNear, decision.Stopping); d != nil {
			r.take(t, d)
		}
		if raised := first(decisions, called(EpochRaised)); raised != nil {
			raised.retell(t.Case, t.Test)
		}
	}
}

// verdict is the decision about a message's partition with which it left, or nil.
func (f *flight) verdict(t *Turn, verdicts ...decision.Verdict) *trace.Decision {
	for i := range f.decisions {
		if d := &f.decisions[i]; slices.Contains(verdicts, d.Verdict) &&
			partitionOf(d) == t.Partition() {
			return d
		}
	}
	return nil
}

// isLate reports whether a message was on its way for more than a minute. It then gets a turn even
// if it changes nothing.
func isLate(h *trace.Happening) bool { return h.Message.Sent.Add(api.Minute) < h.At }

// Fields are those of a turn's message, and of the one partition that its words are about.
func (t *Turn) Fields() []protocol.Field {
	fields := t.Message.Fields
	for _, p := range t.Message.Partitions {
		if p.TP == t.Partition() {
			fields = slices.Concat(fields, p.Fields)
		}
	}
	return fields
}

// Field returns the value of one of the Fields, or "".
func (t *Turn) Field(name string) string {
	for _, f := range t.Fields() {
		if f.Name == name {
			return f.Value
		}
	}
	return ""
}

// apiName turns EndTxn into end-txn or end-txn-response.
func apiName(kind api.RequestKind, response bool) Name {
	var name strings.Builder
	for i, c := range kind.String() {
		if i > 0 && unicode.IsUpper(c) {
			name.WriteByte('-')
		}
		name.WriteRune(unicode.ToLower(c))
	}
	if response {
		name.WriteString("-response")
	}
	return Name(name.String())
}

// mainPartition is the index of the message's partition that has the most to tell, or -1.
func (r *reader) mainPartition(m *network.Message, decisions []*Turn) int {
	best, most := -1, -1
	for i, p := range r.message.Partitions {
		decided := slices.ContainsFunc(decisions,
			func(t *Turn) bool { return t.Partition() == p.TP })
		own, score := p.Topic >= 0 && !fate.IsInternal(r.kept, p.Topic), 0
		asked := len(r.message.Partitions) > 1 && r.carried(p.TP, m).any(r.names)
		for _, merit := range []bool{asked, decided || !p.Idle, own, decided} { // weightiest first
			score *= 2
			if merit {
				score++
			}
		}
		if score > most {
			best, most = i, score
		}
	}
	return best
}
