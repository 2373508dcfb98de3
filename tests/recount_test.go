package tests

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/log"
	"highwater/explain/fate"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/tests/support/suite"
	"highwater/viz/words/damage"
)

// The recount knows a record only by its value, which is a serial number. It reads the final logs,
// and what the applications sent, were told, fetched and saved. Retention, compaction and a second
// cluster are left to the recount in sim, which follows every step.

var recountedHarms = []string{"lost", "duplicated", "reordered", "skipped", "reread"}

func TestAllHarmsAgreeWithARecountOfTheLogsAndReads(t *testing.T) {
	histories := uint64(20)
	if suite.Full {
		histories = 1000
	}
	found := map[string]int{}
	for seed := range histories {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			for _, harm := range compareWithRecount(t, faultyHistory(t, seed)) {
				found[harm]++
			}
		})
	}
	t.Log(found)
	assert.Len(t, found, len(recountedHarms)+1, "the histories must show every harm")
}

// compareWithRecount checks a history's outcome, table and answer. It returns the harms that it has
// found, and "exact" if no copy was truncated: the final logs cannot tell what harm such a one did.
func compareWithRecount(t *testing.T, timeline *trace.Timeline) (found []string) {
	want, table := recountOf(t, timeline), fate.Read(timeline, 1, timeline.Len(), nil)
	findings := answerOf(t, timeline, table)
	checkNamedSettings(t, timeline, findings)
	o := table.World.Outcome()
	totals := []int64{o.Lost, o.Duplicated, o.Reordered, o.Skipped, o.Reread}
	for i, harm := range recountedHarms {
		var answered int64
		for _, f := range findings {
			if f.Harm == harm {
				answered += damage.Count(f.Damage)
			}
		}
		assert.Equal(t, totals[i], answered, "the answer's %s records", harm)
		marked := map[string]bool{}
		for _, row := range table.Rows {
			marked[row.Value] = marked[row.Value] || slices.Contains(row.Harms, harm)
		}
		isFinal := func(value string) bool {
			if harm == "lost" {
				return !want.isRegained[value]
			}
			return harm == "reread" || want.truncated[value] == 0
		}
		var least int64
		isExact := true
		for value := range want.truncated {
			isExact = isExact && isFinal(value)
			if isFinal(value) {
				n := want.harms[harm][value]
				least += n
				assert.Equal(t, n > 0, marked[value], "whether %s is %s", value, harm)
			}
		}
		if isExact || totals[i] < least {
			assert.Equal(t, least, totals[i], harm)
		}
		if least > 0 {
			found = append(found, harm)
		}
		if isExact && harm == "duplicated" {
			found = append(found, "exact")
		}
	}
	return found
}

// faultyHistory ends with all nodes running, and all records delivered or given up.
func faultyHistory(t *testing.T, seed uint64) *trace.Timeline {
	random, p := rand.New(rand.NewPCG(seed, 0)), trace.NewPlayer(trace.Empty(trace.Journal{}), 0)
	one := func(list string) string {
		choices := strings.Split(list, "|")
		return choices[random.IntN(len(choices))]
	}
	var accepted []string
	do := func(commands string) {
		for command := range strings.SplitSeq(commands, ";") {
			if p.Do(command, trace.StepsMax) == nil {
				accepted = append(accepted, command)
			}
		}
	}
	const reads = " auto.offset.reset=earliest session.timeout.ms=6000 group.protocol=classic"
	do("cluster brokers=3;topic t replicas=3 partitions=" + one("1|2") + " min.insync.replicas=" +
		one("1|2") + ";producer p request.timeout.ms=2000 delivery.timeout.ms=6000 " +
		one("keep=outbox |") + one("acks=all|acks=all|acks=1|acks=0|enable.idempotence=false|"+
		"enable.idempotence=false retries=0") + ";consumer c t group=work keep=results " +
		"processing=2s commit=" + one("first|after") + reads + ";consumer d t group=watch" + reads)
	require.Len(t, accepted, 5)
	do("wait 5s")
	for i := range 10 {
		do(fmt.Sprintf("send p t records=(%s=%02d0, %s=%02d1)", one("a|b|"), i, one("a|c|"), i))
		do("wait " + one("1ms|8ms|20ms|1500ms") + " brief")
		do(strings.ReplaceAll(one("drop-response p|drop-response p|drop-request p|"+
			"stall p B for=3s|cut p B|heal p b1;heal p b2;heal p b3|restart p|restart p resend|"+
			"slow b1 by=8s;slow b2 by=8s;slow b3 by=8s|slow B by=0s|kill B|kill B losing=2|stop B|"+
			"kill B;wait 12s;start B|start b1;start b2;start b3|elect t next|restart d|"+
			"poll d rewind|wait 1s;restart c|wait 1s;restart c"), "B", one("b1|b2|b3")))
		do("wait " + one("1ms|100ms|3s|12s") + " brief")
	}
	for _, broker := range []string{"b1", "b2", "b3"} {
		do(strings.ReplaceAll("heal p B;start B;slow B by=0s", "B", broker))
	}
	do("wait 3min brief")
	for i := 0; i < 10 && p.World().Member("c").Busy(); i++ {
		do("wait 1min brief")
	}
	t.Log(strings.Join(accepted, "; "))
	return p.Timeline()
}

// copyAt is one write of a value.
type copyAt struct {
	value     string
	partition int32
	offset    int64
	epoch     int32
}

