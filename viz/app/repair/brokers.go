package repair

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/viz/cluster"
)

// The commands that act on whole clusters.
const (
	healClusters = "network heal %d %d"
	startCluster = "outage end"
)

func healsClusters(command string) bool {
	var near, far int
	_, err := fmt.Sscanf(command, healClusters, &near, &far)
	return err == nil
}

func (f faults) restoreQuorum() (commands []string) {
	for i := range f.Clusters {
		if f.Clusters[i].Controller.NoQuorum {
			commands = append(commands, "quorum up"+f.on(i))
		}
	}
	return commands
}

func (f faults) healNetwork() (commands []string) {
	for i := range f.Clusters {
		if len(f.Clusters[i].Split) > 0 {
			commands = append(commands, "split brokers=()"+f.on(i))
		}
	}
	var between []string
	reconnected := map[api.NodeID]bool{}
	for _, cut := range cluster.CutList(f.World) {
		a, b := cut.A, cut.B
		if b.IsClient() {
			a, b = b, a
		}
		switch near, far := f.ClusterOf(a)+1, f.ClusterOf(b)+1; {
		case reconnected[a] || reconnected[b]:
		case a.IsClient():
			reconnected[a] = true
			commands = append(commands, "network heal "+f.Name(a))
		case near != far:
			between = append(between, fmt.Sprintf(healClusters, min(near, far), max(near, far)))
		case !f.acrossSplit(a, b):
			commands = append(commands, "heal "+f.Name(a)+" "+f.Name(b))
		}
	}
	slices.Sort(between)
	return append(commands, slices.Compact(between)...)
}

// acrossSplit reports whether the end of a split heals a link. It leaves a MirrorMaker's alone.
func (f faults) acrossSplit(a, b api.NodeID) bool {
	side := f.Clusters[f.ClusterOf(a)].Split
	return !a.IsMaker() && !b.IsMaker() && slices.Contains(side, a) != slices.Contains(side, b)
}

// startBrokers leaves out a broker that could not register, and one that an operator is restarting
// or removing.
func (f faults) startBrokers() (commands []string) {
	for i := range f.Clusters {
		c, brokers := &f.Clusters[i], cluster.BrokerList(f.World, i)
		var starts []string
		for _, b := range brokers {
			switch {
			case b.Up && b.Paused:
				commands = append(commands, "resume "+b.ID.String())
			case b.Up, c.Maintenance.Phase != 0 && b.ID == c.Maintenance.Broker:
			case !c.Controller.NoQuorum && !f.Net.IsCut(b.ID, c.Controller.ID):
				starts = append(starts, "start "+b.ID.String())
			}
		}
		if len(starts) > 1 && len(starts) == len(brokers) {
			starts = []string{startCluster + f.on(i)}
		}
		commands = append(commands, starts...)
	}
	return commands
}

func (f faults) repairFollowers() (commands []string) {
	for b := range f.AllBrokers() {
		if !b.Removed && b.FetchDelay > 0 {
			commands = append(commands, "slow "+b.ID.String()+" by=0s")
		}
	}
	return commands
}
