package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestStorageFacts(t *testing.T) {
	for name, lines := range map[string]string{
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
expect b1.newest=97 b1.bytes.gzip=97 b1.percent.gzip=132`,
	} {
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
