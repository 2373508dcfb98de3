package broker

import (
	"highwater/core/api"
	"highwater/core/key"
)

// Mix hands everything that the broker is to a key.
func (b *Broker) Mix(k *key.Key) {
	k.Int(int64(b.ID)<<8 | key.Flag(b.Up) | key.Flag(b.Paused)<<1 | key.Flag(b.Clean)<<2 |
		key.Flag(b.HasProducerIDs)<<3)
	if b.Rack != "" || b.FetchDelay != 0 || b.Removed || b.Life.GiveUpAt != 0 {
		k.Text(b.Rack)
		k.Two(int64(b.FetchDelay), key.Flag(b.Removed))
		k.Time(int64(b.Life.GiveUpAt))
	}
	b.Config.Mix(k)
	b.Image.Mix(k)
	b.Life.mix(k, b.ID)
	b.News.mix(k, b.ID)
	b.Alter.mix(k, b.ID)
	b.Allocate.mix(k, b.ID)
	b.mixTransactions(k)
	if b.GroupShards != nil || b.deferred != nil {
		api.MixFields(k, b.GroupShards)
		api.MixFields(k, b.deferred)
	}
	k.Two(int64(len(b.Replicas)), int64(len(b.Fetchers)))
	for _, r := range b.Replicas {
		r.mix(k, b.ID)
	}
	for i := range b.Fetchers {
		b.Fetchers[i].mix(k, b.ID)
	}
	k.Two(int64(len(b.Produces)), int64(len(b.Fetches)))
	for i := range b.Produces {
		b.Produces[i].mix(k, b.ID)
	}
	for i := range b.Fetches {
		b.Fetches[i].mix(k)
	}
	b.Quota.Mix(k)
	k.Int(int64(len(b.Deleted)))
	for i := range b.Deleted {
		b.Deleted[i].TP.Mix(k)
		k.Int(b.Deleted[i].Size)
		k.Time(int64(b.Deleted[i].Renamed))
	}
	k.Bool(b.Store != nil)
	if b.Store != nil {
		b.Store.Mix(k)
	}
	k.Times(int64(b.Tasks.Started), int64(b.Tasks.CleanerPhase))
	k.Times(int64(b.Tasks.Topics), int64(b.Tasks.Groups))
	if b.Tasks.offsets != api.Never {
		k.Time(int64(b.Tasks.offsets))
	}
	for _, at := range b.Tasks.due {
		k.Time(int64(at))
	}
}

func (b *Broker) mixTransactions(k *key.Key) {
	k.Two(key.Flag(b.Txn != nil), int64(len(b.Verifies)))
	if b.Txn != nil {
		b.Txn.Mix(k, b.ID.Number())
	}
	for i := range b.Verifies {
		v := &b.Verifies[i]
		k.ID(key.Messages, v.Msg)
		k.Int(int64(v.From))
		v.Request.Mix(k, v.From.Number())
		v.Call.mix(k, b.ID)
		k.Time(int64(v.Since))
		k.Int(int64(len(v.Parts)))
		for _, p := range v.Parts {
			k.ID(key.Guards, int64(p.Guard))
			k.Two(int64(p.Code)<<1|key.Flag(p.Asked), int64(p.Why))
			k.Two(p.Want, p.Got)
		}
	}
}

func (l *Life) mix(k *key.Key, owner api.NodeID) {
	k.Two(int64(l.Phase)<<8|key.Flag(l.Steady)|key.Flag(l.Asked)<<1|key.Flag(l.WantedFence)<<2|
		key.Flag(l.Disturbed)<<3,
		l.Incarnation)
	k.Two(l.Epoch, l.Previous)
	l.Call.mix(k, owner)
	k.Times(int64(l.SentAt), int64(l.NextAt))
}

func (c *Call) mix(k *key.Key, owner api.NodeID) {
	k.ID(key.Requests.Of(owner.Number()), int64(c.ID))
	k.Times(int64(c.Deadline), int64(c.RetryAt))
}

