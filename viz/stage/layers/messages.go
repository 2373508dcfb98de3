package layers

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/record"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/network"
	"highwater/viz/cluster"
	"highwater/viz/parts/logrow"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// A running cluster's messages are drawn where the network has them: the records of a Produce
// request on their way to the end of a log, its response on the way back, the records of a fetch,
// and a consumer's requests.

func (f *flow) addMessages(m *stage.Model) {
	switch {
	case f.live == nil:
		f.addPlayedMessages(m)
		return
	case f.hasAttempts():
		return
	case !f.in.Steps.HidesMessages():
		for _, s := range f.partitions {
			m.Messages = append(m.Messages, s.flyingFetches()...)
		}
		for _, message := range f.live.flying() {
			m.Messages = append(m.Messages, f.parcelsOf(message)...)
		}
	}
	for _, step := range f.live.Recent {
		for i := range step.Events {
			if e := &step.Events[i]; e.Kind == event.Lost && e.Why == why.DroppedByCommand {
				m.Messages = append(m.Messages, f.dropped(e)...)
			}
		}
	}
}

// flying lists the messages that have left, and have yet to arrive.
func (l *Live) flying() (list []*network.Message) {
	for _, w := range l.Worlds {
		for _, m := range cluster.MessageList(w) {
			isSame := func(other *network.Message) bool { return other.ID == m.ID }
			underWay := !m.Arrived && m.Sent <= l.Now && l.Now < m.Due
			if underWay && !slices.ContainsFunc(list, isSame) {
				list = append(list, m)
			}
		}
	}
	return list
}

// batchesOf lists the batches that a message brings to a partition's log.
func batchesOf(m *network.Message, tp api.TP) (batches []*record.Batch) {
	if m.Request.Kind == api.Produce && !m.Answer {
		for i := range m.Request.Parts {
			if part := &m.Request.Parts[i]; part.TP == tp {
				batches = append(batches, &part.Data)
			}
		}
	}
	if !m.Answer || !m.To.IsBroker() {
		return batches
	}
	body, _ := m.Response.Body.(*api.FetchResponse)
	for i := 0; body != nil && i < len(body.Parts); i++ {
		for j := 0; body.Parts[i].TP == tp && j < len(body.Parts[i].Batches); j++ {
			batches = append(batches, &body.Parts[i].Batches[j])
		}
	}
	return batches
}

// cargo lists the last few records that a message brings to the log, at the offsets that they will
// get there.
func (b *draft) cargo(m *network.Message) (records []view.Record) {
	if m.To != b.lane.Node {
		return nil
	}
	most := b.flow.layout.Places(b.index)
	for _, batch := range batchesOf(m, b.tp()) {
		all := b.in.Cache.Batch(batch).Records
		records = append(records, all[max(len(all)-most, 0):]...)
	}
	for i := 0; !m.Answer && i < len(records); i++ {
		records[i].Offset = b.lane.After.EndOffset + int64(b.expected(m)+i)
	}
	return records[max(len(records)-most, 0):]
}

// expected counts the records that Produce requests are bringing to the partition ahead of one of
// them or, if that is nil, in all.
func (s *partition) expected(before *network.Message) (count int) {
	for _, m := range cluster.MessageList(s.flow.World) {
		isBehind := before != nil && m.ID >= before.ID
		if m.Answer || m.Arrived || isBehind || m.To.Cluster() != s.at || s.flow.fails(m) {
			continue
		}
		for _, batch := range batchesOf(m, s.tp()) {
			count += len(s.in.Cache.Batch(batch).Records)
		}
	}
	return count
}

// landed is the record that has reached a column since the log's moment, or nil. It has the place
// and the name that the next world gives it. A retry that the broker recognises has none.
func (b *draft) landed(c stage.Column) *view.Record {
	f := b.flow
	if f.live == nil || f.in.Steps != nil || !c.Single() {
		return nil
	}
	for _, m := range cluster.MessageList(f.World) {
		isIt := func(r view.Record) bool { return r.Offset == c.From }
		if !m.Arrived && m.Due <= f.live.Now && !f.fails(m) &&
			slices.ContainsFunc(b.cargo(m), isIt) {
			return logrow.RecordAt(b.in, b.lane.in(f.live.Worlds[0]), c.From)
		}
	}
	return nil
}

// fails reports whether a message will not arrive.
func (f *flow) fails(m *network.Message) bool {
	return m.Lost != why.None || cluster.Cut(f.World, m.From, m.To) ||
		m.To.IsBroker() && !cluster.Up(f.World, m.To)
}

// progressOf is the share of its way that a message has come. One that is held back creeps.
func (f *flow) progressOf(m *network.Message) float32 {
	if f.in.Reduced {
		return 0.5
	}
	return float32(f.live.Now-m.Sent) / float32(m.Due-m.Sent)
}

func rejected(p api.ResponsePart) bool { return p.Code != errcode.None }

// endOf is the name of a client or the ID of a host, as a message has it.
func (f *flow) endOf(id api.NodeID) string {
	if id.IsBroker() {
		return id.String()
	}
	return f.in.After.Name(id.Process())
}

