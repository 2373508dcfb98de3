package sim_test

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/sim"
)

// sandboxMoves are what the sandbox's menus offer. See placeholders for the capitals.
var sandboxMoves = []string{
	"kill BROKER", "kill BROKER losing=3", "stop BROKER", "suspend BROKER", "resume BROKER",
	"start BROKER", "start BROKER", "outage end", "outage end", "outage begin", "wipe BROKER t",
	"cut BROKER ctl", "cut BROKER BROKER", "cut PRODUCER BROKER", "cut MEMBER BROKER",
	"network cut BROKER", "network heal BROKER", "network heal BROKER", "network heal PRODUCER",
	"drop first", "drop last", "delay last by=35s", "disconnect PRODUCER BROKER",
	"elect t next", "elect t unclean", "reassign t replicas=(BROKER, BROKER)", "add-broker",
	"alter t partitions=3", "alter t min.insync.replicas=2", "alter t retention.ms=8000",
	"alter t unclean.leader.election.enable=true", "delete-records t before=4",
	"acl PRODUCER deny t", "acl MEMBER deny t", "acl MEMBER allow t", "acl PRODUCER allow t",
	"SEND", "SEND", "SEND", "SEND", "crash PRODUCER", "restart PRODUCER", "restart p CONFIG",
	"restart q CONFIG", "restart q transactional.id=q", "txn q init async", "txn q begin async",
	"txn x init async", "txn x begin async", "txn x begin async", "txn x commit async",
	"txn x abort async", "txn x offsets of=MEMBER async",
	"crash MEMBER", "close MEMBER", "restart MEMBER", "restart MEMBER auto.offset.reset=RESET",
	"restart MEMBER isolation.level=read_committed", "restart MEMBER enable.auto.commit=false",
	"restart MEMBER isolation.level=read_uncommitted", "commit MEMBER", "poll MEMBER pause",
	"poll MEMBER hang", "poll MEMBER resume", "poll MEMBER rewind", "poll MEMBER skip",
	"consume reader t group=GROUP", "commit reader", "crash reader", "reset-offsets h t to=1",
	"processing-time MEMBER SLOW", "processing-time GROUP SLOW whole-group",
	"restart-group GROUP PROTOCOL", "restart MEMBER after=10s",
	"restart-group g max.poll.records=2",
	"restart MEMBER max.poll.interval.ms=10000", "restart a group.instance.id=a",
	"restart b group.instance.id=b", "restart MEMBER session.timeout.ms=10000",
	"traffic p t every=1500ms KEYS",
	"wait 12s", "wait 12s", "wait 35s",
}

var placeholders = map[string][]string{
	"BROKER":   {"b1", "b2", "b3"},
	"PRODUCER": {"p", "q", "x"},
	"MEMBER":   {"a", "b", "c"},
	"PAIR":     {"a", "b"},
	"RACK":     {"a", "b", "c"},
	"GROUP":    {"g", "h"},
	"RESET":    {"earliest", "latest", "none"},
	"VERSION":  {"3.9", "4.2", "4.2", "4.4"},
	"SLOW":     {"0s", "500ms", "2s", "5s"},
	"KEYS":     {"keys=1000", "keys=1000 hot=80", "keys=7"},
	"EXPIRY":   {"", "offsets.retention.minutes=1 offsets.retention.check.interval.ms=5000"},
	"PROTOCOL": {"group.protocol=consumer", "group.protocol=classic",
		"group.protocol=classic partition.assignment.strategy=CooperativeStickyAssignor"},
	"OFFSET": {"0", "5", "10", "500"},
	"ONETWO": {"1", "2"},
	"PAUSE":  {"200ms", "700ms", "2s", "5s"},
	"CONFIG": {"acks=0", "acks=1", "acks=all", "acks=1 retries=0",
		"acks=1 request.timeout.ms=2000", "enable.idempotence=false request.timeout.ms=2000"},
}

var placeholder = regexp.MustCompile(`[A-Z]{4,}`)

// randomSandbox is a running cluster that a random user acts on. Record number n of a producer has
// the value vn, and a key that begins with the producer's name or, in traffic, with k or h.
type randomSandbox struct {
	rapid.TB
	run  *sim.Run
	draw api.Rand
	// observe sees every step.
	observe func(event.Step)
}

func newRandomSandbox(t *rapid.T) *randomSandbox {
	return seededSandbox(t, rapid.Uint64().Draw(t, "seed"))
}

func seededSandbox(t rapid.TB, seed uint64) *randomSandbox {
	return &randomSandbox{TB: t, run: sim.NewRun(), draw: api.Rand(seed),
		observe: func(event.Step) {}}
}

