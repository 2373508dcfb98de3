package log_test

import (
	"fmt"

	"highwater/core/log"
	"highwater/core/record"
)

// A log appends only to its active segment, and never splits a batch. If a batch would take that
// segment past segment.bytes, the log first rolls: it opens a segment that is named after the next
// offset. Retention and compaction work on whole segments, so rolls decide when they can act.
func Example_segmentRoll() {
	const leaderEpoch, now = 0, 0
	config := log.DefaultConfig()
	config.SegmentBytes = 1 << 20
	orders := log.New("orders-0", config, now)

	for range 4 {
		order := record.Record{Value: make([]byte, 300_000)}
		batch := record.Build(record.NewSpec(record.None), []record.Record{order})
		result, code := orders.AppendLeader(batch, leaderEpoch, now)
		for _, roll := range result.Rolls {
			fmt.Println("roll:", roll.Why.Key())
		}
		active := orders.ActiveSegment()
		fmt.Printf("offset %d, error %v: %s.log has %d bytes\n",
			result.First, code, log.FilePrefix(active.BaseOffset), active.Size)
	}
	// Output:
	// offset 0, error NONE: 00000000000000000000.log has 300072 bytes
	// offset 1, error NONE: 00000000000000000000.log has 600144 bytes
	// offset 2, error NONE: 00000000000000000000.log has 900216 bytes
	// roll: segment-full
	// offset 3, error NONE: 00000000000000000003.log has 300072 bytes
}
