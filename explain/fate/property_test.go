package fate_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/event"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/tests/support/suite"
)

// Each history is played twice. In one run every value is a serial number, and every tombstone has
// a timestamp of its own, so the logs' bytes say which call a record comes from. In the other,
// whose table is checked, all values are equal.

// randomHistory has the commands that the clusters accept, and the tag of each call in order.
func randomHistory(seed uint64) (commands, tags []string) {
	random, p := rand.New(rand.NewPCG(seed, 0)), trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	one := func(list string) string {
		choices := strings.Split(list, "|")
		return choices[random.IntN(len(choices))]
	}
	do := func(list ...string) (isDone bool) {
		for _, command := range list {
			isDone = p.Do(command, trace.StepsMax) == nil
			if isDone {
				commands = append(commands, command)
			}
		}
		return isDone
	}
	const checks = " mirror.version=1 log.retention.check.interval.ms=60000"
	do("cluster brokers=3"+checks+one("|| compaction=coordinated"), "cluster brokers=2"+checks,
		"topic t partitions=2 replicas=3 segment.ms=5000 min.cleanable.dirty.ratio="+
			one("0.01|0.6")+
			" delete.retention.ms=40000 retention.ms=90000 cleanup.policy="+
			one("compact|compact|compact,delete|compact min.compaction.lag.ms=30000"),
		"topic u replicas=2 segment.ms=30000 retention.ms=40000"+one("| retention.bytes=300"),
		"producer p "+one("acks=all|acks=1|acks=0|enable.idempotence=false"), "producer q on=2",
		"producer x transactional.id=x", "txn x init", "txn x begin",
		"consumer c t group=g auto.offset.reset=earliest",
		one("mirrormaker m from=1 on=2 topics=(t, u)|mirror m create from=1 on=2 topics=(t, u)"))
	long := strings.Repeat("k", 70)
	for range 25 {
		key := one("a|a|b||" + long + "1|" + long + "2")
		sent := []string{fmt.Sprintf("#%03d", len(tags)), fmt.Sprintf("#%03d", len(tags)+1)}
		records := fmt.Sprintf("(%s=%s, %s=%s)", key, sent[0], key, sent[1])
		now := p.World().Now
		if key != "" && random.IntN(4) == 0 {
			sent = []string{fmt.Sprint(now.MS())}
			records = fmt.Sprintf("(%s) timestamps=(%d)", key, now.Since().MS())
		}
		if do("send " + one("p|p|p|x|x|q") + one(" t| t| u") + " records=" + records) {
			tags = append(tags, sent...)
		}
		do(strings.Split(one(strings.ReplaceAll("kill B|kill B losing=1|stop B|start b1;start b2;"+
			"start b3|start b1;start b2;start b3|slow B by=5s|drop-response p|restart p|restart c|"+
			"txn x commit;txn x begin|txn x abort;txn x begin|elect t unclean|consume r t|"+
			"consume s u isolation=read_committed|consume d A.t on=2|consume e t on=2|crash m|"+
			"restart m|mirror m stop on=2 topics=(t)|mirror m start from=2 on=1 topics=(t)|"+
			"delete-records u before=-1", "B", one("b1|b2|b3"))), ";")...)
		do("wait " + one("2ms|100ms|3s|15s|40s") + " brief")
	}
	return commands, tags
}

func tagOf(r *record.Record) string {
	if r.Value == nil {
		return fmt.Sprint(r.Timestamp)
	}
	return string(r.Value)
}

// held names a record at a broker or at a consumer.
type held struct {
	node api.NodeID
	api.TP
	tag string
}

// observed is what the bytes and the events of the run with serial numbers show.
type observed struct {
	offsets    map[held][]int64 // at the end
	wasWritten map[held]bool
	leftAt     map[held]api.Time
	reads      map[held]int
}

// offsetsIn also marks all records in the files, even those below the log start.
func offsetsIn(w *world.World, inFiles map[held]bool) map[held][]int64 {
	all := map[held][]int64{}
	for b := range w.AllBrokers() {
		for _, r := range b.Replicas {
			for i := 0; i < len(r.Log.Segments) && !w.Topics()[r.Topic].Internal(); i++ {
				for _, batch := range r.Log.Segments[i].Batches {
					records, _ := batch.Records()
					for _, own := range records {
						at := held{b.ID, r.TP(), tagOf(&own)}
						inFiles[at] = true
						if !batch.Control() &&
							own.Offset >= r.Log.LogStart {
							all[at] = append(all[at], own.Offset)
						}
					}
				}
			}
		}
	}
	return all
}

func observe(tl *trace.Timeline) observed {
	o := observed{leftAt: map[held]api.Time{}, reads: map[held]int{},
		wasWritten: map[held]bool{}}
	changes := []event.Kind{event.Appended, event.Fetched, event.Truncated, event.LogStartMoved,
		event.CleanDone}
	tl.Observe(1, tl.Len(), nil, func(h trace.Happening, w *world.World) bool {
		for _, e := range h.Events {
			if slices.Contains(changes, e.Kind) && !w.Topics()[e.Topic].Internal() {
				before := o.offsets
				o.offsets = offsetsIn(w, o.wasWritten)
				for at := range before {
					if o.offsets[at] == nil {
						o.leftAt[at] = h.At
					}
				}
			}
			if e.Kind == event.ConsumerRead || e.Kind == event.MemberFetched {
				r := w.Broker(e.Peer).Replica(e.Topic, e.Part)
				world.Poll(r.Log, w.Name(e.Node) == "s", e.From, func(got *record.Record) bool {
					if got.Offset < e.To {
						o.reads[held{e.Node, r.TP(), tagOf(got)}]++
					}
					return true
				})
			}
		}
		return true
	})
	return o
}

