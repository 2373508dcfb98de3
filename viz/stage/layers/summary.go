package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/view"
	"highwater/viz/words/damage"
)

// Summary is what the picture of a whole cluster derives from one world. Callers keep it between
// frames.
type Summary struct {
	World      *world.World
	Partitions []api.TP // of all clusters, without internal topics
	Groups     []world.GroupDescription
	Counters   world.Counters
	Metrics    world.Metrics // of the first cluster
	Damage     []world.Damage

	mirroring []world.Mirroring
	// stuck are the partitions with acknowledged records that cannot be read.
	stuck       []api.TP
	writesStand bool
	isHeldBack  bool          // it has no damage, because a question is open
	internal    world.Metrics // the share of internal topics in Metrics
}

// Summarize reads a world.
func Summarize(w *world.World) *Summary {
	if !cluster.Made(w) {
		return &Summary{World: w}
	}
	outcome := w.Outcome()
	return &Summary{World: w, Partitions: cluster.Partitions(w), Groups: w.DescribeGroups(),
		Counters: w.Counters(), Metrics: w.Metrics(0), Damage: w.Damage(),
		stuck: outcome.Unreadable.Partitions, internal: w.InternalMetrics(0),
		mirroring: outcome.Mirroring, writesStand: outcome.Writes.Open}
}

// WithoutDamage returns the summary as it is shown while a question is open.
func (m *Summary) WithoutDamage() *Summary {
	return &Summary{World: m.World, Partitions: m.Partitions, Groups: m.Groups, Metrics: m.Metrics,
		mirroring: m.mirroring, internal: m.internal, isHeldBack: true,
		Counters: world.Counters{Acknowledged: m.Counters.Acknowledged, Lag: m.Counters.Lag}}
}

// worstFirst lists the damage by kind, and the latest of a kind first.
func (m *Summary) worstFirst(isMeant func(api.TP) bool) (entries []*world.Damage) {
	for _, kind := range damage.Kinds {
		for i := range slices.Backward(m.Damage) {
			if d := &m.Damage[i]; string(d.Kind) == kind && isMeant(d.TP) {
				entries = append(entries, d)
			}
		}
	}
	return entries
}

func (m *Summary) damageIn(tp api.TP) []*world.Damage {
	return m.worstFirst(func(other api.TP) bool { return other == tp })
}

// DamagedPartitions lists those with damaged records: the worst kind first, and of one kind the
// latest.
func (m *Summary) DamagedPartitions() (list []api.TP) {
	isUsers := func(tp api.TP) bool { return slices.Contains(m.Partitions, tp) }
	for _, d := range m.worstFirst(isUsers) {
		if !slices.Contains(list, d.TP) {
			list = append(list, d.TP)
		}
	}
	return list
}

// Damaged returns the first offsets of a partition's worst damage, for a screen that folds logs.
func (m *Summary) Damaged(tp api.TP) view.Offsets {
	const most = 4
	for _, d := range m.damageIn(tp) {
		if from := d.From; from >= 0 {
			if related := d.Records[0].Related; related >= 0 && from-related < most {
				from = min(from, related)
			}
			return view.Offsets{From: from, To: min(from+most, d.To)}
		}
	}
	return view.Offsets{}
}

// underMinISR reports whether a partition has a leader, and too small an ISR to commit records.
func (m *Summary) underMinISR(index int, tp api.TP) bool {
	p := m.World.Clusters[index].Partition(tp.Topic, tp.Partition)
	return p != nil && p.Leader != 0 &&
		len(p.ISR) < p.MinISR(cluster.TopicIn(m.World, index, tp.Topic).Config)
}

// described returns a group's state, or nil before it exists.
func (m *Summary) described(g *castGroup) *world.GroupDescription {
	for i := range m.Groups {
		if d := &m.Groups[i]; d.Name == g.name && d.Cluster == g.cluster {
			return d
		}
	}
	return nil
}