func (r *Replica) mix(k *key.Key, owner api.NodeID) {
	k.Two(int64(r.Topic)<<32|int64(r.Part), int64(r.Role)<<8|key.Flag(r.Uncleanable)|
		key.Flag(r.Away)<<1|key.Flag(r.Failed)<<2|key.Flag(r.Moved)<<3|
		key.Flag(r.Copying.Refused)<<4|key.Flag(r.Truncating)<<5)
	k.Two(int64(r.Leader), int64(r.LeaderEpoch)<<32|int64(uint32(r.PartitionEpoch)))
	k.Two(r.EpochStart, int64(len(r.Books)))
	mixNodes(k, r.ISR)
	for i := range r.Books {
		r.Books[i].mix(k)
	}
	mixNodes(k, r.Proposed.ISR)
	k.Two(int64(r.Proposed.Reason), key.Flag(r.Proposed.Sent))
	k.Time(int64(r.DelayedTo))
	if c := &r.Copying; c.Due != 0 {
		k.Two(c.Base, c.Until)
		k.Int(int64(c.Epoch))
		k.Times(int64(c.Began), int64(c.Due))
	}
	if r.staleStart.until != 0 {
		k.Int(r.staleStart.offset)
		k.Time(int64(r.staleStart.until))
	}
	k.Bool(r.Coordinator != nil)
	if r.Coordinator != nil {
		r.Coordinator.Mix(k)
	}
	k.Bool(r.Mirror != nil)
	if r.Mirror != nil {
		r.Mirror.Mix(k, owner.Number())
	}
	r.mixLog(k)
}

// logSum is the key of a log at a moment of its own, the last write to its active segment, so that
// it holds as long as the log stays as it is.
type logSum struct {
	at  int64
	sum key.Sum
}

func (r *Replica) mixLog(k *key.Key) {
	at := r.Log.ActiveSegment().Modified*1000 + 1
	if r.logSum.at != at {
		var own key.Key
		own.Begin(at - 1)
		r.Log.Mix(&own)
		r.logSum = logSum{at: at, sum: own.Sum()}
	}
	k.Time(at - 1)
	k.Two(int64(r.logSum.sum.Hi), int64(r.logSum.sum.Lo))
}

func (f *Book) mix(k *key.Key) {
	k.Two(int64(f.ID)<<1|key.Flag(f.Barred), f.Epoch)
	k.Two(f.LEO, f.Start)
	k.Two(f.SentHW, f.SentStart)
	k.Two(int64(f.SentLimits.MTRO), int64(f.SentLimits.MXRO))
	k.Times(int64(f.FetchedAt), int64(f.CaughtUpAt))
	k.Int(f.FetchedEnd)
}

func (f *Fetcher) mix(k *key.Key, owner api.NodeID) {
	k.Two(int64(f.Leader), int64(len(f.Lost))<<1|key.Flag(f.AsksStart))
	f.Call.mix(k, owner)
	k.Bool(f.Asked != nil)
	if f.Asked != nil {
		f.Asked.Mix(k)
	}
	for _, tp := range f.Lost {
		tp.Mix(k)
	}
}

func (d *DelayedProduce) mix(k *key.Key, owner api.NodeID) {
	k.ID(key.Messages, d.Msg)
	k.Two(int64(d.From), int64(len(d.Needs)))
	k.Time(int64(d.Deadline))
	k.ID(key.Appends.Of(owner.Number()), int64(d.Append))
	k.Bool(d.Asked != nil)
	if d.Asked != nil {
		d.Asked.Mix(k)
	}
	for i := range d.Needs {
		n := &d.Needs[i]
		n.TP.Mix(k)
		k.Two(n.Offset, int64(n.Epoch)<<1|key.Flag(n.Done))
	}
	k.Bool(d.Mirror)
	d.Answer.Mix(k, d.From.Number())
}

func (d *DelayedFetch) mix(k *key.Key) {
	k.ID(key.Messages, d.Msg)
	k.Int(int64(d.Replica)<<1 | key.Flag(d.isRemote))
	k.ID(key.Requests.Of(d.Replica.Number()), int64(d.Number))
	d.Request.Mix(k)
	k.Times(int64(d.At), int64(d.Deadline))
}

func mixNodes(k *key.Key, ids []api.NodeID) {
	k.Int(int64(len(ids)))
	for _, id := range ids {
		k.Int(int64(id))
	}
}
