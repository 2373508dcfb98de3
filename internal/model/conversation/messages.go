package conversation

import (
	"slices"
	"strings"
	"unicode"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/trace"
	"highwater/core/why"
	"highwater/internal/model/protocol"
)

// delivery is the turn of a message that arrives or is lost, given the decisions that it causes.
func (r *reader) delivery(h *trace.Happening, decisions []Turn) Turn {
	m := h.Message
	t := Turn{Kind: Message, From: m.From, To: m.To, Wire: m, Message: new(r.message),
		Event: event.Event{Node: m.From, Peer: m.To, Topic: -1}, Cause: r.senders[m.ID]}
	part := r.mainPartition(decisions)
	if t.call(apiName(m.Request.Kind, m.Answer)); part >= 0 {
		tp := r.message.Partitions[part].TP
		t.Event.Topic, t.Event.Part = tp.Topic, tp.Partition
	}
	switch {
	case m.Request.Kind == api.Produce && part >= 0:
		r.produce(&t, decisions)
	case m.Request.Kind == api.AnnounceRemovableOffsets && !m.Answer && r.message.Idle && isLate(h):
		t.call("announce-late")
	case t.Name == "bump-leader-epochs":
		t.explainBump(r.kept)
	case m.Request.Kind != api.Fetch:
	case part < 0:
		t.call("fetch-idle")
	case m.Answer:
		r.fetchResponse(&t, &m.Response.Body.(*api.FetchResponse).Parts[part])
		r.nameCopy(&t, decisions)
		t.dropUnused(decisions)
	default:
		r.fetchRequest(&t, &m.Request.Body.(*api.FetchRequest).Parts[part])
	}
	if !m.Answer {
		r.requests[m.Request] = len(r.turns)
	}
	matters := t.rank > housekeeping
	if m.Lost != why.None {
		t.call("lost")
		t.Case = ""
		if m.From.IsBroker() && m.To.IsBroker() {
			t.rank, matters = supporting, matters && m.Sent.Add(shortPause) > h.At
		}
	} else if t.Field("errorCode") != "" {
		if t.call("rejected"); t.Event.Code == errcode.None ||
			t.Event.Code == errcode.NotLeaderOrFollower {
			t.rank = detail
		}
	}
	if !matters {
		t.rank = housekeeping
	}
	return t
}

// isLate reports whether a message was held up for so long that even its futility is news.
func isLate(h *trace.Happening) bool { return h.Message.Sent.Add(api.Minute) < h.At }

