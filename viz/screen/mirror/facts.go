package mirror

import (
	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/mirrormaker"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// run is consecutive records that one site was the first to take.
type run struct {
	stage.Column
	site int
	// only is set if no other site has them.
	only bool
	// duplicate is set if the log had them already.
	duplicate bool
	// sourceOffset is where a copy by MirrorMaker 2 has them from, or -1.
	sourceOffset int64
}

func (l *lane) partition() api.TP { return api.TP{Topic: l.Topic, Partition: l.Part} }

// runsOf divides a lane's log, as it is in a world.
func (s *scene) runsOf(w *world.World, l *lane) []run {
	type key struct {
		world *world.World
		log   *log.Log
	}
	held := cluster.Log(w, l.Node, l.Topic, l.Part)
	if held == nil {
		return nil
	}
	return view.Memo(s.in.Cache, key{world: w, log: held}, func() (list []run) {
		for _, r := range w.RecordRuns(l.at, l.partition(), held, held.LogStart) {
			list = append(list, run{Column: stage.Column{From: r.From, To: r.To}, site: r.Site,
				only: r.Only, duplicate: r.Duplicate, sourceOffset: r.SourceOffset})
		}
		return list
	})
}

// told is the world whose numbers are written: they change once a step is complete.
func (s *scene) told() *world.World {
	if s.in.Phase < 1 {
		return s.in.Before
	}
	return s.in.After
}

// account is what the core says of the sites as a whole.
type account struct {
	mirroring   []world.Mirroring
	switchovers []world.Switchover
	risks       []world.Risk // by site
}

func (s *scene) account() account {
	type key struct{ world *world.World }
	w := s.told()
	return view.Memo(s.in.Cache, key{world: w}, func() account {
		a := account{mirroring: w.Mirroring(), switchovers: w.Switchovers()}
		for site := range cluster.Clusters(w) + 1 { // the step may add one
			a.risks = append(a.risks, w.AtRisk(site))
		}
		return a
	})
}

// scale is the number of records that a simulated one stands for.
func (s *scene) scale() int64 { return s.in.After.Link.Real(1) }

// partitions is the number that the topic has, and at least 1.
func (s *scene) partitions() (n int) {
	for site := range s.lanes {
		if t := cluster.TopicIn(s.in.After, site, s.topic); t != nil {
			n = max(n, len(t.Parts))
		}
	}
	return max(n, 1)
}

// epochSeenBy is the leader epoch of a member's position, or else of its group's offset, or -1.
func (s *scene) epochSeenBy(w *world.World, m *world.Member) int32 {
	for _, position := range m.Owned {
		if position.Partition == s.part && position.Epoch >= 0 {
			return position.Epoch
		}
	}
	if g := w.Group(m.Cluster, m.Group); g != nil {
		if o := g.Offset(api.TP{Topic: s.topic, Partition: s.part}); o != nil && o.Committed >= 0 {
			return o.Epoch
		}
	}
	return -1
}

// hasDeadMember reports whether the coordinator of a member's group lists more members than run.
func hasDeadMember(w *world.World, m *world.Member) bool {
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
func (s *scene) relaysOf() (list []cluster.Relay) {
	w := s.in.After
	for _, m := range w.Makers {
		r := cluster.Relay{Name: m.Name, Up: m.Up,
			From: m.Ends[mirrormaker.Source], To: m.Ends[mirrormaker.Target]}
		name := m.Worker.Config.Remote(cluster.TopicName(w, s.topic))
		r.Copy = w.Clusters[r.To].Image().TopicIndex(name)
		if r.Copy >= 0 &&
			m.Worker.Config.Mirrors(cluster.TopicName(w, s.topic)) {
			list = append(list, r)
		}
	}
	return list
}

// syncsOf lists the pairs of offsets that a MirrorMaker keeps for the partition.
func (s *scene) syncsOf(r *cluster.Relay) []mirrormaker.Sync {
	m := s.told().Maker(r.Name)
	if m == nil {
		return nil
	}
	return m.Worker.Syncs(mirrormaker.Partition{Topic: cluster.TopicName(s.in.After, s.topic),
		Number: s.part})
}
