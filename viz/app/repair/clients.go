package repair

import (
	"slices"

	"highwater/core/producer"
	"highwater/sim/world"
	"highwater/viz/app/actions"
	"highwater/viz/cluster"
)

// endTransactions restarts the producers whose open transactions block records.
func (f faults) endTransactions() (commands []string) {
	for _, p := range f.Producers {
		name := p.Client.Name
		blocks := func(d world.Damage) bool { return d.Kind == "blocked" && d.Cause.Client == name }
		if p.Client.Txn.State == producer.InTransaction && slices.ContainsFunc(f.Damage(), blocks) {
			commands = append(commands, "restart "+name, "txn "+name+" init async")
		}
	}
	return commands
}

func (f faults) resumeConsumers() (commands []string) {
	for i := range f.Members {
		if m := &f.Members[i]; m.Running && (m.Paused || m.Hung) {
			commands = append(commands, "poll "+m.Name+" resume")
		}
	}
	return commands
}

// startConsumers restarts one member of each group that has none running or on its way back, in any
// cluster.
func (f faults) startConsumers() (commands []string) {
	served := map[string]bool{}
	for i := range f.Members {
		if m := &f.Members[i]; m.Running || m.StartsAt != 0 {
			served[m.Group] = true
		}
	}
	for i := range slices.Backward(f.Members) {
		m := &f.Members[i]
		if !served[m.Group] && m.CopyOf == 0 && f.partitionsOf(m) > 0 {
			served[m.Group] = true
			commands = append(commands, "restart "+m.Name)
		}
	}
	return commands
}

// addConsumers gives a member for each partition to the groups that cannot keep up. That would not
// help against a hot key.
func (f faults) addConsumers() (commands []string) {
	if f.outcome.Behind.Obstacle.Reason != "slow-consumer" {
		return nil
	}
	menus, seen := actions.Context{World: f.World}, map[string]bool{}
	for i := range f.Members {
		m := &f.Members[i]
		if seen[m.Group] || !m.Running || m.Processing == 0 || len(m.Owned) < 2 {
			continue
		}
		seen[m.Group] = true
		room := ConsumersMax - len(f.Members) - len(commands)
		wanted := f.partitionsOf(m) - f.runningBeside(m)
		commands = append(commands, menus.NewMembers(m.Group, m.Cluster, min(wanted, room))...)
	}
	return commands
}

func (f faults) partitionsOf(m *world.Member) int {
	if topic := cluster.TopicIn(f.World, m.Cluster, m.Topic); topic != nil && topic.Exists() {
		return len(topic.Parts)
	}
	return 0
}

// runningBeside counts the running members of a member's group, including itself.
func (f faults) runningBeside(m *world.Member) (count int) {
	for i := range f.Members {
		other := &f.Members[i]
		if other.Running && other.Group == m.Group && other.Cluster == m.Cluster {
			count++
		}
	}
	return count
}
