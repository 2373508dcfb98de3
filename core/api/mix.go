package api

import "highwater/core/key"

// Mix hands a partition to a key.
func (t TP) Mix(k *key.Key) { k.Two(int64(t.Topic), int64(t.Partition)) }

// Mix hands a producer's identity to a key.
func (p PIDEpoch) Mix(k *key.Key) { k.Two(p.PID, int64(p.Epoch)) }

// Mix hands what is known of a leader to a key.
func (l *Leader) Mix(k *key.Key) {
	l.TP.Mix(k)
	k.Two(int64(l.Node), int64(l.Epoch))
}

// Mix hands the request to a key. client is the number of the client that counts its ids.
func (r *Request) Mix(k *key.Key, client int) {
	k.ID(key.Requests.Of(client), int64(r.ID))
	k.Two(int64(r.Kind), int64(r.Node))
	k.Time(int64(r.SentAt))
	k.Two(r.TimeoutMS, int64(r.Acks)<<32|int64(len(r.Parts)))
	for i := range r.Parts {
		p := &r.Parts[i]
		p.TP.Mix(k)
		k.ID(key.Batches.Of(client), int64(p.Batch))
		p.Data.Mix(k)
	}
	mixBody(k, r.Body)
}

func mixBody(k *key.Key, b Body) {
	k.Bool(b != nil)
	if b != nil {
		b.Mix(k)
	}
}

// Mix hands the response to a key. client is the number of the client that it goes to.
func (r *Response) Mix(k *key.Key, client int) {
	k.ID(key.Requests.Of(client), int64(r.Request))
	k.Two(int64(r.Kind), int64(r.Node))
	k.Int(int64(r.Code)<<1 | key.Flag(r.OldFetch))
	r.ProducerID.Mix(k)
	k.Int(int64(len(r.Parts)))
	for i := range r.Parts {
		p := &r.Parts[i]
		p.TP.Mix(k)
		k.Two(p.BaseOffset, p.LogStartOffset)
		k.Int(int64(p.Code))
	}
	for _, invalid := range r.RecordErrors {
		invalid.TP.Mix(k)
		k.Int(int64(invalid.Index))
	}
	k.Int(int64(len(r.Topics)))
	for _, t := range r.Topics {
		k.Two(int64(t.Topic), int64(t.Partitions))
	}
	k.Int(int64(len(r.Leaders)))
	for i := range r.Leaders {
		r.Leaders[i].Mix(k)
	}
	k.Int(int64(len(r.Brokers)))
	for _, b := range r.Brokers {
		k.Int(int64(b))
	}
	mixBody(k, r.Body)
}
