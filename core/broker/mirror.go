package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/record"
	"highwater/core/why"
)

const (
	// mirrorWriteMS is mirror.coordinator.write.timeout.ms, and how long the markers of a stop may
	// take.
	mirrorWriteMS = 5000
	// turnsMax bounds how many steps of a copy follow from one cause.
	turnsMax = 16
)

// leadMirror gives a replica its part in a copy of another cluster's partition, or takes it away:
// only the leader has one.
func (b *Broker) leadMirror(r *Replica, t *metadata.Topic) {
	switch {
	case t.Mirror == "" || r.Role != Leader:
		if r.Mirror != nil {
			b.own(r.TP()).Mirror = nil
		}
	case r.Mirror == nil || r.Mirror.Of != t.Mirror:
		p := mirror.Lead(t.Mirror, b.Image.Mirror(t.Mirror).At(), r.LeaderEpoch)
		b.own(r.TP()).Mirror = &p
	default:
		if r.Mirror.Own != r.LeaderEpoch {
			b.own(r.TP()).Mirror.Led(r.LeaderEpoch)
		}
		if at := b.Image.Mirror(t.Mirror).At(); r.Mirror.At != at {
			b.own(r.TP()).Mirror.Connect(at)
		}
	}
}

// MirrorFetchers groups the replicas that the broker is mirroring by their MirrorFetcherThread.
// There is one thread for each mirror and source broker, as with mirror.num.replica.fetchers=1.
func (b *Broker) MirrorFetchers() (threads [][]*Replica) {
	for _, r := range b.Replicas {
		if !b.Up || r.Mirror == nil || !r.Mirror.Copies() {
			continue
		}
		i := slices.IndexFunc(threads, func(thread []*Replica) bool {
			return thread[0].Mirror.Of == r.Mirror.Of && thread[0].Mirror.Source == r.Mirror.Source
		})
		if i < 0 {
			threads = append(threads, []*Replica{r})
		} else {
			threads[i] = append(threads[i], r)
		}
	}
	return threads
}

// mirror lets every copy that the broker leads do what there is to do now.
func (b *Broker) mirror(now api.Time, e *effect.Effects) {
	if !b.Up {
		return
	}
	for i, r := range b.Replicas {
		for n := 0; n < turnsMax && r.Mirror != nil; n++ {
			r = b.Own(i)
			a := r.Mirror.Next(b.view(now, r))
			if a.Do == mirror.Rest {
				break
			}
			b.turn(now, r, &a, e)
		}
	}
}

func (b *Broker) view(now api.Time, r *Replica) *mirror.View {
	t := &b.Image.Topics[r.Topic]
	return &mirror.View{Now: now, Config: &b.Config.Mirror, Log: r.Log, Desired: t.Desired,
		Unclean:   t.Config.MirrorUnclean,
		Tiered:    t.Config.Tiered(),
		Converged: func(all bool) bool { return b.converged(now, r, all) }}
}

// converged tells that no replica that may lead has more than the leader: none of what the leader
// has cut can come back.
func (b *Broker) converged(now api.Time, r *Replica, all bool) bool {
	if len(r.ISR) < b.minISR(r) || all && len(r.ISR) <= len(r.Books) {
		return false
	}
	for i := range r.Books {
		f := &r.Books[i]
		counts := r.maximal(f.ID) || f.CaughtUp(r.Log.EndOffset, now, b.Config.ReplicaLagMS) &&
			b.mayJoin(f)
		if counts && (f.LEO < 0 || f.LEO > r.Log.EndOffset) {
			return false
		}
	}
	return true
}

// turn does one thing for a copy.
func (b *Broker) turn(now api.Time, r *Replica, a *mirror.Action, e *effect.Effects) {
	switch a.Do {
	case mirror.Read, mirror.Note:
		q := &mirror.StatesRequest{TP: r.TP(), Mirror: b.Image.Topics[r.Topic].Mirror}
		kind := api.ReadMirrorStates
		if a.Do == mirror.Note {
			kind, q.Write = api.WriteMirrorStates, &a.Write
		}
		b.askMirror(now, r, a.Do, b.coordinatorOf(mirror.Topic, q.Mirror), kind, q, e)
	case mirror.Refresh:
		from := b.Image.Mirror(b.Image.Topics[r.Topic].Mirror).Bootstrap
		b.askMirror(now, r, a.Do, from[int(r.Mirror.Asks)%len(from)], api.FetchMetadata, nil, e)
	case mirror.Lookup:
		b.askMirror(now, r, a.Do, r.Mirror.Source, api.DescribeClusterMirrors,
			&mirror.DescribeRequest{TP: r.TP(), From: b.ID.Cluster()}, e)
	case mirror.RaiseEpoch:
		b.reportBump(r, e)
		e.Send(b.Image.Controller, api.MirrorChannel, api.Request{ID: b.request(), SentAt: now,
			Kind: api.BumpLeaderEpochs, Body: &mirror.RaiseRequest{TP: r.TP(), Epoch: a.Epoch}})
	case mirror.Cut:
		b.cutCopy(now, r, a.Offset, why.MirrorAligned, e)
	case mirror.Copy:
		r.Mirror.RefreshAt = next(b.Tasks.Started, b.Config.Mirror.RefreshMS, now)
		r.truncates(r.Mirror.Old)
		b.Fetch(now, e)
	case mirror.Abort:
		b.endCopied(now, r, e)
	case mirror.Reset:
		b.forgetCopied(now, r, e)
	}
}

