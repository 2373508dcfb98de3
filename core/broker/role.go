package broker

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/why"
)

// Learn takes a newer image of the cluster and acts on it: logs of new partitions are made,
// settings change, leaders and followers change their roles (BrokerMetadataPublisher,
// ReplicaManager.applyDelta).
func (b *Broker) Learn(now api.Time, m *metadata.Image, e *effect.Effects) {
	if m.Offset <= b.Image.Offset && b.Life.Phase != Starting {
		return
	}
	was := b.Image
	if m.Offset > b.Image.Offset {
		b.Image = m
	}
	if !b.Life.reads(b.Image) {
		return // it acts on nothing before it has read up to its own registration
	}
	b.configure(now)
	for t := range m.Topics {
		topic := &m.Topics[t]
		for k := range topic.Parts {
			if slices.Contains(topic.Parts[k].Replicas, b.ID) {
				b.apply(now, api.TP{Topic: int32(t), Partition: int32(k)}, topic, e)
			}
		}
	}
	b.release(now, e)
	b.leadTransactions(now, e)
	b.leadGroups(now, e)
	b.forgetDeleted(now, was, e)
	b.wakeJoiners(now)
	b.Fetch(now, e)
	b.mirror(now, e)
}

// configure takes the settings that the metadata holds for the broker. The cleaner then starts its
// threads anew, and they look at once (LogCleaner.reconfigure).
func (b *Broker) configure(now api.Time) {
	was, c := b.Config, b.Image.ConfigOf(b.ID, b.Config)
	if c == was {
		return
	}
	throttled := b.Throttled(now)
	b.Config = c
	if throttled && c.Mirror.Rate != was.Mirror.Rate {
		b.delayMirrors(max(b.quotaPaidAt(), next(b.Tasks.Started, 1000, now)))
	}
	if c.Log.CleanerEnabled && (c.CleanerBackoffMS != was.CleanerBackoffMS ||
		c.CleanerThreads != was.CleanerThreads || c.DedupeBuffer != was.DedupeBuffer) {
		b.Tasks.wakeCleaner(now)
	}
	b.Tasks.rearm(now, b)
}

// configOf is what the logs of a topic work with here: everybody's, unless the broker was given
// settings of its own. log is what one of them has now.
func (b *Broker) configOf(t *metadata.Topic, log *log.Config) *log.Config {
	if b.Image.Own(b.ID) == nil {
		return t.Config
	}
	if c := t.Over(&b.Config.Log); log == nil || *c != *log {
		return c
	}
	return log
}

// apply brings one replica to what the image says of it.
func (b *Broker) apply(now api.Time, tp api.TP, t *metadata.Topic, e *effect.Effects) {
	p := &t.Parts[tp.Partition]
	r := b.Replica(tp.Topic, tp.Partition)
	if r != nil && b.returns(r, p) {
		b.quit(now, b.own(tp), p, why.AddedAgain, e)
		r = nil
	}
	if r == nil {
		b.create(now, tp, t)
		r = b.Replica(tp.Topic, tp.Partition)
	}
	if c := b.configOf(t, r.Log.Config); r.Log.Config != c {
		r = b.own(tp)
		was := r.config()
		r.log().Config = c
		b.leaveStore(now, r, was, e)
		b.Tasks.rearm(now, b)
	}
	switch {
	case p.LeaderEpoch > r.LeaderEpoch && p.Leader == b.ID:
		b.becomeLeader(now, b.own(tp), p, e)
	case p.LeaderEpoch > r.LeaderEpoch || r.Role == NoRole:
		b.becomeFollower(now, b.own(tp), p, e)
	case r.Role == Leader && p.Epoch > r.PartitionEpoch:
		r = b.own(tp)
		b.keepBooks(now, r, p)
		b.setISR(now, r, p.ISR, p.Epoch, e)
	}
	b.takesPart(now, tp, p, e)
	b.leadMirror(b.Replica(tp.Topic, tp.Partition), t)
}

