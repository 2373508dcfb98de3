package coordinate_test

import (
	"fmt"

	"highwater/core/api"
	"highwater/core/cleaner"
	"highwater/core/coordinate"
	"highwater/core/log"
	"highwater/core/record"
)

// Under Redpanda's coordinated compaction, each replica reports how far it has compacted its log:
// its max cleanly compacted offset (MCCO). The leader takes the lowest report as the max tombstone
// removal offset (MTRO). A tombstone that is not below it stays, however old it is, because some
// replica may still have the value that it deletes.
func Example_tombstoneHeldBack() {
	const leaderEpoch, tombstone, isMarker, month = 0, 1, false, 30 * 24 * 60 * 60 * 1000
	config := log.DefaultConfig()
	config.Compact = true
	accounts := log.New("accounts-0", config, 0)
	accounts.AppendLeader(record.Build(record.NewSpec(record.None), []record.Record{
		{Key: []byte("alice"), Value: []byte("100")},
		{Key: []byte("alice"), Offset: tombstone}}), leaderEpoch, 0)
	accounts.RaiseHW(accounts.EndOffset)
	accounts.Roll(0)
	now := api.Start
	settings := cleaner.Settings{Coordinated: &cleaner.Coordinated{}}
	plan := cleaner.Decide(accounts, settings, now.MS())
	cleaner.Apply(accounts, &plan)

	self, follower := coordinate.Member{Node: 1}, coordinate.Member{Node: 2}
	leader := coordinate.New(api.TP{}, self, coordinate.Config{CollectEvery: api.Hour})
	leader.Join(now, []coordinate.Member{follower})
	leader.Led(now, leaderEpoch, true)
	leader.Measure(now, cleaner.Measure(accounts, 0))

	for _, mcco := range []coordinate.Bound{0, 2} { // before and after the follower compacts
		leader.Reported(now, follower.Node, coordinate.Report{MCCO: mcco})
		rule := cleaner.Coordinated{Limits: leader.Limits}
		fmt.Printf("MCCOs %d and %d, MTRO %d: %s\n", leader.MCCO, mcco, leader.MTRO,
			rule.Evidence(accounts, tombstone, isMarker, now.MS()+month).Key())
	}
	// Output:
	// MCCOs 2 and 0, MTRO 0: tombstone-above-limit
	// MCCOs 2 and 2, MTRO 2: tombstone-agreed
}
