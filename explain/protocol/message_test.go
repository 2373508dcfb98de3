package protocol

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"highwater/sim/network"
	"highwater/sim/world"
	"highwater/tests/support/golden"
)

var _ = flag.Bool("rewrite", false, "write the golden files anew")

// printed marks a deciding field with *.
func printed(d Message) string {
	words, fields := []string{string(d.Origin), d.API}, d.Fields
	if d.Response {
		words = append(words, "response")
	}
	for _, p := range d.Partitions {
		fields = append(fields, p.Fields...)
	}
	for _, f := range fields {
		word := f.Name + "=" + f.Value
		if f.Deciding {
			word = "*" + word
		}
		words = append(words, word)
	}
	if d.Idle {
		words = append(words, "idle")
	}
	return strings.Join(append(words, d.StandsFor...), " ")
}

const compacts = "; topic t replicas=2 cleanup.policy=compact segment.ms=1000; producer p; " +
	"produce p t records=(a=1, a, b=1) every=2s; # record; wait 2d; wait 1d"

var unrecordedCases = []struct{ name, commands string }{
	{"coordinated", "cluster brokers=2 compaction=coordinated" + compacts},
	{"proposed", "cluster brokers=2 compaction=proposed" + compacts},
	{"mirror", "cluster brokers=1 mirror.version=1; cluster brokers=1 mirror.version=1; " +
		"topic t; producer p; produce p t count=1; # record; " +
		"mirror m start from=1 on=2 topics=(t); wait 5s; alter t retention.ms=9000000; " +
		"consume c t group=g; commit c; wait 2m; mirror m stop topics=(t); wait 5s"},
	{"new-leader", "cluster brokers=3 shown=(11, 12, 13); topic t replicas=3; producer p; " +
		"produce p t count=1; # record; elect t next; wait 1s; produce p t count=1; wait 1s"},
	{"old-fetch", "cluster brokers=2 version=2.6; topic t replicas=2; producer p; " +
		"produce p t count=1; # record; elect t next; wait 2s"},
	{"classic-group", "cluster; topic t partitions=2; producer p; produce p t count=1; # record; " +
		"consumer c t group=g auto.offset.reset=earliest; wait 9s; " +
		"consumer d t group=g group.instance.id=i; wait 4s; close c; wait 1s"},
	{"consumer-group", "cluster; topic t partitions=2; # record; consumer c t group=g " +
		"group.protocol=consumer isolation=read_committed; wait 1s; " +
		"consumer d t group=g group.protocol=consumer; wait 11s; close c; wait 1s"},
	{"transaction-version-1", "cluster brokers=1 version=3.9; topic t; consume c t group=g; " +
		"producer p transactional.id=x; txn p init; txn p begin; # record; " +
		"produce p t count=1; txn p offsets of=c; txn p commit"},
}

func TestMessagesThatNoRecordingHas(t *testing.T) {
	for _, c := range unrecordedCases {
		t.Run(c.name, func(t *testing.T) {
			var got []string
			lines := strings.Split(c.commands, "; ")
			deliveries(t, lines, func(w *world.World, m *network.Message) {
				if line := printed(Describe(w, m)); !slices.Contains(got, line) {
					got = append(got, line)
				}
			})
			golden.File(t, "testdata/"+c.name+".golden", strings.Join(got, "\n")+"\n")
		})
	}
}
