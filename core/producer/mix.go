package producer

import (
	"highwater/core/api"
	"highwater/core/key"
)

// mixing is a client on its way into a key.
type mixing struct {
	*key.Key
	// batches, requests and sends are where the ids of this client are numbered.
	batches, requests, sends, results key.Space
	number                            int
}

// Mix hands everything that the client is to a key. number tells it from the other clients of the
// world, since each counts its own batches, requests and sends; the counters themselves are not
// part of the key. Batches come first: they ascend by id, so numbers in the order in which they
// appear keep that order.
func (c *Client) Mix(k *key.Key, number int) {
	m := mixing{Key: k, batches: key.Batches.Of(number), requests: key.Requests.Of(number),
		sends: key.Sends.Of(number), results: key.Results.Of(number), number: number}
	k.Text(c.Name)
	m.Int(int64(len(c.Batches)))
	for i := range c.Batches {
		b := &c.Batches[i]
		m.batch(b)
		// A flush waits for what is not above a batch that may be gone.
		k.Bool(c.FlushUpTo > 0 && b.Root <= c.FlushUpTo)
	}
	c.Config.mix(k)
	m.client(c)
	k.Bool(c.Config.TransactionalID != "")
	if c.Config.TransactionalID != "" {
		m.txn(&c.Txn)
	}
	m.metadata(&c.Meta)
	m.Int(int64(len(c.Topics)))
	for i := range c.Topics {
		m.topic(&c.Topics[i])
	}
	m.Int(int64(len(c.Partitions)))
	for i := range c.Partitions {
		m.partition(&c.Partitions[i])
	}
	m.Int(int64(len(c.Nodes)))
	for i := range c.Nodes {
		m.node(&c.Nodes[i])
	}
}

func (m *mixing) client(c *Client) {
	m.Two(int64(c.Rand), key.Flag(c.Closed)|key.Flag(c.BumpEpoch)<<1|key.Flag(c.FlushUpTo > 0)<<2)
	c.ProducerID.Mix(m.Key)
	m.Two(int64(len(c.Rewrite)), int64(len(c.Calls)))
	for _, tp := range c.Rewrite {
		tp.Mix(m.Key)
	}
	for i := range c.Calls {
		call := &c.Calls[i]
		m.ID(m.sends, int64(call.Send))
		call.TP.Mix(m.Key)
		call.Record.Mix(m.Key)
		m.Time(int64(call.StartedAt))
		m.Int(int64(call.Blocked) | key.Flag(call.hasHadTurn)<<16)
	}
	m.Two(c.BufferUsed, int64(c.InitNode)<<32|int64(uint16(c.Fatal)))
	m.ID(m.requests, int64(c.InitRequest))
	m.Times(int64(c.InitAfter), int64(c.wait.readyBy))
	m.Two(int64(c.wait.node), int64(c.wait.phase)<<1|key.Flag(c.initRetry))
}

func (m *mixing) batch(b *Batch) {
	m.ID(m.batches, int64(b.ID))
	m.ID(m.batches, int64(b.Parent))
	if b.Root != b.ID {
		m.ID(m.batches, int64(b.Root))
	} else {
		m.Int(-1)
	}
	b.TP.Mix(m.Key)
	m.Int(int64(len(b.Records)))
	for i := range b.Records {
		m.ID(m.sends, int64(b.Records[i].Send))
		b.Records[i].Record.Mix(m.Key)
		m.Bool(b.Records[i].refused)
	}
	m.Int(int64(b.Final) | key.Flag(b.AppendsClosed)<<8 | key.Flag(b.Closed)<<9 |
		key.Flag(b.InRetry)<<10 | key.Flag(b.Reopened)<<11)
	m.Two(int64(b.Size), int64(b.Uncompressed))
	m.Two(int64(b.WriteLimit), int64(b.MaxRecord))
	m.Two(b.RatioPPM, b.Memory)
	m.Times(int64(b.CreatedAt), int64(b.LastAttemptAt))
	m.Time(int64(b.DrainedAt))
	m.Two(b.BackoffMS, int64(b.Attempts)<<32|int64(uint32(b.LeaderChangedAt)))
	b.ProducerID.Mix(m.Key)
	m.Int(int64(b.BaseSeq)<<32 | int64(uint32(b.LeaderEpoch)))
	m.ID(m.requests, int64(b.Request))
	if len(b.Data.Bytes) == 0 {
		m.Int(0) // not closed yet
		return
	}
	b.Data.Mix(m.Key)
}

func (m *mixing) metadata(d *Metadata) {
	m.Int(int64(len(d.Leaders)))
	for i := range d.Leaders {
		d.Leaders[i].Mix(m.Key)
	}
	m.Times(int64(d.UpdatedAt), int64(d.TriedAt))
	m.Times(int64(d.AllowedAt), int64(d.rebootstrapAt))
	m.Two(int64(d.Attempts)<<32|int64(uint32(d.Same)),
		int64(d.Node)<<32|key.Flag(d.Wanted)|key.Flag(d.bootstrapping)<<2)
	m.ID(m.requests, int64(d.Request))
}