func isGiven(l *log.Log, committed bool, offset int64) (is bool) {
	world.Poll(l, committed, l.LogStart, func(r *record.Record) bool {
		is = r.Offset == offset
		return !is
	})
	return is
}

// checkCells takes what it has checked out of the observations.
func checkCells(t *testing.T, table *fate.Table, l fate.Log, row *fate.Row, at held, o observed) {
	var offsets []int64
	_, hasLeft := o.leftAt[at]
	for _, c := range l.Cells(row) {
		assert.Equal(t, !o.wasWritten[at], c.State == fate.Never, at)
		if c.Successor != nil {
			assert.Equal(t, row.Key, c.Successor.Key)
		}
		switch {
		case c.State == fate.Removed && assert.NotNil(t, c.Removal, at):
			if hasLeft && c.Removal.Node == at.node && len(l.Cells(row)) == 1 {
				assert.Equal(t, o.leftAt[at], c.Removal.Time, "%v: %s", at, c.Reason())
			}
		case c.IsThere() && at.node == l.Leader:
			own := table.World.Broker(at.node).Replica(l.Topic, l.Partition).Log
			assert.Equal(t, isGiven(own, true, c.Offset), c.State == fate.Readable, at)
			assert.Equal(t, isGiven(own, false, c.Offset), c.State != fate.Uncommitted, at)
			fallthrough
		case c.IsThere():
			offsets = append(offsets, c.Offset)
		}
	}
	assert.ElementsMatch(t, o.offsets[at], offsets, at)
	delete(o.offsets, at)
	delete(o.leftAt, at)
}

// promise is a cell's word on when a record can go.
type promise struct {
	fate.Cell
	holders []held
}

// checkPromises plays on. A record stays until its time, and then goes if only a check was awaited.
func checkPromises(t *testing.T, tl *trace.Timeline, promises []promise) {
	slices.SortFunc(promises, func(a, b promise) int { return int(a.Until() - b.Until()) })
	const slowestFetch = 12 * api.Second // by which a follower learns its leader's log start
	for _, shift := range []api.Span{-api.Millisecond, slowestFetch} {
		p := trace.NewPlayer(tl, tl.Len())
		for _, c := range promises {
			if span := api.Span(c.Until().Add(shift) - p.World().Now); span > 0 {
				require.NoError(t, p.Do(fmt.Sprint("wait ", span, " brief"), trace.StepsMax))
			}
			now := offsetsIn(p.World(), map[held]bool{})
			hasGone := slices.ContainsFunc(c.holders,
				func(at held) bool { return !slices.Contains(now[at], c.Offset) })
			if v := c.Hold.Verdict; shift < 0 || v == decision.AwaitsCheck ||
				v == decision.AwaitsPass {
				assert.Equal(t, shift > 0, hasGone, "%v %s %v", shift, c.Reason(), c.holders)
			}
		}
	}
}

func checkProducers(t *testing.T, table *fate.Table) {
	for _, p := range table.World.Producers {
		told := map[fate.Told]int64{}
		for _, row := range table.Rows {
			if row.ID.Producer == p.ID {
				told[row.Answer.Told]++
				assert.True(t, row.Answer.Told != fate.OK || row.Offset >= 0, "an OK needs a write")
			}
		}
		assert.Equal(t, []int64{p.Acked, p.Failed, p.Pending(), p.Abandoned()},
			[]int64{told[fate.OK] + told[fate.Unacknowledged], told[fate.Failed],
				told[fate.Waiting], told[fate.Abandoned]})
	}
}

// checkSeed returns the number of promises that it has checked.
func checkSeed(t *testing.T, seed uint64) int {
	commands, tags := randomHistory(seed)
	history := strings.Join(commands, "; ")
	t.Log(history)
	numbered, _ := play(t, history)
	_, table := play(t, regexp.MustCompile(`#\d+`).ReplaceAllString(history, "same"))
	calls := slices.DeleteFunc(slices.Clone(table.Rows),
		func(r *fate.Row) bool { return r.Marker != "" })
	require.Equal(t, len(tags), len(calls))
	var promises []promise
	o := observe(numbered)
	for _, s := range table.Sections(nil) {
		for _, row := range slices.Concat(s.Lines...) {
			tag := tags[slices.Index(calls, row)]
			assert.Same(t, row, table.Find(table.Name(row), nil))
			for _, l := range s.Logs {
				var holders []held
				for _, broker := range l.Brokers {
					holders = append(holders, held{broker, l.TP, tag})
					checkCells(t, table, l, row, holders[len(holders)-1], o)
				}
				for _, c := range l.Cells(row) {
					if c.IsThere() && c.Until() != 0 {
						promises = append(promises, promise{Cell: c, holders: holders})
					}
				}
			}
			for _, r := range s.Readers {
				assert.Equal(t, o.reads[held{r.Client, r.TP, tag}], r.Times(row), tag)
				delete(o.reads, held{r.Client, r.TP, tag})
			}
		}
	}
	assert.Zero(t, len(o.offsets)+len(o.leftAt)+len(o.reads), "the table lacks %v", o)
	checkProducers(t, table)
	checkPromises(t, numbered, promises)
	return len(promises)
}

func TestEveryCellAgreesWithTheLogsAndTheClients(t *testing.T) {
	seeds, promises := uint64(12), 0
	if suite.Full {
		seeds = 300
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { promises += checkSeed(t, seed) })
	}
	assert.Positive(t, promises)
}
