package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var storageFacts = map[string]string{
	"a record outlives retention.ms by the time that its segment took to fill": `
topic t retention.ms=3600000
produce app t count=2 every=20m
expect expired.age=none
wait 2h
expect expired.age=1h20m expired.limit=1h`,
	"a group keeps a key whose tombstone it has missed": `
topic t cleanup.policy=compact delete.retention.ms=1000 segment.ms=1000 min.cleanable.dirty.ratio=0
produce app t records=(a=1, b=2)
consume late t group=late
commit late
consume prompt t group=prompt
commit prompt
produce app t records=(a)
consume prompt t group=prompt
wait 1m
produce app t records=(c=3)
wait 1m
produce app t records=(d=4)
wait 1m
consume late t group=late
expect b1.tombstone=none late.value.a=none late.table.value.a=1
expect prompt.table.value.a=none prompt.table.value.b=2`,
	"a member's table has what it has read, until a rewind empties it": `
topic t cleanup.policy=compact delete.retention.ms=1000 segment.ms=1000 min.cleanable.dirty.ratio=0
produce app t records=(a=1, b=2, b=3)
consumer late t group=late keep=table auto.offset.reset=earliest
consumer prompt t group=prompt keep=table auto.offset.reset=earliest
wait 1m
poll late pause
produce app t records=(a)
wait 1m
expect late.table.value.a=1 late.table.revived=0 prompt.table.value.a=none
produce app t records=(c=3)
wait 1m
produce app t records=(d=4)
wait 1m
restart late
wait 1m
expect late.table.value.a=1 late.table.revived=1 prompt.table.revived=0
poll late rewind
expect late.table.value.b=none
wait 1s
expect late.table.value.a=none late.table.value.b=3 late.table.revived=0`,
	"retention forgets a last value, but not a replaced or a deleted one": `
topic t retention.ms=3600000
produce app t records=(a=1, b=2, c=3, c)
expect b1.forgotten=0
wait 2h
produce app t records=(b=4)
expect b1.forgotten=1`,
	"one pass sets a tombstone's horizon, and a later one removes it": `
topic t cleanup.policy=compact segment.ms=1000 min.cleanable.dirty.ratio=0
produce app t records=(a=1, a)
wait 2h
expect b1.pass.ago=none b1.tombstone.age=2h b1.tombstone.left=none
produce app t records=(b=2)
wait 2d
expect b1.pass.removed=1 b1.pass.tombstones=0 b1.tombstone.left=0s b1.tombstone.longest=0s
produce app t records=(c=3)
wait 1m
expect b1.pass.tombstones=1 b1.tombstone.age=none b1.tombstone.longest=2d2h b1.revived=0`,
	"a lookup scans from the index entry before its offset": `
topic t index.interval.bytes=4096
produce app t count=10 size=1000 every=1s
expect lookup.batches=none
lookup t offset=6
expect lookup.batches=3`,
	"sizes are counted by codec": `
topic t
produce app t records=(ping=1)
expect b1.newest=73 b1.bytes.none=73 b1.percent.gzip=none
alter t compression.type=gzip
produce app t records=(ping=1)
expect b1.newest=94 b1.bytes.gzip=94 b1.percent.gzip=128`,
}

func TestStorageFacts(t *testing.T) {
	for name, lines := range storageFacts {
		t.Run(name, func(t *testing.T) {
			l, err := ParseLines("facts",
				[]byte("cluster\nproducer app enable.idempotence=false linger.ms=0"+lines))
			require.NoError(t, err)
			run, err := l.Play("", nil)
			require.NoError(t, err)
			assert.Empty(t, run.Failed)
		})
	}
}

// A jump is one step, so a fact about the history must not depend on the worlds or the times of
// steps.
func TestHistoryFactsAreTheSameAfterJumpAndWait(t *testing.T) {
	for _, c := range []struct{ lines, facts string }{
		{`cluster brokers=1
topic events retention.ms=345600000
producer app linger.ms=0
traffic app events every=1h steady
PASS 12d`, "expired.age=11d expired.limit=4d"},
		{`cluster brokers=1 mirror.version=1
topic events
producer app linger.ms=0
produce app events
add-mirror
wait 1m
outage begin on=1
mirror a-to-b stop
wait 1m
producer standby on=2 linger.ms=0
traffic standby events every=1h steady
PASS 3h`, "mirror.silent=1m"},
	} {
		for _, verb := range []string{"wait", "jump"} {
			text := strings.Replace(c.lines, "PASS", verb, 1) + "\nexpect " + c.facts
			l, err := ParseLines("facts", []byte(text))
			require.NoError(t, err)
			run, err := l.Play("", nil)
			require.NoError(t, err)
			assert.Empty(t, run.Failed, verb)
		}
	}
}
