package cleaner_test

import (
	"fmt"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/core/record"
)

// A delete takes two passes. The first removes the key's older values, and gives the tombstone a
// delete horizon, delete.retention.ms ahead. A pass after that time removes the tombstone too.
// Time alone starts no pass: the log needs a new closed segment, which is why bob is written.
func Example_tombstoneInTwoPasses() {
	const leaderEpoch, day = 0, 24 * 60 * 60 * 1000
	config := log.DefaultConfig()
	config.Compact, config.DeleteRetentionMs, config.MinCleanableDirtyPPM = true, day, 0
	accounts, now := log.New("accounts-0", config, 0), int64(0)

	write := func(key string, value []byte) {
		records := []record.Record{{Key: []byte(key), Value: value, Timestamp: now}}
		accounts.AppendLeader(record.Build(record.NewSpec(record.None), records), leaderEpoch, now)
		accounts.RaiseHW(accounts.EndOffset)
	}
	report := func(_ *record.Batch, batch *cleaner.BatchVerdict) {
		for _, r := range batch.Records {
			fmt.Printf("day %d: offset %d, keep %v: %s\n", now/day, r.Offset, r.Keep, r.Why.Key())
		}
	}
	compact := func() {
		accounts.Roll(now) // the cleaner never touches the active segment
		plan := cleaner.Walk(accounts, cleaner.Settings{}, now, report)
		cleaner.Apply(accounts, &plan)
	}

	write("alice", []byte("100"))
	write("alice", nil) // the tombstone
	compact()
	now += 2 * day
	write("bob", []byte("250"))
	compact()
	// Output:
	// day 0: offset 0, keep false: record-superseded
	// day 0: offset 1, keep true: tombstone-gets-horizon
	// day 2: offset 1, keep false: tombstone-expired
	// day 2: offset 2, keep true: record-newest
}
