package consumer

import (
	"highwater/core/api"
	"highwater/core/key"
)

// Mix adds the member to a state key.
func (m *Member) Mix(k *key.Key) {
	k.Text(m.Name)
	k.Text(m.Group)
	k.Text(m.Config.Reset)
	k.Two(int64(m.ID), int64(m.Cluster))
	k.Two(int64(m.Topic), m.Records)
	k.Two(int64(m.Incarnation), int64(m.Epoch))
	k.Two(int64(m.Config.CommitInterval), int64(m.Config.MaxPollInterval))
	for _, flag := range [...]bool{m.Running, m.Paused, m.Hung, m.Denied, m.Config.AutoCommit,
		m.Config.ReadCommitted} {
		k.Bool(flag)
	}
	for _, at := range [...]api.Time{m.StartedAt, m.LastHeartbeat, m.HeartbeatAt, m.FetchAt,
		m.CommitAt, m.PollDeadline} {
		k.Time(int64(at))
	}
	k.Int(int64(len(m.Owned)))
	for _, p := range m.Owned {
		k.Two(int64(p.Partition), p.Offset)
		k.Two(int64(p.Epoch), key.Flag(p.Paused)<<1|key.Flag(p.Failed))
		k.Text(p.Seek)
	}
	m.Config.mixOptions(k)
	mixIfSet(k, int64(m.Processing), key.Flag(m.Behind), m.Turn, key.Flag(m.Rejoining),
		key.Flag(m.Rejected), m.Batch.Records, m.Batch.LogEnds, int64(m.Batch.Partition),
		m.Batch.FetchedTo, key.Flag(m.Batch.Reconciling), int64(m.Batch.Unreleased))
	mixIfSet(k, int64(m.Step))
	mixIfSet(k, -int64(m.CopyOf))
	mixIfSet(k, 0, key.Flag(m.CommitsFirst))
	m.Results.Mix(k)
	m.Table.Mix(k)
	mixTimes(k, m.Batch.Start, m.Batch.End, m.MetadataAt, m.StartsAt)
}

// mixIfSet adds the values that are not zero, so that a feature leaves the keys of histories that
// do not use it unchanged.
func mixIfSet(k *key.Key, values ...int64) {
	for i, v := range values {
		if v != 0 {
			k.Two(int64(len(values)<<8|i), v)
		}
	}
}

// mixTimes is mixIfSet for times.
func mixTimes(k *key.Key, times ...api.Time) {
	for i, at := range times {
		if at != 0 {
			k.Int(int64(i))
			k.Time(int64(at))
		}
	}
}

func (c *Config) mixOptions(k *key.Key) {
	mixIfSet(k, key.Flag(c.Classic), int64(c.Strategy), int64(c.Session), int64(c.Heartbeat),
		int64(c.MetadataAge), c.MaxPollRecords)
	mixIfSet(k, key.Flag(c.CommitSync), key.Flag(!c.AllowsAutoCreate))
	if c.InstanceID != "" {
		k.Text(c.InstanceID)
	}
}

// Mix adds the group to a state key.
func (g *Group) Mix(k *key.Key) {
	k.Text(g.Name)
	k.Two(int64(g.Cluster)<<1|key.Flag(g.DescribesRevoking), int64(g.Epoch))
	k.Two(int64(g.Coordinator), g.LoadedTo)
	k.Two(int64(len(g.Sessions)), int64(len(g.Offsets)))
	for _, s := range g.Sessions {
		k.Two(int64(s.Client), int64(s.Incarnation))
		k.Two(int64(s.Topic), int64(s.Partitions))
		k.Two(int64(s.Epoch), int64(s.Target))
		k.Two(int64(s.Assigned), int64(s.Revoking))
		k.Time(int64(s.HeardAt))
		k.Time(int64(s.ExpiresAt))
		if s.Name != "" {
			c := &s.Config
			k.Text(s.Name)
			k.Text(c.Reset)
			mixIfSet(k, key.Flag(s.Joined), key.Flag(s.Away), int64(s.Synced),
				int64(c.MaxPollInterval), int64(c.CommitInterval), key.Flag(c.AutoCommit),
				key.Flag(c.ReadCommitted))
			mixIfSet(k, key.Flag(s.Unsynced))
			c.mixOptions(k)
		}
	}
	for _, o := range g.Offsets {
		o.TP.Mix(k)
		k.Two(o.Committed, int64(o.Epoch)<<1|key.Flag(o.Pending))
		mixTimes(k, o.CommittedAt)
	}
	c := &g.Classic
	mixIfSet(k, key.Flag(c.On), int64(c.Phase), key.Flag(c.Initial), key.Flag(c.Grown),
		int64(c.Leader), key.Flag(g.Expiry.Dead))
	mixIfSet(k, int64(c.Replaced))
	mixTimes(k, c.Deadline, g.Expiry.EmptySince, g.Expiry.At)
}