// create makes the log of a partition that is new to the broker.
func (b *Broker) create(now api.Time, tp api.TP, t *metadata.Topic) {
	l := log.New(fmt.Sprintf("%s-%d", t.Name, tp.Partition), *b.configOf(t, nil), now.MS())
	at := slices.Index(t.Parts[tp.Partition].Replicas, b.ID)
	if p := int(tp.Partition); p < len(t.Jitter) && at < len(t.Jitter[p]) {
		l.JitterSeed = t.Jitter[p][at]
	}
	if b.Store != nil {
		l.Remote = b.Store.Of(tp)
	}
	b.Replicas = append(b.Replicas, &Replica{Topic: tp.Topic, Part: tp.Partition, Log: l,
		LeaderEpoch: -1, PartitionEpoch: -1, owner: b, ownsTheLog: true})
}

// becomeLeader is Partition.makeLeader. A new epoch begins at the end of the log; what the
// followers have is not known before each has fetched. It does not cut anything. After an unclean
// election it counts as recovered at once, and the next change of the ISR says so.
func (b *Broker) becomeLeader(now api.Time, r *Replica, p *metadata.Partition, e *effect.Effects) {
	if p.LeaderEpoch <= r.LeaderEpoch || p.Leader != b.ID || !p.InISR(b.ID) {
		panic(fmt.Sprintf("%s cannot become leader of %v: epoch %d after %d, leader %s", b.ID,
			r.TP(), p.LeaderEpoch, r.LeaderEpoch, p.Leader))
	}
	r.Role, r.Leader, r.LeaderEpoch, r.PartitionEpoch = Leader, b.ID, p.LeaderEpoch, p.Epoch
	r.ISR, r.Proposed, r.Failed, r.DelayedTo, r.Truncating = p.ISR, Proposal{}, false, 0, false
	r.Away, r.EpochStart = false, r.Log.EndOffset
	if !b.Image.Topics[r.Topic].Copies() {
		r.log().BecomeLeader(p.LeaderEpoch)
	}
	if b.holdsOffsets(r.TP()) && r.Log.EndOffset > 0 {
		b.CheckOffsets(now, now)
	}
	r.Books = nil
	b.keepBooks(now, r, p)
	b.raiseHW(now, r, e)
	b.complete(now, r.TP(), e)
}

// keepBooks gives a leader a book for each other replica, and keeps those that it has.
func (b *Broker) keepBooks(now api.Time, r *Replica, p *metadata.Partition) {
	var books []Book
	for _, id := range p.Replicas {
		if id == b.ID {
			continue
		}
		if known := r.book(id); known != nil {
			books = append(books, *known)
			continue
		}
		f := Book{ID: id, LEO: -1, Start: -1, FetchedEnd: -1, Epoch: -1, SentHW: -1, SentStart: -1}
		if p.InISR(id) {
			f.CaughtUpAt = now
		}
		books = append(books, f)
	}
	r.Books = books
}

// becomeFollower is Partition.makeFollower; it also stands for a partition that has no leader. The
// log stays as it is until the leader has been asked.
func (b *Broker) becomeFollower(now api.Time, r *Replica, p *metadata.Partition,
	e *effect.Effects) {
	if p.LeaderEpoch < r.LeaderEpoch || p.Leader == b.ID && b.Image.Broker(b.ID).Active() {
		panic(fmt.Sprintf("%s cannot follow %s in %v: epoch %d after %d", b.ID, p.Leader, r.TP(),
			p.LeaderEpoch, r.LeaderEpoch))
	}
	r.Role, r.Leader, r.LeaderEpoch, r.PartitionEpoch = Follower, p.Leader, p.LeaderEpoch, p.Epoch
	r.ISR, r.Books, r.Proposed = nil, nil, Proposal{}
	r.Failed, r.DelayedTo = false, 0
	r.truncates(b.Config.OldFetch)
	b.complete(now, r.TP(), e)
}