// Fields are those of a turn's message, and of the one partition that its words are about.
func (t *Turn) Fields() []protocol.Field {
	fields := t.Message.Fields
	for _, p := range t.Message.Partitions {
		if p.TP == t.partition() {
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
func apiName(kind api.RequestKind, response bool) string {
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
	return name.String()
}

// mainPartition is the index of the message's partition that has the most to tell, or -1.
func (r *reader) mainPartition(decisions []Turn) int {
	best, most := -1, -1
	for i, p := range r.message.Partitions {
		decided := slices.ContainsFunc(decisions,
			func(t Turn) bool { return t.partition() == p.TP })
		topics, score := r.kept.Topics(), 0
		own := p.Topic >= 0 && int(p.Topic) < len(topics) && !topics[p.Topic].Internal()
		for _, merit := range []bool{decided || !p.Idle, own, decided} { // the weightiest first
			if score *= 2; merit {
				score++
			}
		}
		if score > most {
			best, most = i, score
		}
	}
	return best
}

func (r *reader) fetchRequest(t *Turn, p *api.FetchPart) {
	t.Event.From, t.Event.To = p.Offset, p.Offset
	t.light(LogEnd, t.From, p.Offset)
	t.Records = recordsIn(replicaOf(r.kept, t.From, p.TP), p.Offset-1, p.Offset-1)
	switch leader := replicaOf(r.kept, t.To, p.TP); {
	case t.From.Cluster() != t.To.Cluster():
		t.call("fetch-mirror")
	case leader != nil && !slices.Contains(leader.ISR, t.From) && p.Offset != leader.Log.EndOffset:
		t.call("fetch-behind")
	default:
		t.call("fetch-next")
	}
}

// fetchResponse sets Event.A to the offset that was asked for, and From and To to those that came.
func (r *reader) fetchResponse(t *Turn, p *api.FetchedPart) {
	e := &t.Event
	for _, asked := range t.Wire.Request.Body.(*api.FetchRequest).Parts {
		if asked.TP == p.TP {
			e.A = asked.Offset
		}
	}
	if t.call("fetched-nothing"); p.Diverges {
		t.call("fetched-diverging")
		e.B, e.C = p.EndOffset, int64(p.Epoch)
		t.light(LogEnd, t.To, e.A)
		if p.EndOffset >= e.A { // only an epoch without records has to go
			t.rule = rule{}
		} else if i, seen := r.requests[t.Wire.Request]; seen {
			r.turns[i].stressLastEpoch()
		}
	}
	if len(p.Batches) == 0 {
		return
	}
	e.From, e.To = p.Batches[0].BaseOffset, p.Batches[len(p.Batches)-1].LastOffset()
	for _, b := range p.Batches {
		t.Records = appendRecords(t.Records, b, e.From, e.To)
	}
	switch leader := replicaOf(r.kept, t.From, p.TP); {
	case t.From.Cluster() != t.To.Cluster():
		t.call("fetched-mirror")
		e.C = int64(p.Batches[len(p.Batches)-1].LeaderEpoch)
	case leader != nil && !slices.Contains(leader.ISR, t.To):
		t.call("fetched-behind")
	default:
		t.call("fetched")
	}
	if t.Name != "fetched-mirror" {
		r.findGap(t)
	}
}

// stressLastEpoch tells a Fetch by the field from which the leader learns that the logs diverge.
func (t *Turn) stressLastEpoch() {
	t.rule = rule{essential, always | anyRecord}
	for _, p := range t.Message.Partitions {
		for i := range p.Fields {
			if p.TP == t.partition() && p.Fields[i].Name == "lastFetchedEpoch" {
				t.Name, p.Fields[i].Deciding = "fetch-diverging", true
			}
		}
	}
}

// nameCopy names a follower's append by the response that it follows.
func (r *reader) nameCopy(response *Turn, decisions []Turn) {
	for i := range decisions {
		switch d := &decisions[i]; {
		case d.Name != "fetch" || d.partition() != response.partition():
		case response.Name == "fetched-mirror":
			d.Name = "copy-mirror"
		case response.Event.Why == why.MarkerExpired &&
			replicaOf(r.kept, d.From, d.partition()).Log.Producers.Open() != nil:
			d.Name, r.missedMarker[d.From] = "copy-open", true
			r.markerEnds(d)
		case response.Name == "fetched-gap" && response.Event.A == 0:
			d.Name = "copy-fresh"
		case response.Name == "fetched-gap":
			d.Name = "copy-gap"
		default:
			r.markerEnds(d)
		}
	}
}

// findGap looks for an offset that a response leaves out, and for the turn that removed it. A
// tombstone or a marker matters more than a value. Event.B becomes that offset.
func (r *reader) findGap(t *Turn) {
	e, last := &t.Event, t.Event.To
	if len(t.Records) == recordsMax {
		last = t.Records[recordsMax-1].Offset
	}
	if int64(len(t.Records)) > last-e.A {
		return
	}
	lacks := func(offset int64) bool {
		return e.A <= offset && offset <= last &&
			!slices.ContainsFunc(t.Records, func(r Record) bool { return r.Offset == offset })
	}
	for e.B = e.A; !lacks(e.B); {
		e.B++
	}
	for _, d := range slices.Concat(r.earlierRemovals(), r.turns) {
		if d.Name != "drop" || d.From != t.From || d.partition() != t.partition() ||
			!lacks(d.Event.From) {
			continue
		}
		e.B, e.Why, t.Cause = d.Event.From, d.Event.Why, d.Address
		if e.Why == why.TombstoneExpired || e.Why == why.MarkerExpired {
			break
		}
	}
	t.call("fetched-gap")
	t.light(RecordAt, t.From, e.B)
	t.light(LogEnd, t.To, e.A)
}

// earlierRemovals are those of tombstones and markers before the conversation, with no address.
func (r *reader) earlierRemovals() (turns []Turn) {
	for step := 1; step < r.first; step++ {
		for _, e := range r.timeline.Step(step).Events {
			if e.Why == why.TombstoneExpired || e.Why == why.MarkerExpired {
				turns = append(turns, Turn{Name: nameOf(&e), From: e.Node, Event: e})
			}
		}
	}
	return turns
}
