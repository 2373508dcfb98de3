package world

import (
	"slices"

	"highwater/core/api"
	"highwater/core/consumer"
	"highwater/core/key"
	"highwater/core/metadata"
)

// Member is a consumer that belongs to a group and polls continuously.
type Member = consumer.Member

// Position is where a Member reads a partition.
type Position = consumer.Position

// Traffic is an application that sends records at a steady rate.
type Traffic struct {
	Producer api.NodeID
	// Partition is -1 if the producer chooses it.
	Topic, Partition int32
	Every            api.Span
	// Keys is the number of distinct keys; with 0, keys are null.
	Keys   int64
	Sent   int64
	NextAt api.Time
	// HotPercent of the records have one and the same key.
	HotPercent int64
	// Steady traffic goes on during a jump.
	Steady bool
	// PeakEvery replaces Every until PeakUntil.
	PeakEvery api.Span
	PeakUntil api.Time
	// Customers makes the keys the book's customers, and the values the numbers of their orders.
	Customers bool
	// KeyNames replace the first keys. Commas separate them.
	KeyNames string
}

// Interval is the time from a record that is sent now to the next one.
func (t *Traffic) Interval(now api.Time) api.Span {
	if now < t.PeakUntil {
		return t.PeakEvery
	}
	return t.Every
}

// GroupDescription is what kafka-consumer-groups --describe shows.
type GroupDescription struct {
	Name    string
	Cluster int
	// State is Empty, Reconciling, PreparingRebalance, CompletingRebalance, Stable or Dead.
	State   string
	Epoch   int32
	Members int
	// Coordinator is 0 while there is none.
	Coordinator api.NodeID
	Lag         int64
	Partitions  []GroupPartition
	// Unprocessed counts the records that members have fetched and are still to process, and that
	// Lag leaves out.
	Unprocessed int64
}

// GroupPartition is a group's progress in one partition.
type GroupPartition struct {
	api.TP
	// Owner holds the partition; 0 is nobody. The owner may have crashed.
	Owner api.NodeID
	// Position and Committed are -1 if there is none. End is the high watermark.
	Position, Committed, End int64
	// Lag counts from Committed or, before the first commit, from Position.
	Lag int64
	// Unread is for how long no running member had the partition, in the group's latest rebalances.
	Unread api.Span
}

// Member finds a group member by name, or returns nil.
func (w *World) Member(name string) *Member {
	for i := range w.Members {
		if w.Members[i].Name == name {
			return &w.Members[i]
		}
	}
	return nil
}

// MemberByID finds a group member, or returns nil.
func (w *World) MemberByID(id api.NodeID) *Member {
	for i := range w.Members {
		if w.Members[i].ID == id {
			return &w.Members[i]
		}
	}
	return nil
}

// Group finds a consumer group, or returns nil.
func (w *World) Group(cluster int, name string) *Group {
	for i := range w.Groups {
		if g := &w.Groups[i]; g.Cluster == cluster && g.Name == name {
			return g
		}
	}
	return nil
}

// DescribeGroups describes every group that has had a Member.
func (w *World) DescribeGroups() []GroupDescription {
	var out []GroupDescription
	for i := range w.Groups {
		g := &w.Groups[i]
		d := GroupDescription{Name: g.Name, Cluster: g.Cluster, State: g.State(), Epoch: g.Epoch,
			Members: len(g.Sessions), Coordinator: g.Coordinator}
		for _, o := range g.Offsets {
			if w.Clusters[g.Cluster].Partition(o.Topic, o.Partition) != nil {
				p := w.describePartition(g, o)
				d.Partitions, d.Lag = append(d.Partitions, p), d.Lag+p.Lag
				d.Unprocessed += w.observed.audit.Unprocessed(w.Now, g.Cluster, g.Name, o.TP,
					p.lagFrom())
			}
		}
		out = append(out, d)
	}
	return out
}

func (w *World) describePartition(g *Group, o GroupOffset) GroupPartition {
	p := GroupPartition{TP: o.TP, Position: -1, Committed: o.Committed,
		End: w.Clusters[g.Cluster].highWatermark(o.TP)}
	p.Unread = w.observed.audit.Unread(w.Now, g.Cluster, g.Name, o.TP)
	for _, s := range g.Sessions {
		if s.Topic != o.Topic || !(s.Assigned | s.Revoking).Has(o.Partition) {
			continue
		}
		p.Owner = s.Client
		m := w.MemberByID(s.Client)
		for _, owned := range m.Owned {
			if owned.Partition == o.Partition && s.MemberID == m.MemberID() {
				p.Position = owned.Offset
			}
		}
	}
	if p.lagFrom() >= 0 {
		p.Lag = max(p.End-p.lagFrom(), 0)
	}
	return p
}

// lagFrom returns the offset that Lag counts from, or -1.
func (p *GroupPartition) lagFrom() int64 {
	if p.Committed >= 0 {
		return p.Committed
	}
	return p.Position
}

// highWatermark returns the leader's or, for an offline partition, the highest one on any disk.
func (c *Cluster) highWatermark(tp api.TP) (hw int64) {
	if r := c.LeaderReplica(tp.Topic, tp.Partition); r != nil {
		return r.Log.HW
	}
	for _, b := range c.Brokers {
		if r := b.Replica(tp.Topic, tp.Partition); r != nil {
			hw = max(hw, r.Log.HW)
		}
	}
	return hw
}

// detachGroups gives a shallow copy of a world its own members, groups and traffic.
func (w *World) detachGroups() {
	w.Members, w.Groups = slices.Clone(w.Members), slices.Clone(w.Groups)
	w.Traffic = slices.Clone(w.Traffic)
	for i := range w.Members {
		w.Members[i].Detach()
	}
	for i := range w.Groups {
		w.Groups[i].Offsets = slices.Clone(w.Groups[i].Offsets)
	}
}

func (w *World) mixGroups(k *key.Key) {
	if w.Members != nil || w.Groups != nil {
		api.MixFields(k, w.Members)
		api.MixFields(k, w.Groups)
	}
	for _, t := range w.Traffic {
		k.Two(int64(t.Producer), int64(t.Every))
		k.Two(int64(t.Topic), int64(t.Partition))
		k.Two(t.Keys, t.Sent)
		k.Time(int64(t.NextAt))
		if t.HotPercent != 0 {
			k.Int(t.HotPercent)
		}
		if t.PeakEvery != 0 || t.PeakUntil != 0 {
			k.Int(int64(t.PeakEvery))
			k.Time(int64(t.PeakUntil))
		}
		if t.Steady {
			k.Int(-1)
		}
		if t.Customers {
			k.Int(-2)
		}
		if t.KeyNames != "" {
			k.Text(t.KeyNames)
		}
	}
}

// awaitsExpiry reports whether the expiry of a group's offsets counts as a deadline. With the
// default retention it does so only on its last day, or every stopped group would be pending.
func (w *World) awaitsExpiry(g *Group) bool {
	isRetention := func(s metadata.Setting) bool { return s.Key == "offsets.retention.minutes" }
	return g.Expiry.At != 0 && (g.Expiry.At <= w.Now.Add(api.Day) ||
		slices.ContainsFunc(w.Clusters[g.Cluster].Config.Settings, isRetention))
}
