package main

import (
	"regexp"
	"time"
)

// epilogue gives a late harm the time to appear, and only then counts.
func (r *run) epilogue() {
	const retentionChecks = 5 * time.Second
	if r.situation == compacted {
		r.expireTombstones()
	}
	time.Sleep(retentionChecks)
	r.electPreferred()
	var traffic []int
	if r.traffic != nil {
		traffic = r.endTraffic()
	}
	r.note("Group %s starts, in Java's consumer with auto.offset.reset=latest.", group)
	for _, name := range r.topics() {
		live := r.liveKeys(name)
		if r.traffic != nil && name == topic {
			r.countTraffic(traffic, live)
		}
		r.count(name, live)
	}
}

var consumedRecord = regexp.MustCompile(`(?m)^(key-\d+)\t(null)?`)

// liveKeys says of each key that the group reads whether its last record has a value.
func (r *run) liveKeys(name string) map[int]bool {
	out := r.do("kafka-console-consumer.sh --bootstrap-server %s --command-config %s --group %s"+
		" --topic %s --command-property auto.offset.reset=latest --timeout-ms 45000"+
		" --isolation-level read_committed --formatter-property print.key=true",
		r.nodes[1].address, r.clientFile(superUser), group, name)
	live := map[int]bool{}
	for _, found := range consumedRecord.FindAllStringSubmatch(out, -1) {
		live[numberOf([]byte(found[1]))] = found[2] == ""
	}
	return live
}

func (r *run) count(name string, live map[int]bool) {
	lost, revived := 0, 0
	for n := range r.written {
		if n < r.deleted && live[n] {
			revived++
		}
		if n >= r.deleted && !live[n] {
			lost++
		}
	}
	r.write("result %s: %d of %d lost, %d of %d deleted keys back", name, lost,
		r.written-r.deleted, revived, r.deleted)
}
