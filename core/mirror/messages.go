package mirror

import (
	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/key"
)

// StatesRequest is ReadMirrorStates, or with a change WriteMirrorStates, for one partition.
type StatesRequest struct {
	api.IsBody
	api.TP
	Mirror string
	Write  *Write
}

// StatesResponse is what the coordinator keeps of the partition then.
type StatesResponse struct {
	api.IsBody
	api.TP
	Code  errcode.Code
	Entry Entry
	// Write is the change that was asked for.
	Write *Write
}

// DescribeRequest asks a cluster what its own mirror of a partition from here has come to
// (DescribeClusterMirrors).
type DescribeRequest struct {
	api.IsBody
	api.TP
	// From is the cluster that asks.
	From int
}

// DescribeResponse tells where that copy was stopped; Copies says that it was not.
type DescribeResponse struct {
	api.IsBody
	api.TP
	Last   Position
	Copies bool
}

// RaiseRequest asks the controller for a leader epoch of at least Epoch (BumpLeaderEpochs).
type RaiseRequest struct {
	api.IsBody
	api.TP
	Epoch int32
}

// RaiseResponse says that it was asked: the epoch comes with the metadata.
type RaiseResponse struct{ api.IsBody }

// Mix hands what is said to a key.
func (r *StatesRequest) Mix(k *key.Key) {
	r.TP.Mix(k)
	k.Text(r.Mirror)
	k.Bool(r.Write != nil)
	if r.Write != nil {
		r.Write.mix(k)
	}
}

// Mix hands what is said to a key.
func (r *StatesResponse) Mix(k *key.Key) {
	r.TP.Mix(k)
	k.Int(int64(r.Code))
	r.Entry.mix(k)
	k.Bool(r.Write != nil)
	if r.Write != nil {
		r.Write.mix(k)
	}
}

// Mix hands what is said to a key.
func (r *DescribeRequest) Mix(k *key.Key) {
	r.TP.Mix(k)
	k.Int(int64(r.From))
}

// Mix hands what is said to a key.
func (r *DescribeResponse) Mix(k *key.Key) {
	r.TP.Mix(k)
	r.Last.mix(k)
	k.Bool(r.Copies)
}

// Mix hands what is said to a key.
func (r *RaiseRequest) Mix(k *key.Key) {
	r.TP.Mix(k)
	k.Int(int64(r.Epoch))
}

// Mix hands what is said to a key.
func (r *RaiseResponse) Mix(*key.Key) {}

func (p *Position) mix(k *key.Key) { k.Two(int64(p.Epoch), p.Offset) }

func (e *Entry) mix(k *key.Key) {
	k.Two(int64(e.State)<<32|int64(e.Previous), int64(e.Leader)<<32|int64(uint32(e.Version)))
	k.Two(int64(e.Attempt), int64(e.Why))
	e.Last.mix(k)
}

func (w *Write) mix(k *key.Key) {
	k.Two(int64(w.To), int64(w.Leader)<<32|int64(uint32(w.Expects)))
	k.Two(int64(w.Why)<<8|key.Flag(w.Final)|key.Flag(w.Anew)<<1|key.Flag(w.Only)<<2, 0)
	w.Last.mix(k)
}

// Mix hands the partition to a key; owner is the number of the node that counts its requests.
func (p *Partition) Mix(k *key.Key, owner int) {
	p.Entry.mix(k)
	k.Text(p.Of)
	k.Int(int64(p.At))
	k.Two(int64(p.Own)<<32|int64(uint32(p.Epoch)),
		int64(p.Misses)<<24|int64(p.Step)<<16|int64(p.Doing)<<8|int64(p.Asks))
	k.Int(key.Flag(p.Known) | key.Flag(p.Written)<<1 | key.Flag(p.Soon)<<2 | key.Flag(p.Busy)<<3 |
		key.Flag(p.Old)<<4 | key.Flag(p.Restarting)<<5)
	k.Two(int64(p.Source), p.HW)
	p.Found.mix(k)
	p.Wants.mix(k)
	k.Int(int64(p.Raise))
	k.ID(key.Requests.Of(owner), int64(p.Out))
	k.Time(int64(p.Deadline))
	k.Times(int64(p.RetryAt), int64(p.RefreshAt))
}

// Mix hands the quota to a key.
func (q *Quota) Mix(k *key.Key) {
	k.Int(q.Charged)
	k.Time(int64(q.Ends))
}

// Mix hands the settings to a key.
func (c *Config) Mix(k *key.Key) {
	k.Two(c.RefreshMS, c.RetryMS)
	k.Two(c.RetryMaxMS, c.Attempts)
	k.Two(c.Partitions, c.Factor)
	k.Two(c.MinISR, c.Rate)
	k.Two(c.Level, int64(c.Without))
}
