package repair

import (
	"fmt"
	"slices"
	"strings"

	"highwater/sim/world"
)

// ConsumersMax is how many consumers the sandbox has room for.
const ConsumersMax = 8

// Repair ends one kind of fault.
type Repair struct {
	ID       string
	Commands []string
	// Text is the key of its name and of its price.
	Text string
	// BetweenSites is set if it acts only on whole clusters, and on the copying between them.
	BetweenSites bool
}

// faults is a world with its outcome.
type faults struct {
	*world.World
	outcome *world.Outcome
}

// table has first what the others depend on. A row returns no commands while it does not apply.
var table = []struct {
	id       string
	commands func(faults) []string
}{
	{"fail-over", faults.failOver},
	{"restore-quorum", faults.restoreQuorum},
	{"heal-network", faults.healNetwork},
	{"start-brokers", faults.startBrokers},
	{"repair-follower", faults.repairFollowers},
	{"resume-copying", faults.resumeCopying},
	{"end-transactions", faults.endTransactions},
	{"resume-consumer", faults.resumeConsumers},
	{"start-consumer", faults.startConsumers},
	{"more-consumers", faults.addConsumers},
}

// Offered lists the repairs that apply to a world, which has the given outcome.
func Offered(w *world.World, outcome *world.Outcome) (list []Repair) {
	for _, row := range table {
		if commands := row.commands(faults{World: w, outcome: outcome}); len(commands) > 0 {
			list = append(list, describe(w, row.id, commands))
		}
	}
	return list
}

// describe gives a repair other words if it concerns whole clusters, where no replica truncates.
func describe(w *world.World, id string, commands []string) Repair {
	r := Repair{ID: id, Commands: commands, Text: id}
	all := func(matches func(string) bool) bool {
		return !slices.ContainsFunc(commands, func(c string) bool { return !matches(c) })
	}
	switch {
	case len(w.Clusters) == 1:
	case id == "fail-over", id == "resume-copying":
		r.BetweenSites = true
	case all(healsClusters):
		r.Text = "restore-link"
		r.BetweenSites = true
	case all(func(c string) bool { return strings.HasPrefix(c, startCluster) }):
		r.Text = "start-cluster"
		r.BetweenSites = true
	}
	return r
}

// on is the argument that directs a command to a cluster.
func (f faults) on(cluster int) string {
	if len(f.Clusters) == 1 {
		return ""
	}
	return fmt.Sprint(" on=", cluster+1)
}
