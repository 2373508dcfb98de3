package broker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/group"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/record"
	"highwater/core/why"
)

// Directory is the log of a partition that the broker has no replica of any more. It was renamed,
// and leaves the disk after log.segment.delete.delay.ms (LogManager.asyncDelete, deleteLogs).
type Directory struct {
	api.TP
	Size    int64
	Renamed api.Time
}

// release deletes the logs of partitions that have been assigned to others or deleted, once
// everybody who waited for them has been answered (ReplicaManager.stopPartitions).
func (b *Broker) release(now api.Time, e *effect.Effects) {
	for i := 0; i < len(b.Replicas); {
		r := b.Replicas[i]
		p, reason := b.Image.Partition(r.TP()), why.AssignedToOthers
		if p != nil && slices.Contains(p.Replicas, b.ID) {
			i++
			continue
		}
		if p == nil {
			if reason = why.TopicDeleted; b.Life.Phase == Starting {
				reason = why.LogIsStray
			}
		}
		b.quit(now, b.Own(i), p, reason, e)
	}
}

// quit ends the stay of a replica in its partition, which is nil if there is no such partition any
// more.
func (b *Broker) quit(now api.Time, r *Replica, p *metadata.Partition, reason why.Why,
	e *effect.Effects) {
	tp := r.TP()
	if p != nil {
		left := *p
		if p.Leader == b.ID {
			left.Leader = 0
		}
		b.becomeFollower(now, r, &left, e)
	}
	for j := range b.Fetchers {
		f := &b.Fetchers[j]
		f.Lost = slices.DeleteFunc(slices.Clone(f.Lost), func(x api.TP) bool { return x == tp })
	}
	if reason != why.LogIsStray { // that one is put aside for good
		b.Deleted = append(b.Deleted, Directory{TP: tp, Size: r.Log.SizeInBytes(), Renamed: now})
		b.Tasks.directories(b)
	}
	b.forget(tp, reason, e)
	for i := range b.Replicas { // LogManager.asyncDelete writes the checkpoints
		b.Own(i).staleStart = staleStart{}
	}
	if p == nil {
		b.complete(now, tp, e)
	}
}

// forget loses a log as a whole.
func (b *Broker) forget(tp api.TP, reason why.Why, e *effect.Effects) {
	r := b.own(tp)
	x := about(event.Truncated, b.ID, r)
	x.From, x.Why = r.Log.EndOffset, reason
	e.Tell(x)
	b.Replicas = slices.DeleteFunc(b.Replicas, func(x *Replica) bool { return x == r })
}

// forgetDeleted deletes what groups have committed for topics, and what __mirror_state says of
// them, that are not there any more (GroupCoordinatorService.onPartitionsDeleted).
func (b *Broker) forgetDeleted(now api.Time, was *metadata.Image, e *effect.Effects) {
	b.forgetMirrors(now, e)
	gone := b.Image.DeletedSince(was)
	ledger := b.Image.TopicIndex(metadata.ConsumerOffsets)
	if len(gone) == 0 || ledger < 0 {
		return
	}
	for i := range b.Image.Topics[ledger].Parts {
		if tp := (api.TP{Topic: ledger, Partition: int32(i)}); b.Leads(tp) {
			b.bury(now, tp, group.Forget(b.Replica(ledger, tp.Partition).Log, gone, now.MS()), e)
		}
	}
}

// bury writes tombstones into a partition of brokers' own that it leads.
func (b *Broker) bury(now api.Time, tp api.TP, dead []record.Record, e *effect.Effects) {
	if len(dead) == 0 {
		return
	}
	d := DelayedProduce{Mirror: true, Deadline: b.after(now, mirrorWriteMS)}
	b.write(&d, tp, e, func(r *Replica) (log.AppendResult, errcode.Code) {
		return r.log().AppendLeader(record.Build(record.NewSpec(record.None), dead), r.LeaderEpoch,
			now.MS())
	})
	b.await(now, d, e)
}

// directories makes the deletion due when the first directory has waited long enough.
func (t *Tasks) directories(b *Broker) {
	for i := range b.Deleted {
		t.deletes(b.Leaves(&b.Deleted[i]))
	}
}

// Leaves is when a directory leaves the disk.
func (b *Broker) Leaves(d *Directory) api.Time {
	return b.after(d.Renamed, b.Config.Log.FileDeleteDelayMs)
}

// deleteDirectories removes what has waited long enough.
func (b *Broker) deleteDirectories(now api.Time, e *effect.Effects) {
	b.Deleted = slices.DeleteFunc(b.Deleted, func(d Directory) bool {
		gone := b.Leaves(&d) <= now
		if gone {
			e.Tell(event.Event{Kind: event.LogGone, Node: b.ID, Topic: d.Topic, Part: d.Partition,
				A: d.Size, B: (now - d.Renamed).MS(), Why: why.LogDeleteDelay})
		}
		return gone
	})
	b.Tasks.directories(b)
}