// askMirror sends a question for a copy; nobody may be there to be asked.
func (b *Broker) askMirror(now api.Time, r *Replica, do mirror.Do, to api.NodeID,
	kind api.RequestKind, body api.Body, e *effect.Effects) {
	id := b.request()
	r.Mirror.Asked(do, id, b.after(now, requestTimeoutMS))
	if to == 0 {
		r.Mirror.Lost(now, 0)
		return
	}
	e.Send(to, api.MirrorChannel, api.Request{ID: id, Kind: kind, SentAt: now, Body: body})
}

// cutCopy truncates a copy to what its source has, and lets the followers know.
func (b *Broker) cutCopy(now api.Time, r *Replica, to int64, reason why.Why, e *effect.Effects) {
	x := about(event.Truncated, b.ID, r)
	x.From, x.To, x.Why = r.Log.EndOffset, to, reason
	x.A, x.B = int64(r.Mirror.Found.Epoch), r.Mirror.Found.Offset
	if to == 0 && x.From > 0 {
		r.log().TruncateFully(0, now.MS())
	} else {
		failOnRebuildError(r, r.log().TruncateTo(to, now.MS()).Err, e)
	}
	if x.To < x.From { // else it was only an epoch without records
		e.Tell(x)
		b.complete(now, r.TP(), e)
	}
}

// endCopied aborts the transactions that the source has not ended in what was copied.
func (b *Broker) endCopied(now api.Time, r *Replica, e *effect.Effects) {
	d := DelayedProduce{Mirror: true, Deadline: b.after(now, mirrorWriteMS)}
	for open := r.Log.Producers.Open(); open != nil; open = r.Log.Producers.Open() {
		m := log.Marker{ProducerID: open.ID, Epoch: open.Epoch,
			CoordinatorEpoch: max(open.CoordinatorEpoch, 0)}
		before := r.Log.EndOffset
		b.write(&d, r.TP(), e, func(r *Replica) (log.AppendResult, errcode.Code) {
			res, code := r.log().AppendMarker(m, r.LeaderEpoch, now.MS())
			res.Why = why.MirrorEnded
			return res, code
		})
		if r = b.own(r.TP()); r.Log.EndOffset == before {
			break
		}
	}
	r.Mirror.Busy = true
	b.await(now, d, e)
}

// forgetCopied writes the record after which no replica knows the producers of the source.
func (b *Broker) forgetCopied(now api.Time, r *Replica, e *effect.Effects) {
	d := DelayedProduce{Mirror: true, Deadline: b.after(now, mirrorWriteMS)}
	x := about(event.ProducersForgotten, b.ID, r)
	x.A, x.Why = int64(len(r.Log.Producers.Entries)), why.MirrorForgets
	source := b.Image.Mirror(b.Image.Topics[r.Topic].Mirror).Source
	b.write(&d, r.TP(), e, func(r *Replica) (log.AppendResult, errcode.Code) {
		data := record.MirrorPIDReset(now.MS(), api.Controller(source).String())
		return r.log().Append(data, log.AppendInput{LeaderEpoch: r.LeaderEpoch, Now: now.MS(),
			Origin: log.FromCoordinator})
	})
	e.Tell(x)
	b.own(r.TP()).Mirror.Busy = true
	b.await(now, d, e)
}

// readOnly tells that clients and coordinators of transactions may not write to a partition: it is
// a copy, or is to become one again and what they wrote now would be cut.
func (b *Broker) readOnly(r *Replica) bool {
	return r.Mirror != nil &&
		(r.Mirror.ReadOnly() || b.Image.Topics[r.Topic].Copies())
}

// asking finds the copy that waits for the answer to a request.
func (b *Broker) asking(id api.RequestID) *Replica {
	for i, r := range b.Replicas {
		if r.Mirror != nil && r.Mirror.Out == id {
			return b.Own(i)
		}
	}
	return nil
}

