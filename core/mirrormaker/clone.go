package mirrormaker

import (
	"slices"

	"highwater/core/key"
)

// Clone returns a worker that goes on by itself. What requests and answers say is shared: it never
// changes.
func (w *Worker) Clone() Worker {
	c := *w
	c.calls = slices.Clone(w.calls)
	c.known = slices.Clone(w.known)
	c.source.next = slices.Clone(w.source.next)
	c.source.syncs.parts = slices.Clone(w.source.syncs.parts)
	c.source.syncs.pending = slices.Clone(w.source.syncs.pending)
	c.source.syncs.delayed = slices.Clone(w.source.syncs.delayed)
	c.groups.known = slices.Clone(w.groups.known)
	c.groups.fresh = slices.Clone(w.groups.fresh)
	c.groups.syncs.parts = slices.Clone(w.groups.syncs.parts)
	return c
}

// Mix hands the worker to a key; owner is the number of the process that counts its requests.
func (w *Worker) Mix(k *key.Key, owner int) {
	w.Config.mix(k)
	k.Two(int64(len(w.calls))<<1|key.Flag(w.stopping), int64(len(w.out)))
	for i := range w.calls {
		c := &w.calls[i]
		k.ID(key.Calls.Of(owner), c.id)
		k.Int(int64(c.what))
		mixRecords(k, c.copied)
	}
	for i := range w.out {
		w.out[i].Mix(k, owner)
	}
	k.Int(int64(len(w.known)))
	for i := range w.known {
		w.known[i].mix(k)
	}
	w.looks.mix(k)
	k.Bool(w.hasLooked)
	w.upkeep.mix(k)
	w.source.mix(k)
	w.groups.mix(k)
}

// Mix hands the request to a key.
func (r *Request) Mix(k *key.Key, owner int) {
	k.ID(key.Calls.Of(owner), r.ID)
	k.Int(int64(r.Side))
	r.Body.Mix(k)
}

func (c *Config) mix(k *key.Key) {
	k.Text(c.Source)
	k.Text(c.Target)
	c.Topics.Mix(k)
	c.Groups.Mix(k)
	k.Two(c.OffsetLagMax, key.Flag(c.ReadCommitted)|key.Flag(c.ExactlyOnce)<<1|
		key.Flag(c.SyncGroups)<<2|key.Flag(c.identity)<<3|int64(c.Compression)<<4)
	k.Two(int64(c.FlushEvery), int64(c.CheckpointEvery))
	k.Two(int64(c.RefreshEvery), int64(c.SyncGroupsEvery))
	k.Two(int64(c.RefreshTopicsEvery), int64(c.syncConfigsEvery))
	k.Two(c.MaxRequestSize, key.Flag(c.syncsConfigs)|key.Flag(c.emitsHeartbeats)<<1)
	c.factors.mix(k)
}

func (r *round) mix(k *key.Key) {
	k.Time(int64(r.at))
	k.Bool(r.idle)
}

func (u *upkeep) mix(k *key.Key) {
	k.Int(key.Flag(u.lacksCopy) | key.Flag(u.hasTried)<<1)
	for _, names := range [][]string{u.missing, u.unseen} {
		k.Int(int64(len(names)))
		for _, name := range names {
			k.Text(name)
		}
	}
	(&Topics{Topics: u.stale}).Mix(k)
	u.configs.mix(k)
	k.Time(int64(u.syncsAt))
	k.Time(int64(u.seenAt))
}

func (s *sourceTask) mix(k *key.Key) {
	for _, list := range [][]Position{s.next, s.done, s.stored, s.refused} {
		mixPositions(k, list)
	}
	s.store.mix(k)
	mixMarks(k, s.marks)
	k.Text(s.failure)
	k.Int(key.Flag(s.finished) | key.Flag(s.stopping)<<1 | key.Flag(s.isReplaced)<<2 |
		key.Flag(s.isCancelled)<<3)
	k.Two(s.syncs.lagMax, int64(s.syncs.out))
	k.Int(int64(len(s.syncs.parts)))
	for i := range s.syncs.parts {
		s.syncs.parts[i].last.mix(k)
		k.Int(s.syncs.parts[i].synced)
	}
	for _, list := range [][]Sync{s.syncs.pending, s.syncs.delayed} {
		k.Int(int64(len(list)))
		for i := range list {
			list[i].mix(k)
		}
	}
}

func (t *checkpointTask) mix(k *key.Key) {
	k.Int(int64(len(t.groups)))
	for _, name := range t.groups {
		k.Text(name)
	}
	for _, list := range [][]Checkpoint{t.known, t.fresh} {
		k.Int(int64(len(list)))
		for i := range list {
			k.Text(list[i].Group)
			list[i].Partition.mix(k)
			k.Two(list[i].Upstream, list[i].Downstream)
			k.Int(list[i].Since)
		}
	}
	k.Two(int64(t.turn)<<1|key.Flag(t.loaded), int64(len(t.syncs.parts)))
	for i := range t.syncs.parts {
		l := &t.syncs.parts[i]
		for j := range l {
			if j > 0 && l[j] == l[j-1] {
				k.Bool(true)
				continue
			}
			l[j].mix(k)
			k.Int(l[j].at)
		}
	}
	k.Bool(t.hasFailed)
	t.poll.mix(k)
	t.sync.mix(k)
	t.refresh.mix(k)
}

func (p *Partition) mix(k *key.Key) {
	k.Text(p.Topic)
	k.Int(int64(p.Number))
}

func (s *Sync) mix(k *key.Key) {
	s.Partition.mix(k)
	k.Two(s.Upstream, s.Downstream)
}

func mixPositions(k *key.Key, list []Position) {
	k.Int(int64(len(list)))
	for i := range list {
		list[i].Partition.mix(k)
		k.Int(list[i].Offset)
	}
}

func mixMarks(k *key.Key, list []Mark) {
	k.Int(int64(len(list)))
	for _, m := range list {
		k.Two(int64(m.Topic)<<1|key.Flag(m.HasRead), int64(m.LeaderEpoch))
	}
}

func mixRecords(k *key.Key, list []Record) {
	k.Int(int64(len(list)))
	for i := range list {
		r := &list[i]
		r.Partition.mix(k)
		k.Int(r.Offset)
		if r.LeaderEpoch != 0 {
			k.Int(int64(r.LeaderEpoch))
		}
		k.Millis(r.Timestamp)
		k.Bytes(r.Key)
		k.Bytes(r.Value)
	}
}