func (s *randomSandbox) pick(from ...string) string { return from[s.draw.Below(int64(len(from)))] }

// play sets the cluster up and makes random moves, of which some do not apply.
func (s *randomSandbox) play(moves []string) {
	s.must("cluster brokers=3 latency=300ms log.retention.check.interval.ms=5000 version=VERSION "+
		"min.insync.replicas=ONETWO mirror.version=1 racks=(a, b, c) EXPIRY",
		"topic t partitions=ONETWO replicas=3 segment.ms=4000",
		"producer p CONFIG", "producer q CONFIG", "producer x transactional.id=x",
		"consumer a t group=g auto.offset.reset=earliest",
		"consumer b t group=g auto.offset.reset=RESET",
		"consumer c t group=h auto.offset.reset=earliest isolation.level=read_committed",
		"restart-group g PROTOCOL", "traffic p t every=1500ms", "txn x init async", "wait 4s")
	for range 25 {
		if s.tryAll(s.pick(moves...)) == nil {
			s.must("wait PAUSE")
		}
	}
}

// tryAll gives the commands of a move, and returns the error of the last.
func (s *randomSandbox) tryAll(move string) (err error) {
	for text := range strings.SplitSeq(move, "; ") {
		err = s.try(text)
	}
	return err
}

func (s *randomSandbox) must(lines ...string) {
	for _, text := range lines {
		require.NoError(s, s.try(text), text)
	}
}

func (s *randomSandbox) try(text string) error {
	if text == "SEND" {
		text = s.send(s.pick(placeholders["PRODUCER"]...))
	}
	if before, after, found := strings.Cut(text, "LATEST"); found {
		text = before + fmt.Sprint(s.latest()) + after
	}
	text = placeholder.ReplaceAllStringFunc(text,
		func(name string) string { return s.pick(placeholders[name]...) })
	step, err := begin(s.run, text)
	if err != nil {
		return err
	}
	s.Log(text)
	for more := true; more; step, more = sim.Next(s.run) {
		if len(step.Broken) > 0 {
			s.Fatalf("broken: %+v", step.Broken)
		}
		s.observe(step)
	}
	return nil
}

// latest returns the high watermark of the first partition, or 0 while it is offline.
func (s *randomSandbox) latest() int64 {
	if r := s.run.W.LeaderReplica(0, 0); r != nil {
		return r.Log.HW
	}
	return 0
}

// send returns a command that sends two records.
func (s *randomSandbox) send(producer string) string {
	var records []string
	for i := range int64(2) {
		records = append(records, fmt.Sprintf("%s%d=v%d", producer, s.draw.Below(4),
			s.run.W.Producer(producer).Sent+1+i))
	}
	return fmt.Sprintf("send %s t records=(%s)", producer, strings.Join(records, ", "))
}

// heal ends every fault and the traffic, and lets the longest timeout pass.
func (s *randomSandbox) heal() {
	w := s.run.W
	for _, cut := range w.Net.Cuts {
		s.must("heal " + w.Name(cut.A) + " " + w.Name(cut.B))
	}
	for i := range w.Clusters {
		if w.Clusters[i].Controller.NoQuorum {
			s.must(fmt.Sprint("quorum up on=", i+1))
		}
	}
	s.healBrokers()
	s.must("wait 20s") // for shutdowns that a fault had held up
	s.healBrokers()
	s.electAfterClearedELR()
	for _, id := range w.Topics()[0].Denied {
		if w.ClusterOf(id) == 0 {
			s.must("acl " + w.Name(id) + " allow t")
		}
	}
	for _, m := range w.Members {
		if m.Processing > 0 { // a batch that is too slow would keep the group rebalancing
			s.must("processing-time " + m.Name + " 0s")
		}
	}
	s.must("traffic p t stop")
	for i := range w.Members {
		if m := &w.Members[i]; m.Busy() && m.Batch.End > w.Now { // it keeps its old pace
			s.must("wait " + api.Span(m.Batch.End-w.Now).String())
		}
	}
	s.must("wait 8m")
}

func (s *randomSandbox) healBrokers() {
	w := s.run.W
	for b := range w.AllBrokers() {
		if b.FetchDelay > 0 && !b.Removed {
			s.must("slow " + b.ID.String() + " by=0s")
		}
		if b.Paused {
			s.must("resume " + b.ID.String())
		}
		b = w.Broker(b.ID)
		if !b.Up && !b.Removed {
			s.must("start " + b.ID.String())
		}
	}
}