// onMirror takes an answer for a copy.
func (b *Broker) onMirror(now api.Time, from api.NodeID, a *api.Response) {
	r := b.asking(a.Request)
	if r == nil || !r.Mirror.Answered(a.Request) {
		return
	}
	switch body := a.Body.(type) {
	case *mirror.StatesResponse:
		r.Mirror.Told(now, &b.Config.Mirror, body.Entry, body.Code, body.Write)
	case *mirror.DescribeResponse:
		r.Mirror.LookedUp(body.Last, body.Copies)
	default:
		switch {
		case a.Kind == api.FetchMetadata:
			r.Mirror.Old = a.OldFetch
			b.refreshed(now, r, from.Cluster(), a.Leaders)
		case a.Code == errcode.UnsupportedVersion: // the source is too old to be asked
			r.Mirror.LookedUp(mirror.Nowhere, false)
		default:
			r.Mirror.Fail(why.MirrorStale, false)
		}
	}
}

// trusts tells that a cluster which answers for a mirror is the one that this was made for. Without
// that rule it may be any that has the addresses.
func (b *Broker) trusts(name string, cluster int) bool {
	m := b.Image.Mirror(name)
	if b.Config.Mirror.Without.Hold(mirror.ClusterID) {
		return m != nil && m.Source == cluster
	}
	return m != nil && m.At() == cluster
}

// refreshed takes who leads a partition at the source.
func (b *Broker) refreshed(now api.Time, r *Replica, source int, leaders []api.Leader) {
	if !b.trusts(r.Mirror.Of, source) {
		r.Mirror.Fail(why.MirrorForeign, true)
		return
	}
	turn := next(b.Tasks.Started, b.Config.Mirror.RefreshMS, now)
	i := slices.IndexFunc(leaders, func(l api.Leader) bool { return l.TP == r.TP() })
	if i < 0 {
		r.Mirror.Missing(r.Mirror.RefreshAt <= now)
		r.Mirror.RefreshAt = turn
		return
	}
	leader := api.NodeID(0)
	if leaders[i].Node != api.NoNode {
		leader = api.Broker(source, leaders[i].Node)
	}
	news := r.Mirror.Refreshed(leader, leaders[i].Epoch)
	if r.Mirror.RefreshAt = api.Never; news {
		r.Mirror.RefreshAt = turn
	}
}

// Stir lets copies ask their sources again: something may have changed there.
func (b *Broker) Stir(now api.Time) {
	for i, r := range b.Replicas {
		if r.Mirror != nil && r.Mirror.RefreshAt == api.Never && b.Up {
			b.Own(i).Mirror.RefreshAt = next(b.Tasks.Started, b.Config.Mirror.RefreshMS, now)
		}
	}
}

// lostMirror tells copies that the node they have asked is gone.
func (b *Broker) lostMirror(now api.Time, node api.NodeID) {
	for i, r := range b.Replicas {
		if r.Mirror == nil || r.Mirror.Out == 0 {
			continue
		}
		name, brokers := b.Image.Topics[r.Topic].Mirror, 0
		asked := b.coordinatorOf(mirror.Topic, name)
		switch r.Mirror.Doing {
		case mirror.Refresh:
			from := b.Image.Mirror(name).Bootstrap
			asked, brokers = from[int(r.Mirror.Asks)%len(from)], len(from)
		case mirror.Lookup:
			asked = r.Mirror.Source
		}
		if asked == node {
			b.Own(i).Mirror.Lost(now, brokers)
		}
	}
}

// overdueMirrors gives up what copies have waited for in vain.
func (b *Broker) overdueMirrors(now api.Time) {
	for i, r := range b.Replicas {
		if r.Mirror != nil && r.Mirror.Deadline <= now {
			b.Own(i).Mirror.Overdue(now)
		}
	}
}

// Recover lets a failed copy try again, because an operator says so.
func (b *Broker) Recover(now api.Time, tp api.TP, e *effect.Effects) {
	b.own(tp).Mirror.Recover()
	b.mirror(now, e)
}

// describe tells another cluster where this one has stopped copying a partition from it. Only who
// leads it knows; a cluster without mirrors does not know the question.
func (b *Broker) describe(q *mirror.DescribeRequest) (api.Body, errcode.Code) {
	r := b.Replica(q.Topic, q.Partition)
	switch {
	case b.Config.Mirror.Level == 0:
		return nil, errcode.UnsupportedVersion
	case r == nil || r.Role != Leader:
		return nil, errcode.NotLeaderOrFollower
	}
	a := &mirror.DescribeResponse{TP: q.TP, Last: mirror.Nowhere}
	if r.Mirror == nil {
		return a, errcode.None
	}
	if m := b.Image.Mirror(r.Mirror.Of); m != nil && m.Source == q.From {
		a.Copies, a.Last = r.Mirror.ReadOnly(), r.Mirror.Last
	}
	return a, errcode.None
}

