package metadata

import (
	"highwater/core/key"
)

// sealed returns the image with the key of its content, which is computed once: images never change
// and every node of a cluster holds one.
func (m *Image) sealed() *Image {
	m.sum = m.content()
	return m
}

func (m *Image) content() key.Sum {
	var k key.Key
	k.Begin(0)
	k.Two(m.Offset, int64(m.Controller))
	k.Two(int64(len(m.Brokers)), int64(len(m.Topics)))
	k.Int(int64(len(m.Mirrors)))
	for i := range m.Mirrors {
		m.Mirrors[i].mix(&k)
	}
	for i := range m.Brokers {
		b := &m.Brokers[i]
		k.Two(b.Epoch, int64(b.ID)<<8|key.Flag(b.Fenced)|key.Flag(b.ShuttingDown)<<1)
		if b.Rack != "" {
			k.Text(b.Rack)
		}
	}
	for i := range m.Topics {
		m.Topics[i].mix(&k)
	}
	k.Int(int64(len(m.Overrides)))
	for i := range m.Overrides {
		o := &m.Overrides[i]
		k.Int(int64(o.Broker))
		mixSettings(&k, o.Settings)
		k.Bool(o.Config != nil)
		if o.Config != nil {
			o.Config.Mix(&k)
		}
	}
	return k.Sum()
}

// Mix hands the image to a key.
func (m *Image) Mix(k *key.Key) {
	sum := m.sum
	if sum == (key.Sum{}) {
		sum = m.content()
	}
	k.Two(int64(sum.Hi), int64(sum.Lo))
}

func (t *Topic) mix(k *key.Key) {
	k.Text(t.Name)
	k.Bool(t.Config != nil)
	if t.Config != nil {
		t.Config.Mix(k)
	}
	mixSettings(k, t.Settings)
	k.Ints(t.Denied)
	k.Text(t.Mirror)
	k.Int(int64(t.Desired)<<1 | key.Flag(t.Gone))
	k.Int(int64(len(t.Jitter)))
	for _, part := range t.Jitter {
		k.Int(int64(len(part)))
		for _, j := range part {
			k.Int(int64(j))
		}
	}
	k.Two(int64(len(t.Parts)), int64(len(t.Plan)))
	for _, replicas := range t.Plan {
		k.Ints(replicas)
	}
	for number, p := range t.Partitions() {
		k.Int(int64(number))
		k.Ints(p.Replicas)
		k.Int(int64(len(p.Stays)))
		for _, stay := range p.Stays {
			k.Int(int64(stay))
		}
		k.Ints(p.Adding)
		k.Ints(p.Removing)
		k.Ints(p.ISR)
		k.Ints(p.ELR)
		k.Ints(p.LastELR)
		k.Two(int64(p.Leader)<<1|key.Flag(p.Recovering), int64(p.LeaderEpoch)<<32|int64(p.Epoch))
	}
}

func mixSettings(k *key.Key, list []Setting) {
	k.Int(int64(len(list)))
	for _, s := range list {
		k.Text(s.Key)
		k.Text(s.Value)
		k.Bool(s.Gone)
	}
}

// Frozen returns the configuration in a place of its own, for the nodes of a cluster to share.
func (c Config) Frozen() *Config {
	c.sum = c.content()
	return &c
}

// Mix hands the configuration to a key.
func (c *Config) Mix(k *key.Key) {
	sum := c.sum
	if sum == (key.Sum{}) {
		sum = c.content()
	}
	k.Two(int64(sum.Hi), int64(sum.Lo))
}

func (c *Config) content() key.Sum {
	var k key.Key
	k.Begin(0)
	for _, f := range c.numbers() {
		if !f.unset() {
			k.Int(*f.to)
		}
	}
	k.Two(int64(c.Compaction), int64(c.Dropped))
	c.Mirror.Mix(&k)
	k.Int(int64(c.Latency)<<1 | key.Flag(c.OldFetch))
	k.Bool(c.AutoLeaderRebalance)
	k.Bool(c.AutoCreateTopics)
	c.Log.Mix(&k)
	mixSettings(&k, c.Settings)
	return k.Sum()
}
