package layers

import (
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/stage"
	"highwater/viz/view"
)

// addLinks joins each log to those who write to it, copy it and read it.
func (f *flow) addLinks(m *stage.Model) {
	for _, s := range f.partitions {
		users := &m.Partitions[s.index].Users
		for _, name := range f.cast.producers {
			if s.isWrittenBy(name) {
				*users = append(*users, name)
			}
		}
		for _, g := range f.cast.groups {
			for _, member := range g.members {
				*users = append(*users, member.name)
			}
		}
		*users = append(*users, f.in.Say("cluster.controller"))
	}
	for _, b := range f.logs {
		switch {
		case f.cast.lane == stage.LedgersLane:
			for _, name := range []string{f.cast.producers[0], f.cast.groups[0].members[0].name} {
				m.Links = append(m.Links, b.link(stage.Feeds, name, 0))
			}
		case b.log.Leads:
			m.Links = slices.Concat(m.Links, b.writeLinks(), b.readLinks())
		default:
			m.Links = append(m.Links, b.copyLinks()...)
		}
	}
	if f.readAll() {
		m.BetweenReads = stage.Text{ID: "reads-all", Tone: stage.Muted,
			Forms: []string{f.in.Say("flow.reads-all"), f.in.Say("flow.reads-all-short")}}
	}
}

// link leads from an actor to the log. It is cut if that actor's node, unless 0, cannot reach it.
func (b *draft) link(kind stage.LinkKind, from string, id api.NodeID) stage.Link {
	w, broker := b.flow.World, b.lane.Node
	link := stage.Link{ID: from + ">" + b.log.Target.Object, Kind: kind, From: from,
		Host: b.host.ID, Partition: b.index, Tone: stage.Traffic,
		IsCut: id != 0 && (!cluster.Up(w, broker) || cluster.Cut(w, id, broker))}
	if b.flow.isWhole && id != 0 {
		target := b.flow.linkTarget(id, broker)
		link.Select, link.Say = target.Line, target.Say
	}
	return link
}

// isWrittenBy reports whether a producer uses the partition's topic, now or at some stop. With only
// one topic on stage, every producer of its cluster is there for it.
func (s *partition) isWrittenBy(name string) bool {
	uses := func(in *view.Input) bool {
		p := in.After.Producer(name)
		if p == nil {
			return false
		}
		topic, isKnown := p.Client.Topic(s.topic)
		return isKnown && topic.IsUsed()
	}
	all := s.flow.cast.partitions
	if p := s.in.After.Producer(name); p != nil && p.Cluster != s.at {
		return false
	}
	return all[0].tp.Topic == all[len(all)-1].tp.Topic || uses(s.in) ||
		s.in.Scene != nil && slices.ContainsFunc(s.in.Scene.Stops, uses)
}

func (b *draft) writeLinks() (links []stage.Link) {
	f := b.flow
	for _, name := range f.cast.producers {
		p := f.World.Producer(name)
		hasAttemptInSteps := f.cast.lane == stage.AttemptsLane && f.in.InSteps
		if p != nil && b.isWrittenBy(name) && !hasAttemptInSteps {
			links = append(links, b.link(stage.Writes, name, p.ID))
		}
	}
	if f.elected() == b.lane.Node && f.shows(partController) {
		election := b.link(stage.Elects, f.in.Say("cluster.controller"), 0)
		election.ID, election.Tone = "elects>"+b.log.Target.Object, stage.State
		links = append(links, election)
	}
	for _, m := range f.mirroring {
		maker := f.World.Maker(m.Name)
		for i := 0; m.MirrorMaker && maker.Up && i < len(m.Partitions); i++ {
			if p := &m.Partitions[i]; m.Target == b.at && p.Target.TP == b.tp() {
				links = append(links, b.link(stage.Writes, m.Name, maker.ID))
			} else if m.Source == b.at && p.Source.TP == b.tp() {
				links = append(links, b.link(stage.Reads, m.Name, maker.ID))
			}
		}
	}
	return links
}

// copyLinks has the link of a running follower to its running leader.
func (b *draft) copyLinks() []stage.Link {
	leader, w := b.flow.leading(b.tp(), b.at), b.flow.World
	if leader == nil || b.flow.isWhole && b.flow.cast.partitionColumns() > 1 || // they would tangle
		!cluster.Up(w, b.lane.Node) || !cluster.Up(w, leader.lane.Node) {
		return nil
	}
	link := b.link(stage.Copies, leader.host.ID, leader.lane.Node)
	link.ID, link.Select = "copy>"+b.log.Target.Object, ""
	return []stage.Link{link}
}

// readLinks leads to each member that its group has given the partition. One that is held at the
// LSO stops short.
func (b *draft) readLinks() (links []stage.Link) {
	f := b.flow
	for i := range f.cast.groups {
		g := &f.cast.groups[i]
		for _, member := range g.members {
			m := f.settled.World.Member(member.name)
			if len(f.logs) == 1 && f.names(partFreshTable) {
				links = append(links, b.link(stage.Reads, member.name, 0))
				continue
			} else if m == nil || !b.isOwnedBy(m) || f.cast.hasNoReadLinks() {
				continue
			} else if m.Running && m.Epoch == 0 { // it reads nothing until it has joined
				continue
			}
			link := b.link(stage.Reads, m.Name, m.ID)
			link.ID, link.Tone = b.log.Target.Object+">"+m.Name, f.groupTone(g)
			link.IsCut = link.IsCut || !m.Running
			if slices.ContainsFunc(m.Owned, func(at world.Position) bool {
				return m.TP(at.Partition) == b.tp() &&
					f.settled.World.PositionWait(m, at) == "open-transaction"
			}) {
				link.Refusal = f.in.Say("flow.fetch-stops", "name", m.Name)
			}
			links = append(links, link)
		}
	}
	return links
}

// isOwnedBy reports whether a member's group has assigned the partition to it.
func (s *partition) isOwnedBy(m *world.Member) bool {
	return slices.ContainsFunc(s.flow.Groups, func(g world.GroupDescription) bool {
		return g.Cluster == s.at && slices.ContainsFunc(g.Partitions,
			func(p world.GroupPartition) bool { return p.TP == s.tp() && p.Owner == m.ID })
	})
}

// assignedTo lists the partitions on stage that a group has assigned to a member, which may be nil.
func (f *flow) assignedTo(m *world.Member) []*partition {
	return slices.DeleteFunc(slices.Clone(f.partitions),
		func(s *partition) bool { return m == nil || !s.isOwnedBy(m) })
}

// readAll reports whether two lone consumers each read all of several partitions.
func (f *flow) readAll() bool {
	readsPart := func(g castGroup) bool {
		return len(g.members) > 1 ||
			len(f.assignedTo(f.World.Member(g.members[0].name))) < len(f.cast.partitions)
	}
	return len(f.cast.groups) == 2 && len(f.cast.partitions) > 1 && !f.isWhole &&
		!slices.ContainsFunc(f.cast.groups, readsPart)
}