func (m *mixing) topic(t *Topic) {
	m.Two(int64(t.Index), int64(t.Partitions))
	m.Two(int64(t.Sticky), t.Produced)
	m.Two(t.RatioPPM, int64(len(t.Loads))<<1|key.Flag(t.Known))
	m.Two(int64(t.usedAt), t.turn)
	m.Int(int64(t.askedAt))
	if t.staleUntil != 0 {
		m.Time(int64(t.staleUntil))
	}
	for _, l := range t.Loads {
		m.Two(int64(l.Partition), l.UpTo)
	}
}

func (m *mixing) partition(p *Partition) {
	p.TP.Mix(m.Key)
	m.Two(int64(len(p.Deque)), int64(len(p.Net))<<32|int64(len(p.Tracked)))
	for _, id := range p.Deque {
		m.ID(m.batches, int64(id))
	}
	for _, id := range p.Net {
		m.ID(m.batches, int64(id))
	}
	for _, id := range p.Tracked {
		m.ID(m.batches, int64(id))
	}
	p.ProducerID.Mix(m.Key)
	m.Two(int64(p.NextSeq)<<32|int64(uint32(p.LastAckedSeq)), p.LastAckedOffset)
	m.Int(int64(p.UnresolvedSeq)<<2 | key.Flag(p.Muted)<<1 | key.Flag(p.Unresolved))
}

func (m *mixing) node(n *Node) {
	m.Two(int64(n.ID)<<8|int64(n.Link), int64(n.DrainFrom)<<32|int64(len(n.InFlight)))
	for i := range n.InFlight {
		n.InFlight[i].Mix(m.Key, m.number)
	}
	m.Int(int64(n.Failures)<<32 | int64(uint32(n.SetupFailures)))
	m.Times(int64(n.RetryAt), int64(n.SetupBy))
	m.Times(int64(n.ReadyAt), int64(n.DrainedAt))
	m.Time(int64(n.TriedAt))
	m.Bool(n.refused)
}

func (c *Config) mix(k *key.Key) {
	k.Int(key.Flag(c.EnableIdempotence) | key.Flag(c.AdaptivePartitioning)<<1 |
		key.Flag(c.IgnoreKeys)<<2 | key.Flag(c.Jitter)<<3 | key.Flag(c.ModuloSequences)<<4 |
		key.Flag(c.Cold)<<5 | int64(c.asked)<<8 | int64(c.Compression)<<16 | int64(c.Acks)<<32)
	k.Two(int64(c.Retries)<<32|int64(uint32(c.MaxInFlight)),
		int64(c.BatchSize)<<32|int64(uint32(c.MaxRequestSize)))
	k.Two(c.LingerMS, c.BufferMemory)
	k.Two(c.MaxBlockMS, c.RequestTimeoutMS)
	k.Two(c.DeliveryTimeoutMS, c.RetryBackoffMS)
	k.Two(c.RetryBackoffMaxMS, c.ReconnectBackoffMS)
	k.Two(c.ReconnectBackoffMaxMS, c.SetupTimeoutMS)
	k.Two(c.SetupTimeoutMaxMS, c.MetadataMaxAgeMS)
	k.Int(c.MetadataMaxIdleMS)
	k.Two(c.AvailabilityTimeoutMS, int64(c.FirstSequence))
	k.Text(c.TransactionalID)
	k.Text(c.Partitioner)
	k.Int(int64(c.TransactionTimeoutMS))
}

// txn hands over the state of transactions. Calls and results are only counted up, and at most one
// call is under way: what matters of a result is whether it is the one that is waited for.
func (m *mixing) txn(t *Txn) {
	m.Int(int64(t.State)<<32 | int64(uint16(t.LastError))<<16 | int64(uint16(t.Version)))
	m.Int(key.Flag(t.V2) | key.Flag(t.BumpDue)<<1 | key.Flag(t.Started)<<2 | key.Flag(t.Lost)<<3 |
		key.Flag(t.GroupLost)<<4 | key.Flag(t.Waiting)<<5 | key.Flag(t.Transition.Done)<<6 |
		key.Flag(t.poisoned)<<7 | key.Flag(t.reached)<<8)
	for _, list := range [...][]api.TP{t.New, t.Pending, t.Added} {
		m.Int(int64(len(list)))
		for _, tp := range list {
			tp.Mix(m.Key)
		}
	}
	m.Int(int64(len(t.Offsets)))
	for i := range t.Offsets {
		t.Offsets[i].Mix(m.Key)
	}
	m.Two(int64(t.Coordinator), int64(t.GroupCoordinator))
	m.Int(int64(len(t.Queue)))
	for i := range t.Queue {
		m.txnRequest(&t.Queue[i])
	}
	m.txnRequest(&t.Current)
	m.ID(m.requests, int64(t.InFlight))
	m.Times(int64(t.SleepUntil), int64(t.Call.StartedAt))
	m.Two(int64(t.Call.Op), int64(t.Transition.Op))
	m.Two(int64(t.Transition.Code), int64(t.Transition.Why))
	m.ID(m.results, int64(t.Call.Result))
	m.ID(m.results, int64(t.Transition.Result))
}

func (m *mixing) txnRequest(r *TxnRequest) {
	m.Two(int64(r.Kind), key.Flag(r.Bump)|key.Flag(r.Retry)<<1)
	m.Int(r.BackoffMS)
	m.ID(m.results, int64(r.Result))
	for _, b := range [...]api.Body{r.Body, r.Then} {
		m.Bool(b != nil)
		if b != nil {
			b.Mix(m.Key)
		}
	}
}
