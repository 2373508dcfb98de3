package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/group"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/sim/audit"
	"highwater/sim/world"
)

// groupSync is the way of one group's offset in one partition to another cluster. It finds the
// first stage that a commit has not passed.
type groupSync struct {
	w        *world.World
	maker    *world.MirrorMaker
	group    string
	from, to audit.Place
	// committed is the group's offset in the source, or -1.
	committed int64
}

// syncLookup answers for a group that reads a partition. It holds while the world does not change.
func (s *step) syncLookup(name string, to audit.Place) audit.SyncLookup {
	if len(s.w.Clusters) < 2 {
		return nil
	}
	var g *groupSync
	return func(from audit.Place, there, here int64) audit.Cause {
		if g == nil || g.from != from {
			g = s.groupSync(name, from, to)
		}
		if g.maker == nil {
			return g.gapWithoutMaker(there, here)
		}
		return g.gap(there, here)
	}
}

func (s *step) groupSync(name string, from, to audit.Place) *groupSync {
	g := &groupSync{w: s.w, group: name, from: from, to: to, committed: -1}
	topic := s.w.Topics()[from.Topic].Name
	for _, m := range s.w.Makers {
		config := &m.Worker.Config
		copies := m.Ends == [2]int{from.Cluster, to.Cluster} && config.Mirrors(topic) &&
			config.Remote(topic) == s.w.Topics()[to.Topic].Name
		if copies && (g.maker == nil || config.SyncGroups) {
			g.maker = m
		}
	}
	if s.w.Clusters[from.Cluster].Image().TopicIndex(metadata.ConsumerOffsets) < 0 {
		return g
	}
	at := s.offsetsPartition(from.Cluster, name)
	for _, b := range s.w.Clusters[from.Cluster].Brokers { // they may all be off by now
		if r := b.Replica(at.Topic, at.Partition); r != nil {
			last, _ := group.Committed(r.Log, name, topic, from.Partition)
			g.committed = max(g.committed, last.Offset)
		}
	}
	return g
}

// gapWithoutMaker is about a mirror (KIP-1279), or a move against MirrorMaker's direction.
func (g *groupSync) gapWithoutMaker(there, here int64) audit.Cause {
	hasDirection := func(m *world.MirrorMaker) bool {
		return m.Ends == [2]int{g.from.Cluster, g.to.Cluster}
	}
	switch {
	case g.isSyncedPast(here), slices.ContainsFunc(g.w.Makers, hasDirection):
		return audit.Cause{}
	case len(g.w.Makers) > 0:
		return audit.Cause{Sync: "no-maker"}
	case g.committed <= there:
		return audit.Cause{Sync: "uncommitted"}
	}
	return audit.Cause{Sync: "not-mirrored"}
}

// gap is about a record that has one offset in the source, and one in the copy.
func (g *groupSync) gap(there, here int64) audit.Cause {
	worker := &g.maker.Worker
	config := &worker.Config
	every := func(gap, name string, span api.Span) audit.Cause {
		return audit.Cause{Sync: gap, Config: name, Value: itoa(int64(span / api.Second))}
	}
	translated := worker.Translate(g.named(g.from), g.committed)
	var cause audit.Cause
	switch {
	case !config.SyncGroups:
		return audit.Cause{Sync: "off", Config: "sync.group.offsets.enabled", Value: "false"}
	case !config.Groups.Takes(g.group):
		return audit.Cause{Sync: "excluded"}
	case g.committed <= there:
		return audit.Cause{Sync: "uncommitted"}
	case g.isSyncedPast(here): // something else has moved the group back
		return audit.Cause{}
	case !g.maker.Up:
		return audit.Cause{Sync: "down"}
	case !worker.HasFound(g.group):
		cause = every("not-found", "refresh.groups.interval.seconds", config.RefreshEvery)
	case g.hasCheckpointPast(here):
		return every("not-written", "sync.group.offsets.interval.seconds", config.SyncGroupsEvery)
	case translated < 0:
		cause = audit.Cause{Sync: "no-sync"}
	case translated <= here:
		return audit.Cause{Sync: "rounded", Config: "offset.lag.max",
			Value: itoa(config.OffsetLagMax)}
	default:
		cause = every("not-translated", "emit.checkpoints.interval.seconds", config.CheckpointEvery)
	}
	leader, _ := g.w.ActiveLeader(g.from.Cluster, g.from.TP)
	cause.IsCutOff = g.w.IsDark(g.from.Cluster) || leader != 0 && g.w.Net.IsCut(g.maker.ID, leader)
	return cause
}

func (g *groupSync) named(at audit.Place) mirrormaker.Partition {
	return mirrormaker.Partition{Topic: g.w.Topics()[at.Topic].Name, Number: at.Partition}
}

func (g *groupSync) hasCheckpointPast(offset int64) bool {
	return slices.ContainsFunc(g.maker.Worker.Checkpoints(), func(c mirrormaker.Checkpoint) bool {
		return c.Group == g.group && c.Partition == g.named(g.to) && c.Downstream > offset
	})
}

func (g *groupSync) isSyncedPast(offset int64) bool {
	target := g.w.Group(g.to.Cluster, g.group)
	return target != nil && target.Offset(g.to.TP) != nil &&
		target.Offset(g.to.TP).Committed > offset
}
