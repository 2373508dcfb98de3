package sim_test

import (
	"fmt"

	"highwater/sim/trace"
	"highwater/sim/world"
)

// A returning follower fetches only what follows the end of its own log. If compaction has removed
// a tombstone meanwhile, it never hears of the delete, and rejoins the ISR with the old value.
// A trace.Player parses each command, passes it to sim.Do, and calls sim.Next until it is over.
func Example_deletedKeyComesBack() {
	commands := []string{
		"cluster brokers=2 log.cleaner.min.cleanable.ratio=0.01",
		"topic accounts assignment=(b1:b2) cleanup.policy=compact segment.ms=600000",
		"producer shop",
		"produce shop accounts records=(alice=100)",
		"stop b2",
		"produce shop accounts records=(alice)", // the tombstone
		"wait 1h",
		"produce shop accounts records=(bob=1)", // rolls the segment, for a first pass
		"wait 2d",                               // longer than delete.retention.ms
		"produce shop accounts records=(bob=2)", // the second pass removes the tombstone
		"wait 1m",
		"start b2",
		"wait 1m",
	}
	player := trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	for _, command := range commands {
		if err := player.Do(command, trace.StepsMax); err != nil {
			panic(err)
		}
	}
	const topic, partition, readCommitted = 0, 0, false
	end := player.Timeline().World(player.Timeline().Len())
	fmt.Println("ISR:", end.Partition(topic, partition).ISR)
	for _, broker := range end.Brokers() {
		for _, row := range world.Read(broker.Replica(topic, partition).Log, readCommitted).Rows {
			fmt.Printf("%v has %s=%s\n", broker.ID, row.Key, row.Value)
		}
	}
	// Output:
	// ISR: [b1 b2]
	// b1 has bob=2
	// b2 has alice=100
	// b2 has bob=2
}