func copiesIn(t *testing.T, partition int32, l *log.Log) (copies []copyAt) {
	for _, segment := range l.Segments {
		for _, b := range segment.Batches {
			records, err := b.Records()
			require.NoError(t, err)
			for _, r := range records {
				copies = append(copies, copyAt{value: string(r.Value), partition: partition,
					offset: r.Offset, epoch: b.LeaderEpoch})
			}
		}
	}
	return copies
}

// witness is what the applications of a history have seen, and what its leaders have appended.
type witness struct {
	values   map[int64]string // by the number of a call of the running producer
	isOK     map[string]bool
	appended []copyAt
	// wasLacked says that a later leader's log has ended before a copy.
	wasLacked map[copyAt]bool
	fetched   map[api.NodeID]map[copyAt]int64
}

func (v *witness) note(t *testing.T, h *trace.Happening, w *world.World) {
	for _, d := range h.Decisions {
		e := &d.Event
		if d.Verdict == decision.Sends {
			v.values[eventview.Send(e).Number] = string(d.Record.Value)
			v.isOK[string(d.Record.Value)] = false
		} else if e.Kind == event.MemberFetched && d.Log != nil {
			for _, c := range copiesIn(t, e.Part, d.Log) {
				if slices.Contains(d.Offsets, c.offset) {
					v.fetched[e.Node][c]++
				}
			}
		}
	}
	for _, e := range h.Events {
		if e.Kind == event.SendDone && e.Code == errcode.None {
			v.isOK[v.values[eventview.SendDone(&e).Send]] = true
		} else if e.Kind == event.Appended && !w.Topics()[e.Topic].Internal() {
			for _, c := range copiesIn(t, e.Part, w.Broker(e.Node).Replica(e.Topic, e.Part).Log) {
				if e.From <= c.offset && c.offset <= e.To {
					v.appended = append(v.appended, c)
				}
			}
		}
	}
	for _, c := range v.appended {
		topic := w.Clusters[0].Image().TopicIndex("t")
		_, leader := w.ActiveLeader(0, api.TP{Topic: topic, Partition: c.partition})
		v.wasLacked[c] = v.wasLacked[c] || leader != nil && leader.Log.EndOffset <= c.offset
	}
}

// recount has how often each value has suffered each harm, and how many of its copies are gone.
type recount struct {
	harms     map[string]map[string]int64
	truncated map[string]int
	// isRegained says that one leader lacked a value, which may count as lost, and the last has it.
	isRegained map[string]bool
}

func recountOf(t *testing.T, timeline *trace.Timeline) recount {
	end := timeline.World(timeline.Len())
	v := witness{values: map[int64]string{}, isOK: map[string]bool{},
		wasLacked: map[copyAt]bool{}, fetched: map[api.NodeID]map[copyAt]int64{}}
	for _, m := range end.Members {
		v.fetched[m.ID] = map[copyAt]int64{}
	}
	timeline.Observe(1, timeline.Len(), nil, func(h trace.Happening, w *world.World) bool {
		v.note(t, &h, w)
		return true
	})
	r := recount{harms: map[string]map[string]int64{}, truncated: map[string]int{},
		isRegained: map[string]bool{}}
	for value := range v.isOK {
		r.truncated[value] = 0
	}
	for _, c := range v.appended {
		r.truncated[c.value]++
	}
	for _, harm := range recountedHarms {
		r.harms[harm] = map[string]int64{}
	}
	final := finalCopies(t, end)
	slices.SortFunc(final, func(a, b copyAt) int { // of two partitions, one had a value first
		return slices.Index(v.appended, a) - slices.Index(v.appended, b)
	})
	r.countWrites(final, &v)
	for i := range end.Members {
		r.countReads(final, &end.Members[i], v.fetched[end.Members[i].ID])
	}
	return r
}

func finalCopies(t *testing.T, end *world.World) (copies []copyAt) {
	topic := end.Clusters[0].Image().TopicIndex("t")
	for i := range int32(len(end.Topics()[topic].Parts)) {
		_, leader := end.ActiveLeader(0, api.TP{Topic: topic, Partition: i})
		require.NotNil(t, leader)
		copies = append(copies, copiesIn(t, i, leader.Log)...)
	}
	return copies
}

func (r recount) countWrites(final []copyAt, v *witness) {
	isThere := map[string]bool{}
	for i, c := range final {
		r.truncated[c.value]--
		r.isRegained[c.value] = r.isRegained[c.value] || v.wasLacked[c]
		isLater := func(x copyAt) bool { return x.partition == c.partition && x.value > c.value }
		if isThere[c.value] {
			r.harms["duplicated"][c.value]++
		} else if slices.ContainsFunc(final[:i], isLater) {
			r.harms["reordered"][c.value]++
		}
		isThere[c.value] = true
	}
	for value, isOK := range v.isOK {
		if isOK && !isThere[value] {
			r.harms["lost"][value]++
		}
	}
}

// countReads is for the only member of a group.
func (r recount) countReads(final []copyAt, m *world.Member, fetched map[copyAt]int64) {
	for c, times := range fetched {
		r.harms["reread"][c.value] += times - 1
	}
	for _, c := range final {
		isDone := fetched[c] > 0 && !m.Results.IsKept
		for _, saved := range m.Results.Saved {
			isDone = isDone || fetched[c] > 0 && saved.Partition == c.partition &&
				saved.Offset == c.offset && saved.Value == c.value
		}
		if !isDone {
			r.harms["skipped"][c.value]++
		}
	}
}