// keepStates is ClusterMirrorCoordinator: it tells what __mirror_state says of a partition, or
// decides on a change of that and writes it.
func (b *Broker) keepStates(now api.Time, in Incoming, answer api.Response, e *effect.Effects) {
	q := in.Request.Body.(*mirror.StatesRequest)
	a := &mirror.StatesResponse{TP: q.TP, Write: q.Write}
	answer.Body = a
	tp := api.TP{Topic: b.Image.TopicIndex(mirror.Topic)}
	if b.Life.Phase == Starting || b.coordinatorOf(mirror.Topic, q.Mirror) != b.ID ||
		b.Image.Partition(q.TP) == nil {
		a.Code = errcode.NotCoordinator
		e.Reply(in.Msg, answer)
		return
	}
	tp.Partition = b.partitionOf(mirror.Topic, q.Mirror)
	k := mirror.Key{Mirror: q.Mirror, Topic: b.Image.Topics[q.Topic].Name, Partition: q.Partition}
	old := mirror.Find(b.Replica(tp.Topic, tp.Partition).Log, k)
	a.Entry = old
	if q.Write == nil {
		e.Reply(in.Msg, answer)
		return
	}
	next, code, written := mirror.Judge(old, q.Write, &b.Config.Mirror)
	if a.Code = code; !written {
		tellFenced(&old, in.From, q, code, e)
		e.Reply(in.Msg, answer)
		return
	}
	a.Entry = next
	d := DelayedProduce{Msg: in.Msg, From: in.From, Answer: answer, Asked: a,
		Deadline: b.after(now, mirrorWriteMS)}
	b.write(&d, tp, e, func(r *Replica) (log.AppendResult, errcode.Code) {
		data := record.Build(record.NewSpec(record.None), k.Records(&old, &next, now.MS()))
		return r.log().AppendLeader(data, r.LeaderEpoch, now.MS())
	})
	if d.Answer.Parts[0].Code == errcode.None {
		tellMirror(&old, &next, in.From, b.ID, q, e)
		b.reportAttempts(&next, e)
	}
	b.await(now, d, e)
}

// forgetMirrors deletes what __mirror_state says of mirrors and topics that are not there any more.
func (b *Broker) forgetMirrors(now api.Time, e *effect.Effects) {
	topic := b.Image.TopicIndex(mirror.Topic)
	if topic < 0 {
		return
	}
	exists := func(name, id string) bool {
		is := func(t metadata.Topic) bool { return t.Exists() && mirror.TopicID(t.Name) == id }
		return b.Image.Mirror(name) != nil && slices.ContainsFunc(b.Image.Topics, is)
	}
	for i := range b.Image.Topics[topic].Parts {
		if tp := (api.TP{Topic: topic, Partition: int32(i)}); b.Leads(tp) {
			b.bury(now, tp, mirror.Forget(b.Replica(topic, tp.Partition).Log, exists, now.MS()), e)
		}
	}
}

// tellMirror tells of a state or a position that has been written.
func tellMirror(old, next *mirror.Entry, from, keeper api.NodeID, q *mirror.StatesRequest,
	e *effect.Effects) {
	x := event.Event{Kind: event.MirrorState, Node: from, Peer: keeper, Topic: q.Topic,
		Part: q.Partition, From: int64(old.State), To: int64(next.State), A: int64(next.Version),
		B: int64(next.Leader), C: int64(next.Attempt)}
	if next.State == mirror.Failed {
		x.Why = next.Why
	}
	if q.Write.Only {
		x.Kind, x.A, x.B = event.MirrorEnds, int64(next.Last.Epoch), next.Last.Offset
	}
	e.Tell(x)
}

// tellFenced tells that a change of state has come too late.
func tellFenced(now *mirror.Entry, from api.NodeID, q *mirror.StatesRequest, code errcode.Code,
	e *effect.Effects) {
	if code != errcode.None {
		e.Tell(event.Event{Kind: event.MirrorFenced, Node: from, Topic: q.Topic, Part: q.Partition,
			From: int64(now.State), To: int64(q.Write.To), A: int64(now.Version),
			B: int64(now.Leader), Code: code, Why: why.MirrorOvertook})
	}
}

// mirrorAppended goes on with a stop whose records are replicated, or are not.
func (b *Broker) mirrorAppended(d *DelayedProduce) {
	code := errcode.None
	for i := range d.Answer.Parts {
		code = max(code, d.Answer.Parts[i].Code)
	}
	if r := b.own(d.Needs[0].TP); r != nil && r.Mirror != nil {
		r.Mirror.Appended(code)
	}
}
