package sitelogs

import (
	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/mirrormaker"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// Run is consecutive records that one site was the first to take.
type Run struct {
	stage.Column
	Site int
	// IsOnly is set if no other site has them.
	IsOnly bool
	// IsDuplicate is set if the log had them already.
	IsDuplicate bool
	// SourceOffset is where a copy by MirrorMaker 2 has them from, or -1.
	SourceOffset int64
}

// Partition is the one whose log it has.
func (l *Lane) Partition() api.TP { return api.TP{Topic: l.Topic, Partition: l.Part} }

// RunsOf divides a lane's log, as it is in a world.
func (s *Sites) RunsOf(w *world.World, l *Lane) []Run {
	type key struct {
		world *world.World
		log   *log.Log
	}
	held := cluster.Log(w, l.Node, l.Topic, l.Part)
	if held == nil {
		return nil
	}
	return view.Memo(s.In.Cache, key{world: w, log: held}, func() (list []Run) {
		for _, r := range w.RecordRuns(l.Site, l.Partition(), held, held.LogStart) {
			list = append(list, Run{Column: stage.Column{From: r.From, To: r.To}, Site: r.Site,
				IsOnly: r.Only, IsDuplicate: r.Duplicate, SourceOffset: r.SourceOffset})
		}
		return list
	})
}

// Told is the world whose numbers are written: they change once a step is complete.
func (s *Sites) Told() *world.World {
	if s.In.Phase < 1 {
		return s.In.Before
	}
	return s.In.After
}

// Account is what the core says of the sites as a whole.
type Account struct {
	Mirroring   []world.Mirroring
	Switchovers []world.Switchover
	Risks       []world.Risk // by site
}

// Account is that of the world whose numbers are written.
func (s *Sites) Account() Account {
	type key struct{ world *world.World }
	w := s.Told()
	return view.Memo(s.In.Cache, key{world: w}, func() Account {
		a := Account{Mirroring: w.Mirroring(), Switchovers: w.Switchovers()}
		for site := range cluster.Clusters(w) + 1 { // the step may add one
			a.Risks = append(a.Risks, w.AtRisk(site))
		}
		return a
	})
}

// Scale is the number of records that a simulated one stands for.
func (s *Sites) Scale() int64 { return s.In.After.Link.Real(1) }

// Partitions is the number that the topic has, and at least 1.
func (s *Sites) Partitions() (n int) {
	for site := range s.Lanes {
		if t := cluster.TopicIn(s.In.After, site, s.Topic); t != nil {
			n = max(n, len(t.Parts))
		}
	}
	return max(n, 1)
}

// EpochSeenBy is the leader epoch of a member's position, or else of its group's offset, or -1.
func (s *Sites) EpochSeenBy(w *world.World, m *world.Member) int32 {
	for _, position := range m.Owned {
		if position.Partition == s.Part && position.Epoch >= 0 {
			return position.Epoch
		}
	}
	if g := w.Group(m.Cluster, m.Group); g != nil {
		if o := g.Offset(api.TP{Topic: s.Topic, Partition: s.Part}); o != nil && o.Committed >= 0 {
			return o.Epoch
		}
	}
	return -1
}

// HasDeadMember reports whether the coordinator of a member's group lists more members than run.
func HasDeadMember(w *world.World, m *world.Member) bool {
	running := 0
	for i := range w.Members {
		other := &w.Members[i]
		if other.Running && other.Cluster == m.Cluster && other.Group == m.Group {
			running++
		}
	}
	group := w.Group(m.Cluster, m.Group)
	return group != nil && len(group.Sessions) > running
}

// relaysOf lists the MirrorMakers that have made a copy of the topic.
func (s *Sites) relaysOf() (list []cluster.Relay) {
	w := s.In.After
	for _, m := range w.Makers {
		r := cluster.Relay{Name: m.Name, Up: m.Up,
			From: m.Ends[mirrormaker.Source], To: m.Ends[mirrormaker.Target]}
		name := m.Worker.Config.Remote(cluster.TopicName(w, s.Topic))
		r.Copy = w.Clusters[r.To].Image().TopicIndex(name)
		if r.Copy >= 0 &&
			m.Worker.Config.Mirrors(cluster.TopicName(w, s.Topic)) {
			list = append(list, r)
		}
	}
	return list
}

// SyncsOf lists the pairs of offsets that a MirrorMaker keeps for the partition.
func (s *Sites) SyncsOf(r *cluster.Relay) []mirrormaker.Sync {
	m := s.Told().Maker(r.Name)
	if m == nil {
		return nil
	}
	return m.Worker.Syncs(mirrormaker.Partition{Topic: cluster.TopicName(s.In.After, s.Topic),
		Number: s.Part})
}
