package repair

import (
	"strings"

	"highwater/core/mirror"
	"highwater/sim/world"
	"highwater/viz/cluster"
)

// failOver stops a mirror whose source is offline, and moves the running clients. Under MirrorMaker
// 2 the applications must also choose their topics, so that remains advice.
func (f faults) failOver() (commands []string) {
	for _, m := range f.outcome.Mirroring {
		target := &f.Clusters[m.Target]
		canStop := !target.Controller.NoQuorum &&
			target.Config.Mirror.Without.Hold(mirror.StopAnytime)
		if !m.CanFailOver || m.MirrorMaker || !canStop {
			continue
		}
		commands = append(commands, f.mirrorCommand(&m, "stop", mirror.Started)...)
		commands = append(commands, f.mirrorCommand(&m, "stop", mirror.Held)...)
		for _, client := range m.Clients {
			if client.Running && client.Cluster == m.Source {
				commands = append(commands, "restart "+client.Name+f.on(m.Target))
			}
		}
	}
	return commands
}

func (f faults) resumeCopying() (commands []string) {
	for _, m := range f.outcome.Mirroring {
		switch {
		case m.MirrorMaker && !f.Maker(m.Name).Up && m.Lag > 0 && !f.IsDark(m.Target):
			commands = append(commands, "restart "+m.Name)
		case !m.MirrorMaker && f.canResume(&m):
			commands = append(commands, f.mirrorCommand(&m, "resume", mirror.Held)...)
		}
	}
	return commands
}

// canResume reports whether a controller would accept that: every pause has taken effect.
func (f faults) canResume(m *world.Mirroring) bool {
	for _, p := range m.Partitions {
		if cluster.TopicIn(f.World, m.Target, p.Target.Topic).Desired != mirror.Held {
			continue
		}
		_, r := f.ActiveLeader(m.Target, p.Target.TP)
		if r == nil || r.Mirror == nil ||
			r.Mirror.State != mirror.Paused && r.Mirror.State != mirror.Unknown {
			return false
		}
	}
	return !f.Clusters[m.Target].Controller.NoQuorum
}

// mirrorCommand is the command for those topics of a mirror that are in a state, if there are any.
func (f faults) mirrorCommand(m *world.Mirroring, verb string, state mirror.Desired) []string {
	var names []string
	for _, topic := range cluster.TopicList(f.World, m.Target) {
		if topic.Exists() && topic.Mirror == m.Name && topic.Desired == state {
			names = append(names, topic.Name)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return []string{"mirror " + m.Name + " " + verb + " topics=(" + strings.Join(names, ", ") + ")"}
}