// parcelsOf has what the picture shows of a message.
func (f *flow) parcelsOf(m *network.Message) (list []stage.Message) {
	name := network.MessageName(m.ID)
	for _, b := range f.logs {
		parcel := stage.Message{Shape: stage.Parcel, ID: name, Partition: b.index,
			From: f.endOf(m.From), To: b.host.ID, Done: f.progressOf(m), IsResponse: m.Answer,
			IsLost: m.Lost != why.None}
		if f.isWhole {
			parcel.Select, parcel.Say = "select "+name, m.Request.Kind.String()+" "+name
		}
		if m.Request.Kind == api.Produce && m.From == b.lane.Node &&
			m.Request.Parts[0].TP == b.tp() {
			list = append(list, b.response(m, parcel))
		} else if label := b.consumersRequest(m); label != "" && list == nil {
			parcel.Label, parcel.Short, parcel.Tone = label, label, stage.Traffic
			parcel.Say = cmp.Or(parcel.Say, label)
			list = append(list, parcel)
		}
		for _, r := range b.cargo(m) {
			record := parcel
			record.Offset, record.Cell = r.Offset, f.in.Cell(b.topic, &r)
			record.Cell.ID = name + "-" + number(len(list))
			record.Lands = b.inView(r.Offset) && r.Offset >= b.lane.After.EndOffset
			if !m.Answer {
				record.Cell.Names = subject.AnyRequest
			}
			if !m.Answer && list == nil {
				f.offerOn(subject.AnyRequest, m, &record)
			}
			list = append(list, record)
		}
	}
	for i := range list {
		if list[i].IsLost {
			list[i].Say = f.in.Say("cell.lost")
			return list[i : i+1]
		}
	}
	return list
}

// consumersRequest names a member's commit, or its Fetch for records that the leader's log has. It
// is empty for any other message: a Fetch that has to wait would never leave the picture.
func (b *draft) consumersRequest(m *network.Message) string {
	member := b.flow.World.MemberByID(m.From.Process())
	switch {
	case member == nil || m.Answer || !b.log.Leads || b.flow.fails(m) || !b.isOwnedBy(member):
	case m.Request.Kind == api.OffsetCommit && b.flow.shows(partCommits):
		return b.in.Say("cluster.commit")
	case m.Request.Kind == api.Fetch && m.To == b.lane.Node && !b.flow.cast.hasNoReadLinks():
		readable := b.lane.After.HW
		if member.Config.ReadCommitted {
			readable = b.lane.After.LastStableOffset()
		}
		for _, at := range member.Owned {
			if member.TP(at.Partition) == b.tp() && at.Offset < readable {
				return "Fetch"
			}
		}
	}
	return ""
}

// response rises from the record that it acknowledges.
func (b *draft) response(m *network.Message, parcel stage.Message) stage.Message {
	parcel.From, parcel.To, parcel.Names = b.host.ID, b.flow.endOf(m.To), subject.AnyResponse
	parcel.Offset = b.lane.After.EndOffset
	for _, part := range m.Response.Parts {
		if part.TP == b.tp() && !rejected(part) && part.BaseOffset >= 0 {
			parcel.Offset = part.BaseOffset
		}
	}
	parcel.Label, parcel.Short, parcel.Tone = "OK", "OK", stage.Good
	if slices.ContainsFunc(m.Response.Parts, rejected) {
		parcel.Label, parcel.Short, parcel.Tone = b.in.Say("cluster.error"), "×", stage.Bad
	}
	parcel.Say = cmp.Or(parcel.Say, parcel.Label)
	b.flow.offerOn(subject.AnyResponse, m, &parcel)
	return parcel
}

// offerOn gives a message the moves of its kind, if it is the one that they would act on.
func (f *flow) offerOn(kind string, m *network.Message, parcel *stage.Message) {
	if cluster.OldestProduce(f.live.Worlds[1], m.Answer) == m.ID {
		parcel.Moves = f.in.Moves.On(kind)
		// The lane has room for one label, which is the response's.
		parcel.HidesMoves = !m.Answer && cluster.OldestProduce(f.live.Worlds[1], true) != 0
	}
}

// dropped keeps the cross of a producer's message that a move has dropped.
func (f *flow) dropped(e *event.Event) []stage.Message {
	client, back := e.Node, int64(0)
	if cluster.Producer(f.in.After, e.Peer.Process()) != nil { // a response
		client, back = e.Peer, 1
	}
	i := slices.IndexFunc(f.logs, func(b *draft) bool {
		return b.log.Leads && (len(f.partitions) == 1 || b.lane.Node == e.Node+e.Peer-client)
	})
	if i < 0 || cluster.Producer(f.in.After, client.Process()) == nil {
		return nil
	}
	b := f.logs[i]
	return []stage.Message{{Shape: stage.Parcel, ID: network.MessageName(e.Msg), IsLost: true,
		Say: f.in.Say("cell.lost"), From: f.endOf(client), To: b.host.ID, Partition: b.index,
		Offset: b.lane.After.EndOffset - back}}
}

// flyingFetches are the followers' requests that ask for records, or that confirm some.
func (s *partition) flyingFetches() (list []stage.Message) {
	f := s.flow
	leader := f.leading(s.tp(), s.at)
	if leader == nil || len(f.partitions) > 2 { // theirs would fill the lane
		return nil
	}
	for _, request := range cluster.Fetches(f.World, s.topic, s.part) {
		m, l := cluster.MessageNamed(f.World, request.ID), leader.lane.After
		isNews := request.Offset < l.EndOffset || request.Offset > l.HW
		if !request.Answer && isNews && !f.fails(m) && f.live.Now < m.Due {
			list = append(list, s.fetch(request.Follower, request.Offset, f.progressOf(m)))
		}
	}
	return list
}
